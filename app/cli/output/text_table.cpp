// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/output/text_table.h"

#include "app/cli/output/terminal.h"
#include "engine/base/literals.h"

#include <QDateTime>
#include <QJsonArray>

#include <algorithm>

namespace millrace::commands {

namespace {

constexpr int maxInnerColumnWidth = 64;
constexpr int minLastColumnWidth = 16;
constexpr int columnGap = 2;
constexpr int maxLinesOfMovedCell = 3;
constexpr qsizetype maxCellLength = 1000; // More than any terminal shows.

QJsonValue valueAtPath(QJsonValue value, const char *path)
{
    for (const QString &key : QString::fromLatin1(path).split(u'.', Qt::SkipEmptyParts))
        value = value.toObject().value(key);
    return value;
}

QString cellText(const QJsonValue &value)
{
    if (value.isBool())
        return value.toBool() ? u"yes"_s : u"no"_s;
    if (!value.isArray() && !value.isObject())
        return value.toVariant().toString();
    QStringList items;
    for (const QJsonValue &item : value.toArray())
        items << cellText(item);
    const QJsonObject object = value.toObject();
    for (auto member = object.begin(); member != object.end(); ++member)
        items << member.key() + u'=' + cellText(member.value());
    return items.join(u", "_s);
}

QString localTimeText(const QJsonValue &value)
{
    const QDateTime time = value.isDouble() ? QDateTime::fromMSecsSinceEpoch(value.toInteger())
                                            : QDateTime::fromString(value.toString(), Qt::ISODate);
    return time.toLocalTime().toString(u"yyyy-MM-dd HH:mm:ss");
}

QStringList noteLines(const QString &note, int width)
{
    QStringList lines;
    for (const QString &word : note.split(u' ', Qt::SkipEmptyParts)) {
        if (lines.isEmpty() || displayWidth(lines.last()) + 1 + displayWidth(word) > width)
            lines << u"    "_s + word;
        else
            lines.last() += u' ' + word;
    }
    return lines;
}

} // namespace

TextTable::TextTable(const TableLayout &layout) : m_layout(&layout), m_widths(layout.columns.size())
{}

void TextTable::add(const QJsonObject &record)
{
    const QJsonArray rows = m_layout->rows ? valueAtPath(record, m_layout->rows).toArray()
                                           : QJsonArray{record};
    for (const QJsonValue &row : rows) {
        if (m_layout->isOmitted && m_layout->isOmitted(row))
            continue;
        addRow(row, record, {});
        if (!m_layout->children)
            continue;
        for (const QJsonValue &child : valueAtPath(row, m_layout->children).toArray())
            addRow(child, {}, u"  "_s);
    }
}

void TextTable::addRow(const QJsonValue &row, const QJsonObject &record, const QString &indent)
{
    QStringList cells;
    for (const TableColumn &column : m_layout->columns) {
        QJsonValue value = valueAtPath(row, column.path);
        if (value.isUndefined())
            value = valueAtPath(record, column.path);
        const QString text = column.kind == TableColumn::Time ? localTimeText(value)
                                                              : cellText(value);
        cells << escapedForTerminal(text.left(maxCellLength));
    }
    if (std::ranges::all_of(cells, &QString::isEmpty))
        return;
    cells.front().prepend(indent);
    m_rows.push_back(std::move(cells));
}

QStringList TextTable::takeLines(int width)
{
    const std::vector<int> before = m_widths;
    QStringList headings;
    for (const TableColumn &column : m_layout->columns) {
        const qsizetype index = headings.size();
        headings << QString::fromLatin1(column.heading);
        int &columnWidth = m_widths[size_t(index)];
        for (const QStringList &row : m_rows) {
            if (!row[index].isEmpty() && column.kind != TableColumn::Note) {
                columnWidth = std::max({columnWidth, int(headings.back().size()),
                                        std::min(displayWidth(row[index]), maxInnerColumnWidth)});
            }
        }
    }
    m_fitting = fittingColumns(width);
    QStringList lines;
    if (m_widths != before)
        lines << line(headings, width);
    for (const QStringList &row : std::exchange(m_rows, {})) {
        lines << line(row, width) << linesBelow(row, width);
        for (size_t column = 0; column < m_widths.size(); ++column) {
            if (m_layout->columns[column].kind == TableColumn::Note)
                lines << noteLines(row[qsizetype(column)], width);
        }
    }
    return lines;
}

size_t TextTable::fittingColumns(int width) const
{
    size_t fitting = 0;
    int used = 0;
    for (size_t column = 0; column < m_widths.size(); ++column) {
        if (m_widths[column] == 0)
            continue;
        // Only the text of the layout's last column may be shortened.
        const bool mayShorten = column + 1 == m_widths.size()
            && m_layout->columns[column].kind == TableColumn::Text;
        const int needed = mayShorten ? std::min(m_widths[column], minLastColumnWidth)
                                      : m_widths[column];
        if (fitting > 0 && used + needed > width)
            break;
        used += m_widths[column] + columnGap;
        fitting = column + 1;
    }
    return fitting;
}

// Returns lines such as "Last: 2026-11-30 08:00:00  Error: ..." for the columns that do not fit.
QStringList TextTable::linesBelow(const QStringList &cells, int width) const
{
    QStringList lines;
    for (size_t column = m_fitting; column < m_widths.size(); ++column) {
        const QString &cell = cells[qsizetype(column)];
        if (m_widths[column] == 0 || cell.isEmpty())
            continue;
        const QString heading = QString::fromLatin1(m_layout->columns[column].heading);
        const QString text = heading + u": "_s + elided(cell, maxLinesOfMovedCell * width);
        if (!lines.isEmpty()
            && displayWidth(lines.last()) + columnGap + displayWidth(text) <= width)
            lines.last() += QString(columnGap, u' ') + text;
        else
            lines << noteLines(text, width);
    }
    return lines;
}

QString TextTable::line(const QStringList &cells, int width) const
{
    QString text;
    for (size_t column = 0; column < m_fitting; ++column) {
        if (m_widths[column] == 0)
            continue;
        const int limit = column + 1 == m_fitting ? width - displayWidth(text) : m_widths[column];
        const QString cell = elided(cells[qsizetype(column)], limit);
        const QString padding(std::max(0, m_widths[column] - displayWidth(cell)), u' ');
        const bool isNumber = m_layout->columns[column].kind == TableColumn::Number;
        text += (isNumber ? padding : QString()) + cell + (isNumber ? QString() : padding);
        text += QString(columnGap, u' ');
    }
    while (text.endsWith(u' '))
        text.chop(1);
    return text;
}

} // namespace millrace::commands
