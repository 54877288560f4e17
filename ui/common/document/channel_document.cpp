// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/document/channel_document.h"

#include "engine/authoring/document_changes.h"
#include "engine/authoring/documents.h"
#include "engine/base/check.h"
#include "engine/base/when_ready.h"
#include "ui/common/document/table_edits.h"
#include "ui/common/document/tree_change.h"

#include <QUndoCommand>

#include <algorithm>

namespace millrace::ui {

namespace {

PropertyTree withoutRevision(PropertyTree document)
{
    std::erase_if(document.children,
                  [](const PropertyTree &child) { return child.name == "revision"; });
    return document;
}

// Returns whether `stored` is more than what saving `sent` over `original` has made. Saving adds to
// a document, so the revision tells. Enabling a channel does not change that.
bool isLaterSave(const ChannelConfig &stored, const PropertyTree &sent,
                 const PropertyTree &original, bool sentEnabled)
{
    const bool isChange = withoutRevision(sent) != withoutRevision(original);
    return stored.revision > original.number("revision", 0) + (isChange ? 1 : 0)
        || stored.enabled != sentEnabled;
}

} // namespace

class ChannelDocument::EditCommand : public QUndoCommand
{
public:
    EditCommand(ChannelDocument &document, const QString &text, TreeChange change,
                TypeMemory memory, QString mergeKey)
        : QUndoCommand(text), m_document(document), m_change(std::move(change)),
          m_memoryBefore(document.m_typeMemory), m_memoryAfter(std::move(memory)),
          m_mergeKey(std::move(mergeKey)), m_round(document.m_mergeRound)
    {}

    void redo() override
    {
        m_document.m_typeMemory = m_memoryAfter;
        m_document.apply(m_change, m_change.after);
    }
    void undo() override
    {
        m_document.endMerging();
        m_document.m_typeMemory = m_memoryBefore;
        m_document.apply(m_change, m_change.before);
    }
    int id() const override { return m_mergeKey.isEmpty() ? -1 : 1; }
    bool mergeWith(const QUndoCommand *next) override
    {
        const auto *other = static_cast<const EditCommand *>(next);
        if (other->m_mergeKey != m_mergeKey || other->m_round != m_round)
            return false;

        const auto &path = m_change.path;
        const auto &otherPath = other->m_change.path;
        const auto [rest, otherRest] = std::ranges::mismatch(path, otherPath);
        if (rest == path.end()) {
            // The first keystroke may have created the element that later ones change.
            elementAt(m_change.after, {otherRest, otherPath.end()}) = other->m_change.after;
        } else if (otherRest == otherPath.end()) {
            // A later keystroke may reach further, as when a rule starts to need its functions.
            TreeChange wider = other->m_change;
            elementAt(wider.before, {rest, path.end()}) = m_change.before;
            m_change = std::move(wider);
        } else {
            return false;
        }
        m_memoryAfter = other->m_memoryAfter;
        setObsolete(m_change.before == m_change.after); // The edits canceled out.
        return true;
    }

private:
    ChannelDocument &m_document;
    TreeChange m_change;
    const TypeMemory m_memoryBefore;
    TypeMemory m_memoryAfter;
    const QString m_mergeKey;
    const int m_round;
};

ChannelDocument::ChannelDocument(ChannelService &channelService, ChannelConfig channel,
                                 QObject *parent)
    : QObject(parent), m_channelService(channelService), m_channel(std::move(channel)),
      m_stored(m_channel.document), m_saved(m_stored)
{}

// The stack reports a new index when it is destroyed, while the window may be half gone.
ChannelDocument::~ChannelDocument()
{
    disconnect(&m_undoStack, &QUndoStack::indexChanged, nullptr, nullptr);
}

void ChannelDocument::updateModified()
{
    const bool isModified = m_channel.document != m_saved;
    if (std::exchange(m_isModified, isModified) != isModified)
        Q_EMIT modifiedChanged(isModified);
    // Reloading clears the undo stack, which may be the caller.
    if (m_hasConflict && !isModified)
        QMetaObject::invokeMethod(this, &ChannelDocument::compareWithStored, Qt::QueuedConnection);
}

void ChannelDocument::setConflict(bool hasConflict)
{
    if (std::exchange(m_hasConflict, hasConflict) != hasConflict)
        Q_EMIT conflictChanged();
}

Result<void> ChannelDocument::edit(const QString &text, const Change &change,
                                   const QString &mergeKey)
{
    PropertyTree edited = m_channel.document;
    m_typeMemory.attachTo(edited);
    change(edited);
    const FollowUps followUps = followChoices(m_channel.document, edited);
    TypeMemory memory = TypeMemory::takeFrom(edited);
    followFormatChanges(m_channel.document, edited);
    std::optional<TreeChange> made = difference(m_channel.document, edited);
    if (!made)
        return {};
    ASSIGN_OR_RETURN(ChannelConfig read, authoring::readChannel(std::move(edited)));
    m_edited = std::move(read); // Saves redo() from parsing the channel again.
    m_undoStack.push(new EditCommand(*this, text, std::move(*made), std::move(memory), mergeKey));
    if (!followUps.made.empty() || !followUps.offered.empty())
        Q_EMIT followedUp(followUps);
    return {};
}

authoring::ScriptFiles ChannelDocument::scriptFiles() const
{
    const std::vector<ChannelSnapshot> all = m_channelService.snapshots();
    const auto own = std::ranges::find(all, id(), &ChannelSnapshot::id);
    return own != all.end() && !own->needsReview ? authoring::ScriptFiles::Read
                                                 : authoring::ScriptFiles::Withheld;
}

void ChannelDocument::endMerging()
{
    ++m_mergeRound;
}

void ChannelDocument::apply(const TreeChange &change, const PropertyTree &element)
{
    if (m_edited) {
        m_channel = *std::exchange(m_edited, std::nullopt);
        Q_EMIT changed();
        updateModified();
        return;
    }
    PropertyTree document = m_channel.document;
    elementAt(document, change.path) = element;
    // Messages may be queued under the number of a saved destination, so Undo must not free it.
    const qint64 savedNext = m_saved.number("nextMetaDataId", 0);
    if (document.number("nextMetaDataId", 0) < savedNext)
        document.set("nextMetaDataId", QByteArray::number(savedNext));
    auto read = authoring::readChannel(std::move(document));
    MILLRACE_CHECK(read.ok()); // Both versions have been parsed before.
    if (!read)
        return;
    m_channel = std::move(*read);
    Q_EMIT changed();
    updateModified();
}

void ChannelDocument::save()
{
    flush();
    endMerging();
    compareWithStored();
    if (m_hasConflict) {
        Q_EMIT saveFailed({ErrorCode::Conflict, tr("It conflicts with someone else's change.")});
        return;
    }
    if (!m_saving.tryStart())
        return;

    ChannelConfig original;
    original.document = m_stored;
    Q_EMIT savingChanged(true);
    whenReady(this, m_channelService.saveChannel(m_channel, original),
              [this, saved = m_channel.document,
               enabled = m_channel.enabled](const Result<void> &outcome) {
                  const bool savesAgain = m_saving.finish();
                  Q_EMIT savingChanged(false);
                  const auto stored = m_channelService.channelConfig(id());
                  if (!outcome) {
                      const bool isOutdated = stored && stored->document != m_stored;
                      if (outcome.error().code == ErrorCode::Conflict && isOutdated)
                          return save(); // That merges the change, or refuses.
                      Q_EMIT saveFailed(outcome.error());
                      return compareWithStored();
                  }

                  const bool isOvertaken = !stored
                      || isLaterSave(*stored, saved, m_stored, enabled);
                  m_stored = isOvertaken ? saved : stored->document; // That has the new revision.
                  m_saved = saved;
                  if (m_saved == tree())
                      m_typeMemory = m_typeMemory.lasting();
                  updateModified(); // There may have been edits during the save.
                  if (isOvertaken)
                      compareWithStored();
                  if (savesAgain && isModified())
                      save();
                  else
                      Q_EMIT this->saved();
              });
}

void ChannelDocument::overwrite()
{
    const auto stored = m_channelService.channelConfig(id());
    if (stored && m_hasConflict) {
        m_stored = stored->document;
        m_saved = m_stored; // No undo state matches it.
        setConflict(false);
    }
    save();
}

void ChannelDocument::compareWithStored()
{
    if (isSaving())
        return;

    const auto stored = m_channelService.channelConfig(id());
    if (!stored || stored->document == m_stored)
        return setConflict(false);

    flush();
    if (!isModified() || withoutRevision(tree()) == withoutRevision(stored->document))
        return reload();

    const auto both = authoring::combineWithStored(m_saved, tree(), stored->document);
    if (Result<ChannelConfig> combined = both ? authoring::readChannel(*both) : Error())
        rebase(std::move(*combined), stored->document);
    else
        setConflict(true);
}

void ChannelDocument::reload()
{
    flush(); // Otherwise buffered input would become a new edit.
    Result<ChannelConfig> stored = m_channelService.channelConfig(id());
    if (!stored)
        stored = authoring::readChannel(m_stored);
    if (stored)
        rebase(*stored, stored->document);
}

void ChannelDocument::rebase(ChannelConfig content, const PropertyTree &stored)
{
    m_channel = std::move(content);
    m_stored = stored;
    m_saved = stored;
    m_typeMemory = {};
    setConflict(false);
    m_undoStack.clear(); // Its steps would take back the other change too.
    Q_EMIT changed();
    updateModified();
}

Result<void> ChannelDocument::recover(Draft draft)
{
    // A draft has been through a file, which need not give back an equal tree.
    const bool isCurrent = writeProperties(draft.stored) == writeProperties(m_stored);
    if (isCurrent)
        draft.edited.set("revision", tree().value("revision"));
    ASSIGN_OR_RETURN(ChannelConfig edited, authoring::readChannel(std::move(draft.edited)));
    std::optional<TreeChange> made = difference(tree(), edited.document);
    if (!made)
        return {};

    if (!isCurrent) {
        m_stored = std::move(draft.stored);
        m_saved = std::move(draft.saved);
    }
    m_edited = std::move(edited);
    m_undoStack.push(
        new EditCommand(*this, tr("Recover unsaved edits"), std::move(*made), m_typeMemory, {}));
    compareWithStored();
    return {};
}

} // namespace millrace::ui

#include "moc_channel_document.cpp"
