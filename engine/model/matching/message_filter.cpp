// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/model/matching/message_filter.h"

#include "engine/base/literals.h"
#include "engine/model/matching/search_query.h"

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

void addWordsOf(const SearchTerm &term, std::vector<FilterWord> &words)
{
    using enum FilterWord::Kind;
    for (const SearchTerm &member : term.members)
        addWordsOf(member, words);
    if (!term.members.empty())
        return;

    const int end = term.start + term.length;
    const int valueStart = term.isCondition() ? std::min(term.valueStart, end) : term.start;
    if (valueStart > term.start)
        words.push_back({term.start, valueStart - term.start, Key, {}});
    if (end > valueStart)
        words.push_back({valueStart, end - valueStart, term.isCondition() ? Value : Text, {}});
}

void markProblem(const SearchProblem &problem, std::vector<FilterWord> &words)
{
    bool isMarked = false;
    for (FilterWord &word : words) {
        if (word.start < problem.start + problem.length
            && problem.start < word.start + word.length) {
            word.problem = problem.message;
            isMarked = true;
        }
    }
    if (!isMarked) { // A parenthesis or a connective.
        words.insert(std::ranges::upper_bound(words, problem.start, {}, &FilterWord::start),
                     {problem.start, problem.length, FilterWord::Kind::Text, problem.message});
    }
}

// Adds the place of the problem, for those who do not see it underlined.
Error placedProblemOf(const MessageFilter &filter, const QString &line)
{
    const auto word = std::ranges::find_if_not(filter.words, &QString::isEmpty,
                                               &FilterWord::problem);
    if (word->start == 0)
        return {ErrorCode::Invalid, word->problem};
    constexpr qsizetype shownCharacters = 24;
    const QString rest = line.sliced(word->start);
    return {
        ErrorCode::Invalid,
        MessageFilterTr::tr("At character %1, “%2”: %3")
            .arg(QString::number(word->start + 1),
                 rest.size() > shownCharacters ? QString(rest.first(shownCharacters) + u'…') : rest,
                 word->problem)};
}

// Of `sent[Lab]:PID-3 is 1 or id is 2`, the second part can hold in a channel that lacks Lab. So
// this gives `channel` the other destinations of `combined`, with IDs that no message has.
std::optional<MessageQuery> queryBesideMissingStages(const QString &line, ChannelConfig channel,
                                                     const ChannelConfig &combined,
                                                     const QDateTime &now)
{
    constexpr MetaDataId missing = std::numeric_limits<MetaDataId>::max();
    for (ConnectorConfig destination : combined.destinations) {
        destination.metaDataId = missing;
        channel.destinations.push_back(destination);
    }
    const MessageFilter filter = parseMessageFilter(line, channel, now);
    const MessageQuery &query = filter.conditions;
    const bool needsMissing = std::ranges::contains(query.connectors, missing)
        || std::ranges::contains(query.contents, missing, &ContentCondition::connector);
    if (!filter.isValid() || needsMissing)
        return std::nullopt;
    return filter.query(channel.id);
}

Result<void> checkTermsToActOn(const QString &line, const std::vector<SearchTerm> &terms)
{
    const auto unclear = [](const QString &message) { return Error{ErrorCode::Invalid, message}; };
    QSet<QString> listed;
    for (const SearchTerm &term : terms) {
        RETURN_IF_ERROR(checkTermsToActOn(line, term.members));
        if (term.kind == SearchTerm::Kind::Text && !term.isQuoted) {
            return unclear(MessageFilterTr::tr("“%1” is no condition. To act on the messages that "
                                               "contain this text, put it in quotes: %2")
                               .arg(term.text, quotedConstant(term.text)));
        }
        if (!term.isCondition())
            continue;

        // This is also what remains of `PID-3=$ID "text"` if the shell's variable is not set.
        static const QRegularExpression looseOperator(uR"([^\s!=<>](?:!?=|==|:)\s+\z)"_s);
        const QString &subject = term.condition.comparison.field;
        if (line.sliced(term.start, term.valueStart - term.start).contains(looseOperator)) {
            return unclear(MessageFilterTr::tr("The value of %1 may be missing. Write its operator "
                                               "with a space on both sides, or on neither")
                               .arg(subject));
        }

        const bool takesList = term.hasKey(FilterKey::Status) || term.hasKey(FilterKey::Cause);
        if (!takesList || term.excludes())
            continue;
        const bool followsOr =
            line.first(term.start).trimmed().endsWith(u" or", Qt::CaseInsensitive);
        if (listed.contains(subject) && !term.followsAnd && !followsOr) {
            return unclear(
                MessageFilterTr::tr("Two conditions on %1 could mean both or either. "
                                    "Join them with “and”, or list the values with commas")
                    .arg(subject));
        }
        listed += subject;
    }
    return {};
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
    const std::vector<SearchTerm> terms = splitSearch(line, channel);
    for (const SearchTerm &term : terms)
        addWordsOf(term, filter.words);
    for (const SearchProblem &problem : addSearchTerms(filter.conditions, terms, channel, now))
        markProblem(problem, filter.words);
    return filter;
}

Result<void> checkSearchToActOn(const QString &line, const ChannelConfig &channel)
{
    return checkTermsToActOn(line, splitSearch(line, channel));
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
    MessageFilter refused = parseMessageFilter(line, combined, now);
    if (!refused.isValid())
        return placedProblemOf(refused, line);
    std::vector<MessageQuery> queries;
    for (ChannelConfig channel : channels) {
        // The first column of a name counts. One that the channel lacks has no values there.
        std::ranges::copy(combined.metaDataColumns, std::back_inserter(channel.metaDataColumns));
        const MessageFilter filter = parseMessageFilter(line, channel, now);
        if (filter.isValid())
            queries.push_back(filter.query(channel.id));
        else if (const auto query = queryBesideMissingStages(line, channel, combined, now))
            queries.push_back(*query);
        else
            refused = filter;
    }
    if (queries.empty() && !channels.empty())
        return placedProblemOf(refused, line);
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

const MetaDataColumn *columnWithKey(const ChannelConfig &channel, const QString &key)
{
    for (const MetaDataColumn &column : channel.metaDataColumns) {
        if (columnKey(column.name).compare(key, Qt::CaseInsensitive) == 0)
            return &column;
    }
    return nullptr;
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
    return conditionLabel(
        {{key,
          wanted == Wanted::Present ? ConditionTest::OneOf : ConditionTest::NoneOf,
          {{text}}}});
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
