// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel_tests/history_tally.h"

#include "engine/model/imported_message.h"

#include "engine/channel_tests/message_results.h"

namespace millrace {

namespace {

void removeResults(ConnectorMessage &message)
{
    message.encoded.reset();
    message.sent.reset();
    message.channelMap.clear();
    message.response.reset();
    message.processedResponse.reset();
}

// Removes from both messages what cannot be compared, and the Sent content if it is equal, because
// taking that apart is the slowest step.
void alignWithStored(ConnectorMessage &stored, ConnectorMessage &rerun)
{
    if (!stored.response)
        rerun.response.reset();
    if (!stored.processedResponse)
        rerun.processedResponse.reset();
    const bool isWaiting = stored.status == MessageStatus::Queued;
    if (isWaiting && !stored.encoded) { // Its filter and transformer have yet to run.
        removeResults(stored);
        removeResults(rerun);
    }
    if (isWaiting && (!stored.encoded || rerun.status == MessageStatus::Sent)) {
        rerun.status = stored.status;
        rerun.processingError = stored.processingError;
        rerun.channelMap = stored.channelMap; // Its response transformer has not run.
    }
    if (stored.sent && rerun.sent && stored.sent->data == rerun.sent->data) {
        stored.sent.reset();
        rerun.sent.reset();
    }
}

TestDifference shortened(TestDifference difference)
{
    constexpr qsizetype longestExample = 10'000;
    for (std::optional<QString> *value : {&difference.expected, &difference.actual}) {
        if (*value && (*value)->size() > longestExample)
            *value = (*value)->left(longestExample) + u'…';
    }
    return difference;
}

} // namespace

TimeSpan processingSpan(const Message &message)
{
    const Timestamp received = message.connectorMessages.front().receivedDate;
    TimeSpan span{received, received};
    for (const ConnectorMessage &connector : message.connectorMessages)
        span.to = std::max({span.to, connector.receivedDate, connector.responseDate});
    return span;
}

QString groupName(const TestDifference &difference)
{
    static const QRegularExpression index(uR"(\[\d+\])"_s);
    const bool isMessage = difference.part.endsWith(u"/encoded")
        || difference.part.endsWith(u"/sent");
    const bool isNamed = !difference.field.isEmpty() && !difference.field.startsWith(u"line ");
    return (isMessage && isNamed ? QString(difference.field) : difference.path())
        .replace(index, u"[*]"_s);
}

HistoryTally::HistoryTally(const ChannelConfig &channel, const QStringList &ignored,
                           ChannelVersion version)
    : m_channel(channel), m_rules(ignored), m_version(version)
{}

// A message does not say in which mode it was stored.
bool HistoryTally::hasResults(const ConnectorMessage &source) const
{
    if (source.sourceMap.contains(deidentifiedKey))
        return false;
    if (source.status == MessageStatus::Transformed)
        return source.encoded.has_value();
    return !source.channelMap.isEmpty()
        || StorageSettings::forMode(m_channel.storageMode).storeMaps;
}

void HistoryTally::compare(Message stored, Message rerun, const TimeSpan &span)
{
    const bool isComplete = hasResults(stored.connectorMessages.front());
    bool isPartial = !isComplete;
    for (ConnectorMessage &is : rerun.connectorMessages) {
        const auto was = std::ranges::find(stored.connectorMessages, is.metaDataId,
                                           &ConnectorMessage::metaDataId);
        if (was == stored.connectorMessages.end())
            continue;
        const bool wasRemoved = m_channel.removeContentOnCompletion && !was->isSource()
            && was->status == MessageStatus::Filtered;
        if (!isComplete || wasRemoved) {
            removeResults(*was);
            removeResults(is);
        }
        if (stored.importId) {
            noteRepeatedFailure(*was, is);
            alignWithImported(*was, is);
            isPartial = isPartial || (was->status == MessageStatus::Queued && !was->encoded);
        }
        alignWithStored(*was, is);
    }

    const ResultScope scope{{u"channelMap"_s}, ResultScope::Settings::All};
    std::vector<TestDifference> differences = compareResults(resultsOf(stored, m_channel, scope),
                                                             resultsOf(rerun, m_channel, scope),
                                                             m_channel, m_rules);
    removeConsequences(differences);
    const TimeSpan storedSpan = processingSpan(stored);
    const auto differsByTime = stored.importId ? differsByRunInAnyZone : differsByRun;
    const QMap<QString, Explanation> explanations = stored.importId
        ? explainDifferences(differences, m_channel, m_version)
        : QMap<QString, Explanation>();
    bool isDeliberate = false;
    for (TestDifference &difference : differences) {
        if (!difference.isIgnored && difference.expected && difference.actual)
            difference.isIgnored = differsByTime(*difference.expected, storedSpan,
                                                 *difference.actual, span);
        if (const auto explanation = explanations.find(difference.path());
            explanation != explanations.end() && !difference.isIgnored) {
            difference.isIgnored = true;
            isDeliberate = isDeliberate || explanation->kind == Explanation::Kind::Deliberate;
            isPartial = isPartial || explanation->kind == Explanation::Kind::NotComparable;
        }
    }
    m_report.statusesOnly += isPartial ? 1 : 0;
    m_report.deliberate += isDeliberate
        && std::ranges::all_of(differences, &TestDifference::isIgnored);
    count(stored.messageId, differences, explanations);
}

void HistoryTally::noteRepeatedFailure(const ConnectorMessage &imported,
                                       const ConnectorMessage &rerun)
{
    const SourceLocation location = rerun.errorLocations.value(ErrorKind::Processing);
    if (imported.processingError.isEmpty() || location.line == 0)
        return;
    std::vector<RepeatedFailure> &all = m_report.failures;
    auto same = std::ranges::find_if(all, [&](const RepeatedFailure &failure) {
        return failure.connector == rerun.metaDataId && failure.location == location;
    });
    if (same == all.end())
        same = all.insert(same, {rerun.metaDataId, location, 0, imported.messageId});
    ++same->count;
}

void HistoryTally::addRefused(MessageId messageId, const QString &error)
{
    count(messageId, {{u"refused"_s, {}, {}, error}});
}

void HistoryTally::count(MessageId messageId, const std::vector<TestDifference> &differences,
                         const QMap<QString, Explanation> &explanations)
{
    constexpr size_t maxGroups = 1000; // The names of JSON members can be data.
    ++m_report.checked;
    m_report.changed += std::ranges::all_of(differences, &TestDifference::isIgnored) ? 0 : 1;
    for (const TestDifference &difference : differences) {
        QString name = groupName(difference);
        // The first occurrence of a field has no index.
        std::pair key(QString(name).remove(u"[*]"_s), difference.isIgnored);
        if (m_groups.size() >= maxGroups && !m_groups.contains(key))
            name = key.first = difference.part.section(u'/', 0, 1);
        Group &group = m_groups[key];
        HistoryDifference &found = group.difference;
        found.isIgnored = difference.isIgnored;
        if (explanations.contains(difference.path()))
            found.explanation = explanations[difference.path()].text;
        if (name.size() > found.field.size())
            found.field = name;
        if (!found.parts.contains(difference.part) && size_t(found.parts.size()) < maxGroups)
            found.parts += difference.part;
        if (std::exchange(group.lastMessage, messageId) == messageId)
            continue;
        ++found.count;
        if (found.examples.size() < HistoryDifference::maxExamples)
            found.examples.push_back({messageId, shortened(difference)});
    }
}

void HistoryTally::addUnchecked(MessageId messageId, UncheckedMessages::Reason reason,
                                const QString &detail)
{
    std::vector<UncheckedMessages> &all = m_report.unchecked;
    auto same = std::ranges::find(all, reason, &UncheckedMessages::reason);
    if (same == all.end())
        same = all.insert(same, {reason, 0, {}, detail});
    ++same->count;
    if (same->examples.size() < HistoryDifference::maxExamples)
        same->examples.push_back(messageId);
}

HistoryCheckReport HistoryTally::report() const
{
    HistoryCheckReport report = m_report;
    for (const auto &[key, group] : m_groups)
        report.differences.push_back(group.difference);
    std::ranges::stable_sort(report.differences, {}, [](const HistoryDifference &difference) {
        return std::pair(difference.isIgnored, -difference.count);
    });
    return report;
}

} // namespace millrace
