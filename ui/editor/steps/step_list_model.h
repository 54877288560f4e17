// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/config/channel_config.h"
#include "ui/common/document/step_edits.h"
#include "ui/editor/preview/script_marks.h"
#include "ui/editor/steps/field_drag.h"
#include "ui/editor/steps/mapping_table/row_text.h"
#include "ui/editor/steps/step_fields.h"

#include <QAbstractItemModel>

#include <map>
#include <optional>

namespace millrace::ui {

/// The roles of StepListModel, in addition to CellRole.
enum StepRole {
    SummaryRole = Qt::UserRole + 200, ///< QString: see stepSummary().
    JoinRole, ///< int(RuleJoin), for rules joined to a previous one.
    ProblemRole, ///< QString: the validation error.
    WarningRole, ///< QString: the warnings that Problems lists for it, one per line.
    ScriptRole, ///< bool: the user edits the step as a script.
    OutcomeRole, ///< QString: the result of a step that ran in the preview.
    OutcomeColorRole, ///< int(Token).
    TargetRole, ///< QString, only for an assignment or loop: the text of its first column.
    TargetLabelRole, ///< QString: the name of the step, or else that of its target.
    CellTextRole, ///< QString, only for a cell that can be typed in: what its editor starts with.
    LoopRole, ///< bool
    EmptyLoopRole, ///< bool: it is a generated loop without rows.
    ConvertibleRole, ///< bool: the row takes conversions.
    GeneratedRole, ///< bool: the step is generated from its row, and so needs no form.
    HelperRole, ///< bool: the step only serves the generated ones.
    NumberRole, ///< QString: the number that errors give a step that is in no loop.
    FullNumberRole, ///< QString: likewise for any step, such as "4.1".
};

/// The columns of a transformer. A filter has only the first.
enum StepColumn { TargetColumn, SourceColumn, ConversionColumn, ResultColumn, StepColumnCount };

/// A tree model of a filter's rules or a transformer's steps, with Iterators as parents. Each step
/// has a row, and those that the mapping table understands fill its columns.
///
/// It never changes the channel, so edits cannot fail here: setData() and drops emit signals, and
/// the owner applies them and calls show() again. UI thread only.
class StepListModel : public QAbstractItemModel
{
    Q_OBJECT

public:
    using QAbstractItemModel::QAbstractItemModel;

    /// Shows `list`, resetting the model only if the tree's shape changed. `channel` must stay
    /// valid while it is shown.
    void show(const ChannelConfig &channel, const StepList &list);
    void setProblems(std::map<StepPath, StepProblem> problems);
    void setWarnings(std::map<StepPath, QStringList> warnings);
    /// Sets what the steps did in the preview.
    void setOutcomes(std::map<StepPath, OutcomeText> outcomes);
    /// Marks the outcomes as outdated.
    void dimOutcomes();

    const mapping::Table &table() const { return m_table; }
    /// Returns the path of a row, or an empty path for an invalid index.
    StepPath pathOf(const QModelIndex &index) const;
    /// Returns the row at `path`, or an invalid index if there is none.
    QModelIndex indexOf(const StepPath &path) const;

    QModelIndex index(int row, int column, const QModelIndex &parent = {}) const override;
    QModelIndex parent(const QModelIndex &index) const override;
    int rowCount(const QModelIndex &parent = {}) const override;
    int columnCount(const QModelIndex &) const override
    {
        return m_list.part == StepPart::Filter ? 1 : StepColumnCount;
    }
    QVariant headerData(int section, Qt::Orientation orientation, int role) const override;
    QVariant data(const QModelIndex &index, int role = Qt::DisplayRole) const override;
    bool setData(const QModelIndex &index, const QVariant &value, int role) override;
    Qt::ItemFlags flags(const QModelIndex &index) const override;

    Qt::DropActions supportedDropActions() const override
    {
        return Qt::MoveAction | Qt::CopyAction;
    }
    QStringList mimeTypes() const override;
    QMimeData *mimeData(const QModelIndexList &indexes) const override;
    bool canDropMimeData(const QMimeData *data, Qt::DropAction action, int row, int column,
                         const QModelIndex &parent) const override;
    bool dropMimeData(const QMimeData *data, Qt::DropAction action, int row, int column,
                      const QModelIndex &parent) override;

Q_SIGNALS:
    void renamed(const millrace::ui::StepPath &path, const QString &name);
    void cellEdited(const millrace::ui::StepPath &path, int column, const QString &text);
    /// An inbound field was dropped on the source of an assignment.
    void sourceDropped(const millrace::ui::StepPath &path, const millrace::ui::FieldDrag &field);
    void enabledChanged(const millrace::ui::StepPath &path, bool enabled);
    void joinChanged(const millrace::ui::StepPath &path, millrace::ui::RuleJoin join);
    /// Rows of this list were dropped before `to`.
    void moveRequested(const std::vector<millrace::ui::StepPath> &paths,
                       const millrace::ui::StepPath &to);
    /// A template field or step XML was dropped before `to`. `data` is valid only during the
    /// signal.
    void dropped(const QMimeData *data, const millrace::ui::StepPath &to);

private:
    struct Row
    {
        QString number; ///< Such as "4.1". Helper steps have none.
        StepPath path;
        int parent = -1;
        std::vector<int> children;
        QString name; ///< As stored in the channel.
        QString title;
        QString summary;
        StepKind kind = StepKind::Unknown;
        bool isEnabled = true;
        std::optional<RuleJoin> join;
        std::optional<RowCells> cells;
        std::optional<RowCells> editedCells;
        bool isGenerated = false;
        bool isHelper = false;
        bool operator==(const Row &) const = default;
    };
    static std::vector<Row> rowsOf(const ChannelConfig &channel, const StepList &list);
    static void addRows(std::vector<Row> &rows, int parent, const PropertyTree &list,
                        const ChannelConfig &channel);
    void addCells(std::vector<Row> &rows) const;
    QVariant cellText(const Row &row, int column) const;
    const Row &rowAt(const QModelIndex &index) const
    {
        return m_rows[index.isValid() ? size_t(index.internalId()) : 0];
    }
    QString accessibleText(const Row &row) const;
    const StepProblem *problemOf(const Row &row) const;
    QString warningsOf(const Row &row) const;
    const OutcomeText *outcomeOf(const Row &row) const;

    std::vector<Row> m_rows = std::vector<Row>(1); ///< Starts with the invisible root.
    const ChannelConfig *m_channel = nullptr;
    StepList m_list;
    PropertyTree m_holder; ///< What m_table was read from.
    mapping::Table m_table;
    std::map<StepPath, StepProblem> m_problems;
    std::map<StepPath, QStringList> m_warnings;
    std::map<StepPath, OutcomeText> m_outcomes;
};

} // namespace millrace::ui
