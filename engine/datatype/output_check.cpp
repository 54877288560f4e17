// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/datatype/output_check.h"

#include "engine/base/literals.h"
#include "engine/datatype/hl7v2/er7_check.h"
#include "engine/datatype/output_syntax.h"
#include "engine/text/byte_search.h"

#include <QRegularExpression>

#include <algorithm>

namespace millrace {

namespace {

// Besides the placeholder words, suspectMarksIn() returns these. Stored messages have them.
constexpr char markupMark[] = "markup";
constexpr char brokenLineMark[] = "broken-line";
constexpr char escapeMark[] = "escape";

// Every message passes here, so each check first looks for a few bytes, and only then uses a
// pattern.
bool hasBytes(QByteArrayView text, QByteArrayView wanted)
{
    return wanted.isEmpty() ? !text.isEmpty() : findBytes(text, wanted) >= 0;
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

bool hasNullField(QByteArrayView text)
{
    static const QRegularExpression field(uR"([|^]null([|^~\r\n]|$))"_s);
    return matchesAround(text, "null", field);
}

bool hasNotANumber(QByteArrayView text)
{
    // Base64, random IDs and binary data can spell NaN. A date may be "NaNNaNNaN" or "NaNaNaN".
    static const QRegularExpression notANumber(
        uR"((?:[A-Za-z\d+/]{40,}[A-Za-z\d+/\r\n]*|(?=(?:[\w+/-]*?[b-z][A-Z]){2})[\w+/-]{16,}))"
        uR"((*SKIP)(*FAIL)|(?<![A-Za-z\d+])\d*NaN(N?aN|\d)*+(?![A-Za-z+=]))"_s);

    return matchesAround(text, "NaN", notANumber);
}

// A script can change the case of a word. NAN is not among the results, because initials and the
// start of a name spell it too. Nor is INVALID DATE, which is an ordinary reason for a rejection.
struct RecasedWord
{
    const char *word;
    const char *mark;
    const char *conversion; // A pattern for the calls that give it.
};
constexpr char upperCasing[] = R"((pper-?[Cc]ase|capitalize\w*)\s*\()";
constexpr RecasedWord recasedWords[] = {
    {"UNDEFINED", "undefined", upperCasing},
    {"Undefined", "undefined", upperCasing},
    {"[OBJECT OBJECT]", "[object Object]", upperCasing},
    {"[object object]", "[object Object]", R"(ower-?[Cc]ase\s*\()"}};

// The text of an error, which a channel may report on purpose, does not count.
bool hasWordOutsideErrors(QByteArrayView text, QByteArrayView word)
{
    constexpr qsizetype reach = 160;
    static const QRegularExpression errorStart(
        uR"((cannot (read|call|set|delete|convert)\b[^\r\n]*\b(of|from|convert) |cannot convert )"
        uR"(|(?-i:it is|IT IS) \S{0,6})$)"_s,
        QRegularExpression::CaseInsensitiveOption);
    static const QRegularExpression errorEnd(uR"(^((?i:undefined is not )|Undefined [a-z]))"_s);
    for (qsizetype at = findBytes(text, word); at >= 0; at = findBytes(text, word, at + 1)) {
        const QByteArrayView before = text.first(at).last(std::min(at, reach));
        const QByteArrayView rest = text.sliced(at, std::min(text.size() - at, reach));
        if (!QString::fromLatin1(before).contains(errorStart)
            && !QString::fromLatin1(rest).contains(errorEnd))
            return true;
    }
    return false;
}

// Java prints an array of bytes as [B@1b6d3586.
bool hasNameOfBytes(QByteArrayView text)
{
    static const QRegularExpression name(uR"(\[B@[\da-f]{5,8})"_s);
    return matchesAround(text, "[B@", name);
}

// HL7 counts in any form: as XML, as a single segment, or wrapped in other content.
bool containsHl7(const QByteArray &text)
{
    static const QRegularExpression sign(
        uR"(MSH\W\^|(^|[\s">])[A-Z][A-Z\d]{2}\||[<";][A-Z][A-Z\d]{2}\.\d)"_s);
    return text.startsWith("MSH") || QString::fromLatin1(text.left(1 << 16)).contains(sign);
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

// In a sentence, such as "%1 is undefined" for the log, the word comes with its neighbor.
bool literalSuppliesWord(const QByteArray &literal, const QByteArray &word,
                         const QByteArray &output)
{
    if (!suppliesWord(literal, word))
        return false;

    constexpr auto ignoresCase = QRegularExpression::CaseInsensitiveOption;
    const QString name = QRegularExpression::escape(QString::fromLatin1(word));
    const QRegularExpression inSentence(u"(?:([a-z]+) )?%1(?: ([a-z]+))?"_s.arg(name), ignoresCase);
    const QString text = QString::fromLatin1(output);
    for (const QRegularExpressionMatch &match :
         inSentence.globalMatch(QString::fromLatin1(literal))) {
        const QString gap = u"(\\W|_|%20)*"_s;
        const QString phrase = match.hasCaptured(1) ? QString(match.captured(1) + gap + name)
                                                    : QString(name + gap + match.captured(2));
        if (text.contains(QRegularExpression(phrase, ignoresCase)))
            return true;
    }
    return false;
}

// Returns a name such as "PID-8" for the first place of `word` in HL7, or else nothing.
QString hl7FieldWith(const QByteArray &text, const QByteArray &word)
{
    static const QRegularExpression start(uR"(^\x0b?([A-Z][A-Z\d]{2})(\W))"_s);
    const qsizetype offset = findBytes(text, word);
    if (hl7LineAt(text, offset, "\r") == 0)
        return {};

    const qsizetype begin = std::max(text.lastIndexOf('\r', offset), text.lastIndexOf('\n', offset))
        + 1;
    const QString line = QString::fromLatin1(text.sliced(begin, offset - begin));
    const QRegularExpressionMatch match = start.match(line);
    if (!match.hasMatch())
        return {};
    const qsizetype number = line.count(match.captured(2)) + (match.captured(1) == u"MSH" ? 1 : 0);
    return u"%1-%2"_s.arg(match.captured(1)).arg(number);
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

QString withoutDirectives(const QByteArray &templateText)
{
    static const QRegularExpression directive(
        uR"(#\{?(if|elseif|foreach|set)\}?\s*(\((?:[^()]++|(?2))*\))|#\{?(else|end)\b\}?|##.*)"_s);
    return QString::fromUtf8(templateText).remove(directive);
}

// Such a line, like a separator between the messages in a file, is there on purpose. It may
// follow the message directly, which ends with a line break.
bool hasLineOfOtherText(const QByteArray &templateText)
{
    static const QRegularExpression line(
        uR"((?:[\r\n]|\{message\.\w+Data\})[ \t]*+(?![$#]|[A-Z][A-Z0-9]{2}(?:\W|$))\S)"_s);
    return QString::fromUtf8(templateText).contains(line)
        || withoutDirectives(templateText).contains(line);
}

// In "${result}<END>", the template's own text is a line if the value ends with a line break.
// Returns `content` without that line. In "NTE|1||${note} (lab)", the same would break a segment.
QByteArray withoutTrailer(const QByteArray &content, const QByteArray &templateText)
{
    static const QRegularExpression lastLine(
        uR"((?:^|[\r\n])(?:\$!?\{[^}]*\})+([^$|^\r\n]+\s*)\z)"_s);
    const QByteArray trailer = lastLine.match(withoutDirectives(templateText)).captured(1).toUtf8();
    const bool isOwnLine = content.endsWith('\r' + trailer) || content.endsWith('\n' + trailer);
    return isOwnLine ? content.chopped(trailer.size()) : content;
}

// Returns the line of `text` that has this number, from 1.
QByteArray numberedLine(QByteArray text, qsizetype number)
{
    return text.trimmed().replace("\r\n", "\r").replace('\n', '\r').split('\r').value(number - 1);
}

// Returns a template with a letter in place of each reference, and without its directives.
QByteArray skeletonOfTemplate(const QByteArray &templateText)
{
    static const QRegularExpression reference(uR"(\$!?(\{[^}]*\}|[A-Za-z_][\w.-]*))"_s);
    return withoutDirectives(templateText).replace(reference, u"x"_s).toUtf8();
}

// Decides whether a defect of an output has come from outside or is there on purpose. It asks for
// each kind of text at most once, and for the most likely first.
class DefectOrigins
{
public:
    explicit DefectOrigins(const OutputCheck &check) : m_check(check) {}

    template<typename Condition>
    bool wasReceived(Condition hasDefect)
    {
        return std::ranges::any_of(sources().received, hasDefect);
    }

    template<typename Condition>
    bool isFromOutside(const QByteArray &mark, Condition hasDefect)
    {
        if (sources().marks.contains(mark) || wasReceived(hasDefect))
            return true;
        if (!m_shared)
            m_shared = m_check.sharedValues();
        return std::ranges::any_of(*m_shared, hasDefect);
    }

    template<typename Condition>
    bool isInTemplates(Condition hasDefect)
    {
        return hasDefect(m_check.templateText)
            || std::ranges::any_of(wording().templates, hasDefect);
    }

    bool mayBeRecased(const QByteArray &word)
    {
        return wording().recasedWords.contains(word)
            || wordsMadeByChangeOfCase(m_check.templateText).contains(word);
    }

    const OwnWording &wording()
    {
        if (!m_wording)
            m_wording = m_check.wording();
        return *m_wording;
    }

private:
    const OutputSources &sources()
    {
        if (!m_sources)
            m_sources = m_check.sources();
        return *m_sources;
    }

    const OutputCheck &m_check;
    std::optional<OutputSources> m_sources;
    std::optional<OwnWording> m_wording;
    std::optional<QByteArrayList> m_shared;
};

bool isStrayMarkup(const Diagnostic &found, const OutputCheck &check, DefectOrigins &origins)
{
    const auto hasFieldXml = [&check](const QByteArray &text) {
        return findFieldXml(text, check.readDelimiter).has_value();
    };
    if (origins.isFromOutside(markupMark, hasFieldXml) || origins.isInTemplates(hasFieldXml))
        return false;
    if (!found.is("field-as-xml"_code))
        return true;

    // A receiver that does not get HL7 may want a whole field as XML.
    const QByteArray tag = '<' + found.arguments.first().toLatin1().replace('-', '.');
    const auto hasTag = [&tag](const QByteArray &text) { return text.contains(tag); };
    return !origins.wording().copiesMarkup
        && std::ranges::none_of(origins.wording().literals, hasTag);
}

std::optional<Diagnostic> findBrokenLine(const QByteArray &output, const OutputCheck &check,
                                         DefectOrigins &origins)
{
    if (firstBrokenLine(output, check.writtenDelimiter) == 0
        || hasLineOfOtherText(check.templateText))
        return std::nullopt;

    // Reading may end a segment at a line break as well as at the delimiter.
    const auto hasBrokenLine = [&check](const QByteArray &text) {
        return firstBrokenLine(text, check.readDelimiter) > 0
            || firstBrokenLine(text, check.writtenDelimiter) > 0 || firstBrokenLine(text) > 0;
    };
    const qsizetype number = firstBrokenLine(withoutTrailer(output, check.templateText),
                                             check.writtenDelimiter);
    if (number == 0 || origins.isFromOutside(brokenLineMark, hasBrokenLine)
        || std::ranges::any_of(origins.wording().templates, hasBrokenLine))
        return std::nullopt;

    // A script may create a segment with an unusual name, or write a last line of its own.
    const QByteArray line = numberedLine(output, number);
    const bool mayBeTrailer = !check.isFromHl7Writer && numberedLine(output, number + 1).isEmpty();
    const auto beginsLine = [&](const QByteArray &literal) {
        const QByteArray own = literal.trimmed();
        const QByteArray name = line.split('|').first();
        const bool namesSegment = line.contains('|') && !name.contains(' ')
            && (own == name || own.startsWith(QByteArray(name + '|'))
                || own.contains(QByteArray('<' + name)));
        return namesSegment || (mayBeTrailer && own.size() > 1 && line.startsWith(own));
    };
    if (std::ranges::any_of(origins.wording().literals, beginsLine))
        return std::nullopt;
    return diagnostic("broken-segment"_code, {QString::number(number)});
}

bool isPlaceholder(const QByteArray &word, const QByteArray &output, DefectOrigins &origins)
{
    const QByteArray mark = markOfWord(word);
    if (mark != word && !origins.mayBeRecased(word))
        return false;

    const auto hasWord = [&word](const QByteArray &text) { return suppliesWord(text, word); };
    const auto givesWord = [&](const QByteArray &literal) {
        return literalSuppliesWord(literal, word, output);
    };
    return !origins.isFromOutside(mark, hasWord) && !origins.isInTemplates(hasWord)
        && std::ranges::none_of(origins.wording().literals, givesWord);
}

Diagnostic placeholderWarning(const QByteArray &word, const QByteArray &output,
                              const QString &label)
{
    const QString text = QString::fromLatin1(word);
    if (const QString field = hl7FieldWith(output, word); !field.isEmpty())
        return diagnostic("undefined-in-output/field"_code, {text, field});
    if (!label.isEmpty())
        return diagnostic("undefined-in-output/setting"_code, {text, label});
    return diagnostic("undefined-in-output"_code, {text});
}

Diagnostics findPlaceholders(const QByteArray &output, const QString &label, DefectOrigins &origins)
{
    Diagnostics found;
    for (const QByteArray &word : placeholderWords(output)) {
        if (isPlaceholder(word, output, origins))
            found += placeholderWarning(word, output, label);
    }
    return found;
}

} // namespace

QByteArrayList placeholderWords(const QByteArray &text)
{
    QByteArrayList words;
    if (hasWordOutsideErrors(text, "undefined"))
        words += "undefined";
    for (const char *word : {"Invalid Date", "[object Object]", "[native code]"}) {
        if (hasBytes(text, word))
            words += word;
    }
    if (hasNameOfBytes(text))
        words += "[B@";
    if (hasNotANumber(text))
        words += "NaN";
    if (hasNullField(text) && containsHl7(text)) // Other formats may define that word.
        words += "null";
    for (const RecasedWord &each : recasedWords) {
        if (hasWordOutsideErrors(text, each.word))
            words += each.word;
    }
    return words.isEmpty() || text.isValidUtf8() ? words : QByteArrayList();
}

QByteArray markOfWord(const QByteArray &word)
{
    for (const RecasedWord &each : recasedWords) {
        if (word == each.word)
            return each.mark;
    }
    return word;
}

QByteArrayList wordsMadeByChangeOfCase(const QByteArray &code)
{
    const QString text = QString::fromLatin1(code);
    QByteArrayList words;
    for (const RecasedWord &each : recasedWords) {
        if (!code.contains(each.word)
            && text.contains(QRegularExpression(QString::fromLatin1(each.conversion))))
            words += each.word;
    }
    return words;
}

QByteArrayList suspectMarksIn(const QByteArray &text)
{
    QByteArrayList marks;
    const QByteArray lowerCase = text.toLower();
    for (const QByteArray word :
         {"undefined", "Invalid Date", "[object Object]", "[native code]", "[B@", "NaN", "null"}) {
        if (hasBytes(lowerCase, word.toLower()) && suppliesWord(text, word))
            marks += word;
    }
    if (findFieldXml(text, "\r"))
        marks += markupMark;
    if (firstBrokenLine(text) > 0)
        marks += brokenLineMark;
    if (findMisplacedEscape(text))
        marks += escapeMark;
    return marks;
}

Diagnostics OutputCheck::checkValues(const QByteArray &output) const
{
    DefectOrigins origins(*this);

    // XML has line breaks of its own, so it is the only finding then.
    Diagnostics found;
    if (const std::optional<Diagnostic> xml = findFieldXml(output, writtenDelimiter)) {
        if (isStrayMarkup(*xml, *this, origins))
            found += *xml;
    } else if (const std::optional<Diagnostic> line = findBrokenLine(output, *this, origins)) {
        found += *line;
    }

    found += findPlaceholders(output, label, origins);

    const auto hasMisplacedEscape = [](const QByteArray &text) {
        return findMisplacedEscape(text).has_value();
    };
    const std::optional<Diagnostic> escape = findMisplacedEscape(output);
    if (escape && origins.wasReceived(hasHl7Escape) && !origins.isInTemplates(hasMisplacedEscape)
        && !origins.isFromOutside(escapeMark, hasMisplacedEscape))
        found += *escape;
    return found;
}

Diagnostics OutputCheck::checkWords(const QByteArray &output) const
{
    DefectOrigins origins(*this);
    return findPlaceholders(output, label, origins);
}

Diagnostics OutputCheck::checkSyntax(const QByteArray &content) const
{
    DefectOrigins origins(*this);
    if (isMalformedJson(content))
        return origins.wasReceived(isMalformedJson)
            ? Diagnostics()
            : Diagnostics{diagnostic("malformed-json"_code)};
    if (!isMalformedXml(content))
        return {};

    // A template that is not XML by itself is meant for a receiver that expects something else.
    const QByteArray skeleton = skeletonOfTemplate(templateText);
    const bool hasOwnMarkup = skeleton.trimmed().startsWith('<');
    if (looksLikeHtml(hasOwnMarkup ? skeleton : content) || isMalformedXml(skeleton)
        || origins.wasReceived(isMalformedXml))
        return {};
    return {diagnostic("malformed-xml"_code)};
}

Diagnostics OutputCheck::checkMarkup(const QByteArray &content)
{
    if (isMalformedMarkup(content))
        return {diagnostic("malformed-xml"_code)};
    return {};
}

} // namespace millrace
