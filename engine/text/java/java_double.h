// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>

namespace millrace {

/// Returns the digits of a decimal number without its sign, point, exponent, and leading and
/// trailing zeros. Thread-safe.
QByteArray significantDigits(const QByteArray &number);

/// Formats `v` like Java's Double.toString(): with at least one decimal, and with an exponent below
/// 10^-3 and from 10^7 on. Thread-safe.
QString javaDoubleText(double v);

/// Returns a JSON value as OIE writes it after reading its numbers as doubles: 1.10 becomes 1.1.
/// A number that a double cannot hold keeps its digits. Thread-safe.
QByteArray withJavaNumberFormat(const QByteArray &jsonScalar);

} // namespace millrace
