// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel_tests/imported_results.h"

#include "engine/channel_xml/message_xml.h"
#include "engine/channel_xml/xml_tree.h"
#include "engine/model/credentials.h"
#include "engine/model/error_text.h"
#include "engine/model/oie_error.h"

#include <QRegularExpression>

namespace millrace {
namespace {

// The engines word their own errors differently, but must agree on the text of a `throw`.
bool isSameError(const QString &imported, const QString &rerun)
{
    static const QRegularExpression errorClass(uR"(\b(?:\w+Error|\w*Exception)\b|^Wrapped )"_s);
    const QString thrown = oieScriptErrorDetails(imported);
    const QString summary = errorSummary(rerun);
    if (thrown.isEmpty()) { // A message that could not be parsed is no mistake in a script.
        static const QRegularExpression mistake(uR"(\b(?:Reference|Type|Range)Error\b)"_s);
        const auto isOfSerializer = [](const QString &error) {
            return error.section(u'\n', 0, 0).contains(u"serializer"_s, Qt::CaseInsensitive);
        };
        return !isOfSerializer(imported) || isOfSerializer(rerun) || !summary.contains(mistake);
    }
    if (thrown.contains(errorClass))
        return summary.contains(errorClass);
    // Some errors of OIE's script engine have no class. Any other text was thrown by the script.
    static const QRegularExpression ofEngine(
        uR"(\bJava\b|\bjavax?\.|^Can't find method |^Cannot convert |^error instantiating )"
        uR"(|^(?:missing|illegal|invalid|unterminated|syntax error)\b|^Exceeded maximum )"_s);
    return summary.endsWith(u": "_s + thrown)
        || (thrown.contains(ofEngine) && summary.contains(errorClass));
}

void alignErrors(ConnectorMessage &imported, ConnectorMessage &rerun)
{
    // OIE records the failure of a response transformer as a processing error.
    for (ConnectorMessage *row : {&imported, &rerun}) {
        if (!row->isSource() && row->processingError.isEmpty())
            row->processingError = std::exchange(row->responseError, {});
    }
    for (QString ConnectorMessage::*error :
         {&ConnectorMessage::processingError, &ConnectorMessage::postprocessorError,
          &ConnectorMessage::responseError}) {
        if (!(imported.*error).isEmpty() && !(rerun.*error).isEmpty()
            && isSameError(imported.*error, rerun.*error))
            rerun.*error = imported.*error;
    }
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

// These rules recognize their difference exactly, so they cannot hide the effect of an edit.
std::optional<Explanation> explainExactly(const TestDifference &difference)
{
    using enum Explanation::Kind;
    if (!difference.expected || !difference.actual)
        return std::nullopt;
    const QString &was = *difference.expected;
    const QString &is = *difference.actual;
    if (difference.part.contains(u"/channelMap/") && isUnknownJavaObject(was))
        return Explanation{NotComparable, u"OIE has stored a Java object"_s};
    if (difference.field == u"MSH-2" && is == QString(was + u'#'))
        return Explanation{Deliberate, u"OIE drops the truncation character"_s};
    static const QRegularExpression caught(
        uR"(^.*?\b(?:(?:Type|Reference|Syntax|Range)Error|JavaException: [\w.]+): )"_s);
    if (const QString start = caught.match(was).captured();
        !start.isEmpty() && is.startsWith(start) && !difference.part.endsWith(u"/error"))
        return Explanation{Deliberate, u"A caught error is worded differently"_s};
    return std::nullopt;
}

// Explains a failure that occurs in only one of the engines. An edit could have the same effect.
std::optional<Explanation> explainError(const TestDifference &difference)
{
    struct Rule
    {
        std::optional<QString> TestDifference::*side;
        const char *error;
        const char *explanation;
    };
    constexpr Rule rules[] = {
        {&TestDifference::expected, "The choice of Java method java.lang.String.replace ",
         "In OIE, replace() of a Java string rejects a regular expression"},
        {&TestDifference::expected, "TypeError: Cannot find function ",
         "OIE lacks a function that exists here"},
        {&TestDifference::expected, "TypeError: The prefix \"",
         "OIE strips namespace declarations that are in use"},
        {&TestDifference::actual, "A template cannot be ",
         "OIE sends the source text of a template that fails"},
    };
    if (!difference.part.endsWith(u"/error") || (difference.expected && difference.actual))
        return std::nullopt;
    for (const Rule &rule : rules) {
        if ((difference.*rule.side).value_or(QString()).contains(QLatin1String(rule.error)))
            return Explanation{Explanation::Kind::Deliberate, QLatin1String(rule.explanation)};
    }
    return std::nullopt;
}

// Returns whether OIE's JSON lacks a string, or has an empty object for lack of all its members.
bool lacksJsonText(const TestDifference &difference)
{
    if (difference.field.isEmpty() || (difference.expected && difference.actual))
        return false;
    return difference.expected ? *difference.expected == u"{}"
                               : difference.actual->startsWith(u'"');
}

} // namespace

void alignWithImported(ConnectorMessage &imported, ConnectorMessage &rerun)
{
    alignErrors(imported, rerun);
    if (imported.sent && rerun.sent)
        alignSentContent(*imported.sent, *rerun.sent);
}

QMap<QString, Explanation> explainDifferences(const std::vector<TestDifference> &differences,
                                              const ChannelConfig &channel, ChannelVersion version)
{
    QMap<QString, Explanation> explanations;
    std::optional<bool> usesStringify;
    for (const TestDifference &difference : differences) {
        std::optional<Explanation> found = explainExactly(difference);
        if (!found && version == ChannelVersion::Original) {
            if (!usesStringify)
                usesStringify = writeProperties(channel.document).contains("JSON.stringify");
            if (*usesStringify && lacksJsonText(difference)) {
                found = {Explanation::Kind::Deliberate,
                         u"OIE's JSON.stringify() omits XML values"_s};
            } else if ((found = explainError(difference))) {
                explanations.insert(difference.part.section(u'/', 0, 0) + u"/status"_s, *found);
            }
        }
        if (found)
            explanations.insert(difference.path(), *found);
    }
    return explanations;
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
