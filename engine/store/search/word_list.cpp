// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/store/search/word_list.h"

#include "engine/model/diagnostics/diagnostic_table.h"
#include "engine/store/search/searchable_content.h"
#include "engine/store/search/shown_text.h"

#include <QRegularExpression>
#include <QtEndian>

#include <algorithm>
#include <array>
#include <cstring>

namespace millrace {

namespace {

// A list begins with the bits of the messages that are left out, and two sets of groups.
constexpr qsizetype joinedGroupsOffset = wordListMessages / 8;
constexpr qsizetype warningGroupsOffset = joinedGroupsOffset + 2;
constexpr qsizetype wordsOffset = warningGroupsOffset + 2;
// The words that are in the same groups form a line, which four letters from A to P follow. Those
// are the bits of the groups. Since no word has capitals, a search cannot find anything in them.
constexpr int groupLetters = 4;

// Maps each byte of a word to its lower case, and all others to a space.
constexpr auto wordBytes = [] {
    std::array<char, 256> bytes{};
    for (size_t c = 0; c < bytes.size(); ++c) {
        const bool isKept = c >= 0x80 || (c >= '0' && c <= '9') || (c >= 'a' && c <= 'z');
        bytes[c] = isKept ? char(c) : ' ';
        if (c >= 'A' && c <= 'Z')
            bytes[c] = char(c - 'A' + 'a');
    }
    return bytes;
}();

bool isAsciiOnly(QByteArrayView text)
{
    uchar all = 0;
    for (const char c : text)
        all |= uchar(c);
    return all < 0x80;
}

// Returns the words of `text` with spaces between them.
QByteArray foldedWords(QByteArray text)
{
    // PostgreSQL's lower(), which compares columns, also turns the dotted capital I into an i.
    if (!isAsciiOnly(text))
        text = QString::fromUtf8(text).replace(u'\u0130', u'i').toCaseFolded().toUtf8();
    for (char &c : text)
        c = wordBytes[uchar(c)];
    return text;
}

// Sent content begins with its connector's settings. Returns it from the last indented tag that
// it has in common with `previous`.
QByteArray withoutCommonStart(const QByteArray &sent, const QByteArray &previous)
{
    const QByteArrayView common(sent.begin(), std::ranges::mismatch(sent, previous).in1);
    return sent.sliced(std::max<qsizetype>(0, common.lastIndexOf(" <")));
}

QByteArrayList wordsOfSearch(const QString &text)
{
    QByteArrayList words = foldedWords(text.toUtf8()).split(' ');
    words.removeAll(QByteArray());
    return words;
}

// Base64 and hexadecimal data have no repeated words, and any name can occur in them by chance.
bool hasEncodedData(const std::vector<std::string_view> &words)
{
    constexpr size_t longWord = 40;
    constexpr size_t toleratedBytes = 512; // A few checksums or a token.
    size_t bytes = 0;
    for (const std::string_view word : words) {
        if (word.size() >= longWord && isAsciiOnly(word))
            bytes += word.size();
    }
    return bytes > toleratedBytes;
}

// Recognizes most messages with a large document, without reading all of it.
bool hasBase64InMiddle(QByteArrayView content)
{
    constexpr qsizetype sampleBytes = 4096;
    return content.size() > 2 * sampleBytes
        && base64PartOf(content.sliced(content.size() / 2, sampleBytes)) == Base64Part::Whole;
}

// Returns whether `text` has `escape` followed by something other than one of `harmless`.
bool hasEscape(std::string_view text, std::string_view escape,
               std::initializer_list<std::string_view> harmless = {})
{
    for (size_t at = 0; (at = text.find(escape)) != text.npos;) {
        text.remove_prefix(at + escape.size());
        if (std::ranges::none_of(harmless, [text](auto each) { return text.starts_with(each); }))
            return true;
    }
    return false;
}

// Removes one level of escapes. The groups of `escape` capture a hexadecimal code, a decimal one,
// and the escape character itself. Unlike a parser, this leaves a malformed escape as it is.
QByteArray withoutEscapeLevel(const QByteArray &text, const QRegularExpression &escape)
{
    const QString source = QString::fromUtf8(text);
    QString result;
    qsizetype done = 0;
    for (const QRegularExpressionMatch &match : escape.globalMatch(source)) {
        const char32_t code = match.hasCaptured(u"hex") ? match.captured(u"hex").toUInt(nullptr, 16)
                                                        : match.captured(u"decimal").toUInt();
        result += QStringView(source).sliced(done, match.capturedStart() - done);
        result += match.hasCaptured(u"self") ? match.capturedView(u"self")
                                             : QStringView(QChar::fromUcs4(code));
        done = match.capturedEnd();
    }
    return result.append(QStringView(source).sliced(done)).toUtf8();
}

// The value of <a>mix<b/>ture</a> is "mixture", which is no word of its XML. Returns whether a word
// may continue in that way after an element, a comment or a border of CDATA.
bool mayJoinText(std::string_view xml)
{
    constexpr std::string_view section = "<![CDATA[";
    bool isInEndTag = false;
    size_t opening = xml.find('<');
    size_t closing = xml.find('>', opening);
    for (size_t at = 0; (at = std::min(opening, closing)) < xml.size() - 1;) {
        (at == opening ? opening : closing) = xml.find(xml[at], at + 1);
        const std::string_view rest = xml.substr(at + 1);
        if (xml[at] == '<') {
            isInEndTag = rest.starts_with('/') || rest.starts_with("\\/");
            if (at > 0 && xml[at - 1] != '>' && xml.substr(at).starts_with(section))
                return true;
        } else if (isInEndTag || std::strchr("/-]?", xml[at - 1])) {
            if (wordBytes[uchar(rest[0])] != ' ' || rest.starts_with(section))
                return true;
        }
    }
    return false;
}

// The words of a warning come from the table of the running version, and not from the message.
bool isInTextOfAnyWarning(const QByteArray &word)
{
    static const QByteArray texts = [] {
        QByteArray all;
        for (const DiagnosticType &type : diagnosticTable()) {
            if (type.category != DiagnosticCategory::Message)
                continue;
            for (const DiagnosticType::Text &each : type.texts)
                all.append(each.text).append(' ');
        }
        return foldedWords(all);
    }();
    return texts.contains(word);
}

// A cell loses its quotation marks and carriage returns, which can join two words. Which characters
// those are depends on the channel's current settings, and so is unknown when a list is made.
bool readsDelimitedText(const ContentCondition &condition)
{
    const auto isDelimited = [](const RecordFormat &format) {
        return format.dataType.name == u"DELIMITED";
    };
    return condition.field.startsWith(u'/') && std::ranges::any_of(condition.formats, isDelimited);
}

quint16 groupBitOf(int position)
{
    return quint16(1 << (position / wordGroupMessages));
}

// Returns the groups that have a word which contains `part`.
quint16 groupsWithPart(QByteArrayView lines, const QByteArray &part)
{
    quint16 groups = 0;
    while (const void *found = memmem(lines.data(), size_t(lines.size()), part.constData(),
                                      size_t(part.size()))) {
        const qsizetype end = lines.indexOf('\n', static_cast<const char *>(found) - lines.data());
        if (end < 0 || end + groupLetters >= lines.size())
            return 0xffff;
        for (int i = 0; i < groupLetters; ++i)
            groups |= quint16((lines[end + 1 + i] - 'A') << (4 * i));
        lines = lines.sliced(end + 1 + groupLetters);
    }
    return groups;
}

} // namespace

void WordListBuilder::addContent(int position, ContentType type, const QByteArray &content,
                                 qint64 storedBytes)
{
    const quint16 group = groupBitOf(position);
    if (std::exchange(m_currentGroup, group) != group) {
        m_contentsOfGroup.clear();
        m_lastSent.clear();
    }
    m_bytesLeft += storedBytes / 3;
    if (m_bytesLeft < 0 || content.size() > maxContentBytes || hasBase64InMiddle(content))
        leaveOut(position);
    if (isLeftOut(position))
        return;

    // Sent content and a response only escape what they show. A map also formats numbers and dates.
    const bool onlyEscapes = type == ContentType::Sent || type == ContentType::Response
        || type == ContentType::ProcessedResponse;
    const bool showsOtherWords = holdsWarnings(type)
        || (isWrappedContent(type) && (!onlyEscapes || hasBinaryResponse(content)));
    const QByteArray key = showsOtherWords ? QByteArray(char(type) + content) : content;
    const bool isSent = type == ContentType::Sent;
    if (!isSent && m_contentsOfGroup.contains(key))
        return;

    constexpr int escapeLevels = 2; // Those of the wrapper and of the message.
    addText(position, isSent ? withoutCommonStart(content, m_lastSent) : content, escapeLevels);
    if (showsOtherWords)
        addText(position, shownText(type, content, {}), escapeLevels);
    if (holdsWarnings(type))
        m_groupsWithWarnings |= group;
    if (isLeftOut(position))
        return;

    if (isSent)
        m_lastSent = content;
    else
        m_contentsOfGroup.insert(key);
}

void WordListBuilder::addColumnValue(int position, const QString &value)
{
    addWords(position, value.toUtf8());
}

// A search by field compares decoded values, so "M&#252;ller" needs the word "müller" too. Escaped
// control characters are common, and harmless since they end a word.
void WordListBuilder::addText(int position, const QByteArray &text, int escapeLevels)
{
    addWords(position, text);
    if (text.isEmpty() || isLeftOut(position))
        return;

    const std::string_view bytes(text.constData(), size_t(text.size()));
    if (mayJoinText(bytes))
        m_groupsWithJoinedText |= groupBitOf(position);
    if (escapeLevels == 0)
        return;

    static const QRegularExpression jsonEscape(uR"(\\u(?<hex>[[:xdigit:]]{4})|\\(?<self>\\))"_s);
    static const QRegularExpression xmlEscape(
        uR"(&#x(?<hex>[[:xdigit:]]+);|&#(?<decimal>\d+);|(?<self>&)amp;)"_s);
    if (hasEscape(bytes, "\\u", {"000", "001"}))
        addText(position, withoutEscapeLevel(text, jsonEscape), escapeLevels - 1);
    if (hasEscape(bytes, "&#", {"xd;", "xD;", "xa;", "xA;", "x9;", "13;", "10;", "9;"})
        || hasEscape(bytes, "&amp;#") || hasEscape(bytes, "&lt;/"))
        addText(position,
                withoutEscapeLevel(QByteArray(text).replace("&lt;", "<").replace("&gt;", ">"),
                                   xmlEscape),
                escapeLevels - 1);
}

// Returns the words that the cache lacks, and puts them into it.
std::vector<std::string_view> WordListBuilder::unseenWords(const QByteArray &folded, quint16 group)
{
    constexpr quint64 goldenRatio = 0x9e3779b97f4a7c15; // For Fibonacci hashing.
    constexpr qsizetype maxCachedBytes = 2 * sizeof(quint64);
    std::vector<std::string_view> words;
    for (const char *at = folded.begin(); at < folded.end(); ++at) {
        const char *const start = at;
        RecentWord word{.group = group};
        for (; uchar(*at) > ' '; ++at) { // The terminating null ends the last word.
            word.high = word.high << 8 | word.low >> 56;
            word.low = word.low << 8 | uchar(*at);
        }
        if (at == start)
            continue;

        const size_t slot = (word.low ^ word.high) * goldenRatio >> (64 - recentWordBits);
        if (at - start > maxCachedBytes || std::exchange(m_recentWords[slot], word) != word)
            words.emplace_back(start, at);
    }
    return words;
}

void WordListBuilder::addWords(int position, const QByteArray &text)
{
    const auto giveUp = [&] {
        m_recentWords.fill({}); // It has words that the map lacks.
        leaveOut(position);
    };

    const QByteArray folded = foldedWords(text);
    const std::vector<std::string_view> words = unseenWords(folded, groupBitOf(position));
    if (hasEncodedData(words))
        return giveUp();

    for (const std::string_view word : words) {
        auto entry = m_groupsByWord.find(word);
        if (entry == m_groupsByWord.end()) {
            m_bytesLeft -= std::ssize(word) + 1;
            if (m_bytesLeft < 0)
                return giveUp();
            entry = m_groupsByWord.emplace(word, 0).first;
        }
        entry->second |= groupBitOf(position);
    }
}

QByteArray WordListBuilder::finish() const
{
    QByteArray list(wordsOffset, '\0');
    for (int position = 0; position < wordListMessages; ++position)
        list[position / 8] |= char(isLeftOut(position) << (position % 8));
    qToLittleEndian(m_groupsWithJoinedText, list.data() + joinedGroupsOffset);
    qToLittleEndian(m_groupsWithWarnings, list.data() + warningGroupsOffset);

    std::vector<std::pair<quint16, std::string_view>> sorted;
    for (const auto &[word, groups] : m_groupsByWord)
        sorted.emplace_back(groups, word);
    std::ranges::sort(sorted);

    for (size_t at = 0; at < sorted.size(); ++at) {
        const auto &[groups, word] = sorted[at];
        const bool endsLine = at + 1 == sorted.size() || sorted[at + 1].first != groups;
        list.append(word).append(endsLine ? '\n' : ' ');
        for (int i = 0; endsLine && i < groupLetters; ++i)
            list.append(char('A' + ((groups >> (4 * i)) & 0xf)));
    }
    return list;
}

WordQuery::WordQuery(const MessageQuery &query, const std::vector<MetaDataColumn> &columns)
{
    for (const ContentCondition &condition : query.contents) {
        if (condition.wanted != Wanted::Present || readsDelimitedText(condition))
            continue;
        const auto requireOneOf = [&](const QByteArrayList &words) {
            m_requirements.push_back({words, !condition.field.isEmpty(),
                                      std::ranges::any_of(words, isInTextOfAnyWarning)});
        };

        // A wildcard ends a word like any other punctuation.
        if (condition.kind == ContentCondition::Kind::Text) {
            for (const QByteArray &word : wordsOfSearch(condition.text))
                requireOneOf({word});
        }

        QByteArrayList longest;
        for (const ListedValue &value : condition.listed)
            longest += std::ranges::max(wordsOfSearch(value.text) << QByteArray(), {},
                                        &QByteArray::size);
        if (!longest.isEmpty() && !longest.contains(QByteArray()))
            requireOneOf(longest);
    }

    for (const ColumnCondition &condition : query.columns) {
        using enum ColumnCondition::Comparison;
        const auto column = std::ranges::find(columns, condition.column.toUpper(),
                                              &MetaDataColumn::name);
        const bool comparesText = column != columns.end()
            && column->type == MetaDataColumnType::String && condition.value.get<QString>();
        const bool needsValue = condition.wanted == Wanted::Present
            && (condition.comparison == Equal || condition.comparison == Wildcards);
        if (!comparesText || !needsValue)
            continue;
        for (const QByteArray &word : wordsOfSearch(condition.value.toText()))
            m_requirements.push_back({{word}});
    }

    // Most lists lack the longest word, and then the others need not be looked for.
    std::ranges::stable_sort(m_requirements, std::greater(), [](const Requirement &each) {
        return each.alternatives.first().size();
    });
}

ListedMessages WordQuery::candidatesIn(const QByteArray &list) const
{
    if (list.size() < wordsOffset)
        return ListedMessages().set();

    quint16 groups = 0xffff;
    for (const Requirement &requirement : m_requirements) {
        quint16 possible = 0;
        if (requirement.isInField)
            possible = qFromLittleEndian<quint16>(list.constData() + joinedGroupsOffset);
        else if (requirement.isInWarningText)
            possible = qFromLittleEndian<quint16>(list.constData() + warningGroupsOffset);
        for (const QByteArray &word : requirement.alternatives)
            possible |= groupsWithPart(QByteArrayView(list).sliced(wordsOffset), word);

        groups &= possible;
        if (groups == 0)
            break;
    }

    ListedMessages candidates;
    for (int position = 0; position < wordListMessages; ++position) {
        const bool isLeftOut = (uchar(list[position / 8]) >> (position % 8)) & 1;
        candidates[size_t(position)] = isLeftOut || (groups & groupBitOf(position));
    }
    return candidates;
}

} // namespace millrace
