// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/editor/problems/problem_model.h"

#include "engine/base/literals.h"
#include "ui/common/widgets/cell_delegates.h"
#include "ui/editor/problems/problem_remedy.h"

#include <algorithm>

namespace millrace::ui {

namespace {

// Lines and the numbers of steps change while the user edits. A conflict over a port is worded
// differently once the other channel runs.
bool isSameFinding(const ChannelProblem &a, const ChannelProblem &b)
{
    if (!a.cause.isEmpty())
        return a.cause == b.cause;
    return a.diagnostic == b.diagnostic && a.location.connector == b.location.connector
        && a.location.part == b.location.part;
}

} // namespace

ProblemModel::ProblemModel(const ProblemList &problems, QObject *parent)
    : QAbstractItemModel(parent), m_problems(problems)
{
    connect(&problems, &ProblemList::changed, this, &ProblemModel::refresh);
    for (const ChannelId &id : problems.channels())
        refresh(id);
}

void ProblemModel::setChecklist(Checklist checklist)
{
    Checklist affected = std::exchange(m_checklist, checklist);
    affected.merge(checklist);
    for (const auto &[id, problems] : affected)
        refresh(id);
}

// The problems of the checklist keep their order, and others follow.
std::vector<ProblemModel::Row> ProblemModel::rowsOf(const ChannelId &id) const
{
    std::vector<ProblemGroup> open = m_problems.groupsOf(id);
    std::vector<Row> rows;
    const auto listed = m_checklist.find(id);
    if (listed != m_checklist.end() && !m_problems.channelName(id).isEmpty()) {
        const int shown = rowOf(id);
        for (const ChannelProblem &problem : listed->second) {
            const auto isSame = std::bind_front(isSameFinding, problem);
            const auto found = std::ranges::find_if(open, isSame, &ProblemGroup::problem);
            if (found != open.end()) {
                rows.push_back({*found});
                open.erase(found);
                continue;
            }
            if (std::ranges::any_of(m_problems.problemsOf(id), isSame))
                continue; // It is listed under another channel with the same cause.

            const ProblemGroup alone{.problem = problem, .isError = problem.isError()};
            // Only a finished validation can tell that a problem is gone.
            const bool wasSolved = shown >= 0
                && std::ranges::count(m_groups[size_t(shown)].rows, Row{alone, true}) > 0;
            rows.push_back({alone, wasSolved || m_problems.isCurrent(id)});
        }
    }

    for (const ProblemGroup &group : open)
        rows.push_back({group});
    return rows;
}

void ProblemModel::refresh(const ChannelId &id)
{
    const std::vector<Row> now = rowsOf(id);
    const QString name = id == ProblemList::workspaceId ? tr("Workspace")
                                                        : m_problems.channelName(id);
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
void ProblemModel::replace(int row, std::vector<Row> now)
{
    std::vector<Row> &shown = m_groups[size_t(row)].rows;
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
    if (isChannel(index) && channelAt(index) == ProblemList::workspaceId)
        return {};
    if (isChannel(index))
        return {PageId::Channel, channelAt(index)};
    const Group &group = m_groups[size_t(rowOfKey(index.internalId()))];
    return ProblemList::targetFor(group.id, group.rows[size_t(index.row())].problem);
}

const ChannelProblem *ProblemModel::openProblemAt(const QModelIndex &index) const
{
    if (!index.isValid() || isChannel(index))
        return nullptr;
    const Row &row = m_groups[size_t(rowOfKey(index.internalId()))].rows[size_t(index.row())];
    return row.isSolved ? nullptr : &row.problem;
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
        ? int(m_groups[size_t(parent.row())].rows.size())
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
    return problemData(group, group.rows[size_t(index.row())], index.column(), role);
}

QVariant ProblemModel::groupData(const Group &group, int column, int role) const
{
    switch (role) {
    case Qt::DisplayRole: {
        if (column != WhereColumn)
            return column == ProblemColumn ? group.name : QString();
        if (!m_checklist.contains(group.id) || group.id == ProblemList::workspaceId)
            return ProblemList::countText(m_problems.countOf(group.id));
        return tr("%1 of %2 solved")
            .arg(std::ranges::count(group.rows, true, &Row::isSolved))
            .arg(group.rows.size());
    }
    case BoldRole: return column == ProblemColumn;
    case TextColorTokenRole: return int(column == ProblemColumn ? Token::Text : Token::Text2);
    case IconRole:
        return column == ProblemColumn && group.id != ProblemList::workspaceId ? u"channel"_s
                                                                               : QString();
    case ChannelIdRole: return group.id;
    default: return {};
    }
}

QString ProblemModel::placeText(const Group &group, const Row &row) const
{
    const QString &where = row.problem.where;
    if (group.id == ProblemList::workspaceId)
        return where.isEmpty() ? group.name : where;

    const QString first = where.isEmpty() ? tr("Channel") : where;
    if (row.channelNames.size() > 1)
        return tr("%1 (%2 channels)").arg(first, QString::number(row.channelNames.size()));
    return row.count > 1 ? tr("%1 (%2 places)").arg(first, QString::number(row.count)) : first;
}

QVariant ProblemModel::problemData(const Group &group, const Row &row, int column, int role) const
{
    const ChannelProblem &problem = row.problem;
    const QString where = placeText(group, row);
    const QString code = QString::fromLatin1(problem.diagnostic.code);
    const auto text = [&] {
        if (column == CodeColumn)
            return code;
        if (column == RemedyColumn)
            return row.isSolved ? tr("Solved") : ProblemRemedy::of(problem).label;
        return column == ProblemColumn ? problem.capitalizedText() : where;
    };

    switch (role) {
    case Qt::DisplayRole: return text();
    case Qt::ToolTipRole:
        if (column == WhereColumn && row.channelNames.size() > 1)
            return u"%1\n%2"_s.arg(where, row.channelNames.join(u", "_s));
        return text();
    case Qt::AccessibleTextRole:
        if (column != ProblemColumn)
            return text();
        if (row.isSolved)
            return tr("Solved: %1").arg(text());
        return row.isError ? tr("Error: %1").arg(text()) : tr("Warning: %1").arg(text());
    case TextColorTokenRole:
        if (row.isSolved || column == WhereColumn || column == CodeColumn)
            return int(Token::Text2);
        return int(column == ProblemColumn ? Token::Text : Token::Accent);
    case IconRole:
        if (column != ProblemColumn)
            return {};
        return row.isSolved ? u"check"_s : row.isError ? u"error"_s : u"warning"_s;
    case IconColorTokenRole:
        return int(row.isSolved ? Token::Good : row.isError ? Token::Error : Token::Warning);
    case IsSolvedRole: return row.isSolved;
    case IsErrorRole: return row.isError;
    case ChannelIdRole: return group.id;
    case SearchRole:
        return (QStringList{group.name, where, problem.text(), code} + row.channelNames).join(u' ');
    default: return {};
    }
}

QVariant ProblemModel::headerData(int section, Qt::Orientation orientation, int role) const
{
    if (orientation != Qt::Horizontal || role != Qt::DisplayRole)
        return {};
    return QStringList{tr("Problem"), tr("Location"), tr("Remedy"), tr("Code")}.value(section);
}

} // namespace millrace::ui

#include "moc_problem_model.cpp"
