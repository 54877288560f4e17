// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/testing/imported_results.h"

#include "engine/channel_xml/message_xml.h"
#include "engine/channel_xml/xml_tree.h"
#include "engine/model/errors/error_text.h"
#include "engine/model/errors/oie_error.h"
#include "engine/model/secrets/credentials.h"

#include <QRegularExpression>
#include <QSet>

namespace millrace {
namespace {

enum class ErrorMatch { Same, Different, Unknown };

// Returns names such as "TypeError" and "SQLException", without those that only wrap another.
QSet<QString> errorClassesIn(const QString &text)
{
    static const QRegularExpression name(uR"(\b(?!JavaException\b)\w+(?:Error|Exception)\b)"_s);
    QSet<QString> names;
    for (const QRegularExpressionMatch &match : name.globalMatch(text))
        names.insert(match.captured());
    return names;
}

// The engines word their own errors differently, but must agree on the class of an error and on the
// text of a `throw`.
ErrorMatch matchErrors(const QString &imported, const QString &rerun)
{
    const QString thrown = oieScriptErrorDetails(imported);
    const QString summary = errorSummary(rerun);
    if (summary == errorSummary(imported)
        || (!thrown.isEmpty() && summary.endsWith(u": %1"_s.arg(thrown))))
        return ErrorMatch::Same;

    if (thrown.isEmpty()) {
        static const QRegularExpression mistake(uR"(\b(?:Reference|Type|Range)Error\b)"_s);
        const auto isOfSerializer = [](const QString &error) {
            return error.section(u'\n', 0, 0).contains(u"serializer"_s, Qt::CaseInsensitive);
        };
        if (!isOfSerializer(imported))
            return ErrorMatch::Unknown;
        // A message that could not be parsed is no mistake in a script.
        return isOfSerializer(rerun)    ? ErrorMatch::Same
            : summary.contains(mistake) ? ErrorMatch::Different
                                        : ErrorMatch::Unknown;
    }

    const QSet<QString> was = errorClassesIn(thrown);
    const QSet<QString> is = errorClassesIn(summary);
    if (!was.isEmpty() && !is.isEmpty())
        return was.intersects(is) ? ErrorMatch::Same : ErrorMatch::Different;

    // Some errors of OIE's script engine have no class. Any other text was thrown by the script.
    static const QRegularExpression ofEngine(
        uR"(\bJava\b|\bjavax?\.|^Can't find method |^Cannot convert |^error instantiating )"
        uR"(|^(?:missing|illegal|invalid|unterminated|syntax error)\b|^Exceeded maximum |^Wrapped )"_s);
    return thrown.contains(ofEngine) && !is.isEmpty() ? ErrorMatch::Unknown : ErrorMatch::Different;
}

ErrorComparison alignErrors(ConnectorMessage &imported, ConnectorMessage &rerun)
{
    // OIE records the failure of a response transformer as a processing error.
    for (ConnectorMessage *row : {&imported, &rerun}) {
        if (!row->isSource() && row->processingError.isEmpty())
            row->processingError = std::exchange(row->responseError, {});
    }

    // A failed send is not tried again, but is given the stored reply.
    const bool isReplayed = imported.sendAttempts > 0 && rerun.sendAttempts > 0
        && rerun.errorLocations.isEmpty();
    ErrorComparison comparison = ErrorComparison::Complete;
    for (QString ConnectorMessage::*error :
         {&ConnectorMessage::processingError, &ConnectorMessage::postprocessorError,
          &ConnectorMessage::responseError}) {
        if ((imported.*error).isEmpty() || (rerun.*error).isEmpty())
            continue;
        const ErrorMatch match = matchErrors(imported.*error, rerun.*error);
        if (match != ErrorMatch::Different)
            rerun.*error = imported.*error;
        if (match == ErrorMatch::Unknown && !isReplayed)
            comparison = ErrorComparison::Inconclusive;
    }
    return comparison;
}

// OIE keeps some tables of names and values, such as HTTP parameters, in the order of their hashes.
void sortEntries(PropertyTree &tree)
{
    const auto isEntry = [](const PropertyTree &child) {
        return child.name == "entry" && !child.children.empty();
    };
    if (std::ranges::all_of(tree.children, isEntry))
        std::ranges::stable_sort(tree.children, {}, [](const PropertyTree &entry) {
            return entry.children.front().text;
        });
    std::ranges::for_each(tree.children, sortEntries);
}

// The import has masked credentials, and a replay masks them too, but not always the same ones.
void alignCredentials(PropertyTree &imported, PropertyTree &rerun)
{
    if (imported.text == credentialMask || rerun.text == credentialMask)
        rerun.text = imported.text;
    for (size_t at = 0; at < std::min(imported.children.size(), rerun.children.size()); ++at) {
        if (imported.children[at].name == rerun.children[at].name)
            alignCredentials(imported.children[at], rerun.children[at]);
    }
}

// Leaves both with the settings that they share, in the same order. OIE omits some from its Sent
// content, such as maxConnections. The rows of a table are data, so they all stay.
void keepSharedSettings(PropertyTree &imported, PropertyTree &rerun)
{
    std::vector<PropertyTree> shared;
    std::erase_if(imported.children, [&](const PropertyTree &setting) {
        const PropertyTree *other = rerun.child(setting.name);
        if (other)
            shared.push_back(*other);
        return !other;
    });
    rerun.children = std::move(shared);
    for (size_t at = 0; at < imported.children.size(); ++at) {
        if (imported.children[at].name.endsWith("Properties"))
            keepSharedSettings(imported.children[at], rerun.children[at]);
    }
}

void alignSentContent(Content &imported, Content &rerun)
{
    Result<PropertyTree> was = readSentContent(imported.data);
    Result<PropertyTree> is = readSentContent(rerun.data);
    if (!was || !is || was->name != is->name)
        return;
    keepSharedSettings(*was, *is);
    sortEntries(*was);
    sortEntries(*is);
    alignCredentials(*was, *is);
    imported.data = writeProperties(*was);
    rerun.data = writeProperties(*is);
}

} // namespace

ErrorComparison alignWithImported(ConnectorMessage &imported, ConnectorMessage &rerun)
{
    if (imported.sent && rerun.sent)
        alignSentContent(*imported.sent, *rerun.sent);
    return alignErrors(imported, rerun);
}

QString explainDifference(const TestDifference &difference)
{
    if (!difference.expected || !difference.actual)
        return {};
    const QString &was = *difference.expected;
    const QString &is = *difference.actual;
    if (difference.part.contains(u"/channelMap/") && isUnknownJavaObject(was))
        return u"OIE has stored a Java object"_s;
    if (difference.field == u"MSH-2" && is == QString(was + u'#'))
        return u"OIE drops the truncation character"_s;
    static const QRegularExpression caught(
        uR"(^.*?\b(?:(?:Type|Reference|Syntax|Range)Error|JavaException: [\w.]+): )"_s);
    if (const QString start = caught.match(was).captured();
        !start.isEmpty() && is.startsWith(start) && !difference.part.endsWith(u"/error"))
        return u"A caught error is worded differently"_s;
    return {};
}

bool differsByRunInAnyZone(const QString &first, const TimeSpan &firstSpan, const QString &second,
                           const TimeSpan &secondSpan)
{
    constexpr Timestamp halfHour = 30 * 60'000;
    if (!showsTime(second, secondSpan))
        return differsByRun(first, firstSpan, second, secondSpan);
    for (Timestamp offset = -24 * halfHour; offset <= 28 * halfHour; offset += halfHour) {
        if (differsByRun(first, {firstSpan.from + offset, firstSpan.to + offset}, second,
                         secondSpan))
            return true;
    }
    return false;
}

} // namespace millrace
