// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/core/state_model.h"

#include "ui/common/widgets/cell_delegates.h"

#include <algorithm>

namespace millrace::ui {

StateModel::StateModel(const QStringList &columns, const QList<int> &numbers, int link,
                       QObject *parent)
    : QAbstractTableModel(parent), m_columns(columns), m_numbers(numbers), m_link(link)
{}

void StateModel::setRows(std::vector<StateRow> rows)
{
    QSet<QString> wanted;
    for (const StateRow &row : rows)
        wanted.insert(row.key);
    QSet<QString> kept;
    for (int end = int(m_rows.size()); end > 0;) {
        int first = end;
        while (first > 0 && !wanted.contains(m_rows[size_t(first - 1)].key))
            --first;
        if (first < end) {
            beginRemoveRows({}, first, end - 1);
            m_rows.erase(m_rows.begin() + first, m_rows.begin() + end);
            endRemoveRows();
        }
        if (first > 0)
            kept.insert(m_rows[size_t(first - 1)].key);
        end = first - 1;
    }

    for (size_t at = 0; at < rows.size();) {
        if (!kept.contains(rows[at].key)) {
            at = insertNew(rows, at, kept);
            continue;
        }
        kept.remove(rows[at].key);
        if (m_rows[at].key != rows[at].key)
            moveUp(rows[at].key, at);
        if (m_rows[at] != rows[at]) {
            m_rows[at] = std::move(rows[at]);
            Q_EMIT dataChanged(index(int(at), 0), index(int(at), columnCount() - 1));
        }
        ++at;
    }
}

// Inserts the run of new rows starting at `at`. Returns the index of the next existing row.
size_t StateModel::insertNew(std::vector<StateRow> &rows, size_t at, const QSet<QString> &kept)
{
    const auto first = rows.begin() + std::ptrdiff_t(at);
    const auto end = std::find_if(first, rows.end(),
                                  [&kept](const StateRow &row) { return kept.contains(row.key); });
    beginInsertRows({}, int(at), int(end - rows.begin()) - 1);
    m_rows.insert(m_rows.begin() + std::ptrdiff_t(at), std::make_move_iterator(first),
                  std::make_move_iterator(end));
    endInsertRows();
    return size_t(end - rows.begin());
}

void StateModel::moveUp(const QString &key, size_t at)
{
    const auto to = m_rows.begin() + std::ptrdiff_t(at);
    const auto from = std::find_if(to, m_rows.end(),
                                   [&key](const StateRow &row) { return row.key == key; });
    const int row = int(from - m_rows.begin());
    beginMoveRows({}, row, row, {}, int(at));
    std::rotate(to, from, from + 1);
    endMoveRows();
}

int StateModel::rowCount(const QModelIndex &parent) const
{
    return parent.isValid() ? 0 : int(m_rows.size());
}

int StateModel::columnCount(const QModelIndex &parent) const
{
    return parent.isValid() ? 0 : int(m_columns.size());
}

QVariant StateModel::data(const QModelIndex &index, int role) const
{
    const StateRow &row = m_rows[size_t(index.row())];
    switch (role) {
    case Qt::DisplayRole: return row.cells.value(index.column());
    case Qt::ToolTipRole: return row.cells.value(index.column()).left(1000);
    case Qt::TextAlignmentRole:
        return int((m_numbers.contains(index.column()) ? Qt::AlignRight : Qt::AlignLeft)
                   | Qt::AlignVCenter);
    case LinkRole: return index.column() == m_link && !row.location.isNull();
    case TextColorTokenRole:
        return index.column() == m_link ? QVariant(int(Token::Accent)) : QVariant();
    default: return {};
    }
}

QVariant StateModel::headerData(int section, Qt::Orientation orientation, int role) const
{
    if (orientation != Qt::Horizontal)
        return {};
    if (role == Qt::TextAlignmentRole)
        return int((m_numbers.contains(section) ? Qt::AlignRight : Qt::AlignLeft)
                   | Qt::AlignVCenter);
    return role == Qt::DisplayRole ? QVariant(m_columns.value(section)) : QVariant();
}

} // namespace millrace::ui

#include "moc_state_model.cpp"
