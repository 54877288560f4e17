// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/runtime/jobs/message_audit.h"

#include "engine/base/literals.h"
#include "engine/workspace/event_log.h"

#include <QHash>
#include <QStringList>

#include <algorithm>
#include <limits>
#include <ranges>

namespace millrace {

namespace {

constexpr std::chrono::minutes auditRepeatInterval{10};
constexpr qsizetype maxIdRanges = 1000;

size_t searchHash(const MessageQuery &query)
{
    size_t hash = qHash(searchCriteria(query));
    for (const ContentCondition &condition : query.contents)
        hash = qHashMulti(hash, condition.text, condition.field);
    for (const ColumnCondition &condition : query.columns)
        hash = qHashMulti(hash, condition.value.toText());
    for (const MessageQuery &part : query.alternatives | std::views::join)
        hash = qHashMulti(hash, searchHash(part));
    return hash;
}

} // namespace

QString messageIdRanges(std::vector<MessageId> ids)
{
    std::sort(ids.begin(), ids.end());
    QStringList ranges;
    size_t at = 0;
    for (; at < ids.size() && ranges.size() < maxIdRanges; ++at) {
        const MessageId first = ids[at];
        while (at + 1 < ids.size() && ids[at + 1] - 1 == ids[at])
            ++at;
        ranges += first == ids[at] ? QString::number(first) : u"%1-%2"_s.arg(first).arg(ids[at]);
    }
    if (at < ids.size())
        ranges += u"..."_s;
    return ranges.join(u',');
}

QString searchCriteria(const MessageQuery &query)
{
    QStringList names;
    for (const MessageStatus status : query.statuses)
        names += u"status "_s + statusName(status);
    for (const MessageStatus status : query.withoutStatuses)
        names += u"not status "_s + statusName(status);
    for (const MetaDataId connector : query.connectors)
        names += u"connector %1"_s.arg(connector);
    for (const ColumnCondition &condition : query.columns)
        names += u"column "_s + condition.column;
    const std::pair<bool, const char *> others[] = {
        {!query.contents.empty(), "content"},
        {query.receivedFrom || query.receivedBefore, "date"},
        {!query.attempts.isEmpty(), "send attempts"},
        {!query.revision.isEmpty(), "revision"},
        {!query.originalId.isEmpty(), "original ID"},
        {!query.importId.isEmpty(), "import ID"},
        {query.hasError.has_value(), "error"},
        {!query.outcomes.empty(), "outcome"},
        {!query.causes.isEmpty() || !query.withoutCauses.isEmpty(), "cause"},
        {query.hasFailure.has_value(), "failure"},
        {query.hasWaiting.has_value(), "waiting"},
        {query.hasRepair.has_value(), "repair"},
        {!query.delay.isEmpty(), "delay"},
        {query.hasWarning.has_value(), "warning"},
        {query.hasResolvedWarning.has_value(), "resolved warning"},
        {!query.warningCauses.isEmpty() || !query.withoutWarningCauses.isEmpty(), "warning cause"},
        {query.hasAttachment.has_value(), "attachment"},
        {query.isProcessed.has_value(), "processed"},
    };

    for (const auto &[isUsed, name] : others) {
        if (isUsed)
            names += QString::fromLatin1(name);
    }
    for (const MessageQuery &part : query.alternatives | std::views::join)
        names += searchCriteria(part);
    for (const MessageQuery &part : query.excluded)
        names += searchCriteria(part);
    names.removeAll(QString());
    names.removeDuplicates();
    return names.join(u", "_s);
}

void MessageAudit::viewed(const Actor &actor, const ChannelId &channel,
                          const std::vector<MessageId> &ids)
{
    View &last = m_views[Key(actor.userId, channel)];
    if (ids.empty() || (Clock::now() < last.expiry && std::ranges::includes(last.ids, ids)))
        return;
    last = {Clock::now() + auditRepeatInterval, ids};
    record(u"View messages"_s, actor, channel, ids);
}

void MessageAudit::viewedAttachment(const Actor &actor, const ChannelId &channel, MessageId message,
                                    const QString &attachmentId)
{
    record(u"View attachment"_s, actor, channel, {message}, {{u"attachmentId"_s, attachmentId}});
}

void MessageAudit::searched(const Actor &actor, const MessageQuery &query, const MessagePage &page)
{
    std::vector<MessageId> ids;
    for (const MessageSummary &message : page.messages)
        ids.push_back(message.messageId);
    // A search of all channels would otherwise leave an event for each one.
    if (ids.empty() && query.maxMillis > 0)
        return;
    const MessageId oldest = ids.empty() ? std::numeric_limits<MessageId>::max() : ids.back();
    const size_t hash = searchHash(query);
    Search &last = m_searches[Key(actor.userId, query.channelId)];
    // The UI refreshes the rows that it has found by their IDs. With a text to look for, a list of
    // IDs is a search like any other.
    const bool isRefresh = !query.ids.empty() && query.contents.empty() && query.columns.empty();
    const bool isSame = hash == last.hash || isRefresh;
    if (isSame && oldest >= last.oldest && Clock::now() < last.expiry)
        return;
    last = {Clock::now() + auditRepeatInterval, hash, oldest};
    record(u"Search messages"_s, actor, query.channelId, ids,
           {{u"criteria"_s, searchCriteria(query)}});
}

void MessageAudit::record(const QString &name, const Actor &actor, const ChannelId &channel,
                          const std::vector<MessageId> &ids, QMap<QString, QString> attributes)
{
    attributes.insert(u"channelId"_s, channel);
    attributes.insert(u"messageIds"_s, messageIdRanges(ids));
    attributes.insert(u"count"_s, QString::number(ids.size()));
    m_events.publish(auditEvent(name, {}, attributes, actor));
}

} // namespace millrace
