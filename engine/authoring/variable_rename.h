// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Renames a variable, parameter or function within one script, by JavaScript's rules of scope. It
/// refuses wherever that might change what the script does. The functions are thread-safe.

#include "engine/base/result.h"

#include <QByteArrayList>

namespace millrace::authoring {

/// Who else sees the names that a script declares outside its functions.
struct ScriptNeighbors
{
    QByteArrayList scripts = {}; ///< They run in the same function, as the steps of a connector do.
    bool isLibrary = false; ///< Any script may use the names, as those of a code template.
};

/// A range of bytes in a script, and its new text.
struct ScriptReplacement
{
    qsizetype start = 0;
    qsizetype end = 0;
    QByteArray text;
};

/// Returns the name at the byte `position`. If it cannot be renamed, this fails with a
/// translated reason: with Conflict if any other script may use the name, and otherwise with
/// Invalid.
Result<QString> renamableName(const QByteArray &script, qsizetype position,
                              const ScriptNeighbors &neighbors);

/// Returns the replacements, in order, that change that name to `name`. Fails like renamableName(),
/// or if `name` is invalid or taken.
Result<std::vector<ScriptReplacement>> renameVariable(const QByteArray &script, qsizetype position,
                                                      const QString &name,
                                                      const ScriptNeighbors &neighbors);

} // namespace millrace::authoring
