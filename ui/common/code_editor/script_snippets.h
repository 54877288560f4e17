// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/config/code_template.h"

namespace millrace::ui {

/// A script for an everyday task.
struct ScriptSnippet
{
    QString group; ///< Such as "Segments".
    QString title; ///< Names the task, such as "Delete segments".
    QString text; ///< What it does and needs, as plain text.
    QString place; ///< The kind of script that it is written for, such as "filter rule".
    QString keywords; ///< Other words for the task.
    QString code;

    /// Returns whether `place` is a script of `context`. CodeContext::None fits all.
    bool isWrittenFor(CodeContext context) const;
};

/// Returns the snippets of docs/snippets.md in order, with the code that they take from
/// docs/recipes.md. Both pages are compiled into the program. Thread-safe; cannot fail.
const std::vector<ScriptSnippet> &scriptSnippets();

} // namespace millrace::ui
