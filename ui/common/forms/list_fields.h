// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/common/forms/property_field.h"

class QTableWidget;

namespace millrace::ui {

class LinkButton;

/// A table editor for list properties: name-value pairs, strings, numbers or records, depending
/// on the spec's kind. Empty rows are not written. It accepts any text; PropertyForm validates it
/// and shows errors. UI thread only.
class RowsField : public PropertyField
{
    Q_OBJECT

public:
    using Rows = std::vector<QStringList>; ///< One string per column.

    RowsField(PropertySpec spec, QWidget *parent);
    std::vector<QByteArray> keys() const override;
    void read(const PropertyTree &properties) override;
    void write(PropertyTree &properties) const override;
    bool insertVariable(const QString &text) override;
    void setItemNames(const QStringList &names) override { m_itemNames = names; }

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    Rows rows() const; ///< Omits empty rows.
    void addRow();
    void removeRow();
    void fitHeight();

    QTableWidget *m_table;
    LinkButton *m_remove;
    QStringList m_itemNames;
    bool m_isReading = false;
};

} // namespace millrace::ui
