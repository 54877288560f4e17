// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "app/cli/output/table_layouts.h"

#include <QJsonObject>

namespace millrace::commands {

/// Formats JSON records as aligned columns of text that is safe to print on a terminal.
class TextTable
{
public:
    /// `layout` must outlive the table.
    explicit TextTable(const TableLayout &layout);

    void add(const QJsonObject &record);
    /// Returns the number of rows that were added since the last takeLines().
    size_t pendingRows() const { return m_rows.size(); }
    /// Returns the pending rows and forgets them. Columns that have had no value are left out, and
    /// the headings are included whenever the columns have changed. The last column is shortened to
    /// make lines fit into `width`, as far as it stays readable. Columns that still do not fit go
    /// below their row, with their headings.
    QStringList takeLines(int width);

private:
    void addRow(const QJsonValue &row, const QJsonObject &record, const QString &indent);
    size_t fittingColumns(int width) const;
    QString line(const QStringList &cells, int width) const;
    QStringList linesBelow(const QStringList &cells, int width) const;

    const TableLayout *m_layout;
    std::vector<QStringList> m_rows;
    std::vector<int> m_widths; ///< Zero for a column that has had no value.
    size_t m_fitting = 0; ///< The number of leading columns that are in the row itself.
};

} // namespace millrace::commands
