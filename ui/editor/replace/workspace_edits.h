// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/editor/replace/searched_fields.h"
#include "ui/editor/replace/workspace_search.h"

#include <QTimer>
#include <QUndoStack>

#include <deque>
#include <map>

namespace millrace::ui {

class ChannelDocument;

/// Applies replacements across the workspace as unsaved edits: one undo step in each editor, and
/// one for all of them in undoStack(). It holds the documents of the edited channels until they are
/// saved, so that they need no open page.
///
/// A field that has changed since the search is skipped. UI thread only.
class WorkspaceEdits : public QObject
{
    Q_OBJECT

public:
    /// `documents` must outlive this object.
    WorkspaceEdits(ChannelDocuments &documents, std::shared_ptr<SharedCodeEditors> editors,
                   QObject *parent = nullptr);

    QUndoStack *undoStack() { return &m_undoStack; }
    /// Replaces `hits`, which are in the order of the search. This takes several turns of the event
    /// loop and ends with applied(), as do undo and redo.
    void replace(const std::vector<SearchHit> &hits, const QString &replacement,
                 SearchOptions options);

    /// Returns whether an edited channel is unsaved.
    bool isModified() const { return !m_held.empty(); }
    /// Saves the edited channels.
    void save();
    /// Discards the edits of the channels that no other page shows.
    void discard();
    /// Stops holding the document that has this undo stack, because its edits were discarded.
    void release(const QUndoStack *stack);

Q_SIGNALS:
    /// `skipped` names the fields that were left unchanged.
    void applied(int changedFields, const QStringList &skipped);
    void modifiedChanged();
    void saveFailed(const QString &channelName, const QString &reason);

private:
    struct OwnerEdits
    {
        HistorySubject subject;
        QString name;
        std::vector<FieldEdit> edits;
    };
    class Command;

    void enqueue(const std::vector<OwnerEdits> &owners);
    void applyPortion();
    void applyToChannel(const OwnerEdits &owner);
    void applyToLibrary(const OwnerEdits &owner);
    void applyTo(PropertyTree &document, const OwnerEdits &owner);
    void releaseSaved();

    ChannelDocuments &m_documents;
    const std::shared_ptr<SharedCodeEditors> m_editors;
    std::map<ChannelId, std::shared_ptr<ChannelDocument>> m_held;
    std::deque<OwnerEdits> m_pending;
    int m_changedFields = 0; ///< Since applied() was last emitted.
    QStringList m_skipped; ///< Likewise.
    QTimer m_portionTimer{this};
    QUndoStack m_undoStack;
};

} // namespace millrace::ui
