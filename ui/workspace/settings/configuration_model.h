// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/workspace/workspace.h"

#include <QAbstractTableModel>

namespace millrace::ui {

/// An editable table model of the configuration map.
///
/// setData() does not change the map. It emits edited(), and the owner calls setMap(), so that
/// edits can be undone. Invalid entries are rejected when the owner saves the map. UI thread only.
class ConfigurationModel : public QAbstractTableModel
{
    Q_OBJECT

public:
    enum Column { Key, Value, Comment, ColumnCount };

    using QAbstractTableModel::QAbstractTableModel;

    const ConfigurationMap &map() const { return m_map; }
    void setMap(const ConfigurationMap &map);

    int rowCount(const QModelIndex &parent = {}) const override;
    int columnCount(const QModelIndex &parent = {}) const override;
    QVariant data(const QModelIndex &index, int role = Qt::DisplayRole) const override;
    bool setData(const QModelIndex &index, const QVariant &value, int role = Qt::EditRole) override;
    QVariant headerData(int section, Qt::Orientation orientation,
                        int role = Qt::DisplayRole) const override;
    Qt::ItemFlags flags(const QModelIndex &index) const override;

Q_SIGNALS:
    /// Emitted with the map as it would be after the user's edit.
    void edited(const millrace::ConfigurationMap &map);

private:
    ConfigurationMap m_map;
};

} // namespace millrace::ui
