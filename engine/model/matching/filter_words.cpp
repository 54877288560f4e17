// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/model/matching/filter_words.h"

#include "engine/base/literals.h"
#include "engine/model/matching/search_text.h"

#include <QCoreApplication>
#include <QRegularExpression>
#include <QStringList>

#include <algorithm>

namespace millrace {

QString FilterKeyword::helpText() const
{
    return QCoreApplication::translate("MessageFilter", help);
}

bool FilterKeyword::needsColon() const
{
    using enum FilterKey;
    return key == After || key == Before || key == On || key == Has || key == AnyOf;
}

const std::vector<FilterKeyword> &filterKeywords()
{
    using enum ContentType;
    static const std::vector<FilterKeyword> words{
        {"status",
         FilterKey::Status,
         {},
         QT_TRANSLATE_NOOP("MessageFilter", "status of any connector")},
        {"outcome",
         FilterKey::Outcome,
         {},
         QT_TRANSLATE_NOOP("MessageFilter", "delivered, failed, waiting and others")},
        {"cause",
         FilterKey::Cause,
         {},
         QT_TRANSLATE_NOOP("MessageFilter",
                           "code of a warning, or key of a group in Errors by cause")},
        {"channel",
         FilterKey::Channel,
         {},
         QT_TRANSLATE_NOOP("MessageFilter", "search only this channel")},
        {"connector",
         FilterKey::Connector,
         {},
         QT_TRANSLATE_NOOP("MessageFilter", "search only this connector")},
        {"patient",
         FilterKey::Patient,
         {},
         QT_TRANSLATE_NOOP("MessageFilter", "name, identifier or birth date")},
        {"after", FilterKey::After, {}, QT_TRANSLATE_NOOP("MessageFilter", "received at or after")},
        {"before", FilterKey::Before, {}, QT_TRANSLATE_NOOP("MessageFilter", "received before")},
        {"on", FilterKey::On, {}, QT_TRANSLATE_NOOP("MessageFilter", "received on that day")},
        {"received",
         FilterKey::Received,
         {},
         QT_TRANSLATE_NOOP("MessageFilter", "time of receipt, such as 10:30")},
        {"id", FilterKey::Id, {}, QT_TRANSLATE_NOOP("MessageFilter", "ID or range: 100..200")},
        {"original",
         FilterKey::Original,
         {},
         QT_TRANSLATE_NOOP("MessageFilter", "reprocessed from this ID")},
        {"import", FilterKey::Import, {}, QT_TRANSLATE_NOOP("MessageFilter", "ID before import")},
        {"attempts",
         FilterKey::Attempts,
         {},
         QT_TRANSLATE_NOOP("MessageFilter", "send attempts: 3 or 2..5")},
        {"revision",
         FilterKey::Revision,
         {},
         QT_TRANSLATE_NOOP("MessageFilter", "processed by this revision of the channel")},
        {"delay",
         FilterKey::Delay,
         {},
         QT_TRANSLATE_NOOP("MessageFilter", "time from receipt to sending, such as 5m")},
        {"any",
         FilterKey::AnyOf,
         {},
         QT_TRANSLATE_NOOP("MessageFilter", "one of several values: a,b,c")},
        {"has",
         FilterKey::Has,
         {},
         QT_TRANSLATE_NOOP("MessageFilter", "error, repair, attachment and others")},
        {"processed", FilterKey::Processed, {}, QT_TRANSLATE_NOOP("MessageFilter", "yes or no")},
        {"text",
         FilterKey::Content,
         {},
         QT_TRANSLATE_NOOP("MessageFilter", "in any content; text~ takes a regular expression")},
        {"raw", FilterKey::Content, {Raw}, QT_TRANSLATE_NOOP("MessageFilter", "in raw content")},
        {"processedraw",
         FilterKey::Content,
         {ProcessedRaw},
         QT_TRANSLATE_NOOP("MessageFilter", "in processed raw content")},
        {"transformed",
         FilterKey::Content,
         {Transformed},
         QT_TRANSLATE_NOOP("MessageFilter", "in transformed content")},
        {"encoded",
         FilterKey::Content,
         {Encoded},
         QT_TRANSLATE_NOOP("MessageFilter", "in encoded content")},
        {"sent",
         FilterKey::Content,
         {Sent},
         QT_TRANSLATE_NOOP("MessageFilter", "in sent content and its address")},
        {"response",
         FilterKey::Content,
         {Response},
         QT_TRANSLATE_NOOP("MessageFilter", "in the response")},
        {"responsetransformed",
         FilterKey::Content,
         {ResponseTransformed},
         QT_TRANSLATE_NOOP("MessageFilter", "in the transformed response")},
        {"processedresponse",
         FilterKey::Content,
         {ProcessedResponse},
         QT_TRANSLATE_NOOP("MessageFilter", "in the processed response")},
        {"error",
         FilterKey::Content,
         {ProcessingError, PostprocessorError, ResponseError, EarlierAttempts},
         QT_TRANSLATE_NOOP("MessageFilter", "in the error text")},
        {"warning",
         FilterKey::Content,
         {Warnings, ContentType::ResolvedWarnings},
         QT_TRANSLATE_NOOP("MessageFilter", "in the warnings")},
        {"note",
         FilterKey::Content,
         {ResolutionNote, WarningNote},
         QT_TRANSLATE_NOOP("MessageFilter", "in the note that resolved a failure")},
        {"map",
         FilterKey::Content,
         {ConnectorMap, ChannelMap, ResponseMap, SourceMap},
         QT_TRANSLATE_NOOP("MessageFilter", "in any map")},
        {"sourcemap",
         FilterKey::Content,
         {SourceMap},
         QT_TRANSLATE_NOOP("MessageFilter", "in the source map")},
        {"channelmap",
         FilterKey::Content,
         {ChannelMap},
         QT_TRANSLATE_NOOP("MessageFilter", "in a channel map")},
        {"connectormap",
         FilterKey::Content,
         {ConnectorMap},
         QT_TRANSLATE_NOOP("MessageFilter", "in a connector map")},
        {"responsemap",
         FilterKey::Content,
         {ResponseMap},
         QT_TRANSLATE_NOOP("MessageFilter", "in the response map")},
    };
    return words;
}

const FilterKeyword *filterKeyword(const QString &name)
{
    if (name.compare(u"destination", Qt::CaseInsensitive) == 0)
        return filterKeyword(u"connector"_s);
    for (const FilterKeyword &word : filterKeywords()) {
        if (name.compare(QLatin1String(word.name), Qt::CaseInsensitive) == 0)
            return &word;
    }
    return nullptr;
}

QString contentKeyword(ContentType type)
{
    for (const FilterKeyword &word : filterKeywords()) {
        if (std::find(word.types.begin(), word.types.end(), type) != word.types.end())
            return word.word();
    }
    return u"text"_s;
}

QString withDashedFields(QString key)
{
    static const QRegularExpression dot(
        uR"((?:\A(?:\w+(?:\[[^\]]*\])?:)?| where )[A-Za-z][A-Za-z\d]{2}(?:\[(?:\d+|\*)\])?\K\.)"
        uR"((?=[1-9]\d*(?:\[(?:\d+|\*)\])?(?:\.[1-9]\d*){0,2}(?:\z|[ :=!<>~])))"_s);
    return key.replace(dot, u"-"_s);
}

QString withDashedX12Element(QString key)
{
    // Only capitals count, so that a misspelled column is still refused.
    static const QRegularExpression element(
        uR"(\A([A-Z][A-Z\d]{1,2})(?|0([1-9])|([1-9]\d))((?:\.[1-9]\d?)?)\z)"_s);
    return key.replace(element, uR"(\1-\2\3)"_s);
}

QString pastedFilterText(const QString &before, const QString &pasted)
{
    static const QRegularExpression separator(QStringLiteral(R"(,? *[\r\n\t]\s*)"));
    QStringList values = pasted.trimmed().split(separator, Qt::SkipEmptyParts);
    const bool isInQuotes = before.count(u'"') % 2 == 1;
    if (values.size() < 2 || isInQuotes)
        return pasted;

    values.removeDuplicates();
    std::ranges::transform(values, values.begin(), quotedFilterValue);
    const QString list = values.join(u',');
    const std::vector<SearchTerm> terms = splitSearch(before);
    const bool lacksValue = !terms.empty() && terms.back().isCondition()
        && terms.back().condition.comparison.values.empty();
    if (lacksValue)
        return before.back().isLetter() ? QString(u' ' + list) : list;
    if (before.isEmpty() || (before.back().isSpace() && !before.trimmed().endsWith(u',')))
        return QLatin1String("any:") + list;
    return QStringView(u"=:, ").contains(before.back()) ? list : QString(u',' + list);
}

QString quotedFilterValue(const QString &value)
{
    // After a stage, a text such as /a=1 would be taken for a field, and `or` for a connective.
    static const QRegularExpression plain(
        uR"(\A(?!(?i:and|or|not|where)\z)[\w/$][^\s",()=<>~!:“”„]*\z|\A\d[\d:.]*\z)"_s,
        QRegularExpression::UseUnicodePropertiesOption);
    return value.contains(plain) ? value : quotedConstant(value);
}

} // namespace millrace
