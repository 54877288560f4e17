// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/authoring/mapping/drop_planner.h"
#include "ui/editor/steps/field_drag.h"
#include "ui/editor/steps/mapping_table/row_text.h"

#include <QObject>

#include <functional>

class QAction;
class QMenu;

namespace millrace::ui {

class ChannelDocument;
class MessageTrees;
class PreviewPane;
class SamplePane;
class StepListPane;

/// Turns drags between the trees, and what is typed into them and into the cells, into edits of the
/// mapping table. It also marks the fields of the current row in the trees and the output.
///
/// Each edit is one undo step. If it has two readings, or would overwrite a row, a menu asks
/// first. One that fails changes nothing, and is reported by the list. The constructor's references
/// must outlive the editor. UI thread only.
class TableEditor : public QObject
{
    Q_OBJECT

public:
    TableEditor(ChannelDocument &document, StepListPane &steps, MessageTrees &trees,
                PreviewPane &preview, QObject *parent);

    /// Returns the editor's commands. The objectName() of each is its ID.
    QList<QAction *> commands() const { return {m_map, m_onlyIf}; }
    /// Returns the one that edits the condition of the current row.
    QAction *conditionCommand() const { return m_onlyIf; }
    /// Selects the sources and the target of the current row in the trees.
    void selectFieldsOfRow();

private:
    using Choices = std::vector<mapping::DropChoice>;
    enum class Origin { Drag, Typing };

    const mapping::Table &flushedTable();
    SamplePane &targets() const;
    FieldLookup sourceLookup(const std::vector<mapping::Loop> &loops) const;
    FieldLookup targetLookup(const std::vector<mapping::Loop> &loops) const;
    void report(const Result<void> &result);
    void followTable();
    void markOutput();

    Result<void> mapFields(const FieldDrag &source, const FieldDrag &target);
    Result<void> mapToVariable(const FieldDrag &field, const StepPath &to);
    Result<Choices> planDrag(const mapping::Assignment &dropped) const;
    Result<Choices> planTyped(mapping::Assignment assignment, const QString &text) const;
    Choices withLikelyAnswerFirst(Choices choices, const mapping::Assignment &dropped) const;
    Result<Choices> planBranches(const FieldDrag &source, const FieldDrag &target);
    using ApplySource = std::function<Result<void>(const QString &text)>;
    void submitSource(const QString &text, const mapping::Path &target, const ApplySource &apply);
    QString withLoopOfTarget(const QString &text) const;
    mapping::Path typedTarget(const QString &text) const;
    Result<mapping::Path> readRemovedField(const QString &text,
                                           const std::vector<mapping::Loop> &loops) const;
    Result<void> readRowSource(const QString &text, const std::vector<mapping::Loop> &loops,
                               mapping::Assignment &assignment) const;
    void addRemoveCommand(SamplePane &pane);
    void editCondition();
    Result<void> setCondition(const mapping::RowPath &path, const mapping::Row::Content &before,
                              const std::optional<mapping::Condition> &condition);
    Result<void> setValue(const FieldDrag &target, const QString &text);
    Result<void> addTarget(const QString &text);
    Result<void> addRow(const QString &target, const QString &source);
    Result<void> editCell(const StepPath &path, int column, const QString &text);
    Result<void> editLoop(mapping::Table table, const mapping::RowPath &path, int column,
                          const QString &text);
    void replaceSource(const StepPath &path, const FieldDrag &field);
    void editConversions(const QPoint &position);
    void adaptToFields(mapping::Assignment &assignment) const;
    Result<void> offer(Result<Choices> choices, Origin origin);
    QMenu *ask(const QString &question, const QStringList &texts, Origin origin,
               const std::function<void(size_t)> &accept);

    ChannelDocument &m_document;
    StepListPane &m_steps;
    MessageTrees &m_trees;
    PreviewPane &m_preview;
    QAction *m_map;
    QAction *m_onlyIf;
};

} // namespace millrace::ui
