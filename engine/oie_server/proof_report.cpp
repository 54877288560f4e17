// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/oie_server/proof_report.h"

#include <QRegularExpression>
#include <QSet>

namespace millrace::oie {
namespace {

QString withKnownWords(const QString &name, const QSet<QString> &known)
{
    // The first alternatives are the fields of HL7 and X12, connectors, and positions. The segment
    // of a field must be known too, because a key such as the diagnosis E11.9 has the same form.
    static const QRegularExpression word(
        uR"(\b([A-Z][A-Z0-9]{1,2})(?:\[[\d*]+\])?[-.]\d{1,3}\b(?:\[[\d*]+\]|\.\d{1,2}\b)*|\b(?:d|write|attachment)\d{1,3}(?=/)|\[\d{1,3}\]|\bline \d+$|([\p{L}\p{N}_]+))"_s);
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
    const QString result = !difference.isIgnored ? u"<b>Would change</b>"_s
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
        QString::number(number), channel.name.toHtmlEscaped(), channel.verdict.title(),
        channel.verdict.summary.toHtmlEscaped());
    for (const QString &note : channel.verdict.notes)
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

void removePatientData(HistoryCheckReport &report, const QByteArray &code)
{
    static const QRegularExpression separator(uR"([^\p{L}\p{N}_]+)"_s);
    const QStringList words = QString::fromUtf8(
                                  code
                                  + " source status error encoded sent settings order pairing "
                                    "response processedResponse channelMap refused "
                                    "connectorMap responseMap metaData deploy call content "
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
    for (MissingKey &missing : report.missingKeys) {
        if (!code.contains(missing.key.toUtf8()))
            missing.key = u"…"_s;
    }
    report.recording.clear();
}

QByteArray proofReport(const std::vector<ChannelProof> &channels, const ProofHeading &heading)
{
    const bool hasData = heading.patientData == ProofRequest::PatientData::Include;
    QString rows = tableRow(u"th"_s, {u"Channel"_s, u"Result"_s, u"Messages"_s});
    QString sections;
    std::map<QString, int> totals;
    for (size_t at = 0; at < channels.size(); ++at) {
        const ChannelProof &channel = channels[at];
        const ReplayVerdict &verdict = channel.verdict;
        const bool isGood = verdict.kind == ReplayVerdict::Kind::Equal
            || verdict.kind == ReplayVerdict::Kind::Repaired;
        const QString style = isGood ? u"good"_s : verdict.isFailure() ? u"bad"_s : u"open"_s;
        rows += tableRow(
            u"td"_s,
            {u"<a href=#c%1>%2</a>"_s.arg(QString::number(at), channel.name.toHtmlEscaped()),
             u"<b class=%1>%2</b>"_s.arg(style, verdict.title()), verdict.summary.toHtmlEscaped()});
        sections += channelSection(channel, at, heading.patientData);
        ++totals[verdict.title()];
    }

    QStringList counts;
    for (const auto &[title, count] : totals)
        counts += u"%1: %2"_s.arg(title).arg(count);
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
An edited channel was compared with the server's version, which was replayed too, including what
their scripts write and route, the other maps of a message, custom metadata and attachments.
Not compared were the source connector, what receivers do, the global maps, the log, credentials,
and the engines' wording of errors.</p>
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
