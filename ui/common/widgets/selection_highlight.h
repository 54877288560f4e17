// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

class QAbstractItemView;

namespace millrace::ui {

/// Keeps the active highlight color on the selected rows when `view` loses focus, for lists that
/// control a detail view. The effect lasts for the lifetime of `view`, which must not be null, and
/// follows theme changes. UI thread only.
void keepSelectionHighlighted(QAbstractItemView *view);

} // namespace millrace::ui
