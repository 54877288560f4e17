// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/editor/replace/workspace_edits.h"

#include "engine/base/literals.h"
#include "ui/common/document/channel_documents.h"
#include "ui/common/document/shared_code_editors.h"

#include <QDeadlineTimer>

#include <algorithm>

namespace millrace::ui {

class WorkspaceEdits::Command : public QUndoCommand
{
public:
    Command(WorkspaceEdits &edits, std::vector<OwnerEdits> owners)
        : QUndoCommand(WorkspaceEdits::tr("Replace in workspace")), m_edits(edits),
          m_owners(std::move(owners))
    {}

    // Applying the edits turns them into their own reverse.
    void redo() override
    {
        m_edits.enqueue(m_owners);
        for (OwnerEdits &owner : m_owners) {
            for (FieldEdit &edit : owner.edits)
                std::swap(edit.field.text, edit.text);
        }
    }
    void undo() override { redo(); }

private:
    WorkspaceEdits &m_edits;
    std::vector<OwnerEdits> m_owners;
};

WorkspaceEdits::WorkspaceEdits(ChannelDocuments &documents,
                               std::shared_ptr<SharedCodeEditors> editors, QObject *parent)
    : QObject(parent), m_documents(documents), m_editors(std::move(editors))
{
    m_portionTimer.setSingleShot(true);
    connect(&m_portionTimer, &QTimer::timeout, this, &WorkspaceEdits::applyPortion);
    // Queued, because the document that reports this may be destroyed as a result.
    connect(&documents, &ChannelDocuments::modifiedChanged, this, &WorkspaceEdits::releaseSaved,
            Qt::QueuedConnection);
}

void WorkspaceEdits::replace(const std::vector<SearchHit> &hits, const QString &replacement,
                             SearchOptions options)
{
    std::vector<OwnerEdits> owners;
    const SearchHit *previous = nullptr;
    for (auto hit = hits.rbegin(); hit != hits.rend(); previous = &*hit++) { // Keeps the offsets.
        if (!previous || previous->owner != hit->owner)
            owners.push_back({hit->owner->subject, hit->owner->name, {}});
        std::vector<FieldEdit> &edits = owners.back().edits;
        if (!previous || previous->field != hit->field)
            edits.push_back({*hit->field, hit->field->text});
        edits.back().text.replace(hit->match.capturedStart(), hit->match.capturedLength(),
                                  replacementFor(hit->match, replacement, options));
    }
    m_undoStack.push(new Command(*this, std::move(owners)));
}

void WorkspaceEdits::enqueue(const std::vector<OwnerEdits> &owners)
{
    m_pending.insert(m_pending.end(), owners.begin(), owners.end());
    m_portionTimer.start(0);
}

void WorkspaceEdits::applyPortion()
{
    const QDeadlineTimer deadline(15);
    while (!m_pending.empty()) {
        const OwnerEdits owner = std::move(m_pending.front());
        m_pending.pop_front();
        if (owner.subject.kind == HistorySubject::Kind::Channel) {
            applyToChannel(owner);
        } else if (owner.subject.kind == HistorySubject::Kind::Library) {
            applyToLibrary(owner);
        } else {
            PropertyTree document = authoring::documentOf(m_editors->globalScripts());
            applyTo(document, owner);
            m_editors->editGlobalScripts(*authoring::globalScriptsOf(document));
        }
        if (deadline.hasExpired())
            return m_portionTimer.start(0);
    }
    Q_EMIT modifiedChanged();
    Q_EMIT applied(std::exchange(m_changedFields, 0), std::exchange(m_skipped, {}));
}

void WorkspaceEdits::applyToChannel(const OwnerEdits &owner)
{
    const std::shared_ptr<ChannelDocument> document = m_documents.open(owner.subject.id);
    if (!document) {
        m_skipped << owner.name;
        return;
    }
    document->flush();
    const int changedBefore = m_changedFields;
    if (!document->edit(tr("Replace in workspace"),
                        [this, &owner](PropertyTree &tree) { applyTo(tree, owner); })) {
        m_changedFields = changedBefore;
        m_skipped << owner.name;
    }
    if (!document->isModified() || !m_held.emplace(document->id(), document).second)
        return;
    document->disconnect(this);
    connect(
        document.get(), &ChannelDocument::saveFailed, this,
        [this, name = owner.name](const Error &error) { Q_EMIT saveFailed(name, error.message); });
}

void WorkspaceEdits::applyToLibrary(const OwnerEdits &owner)
{
    std::vector<CodeTemplateLibrary> libraries = m_editors->libraries();
    std::map<QString, QByteArray *> codeById;
    for (CodeTemplateLibrary &library : libraries) {
        for (CodeTemplate &codeTemplate : library.templates)
            codeById[codeTemplate.id] = &codeTemplate.code;
    }
    for (const FieldEdit &edit : owner.edits) {
        QByteArray *code = codeById[edit.field.templateId];
        if (code && *code == edit.field.text.toUtf8()) {
            *code = edit.text.toUtf8();
            ++m_changedFields;
        } else {
            m_skipped << owner.name + u" › "_s + edit.field.title;
        }
    }
    m_editors->editLibraries(tr("Replace in workspace"), libraries);
}

void WorkspaceEdits::applyTo(PropertyTree &document, const OwnerEdits &owner)
{
    const QStringList skipped = applyFieldEdits(document, owner.edits);
    m_changedFields += int(std::ssize(owner.edits) - skipped.size());
    for (const QString &title : skipped)
        m_skipped << owner.name + u" › "_s + title;
}

void WorkspaceEdits::releaseSaved()
{
    if (std::erase_if(m_held, [](const auto &held) { return !held.second->isModified(); }) > 0)
        Q_EMIT modifiedChanged();
}

void WorkspaceEdits::save()
{
    const auto held = m_held; // A document that is merged on the way may be released.
    for (const auto &[id, document] : held)
        document->save();
}

void WorkspaceEdits::discard()
{
    m_pending.clear();
    for (const auto &[id, document] : std::exchange(m_held, {})) {
        if (document.use_count() == 1)
            m_documents.discard(id);
    }
    Q_EMIT modifiedChanged();
}

void WorkspaceEdits::release(const QUndoStack *stack)
{
    const auto hasStack = [stack](const auto &held) { return held.second->undoStack() == stack; };
    if (std::erase_if(m_held, hasStack) > 0)
        Q_EMIT modifiedChanged();
}

} // namespace millrace::ui

#include "moc_workspace_edits.cpp"
