// SPDX-License-Identifier: GPL-3.0-or-later
// The part of condition_query.h for keywords.
#include "engine/base/literals.h"
#include "engine/model/diagnostics/diagnostic_table.h"
#include "engine/model/matching/condition_query.h"
#include "engine/model/matching/field_stage.h"
#include "engine/model/matching/filter_time.h"
#include "engine/model/matching/patient_search.h"
#include "engine/model/matching/search_pattern.h"
#include "engine/model/matching/value_lists.h"
#include "engine/model/matching/value_patterns.h"

#include <QCoreApplication>

namespace millrace {

namespace {

struct KeywordQueryTr
{
    Q_DECLARE_TR_FUNCTIONS(MessageFilter)
};

Error invalidKeywordValue(const QString &message)
{
    return {ErrorCode::Invalid, message};
}

template<typename T>
void addOnce(std::vector<T> &list, const T &value)
{
    if (std::ranges::count(list, value) == 0)
        list.push_back(value);
}

// Returns a query for a condition whose member `query` uses already.
MessageQuery &furtherPartOf(MessageQuery &query)
{
    return query.alternatives.emplace_back(1).front();
}

void matchNothing(MessageQuery &query)
{
    query.excluded.emplace_back();
}

void narrowRange(NumberRange &range, const NumberRange &limits)
{
    if (limits.from)
        range.from = std::max(*limits.from, range.from.value_or(*limits.from));
    if (limits.to)
        range.to = std::min(*limits.to, range.to.value_or(*limits.to));
}

// Returns the numbers that pass `test`, whose value stands for all from `first` to `last`.
NumberRange rangeOfTest(ConditionTest test, qint64 first, qint64 last)
{
    switch (test) {
    case ConditionTest::Less: return {{}, first - 1};
    case ConditionTest::AtMost: return {{}, last};
    case ConditionTest::Greater: return {last + 1, {}};
    case ConditionTest::AtLeast: return {first, {}};
    default: return {first, last};
    }
}

class KeywordCondition
{
public:
    KeywordCondition(const FilterKeyword &keyword, const SearchedCondition &searched)
        : m_keyword(keyword), m_searched(searched), m_values(searched.values())
    {}

    Result<void> addTo(MessageQuery &query) const
    {
        using enum FilterKey;
        if (m_keyword.key == Content)
            return addContent(query);
        RETURN_IF_ERROR(checkTest());

        switch (m_keyword.key) {
        case Status: return addStatuses(query);
        case Outcome: return addOutcomes(query);
        case Channel: return checkChannel();
        case Cause: return addCauses(query);
        case Connector: return addConnectors(query);
        case AnyOf: return addWholeWords(query);
        case Has: return addEach(query, &KeywordCondition::addHas);
        case Processed: return addEach(query, &KeywordCondition::addProcessed);
        case Patient: return addEach(query, &KeywordCondition::addPatient);
        case Delay: return addEach(query, &KeywordCondition::addDelay);
        case After:
        case Before:
        case On:
        case Received: return addEach(query, &KeywordCondition::addTime);
        case Id:
            return m_values.size() > 1 ? addIdList(query)
                                       : addEach(query, &KeywordCondition::addNumbers);
        default: return addEach(query, &KeywordCondition::addNumbers);
        }
    }

private:
    using AddValue = Result<void> (KeywordCondition::*)(MessageQuery &, const QString &) const;

    bool isWanted() const { return m_searched.wanted == Wanted::Present; }

    // Returns the query for a condition whose member has no negation.
    MessageQuery &plainPartOf(MessageQuery &query) const
    {
        return isWanted() ? query : query.excluded.emplace_back();
    }

    Result<void> checkTest() const
    {
        using enum FilterKey;
        constexpr std::array ordered{Id, Original, Import, Attempts, Revision, Delay, Received};
        const bool hasOrder = std::ranges::count(ordered, m_keyword.key) > 0;
        const ConditionTest test = m_searched.test();
        // As alternatives, these would not describe the same connector as the status.
        const bool takesOneValue = m_keyword.key == Attempts || m_keyword.key == Revision
            || m_keyword.key == Has;
        if (takesOneValue && m_values.size() > 1) {
            return invalidKeywordValue(
                KeywordQueryTr::tr("%1 takes one value. Join whole conditions with “or”")
                    .arg(m_keyword.word()));
        }
        if (test == ConditionTest::OneOf || (hasOrder && isOrdering(test) && m_values.size() == 1))
            return {};
        if (m_keyword.needsColon()) {
            return invalidKeywordValue(
                KeywordQueryTr::tr("%1 must be followed by a colon, as in %1:")
                    .arg(m_keyword.word()));
        }
        return invalidKeywordValue(
            (hasOrder ? KeywordQueryTr::tr("Compare %1 with “is”, or with > or < and one value")
                      : KeywordQueryTr::tr("Compare %1 with “is” or “is not”"))
                .arg(m_keyword.word()));
    }

    Result<void> addEach(MessageQuery &query, AddValue add) const
    {
        const bool needsOne = isWanted() && m_values.size() > 1;
        std::vector<MessageQuery> alternatives;
        for (const QString &value : m_values)
            RETURN_IF_ERROR((this->*add)(needsOne ? alternatives.emplace_back() : query, value));
        if (needsOne)
            query.alternatives.push_back(std::move(alternatives));
        return {};
    }

    Result<void> addStatuses(MessageQuery &query) const
    {
        MessageQuery &part = isWanted() && !query.statuses.empty() ? furtherPartOf(query) : query;
        for (const QString &name : m_values) {
            const std::optional<MessageStatus> status = statusFromName(name.toUpper());
            if (!status && outcomeFromName(name.toLower())) {
                return invalidKeywordValue(
                    KeywordQueryTr::tr("“%1” is not a status, but an outcome: write outcome is %1")
                        .arg(name));
            }
            if (!status) {
                return invalidKeywordValue(
                    KeywordQueryTr::tr("“%1” is not a status: R received, F filtered, T "
                                       "transformed, S sent, Q queued, E error, P pending. For a "
                                       "field of that name, write its path, as in $.status")
                        .arg(name));
            }
            addOnce(isWanted() ? part.statuses : part.withoutStatuses, *status);
        }
        return {};
    }

    Result<void> addOutcomes(MessageQuery &query) const
    {
        std::vector<MessageOutcome> named;
        for (const QString &name : m_values) {
            const std::optional<MessageOutcome> outcome = outcomeFromName(name);
            if (!outcome) {
                return invalidKeywordValue(
                    KeywordQueryTr::tr("outcome: expects failed, waiting, unconfirmed, resolved, "
                                       "delivered or filtered"));
            }
            named.push_back(*outcome);
        }

        std::vector<MessageOutcome> &outcomes = query.outcomes;
        if (outcomes.empty())
            outcomes.assign(allMessageOutcomes.begin(), allMessageOutcomes.end());
        std::erase_if(outcomes, [&](MessageOutcome outcome) {
            return (std::ranges::count(named, outcome) > 0) != isWanted();
        });
        if (outcomes.empty())
            matchNothing(query);
        return {};
    }

    // A combinedChannel() has no ID, and stands for any name.
    Result<void> checkChannel() const
    {
        const ChannelConfig &channel = m_searched.channel;
        if (channel.id.isEmpty() || m_values.contains(channel.name, Qt::CaseInsensitive))
            return {};
        return invalidKeywordValue(
            KeywordQueryTr::tr("“%1” is not among the channels that are searched")
                .arg(m_values.join(u", "_s)));
    }

    Result<void> addCauses(MessageQuery &query) const
    {
        static const QRegularExpression errorKey(u"^[0-9a-f]{8}$"_s);
        static const QRegularExpression warningKey(u"^w[0-9a-f]{8}$"_s);
        const auto isOfWarning = [](const QString &cause) {
            return cause.contains(warningKey) || findDiagnosticType(cause.toUtf8());
        };
        const bool areErrors = m_values.filter(errorKey).size() == m_values.size();
        if (!areErrors && !std::ranges::all_of(m_values, isOfWarning)) {
            return invalidKeywordValue(
                KeywordQueryTr::tr("cause: expects the key of a group in Errors by cause, or the "
                                   "code of a warning; use error: to search for text"));
        }

        if (!isWanted()) {
            (areErrors ? query.withoutCauses : query.withoutWarningCauses) += m_values;
            return {};
        }
        const auto causes = areErrors ? &MessageQuery::causes : &MessageQuery::warningCauses;
        ((query.*causes).isEmpty() ? query : furtherPartOf(query)).*causes = m_values;
        return {};
    }

    Result<void> addConnectors(MessageQuery &query) const
    {
        if (!query.connectors.empty()) {
            return invalidKeywordValue(
                KeywordQueryTr::tr("A search has one condition on connector. List the names, as in "
                                   "connector is a, b"));
        }

        // The name of a connector can itself contain commas, and a list can stand in one quotation.
        const ChannelConfig &channel = m_searched.channel;
        QStringList names;
        for (const QString &value : connectorNamed(channel, m_values.join(u','))
                 ? QStringList(m_values.join(u','))
                 : m_values)
            names += connectorNamed(channel, value) ? QStringList(value) : value.split(u',');
        for (const QString &name : std::as_const(names)) {
            const std::optional<MetaDataId> connector = connectorNamed(channel, name.trimmed());
            if (!connector)
                return unknownConnector(name, channel);
            addOnce(query.connectors, *connector);
        }
        return {};
    }

    Result<void> addTime(MessageQuery &query, const QString &value) const
    {
        const std::optional<FilterTimeSpan> span = readTimeSpan(value, m_searched.now);
        if (!span) {
            return invalidKeywordValue(KeywordQueryTr::tr("%1: expects a time: %2")
                                           .arg(m_keyword.word(), timeSpanExamples()));
        }

        const ConditionTest test = m_keyword.key == FilterKey::After ? ConditionTest::AtLeast
            : m_keyword.key == FilterKey::Before                     ? ConditionTest::Less
                                                                     : m_searched.test();
        MessageQuery &part = plainPartOf(query);
        narrowHalfOpen(part.receivedFrom, part.receivedBefore,
                       rangeOfTest(test, span->start, std::max(span->end - 1, span->start)));
        return {};
    }

    static void narrowHalfOpen(std::optional<qint64> &from, std::optional<qint64> &before,
                               NumberRange limits)
    {
        NumberRange range{from, before};
        if (limits.to)
            ++*limits.to;
        narrowRange(range, limits);
        from = range.from;
        before = range.to;
    }

    Result<NumberRange> rangeOf(const QString &value) const
    {
        static const QRegularExpression form(
            uR"(\A(?:(\d{1,18})|(?=\.*\d)(\d{1,18})?(?:\.\.|-)(\d{1,18})?)\z)"_s);
        const QRegularExpressionMatch match = form.match(value);
        const auto numberAt = [&match](int group) {
            return match.hasCaptured(group) ? std::optional(match.captured(group).toLongLong())
                                            : std::nullopt;
        };
        const bool isRange = !match.hasCaptured(1);
        const bool namesZero = !isOrdering(m_searched.test())
            && (numberAt(1) == 0 || numberAt(3) == 0) && m_keyword.key != FilterKey::Attempts;
        if (!match.hasMatch() || namesZero || (isRange && isOrdering(m_searched.test()))) {
            return invalidKeywordValue(
                KeywordQueryTr::tr("%1: expects a number or a range, as in %1:5 or %1:5..20")
                    .arg(m_keyword.word()));
        }
        if (!isRange)
            return rangeOfTest(m_searched.test(), *numberAt(1), *numberAt(1));
        if (numberAt(2) && numberAt(3) && numberAt(2) > numberAt(3)) {
            return invalidKeywordValue(
                KeywordQueryTr::tr("%1: the range ends before it begins").arg(m_keyword.word()));
        }
        return NumberRange{numberAt(2), numberAt(3)};
    }

    Result<void> addNumbers(MessageQuery &query, const QString &value) const
    {
        ASSIGN_OR_RETURN(const NumberRange range, rangeOf(value));
        MessageQuery &part = plainPartOf(query);
        switch (m_keyword.key) {
        case FilterKey::Original: narrowRange(part.originalId, range); break;
        case FilterKey::Import: narrowRange(part.importId, range); break;
        case FilterKey::Attempts: narrowRange(part.attempts, range); break;
        case FilterKey::Revision: narrowRange(part.revision, range); break;
        default: narrowHalfOpen(part.since, part.before, range);
        }
        return {};
    }

    Result<void> addIdList(MessageQuery &query) const
    {
        std::vector<MessageId> ids;
        for (const QString &value : m_values) {
            ASSIGN_OR_RETURN(const NumberRange range, rangeOf(value));
            if (!range.from || range.from != range.to)
                return addEach(query, &KeywordCondition::addNumbers);
            ids.push_back(*range.from);
        }
        MessageQuery &part = plainPartOf(query);
        (part.ids.empty() ? part : furtherPartOf(part)).ids = ids;
        return {};
    }

    Result<void> addDelay(MessageQuery &query, const QString &value) const
    {
        static const QRegularExpression duration(
            uR"(\A(\d{1,6}) ?(?:(ms)|(s|sec|seconds?)|(m|min|minutes?)|(h|hours?)|(d|days?))\z)"_s);
        constexpr std::array<qint64, 5> units{1, 1000, 60'000, 3'600'000, 86'400'000};
        const QRegularExpressionMatch match = duration.match(value.toLower());
        if (!match.hasMatch()) {
            return invalidKeywordValue(KeywordQueryTr::tr(
                "delay expects a duration, as in delay>30s, delay>5m or delay<2h"));
        }
        const qint64 millis = match.captured(1).toLongLong()
            * units[size_t(match.lastCapturedIndex() - 2)];
        narrowRange(plainPartOf(query).delay, rangeOfTest(m_searched.test(), millis, millis));
        return {};
    }

    // Only whole words match, so that neither O51 nor O5-1 counts as the order O5.
    Result<void> addWholeWords(MessageQuery &query) const
    {
        if (m_values.contains(QString()))
            return invalidKeywordValue(
                KeywordQueryTr::tr("any: expects a list of values, as in any:a,b,c"));

        ContentCondition condition{{}, ContentCondition::Kind::Pattern, {}, m_searched.wanted};
        for (const QString &value : m_values) {
            const QString word = QRegularExpression::escape(value).replace("\\*"_L1,
                                                                           "\\p{Xan}*"_L1);
            condition.listed.push_back(
                {value, uR"((?<!\p{Xan}|\d[-.])%1(?!\p{Xan}|[-.]\d))"_s.arg(word)});
        }
        ASSIGN_OR_RETURN(condition.text, checkedPatternOfList(condition.listed));
        query.contents.push_back(condition);
        return {};
    }

    Result<void> addPatient(MessageQuery &query, const QString &value) const
    {
        if (value.contains(u'*')) {
            return invalidKeywordValue(
                KeywordQueryTr::tr("patient: matches whole words. To find a part of a name, search "
                                   "for text or for a field, as in PID-5.1 starts with Sm"));
        }
        if (PatientSearch(value).isEmpty()) {
            return invalidKeywordValue(
                KeywordQueryTr::tr("patient: expects a name, an identifier or a birth date, as in "
                                   "patient:\"Ann Lee 1944-02-11\""));
        }
        static const QRegularExpression identifiers(
            uR"(\A[^,\s]*\d[^,\s]*(,[^,\s]*\d[^,\s]*)+\z)"_s);
        if (value.contains(identifiers)) {
            return invalidKeywordValue(
                KeywordQueryTr::tr("patient: describes one patient. To list several, write "
                                   "patient is 123 or 456"));
        }

        query.contents.push_back(
            {value, ContentCondition::Kind::Patient, {ContentType::Raw}, m_searched.wanted});
        return {};
    }

    static void requireAnswer(MessageQuery &query, std::optional<bool> MessageQuery::*question,
                              Wanted answer)
    {
        const bool isYes = answer == Wanted::Present;
        if (query.*question == !isYes)
            matchNothing(query);
        query.*question = isYes;
    }

    Result<void> addHas(MessageQuery &query, const QString &value) const
    {
        static const std::map<QString, std::optional<bool> MessageQuery::*> questions{
            {u"error"_s, &MessageQuery::hasError},
            {u"failure"_s, &MessageQuery::hasFailure},
            {u"waiting"_s, &MessageQuery::hasWaiting},
            {u"warning"_s, &MessageQuery::hasWarning},
            {u"resolved-warning"_s, &MessageQuery::hasResolvedWarning},
            {u"repair"_s, &MessageQuery::hasRepair},
            {u"attachment"_s, &MessageQuery::hasAttachment}};
        const auto found = questions.find(value);
        if (found == questions.end()) {
            return invalidKeywordValue(
                KeywordQueryTr::tr("has: expects error, failure, waiting, warning, "
                                   "resolved-warning, repair or attachment"));
        }
        requireAnswer(query, found->second, m_searched.wanted);
        return {};
    }

    Result<void> addProcessed(MessageQuery &query, const QString &value) const
    {
        if (value != u"yes" && value != u"no")
            return invalidKeywordValue(KeywordQueryTr::tr("processed: expects yes or no"));
        requireAnswer(query, &MessageQuery::isProcessed,
                      (value == u"yes") == isWanted() ? Wanted::Present : Wanted::Absent);
        return {};
    }

    Result<void> addContent(MessageQuery &query) const
    {
        using enum ConditionTest;
        const ConditionTest test = m_searched.test();
        if (test == OneOf || test == Exactly || isOrdering(test)) {
            return invalidKeywordValue(
                KeywordQueryTr::tr("Write %1 contains \"a\", or %1 matches and a regular "
                                   "expression; put the words in quotes to search for them")
                    .arg(m_keyword.word()));
        }
        if (m_values.contains(QString())) {
            return invalidKeywordValue(
                KeywordQueryTr::tr("%1: expects search text, as in %1:\"PV1|1\"")
                    .arg(m_keyword.word()));
        }

        ContentCondition condition{m_values.front(), ContentCondition::Kind::Text, m_keyword.types,
                                   m_searched.wanted};
        if (test != Contains || m_values.size() > 1) {
            ASSIGN_OR_RETURN(const ValuePattern values,
                             valuePatternOf(m_searched.condition.comparison, Hl7Escapes::Differ));
            condition.kind = ContentCondition::Kind::Pattern;
            condition.text = values.pattern;
            if (test != Matches)
                condition.listed = values.listed;
        }
        query.contents.push_back(std::move(condition));
        return {};
    }

    const FilterKeyword &m_keyword;
    const SearchedCondition &m_searched;
    const QStringList m_values;
};

} // namespace

Result<void> addKeywordCondition(MessageQuery &query, const FilterKeyword &keyword,
                                 const SearchedCondition &searched)
{
    return KeywordCondition(keyword, searched).addTo(query);
}

Error unknownConnector(const QString &name, const ChannelConfig &channel)
{
    QStringList names{u"Source"_s};
    for (const ConnectorConfig &destination : channel.destinations)
        names += destination.name;
    return invalidKeywordValue(KeywordQueryTr::tr("“%1” is not a connector of this channel: %2")
                                   .arg(name, names.join(u", "_s)));
}

} // namespace millrace
