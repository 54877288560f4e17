// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Turns a snippet of the Reference tab into a step, and changes the settings that it relies on.
/// Reentrant.

#include "ui/common/code_editor/script_snippets.h"
#include "ui/common/document/step_edits.h"

namespace millrace::ui {

/// Returns the snippets that work as a step or rule of `list`, in the order of their page.
std::vector<const ScriptSnippet *> recipesFor(const StepList &list);
/// Returns whether `recipe` is needed often enough to be listed beside the kinds of steps.
bool isCommonRecipe(const ScriptSnippet &recipe);

/// Returns the JavaScript step or rule for `recipe`. A comment at its top says what it does.
PropertyTree recipeStep(const ScriptSnippet &recipe, StepPart part);

/// Changes the settings in `document` that `recipe` needs in `list`. Only Reject needs any: the
/// sender then gets its code and text, and every other message the same reply as before. Where that
/// is impossible, this fails with Invalid, says why, and changes nothing.
Result<void> prepareForRecipe(PropertyTree &document, const StepList &list,
                              const ScriptSnippet &recipe);

} // namespace millrace::ui
