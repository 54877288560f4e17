// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/document/channel_document.h"

#include "engine/authoring/document_changes.h"
#include "engine/authoring/documents.h"
#include "engine/base/check.h"
#include "engine/base/when_ready.h"
#include "ui/document/table_edits.h"
#include "ui/document/tree_change.h"

#include <QUndoCommand>

#include <algorithm>

namespace millrace::ui {

namespace {

// Returns whether `stored` is more than what saving `sent` over `original` has made. Saving adds to
// a document, so the revision tells. Enabling a channel does not change that.
bool isLaterSave(const ChannelConfig &stored, PropertyTree sent, PropertyTree original,
                 bool sentEnabled)
{
    const qint64 revision = original.number("revision", 0);
    for (PropertyTree *document : {&sent, &original})
        std::erase_if(document->children,
                      [](const PropertyTree &child) { return child.name == "revision"; });
    return stored.revision > revision + (sent == original ? 0 : 1) || stored.enabled != sentEnabled;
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
        const auto &path = m_change.path;
        const auto &otherPath = other->m_change.path;
        // The first keystroke may have created the element that later ones change.
        const bool isWithin = otherPath.size() >= path.size()
            && std::equal(path.begin(), path.end(), otherPath.begin());
        if (other->m_mergeKey != m_mergeKey || other->m_round != m_round || !isWithin)
            return false;
        elementAt(m_change.after,
                  {otherPath.begin() + std::ptrdiff_t(path.size()), otherPath.end()}) =
            other->m_change.after;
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
      m_stored(m_channel.document), m_saved(m_stored), m_baseRevision(m_channel.revision)
{}

ChannelDocument::~ChannelDocument() = default;

void ChannelDocument::updateModified()
{
    const bool isModified = m_channel.document != m_saved;
    if (std::exchange(m_isModified, isModified) != isModified)
        Q_EMIT modifiedChanged(isModified);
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
    if (!isModified() && !isSaving())
        compareWithStored();
    if (!m_saving.tryStart())
        return;

    std::optional<ChannelConfig> original; // Saving brings back a deleted channel.
    if (m_channelService.channelConfig(id()))
        original.emplace().document = m_stored;
    Q_EMIT savingChanged(true);
    whenReady(this, m_channelService.saveChannel(m_channel, original),
              [this, original, saved = m_channel.document,
               enabled = m_channel.enabled](const Result<void> &outcome) {
                  const bool savesAgain = m_saving.finish();
                  Q_EMIT savingChanged(false);
                  if (!outcome) {
                      Error error = outcome.error();
                      if (error.code == ErrorCode::Conflict)
                          error.message = tr("The channel was changed elsewhere.");
                      Q_EMIT saveFailed(error);
                      compareWithStored(); // It may have failed for a change made elsewhere.
                      return;
                  }
                  const auto stored = m_channelService.channelConfig(id());
                  const bool isOvertaken = stored && original
                      && isLaterSave(*stored, saved, original->document, enabled);
                  if (isOvertaken) {
                      m_stored = saved;
                  } else if (stored) {
                      m_stored = stored->document; // Includes the new revision.
                      m_baseRevision = stored->revision;
                  }
                  m_saved = saved;
                  if (m_saved == tree())
                      m_typeMemory = m_typeMemory.lasting();
                  updateModified(); // There may have been edits during the save.
                  if (isOvertaken)
                      compareWithStored();
                  if (savesAgain && isModified() && isOvertaken)
                      Q_EMIT saveFailed(
                          {ErrorCode::Conflict, tr("The channel was changed elsewhere.")});
                  else if (savesAgain && isModified())
                      save();
                  else
                      Q_EMIT this->saved();
              });
}

void ChannelDocument::compareWithStored()
{
    if (isSaving())
        return;

    const auto stored = m_channelService.channelConfig(id());
    if (!stored || stored->document == m_stored)
        return;

    flush();
    if (!isModified()) {
        reload();
        return;
    }

    const auto both = authoring::combineWithStored(m_saved, tree(), stored->document);
    Result<ChannelConfig> combined = both ? authoring::readChannel(*both) : Error();
    m_stored = stored->document;
    m_saved = m_stored; // No undo state matches the stored version now.
    if (!combined) {
        Q_EMIT changedExternally();
        return;
    }

    m_channel = std::move(*combined);
    m_baseRevision = stored->revision;
    m_typeMemory = {};
    m_undoStack.clear(); // Its steps would take back the other change too.
    Q_EMIT changed();
    updateModified();
}

void ChannelDocument::reload()
{
    auto stored = m_channelService.channelConfig(id());
    if (!stored)
        return;
    m_channel = std::move(*stored);
    m_stored = m_channel.document;
    m_saved = m_stored;
    m_baseRevision = m_channel.revision;
    m_typeMemory = {};
    m_undoStack.clear();
    Q_EMIT changed();
    updateModified();
}

PropertyTree ChannelDocument::recoveryCopy() const
{
    PropertyTree copy = tree();
    copy.set("revision", QByteArray::number(m_baseRevision));
    return copy;
}

Result<void> ChannelDocument::recover(PropertyTree document)
{
    const int base = int(document.number("revision", 0));
    document.set("revision", QByteArray::number(m_channel.revision));
    const Result<void> edited = edit(tr("Recover unsaved edits"), [&document](PropertyTree &tree) {
        tree = std::move(document);
    });
    if (edited && isModified() && std::exchange(m_baseRevision, base) != base)
        Q_EMIT changedExternally();
    return edited;
}

} // namespace millrace::ui

#include "moc_channel_document.cpp"
