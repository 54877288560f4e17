// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArray>
#include <QHash>
#include <QString>

#include <vector>

namespace millrace::e4x {

/// Relates a rewritten script to the text that its author wrote, for error messages. Positions are
/// byte offsets. A plain value.
struct SourceMap
{
    /// The start of a piece of the rewritten script, which was either copied or inserted.
    struct Piece
    {
        qsizetype rewritten;
        qsizetype original;
        bool isCopied;
    };
    /// The expression in front of the arguments of a call.
    struct Callee
    {
        qsizetype start = 0;
        qsizetype objectEnd = 0; ///< The end of `a.b` in `a.b.name`; `start` without an object.
        qsizetype nameStart = 0; ///< `start` unless the expression ends with `.name`.
        qsizetype end = 0;
    };

    /// Returns the position in `source` of a position in the rewritten script.
    qsizetype originalPosition(qsizetype rewritten) const;
    /// Returns a range of `source` with asterisks for the characters of `strings`, because errors
    /// are stored with messages and a string may be a password.
    QString maskedText(qsizetype start, qsizetype end) const;

    QByteArray source;
    std::vector<Piece> pieces; ///< Sorted.
    QHash<qsizetype, Callee> calls; ///< By the position that QuickJS reports for the call.
    /// The sorted ranges of the contents of string literals, except subscripts such as ['PID'].
    std::vector<std::pair<qsizetype, qsizetype>> strings;
};

/// Returns the line of a byte offset, starting at 1.
int lineOf(QByteArrayView source, qsizetype position);
/// Returns the column of a byte offset in characters, starting at 1.
int columnOf(QByteArrayView source, qsizetype position);
/// Reverses lineOf() and columnOf(). Returns the size of `source` for a position beyond its end.
qsizetype positionOf(QByteArrayView source, int line, int column);

} // namespace millrace::e4x
