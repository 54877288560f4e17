// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/model/matching/filter_words.h"

#include "engine/base/literals.h"
#include "engine/model/matching/field_search.h"
#include "engine/model/matching/field_stage.h"

#include <QCoreApplication>
#include <QRegularExpression>
#include <QStringList>

#include <algorithm>
#include <iterator>

namespace millrace {

namespace {

struct Operator
{
    const char *text;
    FilterOperator op;
};

// Longer ones first.
constexpr Operator operators[] = {
    {"!=", FilterOperator::NotEqual},       {"!~", FilterOperator::MatchesNot},
    {"==", FilterOperator::ExactlyEqual},   {"<=", FilterOperator::LessOrEqual},
    {">=", FilterOperator::GreaterOrEqual}, {":", FilterOperator::Colon},
    {"=", FilterOperator::Equal},           {"<", FilterOperator::Less},
    {">", FilterOperator::Greater},         {"~", FilterOperator::Matches},
};

bool mayBeInKey(QChar c)
{
    return c.isLetterOrNumber() || c == QLatin1Char('_') || c == QLatin1Char('.');
}

// Returns the length of a key such as `sent:PID-5`, or 0. Unless a comparison follows, the term
// searches that stage for a text, as `sent://host:80` does.
qsizetype stagedKeyLength(const QString &text)
{
    const StagedField field = StagedField::parse(text);
    const qsizetype length = field.types.empty() ? 0 : FieldSelector::pathLength(field.path);
    const QStringView rest = QStringView(field.path).sliced(length);
    const bool isCompared = std::ranges::any_of(operators, [rest](const Operator &each) {
        return each.op != FilterOperator::Colon && rest.startsWith(QLatin1String(each.text));
    });
    return length > 0 && isCompared ? text.size() - rest.size() : 0;
}

// Reads "-key:" and advances `at` past it. Leaves `at` unchanged if there is no key.
void readKey(const QString &line, int &at, FilterTerm &term)
{
    int end = at;
    if (line[end] == QLatin1Char('-') && end + 1 < line.size() && !line[end + 1].isSpace()) {
        term.isNegated = true;
        at = ++end;
    }

    const int name = end;
    const QString dashed = withDashedFields(line.mid(name));
    end += int(stagedKeyLength(dashed));
    if (end == name)
        end += int(FieldSelector::pathLength(dashed));
    if (end == name) {
        if (end >= line.size() || !(line[end].isLetter() || line[end] == QLatin1Char('_')))
            return;
        while (end < line.size() && mayBeInKey(line[end]))
            ++end;
    }

    const QStringView rest = QStringView(line).sliced(end);
    const auto found = std::find_if(std::begin(operators), std::end(operators),
                                    [&rest](const Operator &candidate) {
                                        return rest.startsWith(QLatin1String(candidate.text));
                                    });
    if (found == std::end(operators))
        return;

    term.key = line.mid(name, end - name);
    term.op = found->op;
    at = end + int(qstrlen(found->text));
    term.keyLength = at - term.start;
}

bool startsOtherTerm(const QString &line, int at)
{
    FilterTerm term;
    if (at < line.size())
        readKey(line, at, term);
    return !term.key.isEmpty() || term.isNegated;
}

// Mail programs and word processors replace the quotes around a phrase with these.
bool isTypographicQuote(QChar c)
{
    return c == u'“' || c == u'”' || c == u'„';
}

void readValue(const QString &line, int &at, FilterTerm &term)
{
    const bool isTypographic = at < line.size() && isTypographicQuote(line[at]);
    bool inQuotes = false;
    qsizetype choiceStart = 0;
    qsizetype spacedCommas = 0;
    const bool takesList = term.op == FilterOperator::Equal || term.op == FilterOperator::NotEqual
        || term.op == FilterOperator::ExactlyEqual || term.key.toLower() == u"any"
        || term.key.toLower() == u"id";
    for (; at < line.size(); ++at) {
        if (!inQuotes && line[at].isSpace()) {
            const bool followsComma = choiceStart > 0 && choiceStart == term.value.size();
            // In "a, b, c" the spaces belong to the list, but in "a,b, c" the last comma is a slip.
            spacedCommas += followsComma && line[at - 1] == u',' ? 1 : 0;
            if (takesList && followsComma && spacedCommas == term.choices.size()
                && !startsOtherTerm(line, at + 1))
                continue;
            break;
        }

        const bool isQuote = isTypographic ? isTypographicQuote(line[at]) : line[at] == u'"';
        if (isQuote && inQuotes && at + 1 < line.size() && line[at + 1] == line[at]) {
            term.value += line[++at];
        } else if (isQuote) {
            inQuotes = !inQuotes;
            term.isQuoted = true;
        } else {
            if (!inQuotes && line[at] == u',') {
                term.choices += term.value.mid(choiceStart);
                choiceStart = term.value.size() + 1;
            }
            term.value += line[at];
        }
    }
    term.choices += term.value.mid(choiceStart);
}

// Returns the length of the field and the operator with which `text` begins, or 0.
qsizetype comparedFieldLength(const QString &text, QString *field = nullptr)
{
    static const QRegularExpression quantifier(uR"(\A(?i:any|every|no) +)"_s);
    static const QRegularExpression segment(uR"(\A[A-Z][A-Z\d]{2}(?:\[\d+\])?(?= ))"_s);
    static const QRegularExpression comparison(
        uR"(\A +(?i:(?:is +not|is|contains|does not contain) +(?=\S))"
        uR"(|(?:exists|does not exist)(?!\S)))"_s);
    // Many a sentence begins with three capitals, as "SQL is wrong" does.
    static const QRegularExpression comparisonOfSegment(
        uR"(\A (?:is (?:not )?(?=["']|empty(?!\S))|(?:contains|does not contain) (?=["'])))"_s);

    const qsizetype start = quantifier.match(text).capturedLength();
    const QString rest = withDashedFields(text.mid(start));
    const qsizetype path = FieldSelector::pathLength(rest.left(rest.indexOf(u" where ")));
    const qsizetype name = path > 0 ? path : segment.match(rest).capturedLength();
    const qsizetype words =
        (path > 0 ? comparison : comparisonOfSegment).match(rest.mid(name)).capturedLength();
    if (name == 0 || words == 0)
        return 0;
    if (field)
        *field = rest.first(name);
    return start + name + words;
}

// Advances `at` past a list of values. One without quotation marks ends at a space.
void readComparedValues(const QString &line, int &at, FilterTerm &term)
{
    static const QRegularExpression value(
        uR"(\A(?:((?:"(?:[^"]|"")*+"|'[^']*'|[“„][^“”]*[”“]|empty)(?![^\s,]))|[^\s,]*))"
        uR"((?:(\s*,(?! where )\s*(?:or\s+)?|\s+or\s+)(?=\S)|,)?)"_s);
    for (bool hasMore = true; hasMore;) {
        const QRegularExpressionMatch match = value.match(line.mid(at));
        term.isQuoted &= match.hasCaptured(1);
        hasMore = match.hasCaptured(2);
        at += int(match.capturedLength());
    }
}

// Finds out where a condition in words ends; parseCondition() reads it. Leaves `at` unchanged if
// none begins there.
bool readConditionInWords(const QString &line, int &at, FilterTerm &term)
{
    static const QRegularExpression prefix(uR"(\A(?:-|Only if )?)"_s);
    const int start = at + int(prefix.match(line.mid(at, 8)).capturedLength());
    qsizetype length = comparedFieldLength(line.mid(start), &term.key);
    if (length == 0)
        return false;

    term.op = FilterOperator::Words;
    term.isNegated = line[at] == u'-';
    term.isQuoted = true;
    term.keyLength = start + int(length) - at;
    static const QRegularExpression where(uR"(\A +(?i:where) +)"_s);
    static const QRegularExpression also(uR"(\A +(?i:and) +)"_s);
    at = start;
    for (const QRegularExpression *joint = &where; length > 0; joint = &also) {
        at += int(length);
        if (line[at - 1] == u' ')
            readComparedValues(line, at, term);
        else
            term.isQuoted = false; // The text of an error may say "PID-3 does not exist".

        const qsizetype gap = joint->match(line.mid(at)).capturedLength();
        length = gap > 0 ? comparedFieldLength(line.mid(at + gap)) : 0;
        at += length > 0 ? int(gap) : 0;
    }

    term.value = line.mid(start, at - start);
    if (!term.value.contains(u'"') && !term.value.contains(u'\''))
        std::ranges::replace_if(term.value, isTypographicQuote, u'"');
    term.choices = {term.value};
    return true;
}

} // namespace

QString FilterKeyword::helpText() const
{
    return QCoreApplication::translate("MessageFilter", help);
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

std::vector<FilterTerm> splitFilter(const QString &line)
{
    std::vector<FilterTerm> terms;
    for (int at = 0; at < line.size();) {
        if (line[at].isSpace()) {
            ++at;
            continue;
        }
        FilterTerm term;
        term.start = at;
        if (!readConditionInWords(line, at, term)) {
            readKey(line, at, term);
            readValue(line, at, term);
        }
        term.length = at - term.start;
        terms.push_back(std::move(term));
    }
    return terms;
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
    if (before.isEmpty() || (before.back().isSpace() && !before.trimmed().endsWith(u',')))
        return QLatin1String("any:") + list;
    return QStringView(u"=:, ").contains(before.back()) ? list : QString(u',' + list);
}

bool looksLikeCondition(const QString &line, const FilterTerm &term)
{
    static const QRegularExpression comparison(
        uR"(\A (?:is|is not|contains|does not contain) (?:"|'""'|\$\{|=|empty(?!\S)))"_s);
    const FilterKeyword *keyword = filterKeyword(term.key);
    const bool isText = term.key.isEmpty() || (keyword && keyword->key == FilterKey::Content);
    return isText && line[term.start] != u'"'
        && line.mid(term.start + term.length).contains(comparison);
}

bool isConnectorTerm(const FilterTerm &term)
{
    const FilterKeyword *keyword = filterKeyword(term.key);
    return keyword && keyword->key == FilterKey::Connector && term.op == FilterOperator::Colon;
}

QString quotedFilterValue(const QString &value)
{
    // After a stage, a text such as /a=1 would be taken for a field.
    const bool isPlain = !value.isEmpty() && !value.contains(QLatin1Char('"'))
        && !value.contains(u',') && !value.startsWith(QLatin1Char('-'))
        && !isTypographicQuote(value.front()) && stagedKeyLength(u"raw:"_s + value) == 0
        && std::none_of(value.begin(), value.end(), [](QChar c) { return c.isSpace(); });
    return isPlain ? value
                   : QLatin1Char('"')
            + QString(value).replace(QLatin1Char('"'), QLatin1String("\"\"")) + QLatin1Char('"');
}

QString withFilterTerms(const QString &line, const QString &terms)
{
    QStringList parts;
    std::vector<FilterTerm> old = splitFilter(line);
    for (const FilterTerm &term : old)
        parts += line.mid(term.start, term.length);
    for (const FilterTerm &fresh : splitFilter(terms)) {
        const QString text = terms.mid(fresh.start, fresh.length);
        if (parts.contains(text))
            continue;
        const auto same = std::find_if(old.begin(), old.end(), [&fresh](const FilterTerm &term) {
            return !fresh.isNegated && !term.isNegated && !fresh.key.isEmpty()
                && term.op == fresh.op && term.key.compare(fresh.key, Qt::CaseInsensitive) == 0;
        });
        const bool isRemoval = fresh.op == FilterOperator::Colon && fresh.value.isEmpty();
        if (same != old.end() && isRemoval) {
            parts.removeAt(same - old.begin());
            old.erase(same);
        } else if (same != old.end()) {
            parts[same - old.begin()] = text;
        } else if (!isRemoval) {
            parts += text;
            old.push_back(fresh);
        }
    }
    return parts.join(QLatin1Char(' '));
}

} // namespace millrace
