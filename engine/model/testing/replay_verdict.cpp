// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/model/testing/replay_verdict.h"

namespace millrace {
namespace {

// One of the edits that ran has repaired the messages, and a replay cannot tell which.
bool mayBeTheFix(const UncheckedEdit &edit, const HistoryCheckReport &report)
{
    return report.repaired > 0 && edit.reason == UncheckedEdit::Reason::NoEffect;
}

// Returns what keeps a replay without harm from being Equal or Repaired.
QStringList limitsOfReplay(const HistoryCheckReport &report)
{
    QStringList limits;
    const auto add = [&limits](qint64 count, const QString &text) {
        if (count > 0)
            limits += text.arg(count);
    };

    for (const UncheckedEdit &edit : report.uncheckedEdits) {
        if (!mayBeTheFix(edit, report))
            limits += uncheckedEditText(edit);
    }

    for (const UncheckedMessages &unchecked : report.unchecked)
        limits += uncheckedMessagesText(unchecked);
    if (report.effect.isPartlyChecked()) {
        limits +=
            u"An object in a global map could not be copied, so the deployed channel may have other results."_s;
    }
    add(report.statusesOnly,
        u"Of %1, only a part could be compared with what is stored. They were de-identified or still queued, or not all of their results are stored or comparable."_s);
    add(report.uncomparedFailures,
        u"%1 failed both on the server and here. Whether the cause is the same could not be checked."_s);
    add(report.notReproduced,
        u"For %1, the channel has another result here than the stored one, even without an edit."_s);
    for (const MissingKey &key : report.missingKeys) {
        QString there = u"On the server, another channel may have set it."_s;
        if (key.function == u"$cfg")
            there = u"If the server has one, pull its configuration map."_s;
        else if (key.function == getenvFunction)
            there = u"If the server has one, set it on the Endpoints page."_s;
        limits += u"%1 has no value here. %2"_s.arg(key.toString(), there);
    }

    limits.removeDuplicates();
    if (report.repaired > 0 && report.succeeded == 0)
        limits += u"No message that had succeeded was checked, so the edit may break those."_s;
    return limits;
}

QStringList observationsOfReplay(const HistoryCheckReport &report, const ChannelConfig &channel)
{
    QStringList notes;
    for (const UncheckedEdit &edit : report.uncheckedEdits) {
        if (mayBeTheFix(edit, report))
            notes += u"Edited: %1."_s.arg(edit.place);
    }

    if (!notes.isEmpty())
        notes +=
            u"Check that each of these edits is meant. Their effects on global maps, alerts, connections and other messages were not compared."_s;
    if (report.repaired > 0)
        notes += u"What the failed messages would now send has nothing to be compared with."_s;
    else if (report.checked > 0 && report.succeeded == 0)
        notes += u"No message that had succeeded was checked."_s;
    if (report.uncomparedWrites > 0)
        notes +=
            u"What the scripts of %1 write or route was not compared, because it is not stored."_s
                .arg(report.uncomparedWrites);
    if (report.obstacle.blocked)
        notes += u"Scripts were not allowed to use: %1."_s.arg(
            sideEffectNames(report.obstacle.blocked).join(u", "_s));
    for (const ScriptPosition &script : report.scriptsNotRun)
        notes += scriptNotRunText(script, channel) + u'.';
    for (const RepeatedFailure &failure : report.failures) {
        const ConnectorConfig *connector = channel.connector(failure.connector);
        notes += u"%1 failed on the server and here, such as message %2: %3, %4."_s
                     .arg(failure.count)
                     .arg(failure.example)
                     .arg(connector && !connector->isSource() ? connector->name : u"Source"_s,
                          failure.location.toString());
    }

    for (const RepeatedOieDifference &repeated : report.oieDifferences) {
        const QString count = repeated.messages.empty()
            ? QString()
            : u" in %1, such as message %2"_s.arg(repeated.messages.size())
                  .arg(repeated.messages.front());
        notes += (repeated.matters ? u"Differs on OIE%1: %2"_s : u"May differ on OIE%1: %2"_s)
                     .arg(count, repeated.difference.sentence(channel));
    }
    return notes;
}

QString summaryOfReplay(const HistoryCheckReport &report)
{
    if (!report.obstacle.text.isEmpty())
        return report.obstacle.text;

    QStringList counts;
    for (const EffectCount &each : effectCounts(report.effect))
        counts += u"%1 %2"_s.arg(each.count).arg(each.words);
    return counts.isEmpty() ? u"there are no messages"_s : counts.join(u", "_s);
}

QString countedMessages(qint64 count)
{
    return count == 1 ? u"1 message"_s : u"%1 messages"_s.arg(count);
}

bool hasDifferenceThatMatters(const HistoryCheckReport &report)
{
    return std::ranges::any_of(report.oieDifferences, &RepeatedOieDifference::matters);
}

} // namespace

QString ReplayVerdict::title() const
{
    switch (kind) {
    case Kind::Equal: return u"Equal"_s;
    case Kind::Repaired: return u"Would pass"_s;
    case Kind::PartlyChecked: return u"Partly checked"_s;
    case Kind::NotCheckable: return u"Not checkable"_s;
    case Kind::DiffersOnOie: return u"Differs on OIE"_s;
    case Kind::Different: return u"Different"_s;
    }
    return {};
}

ReplayVerdict verdictOn(const HistoryCheckReport &report, const ChannelConfig &channel,
                        QStringList limits)
{
    using Kind = ReplayVerdict::Kind;
    limits += limitsOfReplay(report);
    const Kind kind = report.newlyFailing + report.otherOutput > 0 ? Kind::Different
        : hasDifferenceThatMatters(report)                         ? Kind::DiffersOnOie
        : report.changed > report.repaired                         ? Kind::Different
        : report.checked == 0                                      ? Kind::NotCheckable
        : !limits.isEmpty()                                        ? Kind::PartlyChecked
        : report.repaired > 0                                      ? Kind::Repaired
                                                                   : Kind::Equal;
    return {kind, summaryOfReplay(report), limits + observationsOfReplay(report, channel)};
}

QStringList routeLines(const EditEffect &effect)
{
    QStringList lines;
    for (const EffectGroup &group : effect.groups) {
        const MessageEffect::Kind kind = group.effect.kind;
        if (kind >= MessageEffect::Kind::ContentChanges
            && kind != MessageEffect::Kind::PartlyChecked)
            continue;
        const MetaDataId id = connectorOfPart(group.effect.part);
        const QString connector = id == sourceMetaDataId ? u"Source"_s : u"D%1"_s.arg(id);
        lines += effectTitle(group.effect)
                     .replace(u"%1"_s, connector)
                     .replace(u"%2"_s, group.effect.field)
            + u": "_s + countedMessages(group.count);
    }
    return lines;
}

QStringList verdictLines(const QString &name, const ReplayVerdict &verdict,
                         const HistoryCheckReport &report)
{
    QStringList lines{u"%1 %2: %3"_s.arg(verdict.title().toUpper(), name, verdict.summary)};
    for (const QString &line : routeLines(report.effect))
        lines += u"  "_s + line;
    int room = 10;
    for (const HistoryDifference &difference : report.differences) {
        if ((difference.isIgnored && difference.explanation.isEmpty()) || --room < 0)
            continue;
        lines += u"  %1: %2, such as %3"_s.arg(
            difference.field, countedMessages(difference.count),
            QString::number(difference.examples.front().messageId));
        if (difference.isIgnored)
            lines.last() += u" (%1)"_s.arg(difference.explanation);
    }
    if (room < 0)
        lines += u"  and %1 more fields"_s.arg(-room);
    for (const QString &note : verdict.notes)
        lines += u"  %1"_s.arg(note);
    return lines;
}

QStringList harmOf(const HistoryCheckReport &report)
{
    QStringList harm;
    if (report.newlyFailing > 0)
        harm += u"%1 of the messages would now fail."_s.arg(report.newlyFailing);
    if (report.otherOutput > 0)
        harm += u"%1 of the messages would have another result."_s.arg(report.otherOutput);
    if (hasDifferenceThatMatters(report))
        harm += u"A script has another result on OIE than it has here."_s;
    return harm;
}

QString uncheckedMessagesText(const UncheckedMessages &unchecked)
{
    const QString text = u"%1 not checked, such as message %2: %3."_s.arg(unchecked.count)
                             .arg(unchecked.examples.front())
                             .arg(unchecked.reasonText());
    return unchecked.detail.isEmpty() ? text : QString(text + u' ' + unchecked.detail);
}

QString uncheckedEditText(const UncheckedEdit &edit)
{
    const auto reason = [&edit]() -> QString {
        using enum UncheckedEdit::Reason;
        switch (edit.reason) {
        case NotRun: return u"No message has got through it."_s;
        case NoEffect:
            return u"It ran without harming a compared result, which it may do for other messages."_s;
        case NotReplayed: return u"A replay does not show all that it does."_s;
        case NotCompared: return u"The version before the edit was not run beside it."_s;
        }
        return {};
    };
    return u"Not checked: %1. %2"_s.arg(edit.place, reason());
}

} // namespace millrace
