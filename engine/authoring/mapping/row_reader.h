// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Recognizes the step of one row. Internal to this folder. Reentrant.

#include "engine/authoring/mapping/scope.h"

namespace millrace::authoring::mapping {

class TextCursor;

/// What a step means.
struct RecognizedStep
{
    Row::Content content = Script();
    bool isGenerated = false; ///< Whether the step is from a table, and not from OIE's editor.
    QString generatedName = {}; ///< The name that generateStep() gives it.
    QString indexVariable = {}; ///< Set only for an Iterator from OIE's editor.
    bool isOutdated = false; ///< See Row::isOutdated.
};

/// Returns the meaning of `step` in `scope`, without the rows of a loop.
RecognizedStep recognizeStep(const PropertyTree &step, const Scope &scope);

/// Reads what generated code has for a path, such as `inItem1, ['OBX.5', 0]`.
Path readReference(TextCursor &text, Side side, const Scope &scope);

/// Appends keys such as `'OBX', 0, i]` to `path`. Returns false if one is something else.
bool appendKeys(Path &path, TextCursor &keys, Side side, const Scope &scope);

/// Returns `path` as that of a Loop.
Path asList(Path path);

} // namespace millrace::authoring::mapping
