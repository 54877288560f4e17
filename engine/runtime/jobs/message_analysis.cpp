// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/runtime/jobs/message_analysis.h"

#include "engine/model/errors/error_text.h"
#include "engine/model/errors/warning_state.h"
#include "engine/model/matching/people_counter.h"
#include "engine/runtime/jobs/field_comparison.h"
#include "engine/runtime/jobs/field_counter.h"
#include "engine/runtime/jobs/message_audit.h"
#include "engine/store/message_cursor.h"
#include "engine/store/search/patient_identity.h"

#include <QDateTime>

#include <map>
#include <set>

namespace millrace {

namespace {

void annotateSearch(const std::vector<MessageQuery> &queries, const JobControl &control)
{
    QStringList ids;
    for (const MessageQuery &query : queries)
        ids += query.channelId;
    control.annotate(ids.size() == 1 ? u"channelId"_s : u"channelIds"_s, ids.join(u','));
    if (!queries.empty())
        control.annotate(u"criteria"_s, searchCriteria(queries.front()));
}

// Calls `visit` with each match, newest first, until it returns false or `proceed` does.
Result<void> forEachMatch(MessageReader &reader, MessageQuery query,
                          const std::function<bool()> &proceed,
                          const std::function<bool(const MessageSummary &)> &visit)
{
    query.limit = 500;
    query.maxMillis = 200;
    while (proceed()) {
        const Result<MessagePage> page = reader.find(query);
        if (!page && page.error().code == ErrorCode::NotFound)
            return {};
        RETURN_IF_ERROR(page);
        if (!std::ranges::all_of(page->messages, visit) || (!page->more && page->stoppedAt == 0))
            return {};
        query.before = page->more ? page->messages.back().messageId : page->stoppedAt;
    }
    return Error{ErrorCode::Stopped, JobControl::reason()};
}

struct CountedMessage
{
    Timestamp receivedDate = 0;
    const ChannelId *channelId = nullptr;
    MessageId id = 0;
    bool hasError = false;
    MessageId originalId = 0;
};

// Divides the time into intervals that begin on the clock's round times.
std::vector<VolumeInterval> volumeOf(const std::vector<CountedMessage> &newestFirst)
{
    constexpr qint64 maxIntervals = 60;
    constexpr qint64 minute = 60'000, hour = 60 * minute, day = 24 * hour;
    if (newestFirst.empty())
        return {};

    const Timestamp first = newestFirst.back().receivedDate;
    const Timestamp last = newestFirst.front().receivedDate;
    qint64 length = ((last - first) / maxIntervals / day + 1) * day;
    for (const qint64 shorter :
         {6 * hour, hour, 15 * minute, 5 * minute, minute, minute / 6, minute / 60}) {
        if ((last - first) / shorter < maxIntervals)
            length = shorter;
    }

    const qint64 offset = QDateTime::fromMSecsSinceEpoch(first).offsetFromUtc() * 1000LL;
    const Timestamp start = first - ((first + offset) % length + length) % length;
    std::vector<VolumeInterval> volume;
    for (Timestamp at = start; at <= last; at += length)
        volume.push_back({at, at + length});
    for (const CountedMessage &message : newestFirst) {
        VolumeInterval &interval = volume[size_t((message.receivedDate - start) / length)];
        ++interval.messages;
        interval.errors += message.hasError ? 1 : 0;
    }
    return volume;
}

// Returns the newest `count` matches of all queries, newest first. A resent copy is left out if its
// original is among them.
Result<std::vector<CountedMessage>> newestMatches(MessageReader &reader,
                                                  const std::vector<MessageQuery> &queries,
                                                  size_t count, const JobControl &control)
{
    std::vector<CountedMessage> found;
    for (const MessageQuery &query : queries) {
        const Timestamp oldest = found.size() == count ? found.back().receivedDate : 0;
        size_t added = 0;
        std::map<MessageId, size_t> copies; // By their original, which comes after them.
        std::set<MessageId> originals;
        const auto add = [&](const MessageSummary &message) {
            const bool hasError = std::ranges::count(message.connectors, MessageStatus::Error,
                                                     &ConnectorSummary::status)
                > 0;
            found.push_back({message.receivedDate, &query.channelId, message.messageId, hasError,
                             message.originalId.value_or(0)});
            if (const auto own = copies.find(message.messageId); own != copies.end()) {
                added -= own->second;
                originals.insert(message.messageId);
            }
            if (message.originalId && *message.originalId < message.messageId)
                ++copies[*message.originalId];
            return ++added < count && message.receivedDate >= oldest;
        };
        RETURN_IF_ERROR(forEachMatch(reader, query, [&] { return control.checkpoint(0, 0); }, add));
        std::erase_if(found, [&](const CountedMessage &message) {
            return message.channelId == &query.channelId && originals.contains(message.originalId);
        });
        std::ranges::stable_sort(found, std::greater(), &CountedMessage::receivedDate);
        found.resize(std::min(found.size(), count));
    }
    return found;
}

// Calls `visit` with the Raw content of each of `ids`, or with null if it cannot be read. Between
// pages, `proceed` is told how many more are done.
Result<void> forEachRaw(MessageReader &reader, const ChannelId &channelId,
                        std::span<const MessageId> ids, const std::function<bool(qint64)> &proceed,
                        const std::function<void(const Content *)> &visit)
{
    MessageCursor messages(reader, channelId, ids, MessageCursor::Parts::only({ContentType::Raw}));
    for (qint64 done = 0; !messages.atEnd();) {
        ASSIGN_OR_RETURN(const std::optional<Message> message, messages.nextIfReadable());
        const ConnectorMessage *source = message && !message->connectorMessages.empty()
            ? &message->connectorMessages.front()
            : nullptr;
        visit(source && source->raw ? &*source->raw : nullptr);
        ++done;
        if (messages.atEndOfPage() && !proceed(std::exchange(done, 0)))
            return Error{ErrorCode::Stopped, JobControl::reason()};
    }
    return {};
}

// Adds the Raw content of `messages` to `counter`, and returns how many it could not read.
Result<qint64> countContents(MessageReader &reader, const std::vector<CountedMessage> &messages,
                             FieldCounter &counter, const std::function<bool(qint64)> &proceed)
{
    std::map<ChannelId, std::vector<MessageId>> byChannel;
    for (const CountedMessage &message : messages)
        byChannel[*message.channelId].push_back(message.id);

    qint64 unreadable = 0;
    const auto count = [&](const Content *raw) {
        if (!raw || !counter.add(raw->data))
            ++unreadable;
    };
    for (const auto &[channelId, ids] : byChannel)
        RETURN_IF_ERROR(forEachRaw(reader, channelId, ids, proceed, count));
    return unreadable;
}

struct CountedGroup : ErrorGroup
{
    QSet<size_t> reasons = {}; // Their hashes.
};
using GroupsByCause = std::map<QString, CountedGroup>;

// The newest message of each cause describes its group.
CountedGroup &countInGroup(GroupsByCause &groups, const ChannelId &channel, MessageId message,
                           const ConnectorSummary &connector)
{
    const Timestamp time = connector.receivedDate;
    const ErrorGroup first{.channelId = channel,
                           .cause = connector.cause,
                           .metaDataId = connector.metaDataId,
                           .connectorName = connector.connectorName,
                           .location = connector.errorLocation,
                           .example = connector.error,
                           .newestId = message,
                           .first = time};

    CountedGroup &group = groups.try_emplace(connector.cause, CountedGroup{first}).first->second;
    ++group.count;
    if (message > group.newestId) {
        group.newestId = message;
        group.example = connector.error;
    }
    group.first = std::min(group.first, time);
    group.last = std::max(group.last, time);
    return group;
}

ErrorGroup &countError(GroupsByCause &groups, const ChannelId &channel, MessageId message,
                       const ConnectorSummary &connector)
{
    CountedGroup &group = countInGroup(groups, channel, message, connector);
    group.reasons.insert(qHash(errorReason(connector.error)));
    group.texts = group.reasons.size();
    return group;
}

Result<void> addEndedGroups(MessageReader &reader, MessageQuery query,
                            const std::function<bool()> &proceed, GroupsByCause &groups)
{
    query.wasRetried = true;
    return forEachMatch(reader, query, proceed, [&](const MessageSummary &message) {
        for (const ConnectorSummary &ended : endedErrorsOf(message, query)) {
            ErrorGroup &group = countError(groups, query.channelId, message.messageId, ended);
            group.hasEnded = true;
            group.last = std::max(group.last, ended.sendDate);
        }
        return true;
    });
}

Result<void> addErrorGroups(MessageReader &reader, MessageQuery query,
                            const std::function<bool()> &proceed, GroupsByCause &groups)
{
    const bool isOnlyAboutWarnings = !query.warningCauses.isEmpty()
        || (query.asksForWarnings() && !query.asksForErrors());
    if (query.hasError == false || isOnlyAboutWarnings)
        return {};
    RETURN_IF_ERROR(addEndedGroups(reader, query, proceed, groups));

    const auto count = [&](const MessageSummary &message) {
        for (const ConnectorSummary &connector : errorsOf(message, query)) {
            ErrorGroup &group = countError(groups, query.channelId, message.messageId, connector);
            group.unresolved += isOpenFailure(connector);
        }
        return true;
    };

    // With these, hasError would have to apply to the same connector message.
    const bool selectsRows = !query.statuses.empty() || !query.attempts.isEmpty()
        || query.coversEarlierErrors();
    if (selectsRows || query.hasError == true)
        return forEachMatch(reader, query, proceed, count);

    // An index finds the messages with an error text, and another those that failed without one.
    query.hasError = true;
    RETURN_IF_ERROR(forEachMatch(reader, query, proceed, count));
    query.hasError = false;
    query.statuses = {MessageStatus::Error};
    return forEachMatch(reader, query, proceed, count);
}

void countWarningsInGroups(GroupsByCause &groups, const MessageQuery &query, MessageId message,
                           const ConnectorSummary &connector)
{
    // Several warnings of one message can have the same cause.
    std::map<QString, Diagnostic> byCause;
    std::set<QString> open;
    for (const Diagnostic &warning : warningsOf(connector, query)) {
        const QString cause = warningCause(warning, connector.metaDataId);
        byCause.emplace(cause, warning.withoutConfidential());
        if (!findResolved(connector.resolvedWarnings, warning))
            open.insert(cause);
    }

    for (const auto &[cause, warning] : byCause) {
        const QStringList &wanted = query.warningCauses;
        if (!wanted.isEmpty() && !hasWarningCause(wanted, warning, connector.metaDataId))
            continue;

        ErrorGroup &group = countInGroup(groups, query.channelId, message,
                                         {.metaDataId = connector.metaDataId,
                                          .connectorName = connector.connectorName,
                                          .receivedDate = connector.receivedDate,
                                          .error = warning.text(),
                                          .cause = cause});
        group.warning = warning;
        group.unresolved += open.contains(cause);
    }
}

Result<void> addWarningGroups(MessageReader &reader, MessageQuery query,
                              const std::function<bool()> &proceed, GroupsByCause &groups)
{
    if (!query.asksForWarnings()) {
        if (query.hasWarning == false || query.asksForErrors())
            return {};
        query.hasWarning = true; // No index finds the resolved ones.
    }

    return forEachMatch(reader, query, proceed, [&](const MessageSummary &message) {
        for (const ConnectorSummary &connector : message.connectors)
            countWarningsInGroups(groups, query, message.messageId, connector);
        return true;
    });
}

} // namespace

Result<std::vector<ErrorGroup>> groupErrors(MessageReader &reader,
                                            const std::vector<MessageQuery> &queries,
                                            const JobControl &control)
{
    annotateSearch(queries, control);
    std::vector<ErrorGroup> result;
    for (size_t at = 0; at < queries.size(); ++at) {
        GroupsByCause groups;
        const auto proceed = [&] { return control.checkpoint(qint64(at), std::ssize(queries)); };
        RETURN_IF_ERROR(addErrorGroups(reader, queries[at], proceed, groups));
        RETURN_IF_ERROR(addWarningGroups(reader, queries[at], proceed, groups));
        for (const auto &[cause, group] : groups)
            result.push_back(group);
    }

    std::ranges::stable_sort(result, std::greater(), [](const ErrorGroup &group) {
        const bool hasOpenFailures = group.unresolved > 0 && !group.warning;
        return std::tuple(hasOpenFailures, group.unresolved, group.count, group.last);
    });
    return result;
}

Result<FieldStatistics> countFields(MessageReader &reader, const FieldStatisticsRequest &request,
                                    const JobControl &control)
{
    annotateSearch(request.queries, control);
    if (!request.baseline.empty())
        control.annotate(u"baseline"_s, searchCriteria(request.baseline.front()));
    const auto limit = size_t(std::max(1, request.maxMessages));
    ASSIGN_OR_RETURN(std::vector<CountedMessage> messages,
                     newestMatches(reader, request.queries, limit + 1, control));
    ASSIGN_OR_RETURN(std::vector<CountedMessage> baseline,
                     newestMatches(reader, request.baseline, limit + 1, control));
    FieldStatistics statistics;
    statistics.hasMore = std::max(messages.size(), baseline.size()) > limit;
    messages.resize(std::min(messages.size(), limit));
    baseline.resize(std::min(baseline.size(), limit));
    statistics.messages = std::ssize(messages);
    statistics.baselineMessages = std::ssize(baseline);
    std::vector<CountedMessage> all;
    std::ranges::merge(messages, baseline, std::back_inserter(all), std::greater(),
                       &CountedMessage::receivedDate, &CountedMessage::receivedDate);
    statistics.volume = volumeOf(all);

    qint64 done = 0;
    const auto proceed = [&](qint64 more) {
        return control.checkpoint(done += more, std::ssize(all));
    };
    FieldCounter counter;
    ASSIGN_OR_RETURN(statistics.unreadable, countContents(reader, messages, counter, proceed));
    statistics.types = counter.statistics();
    if (statistics.types.size() > 1)
        statistics.allTypes = counter.statisticsOfAllTypes();
    if (!baseline.empty()) {
        FieldCounter other;
        ASSIGN_OR_RETURN(const qint64 unreadable, countContents(reader, baseline, other, proceed));
        statistics.unreadable += unreadable;
        statistics.changes = compareFields(other.statistics(FieldCounter::Detail::Complete),
                                           counter.statistics(FieldCounter::Detail::Complete));
    }
    control.setCount(std::ssize(all));
    return statistics;
}

Result<PeopleFound> findPeople(MessageReader &reader, const std::vector<MessageSelection> &messages,
                               const JobControl &control)
{
    std::vector<MessageQuery> queries;
    std::ranges::transform(messages, std::back_inserter(queries), &MessageSelection::query);
    annotateSearch(queries, control);

    PeopleCounter counter;
    const auto proceed = [&control](qint64 = 0) { return control.checkpoint(0, 0); };
    for (const MessageSelection &selection : messages) {
        std::vector<MessageId> ids = selection.ids.value_or(std::vector<MessageId>());
        if (!selection.ids) {
            RETURN_IF_ERROR(
                forEachMatch(reader, selection.query, proceed, [&ids](const MessageSummary &match) {
                    ids.push_back(match.messageId);
                    return true;
                }));
        }

        counter.lookFor(searchedPatients(selection.query));
        RETURN_IF_ERROR(forEachRaw(reader, selection.query.channelId, ids, proceed,
                                   [&counter](const Content *raw) {
                                       if (raw)
                                           counter.add(patientsIn(raw->data, raw->dataType));
                                   }));
    }

    // A search for a patient's results does not match the merge, but must still point to it.
    for (const MessageSelection &selection : messages) {
        MessageQuery ofPatient;
        ofPatient.channelId = selection.query.channelId;
        std::ranges::copy_if(selection.query.contents, std::back_inserter(ofPatient.contents),
                             [](const ContentCondition &condition) {
                                 return condition.kind == ContentCondition::Kind::Patient;
                             });
        if (selection.ids || !searchesPatient(ofPatient))
            continue;

        ofPatient.contents.push_back({u"MRG"_s, ContentCondition::Kind::Text, {ContentType::Raw}});
        std::vector<MessageId> ids;
        RETURN_IF_ERROR(
            forEachMatch(reader, ofPatient, proceed, [&ids](const MessageSummary &match) {
                ids.push_back(match.messageId);
                return true;
            }));
        RETURN_IF_ERROR(
            forEachRaw(reader, ofPatient.channelId, ids, proceed, [&counter](const Content *raw) {
                if (raw)
                    counter.addMerges(patientsIn(raw->data, raw->dataType));
            }));
    }
    return counter.result();
}

} // namespace millrace
