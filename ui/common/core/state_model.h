// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/common/core/navigation_target.h"

#include <QAbstractTableModel>
#include <QSet>

#include <vector>

namespace millrace::ui {

/// One row of a StateModel.
struct StateRow
{
    QString key; ///< Identifies the row across refreshes. Must be unique.
    QStringList cells;
    NavigationTarget location = {}; ///< The link target, or null.
    QString whole = {}; ///< The full text for a detail view.

    bool operator==(const StateRow &) const = default;
};

/// A read-only table model of StateRow values. UI thread only.
class StateModel : public QAbstractTableModel
{
    Q_OBJECT

public:
    /// `numbers` lists the right-aligned columns. `link` is the column that links to the row's
    /// target, or -1.
    StateModel(const QStringList &columns, const QList<int> &numbers, int link,
               QObject *parent = nullptr);

    /// Updates the rows by key without resetting the model, so the selection is preserved.
    void setRows(std::vector<StateRow> rows);
    /// Returns the row at `index`, which must be valid.
    const StateRow &row(const QModelIndex &index) const { return m_rows[size_t(index.row())]; }

    int rowCount(const QModelIndex &parent = {}) const override;
    int columnCount(const QModelIndex &parent = {}) const override;
    QVariant data(const QModelIndex &index, int role) const override;
    QVariant headerData(int section, Qt::Orientation orientation, int role) const override;

private:
    size_t insertNew(std::vector<StateRow> &rows, size_t at, const QSet<QString> &kept);
    void moveUp(const QString &key, size_t at);

    QStringList m_columns;
    QList<int> m_numbers;
    int m_link;
    std::vector<StateRow> m_rows;
};

} // namespace millrace::ui
