// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/result.h"

namespace millrace {

enum class CodeContext; // Defined in code_template.h.

/// A position in the user's JavaScript. The message or problem that carries it identifies the
/// channel and connector. A plain value; the default is an unknown location.
struct SourceLocation
{
    /// What contains the line. Script is one that stands alone, such as a preprocessor. The values
    /// are stored in the database and must not change.
    enum class Kind { Script = 0, Rule = 1, Step = 2, CodeTemplate = 3 };

    CodeContext context = {}; ///< The script that was running, even inside a code template.
    Kind kind = Kind::Script;
    int index = 0; ///< The 0-based position of a top-level rule or step, counting disabled ones.
    QString name = {}; ///< The name of the rule or step, or "Library / Template".
    int line = 0; ///< 1-based, or 0 if unknown.

    /// Returns text such as "step 2 'edit'". Empty for Kind::Script.
    QString label() const;
    /// Returns text such as "step 2 'edit', line 3", omitting the parts that are unknown.
    QString toString() const;

    /// Encodes the location in at most 255 characters, truncating the name if necessary. Returns an
    /// empty string if the line is unknown.
    QString toStored() const;
    /// Reverses toStored(). Empty or malformed input gives an unknown location.
    static SourceLocation fromStored(const QString &stored);

    bool operator==(const SourceLocation &) const = default;
};

/// An Error from compiling part of a channel. Its message is "where: reason", and it keeps the
/// parts so that callers need not parse that.
struct CompileError : Error
{
    /// Wraps `cause`, prefixing its message with `part` unless that is empty.
    CompileError(const Error &cause, QString part = {}, SourceLocation position = {});

    QString where; ///< For display, such as "Source, step 2 'edit', line 3".
    QString reason;
    SourceLocation location; ///< Unknown unless the error is in a script.
};

} // namespace millrace
