// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/testing/deidentification.h"

#include "engine/authoring/content/field_comparison.h"
#include "engine/authoring/patient_fields.h"
#include "engine/model/testing/call_recording.h"
#include "engine/model/values/sql_date_value.h"
#include "engine/testing/hl7_xml_values.h"

#include <QDate>
#include <QRegularExpression>
#include <QSet>

#include <algorithm>
#include <random>
#include <set>

namespace millrace {

namespace {

using authoring::ContentField;
using authoring::FieldContent;

// Mask leaves the numbers of messages and orders visible, but they lead to the patient too.
// Channels decide by codes such as the assigning authority, so those stay.
bool isIdentifying(FieldContent content)
{
    return content == FieldContent::Personal || content == FieldContent::Reference
        || content == FieldContent::Misplaced;
}

// Whose values are looked for outside their own fields. Those of the patient are replaced even in
// codes. Those of others are not, because a user named LAB must not change the application LAB.
enum class Subject { Patient, Anyone };

Subject subjectOf(const FieldPath &path, FieldContent content)
{
    if (content == FieldContent::Misplaced) // It may as well be a code.
        return Subject::Anyone;

    static const QStringList segments = u"ACC GT1 IN1 IN2 MRG NK1 PD1 PID"_s.split(u' ');
    const bool isVisitNumber = path.segment == u"PV1"
        && (path.field == 5 || path.field == 19 || path.field == 50);
    const bool isOrderNumber = content == FieldContent::Reference && path.segment != u"OBX";
    return segments.contains(path.segment) || isVisitNumber || isOrderNumber ? Subject::Patient
                                                                             : Subject::Anyone;
}

// Delimiters, message type, processing ID and version.
bool controlsParsing(const FieldPath &path)
{
    const bool isHeader = path.segment == u"MSH" || path.segment == u"BHS"
        || path.segment == u"FHS";
    return isHeader
        && (path.field <= 2 || path.field == 9 || path.field == 11 || path.field == 12
            || path.field == 18);
}

constexpr qsizetype longestCodedValue = 40;

bool mayBeFreeText(const ContentField &field, FieldContent content)
{
    const FieldPath &path = field.range.path;
    bool isNumber = false;
    field.value.toDouble(&isNumber);
    if (path.segment == u"OBX" && path.field == 5)
        return !isNumber;
    if (path.field == 0) // A line of another format, whose whole reply is listed, or a stray one.
        return path.segment.startsWith(u'(');
    // The standard has withdrawn EVN-1, so it has no type, but most senders still fill it.
    static const QRegularExpression eventCode(uR"(\A[A-Z]\d\d\z)"_s);
    if (path.segment == u"EVN" && path.field == 1 && field.value.contains(eventCode))
        return false;
    return content == FieldContent::FreeText || field.value.size() > longestCodedValue;
}

// A coded result is kept, unlike in mayBeFreeText(), where the user is only asked to look at it.
bool cannotBeChecked(const ContentField &field, FieldContent content)
{
    return field.range.path.segment.startsWith(u'Z') || content == FieldContent::FreeText
        || content == FieldContent::CodeText;
}

// Applies `change` to the lines of `er7` that are no segment, with their line breaks. A line break
// in a value turns the rest of its segment into such a line.
template<typename Change>
QByteArray withStrayLinesChanged(const QByteArray &er7, Change change)
{
    static const QRegularExpression lines(uR"(([^\r\n]*)[\r\n]*)"_s);
    static const QRegularExpression header(uR"((?:MSH|BHS|FHS)(\W))"_s);
    static const QRegularExpression framing(uR"(\A[\x00-\x20\x{feff}]+)"_s);

    const QString text = QString::fromUtf8(er7);
    const QString separator = header.match(text).captured(1);
    QString result;
    for (const QRegularExpressionMatch &line : lines.globalMatch(text)) {
        const QString name = line.captured(1).section(separator, 0, 0).remove(framing);
        const bool isBlank = line.captured(1).remove(framing).isEmpty();
        const bool isStray = !isBlank && !authoring::isSegmentName(name);
        result += isStray ? change(line.captured()) : line.captured();
    }
    return result.toUtf8();
}

// Returns the date of a time stamp, or an invalid one. Senders also use the forms of ISO 8601, and
// a single date that kept its value would reveal how far all others were moved.
QDate hl7Date(const QString &value)
{
    static const QRegularExpression stamp(
        uR"(\A((?:19|20)\d\d)(?|-(\d\d)-(\d\d)|(\d\d)(\d\d))(?:[T ]?\d\d[\d:.,]*)?(?:Z|[-+][\d:]{2,5})?\z)"_s);
    const QRegularExpressionMatch match = stamp.match(value);
    return {match.captured(1).toInt(), match.captured(2).toInt(), match.captured(3).toInt()};
}

// Fails with Invalid, and a clause that says why, unless `content` is HL7 v2 in ER7 or XML.
Result<std::vector<ContentField>> hl7Values(const QByteArray &content)
{
    const TextKind kind = authoring::textKindOf(content, {});
    Result<std::vector<ContentField>> fields = std::vector<ContentField>();
    if (kind == TextKind::Xml)
        fields = hl7XmlValues(content);
    else if (kind == TextKind::Hl7)
        fields = authoring::contentFields(content, kind);
    // Delimited text can start with the letters of a header too, as in "MSHELLEY,Mary".
    const auto isDelimiter = [](const ContentField &field) {
        return field.range.path.segment == u"MSH" && field.range.path.field == 1
            && field.value.size() == 1 && !field.value[0].isLetterOrNumber();
    };
    if (fields && std::ranges::none_of(*fields, isDelimiter))
        return Error{ErrorCode::Invalid, u"it has no MSH segment"_s};
    return fields;
}

// The input or a reply. The fields of a reply that is not HL7 v2 are its lines.
struct ContentToReplace
{
    QByteArray *bytes = nullptr;
    std::vector<ContentField> fields;
    bool isXml = false; ///< Whether the values are decoded from XML.

    std::vector<FieldContent> classified() const
    {
        std::vector<authoring::Hl7Value> values;
        values.reserve(fields.size());
        for (const ContentField &field : fields)
            values.push_back({field.range.path, field.value});
        return authoring::classifyValues(Hl7Names::ofMessage(QString::fromUtf8(*bytes)), values);
    }
};

class Deidentifier
{
public:
    enum class FreeText { Kept, Emptied };

    explicit Deidentifier(quint64 seed, FreeText freeText = FreeText::Kept)
        : m_random(seed), m_dayShift(-30 - int(m_random() % 336)), m_freeText(freeText)
    {}

    // Forgets what learn() has collected, but not the replacements.
    void forget()
    {
        m_known.clear();
        m_knownOfPatient.clear();
        m_knownSizes.clear();
        m_dates.clear();
    }

    // Collects the values to look for outside their fields. Call it for all contents first.
    void learn(const ContentToReplace &content)
    {
        const std::vector<FieldContent> contents = content.classified();
        for (size_t i = 0; i < contents.size(); ++i) {
            const ContentField &field = content.fields[i];
            const FieldContent data = contents[i];
            if (field.value.isEmpty())
                continue;
            // A date that stayed as it is would reveal how far the others have moved.
            if (!isIdentifying(data)) {
                learnDate(hl7Date(field.value));
                continue;
            }
            const Subject subject = subjectOf(field.range.path, data);
            learnText(field.value, subject);
            for (auto found = words().globalMatch(field.value); found.hasNext();)
                learnText(found.next().captured(1), subject);
        }
    }

    // Adds the names of the changed and of the doubtful fields to `report`.
    void replaceFields(const ContentToReplace &content, Deidentified &report)
    {
        QByteArray result;
        qsizetype copied = 0;
        const std::vector<FieldContent> contents = content.classified();
        const bool keepsCodeTexts = !hasKnownValueInCodeText(content.fields, contents);
        for (size_t i = 0; i < contents.size(); ++i) {
            const ContentField &field = content.fields[i];
            const FieldContent data = contents[i];
            const FieldPath &path = field.range.path;
            // An empty segment is listed after its own fields.
            if (field.value.isEmpty() || field.range.start < copied || field.value == path.segment)
                continue;
            if (controlsParsing(path) && data != FieldContent::Misplaced)
                continue;
            if (!isIdentifying(data) && mayBeFreeText(field, data))
                report.unverified += wholeFieldName(field);
            const bool isEmptied = (m_freeText == FreeText::Emptied && cannotBeChecked(field, data))
                || (data == FieldContent::CodeText && !keepsCodeTexts);
            const QString replacement = isEmptied ? QString() : replaceValue(field.value, data);
            if (replacement == field.value)
                continue;
            report.replaced += wholeFieldName(field);
            result += content.bytes->mid(copied, field.range.start - copied)
                + (content.isXml ? replacement.toHtmlEscaped() : replacement).toUtf8();
            copied = field.range.end;
        }
        *content.bytes = QByteArray(result + content.bytes->mid(copied));
    }

    QString replaceKnown(const QString &text, Subject subject = Subject::Anyone)
    {
        // Each start of a word or number is tried with the lengths of the known values.
        QString result;
        for (qsizetype at = 0; at < text.size();) {
            const qsizetype size = knownValueAt(text, at, subject);
            if (size == 0) {
                result += text[at++];
                continue;
            }
            const QString found = text.mid(at, size);
            const auto date = m_dates.constFind(found.toLower());
            result += date == m_dates.cend() ? replaceWords(found) : *date;
            at += size;
        }
        return result;
    }

    QString replaceWords(const QString &text)
    {
        QString result = text;
        for (auto found = words().globalMatch(text); found.hasNext();) {
            const QRegularExpressionMatch match = found.next();
            const QString word = match.captured(1);
            if (word.isEmpty())
                continue;
            const QString substitute = substituteFor(word);
            for (qsizetype at = 0; at < word.size(); ++at) {
                result[match.capturedStart(1) + at] = word[at].isUpper() ? substitute[at].toUpper()
                                                                         : substitute[at];
            }
        }
        return result;
    }

private:
    // Anyone can restore "6690-2^Nopip blood cells", and would then know that Nopip stands for
    // White. Emptying only that text would hint at it too.
    bool hasKnownValueInCodeText(const std::vector<ContentField> &fields,
                                 const std::vector<FieldContent> &contents)
    {
        for (size_t i = 0; i < fields.size(); ++i) {
            const QString &text = fields[i].value;
            if (contents[i] == FieldContent::CodeText
                && replaceKnown(text, Subject::Patient) != text)
                return true;
        }
        return false;
    }

    // Captures a word or number, and skips HL7 escape sequences.
    static const QRegularExpression &words()
    {
        static const QRegularExpression pattern(
            uR"(\\(?:[FSTREHN]|\.[a-z]{2}[-+\d ]*)\\|((?:\p{L}\p{M}*)+|\p{Nd}+))"_s);
        return pattern;
    }

    static QString wholeFieldName(const ContentField &field)
    {
        const FieldPath &path = field.range.path;
        return path.field == 0 ? u"(text)"_s : u"%1-%2"_s.arg(path.segment).arg(path.field);
    }

    // Shorter values would match unrelated codes and measurements.
    void learnText(const QString &text, Subject subject)
    {
        if (text.size() >= (text.isEmpty() || text.front().isDigit() ? 4 : 3))
            addKnown(text, subject);
    }

    void learnDate(QDate date)
    {
        if (!date.isValid())
            return;
        const QStringList spellings = authoring::dateSpellings(date);
        const QStringList shifted = authoring::dateSpellings(date.addDays(m_dayShift));
        for (qsizetype at = spellings.size(); at-- > 0;) {
            m_dates.insert(spellings[at].toLower(), shifted[at]);
            addKnown(spellings[at], Subject::Patient);
        }
    }

    void addKnown(const QString &text, Subject subject)
    {
        if (subject == Subject::Patient)
            m_knownOfPatient.insert(text.toLower());
        m_known.insert(text.toLower());
        m_knownSizes.insert(text.size());
    }

    // Returns the size of the longest known value that starts at `at` and splits no word or number.
    qsizetype knownValueAt(const QString &text, qsizetype at, Subject subject) const
    {
        const QSet<QString> &known = subject == Subject::Patient ? m_knownOfPatient : m_known;
        const auto splits = [&text](qsizetype i) {
            return i > 0 && i < text.size()
                && ((text[i - 1].isLetter() && text[i].isLetter())
                    || (text[i - 1].isDigit() && text[i].isDigit()));
        };
        if (splits(at))
            return 0;
        for (const qsizetype size : m_knownSizes) {
            if (at + size <= text.size() && !splits(at + size)
                && known.contains(text.mid(at, size).toLower()))
                return size;
        }
        return 0;
    }

    QString replaceValue(const QString &value, FieldContent data)
    {
        if (isIdentifying(data))
            return replaceWords(value);
        if (const QDate date = hl7Date(value); date.isValid()) {
            const QString format = value[4] == u'-' ? u"yyyy-MM-dd"_s : u"yyyyMMdd"_s;
            return date.addDays(m_dayShift).toString(format) + value.mid(format.size());
        }

        static const QRegularExpression yearLast(uR"(\A\d\d?[-./]\d\d?[-./](?:19|20)\d\d\b)"_s);
        const bool isYear = value.size() == 4 && value.toInt() > 0;
        const QString localDate = yearLast.match(value).captured();
        const bool isUnknownDate = !localDate.isEmpty() && !m_dates.contains(localDate);
        if ((data == FieldContent::PersonalDate && !isYear) || isUnknownDate)
            return replaceWords(value);
        return replaceKnown(value,
                            data == FieldContent::FreeText ? Subject::Anyone : Subject::Patient);
    }

    // Has the size of `word`, and its leading zeros.
    QString substituteFor(QString word)
    {
        for (QChar &c : word)
            c = c.toLower(); // Unlike QString::toLower(), keeps the size.
        QString &substitute = m_substitutes[word];
        // Different words stay different unless they are too short for that.
        for (int attempts = 100; substitute.isEmpty(); --attempts) {
            const QString drawn = draw(word);
            const bool isZero = word.count(u'0') == word.size();
            if (isZero || (drawn != word && (!m_used.contains(drawn) || attempts <= 0)))
                substitute = drawn;
        }
        m_used.insert(substitute);
        return substitute;
    }

    QString draw(const QString &word)
    {
        QString drawn;
        for (const QChar c : word) {
            const bool isLeading = drawn.count(u'0') == drawn.size();
            const std::string_view choices = !c.isDigit()
                ? (drawn.size() % 2 ? "aeiou" : "bdfgklmnprstvz")
                : !isLeading ? "0123456789"
                : c == u'0'  ? "0"
                             : "123456789";
            drawn += QLatin1Char(choices[m_random() % choices.size()]);
        }
        return drawn;
    }

    std::mt19937_64 m_random;
    const int m_dayShift;
    const FreeText m_freeText;
    QSet<QString> m_known; // In lower case.
    QSet<QString> m_knownOfPatient; // A subset of those.
    std::set<qsizetype, std::greater<>> m_knownSizes;
    QHash<QString, QString> m_dates; // From a known spelling to that of the moved date.
    QHash<QString, QString> m_substitutes;
    QSet<QString> m_used;
};

// An entry that is not a text is removed if it has a known value, because its form must stay valid.
void replaceInSourceMap(Deidentifier &deidentifier, Deidentified &result)
{
    ValueMap &map = result.draft.test.sourceMap;
    if (const QString time = u"fileLastModified"_s; map.remove(time) > 0)
        result.replaced += u"sourceMap/"_s + time;

    // Only values from the message are found, so any entry but these may still identify someone.
    static const QStringList technical{u"localAddress"_s,  u"localPort"_s, u"remoteAddress"_s,
                                       u"remotePort"_s,    u"method"_s,    u"protocol"_s,
                                       u"fileSize"_s,      u"batchId"_s,   u"batchSequenceId"_s,
                                       u"batchComplete"_s, u"pollId"_s,    u"pollSequenceId"_s,
                                       u"pollComplete"_s};
    for (const QString &key : map.keys()) {
        const QString *text = map[key].get<QString>();
        const QString before = text ? *text : QString::fromUtf8(mapToStored({{{}, map[key]}}));
        const QString after = deidentifier.replaceKnown(before);
        if (!technical.contains(key) && (text || after == before))
            result.unverified += u"sourceMap/"_s + key;
        if (after == before)
            continue;
        result.replaced += u"sourceMap/"_s + key;
        if (text)
            map[key] = after;
        else
            map.remove(key);
    }
}

// The calls get the same replacements as the input, so that they still match.
class CallDeidentifier
{
public:
    explicit CallDeidentifier(Deidentifier &deidentifier) : m_deidentifier(deidentifier) {}

    void replace(RecordedCall &recorded)
    {
        auto &[call, answer] = recorded;
        for (QString *text : {&call.target, &answer.error, &answer.statusMessage})
            *text = m_deidentifier.replaceKnown(*text);
        for (QStringList *lines : {&call.headers, &answer.lines}) {
            for (QString &line : *lines)
                line = m_deidentifier.replaceKnown(line);
        }
        if (call.content)
            replace(*call.content);
        replace(answer.body);
        for (ValueList &row : answer.rows) {
            for (Value &cell : row)
                replace(cell);
        }
    }

    void replace(Value &value)
    {
        const SqlDateValue *date = SqlDateValue::in(value);
        const QString before = date ? date->literal() : value.toText();
        const QString after = m_deidentifier.replaceKnown(before);
        if (after == before || value.get<QByteArray>())
            return;
        const bool isInteger = value.get<qint32>() || value.get<qint64>();
        value = date    ? SqlDateValue::of(after)
            : isInteger ? Value(after.toLongLong())
                        : Value(after);
    }

private:
    void replace(QByteArray &content)
    {
        if (Result<std::vector<ContentField>> fields = hl7Values(content)) {
            Deidentified unused;
            m_deidentifier.replaceFields(
                {&content, std::move(*fields), authoring::textKindOf(content, {}) == TextKind::Xml},
                unused);
        } else if (content.isValidUtf8()) {
            content = m_deidentifier.replaceKnown(QString::fromUtf8(content)).toUtf8();
        }
    }

    Deidentifier &m_deidentifier;
};

// An answer may say more about the patient than the message does, so it is always left to check.
Result<void> replaceInSurroundings(Deidentifier &deidentifier, Deidentified &result)
{
    ChannelTest &test = result.draft.test;
    ASSIGN_OR_RETURN(CallRecording recording, CallRecording::read(test.calls));
    CallDeidentifier calls(deidentifier);
    const QByteArray before = recording.text();
    for (RecordedCall &recorded : recording.calls)
        calls.replace(recorded);
    if (const QByteArray after = recording.text(); after != before) {
        test.calls = after;
        result.replaced += callRecordingFile;
    }

    if (!recording.calls.empty())
        result.unverified += callRecordingFile;
    for (const auto &[map, name] : {std::pair(&test.globalMap, u"globalMap"_s),
                                    std::pair(&test.globalChannelMap, u"globalChannelMap"_s)}) {
        for (Value &value : *map)
            calls.replace(value);
        if (!map->isEmpty())
            result.unverified += name;
    }
    return {};
}

} // namespace

Result<Deidentified> deidentify(const TestDraft &draft, quint64 seed)
{
    Deidentified result{draft};
    ChannelTest &test = result.draft.test;
    std::vector<std::pair<MetaDataId, QByteArray *>> texts{{sourceMetaDataId, &test.input}};
    for (auto &[id, reply] : test.replies)
        texts.emplace_back(id, &reply.text);
    for (auto &[id, reply] : result.draft.storedReplies)
        texts.emplace_back(id, &reply);

    Deidentifier deidentifier(seed);
    std::vector<ContentToReplace> contents;
    for (const auto &[id, text] : texts) {
        if (!text->isValidUtf8())
            return Error{
                ErrorCode::Invalid,
                u"The message or a reply is not valid UTF-8, so it cannot be de-identified"_s};
        const TextKind kind = authoring::textKindOf(*text, {});
        if (kind == TextKind::Hl7 && hl7Values(*text)) {
            *text = withStrayLinesChanged(
                *text, [&](const QString &line) { return deidentifier.replaceWords(line); });
        }
        Result<std::vector<ContentField>> fields = hl7Values(*text);
        if (fields) {
            contents.push_back({text, std::move(*fields), kind == TextKind::Xml});
        } else if (text == &test.input) {
            return Error{ErrorCode::Invalid,
                         u"Only HL7 v2 messages in ER7 or XML can be de-identified, and %1"_s.arg(
                             fields.error().message)};
        } else if (!text->isEmpty()) {
            contents.push_back(
                {text,
                 authoring::contentFields(*text, kind == TextKind::Hl7 ? kind : TextKind::Plain)});
            result.unverified += u"replies/d%1"_s.arg(id);
        } else {
            continue;
        }
        deidentifier.learn(contents.back());
    }
    for (const ContentToReplace &content : contents)
        deidentifier.replaceFields(content, result);
    replaceInSourceMap(deidentifier, result);
    RETURN_IF_ERROR(replaceInSurroundings(deidentifier, result));
    test.expected.clear();
    result.replaced.removeDuplicates();
    result.unverified.removeDuplicates();
    return result;
}

struct MessageDeidentifier::Private
{
    Deidentifier deidentifier;
};

MessageDeidentifier::MessageDeidentifier(quint64 seed)
    : m_private(new Private{Deidentifier(seed, Deidentifier::FreeText::Emptied)})
{}

MessageDeidentifier::~MessageDeidentifier() = default;

Result<QByteArray> MessageDeidentifier::deidentify(QByteArray message)
{
    if (!message.isValidUtf8())
        return Error{ErrorCode::Invalid, u"it is not valid UTF-8"_s};

    const TextKind kind = authoring::textKindOf(message, {});
    if (kind == TextKind::Hl7)
        message = message.sliced(std::max(message.indexOf("MSH"), qsizetype(0)));
    ASSIGN_OR_RETURN(std::vector<ContentField> fields, hl7Values(message));
    const ContentToReplace content{&message, std::move(fields), kind == TextKind::Xml};

    const auto drop = [](const QString &) { return QString(); };
    if (kind == TextKind::Hl7 && withStrayLinesChanged(message, drop) != message)
        return Error{ErrorCode::Invalid, u"it has a line that is no segment"_s};
    const std::vector<FieldContent> contents = content.classified();
    if (const auto misplaced = std::ranges::find(contents, FieldContent::Misplaced);
        misplaced != contents.end()) {
        const FieldPath &path = content.fields[size_t(misplaced - contents.begin())].range.path;
        return Error{ErrorCode::Invalid, u"its segment %1 is damaged"_s.arg(path.segment)};
    }

    Deidentifier &deidentifier = m_private->deidentifier;
    Deidentified unused;
    deidentifier.forget();
    deidentifier.learn(content);
    deidentifier.replaceFields(content, unused);
    return message;
}

} // namespace millrace
