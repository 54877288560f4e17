// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/store/search/word_list.h"

#include "engine/datatype/hl7v2/hl7v2_outline.h"
#include "engine/model/diagnostics/diagnostic_table.h"
#include "engine/model/matching/base64_runs.h"
#include "engine/model/matching/patient_search.h"
#include "engine/store/search/decoded_text.h"
#include "engine/store/search/pattern_literals.h"
#include "engine/store/search/searchable_content.h"
#include "engine/store/search/shown_text.h"

#include <QtEndian>

#include <algorithm>
#include <array>
#include <cstring>

namespace millrace {

namespace {

// A list begins with the bits of the messages that are left out, and two sets of groups.
constexpr qsizetype base64GroupsOffset = wordListMessages / 8;
constexpr qsizetype warningGroupsOffset = base64GroupsOffset + 2;
constexpr qsizetype wordsOffset = warningGroupsOffset + 2;
// The words that are in the same groups form a line, which four letters from A to P follow. Those
// are the bits of the groups. Since no word has capitals, a search cannot find anything in them.
constexpr int groupLetters = 4;
constexpr std::string_view markOfAnyField = "#any";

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

// This is several times faster than QByteArray::contains() if the first byte is rare.
bool hasBytes(const QByteArray &text, std::string_view part)
{
    return std::string_view(text.constData(), size_t(text.size())).find(part) != part.npos;
}

// Returns the words of `text` with spaces between them.
QByteArray foldedWords(const QByteArray &original)
{
    QByteArray text = withoutAccents(original);
    for (char &c : text)
        c = wordBytes[uchar(c)];
    return text;
}

// Returns a word such as "#obx5", which stands for Base64 in that field.
QByteArray markOfField(const FieldPath &path)
{
    const QByteArray segment = foldedWords(path.segment.left(3).toUtf8()).replace(' ', '_');
    return '#' + segment + QByteArray::number(path.field);
}

// Returns the mark of the HL7 field whose values `condition` tests, if there is one.
QByteArray markOfSearchedField(const ContentCondition &condition)
{
    const auto isMarkedType = [marked = fieldContentTypes()](ContentType type) {
        return std::ranges::contains(marked, type);
    };
    const Result<FieldSelector> path = FieldSelector::parse(condition.field);
    const bool isMarked = path && path->syntax() == FieldSelector::Syntax::Hl7
        && std::ranges::all_of(condition.types, isMarkedType);
    return isMarked ? markOfField(path->field()) : QByteArray();
}

// Returns texts of which a match of a Pattern has one. In them, `*` stands for any characters.
QStringList textsOfPattern(const ContentCondition &condition)
{
    QStringList texts;
    for (const ListedValue &value : condition.listed)
        texts += value.text;
    if (!texts.isEmpty() || condition.kind != ContentCondition::Kind::Pattern)
        return texts;

    for (const QString &literal : requiredLiteralsOf(condition.text))
        texts += u'*' + literal + u'*';
    return texts;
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

// Returns the words of `text`, in which `*` stands for any characters. `text` is a whole value.
std::vector<WordQuery::Part> partsOfValue(const QString &text)
{
    std::vector<WordQuery::Part> parts;
    const QStringList pieces = text.split(u'*');
    for (qsizetype piece = 0; piece < pieces.size(); ++piece) {
        const QByteArrayList words = foldedWords(pieces[piece].toUtf8()).split(' ');
        for (qsizetype at = 0; at < words.size(); ++at) {
            const bool followsWildcard = at == 0 && piece > 0;
            const bool precedesWildcard = at + 1 == words.size() && piece + 1 < pieces.size();
            if (!words[at].isEmpty())
                parts.push_back({words[at], !followsWildcard, !precedesWildcard});
        }
    }
    return parts;
}

WordQuery::Part longestPartOf(const std::vector<WordQuery::Part> &parts)
{
    return std::ranges::max(parts, {},
                            [](const WordQuery::Part &part) { return part.text.size(); });
}

// Then the values of an HL7 message would not be whole words.
bool hasLetterAsDelimiter(const QByteArray &message)
{
    if (!hasBytes(message, "MSH"))
        return false;
    const Er7Delimiters all = findEr7Delimiters(message);
    const std::array delimiters{all.field, all.component, all.repetition, all.subcomponent};
    return std::ranges::any_of(delimiters, [](QByteArrayView each) {
        const bool isPunctuation = each.size() == 1 && wordBytes[uchar(each[0])] == ' ';
        return !isPunctuation && !each.isEmpty() && foldedWords(each.toByteArray()) != " ";
    });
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
            isInEndTag = rest.starts_with('/');
            if (at > 0 && xml[at - 1] != '>' && xml.substr(at).starts_with(section))
                return true;
        } else if (isInEndTag || std::strchr("/-]?", xml[at - 1])) {
            if (wordBytes[uchar(rest[0])] != ' ' || rest[0] == '&' || rest.starts_with(section))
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
    const auto isDelimited = [](const StageFormat &format) {
        return recordLayoutOf(format) == RecordLayout::Rows;
    };
    return condition.field.startsWith(u'/') && std::ranges::any_of(condition.formats, isDelimited);
}

quint16 groupBitOf(int position)
{
    return quint16(1 << (position / wordGroupMessages));
}

// Returns whether a word of a message can begin after `before`. The lists keep the letters of an
// escaped control character of JSON, so that "\nLee" gives the word "nlee".
bool isAtStartOfWord(std::string_view before)
{
    const auto isSeparator = [](char c) { return c == ' ' || (c >= 'A' && c <= 'Z'); };
    const auto start = std::find_if(before.rbegin(), before.rend(), isSeparator).base();
    const std::string_view prefix(start, before.end());
    return prefix.empty() || (prefix.size() == 1 && std::strchr("bfnrt", prefix[0]))
        || (prefix.size() == 5 && prefix.starts_with("u00"));
}

// Returns the groups that have a word which contains `part`.
quint16 groupsWithPart(QByteArrayView lines, const WordQuery::Part &part)
{
    quint16 groups = 0;
    qsizetype from = 0;
    while (const void *found = memmem(lines.data() + from, size_t(lines.size() - from),
                                      part.text.constData(), size_t(part.text.size()))) {
        const qsizetype start = static_cast<const char *>(found) - lines.data();
        const qsizetype after = start + part.text.size();
        const bool continues = after < lines.size() && uchar(lines[after]) > ' ';
        if ((part.endsWord && continues)
            || (part.startsWord && !isAtStartOfWord({lines.data(), size_t(start)}))) {
            from = start + 1;
            continue;
        }

        const qsizetype end = lines.indexOf('\n', start);
        if (end < 0 || end + groupLetters >= lines.size())
            return 0xffff;
        for (int i = 0; i < groupLetters; ++i)
            groups |= quint16((lines[end + 1 + i] - 'A') << (4 * i));
        from = end + 1 + groupLetters;
    }
    return groups;
}

// Returns the groups with Base64 in the field `mark`. If that is empty, any Base64 counts.
quint16 groupsWithBase64(const QByteArray &list, const QByteArray &mark)
{
    const auto groupsWith =
        [lines = QByteArrayView(list).sliced(wordsOffset)](QByteArrayView word) {
            return groupsWithPart(lines, {.text = word.toByteArray(), .endsWord = true});
        };
    const auto all = qFromLittleEndian<quint16>(list.constData() + base64GroupsOffset);
    if (all == 0 || mark.isEmpty())
        return all;
    return groupsWith(mark) | groupsWith(markOfAnyField);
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
    m_bytesLeft += std::min(storedBytes, maxTextBytes) / 3;
    if (m_bytesLeft < 0)
        leaveOut(position);
    if (isLeftOut(position))
        return;

    m_hasSkippedBase64 = false;
    addWordsOfContent(position, type, content);
    if (!m_hasSkippedBase64 || isLeftOut(position))
        return;
    if (std::ranges::contains(fieldContentTypes(), type))
        addValuesBesideBase64(position, shownMessage(type, content));
}

void WordListBuilder::addWordsOfContent(int position, ContentType type, const QByteArray &content)
{
    if (type == ContentType::Sent)
        return addWrapped(position, type, content);

    const bool isWrapped = holdsWarnings(type) || isWrappedContent(type);
    const QByteArray key = isWrapped ? QByteArray(char(type) + content)
                                     : skipBase64(position, content);
    if (m_contentsOfGroup.contains(key))
        return;

    if (isWrapped) {
        addWrapped(position, type, content);
    } else {
        addText(position, key);
        addFieldWords(position, key);
        if (const QByteArray joined = withoutX12Wrapping(content); joined.size() < content.size())
            addText(position, skipBase64(position, joined));
    }
    if (!isLeftOut(position))
        m_contentsOfGroup.insert(key);
}

void WordListBuilder::addColumnValue(int position, const QString &value)
{
    addWords(position, value.toUtf8());
}

void WordListBuilder::addWrapped(int position, ContentType type, const QByteArray &content)
{
    const bool isSent = type == ContentType::Sent;
    const bool isStage = isSent || type == ContentType::Response
        || type == ContentType::ProcessedResponse;
    if (!isStage) { // A map formats its numbers and dates.
        addText(position, skipBase64(position, shownText(type, content, {})));
        if (holdsWarnings(type)) {
            addText(position, skipBase64(position, content));
            m_groupsWithWarnings |= groupBitOf(position);
        }
        return;
    }

    // A stage only escapes what it shows. That rarely changes its words, and unwrapping is slow.
    const bool mayBeXml = isSent ? hasBytes(content, "&lt;") || hasBytes(content, "[CDATA[")
                                 : content.contains('<');
    if (!mayBeXml && base64Runs(content).empty() && !hasEscapedLetters(content)
        && !hasBinaryResponse(content)) {
        addWords(position, isSent ? withoutCommonStart(content, m_lastSent) : content);
        if (isSent && !isLeftOut(position))
            m_lastSent = content;
        return;
    }

    const QByteArray text = skipBase64(position, shownText(type, content, {}));
    addText(position, text);
    if (mayJoinText({text.constData(), size_t(text.size())}))
        addFieldWords(position, withoutBase64(shownMessage(type, content)));
}

QByteArray WordListBuilder::skipBase64(int position, const QByteArray &content)
{
    const QByteArray text = withoutBase64(content);
    if (text.size() < content.size()) {
        m_groupsWithBase64 |= groupBitOf(position);
        m_hasSkippedBase64 = true;
    }
    return text;
}

// Adds the words that a search for text can find.
void WordListBuilder::addText(int position, const QByteArray &text)
{
    if (text.size() > maxTextBytes)
        return leaveOut(position);

    addWords(position, text);
    if (hasEscapedLetters(text)) {
        for (const QByteArray &form : decodedForms(text))
            addWords(position, form);
    }
}

// Adds the words that only the values of fields have.
void WordListBuilder::addFieldWords(int position, const QByteArray &message)
{
    using Syntax = FieldSelector::Syntax;
    if (isLeftOut(position))
        return;
    if (!hasFormatOfPath(message, Syntax::Xml, {})) {
        if (!hasFormatOfPath(message, Syntax::Json, {})
            && (hasLetterAsDelimiter(message) || hasOwnHexEscapes(message)))
            leaveOut(position);
        return;
    }
    if (!mayJoinText({message.constData(), size_t(message.size())}))
        return;

    QString values;
    for (const OutlineNode &node : outlineIn(Syntax::Xml, message).nodes)
        values.append(node.value).append(u' ');
    if (hasBytes(message, "[CDATA[")) {
        for (const FieldRange &range : outlineIn(Syntax::Hl7, message).fields)
            values.append(hl7ValueAt(message, range)).append(u' ');
    }
    addWords(position, values.toUtf8());
}

// Reads the values as a search does, and adds for each either its words or the mark of its field. A
// short value can be part of a run of Base64 too, such as one that goes on in the next line.
void WordListBuilder::addValuesBesideBase64(int position, const QByteArray &message)
{
    const Outline outline = outlineIn(FieldSelector::Syntax::Hl7, message);
    if (outline.isTruncated) {
        addWord(position, markOfAnyField);
        return;
    }

    QString values;
    for (const FieldRange &range : outline.fields) {
        if (range.end - range.start < minBase64Run)
            values.append(hl7ValueAt(message, range)).append(u' ');
        else if (!addWord(position, markOfField(range.path).toStdString()))
            return;
    }
    addWords(position, values.toUtf8());
}

// Returns the words that the cache lacks, and puts them into it.
std::vector<std::string_view> WordListBuilder::unseenWords(const QByteArray &folded, quint16 group)
{
    constexpr quint64 goldenRatio = 0x9e3779b97f4a7c15; // For Fibonacci hashing.
    constexpr qsizetype maxCachedBytes = 2 * sizeof(quint64);
    std::vector<std::string_view> words;
    words.reserve(128);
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
    const QByteArray folded = foldedWords(text);
    for (const std::string_view word : unseenWords(folded, groupBitOf(position))) {
        if (!addWord(position, word))
            return;
    }
}

bool WordListBuilder::addWord(int position, std::string_view word)
{
    const auto giveUp = [&] {
        // These stand for words that the table lacks.
        m_recentWords.fill({});
        m_contentsOfGroup.clear();
        leaveOut(position);
        return false;
    };

    constexpr size_t maxWordBytes = 4096; // Such data would take the room of many messages.
    if (word.size() > maxWordBytes)
        return giveUp();

    Slot &slot = slotFor(word);
    if (slot.groups == 0) {
        m_bytesLeft -= std::ssize(word) + 1;
        if (m_bytesLeft < 0)
            return giveUp();
        slot = {quint32(m_letters.size()), quint16(word.size())};
        m_letters += word;
        ++m_wordCount;
    }
    slot.groups |= groupBitOf(position);
    if (2 * m_wordCount > m_slots.size())
        growTable();
    return true;
}

std::string_view WordListBuilder::wordIn(const Slot &slot) const
{
    return {m_letters.data() + slot.offset, slot.size};
}

// Returns the slot that has `word`, or else the free one in which it belongs.
WordListBuilder::Slot &WordListBuilder::slotFor(std::string_view word)
{
    const size_t mask = m_slots.size() - 1;
    size_t at = qHashBits(word.data(), word.size(), QHashSeed::globalSeed()) & mask;
    while (m_slots[at].groups != 0 && wordIn(m_slots[at]) != word)
        at = (at + 1) & mask;
    return m_slots[at];
}

void WordListBuilder::growTable()
{
    for (const Slot &slot : std::exchange(m_slots, std::vector<Slot>(2 * m_slots.size()))) {
        if (slot.groups != 0)
            slotFor(wordIn(slot)) = slot;
    }
}

QByteArray WordListBuilder::finish() const
{
    QByteArray list(wordsOffset, '\0');
    for (int position = 0; position < wordListMessages; ++position)
        list[position / 8] |= char(isLeftOut(position) << (position % 8));
    qToLittleEndian(m_groupsWithBase64, list.data() + base64GroupsOffset);
    qToLittleEndian(m_groupsWithWarnings, list.data() + warningGroupsOffset);

    std::vector<std::pair<quint16, std::string_view>> sorted;
    for (const Slot &slot : m_slots) {
        if (slot.groups != 0)
            sorted.emplace_back(slot.groups, wordIn(slot));
    }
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
        if (condition.kind == ContentCondition::Kind::Patient)
            requirePatient(condition.text);
        else if (condition.kind == ContentCondition::Kind::Condition)
            requireCondition(condition.text);
        else
            requireText(condition);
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
            m_requirements.push_back({{Part{word}}});
    }

    for (const std::vector<MessageQuery> &queries : query.alternatives) {
        std::vector<WordQuery> words;
        for (const MessageQuery &each : queries)
            words.emplace_back(each, columns);
        if (std::ranges::none_of(words, &WordQuery::isEmpty))
            m_alternatives.push_back(std::move(words));
    }

    // Most lists lack the longest word, and then the others need not be looked for.
    std::ranges::stable_sort(m_requirements, std::greater(), [](const Requirement &each) {
        return each.alternatives.front().text.size();
    });
}

void WordQuery::requireText(const ContentCondition &condition)
{
    // NCPDP has no delimiter between the name of a field and its value.
    const bool isField = !condition.field.isEmpty();
    const bool isWholeValue = isField
        && std::ranges::all_of(condition.formats, [](const StageFormat &format) {
                                  return recordLayoutOf(format) == RecordLayout::None;
                              });
    const auto canBeInBase64 = [&](const QString &value) {
        return isField && (!isWholeValue || value.contains(u'*') || value.size() >= minBase64Line);
    };
    const QByteArray mark = isWholeValue ? markOfSearchedField(condition) : QByteArray();
    const auto requireOneOf = [&](std::vector<Part> parts, bool mayBeInBase64) {
        bool isInWarningText = false;
        for (Part &part : parts) {
            part.startsWord &= isWholeValue;
            part.endsWord &= isWholeValue;
            isInWarningText |= !isField && isInTextOfAnyWarning(part.text);
        }
        m_requirements.push_back({std::move(parts), mayBeInBase64, isInWarningText, mark});
    };

    if (condition.kind == ContentCondition::Kind::Text) {
        for (const Part &part : partsOfValue(condition.text))
            requireOneOf({part}, canBeInBase64(condition.text));
    }

    std::vector<Part> longest;
    const QStringList texts = textsOfPattern(condition);
    for (const QString &text : texts) {
        const std::vector<Part> parts = partsOfValue(text);
        if (parts.empty())
            return;
        longest.push_back(longestPartOf(parts));
    }
    if (!longest.empty())
        requireOneOf(longest, std::ranges::any_of(texts, canBeInBase64));
}

void WordQuery::requireCondition(const QString &label)
{
    const Result<FieldCondition> condition = FieldCondition::parse(label);
    if (!condition)
        return;

    Requirement requirement{.alternatives = {}, .mayBeInBase64 = true};
    for (const QString &text : condition->requiredTexts()) {
        const std::vector<Part> parts = partsOfValue(text);
        if (parts.empty())
            return;
        requirement.alternatives.push_back({longestPartOf(parts).text});
    }
    if (!requirement.alternatives.empty())
        m_requirements.push_back(std::move(requirement));
}

void WordQuery::requirePatient(const QString &words)
{
    const PatientSearch search(words);
    for (const PatientSearch::Word &word : search.words()) {
        const std::vector<Part> parts = partsOfValue(QString::fromUtf8(word.text));
        if (!word.endings.isEmpty()) {
            Requirement requirement{{parts.front()}};
            for (const QByteArray &ending : word.endings)
                requirement.alternatives.push_back(partsOfValue(QString::fromUtf8(ending)).front());
            m_requirements.push_back(std::move(requirement));
            continue;
        }
        if (word.dates.isEmpty()) {
            for (const Part &part : parts)
                m_requirements.push_back({{part}});
            continue;
        }
        if (const bool lacksCentury = word.dates.first().size() == 6; lacksCentury)
            continue;

        // It is an identifier, a date that a time may follow, or one that begins like "1944-".
        Requirement requirement{{longestPartOf(parts)}};
        for (const QByteArray &date : word.dates) {
            requirement.alternatives.push_back({date, true, false});
            requirement.alternatives.push_back({date.first(4), true, true});
        }
        m_requirements.push_back(std::move(requirement));
    }
}

quint16 WordQuery::groupsIn(const QByteArray &list) const
{
    quint16 groups = 0xffff;
    for (const Requirement &requirement : m_requirements) {
        quint16 possible = 0;
        if (requirement.mayBeInBase64)
            possible = groupsWithBase64(list, requirement.fieldMark);
        else if (requirement.isInWarningText)
            possible = qFromLittleEndian<quint16>(list.constData() + warningGroupsOffset);
        for (const Part &part : requirement.alternatives)
            possible |= groupsWithPart(QByteArrayView(list).sliced(wordsOffset), part);

        groups &= possible;
        if (groups == 0)
            return 0;
    }

    for (const std::vector<WordQuery> &alternatives : m_alternatives) {
        quint16 possible = 0;
        for (const WordQuery &each : alternatives)
            possible |= each.groupsIn(list);
        groups &= possible;
    }
    return groups;
}

ListedMessages WordQuery::candidatesIn(const QByteArray &list) const
{
    if (list.size() < wordsOffset)
        return ListedMessages().set();

    const quint16 groups = groupsIn(list);
    ListedMessages candidates;
    for (int position = 0; position < wordListMessages; ++position) {
        const bool isLeftOut = (uchar(list[position / 8]) >> (position % 8)) & 1;
        candidates[size_t(position)] = isLeftOut || (groups & groupBitOf(position));
    }
    return candidates;
}

} // namespace millrace
