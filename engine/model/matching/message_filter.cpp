// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/model/matching/message_filter.h"

#include "engine/base/literals.h"
#include "engine/model/diagnostics/diagnostic_table.h"
#include "engine/model/matching/field_condition.h"
#include "engine/model/matching/field_search.h"
#include "engine/model/matching/field_stage.h"
#include "engine/model/matching/filter_time.h"
#include "engine/model/matching/filter_words.h"
#include "engine/model/matching/ordered_values.h"
#include "engine/model/matching/patient_search.h"
#include "engine/model/matching/search_pattern.h"
#include "engine/model/matching/value_lists.h"

#include <QCoreApplication>
#include <QLocale>
#include <QRegularExpression>
#include <QSet>
#include <QStringList>

#include <algorithm>

namespace millrace {

namespace {

struct MessageFilterTr
{
    Q_DECLARE_TR_FUNCTIONS(MessageFilter)
};

constexpr qsizetype longestTerm = 80; // For terms created by menu actions.

template<typename T>
void addOnce(std::vector<T> &list, const T &value)
{
    if (std::find(list.begin(), list.end(), value) == list.end())
        list.push_back(value);
}

// Adds terms to the query. Error messages state the problem and then what is allowed.
class Reader
{
public:
    Reader(const ChannelConfig &channel, const QDateTime &now, MessageQuery &query)
        : m_channel(channel), m_now(now), m_query(query)
    {}

    QString read(const FilterTerm &term)
    {
        m_term = &term;
        if (term.op == FilterOperator::Words)
            return readWords();
        const MetaDataColumn *column = columnOf(term.key);
        if (const StagedField field = stagedField(); !column && FieldSelector::parse(field.path))
            return readField(field);
        const FilterKeyword *keyword = filterKeyword(term.key);
        const bool isPattern = term.op == FilterOperator::Matches
            || term.op == FilterOperator::MatchesNot;
        const bool isKeyword = keyword
            && (term.op == FilterOperator::Colon || !column
                || (isPattern && keyword->key == FilterKey::Content));
        if (isKeyword)
            return readKeyword(*keyword);
        if (term.key.contains(u" where "))
            return MessageFilterTr::tr(
                "The fields before and after “where” must be in the same segment or item");
        return column ? readColumn(*column) : unknownKey();
    }

private:
    const QString &value() const { return m_term->value; }
    StagedField stagedField() const
    {
        // Elsewhere, ICD10 is more likely a column that has been removed. A combinedChannel() has
        // no ID.
        const bool mayReadX12 = m_channel.id.isEmpty()
            || m_channel.source.transformer.inbound.name == u"EDI/X12";
        return StagedField::parse(
            withDashedFields(mayReadX12 ? withDashedX12Element(m_term->key) : m_term->key));
    }
    Wanted wanted(bool isNot) const
    {
        return m_term->isNegated != isNot ? Wanted::Absent : Wanted::Present;
    }

    const MetaDataColumn *columnOf(const QString &key) const
    {
        for (const MetaDataColumn &column : m_channel.metaDataColumns) {
            if (columnKey(column.name).compare(key, Qt::CaseInsensitive) == 0)
                return &column;
        }
        return nullptr;
    }

    QString readKeyword(const FilterKeyword &word)
    {
        using enum FilterKey;
        const bool takesNot = word.key == Status || word.key == Has || word.key == Processed
            || word.key == Content || word.key == Outcome || word.key == Cause || word.key == AnyOf
            || word.key == Patient;
        if (m_term->isNegated && !takesNot)
            return MessageFilterTr::tr(
                       "“-” negates status:, has:, processed:, columns and text, but not %1:")
                .arg(word.word());

        const bool takesNumbers = word.key == Id || word.key == Original || word.key == Import
            || word.key == Attempts || word.key == Revision || word.key == Delay;
        const bool isPattern = m_term->op == FilterOperator::Matches
            || m_term->op == FilterOperator::MatchesNot;
        const bool fits = m_term->op == FilterOperator::Colon
            || (word.key == Content ? isPattern : takesNumbers && !isPattern);
        if (!fits || m_term->op == FilterOperator::NotEqual)
            return word.key == Content
                ? MessageFilterTr::tr(
                      "%1 must be followed by a colon, or by ~ and a regular expression")
                      .arg(word.word())
                : MessageFilterTr::tr("%1 must be followed by a colon, as in %1:").arg(word.word());

        switch (word.key) {
        case Status: return readStatuses();
        case Outcome: return readOutcomes();
        case Channel: return readChannel();
        case Cause: return readCauses();
        case Connector: return readConnectors();
        case After:
        case Before:
        case On: return readDate(word.key);
        case Id: return readId();
        case Original: return readRange(m_query.originalId, 1);
        case Import: return readRange(m_query.importId, 1);
        case Attempts: return readRange(m_query.attempts, 0);
        case Revision: return readRange(m_query.revision, 1);
        case Delay: return readDelay();
        case AnyOf: return readAnyOf();
        case Patient: return readPatient();
        case Has: return readHas();
        case Processed: return readProcessed();
        case Content: return readContent(word.types);
        }
        return {};
    }

    QString readStatuses()
    {
        const QStringList names = value().split(QLatin1Char(','), Qt::SkipEmptyParts);
        if (names.isEmpty())
            return MessageFilterTr::tr(
                "status: expects letters or names, as in status:E,Q or status:error");
        for (const QString &name : names) {
            const QString upper = name.trimmed().toUpper();
            const auto status = upper.size() == 1 ? statusFromLetter(upper[0])
                                                  : statusFromName(upper);
            if (!status)
                return MessageFilterTr::tr("“%1” is not a status: R received, F filtered, T "
                                           "transformed, S sent, Q queued, E error, P pending")
                    .arg(name);
            addOnce(m_term->isNegated ? m_query.withoutStatuses : m_query.statuses, *status);
        }
        return {};
    }

    QString readOutcomes()
    {
        std::vector<MessageOutcome> named;
        for (const QString &name : value().split(u',')) {
            const std::optional<MessageOutcome> outcome = outcomeFromName(name);
            if (!outcome)
                return MessageFilterTr::tr("outcome: expects failed, waiting, unconfirmed, "
                                           "resolved, delivered or filtered");
            named.push_back(*outcome);
        }
        std::vector<MessageOutcome> &outcomes = m_query.outcomes;
        if (outcomes.empty())
            outcomes.assign(allMessageOutcomes.begin(), allMessageOutcomes.end());
        std::erase_if(outcomes, [&](MessageOutcome outcome) {
            return (std::ranges::count(named, outcome) > 0) == m_term->isNegated;
        });
        return outcomes.empty() ? MessageFilterTr::tr("No outcome matches all of these terms")
                                : QString();
    }

    // A combinedChannel() has no ID, and stands for any name.
    QString readChannel() const
    {
        if (m_channel.id.isEmpty() || m_channel.name.compare(value(), Qt::CaseInsensitive) == 0)
            return {};
        return MessageFilterTr::tr("“%1” is not among the channels that are searched").arg(value());
    }

    QString readCauses()
    {
        static const QRegularExpression keys(u"^[0-9a-f]{8}(,[0-9a-f]{8})*$"_s);
        const QStringList causes = value().split(u',');
        if (keys.match(value()).hasMatch()) {
            (m_term->isNegated ? m_query.withoutCauses : m_query.causes) += causes;
            return {};
        }

        const auto isOfWarning = [](const QString &cause) {
            static const QRegularExpression key(u"^w[0-9a-f]{8}$"_s);
            return key.match(cause).hasMatch() || findDiagnosticType(cause.toUtf8());
        };
        if (!std::ranges::all_of(causes, isOfWarning))
            return MessageFilterTr::tr("cause: expects the key of a group in Errors by cause, or "
                                       "the code of a warning; use error: to search for text");
        (m_term->isNegated ? m_query.withoutWarningCauses : m_query.warningCauses) += causes;
        return {};
    }

    QString readConnectors()
    {
        // A connector name can itself contain commas.
        const bool isOne = connectorNamed(m_channel, value()).has_value();
        const QStringList names = isOne ? QStringList(value())
                                        : value().split(QLatin1Char(','), Qt::SkipEmptyParts);
        for (const QString &name : names) {
            const auto connector = connectorNamed(m_channel, name.trimmed());
            if (!connector)
                return noConnector(name);
            addOnce(m_query.connectors, *connector);
        }
        return names.isEmpty() ? noConnector({}) : QString();
    }

    QString noConnector(const QString &name) const
    {
        QStringList names{u"Source"_s};
        for (const ConnectorConfig &destination : m_channel.destinations)
            names += destination.name;
        return MessageFilterTr::tr("“%1” is not a connector of this channel: %2")
            .arg(name, names.join(QLatin1String(", ")));
    }

    QString readDate(FilterKey key)
    {
        const auto span = readTimeSpan(value(), m_now);
        if (!span)
            return MessageFilterTr::tr("%1: expects a time: %2")
                .arg(m_term->key.toLower(), timeSpanExamples());
        if (key != FilterKey::Before)
            m_query.receivedFrom = std::max(m_query.receivedFrom.value_or(span->start),
                                            span->start);
        if (key != FilterKey::After) {
            const Timestamp end = key == FilterKey::On ? std::max(span->end, span->start + 1)
                                                       : span->start;
            m_query.receivedBefore = std::min(m_query.receivedBefore.value_or(end), end);
        }
        return {};
    }

    QString readRange(NumberRange &range, qint64 minValue)
    {
        const QString key = m_term->key.toLower();
        const QString wants =
            MessageFilterTr::tr("%1: expects a number or a range, as in %1:5 or %1:5..20").arg(key);
        const QString separator = value().indexOf(u'-') > 0 ? u"-"_s : u".."_s;
        const qsizetype split = value().indexOf(separator);
        const bool isRange = split >= 0
            && (m_term->op == FilterOperator::Colon || m_term->op == FilterOperator::Equal);
        const auto read = [&](const QString &text, std::optional<qint64> &number) {
            bool ok = false;
            const qint64 parsed = text.toLongLong(&ok);
            ok = ok && parsed >= minValue;
            if (ok)
                number = parsed;
            return ok;
        };

        if (isRange) {
            const QString first = value().first(split);
            const QString last = value().sliced(split + separator.size());
            if ((first.isEmpty() && last.isEmpty())
                || (!first.isEmpty() && !read(first, range.from))
                || (!last.isEmpty() && !read(last, range.to)))
                return wants;
        } else {
            std::optional<qint64> number;
            if (!read(value(), number))
                return wants;
            switch (m_term->op) {
            case FilterOperator::Less: range.to = *number - 1; break;
            case FilterOperator::LessOrEqual: range.to = *number; break;
            case FilterOperator::Greater: range.from = *number + 1; break;
            case FilterOperator::GreaterOrEqual: range.from = *number; break;
            default: range = {*number, *number};
            }
        }

        return range.from && range.to && *range.from > *range.to
            ? MessageFilterTr::tr("%1: the range ends before it begins").arg(key)
            : QString();
    }

    QString readIdList()
    {
        std::vector<MessageId> ids;
        for (const QString &text : m_term->choices) {
            ids.push_back(text.toLongLong());
            if (ids.back() < 1 || m_term->op != FilterOperator::Colon || !m_query.ids.empty())
                return MessageFilterTr::tr("id: takes one list of numbers, as in id:5,8,13");
        }
        m_query.ids = ids;
        return {};
    }

    QString readId()
    {
        if (m_term->choices.size() > 1)
            return readIdList();
        NumberRange range{m_query.since, {}};
        if (m_query.before)
            range.to = *m_query.before - 1;
        const QString problem = readRange(range, 1);
        m_query.since = range.from;
        if (range.to)
            m_query.before = *range.to + 1;
        return problem;
    }

    QString readDelay()
    {
        static const QRegularExpression duration(uR"(^(\d{1,6})(ms|s|m|min|h|d)$)"_s);
        static const QHash<QString, qint64> units{{u"ms"_s, 1},        {u"s"_s, 1000},
                                                  {u"m"_s, 60'000},    {u"min"_s, 60'000},
                                                  {u"h"_s, 3'600'000}, {u"d"_s, 86'400'000}};
        const QRegularExpressionMatch match = duration.match(value().toLower());
        const bool isEquality = m_term->op == FilterOperator::Equal
            || m_term->op == FilterOperator::ExactlyEqual;
        if (!match.hasMatch() || isEquality)
            return MessageFilterTr::tr(
                "delay expects a duration, as in delay>30s, delay>5m or delay<2h");

        const qint64 millis = match.captured(1).toLongLong() * units.value(match.captured(2));
        switch (m_term->op) {
        case FilterOperator::Less: m_query.delay.to = millis - 1; break;
        case FilterOperator::LessOrEqual: m_query.delay.to = millis; break;
        case FilterOperator::Greater: m_query.delay.from = millis + 1; break;
        default: m_query.delay.from = millis;
        }
        return {};
    }

    // Only whole words match, so that neither O51 nor O5-1 counts as the order O5.
    QString readAnyOf()
    {
        if (m_term->choices.contains(QString()))
            return MessageFilterTr::tr("any: expects a list of values, as in any:a,b,c");

        ContentCondition condition{{}, ContentCondition::Kind::Pattern, {}, wanted(false)};
        for (const QString &choice : m_term->choices) {
            const QString word = QRegularExpression::escape(choice).replace("\\*"_L1,
                                                                            "\\p{Xan}*"_L1);
            condition.listed.push_back(
                {choice, uR"((?<!\p{Xan}|\d[-.])%1(?!\p{Xan}|[-.]\d))"_s.arg(word)});
        }
        condition.text = patternOfList(condition.listed);
        m_query.contents.push_back(condition);
        return listProblem(condition.text);
    }

    QString readPatient()
    {
        if (value().contains(u'*'))
            return MessageFilterTr::tr("patient: matches whole words. To find a part of a name, "
                                       "search for text or for a field, as in PID-5.1=Sm*");
        if (hasPersonKey(value()))
            return MessageFilterTr::tr("patient: no longer takes a key that begins with #p. Search "
                                       "for the identifier alone");
        if (PatientSearch(value()).isEmpty())
            return MessageFilterTr::tr("patient: expects a name, an identifier or a birth date, as "
                                       "in patient:\"Ann Lee 1944-02-11\"");

        static const QRegularExpression digit(uR"(\d)"_s);
        const QStringList &choices = m_term->choices;
        if (choices.size() > 1 && choices.filter(digit).size() == choices.size())
            return MessageFilterTr::tr("patient: describes one patient. To list identifiers, use "
                                       "their field, as in PID-3.1=123,456");

        m_query.contents.push_back(
            {value(), ContentCondition::Kind::Patient, {ContentType::Raw}, wanted(false)});
        return {};
    }

    static QString listProblem(const QString &pattern)
    {
        return compileSearchPattern(pattern).isValid()
            ? QString()
            : MessageFilterTr::tr("This list is too long: search for a part of it at a time");
    }

    QString readHas()
    {
        const bool has = !m_term->isNegated;
        if (value().compare(QLatin1String("error"), Qt::CaseInsensitive) == 0)
            m_query.hasError = has;
        else if (value().compare(QLatin1String("failure"), Qt::CaseInsensitive) == 0)
            m_query.hasFailure = has;
        else if (value().compare(QLatin1String("waiting"), Qt::CaseInsensitive) == 0)
            m_query.hasWaiting = has;
        else if (value().compare(QLatin1String("warning"), Qt::CaseInsensitive) == 0)
            m_query.hasWarning = has;
        else if (value().compare(QLatin1String("resolved-warning"), Qt::CaseInsensitive) == 0)
            m_query.hasResolvedWarning = has;
        else if (value().compare(QLatin1String("repair"), Qt::CaseInsensitive) == 0)
            m_query.hasRepair = has;
        else if (value().compare(QLatin1String("attachment"), Qt::CaseInsensitive) == 0)
            m_query.hasAttachment = has;
        else
            return MessageFilterTr::tr("has: expects error, failure, waiting, warning, "
                                       "resolved-warning, repair or attachment");
        return {};
    }

    QString readProcessed()
    {
        const QString answer = value().toLower();
        if (answer != QLatin1String("yes") && answer != QLatin1String("no"))
            return MessageFilterTr::tr("processed: expects yes or no");
        m_query.isProcessed = (answer == QLatin1String("yes")) != m_term->isNegated;
        return {};
    }

    QString readContent(const std::vector<ContentType> &types)
    {
        const QString key = m_term->key.toLower();
        if (value().isEmpty())
            return MessageFilterTr::tr("%1: expects search text, as in %1:\"PV1|1\"").arg(key);
        const bool isPattern = m_term->op != FilterOperator::Colon;
        if (isPattern) {
            if (const QString problem = patternProblem(); !problem.isEmpty())
                return problem;
        }
        m_query.contents.push_back(
            {value(), isPattern ? ContentCondition::Kind::Pattern : ContentCondition::Kind::Text,
             types, wanted(m_term->op == FilterOperator::MatchesNot)});
        return {};
    }

    QString readWords()
    {
        if (m_term->isNegated)
            return MessageFilterTr::tr("Negate a condition in words, as in PID-8 is not \"F\"");
        const Result<FieldCondition> condition = FieldCondition::parse(value());
        if (!condition)
            return condition.error().message;

        m_query.contents.push_back({.text = conditionLabel(condition->written()),
                                    .kind = ContentCondition::Kind::Condition,
                                    .field = condition->field().toString(),
                                    .formats = stageFormatsOf(m_channel)});
        return {};
    }

    QString readFieldComparison(ContentCondition condition)
    {
        const std::optional<QString> pattern = patternOfComparison(m_term->op, value());
        if (!pattern)
            return MessageFilterTr::tr(
                       "Compare the field %1 with =, != or ~; > and < take a number "
                       "such as 6.5, or a date such as 20260302 or 202603020930")
                .arg(m_term->key);

        condition.text = *pattern;
        m_query.contents.push_back(std::move(condition));
        return {};
    }

    QString readField(const StagedField &field)
    {
        using enum FilterOperator;
        const FilterOperator op = m_term->op;
        ContentCondition condition{value(), ContentCondition::Kind::Pattern, field.types,
                                   wanted(op == NotEqual || op == MatchesNot), field.path};
        condition.formats = stageFormatsOf(m_channel);
        if (!field.connector.isEmpty()) {
            condition.connector = connectorNamed(m_channel, field.connector);
            if (!condition.connector)
                return noConnector(field.connector);
        }
        if (op == Less || op == LessOrEqual || op == Greater || op == GreaterOrEqual)
            return readFieldComparison(condition);

        if (op == Matches || op == MatchesNot) {
            if (const QString problem = patternProblem(); !problem.isEmpty())
                return problem;
        } else if (value().isEmpty()) {
            condition.text = u"[^&^]"_s; // More than the separators of empty parts.
            condition.wanted = wanted(op != NotEqual);
        } else if (m_term->choices.contains(QString())) {
            return MessageFilterTr::tr(
                "Commas list values, as in PID-8=F,M; quote a value that contains one");
        } else if (m_term->choices.size() > 1 || op == ExactlyEqual) {
            condition.listed = listedValues();
            condition.text = patternOfList(condition.listed);
            if (const QString problem = listProblem(condition.text); !problem.isEmpty())
                return problem;
        } else {
            condition.kind = ContentCondition::Kind::Text;
        }

        m_query.contents.push_back(std::move(condition));
        return {};
    }

    QString patternProblem() const
    {
        const QRegularExpression pattern = compileSearchPattern(value());
        return pattern.isValid()
            ? QString()
            : MessageFilterTr::tr(
                  "“%1” is not a valid regular expression: %2; escape literal characters with \\")
                  .arg(value(), pattern.errorString());
    }

    QString readColumn(const MetaDataColumn &column)
    {
        using Comparison = ColumnCondition::Comparison;
        ColumnCondition condition;
        condition.column = column.name;
        const FilterOperator op = m_term->op;
        condition.wanted = wanted(op == FilterOperator::NotEqual
                                  || op == FilterOperator::MatchesNot);
        condition.value = QString();
        const bool isEquality = op == FilterOperator::Colon || op == FilterOperator::Equal
            || op == FilterOperator::ExactlyEqual || op == FilterOperator::NotEqual;
        if (value().isEmpty()) {
            if (!isEquality)
                return MessageFilterTr::tr("%1 needs a value to compare with, as in %1>5")
                    .arg(m_term->key);
            condition.comparison = Comparison::HasValue;
            condition.wanted = condition.wanted == Wanted::Present ? Wanted::Absent
                                                                   : Wanted::Present;
            if (column.type != MetaDataColumnType::String)
                condition.value = Value();
        } else if (op == FilterOperator::Matches || op == FilterOperator::MatchesNot) {
            if (column.type != MetaDataColumnType::String)
                return MessageFilterTr::tr(
                           "%1 is not a text column: compare it with =, !=, <, <=, > or >=")
                    .arg(m_term->key);
            if (const QString problem = patternProblem(); !problem.isEmpty())
                return problem;
            condition.comparison = Comparison::Pattern;
            condition.value = value();
        } else if (m_term->choices.size() > 1) {
            if (!isEquality || column.type != MetaDataColumnType::String
                || m_term->choices.contains(QString()))
                return MessageFilterTr::tr("Commas list values of a text column, as in name=a,b; "
                                           "quote a value that contains one");
            condition.comparison = Comparison::Pattern;
            condition.listed = listedValues();
            condition.value = patternOfList(condition.listed);
            if (const QString problem = listProblem(condition.value.toText()); !problem.isEmpty())
                return problem;
        } else if (const QString problem = readComparison(column, condition); !problem.isEmpty()) {
            return problem;
        }

        m_query.columns.push_back(std::move(condition));
        return {};
    }

    // Matches each choice as readComparison() would match it alone.
    std::vector<ListedValue> listedValues() const
    {
        const bool isExact = m_term->op == FilterOperator::ExactlyEqual;
        const QString whole = isExact ? uR"(\A(?-i:%1)\z)"_s : uR"(\A(?s:%1)\z)"_s;

        // The text of an element is compared without the spaces around it.
        const Result<FieldSelector> path = FieldSelector::parse(stagedField().path);
        const bool isElement = path && path->syntax() == FieldSelector::Syntax::Xml
            && path->attribute().isEmpty();

        std::vector<ListedValue> values;
        for (const QString &typed : m_term->choices) {
            const QString choice = isElement ? typed.trimmed() : typed;
            QStringList parts = isExact ? QStringList(choice) : choice.split(u'*');
            for (QString &part : parts)
                part = QRegularExpression::escape(part);
            values.push_back({choice, whole.arg(parts.join(u".*"_s))});
        }
        return values;
    }

    QString readComparison(const MetaDataColumn &column, ColumnCondition &condition) const
    {
        using Comparison = ColumnCondition::Comparison;
        switch (m_term->op) {
        case FilterOperator::Less: condition.comparison = Comparison::Less; break;
        case FilterOperator::LessOrEqual: condition.comparison = Comparison::LessOrEqual; break;
        case FilterOperator::Greater: condition.comparison = Comparison::Greater; break;
        case FilterOperator::GreaterOrEqual:
            condition.comparison = Comparison::GreaterOrEqual;
            break;
        default: condition.comparison = Comparison::Equal;
        }

        switch (column.type) {
        case MetaDataColumnType::String: {
            condition.value = value();
            const bool isExact = m_term->op == FilterOperator::ExactlyEqual;
            condition.letters = isExact ? Qt::CaseSensitive : Qt::CaseInsensitive;
            if (condition.comparison == Comparison::Equal && !isExact
                && value().contains(QLatin1Char('*')))
                condition.comparison = Comparison::Wildcards;
            return {};
        }
        case MetaDataColumnType::Number: {
            bool ok = false;
            condition.value = value().toDouble(&ok);
            return ok
                ? QString()
                : MessageFilterTr::tr("%1 expects a number, not “%2”").arg(m_term->key, value());
        }
        case MetaDataColumnType::Boolean: {
            const QString lower = value().toLower();
            condition.value = lower == QLatin1String("true") || lower == QLatin1String("yes");
            const bool isTruth = lower == QLatin1String("true") || lower == QLatin1String("false")
                || lower == QLatin1String("yes") || lower == QLatin1String("no");
            return isTruth && condition.comparison == Comparison::Equal
                ? QString()
                : MessageFilterTr::tr("%1 expects true or false").arg(m_term->key);
        }
        case MetaDataColumnType::Timestamp: return readTime(condition);
        }
        return {};
    }

    // A day is an interval, so "later" means after its end.
    QString readTime(ColumnCondition &condition) const
    {
        using Comparison = ColumnCondition::Comparison;
        const auto span = readTimeSpan(value(), m_now);
        if (!span)
            return MessageFilterTr::tr("%1 expects a time: %2")
                .arg(m_term->key, timeSpanExamples());
        const bool atEnd = condition.comparison == Comparison::LessOrEqual
            || condition.comparison == Comparison::Greater;
        condition.value = DateValue{atEnd ? std::max(span->end, span->start + 1) : span->start};
        condition.end = DateValue{std::max(span->end, span->start + 1)};
        if (condition.comparison == Comparison::LessOrEqual)
            condition.comparison = Comparison::Less;
        else if (condition.comparison == Comparison::Greater)
            condition.comparison = Comparison::GreaterOrEqual;
        else if (condition.comparison == Comparison::Equal)
            condition.comparison = Comparison::Within;
        return {};
    }

    QString unknownKey() const
    {
        QStringList columns;
        for (const MetaDataColumn &column : m_channel.metaDataColumns)
            columns += columnKey(column.name).toLower();
        QString sentence = MessageFilterTr::tr(
                               "Unknown keyword “%1”. Keywords include status:, connector:, "
                               "after:, before:, on:, id:, original:, import:, attempts:, has:, "
                               "processed:, error:, text:, raw:, sent: and others")
                               .arg(m_term->key);
        if (!columns.isEmpty())
            sentence +=
                MessageFilterTr::tr("; columns are %1").arg(columns.join(QLatin1String(", ")));
        return sentence + MessageFilterTr::tr("; use quotes to search the content");
    }

    const ChannelConfig &m_channel;
    const QDateTime &m_now;
    MessageQuery &m_query;
    const FilterTerm *m_term = nullptr;
};

// "and" and "or" between two terms are mistaken operators, and so are they and "not" next to a
// keyed term. Otherwise they are search text, as in "Portland OR" and "not found".
QString connectiveProblem(const std::vector<FilterTerm> &terms, size_t at)
{
    const auto hasKey = [&terms](size_t index) {
        return index < terms.size() && !terms[index].key.isEmpty();
    };
    const FilterTerm &term = terms[at];
    if (!term.key.isEmpty() || term.isQuoted || term.isNegated)
        return {};

    const QString word = term.value.toLower();
    const bool isLast = at + 1 == terms.size();
    const bool joinsTerms = at > 0 && !isLast && (word == u"and" || word == u"or");
    const bool negatesTerm = !isLast && term.value == u"NOT";
    const bool isBesideKey = hasKey(at + 1) || (at > 0 && hasKey(at - 1));
    if (!isBesideKey && joinsTerms && word == u"or")
        return MessageFilterTr::tr(
            "“or” is not supported: list the words, as in any:400100,400107; "
            "quote the word to search for it");
    if (!isBesideKey && !joinsTerms && !negatesTerm)
        return {};

    if (word == QLatin1String("where") && at + 1 < terms.size()
        && (FieldSelector::parse(terms[at + 1].value) || terms[at + 1].op == FilterOperator::Words))
        return MessageFilterTr::tr("Put the value last, as in PID-3.1 where PID-3.5 is MR=123");
    if (word == u"where" && at > 0 && terms[at - 1].op == FilterOperator::Words)
        return MessageFilterTr::tr("After “where”, write a condition such as OBX-3 is \"K\"");
    if (word == QLatin1String("or"))
        return MessageFilterTr::tr(
            "“or” is not supported: list statuses with commas, as in status:E,Q, and likewise the "
            "values of a column; quote the word to search for it");
    if (word == QLatin1String("and"))
        return MessageFilterTr::tr(
            "“and” is not needed because all terms must match; quote the word to search for it");
    if (word == QLatin1String("not"))
        return MessageFilterTr::tr(
            "Use “-” to negate a term, as in -status:F; quote “not” to search for it");
    return {};
}

// In `patient:Ann Lee`, the second word would be text, and match any Ann whose doctor is a Lee.
QString unquotedPatientProblem(const std::vector<FilterTerm> &terms, size_t at)
{
    const FilterTerm &term = terms[at];
    if (at == 0 || !term.key.isEmpty() || term.isQuoted || term.isNegated)
        return {};

    const FilterTerm &before = terms[at - 1];
    const FilterKeyword *keyword = filterKeyword(before.key);
    if (!keyword || keyword->key != FilterKey::Patient || before.op != FilterOperator::Colon
        || before.isQuoted)
        return {};
    return MessageFilterTr::tr("Put all words about the patient in quotes, as in "
                               "patient:\"Ann Lee\". Words after the quotes are searched as text");
}

// Searching for a mistaken comparison as text would find nothing, as if no such message existed.
// `typed` includes any quotes.
QString comparisonProblem(const QString &typed)
{
    static const QRegularExpression fieldPath(
        uR"(^-?([A-Z]\w\w?(\[\d+\])?-\d|msg\[|tmp\[|/\w|\$\.)[-\w.\[\]()'/@]*(!?[=~]|[:<>]))"_s,
        QRegularExpression::CaseInsensitiveOption);
    if (fieldPath.match(typed).hasMatch())
        return MessageFilterTr::tr("Write a path as in PID-5.1, /Patient/id/@value or $.name[0]; "
                                   "use quotes to search for this text");
    if (!StagedField::parse(typed.mid(typed.startsWith(u'-') ? 1 : 0)).connector.isEmpty())
        return MessageFilterTr::tr(
            "After a stage and a connector, name a field, as in sent[Lab]:PID-8=F. To search that "
            "connector for text, use connector:");
    return {};
}

// As words, "id < 10" would match nearly every message, and a command may delete what it matches.
// An operator that is attached to a value, as in "glucose <5", is text unless it follows a subject.
QString spacedOperatorProblem(const QString &before, const QString &typed,
                              const ChannelConfig &channel, const QDateTime &now)
{
    static const QRegularExpression loneOperator(uR"(^(?:!?=|(?:[<>]=?|<>|!?~|:)$))"_s);
    static const QRegularExpression leadingOperator(uR"(^(?:[<>:]|!?~))"_s);
    const auto completesCondition = [&] {
        const std::vector<FilterTerm> joined = splitFilter(before + typed);
        return joined.size() == 1 && !joined.front().key.isEmpty()
            && parseMessageFilter(before + typed, channel, now).isValid();
    };
    if (!typed.contains(loneOperator) && !(typed.contains(leadingOperator) && completesCondition()))
        return {};
    return MessageFilterTr::tr(
        "Write a comparison without spaces, as in name=a; use quotes to search for this text");
}

// The label of a rule that no search can run would otherwise be searched as text, and find nothing.
QString foreignLabelProblem(const QString &line, const FilterTerm &term)
{
    const QString rest = line.mid(term.start + term.length);
    static const QRegularExpression remark(uR"(\A +\([^()]* [^()]*\))"_s);
    if (term.op == FilterOperator::Words && rest.contains(remark))
        return MessageFilterTr::tr(
            "The part of this rule's condition in parentheses cannot be searched for. If you leave "
            "it out, the search may find messages that the rule does not accept");

    if (!term.key.isEmpty() || !looksLikeCondition(line, term))
        return {};
    static const QRegularExpression code(uR"([$\[(])"_s);
    static const QRegularExpression column(uR"(\Acolumn\d+\z)"_s);
    if (term.value.contains(column))
        return MessageFilterTr::tr("Name a column by its path, as in //row/column3 is \"a\"; quote "
                                   "“%1” to search for the words")
            .arg(term.value);
    if (term.value.contains(code))
        return MessageFilterTr::tr("A search tests fields such as PID-5.1 or $.id, and runs no "
                                   "script; quote “%1” to search for the words")
            .arg(term.value);
    return {};
}

// In "Doe, Jane" the comma only separates the words.
QString searchedText(const FilterTerm &term)
{
    return !term.isQuoted && term.value.endsWith(u',') ? term.value.chopped(1) : term.value;
}

} // namespace

QString MessageFilter::problem() const
{
    for (const FilterWord &word : words) {
        if (!word.problem.isEmpty())
            return word.problem;
    }
    return {};
}

MessageQuery MessageFilter::query(const ChannelId &channel) const
{
    MessageQuery query = conditions;
    query.channelId = channel;
    return query;
}

MessageFilter parseMessageFilter(const QString &line, const ChannelConfig &channel,
                                 const QDateTime &now)
{
    MessageFilter filter;
    Reader reader(channel, now, filter.conditions);
    const std::vector<FilterTerm> terms = splitFilter(line);
    for (size_t at = 0; at < terms.size(); ++at) {
        const FilterTerm &term = terms[at];
        QString problem = connectiveProblem(terms, at);
        if (problem.isEmpty())
            problem = unquotedPatientProblem(terms, at);
        if (problem.isEmpty())
            problem = comparisonProblem(line.mid(term.start, term.length));
        if (problem.isEmpty()) {
            const bool followsWord = at > 0 && terms[at - 1].key.isEmpty();
            problem = spacedOperatorProblem(
                followsWord ? line.mid(terms[at - 1].start, terms[at - 1].length) : QString(),
                line.mid(term.start, term.length), channel, now);
        }
        if (problem.isEmpty() && comparesRootlessPath(line.mid(term.start, term.length))) {
            problem = MessageFilterTr::tr(
                "Write a field as $.name[0].family, /Patient/name[1]/family, "
                "//row[1]/column1 or NM1[2]-3; use quotes to search the content");
        }
        if (const QString foreign = foreignLabelProblem(line, term); !foreign.isEmpty()) {
            problem = foreign;
        } else if (!term.key.isEmpty()) {
            problem = reader.read(term);
        } else if (const QString text = searchedText(term); problem.isEmpty() && !text.isEmpty()) {
            filter.conditions.contents.push_back(
                {text,
                 ContentCondition::Kind::Text,
                 {},
                 term.isNegated ? Wanted::Absent : Wanted::Present});
        }
        if (term.keyLength)
            filter.words.push_back({term.start, term.keyLength, FilterWord::Kind::Key, problem});
        if (term.length > term.keyLength) {
            filter.words.push_back(
                {term.start + term.keyLength, term.length - term.keyLength,
                 term.keyLength ? FilterWord::Kind::Value : FilterWord::Kind::Text, problem});
        }
    }
    return filter;
}

Result<void> checkQuotedConditions(const QString &line)
{
    for (const FilterTerm &term : splitFilter(line)) {
        if (term.op != FilterOperator::Words || term.isQuoted)
            continue;

        QStringList words = splitOutsideQuotes(line.mid(term.start, term.length), u" "_s);
        words.removeAll(QString());
        for (QString &word : words) {
            if (!word.contains(u'"'))
                word = quotedConstant(word.endsWith(u',') ? word.chopped(1) : word);
        }
        const Result<FieldCondition> condition = FieldCondition::parse(term.value);
        const QString asWords =
            MessageFilterTr::tr("To search for the words, write %1").arg(words.join(u' '));
        if (!condition)
            return Error{ErrorCode::Invalid, condition.error().message + u' ' + asWords};
        return Error{ErrorCode::Invalid,
                     MessageFilterTr::tr("“%1” can be read in two ways. For the condition, write "
                                         "%2. %3")
                         .arg(term.value, conditionLabel(condition->written()), asWords)};
    }
    return {};
}

ChannelConfig combinedChannel(const std::vector<ChannelConfig> &channels)
{
    ChannelConfig combined;
    QSet<QString> columns;
    QSet<std::pair<MetaDataId, QString>> destinations;
    for (const ChannelConfig &channel : channels) {
        for (const MetaDataColumn &column : channel.metaDataColumns) {
            if (!columns.contains(column.name.toUpper()))
                combined.metaDataColumns.push_back(column);
            columns.insert(column.name.toUpper());
        }
        for (const ConnectorConfig &destination : channel.destinations) {
            if (!destinations.contains({destination.metaDataId, destination.name}))
                combined.destinations.push_back(destination);
            destinations.insert({destination.metaDataId, destination.name});
        }
    }
    return combined;
}

Result<std::vector<MessageQuery>> channelQueries(const QString &line,
                                                 const std::vector<ChannelConfig> &channels)
{
    const QDateTime now = QDateTime::currentDateTime();
    const ChannelConfig combined = combinedChannel(channels);
    QString problem = parseMessageFilter(line, combined, now).problem();
    if (!problem.isEmpty())
        return Error{ErrorCode::Invalid, problem};
    std::vector<MessageQuery> queries;
    for (ChannelConfig channel : channels) {
        // The first column of a name counts. One that the channel lacks has no values there.
        std::ranges::copy(combined.metaDataColumns, std::back_inserter(channel.metaDataColumns));
        const MessageFilter filter = parseMessageFilter(line, channel, now);
        if (filter.isValid())
            queries.push_back(filter.query(channel.id));
        else
            problem = filter.problem();
    }
    if (queries.empty() && !channels.empty())
        return Error{ErrorCode::Invalid, problem};
    return queries;
}

QString columnKey(const QString &column)
{
    QString key = column;
    for (QChar &c : key) {
        if (!c.isLetterOrNumber() && c != QLatin1Char('.'))
            c = QLatin1Char('_');
    }
    return key.isEmpty() || key[0].isLetter() ? key : QLatin1Char('_') + key;
}

QString connectorTerm(MetaDataId connector, const QString &name)
{
    const bool byName = !name.isEmpty() && !name.contains(QLatin1Char('"'));
    return QLatin1String("connector:")
        + (connector == sourceMetaDataId ? u"Source"_s
               : byName                  ? QLatin1Char('"') + name + QLatin1Char('"')
                                         : QString::number(connector));
}

QString connectorTerm(MetaDataId connector, const ChannelConfig &channel)
{
    const ConnectorConfig *config = channel.connector(connector);
    return connectorTerm(connector, config ? config->name : QString());
}

QString messageFilterLine(const std::vector<MessageStatus> &statuses,
                          std::optional<MetaDataId> connector, const ChannelConfig &channel)
{
    const ConnectorConfig *config = connector ? channel.connector(*connector) : nullptr;
    return messageFilterLine(statuses, connector, config ? config->name : QString());
}

QString messageFilterLine(const std::vector<MessageStatus> &statuses,
                          std::optional<MetaDataId> connector, const QString &connectorName)
{
    if (statuses.empty())
        return {};
    QStringList letters;
    for (const MessageStatus status : statuses)
        letters += QString(QLatin1Char(char(status)));
    const QString line = QLatin1String("status:") + letters.join(QLatin1Char(','));
    return connector ? line + QLatin1Char(' ') + connectorTerm(*connector, connectorName) : line;
}

QString columnTerm(const MetaDataColumn &column, const Value &value, Wanted wanted)
{
    QString text = value.isNull() ? QString() : value.toText();
    if (const DateValue *date = value.get<DateValue>())
        text = QDateTime::fromMSecsSinceEpoch(date->time).toString(u"yyyy-MM-dd HH:mm:ss.zzz"_s);
    else if (const double *number = value.get<double>())
        text = QString::number(*number, 'g', QLocale::FloatingPointShortest);
    const QString key = columnKey(column.name).toLower();
    if (text.isEmpty())
        return key + (wanted == Wanted::Absent ? u"!="_s : u"="_s);
    // Only == takes an asterisk literally, and a value that begins with = needs it too.
    if (text.contains(u'*') || text.startsWith(u'='))
        return (wanted == Wanted::Absent ? u"-"_s : QString()) + key + u"=="_s
            + quotedFilterValue(text);
    return key + (wanted == Wanted::Absent ? u"!="_s : u"="_s) + quotedFilterValue(text);
}

QString fieldTerm(const QString &path, const QString &value)
{
    return path + u"=="_s + quotedFilterValue(value);
}

QString channelTerm(const QString &name)
{
    return u"channel:"_s + quotedFilterValue(name);
}

QString causeTerm(const QString &cause, Wanted wanted)
{
    return (wanted == Wanted::Absent ? u"-cause:"_s : u"cause:"_s) + cause;
}

QString outcomeTerm(MessageOutcome outcome, Wanted wanted)
{
    return (wanted == Wanted::Absent ? u"-outcome:"_s : u"outcome:"_s) + outcomeName(outcome);
}

QString timeTerm(const QString &word, Timestamp time)
{
    const auto local = [](Timestamp at) { return QDateTime::fromMSecsSinceEpoch(at); };
    // When the clocks go back, the local times of an hour occur twice.
    const bool mayRepeat = local(time - 3'600'000).offsetFromUtc()
        > local(time + 3'600'000).offsetFromUtc();
    return u"%1:\"%2\""_s.arg(word,
                              mayRepeat ? local(time).toUTC().toString(Qt::ISODateWithMs)
                                        : local(time).toString(u"yyyy-MM-dd HH:mm:ss.zzz"_s));
}

QString contentTerm(const QString &word, const QString &text, Wanted wanted)
{
    QString line = text.trimmed();
    const auto end = std::find_if(line.begin(), line.end(), [](QChar c) {
        return c == QLatin1Char('\n') || c == QLatin1Char('\r');
    });
    line.truncate(end - line.begin());
    return (wanted == Wanted::Absent ? u"-"_s : QString()) + word + QLatin1Char(':')
        + quotedFilterValue(line.left(longestTerm));
}

} // namespace millrace
