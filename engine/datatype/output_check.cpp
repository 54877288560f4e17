// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/datatype/output_check.h"

#include "engine/base/budget.h"
#include "engine/datatype/hl7v2/er7_check.h"
#include "engine/text/json_tree.h"
#include "engine/text/xml/xml_reader.h"

#include <QRegularExpression>
#include <QXmlStreamReader>

#include <algorithm>
#include <cstring>

namespace millrace {

namespace {

constexpr qsizetype maxParsedBytes = 1 << 20;

// Every message passes here, so each check first looks for a few bytes, and only then uses a
// pattern. For short texts, memmem() is several times faster than indexOf().
qsizetype findBytes(QByteArrayView text, QByteArrayView wanted, qsizetype from = 0)
{
    if (from >= text.size())
        return -1;
    const void *found = memmem(text.data() + from, size_t(text.size() - from), wanted.data(),
                               size_t(wanted.size()));
    return found ? static_cast<const char *>(found) - text.data() : -1;
}

bool hasBytes(QByteArrayView text, QByteArrayView wanted)
{
    return findBytes(text, wanted) >= 0;
}

// Returns whether `pattern` matches near an occurrence of `wanted`.
bool matchesAround(QByteArrayView text, QByteArrayView wanted, const QRegularExpression &pattern)
{
    constexpr qsizetype reach = 64;
    for (qsizetype at = findBytes(text, wanted); at >= 0; at = findBytes(text, wanted, at + 1)) {
        const qsizetype begin = std::max<qsizetype>(0, at - reach);
        const qsizetype end = std::min(text.size(), at + reach);
        if (QString::fromLatin1(text.sliced(begin, end - begin)).contains(pattern))
            return true;
    }
    return false;
}

bool beginsLikeJson(const QByteArray &text)
{
    static const QRegularExpression start(uR"(^\s*(\[\s*\{?|\{)\s*")"_s);
    const QByteArrayView trimmed = QByteArrayView(text).trimmed();
    return (trimmed.startsWith('{') || trimmed.startsWith('['))
        && QString::fromLatin1(text.left(200)).contains(start);
}

bool hasNullField(QByteArrayView text)
{
    static const QRegularExpression field(uR"([|^]null([|^~\r\n]|$))"_s);
    return matchesAround(text, "null", field);
}

bool hasNotANumber(QByteArrayView text)
{
    // Base64, random IDs and binary data can spell NaN. A date may be "NaNNaNNaN" or "NaNaNaN".
    static const QRegularExpression notANumber(
        uR"([A-Za-z\d+/]{40,}[A-Za-z\d+/\r\n]*(*SKIP)(*FAIL)|(?<![A-Za-z\d+])\d*NaN(N?aN|\d)*+(?![A-Za-z+=]))"_s);

    return matchesAround(text, "NaN", notANumber);
}

// Returns the words in `text` that JavaScript makes of a value that is missing or is no text.
QByteArrayList placeholderWords(const QByteArray &text)
{
    QByteArrayList words;
    for (const char *word : {"undefined", "Invalid Date", "[object Object]"}) {
        if (hasBytes(text, word))
            words += word;
    }
    if (hasNotANumber(text))
        words += "NaN";
    if (hasNullField(text))
        words += "null";
    return words.isEmpty() || text.isValidUtf8() ? words : QByteArrayList();
}

bool suppliesWord(const QByteArray &source, const QByteArray &word)
{
    static const QRegularExpression wholeNull(uR"(\bnull\b)"_s);
    if (word == "NaN")
        return hasNotANumber(source);
    if (word != "null") // A script may have changed the case.
        return hasBytes(source.toLower(), word.toLower());

    // In JSON, a null without quotes is a missing value, and not that word.
    if (beginsLikeJson(source))
        return hasBytes(source, "\"null\"") || hasNullField(source);
    return matchesAround(source.toLower(), word, wholeNull);
}

// How the tags of XML look inside other content.
struct TagSpelling
{
    QByteArrayView open;
    QByteArrayView slash;
    QByteArrayView close;

    QByteArray endTag(const QString &name) const
    {
        return open.toByteArray().append(slash).append(name.toLatin1()).append(close);
    }
};

// A tag that ends an element of our own tree, such as </PID.3.1> or <PID.3.1/>.
struct FieldTag
{
    qsizetype offset;
    QString segment;
    QString field; // Such as "PID.3".
    bool endsComponent;
};

std::optional<FieldTag> findFieldTag(QByteArrayView text, const TagSpelling &spelling,
                                     qsizetype from)
{
    static const QRegularExpression name(uR"(\A(([A-Z][A-Z\d]{1,2})\.\d+)(\.\d+)*)"_s);
    constexpr qsizetype maxNameLength = 24;
    for (qsizetype at = findBytes(text, spelling.open, from); at >= 0;
         at = findBytes(text, spelling.open, at + 1)) {
        QByteArrayView rest = text.sliced(at + spelling.open.size());
        const bool isEndTag = rest.startsWith(spelling.slash);
        if (isEndTag)
            rest = rest.sliced(spelling.slash.size());
        if (rest.size() < 4 || (rest[2] != '.' && rest[3] != '.'))
            continue;

        const QRegularExpressionMatch match = name.match(
            QString::fromLatin1(rest.first(std::min(maxNameLength, rest.size()))));
        if (match.hasMatch()
            && rest.sliced(match.capturedEnd())
                   .startsWith(isEndTag ? spelling.close : spelling.slash))
            return FieldTag{at, match.captured(2), match.captured(1),
                            isEndTag && match.hasCaptured(3)};
    }
    return std::nullopt;
}

// Several tags are tried, because the strict parser names components after their data type.
bool hasWholeSegment(QByteArrayView text, const TagSpelling &spelling, std::optional<FieldTag> tag)
{
    for (int left = 30; tag && left > 0; --left) {
        if (hasBytes(text, spelling.endTag(tag->segment)))
            return true;
        tag = findFieldTag(text, spelling, tag->offset + 1);
    }
    return false;
}

// toString() gives XML instead of text if it is called on several elements, or on one with parts.
std::optional<Diagnostic> findFieldXml(QByteArrayView text, QByteArrayView segmentDelimiter)
{
    constexpr TagSpelling spellings[] = {
        {"&lt;", "/", "&gt;"}, {"&lt;", "/", ">"}, {"<", "/", ">"}, {"%3C", "%2F", "%3E"}};
    const QByteArrayView openInValue = text.trimmed().startsWith('<') ? "&lt;" : "<";
    for (const TagSpelling &spelling : spellings) {
        const std::optional<FieldTag> tag = findFieldTag(text, spelling, 0);
        if (!tag || !hasBytes(text.sliced(tag->offset), spelling.close))
            continue;

        const bool isInValue = spelling.open == openInValue;
        if (const qsizetype line = isInValue ? hl7LineAt(text, tag->offset, segmentDelimiter) : 0)
            return diagnostic("xml-in-value/hl7"_code, {QString::number(line)});
        std::optional<FieldTag> component = isInValue ? tag : std::nullopt;
        while (component && !component->endsComponent)
            component = findFieldTag(text, spelling, component->offset + 1);
        if (component && !hasBytes(text, spelling.endTag(component->field)))
            return diagnostic("xml-in-value/component"_code, {component->field});

        if (hasWholeSegment(text, spelling, tag)) // That is there on purpose.
            return std::nullopt;
        return diagnostic("field-as-xml"_code, {QString(tag->field).replace(u'.', u'-')});
    }
    return std::nullopt;
}

bool hasHl7Escape(QByteArrayView text)
{
    constexpr QByteArrayView escapes[] = {"\\F\\", "\\S\\", "\\T\\", "\\R\\", "\\.br\\"};
    return text.contains('\\') && std::ranges::any_of(escapes, std::bind_front(hasBytes, text));
}

// HL7 counts in any form: as XML, as a single segment, or wrapped in other content.
bool containsHl7(const QByteArray &text)
{
    static const QRegularExpression sign(
        uR"(MSH\W\^|(^|[\s">])[A-Z][A-Z\d]{2}\||[<";][A-Z][A-Z\d]{2}\.\d)"_s);
    return text.startsWith("MSH") || QString::fromLatin1(text.left(1 << 16)).contains(sign);
}

std::optional<Diagnostic> findMisplacedEscape(const QByteArray &text)
{
    static const QRegularExpression twice(uR"(\\E\\([FSTR]|\.br)\\E\\)"_s);
    if (!hasHl7Escape(text))
        return std::nullopt;
    if (matchesAround(text, "\\E\\", twice))
        return diagnostic("hl7-escape/twice"_code);

    // The stray XML of a field does not make other content HL7.
    const std::optional<Diagnostic> xml = findFieldXml(text, "\r");
    if (xml ? !xml->is("xml-in-value/hl7"_code) : !containsHl7(text))
        return diagnostic("hl7-escape/left"_code);
    return std::nullopt;
}

// Such a line, like a separator between the messages in a file, is there on purpose. It may
// follow the message directly, which ends with a line break.
bool hasLineOfOtherText(const QByteArray &templateText)
{
    static const QRegularExpression line(
        uR"((?:[\r\n]|\{message\.\w+Data\})[ \t]*+(?![$#]|[A-Z][A-Z0-9]{2}(?:\W|$))\S)"_s);
    return QString::fromUtf8(templateText).contains(line);
}

// In "${result}<END>", the template's own text is a line if the value ends with a line break.
// Returns `content` without that line. In "NTE|1||${note} (lab)", the same would break a segment.
QByteArray withoutTrailer(const QByteArray &content, const QByteArray &templateText)
{
    static const QRegularExpression lastLine(
        uR"((?:^|[\r\n])(?:\$!?\{[^}]*\})+([^$|^\r\n]+\s*)\z)"_s);
    const QByteArray trailer = lastLine.match(QString::fromUtf8(templateText)).captured(1).toUtf8();
    const bool isOwnLine = content.endsWith('\r' + trailer) || content.endsWith('\n' + trailer);
    return isOwnLine ? content.chopped(trailer.size()) : content;
}

// Recognizes JSON many times faster than parseJson(), because it builds no tree. It gives up on
// what exceeds the limits of a match, so only a positive answer is certain.
bool isCertainlyJson(const QByteArray &text)
{
    static const QRegularExpression grammar(uR"re(
        (?(DEFINE) (?<string> " (?: [^"\\\x00-\x1f]++ | \\["\\/bfnrt] | \\u[[:xdigit:]]{4} )*+ " ))
        \A (?<value> \s*+ (?>
            (?&string)
          | \{ \s*+ (?: (?&string) \s*+ : (?&value) (?: , \s*+ (?=") | (?=\}) ) )*+ \}
          | \[ \s*+ (?: (?&value) (?: , (?&value) )*+ )?+ \]
          | -? (?: 0 | [1-9]\d*+ ) (?: \.\d++ )? (?: [eE][-+]?\d++ )?
          | true | false | null
        ) \s*+ ) \z)re"_s,
                                            QRegularExpression::ExtendedPatternSyntaxOption);
    return grammar.match(QString::fromLatin1(text)).hasMatch();
}

bool isMalformedJson(const QByteArray &text)
{
    if (!beginsLikeJson(text) || isCertainlyJson(text) || parseJson(text))
        return false;

    // A file to which messages are appended may have a separator after each, or one on each line.
    const auto isValueAndSeparator = [](const QByteArray &part) {
        const qsizetype end = std::max(part.lastIndexOf('}'), part.lastIndexOf(']')) + 1;
        return part.indexOf('"', end) < 0 && parseJson(part.first(end)).ok();
    };
    return !isValueAndSeparator(text)
        && !std::ranges::all_of(text.trimmed().split('\n'), isValueAndSeparator);
}

bool isMalformedXml(const QByteArray &text)
{
    const QByteArrayView trimmed = QByteArrayView(text).trimmed();
    if (!trimmed.startsWith('<') || !trimmed.endsWith('>'))
        return false;
    if (hasBytes(trimmed, "<!DOCTYPE")) // A sender's entities must never be expanded.
        return false;

    XmlReader quickReader(trimmed);
    for (auto token = quickReader.next(); token != XmlReader::Token::Bad;
         token = quickReader.next()) {
        if (token == XmlReader::Token::EndOfDocument)
            return false;
    }

    static const QRegularExpression start(uR"(^<(\?xml|[\w:.-]+)[\s>])"_s);
    static const QRegularExpression end(uR"((</[^<>]+|/)>$)"_s);
    static const QRegularExpression html(
        uR"(<html\b|<br>|&nbsp;|^<(body|head|style|div|span|table|tr|p|pre|b|i|strong|font|ul|h\d)[\s>])"_s,
        QRegularExpression::CaseInsensitiveOption);
    const QString xml = QString::fromUtf8(trimmed);
    if (!xml.contains(start) || !xml.right(200).contains(end) || xml.contains(html))
        return false;

    // Our own reader refuses a list of elements that is appended to a file.
    QXmlStreamReader reader(xml.startsWith(u"<?") ? xml
                                                  : QString(u"<list>"_s + xml + u"</list>"_s));
    reader.setNamespaceProcessing(false);
    while (!reader.atEnd())
        reader.readNext();
    return reader.hasError();
}

} // namespace

Diagnostics OutputCheck::checkValues(const QByteArray &output) const
{
    std::optional<QByteArrayList> texts;
    const auto anySource = [&](const auto &condition) {
        if (!texts) {
            const OutputSources all = sources();
            texts = all.received + all.checked;
        }
        return std::ranges::any_of(*texts, condition);
    };
    const auto isNew = [&](const auto &hasDefect) {
        return !hasDefect(templateText) && !anySource(hasDefect);
    };
    const auto hasFieldXml = [this](const QByteArray &text) {
        return findFieldXml(text, readDelimiter).has_value();
    };
    // Reading may end a segment at a line break as well as at the delimiter.
    const auto hasBrokenLine = [this](const QByteArray &text) {
        return firstBrokenLine(text, readDelimiter) > 0
            || firstBrokenLine(text, writtenDelimiter) > 0 || firstBrokenLine(text) > 0;
    };

    // XML has line breaks of its own, so it is the only finding then.
    Diagnostics found;
    if (const std::optional<Diagnostic> xml = findFieldXml(output, writtenDelimiter)) {
        if (isNew(hasFieldXml))
            found += *xml;
    } else if (firstBrokenLine(output, writtenDelimiter) > 0 && !hasLineOfOtherText(templateText)) {
        const qsizetype line = firstBrokenLine(withoutTrailer(output, templateText),
                                               writtenDelimiter);
        if (line > 0 && !anySource(hasBrokenLine))
            found += diagnostic("broken-segment"_code, {QString::number(line)});
    }

    for (const QByteArray &word : placeholderWords(output)) {
        if (isNew([&word](const QByteArray &text) { return suppliesWord(text, word); }))
            found += diagnostic("undefined-in-output"_code, {QString::fromLatin1(word)});
    }

    const auto hasMisplacedEscape = [](const QByteArray &text) {
        return findMisplacedEscape(text).has_value();
    };
    const std::optional<Diagnostic> escape = findMisplacedEscape(output);
    if (escape && isNew(hasMisplacedEscape) && anySource(hasHl7Escape))
        found += *escape;
    return found;
}

Diagnostics OutputCheck::checkSyntax(const QByteArray &content) const
{
    const auto isNew = [&](bool (*isMalformed)(const QByteArray &)) {
        const auto hasDefect = [isMalformed](const QByteArray &text) {
            const Budget::Suspension suspension; // A mere check must not make a message fail.
            return text.size() <= maxParsedBytes && isMalformed(text);
        };
        return hasDefect(content) && std::ranges::none_of(sources().received, hasDefect);
    };

    if (isNew(isMalformedJson))
        return {diagnostic("malformed-json"_code)};
    if (isNew(isMalformedXml))
        return {diagnostic("malformed-xml"_code)};
    return {};
}

Diagnostics OutputCheck::checkMarkup(const QByteArray &content)
{
    // A sender's entities must never be expanded.
    if (content.size() > maxParsedBytes || hasBytes(content, "<!ENTITY"))
        return {};

    // The Document Writer supplies the elements that a fragment lacks.
    const bool isWhole = hasBytes(content, "<html") || hasBytes(content, "<?xml");
    const Budget::Suspension suspension;
    const QByteArray document = isWhole ? content : "<body>" + content + "</body>";
    XmlReader reader(document);
    for (auto token = reader.next(); token != XmlReader::Token::EndOfDocument;
         token = reader.next()) {
        if (token == XmlReader::Token::Bad)
            return {diagnostic("malformed-xml"_code)};
    }
    return {};
}

} // namespace millrace
