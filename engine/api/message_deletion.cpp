// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/api/message_deletion.h"

#include "engine/api/message_service.h"
#include "engine/base/actor.h"
#include "engine/base/when_ready.h"

#include <memory>

namespace millrace {

namespace {

template<typename T>
bool isAmong(T value, const std::vector<T> &values)
{
    return std::ranges::find(values, value) != values.end();
}

bool connectorMatches(const MessageQuery &query, const ConnectorSummary &connector)
{
    const qint64 attempts = connector.sendAttempts;
    return (query.connectors.empty() || isAmong(connector.metaDataId, query.connectors))
        && (query.statuses.empty() || isAmong(connector.status, query.statuses))
        && (!query.hasError.value_or(false) || connector.errorCode != 0)
        && (query.causes.isEmpty() || query.causes.contains(connector.cause))
        && attempts >= query.attempts.from.value_or(attempts)
        && attempts <= query.attempts.to.value_or(attempts);
}

bool selectsRows(const MessageQuery &query)
{
    return !query.statuses.empty() || !query.attempts.isEmpty() || query.hasError.value_or(false)
        || !query.causes.isEmpty();
}

bool awaitsDelivery(const ConnectorSummary &connector)
{
    using enum MessageStatus;
    return connector.status == Received || connector.status == Queued || connector.status == Pending
        || (connector.status == Transformed && connector.metaDataId != sourceMetaDataId);
}

// Pages through the undelivered messages, which have indexes and are usually far fewer than the
// selected ones: first the queued, then the unprocessed.
class UndeliveredCounter : public std::enable_shared_from_this<UndeliveredCounter>
{
public:
    UndeliveredCounter(MessageService &service, DeleteRequest request,
                       UnprocessedMessages unprocessed, QObject *context,
                       std::function<void(const Result<ConnectorCounts> &)> done)
        : m_service(service), m_request(std::move(request)), m_unprocessed(unprocessed),
          m_context(context), m_done(std::move(done))
    {}

    void start()
    {
        const auto &[query, ids] = m_request.messages;
        if (ids && ids->empty())
            return m_done(m_counts);
        m_undelivered.channelId = query.channelId;
        m_undelivered.ids = ids.value_or(query.ids);
        m_undelivered.statuses = {MessageStatus::Queued, MessageStatus::Pending};
        m_undelivered.isProcessed = true;
        m_undelivered.limit = 2000;
        find(m_undelivered, &UndeliveredCounter::select);
    }

private:
    void find(const MessageQuery &query, void (UndeliveredCounter::*next)(const MessagePage &))
    {
        const ActorScope scope(m_actor);
        const auto self = shared_from_this();
        whenReady(
            m_context, m_service.findMessages(query),
            [self, next](const Result<MessagePage> &page) {
                if (page)
                    std::invoke(next, *self, *page);
                else
                    self->m_done(page.error());
            },
            [self] { self->m_done(Error{ErrorCode::Stopped, u"The search was canceled"_s}); });
    }

    void select(const MessagePage &undelivered)
    {
        m_undelivered.before.reset();
        if (undelivered.more)
            m_undelivered.before = undelivered.messages.back().messageId;
        if (m_request.messages.ids || undelivered.messages.empty())
            return check(undelivered);
        MessageQuery query = m_request.messages.query;
        query.limit = m_undelivered.limit;
        query.ids.clear();
        for (const MessageSummary &message : undelivered.messages)
            query.ids.push_back(message.messageId);
        find(query, &UndeliveredCounter::check);
    }

    void check(const MessagePage &selected)
    {
        m_selected = selected.messages;
        m_deleted.clear();
        for (const MessageSummary &message : m_selected) {
            for (const MetaDataId connector : deletionCandidates(m_request, message)) {
                if (deletionDependsOnContent(m_request))
                    m_unchecked[connector].push_back(message.messageId);
                else
                    m_deleted[message.messageId].push_back(connector);
            }
        }
        checkNext();
    }

    void checkNext()
    {
        if (m_unchecked.empty())
            return count();
        const auto &[connector, candidates] = *m_unchecked.begin();
        find(deletionQuery(m_request, connector, candidates), &UndeliveredCounter::takeChecked);
    }

    void takeChecked(const MessagePage &matches)
    {
        for (const MessageSummary &message : matches.messages)
            m_deleted[message.messageId].push_back(m_unchecked.begin()->first);
        m_unchecked.erase(m_unchecked.begin());
        checkNext();
    }

    void count()
    {
        for (const MessageSummary &message : m_selected) {
            const std::vector<MetaDataId> &deleted = m_deleted[message.messageId];
            for (const ConnectorSummary &connector : message.connectors) {
                if (awaitsDelivery(connector)
                    && (isAmong(sourceMetaDataId, deleted)
                        || isAmong(connector.metaDataId, deleted)))
                    ++m_counts[connector.metaDataId];
            }
        }
        if (!m_undelivered.before) {
            if (m_unprocessed == UnprocessedMessages::Kept || m_undelivered.isProcessed == false)
                return m_done(m_counts);
            m_undelivered.statuses.clear();
            m_undelivered.isProcessed = false;
        }
        find(m_undelivered, &UndeliveredCounter::select);
    }

    MessageService &m_service;
    const DeleteRequest m_request;
    const UnprocessedMessages m_unprocessed;
    QObject *const m_context;
    const std::function<void(const Result<ConnectorCounts> &)> m_done;
    const Actor m_actor = Actor::current();
    MessageQuery m_undelivered; // Finds the next page.
    std::vector<MessageSummary> m_selected; // Those of the page that the request selects.
    std::map<MetaDataId, std::vector<MessageId>> m_unchecked; // Candidates that content may spare.
    std::map<MessageId, std::vector<MetaDataId>> m_deleted;
    ConnectorCounts m_counts;
};

} // namespace

DeletionExtent deletionExtent(const DeleteRequest &request)
{
    using enum DeletionExtent;
    if (request.connectors)
        return isAmong(sourceMetaDataId, *request.connectors) ? Messages : Destinations;
    const MessageQuery &query = request.messages.query;
    if (request.messages.ids || query.connectors == std::vector{sourceMetaDataId})
        return Messages;
    if (!query.connectors.empty() && !isAmong(sourceMetaDataId, query.connectors))
        return Destinations;
    return selectsRows(query) || deletionDependsOnContent(request) ? Matches : Messages;
}

std::vector<MetaDataId> deletionCandidates(const DeleteRequest &request,
                                           const MessageSummary &message)
{
    std::vector<MetaDataId> candidates;
    for (const ConnectorSummary &connector : message.connectors) {
        if (request.connectors
                ? isAmong(connector.metaDataId, *request.connectors)
                : request.messages.ids || connectorMatches(request.messages.query, connector))
            candidates.push_back(connector.metaDataId);
    }
    return candidates;
}

bool deletionDependsOnContent(const DeleteRequest &request)
{
    const MessageQuery &query = request.messages.query;
    // By itself, `a or b` takes whole messages, because nobody could tell which connectors it is
    // about. But it never makes a search delete more than the search would without it.
    const bool narrowsByAlternatives = !query.alternatives.empty()
        && (selectsRows(query) || !query.connectors.empty());
    return !request.connectors && !request.messages.ids && query.connectors.size() != 1
        && (!query.contents.empty() || !query.columns.empty() || query.asksForWarnings()
            || narrowsByAlternatives);
}

MessageQuery deletionQuery(const DeleteRequest &request, MetaDataId connector,
                           const std::vector<MessageId> &candidates)
{
    MessageQuery query = request.messages.query;
    query.ids = candidates;
    query.since = std::ranges::min(candidates);
    query.before = std::ranges::max(candidates) + 1;
    query.limit = int(candidates.size());
    // What the source received also counts for its destinations.
    query.connectors = {connector};
    if (deletionExtent(request) == DeletionExtent::Matches)
        query.connectors.push_back(sourceMetaDataId);
    return query;
}

void countUndeliveredDeletions(MessageService &service, const DeleteRequest &request,
                               UnprocessedMessages unprocessed, QObject *context,
                               std::function<void(const Result<ConnectorCounts> &)> done)
{
    std::make_shared<UndeliveredCounter>(service, request, unprocessed, context, std::move(done))
        ->start();
}

} // namespace millrace
