// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Keeps someone else's change from disturbing the user's work in a table. No operation can fail.
/// UI thread only.

#include <QString>

#include <functional>

class QAbstractItemView;
class QObject;

namespace millrace::ui {

/// Returns true if the user is editing a cell or renaming an item, which new content would
/// interrupt. It then calls `retry` once after the focus has moved, however often it was asked.
/// This concerns the widget that is or has `owner`, or all widgets if there is none.
[[nodiscard]] bool postponeWhileCellIsEdited(QObject *owner, std::function<void()> retry);

/// Puts the cursor of a table back into its cell after the rows have been replaced. A row is
/// identified by its first column.
class CurrentCellKeeper
{
public:
    explicit CurrentCellKeeper(QAbstractItemView &view);
    ~CurrentCellKeeper();
    Q_DISABLE_COPY_MOVE(CurrentCellKeeper)

private:
    QAbstractItemView &m_view;
    const QString m_key;
    const int m_column;
};

} // namespace millrace::ui
