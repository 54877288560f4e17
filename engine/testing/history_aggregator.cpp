// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/testing/history_aggregator.h"

#include "engine/authoring/samples/case_runs.h"
#include "engine/model/config/property_tree.h"
#include "engine/model/errors/stack_frames.h"
#include "engine/model/message/imported_message.h"
#include "engine/model/message/run_record.h"
#include "engine/model/testing/outside_call.h"
#include "engine/testing/effect_count.h"
#include "engine/testing/imported_results.h"
#include "engine/testing/message_results.h"

#include <QDateTime>
#include <QRegularExpression>

#include <functional>

namespace millrace {

namespace {

constexpr qsizetype longestExample = 10'000;

// A value can be a whole document. Once it has been judged, only its start is needed.
void shortenValues(std::vector<TestDifference> &differences)
{
    for (TestDifference &difference : differences)
        difference = shortened(std::move(difference), longestExample);
}

bool isFailedDeployment(const TestDifference &difference)
{
    return difference.part == u"deploy/error" && !difference.isIgnored;
}

QByteArray textOf(const ChannelCode &code)
{
    const ChannelScripts &global = code.globalScripts;
    QByteArray text = writeProperties(code.channel.document)
        + QString(global.deploy + global.preprocessing + global.postprocessing).toUtf8();
    for (const CodeTemplate &each : codeTemplatesOf(code.libraries))
        text += each.code;
    return text;
}

// Returns whether the new result lacks a UUID that appears in the code or the input, such as a
// channel's ID. Unlike a UUID that each run generates, that is a real difference.
bool losesGivenUuid(const TestDifference &difference, const QByteArray &code,
                    const QByteArray &input = {})
{
    static const QRegularExpression uuid(
        uR"([[:xdigit:]]{8}(?:-[[:xdigit:]]{4}){3}-[[:xdigit:]]{12})"_s);
    for (const QRegularExpressionMatch &match : uuid.globalMatch(*difference.expected)) {
        const QByteArray text = match.captured().toLatin1();
        if (!difference.actual->contains(match.captured())
            && (code.contains(text) || input.contains(text)))
            return true;
    }
    return false;
}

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

// The storage mode is not recorded with a message, so this has to be inferred.
bool hasStoredResults(const ConnectorMessage &source, const ChannelConfig &channel)
{
    if (source.sourceMap.contains(deidentifiedKey))
        return false;
    if (source.status == MessageStatus::Transformed)
        return source.encoded.has_value();
    return !source.channelMap.isEmpty() || StorageSettings::forMode(channel.storageMode).storeMaps;
}

bool reachesDestination(const Message &message)
{
    return std::ranges::any_of(message.connectorMessages, [](const ConnectorMessage &row) {
        return !row.isSource() && row.status != MessageStatus::Filtered;
    });
}

// Returns whether an edit only fixes failures: the connectors that failed now pass the message on,
// and the output of the others is unchanged. Filtering the message does not count as a fix.
bool isPureRepair(const Message &before, const Message &after,
                  const std::vector<TestDifference> &differences)
{
    static const QStringList outputs{u"status"_s, u"encoded"_s, u"sent"_s, u"settings"_s};
    if (before.connectorMessages.front().status == MessageStatus::Error
        && !reachesDestination(after))
        return false;

    const std::set<MetaDataId> failed = failingConnectorsOf(before);
    QStringList sound;
    for (const ConnectorMessage &row : before.connectorMessages) {
        const ConnectorMessage *now = connectorAt(after, row.metaDataId);
        if (!failed.contains(row.metaDataId))
            sound += connectorPart(row.metaDataId);
        else if (!now || now->status == MessageStatus::Filtered)
            return false;
    }

    return std::ranges::none_of(differences, [&sound](const TestDifference &difference) {
        const QString owner = difference.part.section(u'/', 0, 0);
        const bool isOutput = outputs.contains(difference.part.section(u'/', 1, 1));
        const bool changesSoundOutput = sound.contains(owner) && isOutput;
        return !difference.isIgnored && (owner == u"deploy" || changesSoundOutput);
    });
}

// An edit moves lines, so only the number of places with a difference of this kind can be compared.
qsizetype countOfSameKind(const std::vector<OieDifference> &all, const OieDifference &kind)
{
    return std::ranges::count_if(all, [&kind](const OieDifference &each) {
        return each.diagnostic == kind.diagnostic
            && each.position.connector == kind.position.connector;
    });
}

bool avoidsOieDifference(const RunNotes &before, const RunNotes &after)
{
    return std::ranges::any_of(before.oieDifferences, [&](const OieDifference &kind) {
        return countOfSameKind(after.oieDifferences, kind)
            < countOfSameKind(before.oieDifferences, kind);
    });
}

// Returns whether the source's output differs although only destinations have made calls.
bool differsBeforeCalls(const std::vector<TestDifference> &differences, const RunNotes &notes)
{
    const auto isOfSource = [](const ListedCall &call) {
        return call.position.connector == sourceMetaDataId;
    };
    const auto isOutput = [](const TestDifference &each) {
        return !each.isIgnored && (each.part == u"source/encoded" || each.part == u"source/status");
    };
    return std::ranges::none_of(notes.calls, isOfSource)
        && std::ranges::any_of(differences, isOutput);
}

// Returns the two values of `difference`, which must be set, without their random words.
std::pair<QString, QString> withoutRandomWords(const TestDifference &difference, MessageId message,
                                               const RandomValues &before,
                                               const RandomValues &after)
{
    const std::pair key(message, difference.path());
    if (!before.contains(key) || !after.contains(key))
        return {*difference.expected, *difference.actual};
    return {before.at(key).mask(*difference.expected, after.at(key)),
            after.at(key).mask(*difference.actual, before.at(key))};
}

// Keeps a value that becomes invalid from being counted among those that merely change.
QString classOfChange(const TestDifference &difference)
{
    return QString::number(int(kindOfContentChange(difference)));
}

bool affects(const std::vector<TestDifference> &differences, MetaDataId destination)
{
    return std::ranges::any_of(differences, [destination](const TestDifference &each) {
        return !each.isIgnored
            && (each.part == u"source/status" || connectorOfPart(each.part) == destination);
    });
}

// A setting without a variable, such as a timeout, is not a part of the message.
bool changesContent(const std::vector<TestDifference> &differences,
                    const ConnectorConfig &destination)
{
    const PropertyTree &settings = destination.properties;
    const bool runsScript = settings.flag("useScript", settings.child("script") != nullptr);
    return std::ranges::any_of(differences, [&](const TestDifference &each) {
        if (each.isIgnored || connectorOfPart(each.part) != destination.metaDataId)
            return false;
        const QString kind = each.part.section(u'/', 1, 1);
        if (kind != u"settings")
            return kind == u"sent" || (runsScript && kind == u"encoded");
        const PropertyTree *setting = settings.child(each.part.section(u'/', 2, 2).toUtf8());
        return setting && writeProperties(*setting).contains('$');
    });
}

} // namespace

void RandomValueFinder::compare(const ReplayedMessage &stored, const ReplayedMessage &rerun,
                                const std::optional<ReplayedMessage> &before)
{
    if (!before)
        return;
    // To bound the memory, the later ones of very many differences count as changes.
    const DifferenceClass alike = [](const TestDifference &) { return QString(); };
    for (const TestDifference &each :
         compareResults(resultsOfRun(*before, m_channel), resultsOfRun(rerun, m_channel), m_channel,
                        IgnoreRules(QStringList()), alike)) {
        const bool isValue = each.expected && each.actual && !each.part.endsWith(u"/status");
        if (isValue && !differsByRun(*each.expected, before->span, *each.actual, rerun.span))
            m_values[{stored.message.messageId, each.path()}] = {*each.expected, *each.actual};
    }
}

ReplayedMessage takeMessage(ChannelRun &run, size_t index)
{
    Message &message = run.output.messages.at(index);
    std::vector<Attachment> &attachments = run.output.attachments[message.messageId];
    return {std::move(message), run.span, std::move(attachments),
            index == 0 ? run.notes : RunNotes()};
}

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

HistoryAggregator::HistoryAggregator(const ChannelConfig &channel, const QStringList &ignored,
                                     const Baseline *baseline, Version version)
    : m_channel(channel), m_rules(ignored, channel), m_baseline(baseline), m_version(version),
      m_formerCode(baseline ? textOf(baseline->code) : QByteArray()),
      m_effects(baseline ? baseline->code.channel : channel, channel)
{}

void HistoryAggregator::ignoreRandomValues(RandomValues before, RandomValues after)
{
    m_randomBefore = std::move(before);
    m_randomAfter = std::move(after);
}

void HistoryAggregator::addDeployment(const RunNotes &notes, const std::optional<RunNotes> &before)
{
    for (const OieDifference &difference : notes.oieDifferences)
        entryOf(difference);
    noteScriptsNotRun(notes);
    m_isDeploymentBlocked = bool(notes.obstacle.blocked);
    if (!before)
        return;

    noteFormerDifferences(*before);
    m_deployDifferences = compareResults(before->writes, notes.writes, m_channel, m_rules);
    if (notes.hasScriptError && !before->hasScriptError && !notes.obstacle.blocked)
        m_deployDifferences.push_back({u"error"_s, {}, {}, u"A deploy script fails"_s});

    const Timestamp now = QDateTime::currentMSecsSinceEpoch();
    const TimeSpan span{now - testScriptTimeout.count() * 1000, now};
    for (TestDifference &difference : m_deployDifferences) {
        difference.part.prepend(u"deploy/"_s);
        difference.isIgnored = m_rules.matches(difference)
            || (difference.expected && difference.actual
                && differsByRun(*difference.expected, span, *difference.actual, span)
                && !losesGivenUuid(difference, m_formerCode));
    }
}

void HistoryAggregator::compare(const ReplayedMessage &stored, const ReplayedMessage &rerun,
                                const std::optional<ReplayedMessage> &before)
{
    const Message &message = stored.message;
    const bool isImported = message.importId.has_value();
    const bool knowsVersion = m_baseline && m_baseline->since;
    const bool isOlder = knowsVersion && message.receivedDate < *m_baseline->since;

    // Without a global object, a run can only be compared with another one that lacks it too.
    const std::set<QString> &uncopied = rerun.notes.uncopiedObjects;
    const auto hasBasis = [&] {
        return before
            && !failsForUncopiedObject(before->message, rerun.message,
                                       evidenceOfReplay(message, *before, rerun));
    };
    if (!uncopied.empty() && !hasBasis()) {
        m_effects.add(message.messageId, effectsOfUncopied(uncopied), stored, rerun, {});
        m_report.succeeded += failingConnectorsOf(message).empty() ? 1 : 0;
        return count(message.messageId, {});
    }

    Differences differences = before ? compareWithStored(stored, *before, m_baseline->code.channel)
                                     : compareWithStored(stored, rerun, m_channel);
    const bool isReproduced = differences.isEqual();
    std::vector<TestDifference> ofEdit = before ? compareRuns(message.messageId, *before, rerun)
                                                : std::vector<TestDifference>();
    if (before) {
        std::ranges::copy(m_deployDifferences, std::back_inserter(ofEdit));
        // A channel that cannot be deployed processes none of the later messages either.
        std::erase_if(m_deployDifferences, std::not_fn(isFailedDeployment));
    }

    // What the replay itself has caused says nothing about the channel.
    noteScriptsNotRun(rerun.notes);
    const bool missesWrite = noteSkippedUpdates(before ? before->notes : rerun.notes);
    const bool skipsWriter = std::ranges::any_of(
        rerun.notes.scriptsNotRun, [](const ScriptPosition &script) {
            return script.location.context == CodeContext::DestinationDispatcher;
        });
    const bool isUnaffectedByEdit = before ? std::ranges::all_of(ofEdit, &TestDifference::isIgnored)
                                           : m_version == Version::Unedited;
    if (!isReproduced && isUnaffectedByEdit && !differsBeforeCalls(differences.list, rerun.notes)) {
        if (missesWrite)
            return addUnchecked(message.messageId, UncheckedMessages::Reason::SkippedWrite, {});
        const std::vector<MissingKey> &keys = rerun.notes.missingKeys;
        if (const auto variable = std::ranges::find(keys, QString(getenvFunction),
                                                    &MissingKey::function);
            variable != keys.end()) {
            return addUnchecked(
                message.messageId, UncheckedMessages::Reason::Blocked,
                u"The environment variable %1 has no value here. Set it on the Endpoints page."_s
                    .arg(variable->key));
        }
        if (skipsWriter) {
            return addUnchecked(
                message.messageId, UncheckedMessages::Reason::Blocked,
                u"A destination's script does not run while side effects are allowed."_s);
        }
    }

    const bool missesReply = rerun.notes.lacksReply && !(before && before->notes.lacksReply);
    const bool isKnownUnedited = m_baseline && m_version == Version::Unedited;
    const bool differsFromOie = isImported && !isReproduced && !isOlder;

    // The edit may remove code that behaves differently in OIE. Two replays in Millrace would not
    // show that change, so the new run is then compared with OIE's stored results.
    const bool curesOie = differsFromOie && before
        && avoidsOieDifference(before->notes, rerun.notes);
    const bool comparesTwoRuns = before && !curesOie;
    if (curesOie)
        differences = compareWithStored(stored, rerun, m_channel);

    const ReplayedMessage &former = comparesTwoRuns ? *before : stored;
    const std::vector<TestDifference> &shown = comparesTwoRuns ? ofEdit : differences.list;
    if (isKnownUnedited) {
        m_effects.add(message.messageId, effectsOfReplay(shown), former, rerun, shown);
    } else if (const auto failure = std::ranges::find_if(ofEdit, isFailedDeployment);
               failure != ofEdit.end()) {
        addFailure(message.messageId, *failure);
    } else if (!(before && m_isDeploymentBlocked && missesNewKey(before->notes, rerun.notes))) {
        const ChannelConfig &formerChannel = m_baseline ? m_baseline->code.channel : m_channel;
        m_effects.add(message.messageId,
                      effectsOfEdit({formerChannel, former.message}, {m_channel, rerun.message},
                                    shown, evidenceOfReplay(message, former, rerun)),
                      former, rerun, shown);
    }
    if (missesReply
        && !std::ranges::includes(failingConnectorsOf(message), failingConnectorsOf(rerun.message)))
        return addUnchecked(message.messageId, UncheckedMessages::Reason::NoReply, {});

    noteStepFailures(message.messageId, rerun.message);
    m_hasImportedMessages = m_hasImportedMessages || isImported;
    m_report.succeeded += failingConnectorsOf(message).empty() ? 1 : 0;
    m_report.uncomparedWrites += !before && !rerun.notes.writes.isEmpty() ? 1 : 0;
    if (isImported)
        noteRepeatedFailures(message, rerun.message);
    if (before) {
        m_hasRunBaseline = true;
        noteFormerDifferences(before->notes);
    }

    for (const OieDifference &difference : rerun.notes.oieDifferences) {
        RepeatedOieDifference &entry = entryOf(difference);
        entry.messages.push_back(message.messageId);
        entry.matters = entry.matters || (differsFromOie && !curesOie);
    }

    // Missing keys are harmless if the replay reproduces the server's results without them.
    const bool lacksKeys = isImported && !isReproduced && !rerun.notes.missingKeys.empty();
    if (lacksKeys)
        noteMissingKeys(rerun.notes, {});
    else if (isImported && before)
        noteMissingKeys(rerun.notes, before->notes.missingKeys);

    const auto excuse = [&differences](const QString &explanation) {
        for (TestDifference &difference : differences.list) {
            if (!std::exchange(difference.isIgnored, true))
                differences.explanations.insert(difference.path(), explanation);
        }
    };

    // Only what an edit has caused may count as repaired, newly failing or other output. Without an
    // edit, a difference says that the replay is not faithful.
    if (comparesTwoRuns) {
        m_report.notReproduced += isReproduced || !uncopied.empty() ? 0 : 1;
        excuse(u"It differs from the stored result without the edit too"_s);
        std::ranges::move(ofEdit, std::back_inserter(differences.list));
        if (isReproduced || !differences.isEqual())
            countDirection(message, before->message, rerun.message, differences);
    } else if (isKnownUnedited && lacksKeys) {
        ++m_report.notReproduced;
        excuse(u"A script has read a key that the maps here lack"_s);
    } else if (isKnownUnedited && knowsVersion && !isReproduced) {
        ++m_report.notReproduced;
        if (isOlder)
            excuse(u"Another version has processed the message"_s);
    } else {
        countDirection(message, message, rerun.message, differences);
    }
    noteChangedOutput(stored, before ? *before : rerun, rerun, differences);
    count(message.messageId, differences);
}

void HistoryAggregator::noteChangedOutput(const ReplayedMessage &stored,
                                          const ReplayedMessage &unedited,
                                          const ReplayedMessage &rerun, const Differences &ofEdit)
{
    const Message &message = stored.message;
    std::optional<Differences> fromStored; // Comparing is slow, and seldom needed.
    for (const ConnectorConfig &destination : m_channel.destinations) {
        const MetaDataId id = destination.metaDataId;
        const ConnectorMessage *was = connectorAt(message, id);
        const ConnectorMessage *is = connectorAt(rerun.message, id);
        std::vector<MessageId> &ids = m_report.outputChanged[id];
        const bool isCopy = message.originalId && !message.importId;
        if (isCopy && !was)
            continue; // The original stands for it.
        if (isCopy)
            std::erase(ids, *message.originalId);

        // A replay does not know that the sender chose only some destinations.
        const bool wasLeftOut = !was && message.connectorMessages.size() > 1
            && connectorAt(unedited.message, id);
        if (wasLeftOut)
            continue;

        const bool isWaiting = was && was->status == MessageStatus::Queued;
        if (isWaiting || !is || !is->sent || !affects(ofEdit.list, id))
            continue;

        // The receiver may have got this very output from a version before the deployed one.
        if (was && was->sent && !fromStored)
            fromStored = compareWithStored(stored, rerun, m_channel);
        const bool wasOffered = was && (was->sent || was->status == MessageStatus::Sent);
        if (!wasOffered || changesContent((was->sent ? *fromStored : ofEdit).list, destination))
            ids.push_back(message.messageId);
    }
}

HistoryAggregator::Differences HistoryAggregator::compareWithStored(
    const ReplayedMessage &stored, const ReplayedMessage &run, const ChannelConfig &channel) const
{
    Message original = stored.message;
    Message rerun = run.message;
    const bool isImported = original.importId.has_value();
    const bool isComplete = hasStoredResults(original.connectorMessages.front(), channel);

    Differences differences;
    differences.isPartial = !isComplete;
    for (ConnectorMessage &is : rerun.connectorMessages) {
        const auto was = std::ranges::find(original.connectorMessages, is.metaDataId,
                                           &ConnectorMessage::metaDataId);
        if (was == original.connectorMessages.end())
            continue;

        const bool wasRemoved = channel.removeContentOnCompletion && !was->isSource()
            && was->status == MessageStatus::Filtered;
        if (!isComplete || wasRemoved) {
            removeResults(*was);
            removeResults(is);
        }
        if (isImported && alignWithImported(*was, is) == ErrorComparison::Inconclusive)
            differences.hasUncomparedFailure = true;
        if (isImported && was->status == MessageStatus::Queued && !was->encoded)
            differences.isPartial = true;
        alignWithStored(*was, is);
    }

    const auto differsByTime = isImported ? differsByRunInAnyZone : differsByRun;
    const auto isOfRun = [&](const TestDifference &difference) {
        if (!difference.expected || !difference.actual)
            return false;
        const auto [was, is] = withoutRandomWords(difference, original.messageId, m_randomBefore,
                                                  m_randomBefore);
        return differsByTime(was, stored.span, is, run.span);
    };
    const auto classOf = [&](const TestDifference &difference) -> QString {
        if (isOfRun(difference))
            return {};
        return classOfChange(difference) + (isImported ? explainDifference(difference) : QString());
    };
    const ResultScope scope{{u"channelMap"_s}, ResultScope::Settings::All};
    differences.list = compareResults(resultsOf(original, channel, scope),
                                      resultsOf(rerun, channel, scope), channel, m_rules, classOf);
    removeConsequences(differences.list);

    for (TestDifference &difference : differences.list) {
        difference.isIgnored = difference.isIgnored || isOfRun(difference);
        if (!isImported || difference.isIgnored)
            continue;
        if (const QString explanation = explainDifference(difference); !explanation.isEmpty()) {
            differences.explanations.insert(difference.path(), explanation);
            difference.isIgnored = differences.isPartial = true;
        }
    }
    shortenValues(differences.list);
    return differences;
}

std::vector<TestDifference> HistoryAggregator::compareRuns(MessageId messageId,
                                                           const ReplayedMessage &before,
                                                           const ReplayedMessage &after) const
{
    // Taking the Sent content apart is the slowest step.
    ReplayedMessage former = before;
    ReplayedMessage edited = after;
    for (ConnectorMessage &was : former.message.connectorMessages) {
        for (ConnectorMessage &is : edited.message.connectorMessages) {
            if (was.metaDataId == is.metaDataId && was.sent && is.sent
                && was.sent->data == is.sent->data)
                was.sent = is.sent = std::nullopt;
        }
    }

    const std::optional<Content> &raw = before.message.connectorMessages.front().raw;
    const auto isOfRun = [&](const TestDifference &difference) {
        if (!difference.expected || !difference.actual)
            return false;
        const auto [was, is] = withoutRandomWords(difference, messageId, m_randomBefore,
                                                  m_randomAfter);
        return differsByRun(was, before.span, is, after.span)
            && !losesGivenUuid(difference, m_formerCode, raw ? raw->data : QByteArray());
    };
    std::vector<TestDifference> differences = compareResults(
        resultsOfRun(former, m_baseline->code.channel), resultsOfRun(edited, m_channel), m_channel,
        m_rules, [&](const TestDifference &difference) {
            return isOfRun(difference) ? QString() : classOfChange(difference);
        });

    // The sender sees its reply change, whether or not that follows from another status.
    const auto isOfReply = [](const TestDifference &each) {
        return each.part == u"source/response";
    };
    std::vector<TestDifference> ofReply;
    std::ranges::copy_if(differences, std::back_inserter(ofReply), isOfReply);
    std::erase_if(differences, isOfReply);
    removeConsequences(differences);
    std::ranges::move(ofReply, std::back_inserter(differences));

    for (TestDifference &difference : differences)
        difference.isIgnored = difference.isIgnored || isOfRun(difference);
    shortenValues(differences);
    return differences;
}

void HistoryAggregator::countDirection(const Message &stored, const Message &before,
                                       const Message &after, const Differences &differences)
{
    const std::set<MetaDataId> failed = failingConnectorsOf(before);
    const std::set<MetaDataId> fails = failingConnectorsOf(after);
    const bool hasNewFailure = !std::ranges::includes(failed, fails)
        || std::ranges::any_of(differences.list, isFailedDeployment);
    // Count a repair only if the stored message has failed too, and not just its replay.
    const bool endsRealFailure = failed != fails && !failingConnectorsOf(stored).empty();

    if (differences.isEqual())
        return;
    if (hasNewFailure)
        ++m_report.newlyFailing;
    else if (endsRealFailure && isPureRepair(before, after, differences.list))
        ++m_report.repaired;
    else
        ++m_report.otherOutput;
}

// Within a message any query counts, since it may read the same rows through a view.
bool HistoryAggregator::noteSkippedUpdates(const RunNotes &notes)
{
    const QString query = callKindName(OutsideCall::Kind::Query) + u' ';
    bool hasSkipped = false;
    bool isAffected = false;
    for (const ListedCall &call : notes.calls) {
        if (m_skippedUpdates.add(call))
            hasSkipped = true;
        else if (call.name.startsWith(query) && !isAffected)
            isAffected = hasSkipped || m_skippedUpdates.writesTableOf(call.name);
    }
    return isAffected;
}

void HistoryAggregator::noteScriptsNotRun(const RunNotes &notes)
{
    for (const ScriptPosition &script : notes.scriptsNotRun) {
        if (std::ranges::count(m_report.scriptsNotRun, script) == 0)
            m_report.scriptsNotRun.push_back(script);
    }
}

void HistoryAggregator::noteMissingKeys(const RunNotes &notes,
                                        const std::vector<MissingKey> &harmless)
{
    constexpr size_t maxKeys = 10;
    std::vector<MissingKey> &all = m_report.missingKeys;
    for (const MissingKey &key : notes.missingKeys) {
        if (all.size() < maxKeys && std::ranges::count(all, key) == 0
            && std::ranges::count(harmless, key) == 0)
            all.push_back(key);
    }
}

void HistoryAggregator::noteRepeatedFailures(const Message &imported, const Message &rerun)
{
    std::vector<RepeatedFailure> &all = m_report.failures;
    for (const ConnectorMessage &row : rerun.connectorMessages) {
        const ConnectorMessage *was = connectorAt(imported, row.metaDataId);
        const SourceLocation location = row.errorLocations.value(ErrorKind::Processing);
        if (!was || was->processingError.isEmpty() || location.line == 0)
            continue;

        auto same = std::ranges::find_if(all, [&](const RepeatedFailure &failure) {
            return failure.connector == row.metaDataId && failure.location == location;
        });
        if (same == all.end())
            same = all.insert(same, {row.metaDataId, location, 0, imported.messageId});
        ++same->count;
    }
}

void HistoryAggregator::noteStepFailures(MessageId messageId, const Message &rerun)
{
    const auto note = [&all = m_report.stepFailures, messageId](const ScriptPosition &position) {
        auto same = std::ranges::find(all, position, &StepFailure::position);
        if (same == all.end())
            same = all.insert(same, {position});
        ++same->count;
        same->example = std::max(same->example, messageId);
    };

    for (const ConnectorMessage &row : rerun.connectorMessages) {
        SourceLocation location = row.errorLocations.value(ErrorKind::Processing);
        // The error of a code template is that of the step which has called it.
        const std::vector<StackFrame> frames = stackFrames(row.processingError, location.context);
        if (location.kind == SourceLocation::Kind::CodeTemplate && !frames.empty())
            location = frames.back().location;
        if (location.line > 0)
            note({row.metaDataId, location});

        // A row that does not throw has no line, and is named by its target.
        std::set<QString> targets;
        for (const Diagnostic &failure : authoring::failuresOfRows(rerun, row.metaDataId))
            targets.insert(failure.arguments.value(0));
        for (const QString &target : targets)
            note({row.metaDataId, {.name = target}});
    }
}

RepeatedOieDifference &HistoryAggregator::entryOf(const OieDifference &difference)
{
    std::vector<RepeatedOieDifference> &all = m_report.oieDifferences;
    const auto same = std::ranges::find(all, difference, &RepeatedOieDifference::difference);
    return same != all.end() ? *same : all.emplace_back(RepeatedOieDifference{difference});
}

void HistoryAggregator::noteFormerDifferences(const RunNotes &notes)
{
    for (const OieDifference &difference : notes.oieDifferences) {
        if (std::ranges::count(m_formerOieDifferences, difference) == 0)
            m_formerOieDifferences.push_back(difference);
    }
}

void HistoryAggregator::compareBlocked(MessageId messageId, ChannelRun before, ChannelRun after)
{
    if (before.output.messages.empty() || after.output.messages.empty())
        return;
    const RunEvidence evidence = evidenceOf(before, after);
    const ReplayedMessage was = takeMessage(before, 0);
    const ReplayedMessage is = takeMessage(after, 0);
    const std::vector<TestDifference> differences = compareRuns(messageId, was, is);
    m_effects.add(messageId,
                  effectsOfEdit({m_baseline->code.channel, was.message}, {m_channel, is.message},
                                differences, evidence),
                  was, is, differences);
}

void HistoryAggregator::addFailure(MessageId messageId, const TestDifference &reason)
{
    const MessageEffect failure{MessageEffect::Kind::Failing, u"source/encoded"_s};
    const bool isOfEdit = m_version == Version::Edited;
    m_effects.add(messageId, isOfEdit ? std::vector{failure} : effectsOfReplay({reason}), {}, {},
                  {reason});
}

void HistoryAggregator::addRefused(MessageId messageId, const QString &error)
{
    ++m_report.newlyFailing;
    Differences differences;
    differences.list.push_back({u"refused"_s, {}, {}, error});
    addFailure(messageId, differences.list.front());
    count(messageId, differences);
}

void HistoryAggregator::count(MessageId messageId, const Differences &differences)
{
    constexpr size_t maxGroups = 1000; // The names of JSON members can be data.
    ++m_report.checked;
    m_report.changed += differences.isEqual() ? 0 : 1;
    m_report.statusesOnly += differences.isPartial ? 1 : 0;
    m_report.uncomparedFailures += differences.hasUncomparedFailure ? 1 : 0;

    for (const TestDifference &difference : differences.list) {
        QString name = groupName(difference);
        // The first occurrence of a field has no index.
        std::pair key(QString(name).remove(u"[*]"_s), difference.isIgnored);
        if (m_groups.size() >= maxGroups && !m_groups.contains(key))
            name = key.first = difference.part.section(u'/', 0, 1);

        Group &group = m_groups[key];
        HistoryDifference &found = group.difference;
        found.isIgnored = difference.isIgnored;
        if (difference.isIgnored && differences.explanations.contains(difference.path()))
            found.explanation = differences.explanations.value(difference.path());
        if (name.size() > found.field.size())
            found.field = name;
        if (!found.parts.contains(difference.part) && size_t(found.parts.size()) < maxGroups)
            found.parts += difference.part;

        if (std::exchange(group.lastMessage, messageId) == messageId) {
            for (auto &[id, example] : found.examples) {
                if (id == messageId && example.part == difference.part)
                    example.count += difference.count;
            }
            continue;
        }
        ++found.count;
        if (found.examples.size() < HistoryDifference::maxExamples)
            found.examples.push_back({messageId, shortened(difference, longestExample)});
    }
}

void HistoryAggregator::addUnchecked(MessageId messageId, UncheckedMessages::Reason reason,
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

HistoryCheckReport HistoryAggregator::report() const
{
    HistoryCheckReport report = m_report;
    report.effect = m_effects.effect();
    if (m_hasImportedMessages && m_hasRunBaseline) {
        std::vector<OieDifference> present;
        for (const RepeatedOieDifference &repeated : report.oieDifferences)
            present.push_back(repeated.difference);
        for (RepeatedOieDifference &repeated : report.oieDifferences) {
            if (countOfSameKind(present, repeated.difference)
                > countOfSameKind(m_formerOieDifferences, repeated.difference))
                repeated.matters = true;
        }
    }

    for (const auto &[key, group] : m_groups)
        report.differences.push_back(group.difference);
    std::ranges::stable_sort(report.differences, {}, [](const HistoryDifference &difference) {
        return std::pair(difference.isIgnored, -difference.count);
    });
    return report;
}

} // namespace millrace
