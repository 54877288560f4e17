// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/message_filter/filter_completion.h"

#include "engine/base/literals.h"
#include "engine/model/diagnostics/diagnostic_table.h"
#include "engine/model/matching/message_filter.h"
#include "engine/model/message/message_status.h"
#include "ui/common/widgets/mask_switch.h"

#include <QCoreApplication>
#include <QDate>
#include <QRegularExpression>

#include <algorithm>
#include <ranges>

namespace millrace::ui {

namespace {

struct FilterCompletionTr
{
    Q_DECLARE_TR_FUNCTIONS(FilterCompletion)
};

struct KnownValue
{
    QString text;
    QString help;
};

const MetaDataColumn *columnOfSubject(const QString &subject, const ChannelConfig &channel)
{
    const auto found = std::ranges::find_if(
        channel.metaDataColumns, [&subject](const MetaDataColumn &column) {
            return columnKey(column.name).compare(subject, Qt::CaseInsensitive) == 0;
        });
    return found == channel.metaDataColumns.end() ? nullptr : &*found;
}

const FilterKeyword *keywordAt(const CompletionPoint &point)
{
    const bool isColumn = point.term && point.term->kind == SearchTerm::Kind::Column;
    return isColumn ? nullptr : filterKeyword(point.subject);
}

std::vector<FilterChoice> keywordChoices(const ChannelConfig &channel)
{
    std::vector<FilterChoice> choices;
    const auto add = [&choices](const QString &name, QChar sign, const QString &help) {
        choices.push_back({FilterChoice::Kind::Subject, name, help, {}, name, name + sign});
    };
    for (const FilterKeyword &word : filterKeywords()) {
        if (word.word() == u"text") { // The many kinds of content come last.
            for (const MetaDataColumn &column : channel.metaDataColumns)
                add(columnKey(column.name).toLower(), u'=',
                    FilterCompletionTr::tr("the column %1").arg(column.name));
        }
        add(word.word(), u':', word.helpText());
    }
    return choices;
}

std::vector<KnownValue> valuesOfWord(const FilterKeyword &word, const ChannelConfig &channel)
{
    std::vector<KnownValue> choices;
    switch (word.key) {
    case FilterKey::Status:
        for (const MessageStatus status : allMessageStatuses)
            choices.push_back({statusName(status).toLower(), QString(QLatin1Char(char(status)))});
        break;
    case FilterKey::Outcome:
        for (const MessageOutcome outcome : allMessageOutcomes)
            choices.push_back({outcomeName(outcome), {}});
        break;
    case FilterKey::Connector:
        choices.push_back({u"Source"_s, {}});
        for (const ConnectorConfig &destination : channel.destinations)
            choices.push_back(
                {destination.name,
                 FilterCompletionTr::tr("destination %1").arg(destination.metaDataId)});
        break;
    case FilterKey::After:
    case FilterKey::Before:
    case FilterKey::On:
        choices = {{u"today"_s, {}}, {u"yesterday"_s, {}}};
        if (word.key != FilterKey::On) {
            choices.push_back({u"15m"_s, FilterCompletionTr::tr("15 minutes ago")});
            choices.push_back({u"1h"_s, FilterCompletionTr::tr("an hour ago")});
            choices.push_back({u"24h"_s, FilterCompletionTr::tr("24 hours ago")});
            choices.push_back({u"7d"_s, FilterCompletionTr::tr("7 days ago")});
        }
        choices.push_back({QDate::currentDate().toString(Qt::ISODate),
                           FilterCompletionTr::tr("2026-11-30 or \"2026-11-30 10:15\"")});
        break;
    case FilterKey::Has:
        choices = {{u"error"_s, {}},           {u"failure"_s, {}}, {u"waiting"_s, {}},
                   {u"warning"_s, {}},         {u"repair"_s, {}},  {u"attachment"_s, {}},
                   {u"resolved-warning"_s, {}}};
        break;
    case FilterKey::Cause:
        for (const DiagnosticType &type : diagnosticTable()) {
            if (type.category == DiagnosticCategory::Message)
                choices.push_back({QString::fromLatin1(type.code), {}});
        }
        break;
    case FilterKey::Delay: choices = {{u"1m"_s, {}}, {u"15m"_s, {}}, {u"1h"_s, {}}}; break;
    case FilterKey::Processed:
        choices = {{u"yes"_s, {}}, {u"no"_s, FilterCompletionTr::tr("still processing")}};
        break;
    default: break;
    }
    return choices;
}

std::vector<FilterChoice> knownValueChoices(const CompletionPoint &point,
                                            const CompletionSource &source)
{
    std::vector<KnownValue> values;
    const MetaDataColumn *column = columnOfSubject(point.subject, source.channel);
    if (const FilterKeyword *keyword = keywordAt(point)) {
        values = valuesOfWord(*keyword, source.channel);
    } else if (column && column->type == MetaDataColumnType::Boolean) {
        values = {{u"true"_s, {}}, {u"false"_s, {}}};
    } else if (column && source.columnValues && !isMaskOn()) {
        for (const QString &value : source.columnValues(column->name))
            values.push_back({value, {}});
    }

    std::vector<FilterChoice> choices;
    choices.reserve(values.size());
    for (const KnownValue &value : values)
        choices.push_back({FilterChoice::Kind::Value, value.text, value.help, {}, value.text});
    return choices;
}

// Those that begin with `typed` come first.
std::vector<FilterChoice> choicesWith(std::vector<FilterChoice> choices, const QString &typed)
{
    std::erase_if(choices, [&typed](const FilterChoice &choice) {
        return !choice.word.contains(typed, Qt::CaseInsensitive);
    });
    std::ranges::stable_partition(choices, [&typed](const FilterChoice &choice) {
        return choice.word.startsWith(typed, Qt::CaseInsensitive);
    });
    return choices;
}

bool isWantedAt(const CompletionPoint &point, const SearchCompletion &completion)
{
    using enum CompletionPoint::Wanted;
    using Kind = SearchCompletion::Kind;
    if (point.wanted == Values)
        return completion.kind == (keywordAt(point) ? Kind::Patient : Kind::Value);
    return point.wanted == Anything || completion.kind == Kind::Field;
}

bool staysUnderMask(const SearchCompletion &completion, const CompletionSource &source)
{
    using enum SearchCompletion::Kind;
    const ValueMask mask = source.valueMask();
    if (completion.kind == Field)
        return maskedPath(completion.condition, mask) == completion.condition;
    if (completion.kind != Value)
        return completion.kind == Outcome || completion.kind == Destination;
    const auto isHidden = [&mask](const SearchTerm &term) { return isHiddenBy(term, mask); };
    return mask(completion.field, completion.text) == completion.text
        && std::ranges::none_of(splitSearch(completion.condition, source.channel), isHidden);
}

std::vector<FilterChoice> storedChoices(const CompletionPoint &point,
                                        const CompletionSource &source,
                                        const SearchCompletions &found)
{
    std::vector<FilterChoice> choices;
    for (const SearchCompletion &each : found.completions) {
        if (!isWantedAt(point, each) || (isMaskOn() && !staysUnderMask(each, source)))
            continue;
        FilterChoice choice{FilterChoice::Kind::Value,
                            each.text.isEmpty() ? FilterCompletionTr::tr("(no value)")
                                                : each.text.simplified(),
                            each.place,
                            each.meaning == each.text ? QString() : each.meaning,
                            each.text,
                            each.condition,
                            each.messages,
                            each.isPartial};
        // The engine has counted equal values, which says nothing about `< 130`.
        const bool hasOtherTest = point.term
            && (point.term->isNegated
                || point.term->condition.comparison.test != ConditionTest::OneOf);
        if (hasOtherTest || (each.isPartial && each.messages == 0)
            || source.origin == CompletionSource::Origin::Sample)
            choice.messages.reset();
        if (each.kind == SearchCompletion::Kind::Field) {
            choice.kind = FilterChoice::Kind::Subject;
            choice.word = each.condition;
            choice.inserted += u" is "_s;
        }
        choices.push_back(std::move(choice));
    }
    return choices;
}

QString storedHeading(const std::vector<FilterChoice> &choices, const SearchCompletions &found,
                      CompletionSource::Origin origin)
{
    const auto fields = std::ranges::count(choices, FilterChoice::Kind::Subject,
                                           &FilterChoice::kind);
    const QString kinds = fields == 0   ? FilterCompletionTr::tr("Values")
        : fields == std::ssize(choices) ? FilterCompletionTr::tr("Fields")
                                        : FilterCompletionTr::tr("Fields and values");
    if (origin == CompletionSource::Origin::Sample)
        return kinds;
    return (found.isPartial ? FilterCompletionTr::tr("%1; + counts only the newest messages")
                            : FilterCompletionTr::tr("%1, in the messages found"))
        .arg(kinds);
}

CompletionPoint pointInCondition(const QString &text, const SearchTerm &term)
{
    static const QRegularExpression withoutValue(uR"((?i:\bempty|\bexists?)\s*\z)"_s);
    const WrittenComparison &comparison = term.condition.comparison;
    const int start = std::min(term.valueStart, int(text.size()));
    const bool hasEnded = (text.back().isSpace() && !text.sliced(start).trimmed().isEmpty()
                           && !text.trimmed().endsWith(u','))
        || (comparison.testsEmptiness() && text.contains(withoutValue));
    if (hasEnded && text.back().isSpace())
        return {CompletionPoint::Wanted::Anything, {}, {}, int(text.size())};
    if (hasEnded || !term.condition.where.empty())
        return {};

    CompletionPoint point = valuePoint(comparison.field, text, start);
    if (text.sliced(start, point.start - start).trimmed().isEmpty())
        point.term = term;
    return point;
}

} // namespace

ValueMask CompletionSource::valueMask() const
{
    return mask ? mask
                : [](const QString &, const QString &value) { return QString(value.size(), u'•'); };
}

CompletionPoint valuePoint(const QString &subject, const QString &text, int start)
{
    bool isInQuotes = false;
    for (int at = start; at < text.size(); ++at) {
        isInQuotes = isInQuotes != (text[at] == u'"');
        const bool precedesValue = text[at] == u',' || (at == start && text[at].isSpace());
        if (precedesValue && !isInQuotes)
            start = at + 1;
    }
    return {CompletionPoint::Wanted::Values, text.sliced(start).remove(u'"').trimmed(), subject,
            start};
}

CompletionPoint completionPoint(const QString &text, const ChannelConfig &channel)
{
    std::vector<SearchTerm> terms = splitSearch(text, channel);
    while (!terms.empty() && !terms.back().members.empty() && !text.trimmed().endsWith(u')'))
        terms = std::vector(terms.back().members);
    if (!terms.empty() && terms.back().isCondition())
        return pointInCondition(text, terms.back());

    // The last words are completed together, as in `not detec`.
    int start = int(text.size());
    for (const SearchTerm &term : terms | std::views::reverse) {
        if (term.kind != SearchTerm::Kind::Text || term.isQuoted)
            break;
        const int wordStart = int(text.indexOf(term.text, term.start + (term.isNegated ? 1 : 0)));
        if (const bool hasKeyword = wordStart > term.start && !term.isNegated; hasKeyword)
            return {};
        start = wordStart;
        if (term.isNegated || term.followsAnd)
            break;
    }
    if (start == text.size() && !text.isEmpty() && !text.back().isSpace())
        return {};
    return {CompletionPoint::Wanted::Anything, text.sliced(start).trimmed(), {}, start};
}

std::optional<CompletionRequest> completionRequest(const CompletionPoint &point,
                                                   const ChannelConfig &channel)
{
    if (point.wanted == CompletionPoint::Wanted::Nothing)
        return std::nullopt;
    if (const FilterKeyword *keyword = keywordAt(point)) {
        return keyword->key == FilterKey::Patient
            ? std::optional(CompletionRequest{{}, point.typed})
            : std::nullopt;
    }
    if (columnOfSubject(point.subject, channel))
        return std::nullopt;
    return CompletionRequest{{}, point.typed, point.subject};
}

std::vector<FilterChoice> filterChoices(const CompletionPoint &point,
                                        const CompletionSource &source,
                                        const SearchCompletions &found)
{
    using enum CompletionPoint::Wanted;
    std::vector<FilterChoice> choices;
    if (point.wanted == Nothing)
        return choices;

    if (const auto stored = storedChoices(point, source, found); !stored.empty()) {
        choices.push_back(
            {FilterChoice::Kind::Heading, storedHeading(stored, found, source.origin)});
        choices.append_range(stored);
    }
    if (point.wanted == Values) {
        choices.append_range(choicesWith(knownValueChoices(point, source), point.typed));
    } else if (const auto words = choicesWith(keywordChoices(source.channel), point.typed);
               !words.empty() && point.wanted != Fields) {
        choices.push_back(
            {FilterChoice::Kind::Heading, FilterCompletionTr::tr("Keywords and columns")});
        choices.append_range(words);
    }

    if (point.wanted == Anything && !point.typed.isEmpty()) {
        const QString shown = isMaskOn() ? source.valueMask()({}, point.typed) : point.typed;
        choices.push_back({FilterChoice::Kind::Text,
                           u"“%1”"_s.arg(shown),
                           FilterCompletionTr::tr("anywhere, as text"),
                           {},
                           point.typed,
                           quotedConstant(point.typed)});
    }
    return choices;
}

QString completedSearch(const QString &text, const CompletionPoint &point,
                        const FilterChoice &choice, const ChannelConfig &channel)
{
    if (point.wanted != CompletionPoint::Wanted::Values)
        return text.first(point.start) + choice.inserted;

    // The engine knows the component and the `where` of a value. The operator is the user's.
    std::vector<SearchTerm> known = splitSearch(choice.inserted, channel);
    if (point.term && known.size() == 1 && known.front().isCondition()) {
        known.front().condition.comparison.test = point.term->condition.comparison.test;
        known.front().condition.comparison.quantifier = point.term->condition.comparison.quantifier;
        known.front().isNegated = point.term->isNegated;
        return text.first(point.term->start) + searchLabel(known.front());
    }
    return text.first(point.start)
        + (keywordAt(point) ? quotedFilterValue(choice.word) : quotedConstant(choice.word));
}

} // namespace millrace::ui
