// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/store/search/message_matcher.h"

#include "engine/base/literals.h"
#include "engine/datatype/data_type.h"
#include "engine/datatype/hl7v2/hl7v2_outline.h"
#include "engine/datatype/xml/xml_outline.h"
#include "engine/model/response.h"
#include "engine/search/search_pattern.h"

#include <QStringList>

#include <algorithm>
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
    static constexpr QByteArrayView byRarity("qzjxkwyfgbuvlhdcmpnsrtoiae");
    const auto rarest = std::ranges::find_if(byRarity,
                                             [&lower](char c) { return lower.contains(c); });
    if (rarest == byRarity.end())
        return memmem(content.constData(), size_t(content.size()), lower.constData(),
                      size_t(lower.size()));
    if (content.size() < lower.size())
        return false;
    const qsizetype offset = lower.indexOf(*rarest);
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

QByteArray withoutEntities(QByteArray xml)
{
    return xml.replace("&lt;", "<")
        .replace("&gt;", ">")
        .replace("&quot;", "\"")
        .replace("&apos;", "'")
        .replace("&amp;", "&");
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

// Content in another syntax has no parts.
Outline outlineIn(FieldSelector::Syntax syntax, const QByteArray &content)
{
    constexpr size_t maxParts = 2'000'000;
    const qsizetype start = content.startsWith("\xef\xbb\xbf") ? 3 : 0;
    const bool isXml = QByteArrayView(content).sliced(start).trimmed().startsWith('<');
    Outline outline;
    switch (syntax) {
    case FieldSelector::Syntax::Hl7:
        if (!isXml)
            return er7Outline(content, "\r", maxParts);
        outline.fields = hl7XmlFields(content);
        break;
    case FieldSelector::Syntax::Xml: return isXml ? xmlOutline(content, maxParts) : outline;
    case FieldSelector::Syntax::Json: {
        static const auto json = DataTypeRegistry().create(u"JSON"_s, {});
        return (*json)->outline(content, ContentDirection::Inbound, maxParts);
    }
    }
    return outline;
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
        if (condition.kind == ContentCondition::Kind::Pattern) {
            ASSIGN_OR_RETURN(const QRegularExpression pattern, patternOf(condition.text));
            text.pattern = pattern;
        } else if (isAscii(condition.text)) {
            text.lower = condition.text.toLatin1().toLower();
        }
        text.mayBeEscaped = std::ranges::any_of(
            condition.text, [](QChar c) { return QStringView(u"&<>'\"\\\t").contains(c); });
        if (!condition.field.isEmpty()) {
            ASSIGN_OR_RETURN(const FieldSelector field, FieldSelector::parse(condition.field));
            text.field = field;
            text.pattern = fieldValuePattern(condition);
            if (condition.types.empty())
                text.condition.types = fieldContentTypes();
        }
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
            ContentType::FilteredBy, ContentType::EarlierAttempts, ContentType::RunRecord}));
    if (!m_connectors.empty())
        clause += u" AND metadata_id IN (%1)"_s.arg(numberList(m_connectors));
    return clause;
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

Result<bool> MessageMatcher::Text::isInField(const QByteArray &content) const
{
    const Outline outline = outlineIn(field->syntax(), content);
    for (const FieldSelector::Selected &selected : field->select(content, outline)) {
        if (const Result<bool> found = isFound(pattern, condition.text, selected.value);
            !found || *found)
            return found;
    }
    if (outline.isTruncated)
        return Error{ErrorCode::Invalid,
                     u"it has too many parts to search for %1"_s.arg(condition.field)};
    return false;
}

Result<bool> MessageMatcher::Text::isIn(ContentType type, const QByteArray &content) const
{
    if (field && (type == ContentType::Response || type == ContentType::ProcessedResponse)) {
        const Result<Response> response = Response::fromStored(content);
        return response ? isInField(response->message) : Result<bool>(response.error());
    }
    if (field)
        return isInField(content);
    if (condition.kind == ContentCondition::Kind::Pattern)
        return isFound(pattern, condition.text, QString::fromUtf8(content));
    const auto isInText = [this](const QByteArray &text) {
        return lower.isEmpty()
            ? QString::fromUtf8(text).contains(condition.text, Qt::CaseInsensitive)
            : containsIgnoringCase(text, lower);
    };
    if (isInText(content))
        return true;
    // What was sent and received is stored inside XML and JSON, which escape some characters.
    if (!mayBeEscaped)
        return false;
    if (type == ContentType::Sent)
        return isInText(withoutEntities(content));
    const bool isResponse = type == ContentType::Response || type == ContentType::ProcessedResponse;
    const Result<Response> response = isResponse ? Response::fromStored(content) : Response();
    return response && isInText(response->message);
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

Result<void> MessageMatcher::ContentScan::take(ContentType type, const QByteArray &content)
{
    // Encoded content is often the same as Raw, and the same at each connector.
    const bool recurs = type == ContentType::Raw || type == ContentType::Encoded;
    for (size_t i = 0; i < m_found.size(); ++i) {
        const Text &text = m_matcher.m_contents[i];
        const std::vector<ContentType> &types = text.condition.types;
        if (m_found[i]
            || (!types.empty() && std::find(types.begin(), types.end(), type) == types.end()))
            continue;
        if (recurs && std::exchange(m_lastScanned[i], content) == content)
            continue;
        ASSIGN_OR_RETURN(const bool found, text.isIn(type, content));
        m_found[i] = found;
    }
    return {};
}

bool MessageMatcher::ContentScan::isDecided() const
{
    bool allFound = true;
    for (size_t i = 0; i < m_found.size(); ++i) {
        if (m_found[i] && m_matcher.m_contents[i].condition.wanted == Wanted::Absent)
            return true;
        allFound = allFound && m_found[i];
    }
    return allFound;
}

bool MessageMatcher::ContentScan::matches() const
{
    for (size_t i = 0; i < m_found.size(); ++i) {
        if (m_found[i] != (m_matcher.m_contents[i].condition.wanted == Wanted::Present))
            return false;
    }
    return true;
}

} // namespace millrace
