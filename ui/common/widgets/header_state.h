// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Persists a table's column visibility, order, widths and sorting in QSettings. Widths are
/// adjusted if the UI scale has changed. UI thread only.

#include <QString>

class QHeaderView;

namespace millrace::ui {

/// Restores the state saved under `key`. `header` must have its model and default widths, which it
/// keeps if the state is missing, invalid or for a different number of columns.
void restoreHeader(QHeaderView *header, const QString &key);
/// Saves the state under `key`. restoreHeader() must have been called for `header`.
void saveHeader(const QHeaderView *header, const QString &key);

} // namespace millrace::ui
