// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/api/channel_service.h"
#include "engine/authoring/scripts.h"
#include "engine/base/coalesced_task.h"
#include "ui/common/document/follow_ups.h"
#include "ui/common/document/type_memory.h"

#include <QObject>
#include <QUndoStack>

#include <functional>

namespace millrace::ui {

struct TreeChange;

/// A channel being edited: its XML tree, the configuration parsed from it, and an undo stack. All
/// editors of a channel share one document, obtained from ChannelDocuments, and follow changed().
///
/// The engine sees edits only after save(). If saving fails, saveFailed() is emitted and the edits
/// are kept. They keep the version that they started from until they are saved, merged or dropped,
/// so that no save overwrites someone else's change unasked. UI thread only.
class ChannelDocument : public QObject
{
    Q_OBJECT

public:
    /// `channelService` must outlive this object.
    ChannelDocument(ChannelService &channelService, ChannelConfig channel,
                    QObject *parent = nullptr);
    ~ChannelDocument() override;

    /// Returns the configuration, including unsaved edits.
    const ChannelConfig &channel() const { return m_channel; }
    const ChannelId &id() const { return m_channel.id; }
    const PropertyTree &tree() const { return m_channel.document; }
    QUndoStack *undoStack() { return &m_undoStack; }
    /// Returns whether the content differs from the saved version.
    bool isModified() const { return m_isModified; }
    bool isSaving() const { return m_saving.isRunning(); }
    /// Returns whether someone else has saved a change that cannot be merged with the edits.
    bool hasConflict() const { return m_hasConflict; }
    /// Returns whether the script files that the channel refers to may be shown. They stay hidden
    /// until an imported channel has been reviewed.
    authoring::ScriptFiles scriptFiles() const;

    /// A function that modifies the channel's tree.
    using Change = std::function<void(PropertyTree &document)>;
    /// Applies `change` as one undo step labeled `text`. Consecutive steps with the same nonempty
    /// `mergeKey` are merged, and a change without effect adds no step. The TypeMemory is attached
    /// to the tree during the call of `change`. Saving the channel clears that memory. The step
    /// includes what follows from the change; see followChoices().
    ///
    /// Fails with Invalid, leaving the document unchanged, if the result cannot be parsed as a
    /// channel.
    Result<void> edit(const QString &text, const Change &change, const QString &mergeKey = {});
    /// Prevents the next edit from merging with the previous one.
    void endMerging();

    /// Runs a connector action with the unsaved edits; see ChannelService::runConnectorAction().
    QFuture<Result<ActionOutcome>> runConnectorAction(const ActionCall &call) const
    {
        return m_channelService.runConnectorAction(m_channel, call);
    }

    /// Returns whether the edited channel would use the JVM or the built-in Java classes.
    QFuture<JavaChoice> chooseJava() const { return m_channelService.chooseJava(m_channel); }

    /// Makes views commit the input that they buffer during typing. Call this before acting on
    /// isModified().
    void flush() { Q_EMIT flushRequested(); }
    /// Saves asynchronously. If a save is in progress, another follows it, so saved() always refers
    /// to the latest request. Fails with Conflict while hasConflict(), or if the channel is gone.
    void save();
    /// Saves the edited channel in place of whatever is stored.
    void overwrite();
    /// Reloads the stored channel if someone else has changed it. Unsaved edits are merged if the
    /// two sides have changed different scripts, and are in conflict otherwise.
    void compareWithStored();
    /// Loads the stored channel, discarding unsaved edits.
    void reload();

    /// Unsaved edits, and the version that they started from.
    struct Draft
    {
        PropertyTree edited;
        PropertyTree stored; ///< That version. Empty if it is unknown.
        PropertyTree saved; ///< The same, without what saving has added to it.
    };
    Draft draft() const { return {tree(), m_stored, m_saved}; }
    /// Applies a draft() as one undo step, and then acts like compareWithStored(). Call it before
    /// any edit. Fails like edit().
    Result<void> recover(Draft draft);

Q_SIGNALS:
    /// Emitted whenever channel() changes.
    void changed();
    /// Emitted after changed() if an edit has changed further settings, or suggests doing so.
    void followedUp(const millrace::ui::FollowUps &followUps);
    void modifiedChanged(bool isModified);
    /// Emitted when isSaving() changes.
    void savingChanged(bool isSaving);
    void saved();
    void saveFailed(const millrace::Error &error);
    /// Asks views to commit buffered input now.
    void flushRequested();
    /// Emitted when hasConflict() changes.
    void conflictChanged();

private:
    class EditCommand;
    void apply(const TreeChange &change, const PropertyTree &element);
    void updateModified();
    void setConflict(bool hasConflict);
    void rebase(ChannelConfig content, const PropertyTree &stored);

    ChannelService &m_channelService;
    ChannelConfig m_channel;
    PropertyTree m_stored; ///< The stored version that the edits are based on.
    PropertyTree m_saved; ///< The baseline for isModified().
    /// The settings of previously selected types. Undo restores them together with the tree.
    TypeMemory m_typeMemory;
    QUndoStack m_undoStack;
    std::optional<ChannelConfig> m_edited; ///< Passed from edit() to its undo command.
    int m_mergeRound = 0;
    bool m_isModified = false;
    bool m_hasConflict = false;
    CoalescedTask m_saving;
};

} // namespace millrace::ui
