// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/oie/proof_report.h"

#include "engine/model/history_text.h"

#include <QRegularExpression>
#include <QSet>

namespace millrace::oie {
namespace {

using Verdict = ChannelProof::Verdict;

QString withKnownWords(const QString &name, const QSet<QString> &known)
{
    // The first alternatives are the fields of HL7 and X12, connectors, and positions. The segment
    // of a field must be known too, because a key such as the diagnosis E11.9 has the same form.
    static const QRegularExpression word(
        uR"(\b([A-Z][A-Z0-9]{1,2})(?:\[[\d*]+\])?[-.]\d{1,3}\b(?:\[[\d*]+\]|\.\d{1,2}\b)*|\bd\d{1,3}(?=/)|\[\d{1,3}\]|\bline \d+$|([\p{L}\p{N}_]+))"_s);
    QString result;
    qsizetype end = 0;
    for (const QRegularExpressionMatch &match : word.globalMatch(name)) {
        const QString needed = match.captured(1) + match.captured(2);
        const bool isKnown = needed.isEmpty() || known.contains(needed);
        result += name.mid(end, match.capturedStart() - end)
            + (isKnown ? match.captured() : u"…"_s);
        end = match.capturedEnd();
    }
    return result + name.mid(end);
}

QString verdictTitle(Verdict verdict)
{
    switch (verdict) {
    case Verdict::Equal: return u"Equal"_s;
    case Verdict::Deliberate: return u"Deliberately different from OIE"_s;
    case Verdict::PartlyChecked: return u"Partly checked"_s;
    case Verdict::NotCheckable: return u"Not checkable"_s;
    case Verdict::Different: return u"Different"_s;
    }
    return {};
}

QString tag(const QString &name, const QString &html)
{
    return u"<%1>%2</%1>"_s.arg(name, html);
}

QString tableRow(const QString &cell, const QStringList &html)
{
    QString row;
    for (const QString &each : html)
        row += tag(cell, each);
    return tag(u"tr"_s, row) + u'\n';
}

QString differenceRow(const HistoryDifference &difference, ProofRequest::PatientData patientData)
{
    constexpr size_t shownExamples = 5;
    const auto value = [](const std::optional<QString> &text) {
        return text ? tag(u"code"_s, text->left(500).toHtmlEscaped()) : u"nothing"_s;
    };
    QStringList examples;
    for (size_t at = 0; at < std::min(shownExamples, difference.examples.size()); ++at) {
        const auto &[id, example] = difference.examples[at];
        examples += QString::number(id);
        if (patientData == ProofRequest::PatientData::Include)
            examples.last() += u": %1 → %2<br>"_s.arg(value(example.expected),
                                                      value(example.actual));
    }
    const QString result = !difference.isIgnored ? u"<b class=bad>Different</b>"_s
        : !difference.explanation.isEmpty()      ? difference.explanation.toHtmlEscaped()
                                                 : u"Ignored: the time, a new UUID, or a rule"_s;
    return tableRow(u"td"_s,
                    {difference.field.toHtmlEscaped(),
                     difference.parts.mid(0, 10).join(u", "_s).toHtmlEscaped(),
                     QString::number(difference.count), result, examples.join(u' ')});
}

QString channelSection(const ChannelProof &channel, size_t number,
                       ProofRequest::PatientData patientData)
{
    QString html = u"<h2 id=c%1>%2</h2>\n<p>%3: %4.</p>\n"_s.arg(
        QString::number(number), channel.name.toHtmlEscaped(), verdictTitle(channel.verdict),
        channel.summary.toHtmlEscaped());
    for (const QString &note : channel.notes)
        html += tag(u"li"_s, note.toHtmlEscaped()) + u'\n';
    if (channel.report.differences.empty())
        return html;
    QString rows = tableRow(
        u"th"_s,
        {u"Field"_s, u"Where"_s, u"Messages"_s, u"Result"_s, u"Examples (IDs on the server)"_s});
    for (const HistoryDifference &difference : channel.report.differences)
        rows += differenceRow(difference, patientData);
    return html + tag(u"table"_s, rows) + u'\n';
}

} // namespace

ChannelProof judge(const ChannelConfig &channel, HistoryCheckReport report)
{
    ChannelProof proof{channel.id, channel.name};
    qint64 unchecked = 0;
    for (const UncheckedMessages &each : report.unchecked) {
        unchecked += each.count;
        proof.notes += u"%1 not checked, such as message %2: %3."_s.arg(each.count)
                           .arg(each.examples.front())
                           .arg(uncheckedText(each.reason));
        if (!each.detail.isEmpty())
            proof.notes.last() += u' ' + each.detail;
    }
    if (report.obstacle.blocked)
        proof.notes += u"Scripts were not allowed to use: %1."_s.arg(
            sideEffectNames(report.obstacle.blocked).join(u", "_s));
    if (report.statusesOnly > 0)
        proof.notes +=
            u"Of %1, only a part could be compared. They were de-identified or still queued, or the server has not stored all of their results."_s
                .arg(report.statusesOnly);
    for (const RepeatedFailure &failure : report.failures) {
        const ConnectorConfig *connector = channel.connector(failure.connector);
        proof.notes += u"%1 failed on the server and here, such as message %2: %3, %4."_s
                           .arg(failure.count)
                           .arg(failure.example)
                           .arg(connector && failure.connector != sourceMetaDataId ? connector->name
                                                                                   : u"Source"_s,
                                failure.location.toString());
    }
    for (const RepeatedOieDifference &repeated : report.oieDifferences)
        proof.notes += oieDifferenceText(repeated, channel);

    QStringList counts;
    const auto add = [&counts](qint64 count, const QString &text) {
        if (count > 0)
            counts += u"%1 %2"_s.arg(count).arg(text);
    };
    add(report.checked - report.changed - report.deliberate,
        report.statusesOnly > 0 ? u"without a difference"_s : u"equal"_s);
    add(report.changed, u"different"_s);
    add(report.deliberate, u"deliberately different"_s);
    add(unchecked, u"not checked"_s);
    proof.summary = !report.obstacle.text.isEmpty() ? report.obstacle.text
        : counts.isEmpty()                          ? u"no messages have been pulled"_s
                                                    : counts.join(u", "_s);
    proof.verdict = report.changed > 0        ? Verdict::Different
        : report.checked == 0                 ? Verdict::NotCheckable
        : unchecked + report.statusesOnly > 0 ? Verdict::PartlyChecked
        : report.deliberate > 0               ? Verdict::Deliberate
                                              : Verdict::Equal;
    proof.report = std::move(report);
    return proof;
}

void removePatientData(HistoryCheckReport &report, const QByteArray &code)
{
    static const QRegularExpression separator(uR"([^\p{L}\p{N}_]+)"_s);
    const QStringList words = QString::fromUtf8(
                                  code
                                  + " source status error encoded sent settings "
                                    "response processedResponse channelMap refused "
                                    "MSH MSA ERR EVN SFT PID PD1 NK1 PV1 PV2 MRG ROL AL1 "
                                    "DG1 PR1 GT1 IN1 IN2 IN3 ORC OBR OBX NTE SPM TQ1 TXA "
                                    "FT1 SCH RGS AIS AIG AIL AIP RXA RXC RXE RXO RXR QRD "
                                    "QPD QAK MFI MFE ISA GS ST BHT HL NM1 N1 N3 N4 REF "
                                    "PER DMG DTP SBR CLM CLP HI SV1 SVC CAS AMT TRN EB SE")
                                  .split(separator);
    const QSet<QString> known(words.begin(), words.end());
    for (HistoryDifference &difference : report.differences) {
        difference.field = withKnownWords(difference.field, known);
        for (QString &part : difference.parts)
            part = withKnownWords(part, known);
        difference.parts.removeDuplicates();
        for (HistoryDifference::Example &example : difference.examples)
            example.difference = {};
    }
    for (UncheckedMessages &unchecked : report.unchecked)
        unchecked.detail.clear();
    report.recording.clear();
}

QByteArray proofReport(const std::vector<ChannelProof> &channels, const ProofHeading &heading)
{
    const bool hasData = heading.patientData == ProofRequest::PatientData::Include;
    QString rows = tableRow(u"th"_s, {u"Channel"_s, u"Result"_s, u"Messages"_s});
    QString sections;
    std::map<Verdict, int> totals;
    for (size_t at = 0; at < channels.size(); ++at) {
        const ChannelProof &channel = channels[at];
        const QString style = channel.verdict == Verdict::Equal ? u"good"_s
            : channel.verdict == Verdict::Different             ? u"bad"_s
                                                                : u"open"_s;
        rows += tableRow(
            u"td"_s,
            {u"<a href=#c%1>%2</a>"_s.arg(QString::number(at), channel.name.toHtmlEscaped()),
             u"<b class=%1>%2</b>"_s.arg(style, verdictTitle(channel.verdict)),
             channel.summary.toHtmlEscaped()});
        sections += channelSection(channel, at, heading.patientData);
        ++totals[channel.verdict];
    }
    QStringList counts;
    for (const auto &[verdict, count] : totals)
        counts += u"%1: %2"_s.arg(verdictTitle(verdict)).arg(count);
    return uR"(<!DOCTYPE html>
<html lang=en>
<meta charset=utf-8>
<title>Millrace against %1</title>
<style>
body { font: 14px sans-serif; color: #1a2126; margin: 2em; }
table { border-collapse: collapse; margin: 1em 0; }
th, td { border: 1px solid #d8dde1; padding: 4px 8px; text-align: left; vertical-align: top; }
code { white-space: pre-wrap; overflow-wrap: anywhere; background: #edf0f2; }
.good { color: #1a6f3e; } .bad { color: #b3261e; } .open { color: #855600; }
</style>
<h1>Millrace against %1</h1>
<p>The messages that were pulled from this server (version %2) were replayed on %3. %4</p>
<p>Compared were the statuses, the Encoded and Sent content, the responses that the channel makes,
the channel map, and whether an error occurred. Destinations answered as they had on the server.
Not compared were the source connector, what receivers do, custom metadata, credentials, and the
engines' wording of errors.</p>
<p>%5</p>
<table>%6</table>
%7</html>
)"_s.arg(heading.server.toHtmlEscaped(), heading.version.toHtmlEscaped(),
         heading.time.toString(u"yyyy-MM-dd HH:mm"_s),
         hasData ? u"<b class=bad>This report contains patient data.</b>"_s
                 : u"This report contains no message content."_s,
         counts.join(u" · "_s), rows, sections)
        .toUtf8();
}

} // namespace millrace::oie
