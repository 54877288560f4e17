// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel/settings/value_escaping.h"

#include "engine/base/literals.h"
#include "engine/datatype/hl7v2/er7_escaping.h"
#include "engine/datatype/output_syntax.h"
#include "engine/model/secrets/credentials.h"
#include "engine/text/json_tree.h"
#include "engine/text/xml/xml_escaping.h"
#include "engine/text/xml/xml_reader.h"

#include <QRegularExpression>
#include <QSet>

#include <algorithm>

namespace millrace {

namespace {

using ValueSpan = RenderedText::Span;

QByteArray valueAt(const RenderedText &rendered, ValueSpan span)
{
    return rendered.text.sliced(span.begin, span.end - span.begin);
}

template<typename Condition>
bool hasValueWith(const RenderedText &rendered, Condition isSpecial)
{
    return std::ranges::any_of(rendered.data, [&](ValueSpan span) {
        const char *text = rendered.text.constData();
        return std::any_of(text + span.begin, text + span.end, isSpecial);
    });
}

// Returns the text that the template itself has written.
QByteArray textAroundValues(RenderedText rendered)
{
    rendered.changeValues([](ValueSpan) { return QByteArray(); });
    return rendered.text;
}

// JSON

// Follows JSON far enough to know whether it is in a string.
class PlaceInJson
{
public:
    void read(QByteArrayView text)
    {
        for (const char c : text) {
            if (std::exchange(m_isAfterBackslash, false))
                continue;
            if (c == '"')
                m_isInString = !m_isInString;
            else if (m_isInString)
                m_isAfterBackslash = c == '\\';
            else if (c == '{' || c == '[')
                m_brackets += c;
            else if (c == '}' || c == ']')
                m_brackets.chop(1);
        }
    }
    bool isInString() const { return m_isInString && !m_brackets.isEmpty(); }
    bool isInArray() const { return m_brackets.endsWith('['); }

private:
    QByteArray m_brackets;
    bool m_isInString = false;
    bool m_isAfterBackslash = false;
};

QByteArray escapedForJsonString(const QByteArray &value)
{
    constexpr QByteArrayView special = "\"\\\b\f\n\r\t";
    constexpr QByteArrayView letters = "\"\\bfnrt";
    QByteArray escaped;
    for (const char c : value) {
        if (const qsizetype index = special.indexOf(c); index >= 0)
            escaped.append('\\').append(letters[index]);
        else if (uchar(c) < ' ')
            escaped.append("\\u00").append(QByteArray(1, c).toHex());
        else
            escaped.append(c);
    }
    return escaped;
}

// Returns what must stand in a string for `value`, or nothing if that is not clear.
std::optional<QByteArray> valueForJsonString(const QByteArray &value, const PlaceInJson &position)
{
    if (isJsonStringContent(value))
        return value;
    if (parseJson(value)) // A document or string that is inside a string.
        return escapedForJsonString(value);

    // A script may have joined the items of an array. In an object, the same would add members.
    if (position.isInArray() && parseJson(QByteArray("[\"" + value + "\"]")))
        return value;
    if (!position.isInArray() && parseJson(QByteArray(R"({"":")" + value + "\"}")))
        return std::nullopt;

    // One with a backslash that begins no escape sequence has not been escaped at all.
    static const QRegularExpression sequence(uR"(\\(["\\/bfnrt]|u[[:xdigit:]]{4}))"_s);
    const bool hasOnlySequences = !QString::fromLatin1(value).remove(sequence).contains(u'\\');
    const bool isPartlyEscaped = value.contains("\\\"")
        || (value.contains('\\') && hasOnlySequences);
    return isPartlyEscaped ? std::nullopt : std::optional(escapedForJsonString(value));
}

// Returns false if a value is ambiguous.
bool escapeValuesInJson(RenderedText &json)
{
    if (!hasValueWith(json, [](char c) { return uchar(c) < ' ' || c == '"' || c == '\\'; }))
        return true;

    PlaceInJson position;
    qsizetype read = 0;
    bool isClear = true;
    json.changeValues([&](ValueSpan span) {
        const QByteArray value = valueAt(json, span);
        position.read(QByteArrayView(json.text).sliced(read, span.begin - read));
        read = position.isInString() ? span.end : span.begin;
        if (!position.isInString())
            return value;

        const std::optional<QByteArray> safe = valueForJsonString(value, position);
        isClear = isClear && safe;
        return safe.value_or(value);
    });
    return isClear;
}

// XML

// Follows XML far enough to know whether it is in text or in the value of an attribute.
class PlaceInXml
{
public:
    void read(QByteArrayView text)
    {
        for (qsizetype at = 0; at < text.size(); ++at) {
            const char c = text[at];
            if (m_quote != 0) {
                m_quote = c == m_quote ? '\0' : m_quote;
            } else if (isInText()) {
                m_end = c == '<' ? endOfMarkup(text.sliced(at)) : QByteArrayView();
            } else if (text.sliced(at).startsWith(m_end)) {
                m_end = {};
            } else if (m_end == ">" && (c == '"' || c == '\'')) {
                m_quote = c;
            }
        }
    }
    bool isInText() const { return m_end.isEmpty(); }
    // Returns the quotation mark of the attribute that it is in, or 0.
    char quote() const { return m_quote; }

    static QByteArrayView endOfMarkup(QByteArrayView markup)
    {
        if (markup.startsWith("<![CDATA["))
            return "]]>";
        if (markup.startsWith("<!--"))
            return "-->";
        return markup.startsWith("<?") ? "?>" : ">";
    }

private:
    QByteArrayView m_end; // What ends the markup that it is in.
    char m_quote = 0;
};

// Returns whether `value` ends an element that it has not begun, and then begins another.
bool leavesItsElement(QByteArrayView value)
{
    qsizetype depth = 0;
    qsizetype lowest = 0;
    for (qsizetype at = value.indexOf('<'); at >= 0; at = value.indexOf('<', at + 1)) {
        const QByteArrayView markup = value.sliced(at);
        const QByteArrayView end = PlaceInXml::endOfMarkup(markup);
        const qsizetype length = markup.indexOf(end);
        if (length < 0)
            break;

        at += length;
        if (markup.startsWith("</"))
            lowest = std::min(lowest, --depth);
        else if (end == ">" && markup[length - 1] != '/')
            ++depth;
    }
    return lowest < 0 && depth > lowest;
}

// A script may have joined the items of a list with "</id><id>". Anything else adds elements.
bool addsElementsOutside(const QByteArray &value)
{
    if (!leavesItsElement(value))
        return false;

    static const QRegularExpression joint(uR"((</([\w:.-]+)>\s*(?1)?\s*<\2(\s[^<>]*)?>))"_s);
    return leavesItsElement(QString::fromLatin1(value).remove(joint).toLatin1());
}

// Such a value is meant as markup, or is escaped at least in part.
bool hasMarkup(const QByteArray &value)
{
    static const QRegularExpression markup(
        uR"(</?[A-Za-z_][\w:.-]*(\s+[\w:.-]+\s*=|\s*/?>)|<!--|<!\[CDATA\[|&(#x?[[:xdigit:]]+|[a-z]+);)"_s);
    return QString::fromLatin1(value).contains(markup);
}

// XML 1.0 has no way to write a form feed or a vertical tab, which reports often contain.
bool hasControlCharacter(const RenderedText &xml)
{
    const auto isForbidden = [](char c) {
        return uchar(c) < ' ' && c != '\t' && c != '\n' && c != '\r';
    };
    if (!hasValueWith(xml, isForbidden))
        return false;
    const QByteArray markup = textAroundValues(xml).trimmed();
    return markup.endsWith('>') && markup.contains("</") && !looksLikeHtml(markup);
}

// Returns false if a value is ambiguous.
bool escapeValuesInXml(RenderedText &xml, ContentSyntax syntax)
{
    if (!hasValueWith(xml, [](char c) { return c == '<' || c == '&' || c == '"' || c == '\''; }))
        return true;

    static constexpr XmlEscaper textEscaper("&<>");
    static constexpr XmlEscaper attributeEscaper("&<>\"'");
    PlaceInXml position;
    qsizetype read = 0;
    bool staysInPlace = true;
    RenderedText escaped = xml;
    escaped.changeValues([&](ValueSpan span) {
        const QByteArray value = valueAt(xml, span);
        position.read(QByteArrayView(xml.text).sliced(read, span.begin - read));
        const char quote = position.quote();
        read = position.isInText() || quote != 0 ? span.end : span.begin;
        if (read != span.end)
            return value;

        const bool endsAttribute = quote != 0 && value.contains(quote);
        const bool addsAttribute = endsAttribute && value.contains(QByteArray("=").append(quote));
        staysInPlace = staysInPlace && !addsAttribute
            && !(quote == 0 && addsElementsOutside(value));

        const bool isSyntax = endsAttribute || value.contains('<') || value.contains('&');
        if (!isSyntax || addsAttribute || hasMarkup(value))
            return value;
        return (quote != 0 ? attributeEscaper : textEscaper).escaped(value);
    });

    const bool isChanged = escaped.text != xml.text;
    if (!isChanged && staysInPlace)
        return true;

    // A browser shows HTML as it is meant, and text that is not XML even then is something else.
    if (syntax == ContentSyntax::Any && looksLikeHtml(textAroundValues(xml)))
        return true;
    const auto isMalformed = syntax == ContentSyntax::Xml ? isMalformedMarkup : isMalformedXml;
    if (isChanged && isMalformed(xml.text) && !isMalformed(escaped.text))
        xml = std::move(escaped);
    return staysInPlace;
}

// HL7

struct Hl7Marks
{
    char separator;
    char escape;
};

// Segments without a header are told from other text with bars by their names.
std::optional<Hl7Marks> hl7MarksOf(const QByteArray &content)
{
    static const QRegularExpression start(
        uR"(\A(?:\xef\xbb\xbf)?[\x00- ]*(?:(?:MSH|FHS|BHS)([^\w\s])[^\w\s]{2}(?!\1)([^\w\s]))"
        uR"(|(?:EVN|PID|PV1|NK1|ORC|OBR|OBX|NTE|MSA)\|))"_s);
    const QRegularExpressionMatch match = start.match(QString::fromLatin1(content.left(64)));
    if (!match.hasMatch())
        return std::nullopt;
    if (!match.hasCaptured(1))
        return Hl7Marks{'|', '\\'};
    return Hl7Marks{match.captured(1).front().toLatin1(), match.captured(2).front().toLatin1()};
}

bool isHl7LineEnd(char c)
{
    return c == '\r' || c == '\n';
}

bool beginsSegment(QByteArrayView text, char separator)
{
    const auto isOfName = [](char c) { return (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9'); };
    return text.size() > 3 && text[0] >= 'A' && std::ranges::all_of(text.first(3), isOfName)
        && text[3] == separator;
}

// Returns whether the value stands in one field, and pushes a later field out of its place.
bool movesLaterField(const RenderedText &hl7, ValueSpan span, char separator)
{
    const QByteArrayView text = hl7.text;
    const QByteArrayView value = text.sliced(span.begin, span.end - span.begin);
    const auto isSeparator = [separator](char c) { return c == separator; };
    const bool endsField = value.contains(separator) || std::ranges::any_of(value, isHl7LineEnd);
    if (!endsField || std::ranges::all_of(value, isSeparator))
        return false;

    qsizetype lineBegin = span.begin;
    while (lineBegin > 0 && !isHl7LineEnd(text[lineBegin - 1]) && text[lineBegin - 1] != '\v')
        --lineBegin;
    const QByteArrayView before = text.sliced(lineBegin, span.begin - lineBegin);
    const QByteArrayView rest = text.sliced(span.end);
    const QByteArrayView after(rest.begin(), std::ranges::find_if(rest, isHl7LineEnd));
    const auto *nextField = std::ranges::find(after, separator);
    if (!beginsSegment(before, separator) || std::all_of(nextField, after.end(), isSeparator))
        return false;

    // In "PID|1${fields}|F", the template has left a separator to the value.
    const bool suppliesSeparator = (value.startsWith(separator) && !before.endsWith(separator))
        || (value.endsWith(separator) && !after.startsWith(separator));
    for (qsizetype at = span.begin; at < span.end; ++at) {
        if (isHl7LineEnd(text[at]) && beginsSegment(text.sliced(at + 1), separator))
            return false;
    }
    return !suppliesSeparator;
}

// The values of a received message

void addValuesOfJson(const JsonNode &node, QByteArrayList &values)
{
    for (const JsonNode &child : node.children)
        addValuesOfJson(child, values);
    if (const std::optional<QString> text = unquoteJson(node.scalar))
        values += text->toUtf8();
    else if (node.kind == JsonNode::Kind::Scalar)
        values += node.scalar;
}

std::optional<QByteArrayList> valuesOfXml(const QByteArray &xml)
{
    QByteArrayList values;
    for (XmlReader reader(xml);;) {
        switch (reader.next()) {
        case XmlReader::Token::Start:
            for (const auto &attribute : reader.attributes())
                values += attribute.second;
            break;
        case XmlReader::Token::Text: values += reader.text().toByteArray(); break;
        case XmlReader::Token::End: break;
        case XmlReader::Token::EndOfDocument: return values;
        case XmlReader::Token::Bad: return std::nullopt;
        }
    }
}

QByteArrayList valuesOfHl7(QByteArray hl7, Hl7Marks marks)
{
    for (const char delimiter : {'^', '~', '&', '\r', '\n'})
        hl7.replace(delimiter, marks.separator);
    const QByteArray escaped = QByteArray(1, marks.escape) + 'F' + marks.escape;
    QByteArrayList values = hl7.split(marks.separator);
    for (QByteArray &value : values)
        value.replace(escaped, QByteArray(1, marks.separator));
    return values;
}

// A step may have trimmed a value, or changed its case.
QString comparableValue(const QByteArray &value)
{
    return QString::fromUtf8(value).trimmed().toCaseFolded();
}

// Returns the last word of `before` and the first of `after`.
std::pair<QString, QString> adjacentWords(const QByteArray &before, const QByteArray &after)
{
    const auto firstWord = [](auto begin, auto end) {
        const auto isOfWord = [](QChar c) { return c.isLetterOrNumber(); };
        QString word;
        for (auto at = std::find_if(begin, end, isOfWord); at != end && isOfWord(*at); ++at)
            word += *at;
        return word;
    };
    const QString left = comparableValue(before), right = comparableValue(after);
    QString last = firstWord(left.rbegin(), left.rend());
    std::ranges::reverse(last);
    return {last, firstWord(right.begin(), right.end())};
}

} // namespace

std::optional<Diagnostic> escapeValuesInContent(RenderedText &content, ContentSyntax syntax,
                                                const QString &label)
{
    const bool isOneValue = content.data.size() == 1
        && content.data.front().end - content.data.front().begin == content.text.size();
    if (content.data.empty() || isOneValue)
        return {};

    if (syntax == ContentSyntax::Any && beginsLikeJson(content.text)) {
        if (!escapeValuesInJson(content))
            return diagnostic("malformed-json/value"_code, {label});
        return {};
    }

    const bool isXml = syntax == ContentSyntax::Xml
        || QByteArrayView(content.text).first(content.data.front().begin).trimmed().startsWith('<');
    if (isXml && hasControlCharacter(content))
        return diagnostic("malformed-xml/control"_code, {label});
    if (isXml && !escapeValuesInXml(content, syntax))
        return diagnostic("malformed-xml/value"_code, {label});
    return {};
}

void escapeValuesInHl7(RenderedText &content, const Hl7FieldsOfValue &fieldsOf)
{
    // This spares a message that is inserted whole any search.
    const auto isInside = [&content](ValueSpan span) {
        return span.begin > 0 && span.end < content.text.size();
    };
    if (std::ranges::none_of(content.data, isInside))
        return;
    const std::optional<Hl7Marks> marks = hl7MarksOf(content.text);
    const auto movesField = [&](ValueSpan span) {
        return movesLaterField(content, span, marks->separator);
    };
    if (!marks || std::ranges::none_of(content.data, movesField))
        return;

    content.changeValues([&](ValueSpan span) {
        const QByteArray value = valueAt(content, span);
        QByteArrayList fields = movesField(span) ? fieldsOf(value, marks->separator)
                                                 : QByteArrayList();
        for (QByteArray &field : fields) {
            field = escapedWithinField(field, QByteArray(1, marks->separator),
                                       QByteArray(1, marks->escape), LineFeeds::EndSegments);
        }
        return fields.isEmpty() ? value : fields.join(marks->separator);
    });
}

std::optional<QByteArrayList> valuesOfDocument(const QByteArray &content)
{
    if (const std::optional<Hl7Marks> marks = hl7MarksOf(content))
        return valuesOfHl7(content, *marks);

    const QByteArrayView start = QByteArrayView(content).trimmed();
    std::optional<QByteArrayList> outer;
    if (start.startsWith('<')) {
        outer = valuesOfXml(content);
    } else if (start.startsWith('{') || start.startsWith('[')) {
        if (const Result<JsonNode> json = parseJson(content))
            addValuesOfJson(*json, outer.emplace());
    }
    if (!outer)
        return std::nullopt;

    QByteArrayList values;
    for (const QByteArray &value : std::as_const(*outer)) {
        // The separators of an embedded message are within none of its values.
        const std::optional<Hl7Marks> marks = value.size() > 3 ? hl7MarksOf(value) : std::nullopt;
        values += marks ? valuesOfHl7(value, *marks) : QByteArrayList{value};
    }
    return values;
}

QByteArrayList splitBetweenValues(const QByteArray &value, char separator,
                                  const QByteArrayList &known)
{
    QSet<QString> byThemselves;
    QSet<std::pair<QString, QString>> withinValues;
    bool isKnownAsWhole = false;
    const QString whole = comparableValue(value);
    for (const QByteArray &each : known) {
        const QString text = comparableValue(each);
        if (!each.contains(separator)) {
            byThemselves += text;
            continue;
        }
        isKnownAsWhole |= text == whole;
        // A step may have cut it within a word.
        const QByteArrayList parts = (text.startsWith(whole) ? value : each).split(separator);
        for (qsizetype i = 1; i < parts.size(); ++i)
            withinValues += adjacentWords(parts[i - 1], parts[i]);
    }
    byThemselves.remove(QString());

    const QByteArrayList parts = value.split(separator);
    // A short part, such as the S of "S|R", is easily another value by chance.
    const auto isValue = [&](const QByteArray &part) {
        return byThemselves.contains(comparableValue(part));
    };
    if (isKnownAsWhole && !std::ranges::all_of(parts, isValue))
        byThemselves.removeIf([](const QString &each) { return each.size() <= 2; });

    QByteArrayList fields{parts.first()};
    bool isWithinValue = false;
    for (qsizetype i = 1; i < parts.size(); ++i) {
        const auto words = adjacentWords(parts[i - 1], parts[i]);
        // Without words it can only continue a value, as the second of "a|||b" does.
        const bool hasWords = !words.first.isEmpty() || !words.second.isEmpty();
        isWithinValue = (hasWords || isWithinValue) && withinValues.contains(words)
            && !byThemselves.contains(words.first) && !byThemselves.contains(words.second)
            && !isValue(parts[i - 1]) && !isValue(parts[i]);
        if (isWithinValue)
            fields.last().append(separator).append(parts[i]);
        else
            fields += parts[i];
    }
    return fields;
}

void escapeValuesInUrl(RenderedText &url)
{
    const bool isSuspect = hasValueWith(url,
                                        [](char c) { return c == ' ' || c == '&' || c == '#'; });
    if (!isSuspect || !url.text.trimmed().toLower().startsWith("http")
        || url.check(TemplateTarget::Url))
        return;

    // The first may be meant to add a parameter, and the second is encoded in part.
    static const QRegularExpression ambiguous(uR"(&[^&=\s]+=|%[[:xdigit:]]{2})"_s);
    const UrlLayout layout(url.text);
    bool isInQuery = false;
    qsizetype read = 0;
    url.changeValues([&](ValueSpan span) {
        const QByteArray value = valueAt(url, span);
        const QByteArray before = url.text.first(span.begin);
        // A value that begins the URL may supply all of it.
        const bool isLeading = before.trimmed().isEmpty();
        isInQuery = isInQuery || before.indexOf('?', read) >= 0;
        read = isLeading ? span.begin : span.end;

        const bool isInPath = !isInQuery && span.begin > layout.path && !value.contains('?');
        const bool isParameterValue = isInQuery
            && before.lastIndexOf('=') > std::max(before.lastIndexOf('&'), before.lastIndexOf('?'));
        const bool hasControl = std::ranges::any_of(value, [](char c) { return uchar(c) < ' '; });
        const bool isSyntax = value.contains(' ') || value.contains('#')
            || (isInQuery && value.contains('&'));
        if (isLeading || !isSyntax || hasControl || QString::fromLatin1(value).contains(ambiguous))
            return value;
        if (isParameterValue)
            return value.toPercentEncoding();
        return isInPath ? value.toPercentEncoding("/!$&'()*+,;=:@") : value;
    });
}

} // namespace millrace
