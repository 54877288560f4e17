// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/common/core/state_model.h"

#include <QTableView>

namespace millrace::ui {

/// A table of StateRow values that keeps its selection across refreshes and explains why it is
/// empty. No operation can fail. UI thread only.
class RowTable : public QTableView
{
    Q_OBJECT

public:
    /// A column, with its width in pixels at the base font. The last one stretches.
    struct Column
    {
        enum Kind { Text, Number };

        QString title;
        double width = 0;
        Kind kind = Text;
    };

    /// `name` is the object name and `title` the accessible name. While the selection mode is
    /// SingleSelection, the default, a table with rows always has a selected one.
    RowTable(const QString &name, const QString &title, const std::vector<Column> &columns,
             QWidget *parent);

    void setRows(std::vector<StateRow> rows);
    /// Selects the row with `key` as soon as setRows() has one.
    void selectWhenListed(const QString &key) { m_awaitedKey = key; }
    /// Sets the text shown while there are no rows.
    void setPlaceholder(const QString &text);
    /// Returns the keys of the selected rows, from top to bottom.
    QStringList selectedKeys() const;
    /// Returns the key of the only selected row, or an empty string.
    QString selectedKey() const;

Q_SIGNALS:
    /// Emitted when selectedKeys() has changed.
    void keysChanged();

protected:
    void paintEvent(QPaintEvent *event) override;

private:
    void announceKeys();

    StateModel *m_model = nullptr;
    QString m_placeholder;
    QString m_awaitedKey;
    QStringList m_announcedKeys;
    bool m_isUpdating = false;
};

} // namespace millrace::ui
