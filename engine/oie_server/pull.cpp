// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/oie_server/pull.h"

#include "engine/authoring/content/field_comparison.h"
#include "engine/base/stoppable_sleep.h"
#include "engine/channel_xml/elements.h"
#include "engine/channel_xml/workspace_xml.h"
#include "engine/model/errors/error_text.h"
#include "engine/model/message/imported_message.h"
#include "engine/model/workspace/java_settings.h"
#include "engine/oie_server/message_sample.h"
#include "engine/oie_server/packed_code.h"
#include "engine/oie_server/server_tables.h"
#include "engine/runtime/jobs/message_import.h"

#include <QRandomGenerator>

namespace millrace::oie {
namespace {

// Imports channels with their groups and shared code, as one file.
class ConfigurationPull
{
public:
    ConfigurationPull(const PullRequest &request, const ServerState &server, Comparison before,
                      PullOutcome &outcome)
        : m_request(request), m_server(server), m_before(std::move(before)), m_outcome(outcome)
    {}

    // Returns the channels that the workspace now has, and whose messages can therefore be pulled.
    Result<std::vector<ChannelId>> run(Client &client, ServerRecords &records,
                                       const Workbench &workbench)
    {
        RETURN_IF_ERROR(addChannels(workbench.channels));
        addLibraries();
        if (takes(Inventory::globalScriptsKey, u"The global scripts were"_s))
            add("globalScripts", m_server.globalScriptMap.children);
        RETURN_IF_ERROR(addGroups(client));
        if (m_request.configurationMap == PullRequest::ConfigurationMap::Include) {
            ASSIGN_OR_RETURN(const PropertyTree map, client.get("/server/configurationMap", "map"));
            add("configurationMap", map.children);
        }

        std::vector<ChannelId> imported;
        if (!m_file.children.empty()) {
            ASSIGN_OR_RETURN(
                const ImportOutcome outcome,
                workbench.channels.importUntrusted(writeProperties(m_file), m_request.accepted)
                    .result());
            imported = outcome.channels;
            m_outcome.channels = std::ssize(imported);
            m_outcome.warnings += outcome.warnings;
            m_outcome.held = outcome.held;
            if (outcome.skipped > 0)
                m_outcome.problems += u"%1 items could not be imported; see the warnings"_s.arg(
                    outcome.skipped);
        }
        RETURN_IF_ERROR(followRemovals(workbench, imported));
        const Inventory now = workspaceInventory(workbench);
        QMap<ChannelId, QByteArray> code;
        for (const ChannelId &id : m_selected)
            code.insert(id, serverCode(id, imported, workbench));
        RETURN_IF_ERROR(records.update(client.name(), [&](ServerRecord &record) {
            noteVersions(record, now, imported, code);
            noteLibraries(record, now);
        }));
        std::erase_if(m_selected,
                      [&now](const ChannelId &id) { return !now.fingerprints.contains(id); });
        return m_selected;
    }

private:
    void add(const QByteArray &name, std::vector<PropertyTree> items)
    {
        if (!items.empty())
            m_file.children.push_back({name, {}, {}, std::move(items)});
    }

    // Returns whether the server's version of an item is to replace the workspace's.
    bool takes(const QString &key, const QString &subject)
    {
        const SyncState state = m_before.stateOf(key);
        const bool isEdited = state == SyncState::ChangedHere || state == SyncState::ChangedBoth;
        if (!isEdited || m_request.localEdits == PullRequest::LocalEdits::Overwrite)
            return state != SyncState::Same;
        if (!m_before.base.contains(key)) {
            m_firstSeen += key;
            m_outcome.kept +=
                u"%1 here before the first pull from this server, and not replaced. A push would replace the server's version."_s
                    .arg(subject);
            return false;
        }
        m_outcome.kept += state == SyncState::ChangedHere
            ? u"%1 changed here, and not replaced."_s.arg(subject)
            : u"%1 changed both here and on the server, and not replaced."_s.arg(subject);
        return false;
    }

    // Returns the server's IDs of the requested channels. One may have another ID there.
    Result<QStringList> requestedIds(const ChannelService &workspace) const
    {
        QStringList ids;
        for (const ChannelId &id : m_request.channels) {
            const auto isNamesake = [&](const PropertyTree &channel) {
                return workspace.channelIdByName(channel.string("name")) == id;
            };
            const auto namesake = std::ranges::find_if(m_server.channels, isNamesake);
            if (!m_server.channel(id) && namesake == m_server.channels.end())
                return Error{ErrorCode::NotFound,
                             u"The server has no channel with the ID %1"_s.arg(id)};
            ids += m_server.channel(id) ? id : namesake->trimmed("id");
        }
        return ids;
    }

    Result<void> addChannels(const ChannelService &workspace)
    {
        ASSIGN_OR_RETURN(const QStringList requested, requestedIds(workspace));
        std::vector<PropertyTree> taken;
        for (const PropertyTree &channel : m_server.channels) {
            const ChannelId id = channel.trimmed("id");
            const QString subject = u"Channel \"%1\" was"_s.arg(channel.string("name"));
            if (!requested.isEmpty() && !requested.contains(id))
                continue;
            if (isStub(channel)) {
                m_outcome.problems += subject
                    + u" not pulled, because the server cannot load it. It may lack an extension"_s;
                continue;
            }
            const bool isTaken = takes(id, subject);
            if (const ChannelId other = workspace.channelIdByName(channel.string("name"));
                isTaken && !other.isEmpty() && other != id) {
                m_outcome.problems += subject
                    + u" not pulled, because a channel here has its name and another ID. Rename that one, or use another workspace for this server"_s;
                continue;
            }
            m_selected.push_back(id);
            if (!isTaken)
                continue;
            taken.push_back(channel);
            if (const Result<ChannelConfig> ours = workspace.channelConfig(id))
                setSavedLevels(taken.back(), savedLevels(ours->document));
        }

        add("channels", std::move(taken));
        return {};
    }

    // An import keeps the templates that a library lacks, so the edited ones are just left out.
    void addLibraries()
    {
        std::vector<PropertyTree> taken;
        for (CodeTemplateLibrary library : m_server.libraries) {
            const auto isUser = [&library](const ChannelId &id) {
                return library.isEnabledFor(id);
            };
            if (!m_request.channels.empty() && std::ranges::none_of(m_selected, isUser))
                continue;
            const auto known = std::ranges::find(m_before.here.libraries, library.id,
                                                 &CodeTemplateLibrary::id);
            const bool keepsDeletions = known != m_before.here.libraries.end()
                && m_request.localEdits == PullRequest::LocalEdits::Keep;
            std::erase_if(library.templates, [&](const CodeTemplate &code) {
                const QString subject = u"Code template \"%1\" was"_s.arg(code.name);
                if (!keepsDeletions || !m_before.isDeletedHere(code.id))
                    return !takes(code.id, subject);
                m_outcome.kept += subject + u" deleted here, and not restored."_s;
                return true;
            });
            if (keepsDeletions)
                keepDisabledChannels(library, *known);
            const auto isNewUser = [&](const ChannelId &id) {
                return isUser(id) && !known->isEnabledFor(id);
            };
            for (const ChannelId &id : m_selected) {
                // Include New Channels would not undo a choice that was made here.
                if (known != m_before.here.libraries.end() && isUser(id)
                    && known->disabledChannels.contains(id) && !keepsDeletions)
                    library.setEnabledFor(id, true);
            }
            if (known == m_before.here.libraries.end() || !library.templates.empty()
                || std::ranges::any_of(m_selected, isNewUser))
                taken.push_back(writeCodeTemplateLibrary(library));
        }
        add("codeTemplateLibraries", std::move(taken));
    }

    // An import would enable `library` for all channels that have it on the server.
    void keepDisabledChannels(CodeTemplateLibrary &library, const CodeTemplateLibrary &ours)
    {
        for (const PropertyTree &channel : m_server.channels) {
            const ChannelId id = channel.trimmed("id");
            if (!library.isEnabledFor(id) || !m_before.wasDisabled(ours, id))
                continue;
            library.setEnabledFor(id, false);
            if (std::ranges::count(m_selected, id) > 0)
                m_outcome.kept +=
                    u"Library \"%1\" was disabled for channel \"%2\" here, and not enabled."_s.arg(
                        ours.name, channel.string("name"));
        }
    }

    // An import only adds, so this takes away what the server has deleted or disabled. A channel
    // that does not have the server's version may still need it.
    Result<void> followRemovals(const Workbench &workbench, const std::vector<ChannelId> &imported)
    {
        const auto before = workbench.configuration.codeTemplateLibraries();
        const std::vector<ChannelSnapshot> channels = workbench.channels.snapshots();
        const auto follows = [&](const ChannelId &id) {
            return std::ranges::count(m_selected, id) > 0
                && (m_before.stateOf(id) == SyncState::Same
                    || std::ranges::count(imported, id) > 0);
        };

        std::vector<CodeTemplateLibrary> libraries = before;
        for (CodeTemplateLibrary &library : libraries) {
            const auto theirs = std::ranges::find(m_server.libraries, library.id,
                                                  &CodeTemplateLibrary::id);
            bool isPulled = m_request.channels.empty();
            QString otherUser;
            for (const ChannelSnapshot &channel : channels) {
                if (!library.isEnabledFor(channel.id))
                    continue;
                isPulled = isPulled || std::ranges::count(m_selected, channel.id) > 0;
                if (!follows(channel.id))
                    otherUser = channel.name;
                else if (theirs != m_server.libraries.end()
                         && m_before.wasDisabled(*theirs, channel.id))
                    library.setEnabledFor(channel.id, false);
            }
            std::erase_if(library.templates, [&](const CodeTemplate &code) {
                return isPulled && takesDeletion(code, otherUser);
            });
        }

        if (libraries == before)
            return {};
        return workbench.configuration.saveCodeTemplateLibraries(libraries, before).result();
    }

    bool takesDeletion(const CodeTemplate &code, const QString &otherUser)
    {
        if (!m_before.isDeletedThere(code.id))
            return false;
        const QString fact = u"Code template \"%1\" was deleted on the server"_s.arg(code.name);
        if (m_request.localEdits == PullRequest::LocalEdits::Keep
            && fingerprint(code) != m_before.base.value(code.id).here) {
            m_outcome.kept += fact + u", but changed here, and not removed."_s;
            return false;
        }
        if (!otherUser.isEmpty()) {
            m_outcome.kept += fact
                + u", but not removed, because channel \"%1\" may need it."_s.arg(otherUser);
            return false;
        }
        m_outcome.warnings += fact + u", and has been removed here."_s;
        return true;
    }

    // Only new channels are put into groups, because the user may have moved the others.
    Result<void> addGroups(Client &client)
    {
        const auto isNew = [this](const ChannelId &id) {
            return std::ranges::count(m_selected, id) > 0
                && m_before.stateOf(id) == SyncState::OnlyThere;
        };
        if (std::ranges::none_of(m_selected, isNew))
            return {};
        ASSIGN_OR_RETURN(PropertyTree groups, client.get("/channelgroups", "list"));
        for (PropertyTree &group : groups.children)
            std::erase_if(ensureElement(group, "channels").children,
                          [&](const PropertyTree &member) { return !isNew(member.trimmed("id")); });
        std::erase_if(groups.children, [](const PropertyTree &group) {
            return childrenOf(group, "channels").empty();
        });
        add("channelGroups", std::move(groups.children));
        return {};
    }

    // An import converts a channel, so the workspace's copy is preferred: only edits differ from
    // it.
    QByteArray serverCode(const ChannelId &id, const std::vector<ChannelId> &imported,
                          const Workbench &workbench) const
    {
        const Result<ChannelConfig> copy = workbench.channels.channelConfig(id);
        const bool isCopy = copy
            && (m_before.stateOf(id) == SyncState::Same || std::ranges::count(imported, id) > 0);
        return packCode(isCopy ? copy->document : *m_server.channel(id), m_server.libraries,
                        m_server.globalScripts);
    }

    void noteVersions(ServerRecord &record, const Inventory &now,
                      const std::vector<ChannelId> &imported,
                      const QMap<ChannelId, QByteArray> &code) const
    {
        record.version = m_server.version;
        record.product = m_server.product;
        const QMap<QString, QString> &theirs = m_before.there.fingerprints;
        for (auto item = theirs.begin(); item != theirs.end(); ++item) {
            const QString ours = now.fingerprints.value(item.key());
            if (ours == item.value() || std::ranges::count(imported, item.key()) > 0)
                record.base.insert(item.key(), {ours, item.value()});
            else if (m_firstSeen.contains(item.key())) // Ours counts as an edit of theirs.
                record.base.insert(item.key(), {item.value(), item.value()});
        }

        for (const ChannelId &id : m_selected) {
            const ChannelStatus status = m_server.statuses.value(id);
            const PulledChannel last = record.pulled.value(id);
            PulledChannel pulled{
                status.runsOtherVersion(record.deployments.value(id), theirs.value(id)),
                status.deployed,
                m_before.there.sharedCodeOf(id),
                theirs.value(id),
                code.value(id),
                last.since};
            if (record.pulled.contains(id)
                && (last.ranOtherVersion || last.fingerprint != pulled.fingerprint
                    || last.sharedCode != pulled.sharedCode))
                pulled.since = std::max(last.since, status.deployed);
            record.pulled.insert(id, pulled);
        }
    }

    // Notes what both sides agree on, so that a later comparison knows which side has changed it.
    void noteLibraries(ServerRecord &record, const Inventory &now) const
    {
        for (const CodeTemplateLibrary &library : m_before.here.libraries) {
            for (const CodeTemplate &code : library.templates) {
                if (m_before.isDeletedThere(code.id) && !now.fingerprints.contains(code.id))
                    record.base.remove(code.id);
            }
        }
        for (const CodeTemplateLibrary &ours : now.libraries) {
            const auto theirs = std::ranges::find(m_server.libraries, ours.id,
                                                  &CodeTemplateLibrary::id);
            if (theirs == m_server.libraries.end())
                continue;
            for (const ChannelId &id : m_selected) {
                if (ours.isEnabledFor(id) && theirs->isEnabledFor(id))
                    record.base.insert(Comparison::useKey(ours.id, id), {});
                else if (!ours.isEnabledFor(id) && !theirs->isEnabledFor(id))
                    record.base.remove(Comparison::useKey(ours.id, id));
            }
        }
    }

    const PullRequest &m_request;
    const ServerState &m_server;
    const Comparison m_before;
    PullOutcome &m_outcome;
    std::vector<ChannelId> m_selected;
    QStringList m_firstSeen; // The items that differ, and were never pulled or pushed.
    PropertyTree m_file{"serverConfiguration", {{"version", m_server.version.toUtf8()}}, {}, {}};
};

// Reads one message at a time, so that neither side needs memory for more.
class MessagePull
{
public:
    MessagePull(const PullRequest &request, Client &client, const Workbench &workbench,
                const JobControl &control, PullOutcome &outcome)
        : m_request(request), m_client(client), m_workbench(workbench), m_control(control),
          m_outcome(outcome)
    {}

    Result<void> run(const std::vector<ChannelId> &channels, ServerRecords &records)
    {
        ASSIGN_OR_RETURN(const ServerRecord before, records.read(m_client.name()));
        std::vector<MessageSample> samples;
        QStringList serverIds;
        for (const ChannelId &id : channels) {
            Result<MessageSample> sample = m_request.messageIds.empty()
                ? selectSample(m_client, id, m_request.messages)
                : requestedMessages(id);
            if (!sample && sample.error().code == ErrorCode::NotFound)
                continue;
            if (!sample && isRefusal(sample.error())) {
                m_outcome.problems += aboutChannel(id, sample.error().message);
                continue;
            }
            RETURN_IF_ERROR(sample);
            RETURN_IF_ERROR(addChanged(*sample, before));
            for (const ServerMessage &message : sample->messages)
                serverIds += message.serverId;
            serverIds.removeDuplicates();
            m_total += std::ssize(sample->messages);
            if (!sample->messages.empty())
                samples.push_back(std::move(*sample));
        }

        RETURN_IF_ERROR(records.update(m_client.name(), [&serverIds](ServerRecord &record) {
            record.serverIds += serverIds;
            record.serverIds.removeDuplicates();
        }));

        for (const MessageSample &sample : samples)
            RETURN_IF_ERROR(pullSample(sample));
        if (m_replaced > 0)
            m_outcome.warnings +=
                u"%1 of the messages were pulled again, because they have changed on the server."_s
                    .arg(m_replaced);
        if (!m_unverified.isEmpty())
            m_outcome.warnings +=
                u"These fields have free text, which may still identify someone: "_s
                + m_unverified.join(u", "_s);
        return {};
    }

private:
    struct OutdatedCopy
    {
        MessageId id = 0; // In the workspace.
        PullRequest::Content content = PullRequest::Content::Original; // Of its replacement.
    };

    QString aboutChannel(const ChannelId &id, const QString &text) const
    {
        const Result<ChannelConfig> channel = m_workbench.channels.channelConfig(id);
        return u"Channel \"%1\": %2"_s.arg(channel ? channel->name : id, text);
    }

    Result<MessageSample> requestedMessages(const ChannelId &id)
    {
        std::set<MessageId> missing(m_request.messageIds.begin(), m_request.messageIds.end());
        const Result<std::vector<ListedOnServer>> found = findMessages(m_client, id, missing);
        if (!found && found.error().code != ErrorCode::NotFound)
            return found.error();
        MessageSample sample{id, {}, true};
        if (found) {
            for (const ListedOnServer &listed : *found) {
                sample.messages.push_back(listed.message);
                missing.erase(listed.message.id);
            }
        }
        for (const MessageId message : missing)
            m_outcome.problems += aboutChannel(
                id, u"the server has no message %1, or is still processing it"_s.arg(message));
        return sample;
    }

    // Adds the messages that were pulled before, and have changed on the server since: a queue has
    // sent them, or they were reprocessed with Overwrite.
    Result<void> addChanged(MessageSample &sample, const ServerRecord &record)
    {
        const std::unique_ptr<MessageReader> reader = m_workbench.store.openReader();
        ASSIGN_OR_RETURN(const std::vector<ImportedMessage> pulled,
                         pulledMessages(*reader, record, sample.channelId));
        std::map<std::pair<MessageId, Timestamp>, MessageId> copies;
        std::set<MessageId> ids;
        for (const ImportedMessage &copy : pulled) {
            copies[{copy.importId, copy.receivedDate}] = copy.id;
            if (m_request.messageIds.empty()
                || std::ranges::count(m_request.messageIds, copy.importId) > 0)
                ids.insert(copy.importId);
        }

        ASSIGN_OR_RETURN(const std::vector<ListedOnServer> found,
                         findMessages(m_client, sample.channelId, ids));
        for (const ListedOnServer &listed : found) {
            const ServerMessage &message = listed.message;
            const auto known = copies.find({message.id, message.receivedDate});
            if (known == copies.end())
                continue;
            const Result<Message> stored = reader->load(sample.channelId, known->second);
            if (!stored || stored->connectorMessages.empty() || !listed.hasChangedSince(*stored))
                continue;
            m_outdated[{sample.channelId, message.id}] = {
                known->second,
                stored->connectorMessages.front().sourceMap.contains(deidentifiedKey)
                    ? PullRequest::Content::Deidentified
                    : m_request.content};
            if (std::ranges::count(sample.messages, message.id, &ServerMessage::id) == 0) {
                sample.messages.push_back(message);
                sample.hasAttachments = true;
            }
        }

        std::ranges::sort(sample.messages, {}, &ServerMessage::id);
        return {};
    }

    Result<void> pullSample(const MessageSample &sample)
    {
        QMap<QString, QStringList> leftOut; // The IDs by reason.
        const Result<JobOutcome> stored = m_workbench.messageFiles.importWith(
            sample.channelId, m_control, [&](MessageImport &import) -> Result<void> {
                for (const ServerMessage &message : sample.messages) {
                    if (!m_control.checkpoint(m_done++, m_total))
                        return Error{ErrorCode::Stopped, JobControl::reason()};
                    MessageDocument known{
                        {message.id, sample.channelId, true, message.receivedDate, {}, {}, {}, {}},
                        {},
                        message.serverId};
                    const auto outdated = m_outdated.find({sample.channelId, message.id});
                    const bool replaces = outdated != m_outdated.end();
                    if (!replaces && import.contains(known)) {
                        ++m_outcome.knownMessages;
                        continue;
                    }
                    Result<MessageDocument> document = read(sample, message.id,
                                                            replaces ? outdated->second.content
                                                                     : m_request.content);
                    if (document && replaces) {
                        RETURN_IF_ERROR(import.remove(outdated->second.id));
                        ++m_replaced;
                    }
                    if (document)
                        RETURN_IF_ERROR(
                            import.add(std::move(*document), u"message %1: "_s.arg(message.id)));
                    else if (concernsOneMessage(document.error().code))
                        leftOut[document.error().message] += QString::number(message.id);
                    else if (document.error().code
                             != ErrorCode::NotFound) // It may have been pruned.
                        return document.error();
                }
                return {};
            });
        if (!stored && isRefusal(stored.error())) { // The channel stores nothing.
            m_outcome.problems += stored.error().message;
            return {};
        }
        RETURN_IF_ERROR(stored);
        m_control.setCount(m_outcome.messages += stored->done);
        for (const MessageFailure &failure : stored->failures)
            m_outcome.problems += aboutChannel(sample.channelId, failure.reason);
        for (auto entry = leftOut.begin(); entry != leftOut.end(); ++entry)
            m_outcome.problems += aboutChannel(
                sample.channelId,
                u"%1 messages, such as %2, were left out: %3"_s.arg(entry->size())
                    .arg(entry->first(), entry.key()));
        return {};
    }

    // Returns whether only this request was refused, so that the pull can go on.
    bool isRefusal(const Error &error) const
    {
        return error.code == ErrorCode::Invalid && !m_client.isLoginRefused();
    }

    static bool concernsOneMessage(ErrorCode code)
    {
        return code == ErrorCode::Corrupt || code == ErrorCode::Exhausted;
    }

    Result<MessageDocument> read(const MessageSample &sample, MessageId id,
                                 PullRequest::Content content)
    {
        using namespace std::chrono;
        sleepUnlessStopped(ceil<milliseconds>(m_nextRequest - steady_clock::now()), m_control.stop);
        m_nextRequest = steady_clock::now() + microseconds(1'000'000 / m_request.messagesPerSecond);

        Result<MessageDocument> document = readMessage(m_client, sample.channelId, id);
        if (!document) // The reason of a refusal could quote the message.
            return isRefusal(document.error())
                ? Error{ErrorCode::Corrupt, u"the server has refused to send them"_s}
                : document.error();
        document->message.importId.reset(); // Its ID on this server is the one to keep.
        if (content == PullRequest::Content::Deidentified) {
            document = deidentified(*document, m_seed, m_unverified);
            if (!document)
                return Error{ErrorCode::Corrupt,
                             u"only HL7 v2 messages in UTF-8 can be de-identified"_s};
        } else if (sample.hasAttachments) {
            Result<std::vector<Attachment>> attachments = readAttachments(m_client,
                                                                          sample.channelId, id);
            if (!attachments)
                return isRefusal(attachments.error())
                    ? Error{ErrorCode::Corrupt,
                            u"the server has refused to send their attachments"_s}
                    : attachments.error();
            document->attachments = std::move(*attachments);
        }
        return document;
    }

    const PullRequest &m_request;
    Client &m_client;
    const Workbench &m_workbench;
    const JobControl &m_control;
    PullOutcome &m_outcome;
    const quint64 m_seed = QRandomGenerator::system()->generate64();
    QStringList m_unverified;
    std::chrono::steady_clock::time_point m_nextRequest = std::chrono::steady_clock::now();
    std::map<std::pair<ChannelId, MessageId>, OutdatedCopy> m_outdated; // By the server's ID.
    qint64 m_replaced = 0;
    qint64 m_done = 0;
    qint64 m_total = 0;
};

QString controlIdIn(const QByteArray &raw)
{
    const QByteArray start = raw.left(2000); // The header is enough.
    TextFormat format;
    format.kind = authoring::textKindOf(start, {});
    if (format.kind != TextKind::Hl7)
        return {};
    for (const authoring::ContentField &field : authoring::contentFields(start, format)) {
        if (field.name() == u"MSH-10")
            return field.value;
    }
    return {};
}

// A server's list has neither errors nor content.
void describeFailure(ServerFailure &failure, const Message &copy)
{
    failure.id = copy.messageId;
    for (const ConnectorMessage &row : copy.connectorMessages) {
        if (row.isSource() && row.raw)
            failure.controlId = controlIdIn(row.raw->data);
        if (row.metaDataId == failure.connector)
            failure.error = errorSummary(row.processingError.isEmpty() ? row.responseError
                                                                       : row.processingError);
    }
}

} // namespace

Result<ServerOverview> readOverview(Client &client, const ServerRecords &records,
                                    const Workbench &workbench)
{
    ASSIGN_OR_RETURN(const ServerState server, readServerState(client));
    ASSIGN_OR_RETURN(const ServerRecord record, records.read(client.name()));
    const Comparison comparison = compare(server, record, workbench);
    ServerOverview overview{server.version, {}, comparison.stateOf(Inventory::globalScriptsKey)};
    for (const PropertyTree &channel : server.channels)
        overview.channels.push_back({channel.trimmed("id"), channel.string("name"),
                                     isStub(channel) ? SyncState::Unreadable : SyncState::Same});
    for (const ChannelSnapshot &snapshot : workbench.channels.snapshots()) {
        if (!server.channel(snapshot.id))
            overview.channels.push_back({snapshot.id, snapshot.name});
    }

    const std::unique_ptr<MessageReader> reader = workbench.store.openReader();
    for (ServerChannel &channel : overview.channels) {
        const ChannelStatus status = server.statuses.value(channel.id);
        if (channel.sync != SyncState::Unreadable)
            channel.sync = comparison.channelState(channel.id);
        channel.state = status.state;
        channel.statistics = status.statistics;
        channel.runsOtherVersion = status.runsOtherVersion(record.deployments.value(channel.id),
                                                           comparison.versionsOf(channel.id).there);
        channel.push = record.pushes.contains(channel.id) ? record.pushes[channel.id].stage
                                                          : PushStage::None;
        ASSIGN_OR_RETURN(const auto pulled, pulledMessages(*reader, record, channel.id));
        channel.pulledMessages = std::ssize(pulled);
    }

    // The user may lack the permission for the tables, and still wants the channels.
    if (server.product.hasLookupTables) {
        if (const Result<QStringList> tables = differingLookupTables(client, workbench))
            overview.differingTables = *tables;
        else
            overview.tablesError = tables.error().message;
    }

    std::ranges::stable_sort(overview.channels, {}, [](const ServerChannel &channel) {
        return channel.name.toCaseFolded();
    });
    return overview;
}

Result<PullOutcome> pull(const PullRequest &request, Client &client, ServerRecords &records,
                         const Workbench &workbench, const JobControl &control)
{
    if (request.messages < 0 || request.messagesPerSecond < 1)
        return Error{ErrorCode::Invalid, u"The number of messages or their rate is too low"_s};
    if (!request.messageIds.empty()
        && (request.channels.size() != 1 || std::ranges::min(request.messageIds) < 1))
        return Error{ErrorCode::Invalid,
                     u"Pulling messages by ID needs one channel, and IDs from 1"_s};
    ASSIGN_OR_RETURN(const ServerState server, readServerState(client));
    ASSIGN_OR_RETURN(const ServerRecord record, records.read(client.name()));
    PullOutcome outcome;
    ConfigurationPull configuration(request, server, compare(server, record, workbench), outcome);
    ASSIGN_OR_RETURN(const std::vector<ChannelId> channels,
                     configuration.run(client, records, workbench));
    control.annotate(u"channelIds"_s, QStringList(channels.begin(), channels.end()).join(u','));
    // The user may lack the permission for the tables, and still wants the messages.
    const Result<void> tables = pullLookupTables(request, channels, server, client, workbench,
                                                 outcome);
    if (!tables && tables.error().code == ErrorCode::Stopped)
        return tables.error();
    if (!tables)
        outcome.problems += u"The lookup tables were not pulled: "_s + tables.error().message;
    if (request.messages > 0 || !request.messageIds.empty())
        RETURN_IF_ERROR(
            MessagePull(request, client, workbench, control, outcome).run(channels, records));
    return outcome;
}

Result<std::vector<ServerFailure>> pulledFailures(const ServerRecord &record, const ChannelId &id,
                                                  const Workbench &workbench)
{
    const std::unique_ptr<MessageReader> reader = workbench.store.openReader();
    ASSIGN_OR_RETURN(const std::vector<ImportedMessage> pulled,
                     pulledMessages(*reader, record, id));
    std::vector<ServerFailure> failures;
    if (pulled.empty())
        return failures;

    std::set<MessageId> ids;
    for (const ImportedMessage &message : pulled)
        ids.insert(message.id);
    MessageQuery query;
    query.channelId = id;
    query.statuses = {MessageStatus::Error};
    query.importId.from = 1;
    query.limit = 1000;
    ASSIGN_OR_RETURN(const MessagePage page, reader->find(query));
    for (const MessageSummary &message : page.messages) {
        const auto failed = std::ranges::find_if(
            message.connectors, [](const ConnectorSummary &row) {
                return row.status == MessageStatus::Error && !row.error.startsWith(unfinishedLabel);
            });
        if (ids.contains(message.messageId) && message.importId
            && failed != message.connectors.end())
            failures.push_back({message.messageId, *message.importId, message.receivedDate,
                                failed->metaDataId, failed->connectorName});
    }

    std::ranges::sort(failures, std::greater(), &ServerFailure::serverId);
    return failures;
}

Result<std::vector<ServerFailure>> readFailures(Client &client, const ServerRecord &record,
                                                const ChannelId &id, const Workbench &workbench)
{
    std::vector<ServerFailure> failures;
    const Result<std::vector<ListedOnServer>> found = findFailures(client, id, 1000);
    if (!found && found.error().code == ErrorCode::NotFound) // It was never deployed.
        return failures;
    RETURN_IF_ERROR(found);
    const std::unique_ptr<MessageReader> reader = workbench.store.openReader();
    ASSIGN_OR_RETURN(const std::vector<ImportedMessage> pulled,
                     pulledMessages(*reader, record, id));
    for (const ListedOnServer &listed : *found) {
        const ServerMessage &message = listed.message;
        const auto failed = std::ranges::find(listed.connectors, u"ERROR"_s,
                                              &ListedOnServer::Connector::status);
        if (failed == listed.connectors.end())
            continue;
        failures.push_back({0, message.id, message.receivedDate, failed->id, failed->name});
        const auto copy = std::ranges::find_if(pulled, [&message](const ImportedMessage &each) {
            return each.importId == message.id && each.receivedDate == message.receivedDate;
        });
        if (copy == pulled.end())
            continue;
        if (const Result<Message> stored = reader->load(id, copy->id))
            describeFailure(failures.back(), *stored);
    }
    return failures;
}

} // namespace millrace::oie
