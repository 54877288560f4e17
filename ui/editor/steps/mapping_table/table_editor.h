// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/editor/steps/field_drag.h"
#include "ui/editor/steps/mapping_table/row_edits.h"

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
class StepPane;

/// Turns drags between the trees, and what is typed into them and into the cells, into edits of the
/// mapping table. It also marks the fields of the current row in the trees and the output.
///
/// Each edit is one undo step. If it has two readings, the list offers the other one. If it would
/// overwrite a row, a menu asks first. One that fails changes nothing, and is reported by the list.
/// The constructor's references must outlive the editor. UI thread only.
class TableEditor : public QObject
{
    Q_OBJECT

public:
    TableEditor(ChannelDocument &document, StepListPane &steps, MessageTrees &trees,
                PreviewPane &preview, QObject *parent);

    /// Shows the current row in the RowForm of `pane`, which must outlive the editor.
    void attach(StepPane &pane);

    /// Returns the editor's commands. The objectName() of each is its ID.
    QList<QAction *> commands() const { return {m_map, m_onlyIf}; }
    /// Returns the one that edits the condition of the current row.
    QAction *conditionCommand() const { return m_onlyIf; }
    /// Selects the sources and the target of the current row in the trees.
    void selectFieldsOfRow();

    using Choices = std::vector<mapping::DropChoice>;
    /// Returns the fields in the trees.
    TableFields fields() const;
    /// Returns the tree that has the targets.
    SamplePane &targets() const;
    /// Gives an assignment with a typed source what a drag would.
    void adaptToFields(mapping::Assignment &assignment) const;
    /// Returns the answers to a new row, whose target and source were typed as these texts. Fails
    /// like mapping::planDrop().
    Result<Choices> planNewRow(mapping::Assignment assignment, const QString &target,
                               const QString &source) const;
    /// Applies the first of the `choices`, and offers the second. Returns whether it was applied.
    bool apply(const Choices &choices);

private:
    enum class Origin { Drag, Typing };

    const mapping::Table &flushedTable();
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
    Result<void> readRowSource(const QString &text, const std::vector<mapping::Loop> &loops,
                               mapping::Assignment &assignment) const;
    void addRemoveCommand(SamplePane &pane);
    Result<void> setValue(const FieldDrag &target, const QString &text);
    Result<void> addTarget(const QString &text);
    Result<void> addRow(const QString &target, const QString &source);
    Result<void> editCell(const StepPath &path, int column, const QString &text);
    Result<void> editSource(mapping::Table &table, const mapping::RowPath &path,
                            const QString &text) const;
    Result<void> editLoop(mapping::Table table, const mapping::RowPath &path, int column,
                          const QString &text);
    void replaceSource(const StepPath &path, const FieldDrag &field);
    bool write(mapping::DropChoice choice);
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
