// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Recognizes the step of one row. Internal to this folder. Reentrant.

#include "engine/authoring/mapping/scope.h"

namespace millrace::authoring::mapping {

/// What a step means.
struct RecognizedStep
{
    Row::Content content = Script();
    bool isGenerated = false; ///< Whether generateStep() gives this step, and not OIE's editor.
    QString generatedName = {}; ///< The name that generateStep() gives it.
    QString indexVariable = {}; ///< Set only for an Iterator from OIE's editor.
    Style style = Style::Functions; ///< Only if `isGenerated`.
};

/// Returns the meaning of `step` in `scope`, without the rows of a loop.
RecognizedStep recognizeStep(const PropertyTree &step, const Scope &scope);

} // namespace millrace::authoring::mapping
