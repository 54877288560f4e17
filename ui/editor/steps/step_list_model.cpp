// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/editor/steps/step_list_model.h"

#include "engine/authoring/mapping/edits.h"
#include "engine/base/literals.h"
#include "engine/model/config/script_elements.h"
#include "ui/common/document/step_text.h"
#include "ui/common/widgets/cell_delegates.h"
#include "ui/editor/steps/field_drag.h"

#include <QMimeData>

namespace millrace::ui {

void StepListModel::addRows(std::vector<Row> &rows, int parent, const PropertyTree &list,
                            const ChannelConfig &channel)
{
    int number = 0;
    for (const size_t at : scriptElementOrder(list)) {
        const PropertyTree &step = list.children[at];
        Row row;
        row.path = rows[size_t(parent)].path;
        row.path.push_back(number);
        row.parent = parent;
        row.name = step.string("name");
        row.title = stepTitle(step, channel);
        row.summary = stepSummary(step, channel);
        row.kind = stepKind(step.name);
        row.isEnabled = step.flag("enabled", true);
        if (isRule(step.name) && number > 0)
            row.join = step.trimmed("operator") == QLatin1String("OR") ? RuleJoin::Or
                                                                       : RuleJoin::And;
        ++number;
        const int place = int(rows.size());
        rows[size_t(parent)].children.push_back(place);
        rows.push_back(std::move(row));
        if (const PropertyTree *children = stepChildren(step))
            addRows(rows, place, *children, channel);
    }
}

std::vector<StepListModel::Row> StepListModel::rowsOf(const ChannelConfig &channel,
                                                      const StepList &list)
{
    std::vector<Row> rows(1);
    const PropertyTree *holder = stepHolder(channel.document, list);
    if (const PropertyTree *elements = holder ? holder->child("elements") : nullptr)
        addRows(rows, 0, *elements, channel);
    return rows;
}

void StepListModel::addCells(std::vector<Row> &rows) const
{
    // The cells say where a value is in the output.
    const mapping::Table shown = withNumbering(m_table, mapping::Numbering::Steps);
    for (Row &row : rows) {
        const mapping::Row *known = mapping::rowAt(shown, rowOfStep(m_table, row.path));
        row.isHelper = !known && !placeOfStep(m_table, row.path).empty();
        if (!known)
            continue;
        row.isGenerated = known->isGenerated;
        row.cells = rowCells(*known, m_table, CellUse::Display);
        row.editedCells = rowCells(*known, m_table, CellUse::Edit);
        if (row.cells && row.isGenerated) {
            row.name = known->name;
            row.title = row.name.isEmpty() ? row.cells->target : row.name;
            row.summary = row.cells->target + (row.kind == StepKind::Iterator ? u" "_s : u" ← "_s)
                + row.cells->source;
        }
        if (row.cells && row.title == row.name.simplified() && row.title != row.summary)
            row.cells->label = row.title;
    }
}

void StepListModel::show(const ChannelConfig &channel, const StepList &list)
{
    std::vector<Row> rows = rowsOf(channel, list);
    const PropertyTree *holder = stepHolder(channel.document, list);
    if (!holder || *holder != m_holder || list != m_list || list.part == StepPart::Filter) {
        m_holder = holder ? *holder : PropertyTree();
        m_table = tableOf(channel.document, list);
    }
    if (list.part != StepPart::Filter)
        addCells(rows);
    for (const Row &parent : rows) {
        const bool isTop = parent.path.empty();
        const bool startsHidden = !parent.children.empty()
            && rows[size_t(parent.children.front())].isHelper;
        int number = isTop ? -hiddenStepsOf(channel, list) : -int(startsHidden);
        for (const int child : parent.children) {
            if (Row &row = rows[size_t(child)]; ++number > 0 && !row.isHelper)
                row.number = isTop ? QString::number(number)
                                   : u"%1.%2"_s.arg(parent.number).arg(number);
        }
    }

    const bool isSameShape = m_channel == &channel && m_list == list && rows.size() == m_rows.size()
        && std::equal(rows.begin(), rows.end(), m_rows.begin(),
                      [](const Row &a, const Row &b) { return a.path == b.path; });
    if (isSameShape) {
        for (size_t at = 1; at < rows.size(); ++at) {
            if (rows[at] == m_rows[at])
                continue;
            m_rows[at] = std::move(rows[at]);
            const QModelIndex changed = indexOf(m_rows[at].path);
            Q_EMIT dataChanged(changed, changed.siblingAtColumn(columnCount({}) - 1));
        }
        return;
    }
    beginResetModel();
    m_channel = &channel;
    m_list = list;
    m_rows = std::move(rows);
    m_problems.clear(); // These refer to the old rows.
    m_warnings.clear();
    m_outcomes.clear();
    endResetModel();
}

void StepListModel::setProblems(std::map<StepPath, StepProblem> problems)
{
    if (problems == m_problems)
        return;
    m_problems = std::move(problems);
    for (size_t at = 1; at < m_rows.size(); ++at) {
        const QModelIndex index = indexOf(m_rows[at].path);
        Q_EMIT dataChanged(index, index.siblingAtColumn(columnCount({}) - 1),
                           {ProblemRole, Qt::ToolTipRole, Qt::AccessibleTextRole});
    }
}

const StepProblem *StepListModel::problemOf(const Row &row) const
{
    const auto found = m_problems.find(row.path);
    return found == m_problems.end() ? nullptr : &found->second;
}

void StepListModel::setWarnings(std::map<StepPath, QStringList> warnings)
{
    if (warnings == m_warnings)
        return;
    m_warnings = std::move(warnings);
    for (size_t at = 1; at < m_rows.size(); ++at) {
        const QModelIndex index = indexOf(m_rows[at].path);
        Q_EMIT dataChanged(index, index.siblingAtColumn(columnCount({}) - 1),
                           {WarningRole, Qt::ToolTipRole, Qt::AccessibleTextRole});
    }
}

QString StepListModel::warningsOf(const Row &row) const
{
    constexpr qsizetype maxWarnings = 5;
    const auto found = m_warnings.find(row.path);
    return found == m_warnings.end() ? QString() : found->second.mid(0, maxWarnings).join(u'\n');
}

void StepListModel::setOutcomes(std::map<StepPath, OutcomeText> outcomes)
{
    if (outcomes == m_outcomes)
        return;
    m_outcomes = std::move(outcomes);
    // One signal cannot cover rows that have different parents.
    for (size_t at = 1; at < m_rows.size(); ++at) {
        const QModelIndex index = indexOf(m_rows[at].path);
        Q_EMIT dataChanged(index, index.siblingAtColumn(columnCount({}) - 1),
                           {OutcomeRole, OutcomeColorRole});
    }
}

void StepListModel::dimOutcomes()
{
    std::map<StepPath, OutcomeText> dimmed = m_outcomes;
    for (auto &[row, outcome] : dimmed)
        outcome.color = Token::Disabled;
    setOutcomes(std::move(dimmed));
}

const OutcomeText *StepListModel::outcomeOf(const Row &row) const
{
    const auto found = m_outcomes.find(row.path);
    return found == m_outcomes.end() ? nullptr : &found->second;
}

StepPath StepListModel::pathOf(const QModelIndex &index) const
{
    return rowAt(index).path;
}

QModelIndex StepListModel::indexOf(const StepPath &path) const
{
    QModelIndex at;
    for (const int row : path)
        at = index(row, 0, at);
    return at;
}

QModelIndex StepListModel::index(int row, int column, const QModelIndex &parent) const
{
    if (!hasIndex(row, column, parent))
        return {};
    return createIndex(row, column, quintptr(rowAt(parent).children[size_t(row)]));
}

QModelIndex StepListModel::parent(const QModelIndex &index) const
{
    const int parent = index.isValid() ? rowAt(index).parent : 0;
    return parent <= 0 ? QModelIndex()
                       : createIndex(m_rows[size_t(parent)].path.back(), 0, quintptr(parent));
}

int StepListModel::rowCount(const QModelIndex &parent) const
{
    return parent.column() > 0 ? 0 : int(rowAt(parent).children.size());
}

QVariant StepListModel::headerData(int section, Qt::Orientation, int role) const
{
    const QStringList titles{tr("Target"), tr("Source or value"), tr("Conversion"), tr("Result")};
    return role == Qt::DisplayRole ? titles.value(section) : QVariant();
}

QVariant StepListModel::cellText(const Row &row, int column) const
{
    if (!row.editedCells || column == ResultColumn
        || (column == ConversionColumn && row.kind != StepKind::Iterator))
        return {};
    const RowCells &cells = *row.editedCells;
    return column == TargetColumn ? cells.target
        : column == SourceColumn  ? cells.source
                                  : cells.conversion;
}

QString StepListModel::accessibleText(const Row &row) const
{
    QStringList parts{row.number, row.title, row.summary};
    parts.removeDuplicates();
    if (row.join)
        parts.insert(1, *row.join == RuleJoin::Or ? tr("or") : tr("and"));
    if (!row.isEnabled)
        parts << tr("disabled");
    if (const StepProblem *problem = problemOf(row))
        parts << problem->text;
    if (const QString warnings = warningsOf(row); !warnings.isEmpty())
        parts << warnings;
    if (const OutcomeText *outcome = outcomeOf(row); outcome && !outcome->text.isEmpty())
        parts << outcome->text;
    return parts.join(u", "_s);
}

QVariant StepListModel::data(const QModelIndex &index, int role) const
{
    if (!index.isValid())
        return {};

    const Row &row = rowAt(index);
    const StepProblem *problem = problemOf(row);
    const OutcomeText *outcome = outcomeOf(row);
    switch (role) {
    case Qt::DisplayRole:
        if (index.column() == TargetColumn)
            return row.title;
        if (index.column() == ResultColumn)
            return data(index, OutcomeRole);
        if (!row.cells)
            return {};
        return index.column() == SourceColumn ? row.cells->source : row.cells->conversion;
    case TargetRole: return row.cells ? row.cells->target : QVariant();
    case TargetLabelRole: return row.cells ? row.cells->label : QVariant();
    case CellTextRole: return cellText(row, index.column());
    case LoopRole: return row.cells && row.kind == StepKind::Iterator;
    case EmptyLoopRole:
        return row.isGenerated && row.kind == StepKind::Iterator
            && std::ranges::all_of(row.children,
                                   [this](int child) { return m_rows[size_t(child)].isHelper; });
    case ConvertibleRole: return row.cells && row.cells->takesConversions;
    case GeneratedRole: return row.isGenerated;
    case NumberRole: return row.path.size() == 1 ? row.number : QString();
    case FullNumberRole: return row.number;
    case WarningRole: return warningsOf(row);
    case ScriptRole: return row.kind == StepKind::JavaScript && !row.isGenerated && !row.isHelper;
    case HelperRole: return row.isHelper;
    case Qt::EditRole: return row.name;
    case Qt::CheckStateRole:
        return index.column() > 0 ? QVariant() : int(row.isEnabled ? Qt::Checked : Qt::Unchecked);
    case Qt::ToolTipRole: {
        const QString warnings = warningsOf(row);
        if (const QString text = index.data().toString();
            index.column() > 0 && !text.isEmpty() && !problem && warnings.isEmpty())
            return text;
        QStringList lines{row.number + u' ' + stepKindName(row.kind), row.title, row.summary,
                          problem       ? problem->text
                              : outcome ? outcome->text
                                        : QString()};
        lines << warnings;
        lines.removeDuplicates();
        return lines.join(u'\n').trimmed();
    }
    case Qt::AccessibleTextRole: return index.column() > 0 ? index.data() : accessibleText(row);
    case SummaryRole: return row.summary;
    case IconRole: return stepKindIcon(row.kind);
    case JoinRole: return row.join ? QVariant(int(*row.join)) : QVariant();
    case ProblemRole: return problem ? QVariant(problem->text) : QVariant();
    case OutcomeRole: {
        if (!outcome)
            return {};
        // The row of a mapping already says what gets the value.
        const bool isMapping = row.kind == StepKind::Mapper || row.kind == StepKind::MessageBuilder;
        return isMapping && !outcome->value.isEmpty() ? outcome->value : outcome->text;
    }
    case OutcomeColorRole: return outcome ? QVariant(int(outcome->color)) : QVariant();
    default: return {};
    }
}

bool StepListModel::setData(const QModelIndex &index, const QVariant &value, int role)
{
    if (!index.isValid())
        return false;
    const StepPath path = pathOf(index);
    switch (role) {
    case Qt::EditRole: Q_EMIT renamed(path, value.toString()); return true;
    case CellTextRole:
        if (value != data(index, role))
            Q_EMIT cellEdited(path, index.column(), value.toString());
        return true;
    case Qt::CheckStateRole: Q_EMIT enabledChanged(path, value.toInt() == Qt::Checked); return true;
    case JoinRole: Q_EMIT joinChanged(path, RuleJoin(value.toInt())); return true;
    default: return false;
    }
}

Qt::ItemFlags StepListModel::flags(const QModelIndex &index) const
{
    if (!index.isValid())
        return Qt::ItemIsDropEnabled;
    const Row &row = rowAt(index);
    Qt::ItemFlags flags = Qt::ItemIsEnabled | Qt::ItemIsSelectable | Qt::ItemIsDragEnabled;
    flags.setFlag(Qt::ItemIsUserCheckable, index.column() == 0);
    flags.setFlag(Qt::ItemIsEditable,
                  index.column() == 0 || cellText(row, index.column()).isValid());
    return flags.setFlag(Qt::ItemIsDropEnabled,
                         row.kind == StepKind::Iterator
                             || (row.cells && index.column() == SourceColumn));
}

QStringList StepListModel::mimeTypes() const
{
    return {stepsMimeType(), fieldMimeType(), u"text/plain"_s};
}

QMimeData *StepListModel::mimeData(const QModelIndexList &indexes) const
{
    std::vector<StepPath> paths;
    for (const QModelIndex &index : indexes) {
        if (index.column() == 0)
            paths.push_back(pathOf(index));
    }
    return stepsMimeData(m_channel->id, m_channel->document, m_list, paths).release();
}

bool StepListModel::canDropMimeData(const QMimeData *data, Qt::DropAction, int, int,
                                    const QModelIndex &) const
{
    return data->hasFormat(stepsMimeType()) || data->hasFormat(fieldMimeType())
        || data->text().trimmed().startsWith(QLatin1Char('<'));
}

bool StepListModel::dropMimeData(const QMimeData *data, Qt::DropAction action, int row, int column,
                                 const QModelIndex &parent)
{
    if (!m_channel || !canDropMimeData(data, action, row, column, parent))
        return false;
    StepPath to = pathOf(parent);
    if (!parent.isValid() || rowAt(parent).kind == StepKind::Iterator) {
        to.push_back(row < 0 ? rowCount(parent.siblingAtColumn(0)) : row);
    } else if (const auto field = draggedField(*data);
               field && field->side == TemplateSide::Inbound) {
        Q_EMIT sourceDropped(to, *field);
        return true;
    }
    const auto own = draggedSteps(*data, m_channel->id, m_list);
    if (action == Qt::MoveAction && !own.empty())
        Q_EMIT moveRequested(own, to);
    else
        Q_EMIT dropped(data, to);
    return true;
}

} // namespace millrace::ui

#include "moc_step_list_model.cpp"
