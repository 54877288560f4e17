// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Reads a script without its comments and layout. The functions are thread-safe and cannot fail.

#include <QByteArray>

#include <vector>

namespace millrace {

/// The tokens of about one statement, or of the head of a block.
struct CodeUnit
{
    QByteArray tokens; ///< In printable ASCII.
    int line = 1; ///< That of the first token.
};

/// Divides a UTF-8 script into units. One with a syntax error is a single unit with all its text.
std::vector<CodeUnit> codeUnitsOf(const QByteArray &script);

/// Returns a text that is the same for two scripts if only their comments and white space differ.
QByteArray bareCodeOf(const QByteArray &script);

} // namespace millrace
