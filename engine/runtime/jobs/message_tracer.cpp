// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/runtime/jobs/message_tracer.h"

#include "engine/authoring/handovers.h"
#include "engine/base/literals.h"
#include "engine/channel/spi/connector_registry.h"
#include "engine/model/errors/error_text.h"
#include "engine/store/message_store.h"
#include "engine/workspace/channel_repository.h"

#include <algorithm>
#include <set>

namespace millrace {

namespace {

bool mentionsRouter(const PropertyTree &tree)
{
    return tree.text.contains("routeMessage") || std::ranges::any_of(tree.children, mentionsRouter);
}

// Collects one trace.
class TraceWalk
{
public:
    TraceWalk(const ChannelRepository &repository, const ConnectorRegistry &connectors,
              MessageReader &reader)
        : m_repository(repository), m_connectors(connectors), m_reader(reader)
    {}

    Result<MessageTrace> run(const ChannelConfig &channel, MessageId id)
    {
        ASSIGN_OR_RETURN(const auto found, findById(channel, id));
        if (found.empty())
            return Error{ErrorCode::NotFound,
                         u"Channel \"%1\" has no message %2"_s.arg(channel.name).arg(id)};
        add(found.front(), -1);
        // The senders come first, so that no limit can cut the path to the requested message.
        Result<void> state = addSenders();
        for (int at = 0; state && at < std::ssize(m_trace.messages); ++at)
            state = addTargets(at);
        if (!state)
            return state.error();
        return m_trace;
    }

private:
    static constexpr int maxTargetsPerChannel = 20;

    // Returns the matches, oldest first. A channel that was never deployed has none.
    Result<std::vector<TracedMessage>> find(const ChannelConfig &channel, MessageQuery query)
    {
        query.channelId = channel.id;
        query.limit = maxTargetsPerChannel + 1;
        Result<MessagePage> page = m_reader.find(query);
        if (!page && page.error().code == ErrorCode::NotFound)
            page = MessagePage();
        if (!page)
            return page.error();
        std::vector<TracedMessage> found;
        for (MessageSummary &summary : page->messages) {
            summary.metaData.clear();
            summary.note = errorCategory(summary.note);
            summary.resolutionNote.clear();
            summary.endedErrors.clear();
            for (ConnectorSummary &earlier : summary.earlierErrors)
                earlier.error = errorCategory(earlier.error);
            for (ConnectorSummary &connector : summary.connectors)
                connector.error = errorCategory(connector.error);
            for (Continuation &next : summary.continuations)
                next.place.error = errorCategory(next.place.error);
            found.insert(found.begin(), {channel.id, channel.name, std::move(summary)});
        }
        return found;
    }

    Result<std::vector<TracedMessage>> findById(const ChannelConfig &channel, MessageId id)
    {
        MessageQuery query;
        query.ids = {id};
        return find(channel, query);
    }

    bool isKnown(const TracedMessage &message) const
    {
        return m_known.contains({message.channelId, message.summary.messageId});
    }

    void add(TracedMessage message, int sender)
    {
        message.sender = sender;
        m_known.emplace(message.channelId, message.summary.messageId);
        m_trace.messages.push_back(std::move(message));
    }

    void addGap(TraceGap::Kind kind, int at, MetaDataId connector = sourceMetaDataId,
                const ChannelConfig *other = nullptr)
    {
        m_trace.gaps.push_back({kind, at, connector, other ? other->name : QString()});
    }

    // A channel that is removed and imported again reuses its message IDs.
    static bool canHaveSent(const TracedMessage &sender, const TracedMessage &target)
    {
        return sender.summary.receivedDate <= target.summary.receivedDate;
    }

    // A resent copy has come the same way as its original.
    Result<void> inheritOrigin(TracedMessage &copy)
    {
        const auto channel = m_repository.find(copy.channelId);
        MessageSummary earlier = copy.summary;
        while (channel && !earlier.origin && earlier.originalId
               && *earlier.originalId < earlier.messageId) {
            ASSIGN_OR_RETURN(const auto found, findById(*channel, *earlier.originalId));
            if (found.empty())
                break;
            earlier = found.front().summary;
        }
        copy.summary.origin = earlier.origin;
        return {};
    }

    Result<void> addSenders()
    {
        std::vector<TracedMessage> &messages = m_trace.messages;
        for (;;) {
            RETURN_IF_ERROR(inheritOrigin(messages.back()));
            const std::optional<MessageOrigin> origin = messages.back().summary.origin;
            if (!origin)
                break;
            const auto channel = m_repository.find(origin->channelId);
            const auto found = channel ? findById(*channel, origin->messageId)
                                       : Result(std::vector<TracedMessage>());
            if (!found)
                return found.error();
            const bool exists = !found->empty() && canHaveSent(found->front(), messages.back())
                && !isKnown(found->front());
            if (exists && messages.size() < MessageTrace::maxMessages) {
                add(found->front(), -1);
                continue;
            }
            using enum TraceGap::Kind;
            addGap(exists                       ? TooMany
                       : origin->messageId == 0 ? SenderNotStored
                                                : SenderRemoved,
                   0, sourceMetaDataId, channel.get());
            break;
        }

        std::ranges::reverse(messages);
        for (size_t at = 0; at < messages.size(); ++at)
            messages[at].sender = int(at) - 1;
        m_trace.requested = int(messages.size()) - 1;
        return {};
    }

    Result<void> addTargets(int at)
    {
        const TracedMessage sender = m_trace.messages[size_t(at)];
        MessageQuery routed;
        routed.routedFrom = MessageOrigin{sender.channelId, sender.summary.messageId};
        std::set<MetaDataId> followed;
        bool isCut = false;
        for (const auto &channel : m_repository.all()) {
            ASSIGN_OR_RETURN(auto targets, find(*channel, routed));
            std::erase_if(targets, [&sender](const TracedMessage &target) {
                return !canHaveSent(sender, target);
            });
            if (std::ssize(targets) > maxTargetsPerChannel) {
                targets.erase(targets.begin());
                isCut = true;
            }
            for (TracedMessage &target : targets) {
                followed.insert(target.summary.origin->metaDataId);
                if (isKnown(target))
                    continue;
                if (m_trace.messages.size() < MessageTrace::maxMessages)
                    add(std::move(target), at);
                else
                    isCut = true;
            }
        }

        if (isCut)
            addGap(TraceGap::Kind::TooMany, at);
        else if (const auto channel = m_repository.find(sender.channelId))
            addMissingTargets(at, *channel, followed);
        return {};
    }

    // Only the target records a link, so a missing one shows only in the sender's settings.
    void addMissingTargets(int at, const ChannelConfig &channel,
                           const std::set<MetaDataId> &followed)
    {
        for (const ConnectorSummary &connector : m_trace.messages[size_t(at)].summary.connectors) {
            const ConnectorConfig *config = channel.connector(connector.metaDataId);
            const auto handover = config ? authoring::handoverKindOf(*config) : std::nullopt;
            if (handover
                && (connector.metaDataId == sourceMetaDataId
                    || connector.status == MessageStatus::Sent)) {
                const bool isAs4 = handover == authoring::Handover::Kind::As4Transfer;
                addGap(isAs4 ? TraceGap::Kind::As4 : TraceGap::Kind::Broker, at,
                       connector.metaDataId);
            }

            const ConnectorType *type = config
                ? m_connectors.find(config->transportName, ConnectorMode::Destination)
                : nullptr;
            if (connector.status != MessageStatus::Sent || followed.contains(connector.metaDataId)
                || !type || !type->externalResources)
                continue;
            for (const ExternalResource &resource : type->externalResources(config->properties)) {
                if (resource.kind != ExternalResource::Kind::SendsTo)
                    continue;
                const auto target = m_repository.find(resource.target);
                addGap(target && target->storageMode == StorageMode::Disabled
                           ? TraceGap::Kind::TargetNotStored
                           : TraceGap::Kind::TargetMissing,
                       at, connector.metaDataId, target.get());
            }
        }

        if (m_checkedForRouter.insert(channel.id).second && mentionsRouter(channel.document))
            addGap(TraceGap::Kind::ScriptTargets, at);
    }

    const ChannelRepository &m_repository;
    const ConnectorRegistry &m_connectors;
    MessageReader &m_reader;
    MessageTrace m_trace;
    std::set<std::pair<ChannelId, MessageId>> m_known;
    std::set<ChannelId> m_checkedForRouter;
};

} // namespace

Result<MessageTrace> MessageTracer::trace(const ChannelId &id, MessageId messageId) const
{
    const auto channel = m_repository.find(id);
    if (!channel)
        return noSuchChannel(id);
    // With a reader of its own, a trace does not wait behind a long search.
    const std::unique_ptr<MessageReader> reader = m_store.openReader();
    return TraceWalk(m_repository, m_connectors, *reader).run(*channel, messageId);
}

} // namespace millrace
