// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package value

import (
	"math"
	"math/big"
	"strconv"
	"strings"
)

// Precision is the mantissa size of a Terraform number, in bits.
const Precision = 512

// maxMagnitude limits the length and the binary exponent of a parsed number. It is far beyond the
// 64-bit floats that Radius has. Printing a number such as 1e99999999 would take minutes.
const maxMagnitude = 4096

// A Number is an arbitrary-precision number.
type Number struct {
	float *big.Float

	// digits is the decimal form of an integer literal, and "" for other numbers.
	digits string
}

// Kind implements [Value].
func (Number) Kind() Kind { return KindNumber }

// BigFloat returns f as a Number. The caller must not modify f afterwards.
func BigFloat(f *big.Float) Number { return Number{float: f} }

// Int returns i as a Number.
func Int(i int64) Number { return Number{float: newFloat().SetInt64(i)} }

// Float returns the shortest decimal that rounds to f, so that Float(0.1) equals Terraform's 0.1. f
// must be finite.
func Float(f float64) Number {
	if f == math.Trunc(f) {
		return Number{float: newFloat().SetFloat64(f)}
	}

	n, _ := ParseNumber(strconv.FormatFloat(f, 'g', -1, 64)) // a finite float always parses

	return n
}

// IntLiteral returns i as an integer literal of an expression. Radius keeps such a literal as an
// integer, so [Format] prints all of its digits.
func IntLiteral(i *big.Int) Number { return Number{float: newFloat().SetInt(i), digits: i.String()} }

// ParseNumber parses a decimal number with an optional sign, fraction and exponent, and reports
// whether s is one of reasonable magnitude.
func ParseNumber(s string) (Number, bool) {
	// Package big would also accept "1p3", "0x1" and "Inf".
	if strings.Trim(s, "0123456789+-.eE") != "" || len(s) > maxMagnitude {
		return Number{}, false
	}

	f, _, err := newFloat().Parse(s, 10)
	if err != nil || f.IsInf() {
		return Number{}, false
	}

	exponent := f.MantExp(nil)

	return Number{float: f}, max(exponent, -exponent) <= maxMagnitude
}

func newFloat() *big.Float { return new(big.Float).SetPrec(Precision) }

// Float returns the value of n. The caller must not modify it.
func (n Number) Float() *big.Float { return n.float }

// IsInt reports whether n is an integer.
func (n Number) IsInt() bool { return n.float.IsInt() }

// Int64 returns n as an int64, and reports whether the conversion is exact.
func (n Number) Int64() (int64, bool) {
	i, accuracy := n.float.Int64()
	return i, accuracy == big.Exact
}

// Equal reports whether n equals other. Two integers are compared exactly, and any other pair as
// the 64-bit floats that Radius has.
func (n Number) Equal(other Number) bool {
	if n.IsInt() && other.IsInt() {
		return n.float.Cmp(other.float) == 0
	}

	return n.float64() == other.float64()
}

func (n Number) float64() float64 {
	f, _ := n.float.Float64() // rounding is intended
	return f
}
