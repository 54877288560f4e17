// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/authoring/mapping/steps.h"
#include "engine/model/errors/channel_problem.h"
#include "ui/common/document/channel_document.h"
#include "ui/common/widgets/focus_target.h"
#include "ui/common/widgets/message_bar.h"
#include "ui/editor/steps/add_list.h"
#include "ui/editor/steps/field_drag.h"
#include "ui/editor/steps/step_list_model.h"
#include "ui/editor/steps/step_view.h"

#include <QWidget>

class QAction;
class QLabel;
class QLineEdit;

namespace millrace::ui {

class PaneHeader;

/// What a new row of the mapping table starts as.
using NewRow = AddList::NewRow;

/// Lists a filter's rules or a transformer's steps, with commands to add, reorder, disable, rename,
/// copy, paste, import and export them. A transformer is shown as a mapping table, whose cells a
/// TableEditor changes.
///
/// Each change is one undo step in the document, which must outlive the pane. A failed edit changes
/// nothing, and is reported below the list. A failed paste, import or export is reported in a
/// notice. UI thread only.
class StepListPane : public QWidget, public TypedInput
{
    Q_OBJECT

public:
    explicit StepListPane(ChannelDocument &document, QWidget *parent = nullptr);

    void setList(const StepList &list);
    const StepList &list() const { return m_list; }
    /// Returns the current step, or an empty path if there is none.
    StepPath current() const;
    /// Selects the step at `path`, or the nearest one that exists.
    void setCurrent(const StepPath &path);
    /// Selects the step at `path` and gives it a form, even if it is generated or a helper.
    void reveal(const StepPath &path);
    /// Returns whether the current step is edited in a form or script, and not only in its row.
    bool hasForm() const;
    /// Returns whether the step at `path` only serves the generated ones.
    bool isHelper(const StepPath &path) const
    {
        return m_model->indexOf(path).data(HelperRole).toBool();
    }

    const mapping::Table &table() const { return m_model->table(); }
    /// Returns the row of the current step, or an empty path if it has none.
    mapping::RowPath currentRow() const { return rowOfStep(table(), current()); }
    using FurtherEdit = std::function<Result<void>(PropertyTree &document)>;
    /// Replaces the steps and applies `further` as the undo step `text`, and selects `row`.
    /// Returns false, and shows why, if that fails. Also returns false if it has to ask the user
    /// first, because a step from OIE would store text instead of another value.
    bool setTable(const QString &text, const mapping::Table &table, const mapping::RowPath &row,
                  const FurtherEdit &further = {});
    /// After targetTyped(), lets the same line take the source. No row exists before rowTyped().
    void askForSource();
    /// Empties that line.
    void clearTarget();
    bool commitTyping() override;
    /// Opens the editor of a cell in the current row.
    void editCell(StepColumn column);
    /// Says below the list that nothing was changed, and why.
    void showFailure(const Error &error);
    /// Says there how an edit was understood. The next change of the document closes that.
    void showReading(const QString &text, const std::vector<MessageBar::Link> &others);
    /// Opens the form for a new row.
    void startRow(NewRow kind) { Q_EMIT rowRequested(kind, {}, {}); }
    /// While the form has a new row, no step is current. Selecting one ends that too.
    void beginAddingRow();
    void endAddingRow();
    bool isAddingRow() const { return m_beforeAdding.has_value(); }
    /// Returns the text that reads or names `field` in the step at `path`: a plain path for a
    /// script, the name for a rule, and otherwise guarded JavaScript.
    QString expressionAt(const FieldDrag &field, const StepPath &path) const;

    void setProblems(std::map<StepPath, StepProblem> problems)
    {
        m_model->setProblems(std::move(problems));
    }
    void setOutcomes(std::map<StepPath, OutcomeText> outcomes)
    {
        m_model->setOutcomes(std::move(outcomes));
    }
    void setWarnings(std::map<StepPath, QStringList> warnings)
    {
        m_model->setWarnings(std::move(warnings));
    }
    /// Offers a row for each variable that, by the channel's `problems`, the settings of a
    /// destination use and nothing sets.
    void offerVariables(const std::vector<ChannelProblem> &problems);
    void dimOutcomes() { m_model->dimOutcomes(); }
    QTreeView *view() const { return m_view; }
    /// Returns the pane's actions. The objectName() of each is its command ID.
    const QList<QAction *> &commands() const { return m_commands; }

    /// Adds a step after the current one.
    void add(StepKind kind);
    /// Likewise for the script of `recipe`, with the settings that it needs.
    void addRecipe(const ScriptSnippet &recipe);
    /// Adds the row, step or rule for a field. If the sample has several of it, a menu offers a
    /// loop.
    void addForField(const FieldDrag &field);
    void importFile(const QString &fileName);
    void exportFile(const QString &fileName);
    /// Returns the height that shows all rows.
    int contentHeight() const;
    /// Returns the height that shows `count` rows without the titles of the columns.
    int heightForRows(int count) const;
    /// A crowded list leaves the line for a new row to the steps, unless that has the focus.
    void setCrowded(bool isCrowded);
    PaneHeader *header() const { return m_header; }
    /// Adds commands for the current step to the context menu.
    void setStepCommands(const QList<QAction *> &commands) { m_stepCommands = commands; }

Q_SIGNALS:
    void currentChanged();
    /// The form should take the focus, because a step was added or the user pressed Enter.
    void editRequested();
    /// The form's input for the step's element `name` should take the focus.
    void fieldRequested(const QByteArray &name);
    /// Emitted after table() may have changed.
    void tableChanged();
    void contentHeightChanged();
    /// These ask for an edit of the table. The paths are from the time when they are emitted.
    void cellEdited(const millrace::ui::StepPath &path, int column, const QString &text);
    void sourceDropped(const millrace::ui::StepPath &path, const millrace::ui::FieldDrag &field);
    void conversionRequested();
    /// The user wants a new row at the end of `loop`, or of the table if that is empty.
    void rowRequested(millrace::ui::AddList::NewRow kind, const QString &target,
                      const millrace::authoring::mapping::RowPath &loop);
    void targetTyped(const QString &text);
    void rowTyped(const QString &target, const QString &source);
    /// An inbound field was dropped on the list, and should be put into a variable at `to`.
    void variableRequested(const millrace::ui::FieldDrag &source, const millrace::ui::StepPath &to);
    /// An outbound field was dropped on the list, and needs a source.
    void valueRequested(const millrace::ui::FieldDrag &target);

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;
    void dragEnterEvent(QDragEnterEvent *event) override;
    void dropEvent(QDropEvent *event) override;

private:
    void makeHeader();
    void makeView();
    void makeTargetEdit();
    void arrangeTable();
    void makeBars();
    void showTableState();
    void updateOutdatedRows();
    void dismissNotices();
    void activate(const QModelIndex &index);
    bool writeTable(const QString &text, const mapping::Table &table, const mapping::RowPath &row,
                    const FurtherEdit &further);
    bool involvesGeneratedRows(const std::vector<StepPath> &paths, const StepPath &to) const;
    StepPath adjacentPlace(const StepPath &path, int direction) const;
    void makeCommands();
    QAction *addCommand(const QString &id, const QString &text, const QString &iconName,
                        const QKeySequence &key, std::function<void()> run);
    void refresh();
    void updateCommands();
    std::vector<StepPath> selected() const;
    StepPath insertionPath() const;

    void edit(const QString &text, const ChannelDocument::Change &change);
    void insert(std::vector<PropertyTree> steps, const StepPath &to, const QString &undoText);
    void addForField(const FieldDrag &field, const StepPath &to);
    void addStepForField(const FieldDrag &field, const StepPath &to);
    void offerLoop(const FieldDrag &field, const StepPath &to);
    std::optional<QString> expressionInLoop(const FieldDrag &field, const StepPath &path,
                                            mapping::FieldUse use) const;
    QString guardedExpressionAt(const FieldDrag &field, const StepPath &path) const;
    void moveByOne(int direction);
    void move(const std::vector<StepPath> &paths, const StepPath &to);
    void duplicate();
    void remove();
    void toggleEnabled();
    void toggleJoin();
    void copy();
    void paste();
    void takeXml(const QByteArray &xml, const StepPath &to, const QString &undoText,
                 const QString &failure);
    void chooseImport();
    bool adoptTransformer(const QByteArray &xml);
    void chooseExport();
    void showMenu(const QPoint &position);
    void takeDrop(const QMimeData *data, const StepPath &to);

    ChannelDocument &m_document;
    StepList m_list;
    StepListModel *m_model;
    StepView *m_view;
    QLineEdit *m_target; ///< Floats below the last row.
    QLabel *m_typedTarget = nullptr; ///< Shown in m_target while that takes the source.
    QWidget *m_targetSpace; ///< Keeps room for m_target.
    PaneHeader *m_header;
    QLabel *m_emptyText;
    MessageBar *m_notice;
    MessageBar *m_answer; ///< Below the list: why an edit was refused, or how it was understood.
    MessageBar *m_outdated; ///< Above it.
    MessageBar *m_offers;
    QStringList m_offeredVariables;
    std::optional<StepPath> m_beforeAdding; ///< The step that was current before the new row.
    AddList *m_addMenu;
    QList<QAction *> m_commands;
    QList<QAction *> m_ofList; ///< Those of m_commands that concern no particular step.
    QList<QAction *> m_stepCommands;
    QAction *m_add = nullptr;
    QAction *m_addScript = nullptr;
    QAction *m_moveUp = nullptr;
    QAction *m_moveDown = nullptr;
    QAction *m_join = nullptr;
    QAction *m_editScript = nullptr;
    StepPath m_revealed;
    std::vector<QAction *> m_ofSelection; ///< Actions that need a selection.
    StepPath m_next; ///< The step to select after the next document change.
    int m_failureCount = 0; ///< How often showFailure() has been called.
    int m_nextCount = 1; ///< The number of steps to select from m_next.
    bool m_isRefreshing = false;
    bool m_awaitsEndOfPress = false; ///< To emit currentChanged().
    bool m_isCrowded = false;
    bool m_wantsTarget = false; ///< Whether m_target is shown if there is room.
};

} // namespace millrace::ui
