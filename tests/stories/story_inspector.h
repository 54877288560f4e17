// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Checks these rules after each click and key of the stories, in all windows and popups:
///
/// - Our own words, which are those that went through tr(), are never cut.
/// - A label has the space that it needs.
/// - The focus stays in the page when its control goes.
/// - A pressed button is still pressed when the mouse is released, and no notice covers it.
/// - No internal name is shown.
/// - Cancel or Close is the last button of its row.
/// - Exclusive choices in a menu are radio buttons.
/// - Cells start where their titles do.
///
/// UI thread only.

#include <QStringList>

namespace millrace::ui::test {

/// Starts watching the application's events.
void startStoryInspector();

/// Returns the flaws that are new since the last call. The UI must be idle.
QStringList takeStoryFlaws();

/// Fails the running test if the user has acted since the last call, and there is a new flaw.
void inspectStory();

} // namespace millrace::ui::test
