// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/store/search/message_matcher.h"

#include "engine/base/literals.h"
#include "engine/model/matching/base64_runs.h"
#include "engine/model/matching/search_pattern.h"
#include "engine/store/search/decoded_text.h"
#include "engine/store/search/patient_identity.h"
#include "engine/store/search/searchable_content.h"
#include "engine/store/search/shown_text.h"

#include <QStringList>

#include <algorithm>
#include <array>
#include <compare>
#include <cstring>

namespace millrace {

namespace {

bool isAscii(const QString &text)
{
    return std::all_of(text.begin(), text.end(), [](QChar c) { return c.unicode() < 128; });
}

// Finds `lower`, which is ASCII in lower case, without copying the content. It skips from one
// occurrence of the rarest letter to the next, because memchr() is far faster than any loop.
bool containsIgnoringCase(const QByteArray &content, const QByteArray &lower)
{
    // The rank of each letter from a to z, beginning with the rarest.
    static constexpr std::array rankOf{24, 9,  15, 14, 25, 7,  8,  13, 23, 2, 4, 12, 16,
                                       18, 22, 17, 0,  20, 19, 21, 10, 11, 5, 3, 6,  1};
    const auto isLetter = [](char c) { return c >= 'a' && c <= 'z'; };
    const auto rarest = std::ranges::min_element(lower, {}, [&](char c) {
        return isLetter(c) ? rankOf[size_t(c - 'a')] : int(rankOf.size());
    });
    if (rarest == lower.end() || !isLetter(*rarest))
        return memmem(content.constData(), size_t(content.size()), lower.constData(),
                      size_t(lower.size()));
    if (content.size() < lower.size())
        return false;

    const qsizetype offset = rarest - lower.begin();
    const char *const end = content.constData() + content.size() - lower.size() + offset + 1;
    const auto isSame = [](char wanted, char c) {
        return wanted == (c >= 'A' && c <= 'Z' ? c - 'A' + 'a' : c);
    };
    for (const int letter : {int(*rarest), *rarest - 'a' + 'A'}) {
        for (const char *at = content.constData() + offset;
             (at = static_cast<const char *>(std::memchr(at, letter, size_t(end - at)))); ++at) {
            if (std::equal(lower.begin(), lower.end(), at - offset, isSame))
                return true;
        }
    }
    return false;
}

// Returns the longest run of ASCII letters and digits, in lower case. No wrapper escapes those.
QByteArray longestLiteral(const QString &text)
{
    static const QRegularExpression other(u"[^A-Za-z0-9]+"_s);
    return std::ranges::max(text.split(other), {}, &QString::size).toLatin1().toLower();
}

// `texts` are those of which a match must have one.
QByteArrayList literalsIn(const QStringList &texts)
{
    QByteArrayList literals;
    for (const QString &text : texts)
        literals += longestLiteral(text);

    constexpr qsizetype maxLiterals = 50; // Beyond that, parsing is faster than looking for each.
    const bool isUseless = literals.contains(QByteArray()) || literals.size() > maxLiterals;
    return isUseless ? QByteArrayList() : literals;
}

QByteArrayList literalsOf(const ContentCondition &condition)
{
    // The text of an XML element is joined from the parts between its children.
    if (condition.field.startsWith(u'/') && !condition.field.section(u' ', 0, 0).contains(u"/@"))
        return {};

    QStringList texts;
    if (condition.kind == ContentCondition::Kind::Text)
        texts += condition.text;
    for (const ListedValue &value : condition.listed)
        texts += value.text;
    return literalsIn(texts);
}

// Returns whether the value of a field may join the text before and after some markup.
bool mayJoinLiterals(const QByteArray &stored)
{
    const std::string_view bytes(stored.constData(), size_t(stored.size()));
    return bytes.find("![CDATA[") != bytes.npos || bytes.find("!--") != bytes.npos;
}

// By Unicode's rules of case, the Kelvin sign is a k, and the long s an s.
bool foldsToAscii(const QByteArray &stored)
{
    const std::string_view bytes(stored.constData(), size_t(stored.size()));
    return bytes.find("\u212A") != bytes.npos || bytes.find("\u017F") != bytes.npos;
}

QRegularExpression wholeText(const QString &text, ColumnCondition::Comparison comparison,
                             Qt::CaseSensitivity letters)
{
    QStringList parts;
    for (const QString &part : comparison == ColumnCondition::Comparison::Wildcards
             ? text.split(u'*')
             : QStringList(text))
        parts += QRegularExpression::escape(part);
    return QRegularExpression(QRegularExpression::anchoredPattern(parts.join(u".*"_s)),
                              QRegularExpression::DotMatchesEverythingOption
                                  | (letters == Qt::CaseInsensitive
                                         ? QRegularExpression::CaseInsensitiveOption
                                         : QRegularExpression::NoPatternOption));
}

Result<QRegularExpression> patternOf(const QString &text)
{
    QRegularExpression pattern = compileSearchPattern(text);
    if (!pattern.isValid())
        return Error{
            ErrorCode::Invalid,
            u"\"%1\" is not a valid regular expression: %2"_s.arg(text, pattern.errorString())};
    return pattern;
}

// When PCRE hits a resource limit the result is unknown. Treating it as "no match" could select the
// wrong messages for deletion.
Result<bool> isFound(const QRegularExpression &pattern, const QString &written, const QString &text)
{
    // PCRE refuses a text with a lone surrogate, which a JSON escape can produce.
    const QRegularExpressionMatch match = pattern.match(
        text.isValidUtf16() ? text : QString::fromUtf8(text.toUtf8()));
    if (!match.isValid())
        return Error{
            ErrorCode::Invalid,
            u"the expression \"%1\" exceeds the match limit on this message; simplify it"_s.arg(
                written)};
    return match.hasMatch();
}

std::partial_ordering compareColumnValues(const Value &stored, const Value &wanted)
{
    if (const QString *text = stored.get<QString>())
        return text->compare(wanted.toText()) <=> 0;
    const auto toNumber = [](const Value &value) {
        if (const DateValue *date = value.get<DateValue>())
            return double(date->time);
        if (const bool *flag = value.get<bool>())
            return double(*flag);
        return value.get<double>() ? *value.get<double>() : value.toText().toDouble();
    };
    return toNumber(stored) <=> toNumber(wanted);
}

// Records share the syntax of their paths with XML and HL7, so the first name has to decide.
bool isPathOfRecords(const FieldSelector &path, const QByteArray &content,
                     const StageFormat &format)
{
    const Outline outline = outlineIn(path.syntax(), content, &format);
    if (path.syntax() == FieldSelector::Syntax::Hl7)
        return !isHl7SegmentName(path.field().segment) || !path.select(content, outline).empty();
    return path.toString().startsWith(u"//")
        && std::ranges::count(outline.nodes, path.steps().front().name, &OutlineNode::name) > 0;
}

template<typename Number>
QString numberList(const std::vector<Number> &numbers)
{
    QStringList list;
    for (const Number number : numbers)
        list += QString::number(int(number));
    return list.join(u',');
}

} // namespace

QString likePattern(const QString &wildcards)
{
    QString like;
    for (const QChar c : wildcards) {
        if (c == u'%' || c == u'_' || c == u'\\')
            like += u'\\';
        like += c == u'*' ? QChar(u'%') : c;
    }
    return like;
}

bool MessageMatcher::isEvaluatedInSql(const ColumnCondition &condition) const
{
    if (m_columnStorage == Columns::Encrypted)
        return false;
    using enum ColumnCondition::Comparison;
    const QString *text = condition.value.get<QString>();
    switch (condition.comparison) {
    case Pattern: return false;
    case Wildcards:
        // SQLite's LIKE is case-insensitive only for ASCII.
        return text && condition.letters == Qt::CaseInsensitive && isAscii(*text);
    case Equal: return !text || condition.letters == Qt::CaseSensitive || isAscii(*text);
    default: return true;
    }
}

Result<MessageMatcher> MessageMatcher::of(const MessageQuery &query, Columns columns)
{
    MessageMatcher matcher;
    matcher.m_columnStorage = columns;
    matcher.m_connectors = query.connectors;
    for (const ContentCondition &condition : query.contents) {
        Text text{condition, {}, {}};
        if (condition.kind == ContentCondition::Kind::Patient) {
            text.patient.emplace(condition.text);
            text.condition.types = {ContentType::Raw};
            matcher.m_contents.push_back(std::move(text));
            continue;
        }
        if (condition.kind == ContentCondition::Kind::Pattern) {
            ASSIGN_OR_RETURN(const QRegularExpression pattern, patternOf(condition.text));
            text.pattern = pattern;
        } else if (isAscii(condition.text)) {
            text.lower = condition.text.toLatin1().toLower();
        }
        text.literals = literalsOf(condition);
        if (!condition.field.isEmpty()) {
            ASSIGN_OR_RETURN(const FieldSelector field, FieldSelector::parse(condition.field));
            text.field = field;
            const bool mayBePadded = condition.field.startsWith(u"ISA", Qt::CaseInsensitive)
                && condition.kind == ContentCondition::Kind::Text;
            while (mayBePadded && text.condition.text.endsWith(u' '))
                text.condition.text.chop(1);
            text.pattern = fieldValuePattern(text.condition);
            text.stages.emplace(condition, query.connectors);
            text.segment = segmentOfPath(condition.field);
            text.condition.types = text.stages->types();
        }
        if (condition.kind == ContentCondition::Kind::Condition)
            RETURN_IF_ERROR(text.readWords());
        matcher.m_contents.push_back(std::move(text));
    }

    for (const ColumnCondition &condition : query.columns) {
        if (matcher.isEvaluatedInSql(condition))
            continue;
        const QString text = condition.value.toText();
        const Result<QRegularExpression> pattern = condition.comparison
                == ColumnCondition::Comparison::Pattern
            ? patternOf(text)
            : Result<QRegularExpression>(wholeText(text, condition.comparison, condition.letters));
        if (!pattern)
            return pattern.error();
        matcher.m_columns.push_back({condition, *pattern});
    }
    return matcher;
}

bool MessageMatcher::readsPatients() const
{
    return std::ranges::any_of(m_contents,
                               [](const Text &text) { return text.patient.has_value(); });
}

QString MessageMatcher::contentClause() const
{
    QString clause;
    std::vector<ContentType> types;
    for (const Text &text : m_contents)
        types.insert(types.end(), text.condition.types.begin(), text.condition.types.end());
    if (std::none_of(m_contents.begin(), m_contents.end(),
                     [](const Text &text) { return text.condition.types.empty(); }))
        clause += u" AND content_type IN (%1)"_s.arg(numberList(types));
    else
        clause += u" AND content_type NOT IN (%1)"_s.arg(numberList(std::vector{
            ContentType::FilteredBy, ContentType::RunRecord, ContentType::EarlierRuns}));

    // A field can be at another connector. The source holds the earlier attempts of all of them.
    const bool hasField = std::ranges::any_of(
        m_contents, [](const Text &text) { return text.stages.has_value(); });
    if (!m_connectors.empty() && !hasField && !readsPatients()) {
        clause += u" AND (metadata_id IN (%1) OR content_type = %2)"_s.arg(numberList(m_connectors))
                      .arg(int(ContentType::EarlierAttempts));
    }
    return clause;
}

bool MessageMatcher::mayMatch(const QByteArray &content) const
{
    return std::ranges::any_of(m_contents, [&content](const Text &text) {
        const bool needsMisses = text.stages
            && (text.condition.wanted == Wanted::Absent || text.stages->hasFallback());
        return !text.patient && (needsMisses || text.mayBeIn(content));
    });
}

Result<bool> MessageMatcher::columnsMatch(
    const std::vector<std::pair<MetaDataId, const ValueMap *>> &rows) const
{
    for (const Column &column : m_columns) {
        bool isMet = false;
        for (const auto &[connector, values] : rows) {
            const bool isLookedAt = m_connectors.empty()
                || std::find(m_connectors.begin(), m_connectors.end(), connector)
                    != m_connectors.end();
            if (isMet || !isLookedAt)
                continue;
            const Result<bool> met = column.isMet(values->value(column.condition.column.toUpper()));
            if (!met)
                return met;
            isMet = *met;
        }
        if (isMet != (column.condition.wanted == Wanted::Present))
            return false;
    }
    return true;
}

Result<void> MessageMatcher::Text::readWords()
{
    ASSIGN_OR_RETURN(words, FieldCondition::parse(condition.text));
    if (!field)
        return Error{ErrorCode::Invalid, u"a condition needs its field"_s};

    const auto isEdi = [](const StageFormat &format) {
        return recordLayoutOf(format) == RecordLayout::Segments;
    };
    if (words->testsWholeSegment() && !isHl7SegmentName(segment)
        && std::ranges::none_of(condition.formats, isEdi)) {
        return Error{
            ErrorCode::Invalid,
            u"%1 is no segment of HL7. To search for the words, write \"%1\""_s.arg(segment)};
    }
    literals = literalsIn(words->requiredTexts());
    return {};
}

bool MessageMatcher::Text::hasFormatOfField(const QByteArray &message,
                                            const StageFormat *format) const
{
    return isReadAsRecords(field->syntax(), message, format)
        ? isPathOfRecords(*field, message, *format)
        : hasFormatOfPath(message, field->syntax(), segment);
}

Result<bool> MessageMatcher::Text::isInField(const QByteArray &content,
                                             const StageFormat *format) const
{
    const auto tooLarge = [this] {
        return Error{ErrorCode::Invalid,
                     u"it has too many parts to search for %1"_s.arg(condition.field)};
    };
    if (words) {
        const Outline outline = outlineFor(*words, content, format);
        if (outline.isTruncated)
            return tooLarge();
        return words->holds(content, outline) && hasFormatOfField(content, format);
    }

    const Outline outline = outlineFor(*field, content, format);
    for (const FieldSelector::Selected &selected : field->select(content, outline)) {
        if (const Result<bool> found = isFound(pattern, condition.text, selected.value);
            !found || *found)
            return found;
        const std::optional<QString> decoded = decodedHl7Value(selected.value, *field, content);
        if (!decoded)
            continue;
        if (const Result<bool> found = isFound(pattern, condition.text, *decoded); !found || *found)
            return found;
    }
    if (outline.isTruncated)
        return tooLarge();
    return false;
}

bool MessageMatcher::Text::mayBeIn(const QByteArray &stored) const
{
    return literals.isEmpty()
        || std::ranges::any_of(literals, std::bind_front(containsIgnoringCase, std::cref(stored)))
        || hasEscapedLetters(stored) || (field && mayJoinLiterals(stored))
        || (words && hasOwnHexEscapes(stored)) || hasBinaryResponse(stored)
        || ((field || lower.isEmpty()) && foldsToAscii(stored));
}

Result<bool> MessageMatcher::Text::isIn(ContentType type, const QByteArray &stored,
                                        const std::vector<MetaDataId> &connectors,
                                        const StageFormat *format) const
{
    const bool needsDecoding = field || isWrappedContent(type) || !condition.listed.empty();
    if (needsDecoding && !holdsWarnings(type) && !mayBeIn(stored))
        return false;
    if (field)
        return isInField(shownMessage(type, stored), format);

    // Otherwise, the name Ann would be found in "routed successfully to channel".
    const auto routine = condition.types.empty() ? RoutineWords::Omitted : RoutineWords::Included;
    const QByteArray text = withoutBase64(shownText(type, stored, connectors, routine));
    if (const Result<bool> found = isInText(text); !found || *found)
        return found;
    for (const QByteArray &decoded : decodedForms(text)) {
        if (const Result<bool> found = isInText(decoded); !found || *found)
            return found;
    }
    return false;
}

// This only saves parsing the messages of others.
bool MessageMatcher::Text::mayNamePatient(const QByteArray &searchable) const
{
    const QByteArray text = withoutAccents(withoutX12Wrapping(searchable));
    const auto mayBeInText = [&text](const PatientSearch::Word &word) {
        return !word.dates.isEmpty()
            || containsIgnoringCase(text, word.endings.isEmpty() ? word.text : word.endings.last());
    };
    return std::ranges::all_of(patient->words(), mayBeInText) || hasEscapedLetters(searchable)
        || searchable.contains("\\/") || searchable.contains("<![CDATA[");
}

Result<bool> MessageMatcher::Text::isInText(const QByteArray &text) const
{
    if (condition.kind == ContentCondition::Kind::Pattern)
        return isFound(pattern, condition.text, QString::fromUtf8(text));
    return lower.isEmpty() ? QString::fromUtf8(text).contains(condition.text, Qt::CaseInsensitive)
                           : containsIgnoringCase(text, lower);
}

Result<bool> MessageMatcher::Column::isMet(const Value &value) const
{
    using Comparison = ColumnCondition::Comparison;
    if (value.isNull())
        return false;
    const std::partial_ordering order = compareColumnValues(value, condition.value);
    switch (condition.comparison) {
    case Comparison::Less: return order < 0;
    case Comparison::LessOrEqual: return order <= 0;
    case Comparison::Greater: return order > 0;
    case Comparison::GreaterOrEqual: return order >= 0;
    case Comparison::Within: return order >= 0 && compareColumnValues(value, condition.end) < 0;
    case Comparison::HasValue: return !condition.value.get<QString>() || !value.toText().isEmpty();
    case Comparison::Equal:
        if (!condition.value.get<QString>())
            return order == 0;
        break;
    case Comparison::Wildcards:
    case Comparison::Pattern: break;
    }
    return isFound(pattern, condition.value.toText(), value.toText());
}

Result<void> MessageMatcher::ContentScan::take(MetaDataId connector, ContentType type,
                                               const QByteArray &content)
{
    const std::vector<MetaDataId> &connectors = m_matcher.m_connectors;
    const bool isSearched = connectors.empty() || type == ContentType::EarlierAttempts
        || std::ranges::count(connectors, connector) > 0;
    // Encoded content is often the same as Raw, and the same at each connector.
    const bool recurs = type == ContentType::Raw || type == ContentType::Encoded;

    for (size_t i = 0; i < m_states.size(); ++i) {
        const Text &text = m_matcher.m_contents[i];
        if (text.patient)
            continue;
        if (text.field) {
            RETURN_IF_ERROR(takeField(i, connector, type, content));
            continue;
        }

        State &state = m_states[i];
        const std::vector<ContentType> &types = text.condition.types;
        const bool hasType = types.empty() || std::ranges::count(types, type) > 0;
        if (state.read.hasMatch || !isSearched || !hasType)
            continue;
        if (recurs && std::exchange(state.lastScanned, content) == content)
            continue;
        ASSIGN_OR_RETURN(state.read.hasMatch, text.isIn(type, content, connectors));
    }
    return {};
}

void MessageMatcher::ContentScan::takeRaw(const QByteArray &content, const QString &dataType,
                                          const QByteArray &searchable)
{
    std::optional<std::vector<Patient>> patients;
    for (size_t i = 0; i < m_states.size(); ++i) {
        const Text &text = m_matcher.m_contents[i];
        const bool isNegated = text.condition.wanted == Wanted::Absent;
        if (!text.patient || (!isNegated && !text.mayNamePatient(searchable)))
            continue;

        if (!patients)
            patients = patientsIn(content, dataType);
        Sightings &seen = m_states[i].read;
        seen.hasMatch = std::ranges::any_of(
            *patients, [&text](const Patient &each) { return text.patient->matches(each); });
        seen.hasMiss = !seen.hasMatch && !patients->empty();
    }
}

Result<void> MessageMatcher::ContentScan::takeField(size_t at, MetaDataId connector,
                                                    ContentType type, const QByteArray &content)
{
    const Text &text = m_matcher.m_contents[at];
    State &state = m_states[at];
    const FieldStages::Role role = text.stages->roleOf(connector, type);
    if (role == FieldStages::Role::None)
        return {};
    if (text.stages->hasFallback() && type == ContentType::Raw) {
        state.hasSegmentInRaw = containsSegment(content, text.segment);
        if (!state.hasSegmentInRaw)
            return {};
    }

    Sightings &seen = role == FieldStages::Role::Read ? state.read : state.fallback;
    const bool isNegated = text.condition.wanted == Wanted::Absent;
    if (seen.hasMatch && !isNegated)
        return {};

    const StageFormat *format = findRecordFormat(text.condition.formats, connector, type);
    ASSIGN_OR_RETURN(const bool isMatch, text.isIn(type, content, {}, format));
    seen.hasMatch |= isMatch;
    if (isNegated && !isMatch && !seen.hasMiss)
        seen.hasMiss = text.hasFormatOfField(shownMessage(type, content), format);
    return {};
}

bool MessageMatcher::ContentScan::isMet(size_t at) const
{
    const Text &text = m_matcher.m_contents[at];
    const State &state = m_states[at];
    const bool fallsBack = text.stages && text.stages->hasFallback() && !state.hasSegmentInRaw;
    const Sightings &seen = fallsBack ? state.fallback : state.read;
    if (text.condition.wanted == Wanted::Present)
        return seen.hasMatch;
    if (text.patient) // A message whose patient is unknown may be about this one.
        return seen.hasMiss;
    if (!text.stages)
        return !seen.hasMatch;

    // `MSA-1!=AA` finds one receiver's NACK even if another has accepted the message.
    return seen.hasMiss && !(text.stages->coversAllStages() && seen.hasMatch);
}

bool MessageMatcher::ContentScan::isDecided() const
{
    bool allFound = true;
    for (size_t i = 0; i < m_states.size(); ++i) {
        const Text &text = m_matcher.m_contents[i];
        const bool isNegated = text.condition.wanted == Wanted::Absent;
        const bool hasMatch = m_states[i].read.hasMatch;
        if (hasMatch && isNegated && !text.field)
            return true;
        allFound = allFound && hasMatch && !isNegated;
    }
    return allFound;
}

bool MessageMatcher::ContentScan::matches() const
{
    for (size_t i = 0; i < m_states.size(); ++i) {
        if (!isMet(i))
            return false;
    }
    return true;
}

} // namespace millrace
