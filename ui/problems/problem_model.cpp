// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/problems/problem_model.h"

#include "engine/base/literals.h"
#include "ui/widgets/cell_delegates.h"

#include <algorithm>

namespace millrace::ui {

namespace {

QString beginningLarge(QString text)
{
    if (!text.isEmpty())
        text[0] = text[0].toUpper();
    return text;
}

} // namespace

ProblemModel::ProblemModel(const ProblemList &problems, QObject *parent)
    : QAbstractItemModel(parent), m_problems(problems)
{
    connect(&problems, &ProblemList::changed, this, &ProblemModel::refresh);
    for (const ChannelId &id : problems.channels())
        refresh(id);
}

void ProblemModel::refresh(const ChannelId &id)
{
    const std::vector<ChannelProblem> &now = m_problems.problemsOf(id);
    const QString name = m_problems.channelName(id);
    int row = rowOf(id);
    // A new name may sort differently.
    if (row >= 0 && (now.empty() || m_groups[size_t(row)].name != name)) {
        beginRemoveRows({}, row, row);
        m_groups.erase(m_groups.begin() + row);
        endRemoveRows();
        row = -1;
    }
    if (row >= 0)
        replace(row, now);
    else if (!now.empty())
        insert({++m_lastKey, id, name, now});
}

void ProblemModel::insert(Group group)
{
    const auto place = std::find_if(m_groups.begin(), m_groups.end(), [&](const Group &other) {
        return group.name.compare(other.name, Qt::CaseInsensitive) < 0;
    });
    const int row = int(place - m_groups.begin());
    beginInsertRows({}, row, row);
    m_groups.insert(place, std::move(group));
    endInsertRows();
}

// Replaces only the rows between the common prefix and suffix.
void ProblemModel::replace(int row, std::vector<ChannelProblem> now)
{
    std::vector<ChannelProblem> &shown = m_groups[size_t(row)].problems;
    if (shown == now)
        return;
    const QModelIndex group = index(row, 0);
    const auto commonPrefix = int(
        std::mismatch(shown.begin(), shown.end(), now.begin(), now.end()).first - shown.begin());
    const auto maxCount = int(std::min(shown.size(), now.size())) - commonPrefix;
    int tail = 0;
    while (tail < maxCount
           && shown[shown.size() - 1 - size_t(tail)] == now[now.size() - 1 - size_t(tail)])
        ++tail;
    if (const int last = int(shown.size()) - tail; last > commonPrefix) {
        beginRemoveRows(group, commonPrefix, last - 1);
        shown.erase(shown.begin() + commonPrefix, shown.begin() + last);
        endRemoveRows();
    }
    if (const int last = int(now.size()) - tail; last > commonPrefix) {
        beginInsertRows(group, commonPrefix, last - 1);
        shown.insert(shown.begin() + commonPrefix, now.begin() + commonPrefix, now.begin() + last);
        endInsertRows();
    }
    Q_EMIT dataChanged(group, group.siblingAtColumn(ColumnCount - 1)); // Update the group's counts.
}

int ProblemModel::rowOf(const ChannelId &id) const
{
    const auto found = std::find_if(m_groups.begin(), m_groups.end(),
                                    [&](const Group &group) { return group.id == id; });
    return found == m_groups.end() ? -1 : int(found - m_groups.begin());
}

int ProblemModel::rowOfKey(quintptr key) const
{
    const auto found = std::find_if(m_groups.begin(), m_groups.end(),
                                    [&](const Group &group) { return group.key == key; });
    return found == m_groups.end() ? -1 : int(found - m_groups.begin());
}

ChannelId ProblemModel::channelAt(const QModelIndex &index) const
{
    if (!index.isValid())
        return {};
    return m_groups[size_t(isChannel(index) ? index.row() : rowOfKey(index.internalId()))].id;
}

NavigationTarget ProblemModel::targetAt(const QModelIndex &index) const
{
    if (!index.isValid())
        return {};
    if (isChannel(index))
        return {PageId::Channel, channelAt(index)};
    const Group &group = m_groups[size_t(rowOfKey(index.internalId()))];
    return ProblemList::targetFor(group.id, group.problems[size_t(index.row())]);
}

QModelIndex ProblemModel::index(int row, int column, const QModelIndex &parent) const
{
    if (!hasIndex(row, column, parent))
        return {};
    return createIndex(row, column,
                       parent.isValid() ? m_groups[size_t(parent.row())].key : quintptr(0));
}

QModelIndex ProblemModel::parent(const QModelIndex &index) const
{
    if (!index.isValid() || isChannel(index))
        return {};
    const int row = rowOfKey(index.internalId());
    return row < 0 ? QModelIndex() : createIndex(row, 0, quintptr(0));
}

int ProblemModel::rowCount(const QModelIndex &parent) const
{
    if (!parent.isValid())
        return int(m_groups.size());
    return isChannel(parent) && parent.column() == 0
        ? int(m_groups[size_t(parent.row())].problems.size())
        : 0;
}

int ProblemModel::columnCount(const QModelIndex &) const
{
    return ColumnCount;
}

QVariant ProblemModel::data(const QModelIndex &index, int role) const
{
    if (!index.isValid())
        return {};
    if (isChannel(index))
        return groupData(m_groups[size_t(index.row())], index.column(), role);
    const Group &group = m_groups[size_t(rowOfKey(index.internalId()))];
    return problemData(group, group.problems[size_t(index.row())], index.column(), role);
}

QVariant ProblemModel::groupData(const Group &group, int column, int role) const
{
    switch (role) {
    case Qt::DisplayRole:
        return column == ProblemColumn ? group.name
                                       : ProblemList::countText(m_problems.countOf(group.id));
    case BoldRole: return column == ProblemColumn;
    case TextColorTokenRole: return int(column == ProblemColumn ? Token::Text : Token::Text2);
    case IconRole: return column == ProblemColumn ? u"channel"_s : QString();
    case ChannelIdRole: return group.id;
    default: return {};
    }
}

QVariant ProblemModel::problemData(const Group &group, const ChannelProblem &problem, int column,
                                   int role) const
{
    const QString where = problem.where.isEmpty() ? tr("Channel") : problem.where;
    switch (role) {
    case Qt::DisplayRole: return column == ProblemColumn ? beginningLarge(problem.text) : where;
    case Qt::ToolTipRole: return column == ProblemColumn ? beginningLarge(problem.text) : where;
    case Qt::AccessibleTextRole: {
        if (column != ProblemColumn)
            return where;
        const QString text = beginningLarge(problem.text);
        return problem.isError() ? tr("Error: %1").arg(text) : tr("Warning: %1").arg(text);
    }
    case TextColorTokenRole: return int(column == ProblemColumn ? Token::Text : Token::Text2);
    case IconRole:
        if (column != ProblemColumn)
            return {};
        return problem.isError() ? u"error"_s : u"warning"_s;
    case IconColorTokenRole: return int(problem.isError() ? Token::Error : Token::Warning);
    case IsErrorRole: return problem.isError();
    case ChannelIdRole: return group.id;
    case SearchRole: return group.name + QLatin1Char(' ') + where + QLatin1Char(' ') + problem.text;
    default: return {};
    }
}

QVariant ProblemModel::headerData(int section, Qt::Orientation orientation, int role) const
{
    if (orientation != Qt::Horizontal || role != Qt::DisplayRole)
        return {};
    return section == ProblemColumn ? tr("Problem") : tr("Location");
}

} // namespace millrace::ui

#include "moc_problem_model.cpp"
