// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QStringList>

class QWidget;

namespace millrace::ui::test {

/// Returns one line for each flaw in the layout of the visible parts of `window`:
/// - controls that overlap, or that their container clips;
/// - labels, buttons, tabs, column titles and chosen entries that are cut;
/// - any of `names` that is shortened, wherever it appears;
/// - a page, form or list that scrolls sideways. Editors and viewers of text may.
///
/// It measures the texts itself instead of asking the widgets whether they fit. UI thread only.
QStringList layoutFlaws(const QWidget &window, const QStringList &names);

} // namespace millrace::ui::test
