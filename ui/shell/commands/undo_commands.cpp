// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/shell/commands/undo_commands.h"

#include "engine/base/literals.h"
#include "ui/common/code_editor/script_editor.h"
#include "ui/common/core/command_registry.h"
#include "ui/common/document/change_location.h"
#include "ui/common/document/channel_documents.h"
#include "ui/common/theme/icons.h"
#include "ui/editor/channel/data_types_dialog.h"
#include "ui/editor/problems/problem_list.h"
#include "ui/editor/replace/search_page.h"
#include "ui/shell/page_area.h"

#include <QAction>
#include <QApplication>
#include <QLineEdit>
#include <QUndoGroup>

namespace millrace::ui {

namespace {

// Puts the caret behind the text that has changed, if the focus is in the editor of that text.
void moveCaretTo(const ChangeLocation &change)
{
    ScriptEditor *editor = focusedScriptEditor();
    const QString &before = change.textBefore;
    const QString &after = change.textAfter;
    if (!editor || before == after || editor->text() != after)
        return;
    const qsizetype start = std::ranges::mismatch(before, after).in2 - after.begin();
    const qsizetype rest = std::mismatch(before.rbegin(), before.rend() - start, after.rbegin(),
                                         after.rend() - start)
                               .second
        - after.rbegin();
    const QString head = after.chopped(rest);
    editor->goTo(int(head.count(u'\n')) + 1, int(head.size() - head.lastIndexOf(u'\n')));
}

} // namespace

UndoCommands::UndoCommands(PageArea *pages)
    : QObject(pages), m_pages(pages), m_undo(pages->undoGroup()->createUndoAction(this)),
      m_redo(pages->undoGroup()->createRedoAction(this))
{
    m_undo->setObjectName(u"edit.undo"_s);
    m_undo->setToolTip(tr("Undo the last change"));
    m_undo->setIcon(icon(u"undo"_s));
    m_undo->setShortcut(QKeySequence(u"Ctrl+Z"_s));
    m_redo->setObjectName(u"edit.redo"_s);
    m_redo->setToolTip(tr("Redo the last undone change"));
    m_redo->setIcon(icon(u"redo"_s));
    m_redo->setShortcut(QKeySequence(u"Ctrl+Shift+Z"_s));
    for (QAction *action : {m_undo, m_redo}) {
        action->disconnect(pages->undoGroup()); // The group still sets its text and enables it.
        connect(action, &QAction::triggered, this,
                [this, action] { run(action == m_undo ? Direction::Undo : Direction::Redo); });
        pages->context().registry.add(action);
    }
}

void UndoCommands::run(Direction direction)
{
    QUndoStack *stack = m_pages->undoGroup()->activeStack();
    if (!stack)
        return;

    std::shared_ptr<ChannelDocument> document;
    for (const std::shared_ptr<ChannelDocument> &each : m_pages->context().documents.all()) {
        if (each->undoStack() == stack)
            document = each;
    }

    if (document)
        document->flush();
    const bool isUndo = direction == Direction::Undo;
    if (isUndo ? !stack->canUndo() : !stack->canRedo())
        return;

    for (DataTypesDialog *dialog : m_pages->current()->findChildren<DataTypesDialog *>())
        dialog->close(); // It would cover the next change.
    const QString description = isUndo ? tr("Undone: %1").arg(stack->undoText())
                                       : tr("Redone: %1").arg(stack->redoText());
    const ChannelConfig before = document ? document->channel() : ChannelConfig();
    if (isUndo)
        stack->undo();
    else
        stack->redo();
    if (document) {
        showChange(*document, locateChange(before, document->channel()));
        if (auto *line = qobject_cast<QLineEdit *>(QApplication::focusWidget()))
            line->deselect(); // Going to a field selects its text, which the next key would
                              // replace.
    }
    Q_EMIT performed(description);
}

void UndoCommands::showChange(ChannelDocument &document, const ChangeLocation &change)
{
    const ProblemLocation &location = change.location;
    if (location.item.isEmpty() && !location.field.isEmpty())
        return showDataType(document, change);
    ChannelProblem place;
    place.location = location;
    NavigationTarget target = ProblemList::targetFor(document.id(), place);
    if (auto *step = std::get_if<StepPlace>(&target.place))
        step->field = location.field;
    // A connector's script or template also has a page of its own.
    const NavigationTarget textPage{PageId::ConnectorText, document.id(),
                                    ConnectorPlace{location.connector, location.item.toUtf8()}};
    const bool isOnTextPage = location.part == ProblemPart::Properties
        && m_pages->current()->location() == textPage;
    m_pages->open(isOnTextPage ? textPage : target);
    moveCaretTo(change);
}

// The transformer's page shows its data types, and the source's form shows the inbound one with its
// batch properties. The other properties are only in the dialog.
void UndoCommands::showDataType(ChannelDocument &document, const ChangeLocation &change)
{
    const ProblemLocation &location = change.location;
    const QByteArray &key = location.field;
    const bool isInbound = key.startsWith("inbound");
    const NavigationTarget current = m_pages->current()->location();
    ChannelProblem place;
    place.location = {location.connector, location.part};

    // It names no step, so the current one stays selected.
    const NavigationTarget steps = ProblemList::targetFor(document.id(), place);
    const bool isOnSteps = current.isSamePage(steps) && steps.at<StepPlace>()
        && steps.at<StepPlace>()->isSameList(*current.at<StepPlace>());
    const bool isOnSource = current.page == PageId::Channel && current.at<ConnectorPlace>()
        && current.at<ConnectorPlace>()->connector == sourceMetaDataId;
    const bool isName = !key.contains('/');
    if (location.connector == sourceMetaDataId && isInbound
        && (isName ? !isOnSteps : isOnSource && key.contains("/batchProperties/"))) {
        m_pages->open({PageId::Channel, document.id(),
                       ConnectorPlace{sourceMetaDataId, "transformer/" + key}});
    } else if (isName) {
        m_pages->open(steps);
    } else {
        auto *dialog = new DataTypesDialog(document, m_pages->context().channels,
                                           m_pages->current());
        dialog->follow(m_pages->context().problems);
        dialog->addActions({m_undo, m_redo});
        dialog->open();
        dialog->select({*location.connector,
                        location.part == ProblemPart::ResponseTransformer
                            ? StepPart::ResponseTransformer
                            : StepPart::Transformer},
                       isInbound ? TemplateSide::Inbound : TemplateSide::Outbound, key);
    }
}

} // namespace millrace::ui

#include "moc_undo_commands.cpp"
