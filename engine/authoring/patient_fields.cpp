// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/authoring/patient_fields.h"

#include "engine/base/literals.h"

#include <QHash>
#include <QLocale>
#include <QRegularExpression>

#include <algorithm>

namespace millrace::authoring {

namespace {

bool isAmongHl7Names(const QString &name, QStringView names)
{
    // Splitting would be slow.
    for (qsizetype at = 0; !name.isEmpty() && (at = names.indexOf(name, at)) >= 0; ++at) {
        const qsizetype end = at + name.size();
        if ((at == 0 || names[at - 1] == u' ') && (end == names.size() || names[end] == u' '))
            return true;
    }
    return false;
}

const std::vector<Hl7Names> &allHl7Versions()
{
    static const std::vector<Hl7Names> versions = Hl7Names::allVersions();
    return versions;
}

// Gives a type to the fields whose own, such as ST, does not show what they hold.
QString impliedHl7Type(const QString &field)
{
    static const std::pair<QStringView, QStringView> types[] = {
        {u"CX",
         u"CER-12 GT1-12 IN1-2 IN1-8 IN1-14 IN1-36 IN1-46 IN2-2 IN2-6 IN2-8 IN2-10 IVC-26 NK1-37 "
         u"PID-19 PRA-1 RX1-23 STF-1 STF-14"},
        {u"personal",
         u"ACC-5 ACC-9 CER-13 GT1-56 IN1-52 IN3-15 IN3-21 NK1-38 PD1-4 PID-12 "
         u"PID-23 SDD-7 STF-15"},
        {u"date", u"GT1-8 GT1-24 IN1-18 NK1-16 PID-7 PID-29 STF-6 STF-31"},
        {u"EI", u"FT1-2 FT1-42 MSA-2 MSH-10 RXD-7 RXE-15"},
        {u"ID", u"OBX-4 OBX-7"},
    };
    for (const auto &[type, fields] : types) {
        if (isAmongHl7Names(field, fields))
            return type.toString();
    }
    return {};
}

// Returns what a component of `type` holds, if that type describes a person.
std::optional<FieldContent> personalContent(const QString &type, int component)
{
    using enum FieldContent;
    const auto personalIf = [](bool identifies) { return identifies ? Personal : PersonalCode; };
    if (isAmongHl7Names(type, u"XPN PN"))
        return personalIf(component <= 4 || component >= 15);
    if (isAmongHl7Names(type, u"XCN CN CNN PPN CM_PRACTITIONER"))
        return personalIf(component <= 5);
    if (isAmongHl7Names(type, u"XAD AD"))
        return personalIf(component != 4 && component != 6 && component != 7);
    if (isAmongHl7Names(type, u"XTN TN"))
        return personalIf(component != 2 && component != 3);
    if (isAmongHl7Names(type,
                        u"CX CK DLN PI PLN CM_LICENSE_NO CM_PAT_ID CM_PAT_ID_0192 CM_PI CM_PLN"))
        return personalIf(component <= 2);
    // Many senders put the name where the two times belong.
    if (isAmongHl7Names(type, u"NDL CM_NDL"))
        return component == 2 || component == 3 ? PersonalDate : personalIf(component <= 4);
    if (type == u"date")
        return component == 1 ? PersonalDate : PersonalCode;
    return type == u"personal" ? std::optional(Personal) : std::nullopt;
}

bool isCodedHl7Type(const QString &type)
{
    return isAmongHl7Names(type, u"CE CNE CWE");
}

bool isTextHl7Type(const QString &type)
{
    return isAmongHl7Names(type, u"ED FT ST TX");
}

// Classifies a value of a field that is not personal.
FieldContent impersonalContent(const Hl7Names &names, const FieldPath &path,
                               const QString &valueType)
{
    using enum FieldContent;
    const Hl7Element whole = names.element(path.segment, path.field, 0, 0, valueType);
    const Hl7Element leaf = names.element(path.segment, path.field, path.component,
                                          path.subcomponent, valueType);
    const int position = leaf.inType == whole.dataType ? path.component : path.subcomponent;
    // People write the text of an error or a result for the one patient.
    const bool isWritten = isAmongHl7Names(path.segment, u"ERR MSA")
        || (path.segment == u"OBX" && path.field == 5);

    if (isTextHl7Type(whole.dataType))
        return FreeText;
    if (isCodedHl7Type(leaf.inType)) {
        if (position == 2 || position == 5)
            return isWritten ? FreeText : CodeText;
        return position < 9 ? Code : FreeText;
    }
    if (leaf.inType == u"HD" || (whole.dataType == u"PL" && leaf.dataType == u"IS"))
        return Label;
    const bool isCode = isAmongHl7Names(leaf.dataType, u"DT DTM ID IS NM SI TM TS")
        || isAmongHl7Names(leaf.inType, u"CM_ELD ELD ERL SN TS");
    return isCode ? Code : FreeText;
}

bool isQueryParameter(const FieldPath &path)
{
    return (path.segment == u"QPD" && path.field >= 3)
        || (path.segment == u"QRF" && path.field == 5);
}

bool startsWithDate(QStringView text)
{
    const QString digits = text.left(10).toString().remove(u'-').left(8);
    const QDate date(digits.left(4).toInt(), digits.mid(4, 2).toInt(), digits.mid(6).toInt());
    return digits.size() == 8 && date.isValid() && date.year() >= 1900 && date.year() < 2100;
}

// Each query defines the types of its own parameters, and most of them describe a patient.
FieldContent queryParameterContent(QStringView value)
{
    const bool isFlagOrFieldName = value.size() <= 1 || value.startsWith(u'@');
    if (isFlagOrFieldName)
        return FieldContent::FreeText;

    return startsWithDate(value) ? FieldContent::PersonalDate : FieldContent::Personal;
}

FieldContent contentByType(const Hl7Names &own, const FieldPath &path, const QString &valueType)
{
    using enum FieldContent;
    const QString field = u"%1-%2"_s.arg(path.segment).arg(path.field);
    const QString implied = impliedHl7Type(field);

    QStringList types{implied};
    QList<std::optional<FieldContent>> personal{personalContent(implied, path.component)};
    for (const Hl7Names &names : allHl7Versions()) {
        types += names.element(path.segment, path.field, 0, 0, valueType).dataType;
        const Hl7Element part = names.element(path.segment, path.field, path.component, 0,
                                              valueType);
        const std::optional<FieldContent> ofField = personalContent(types.last(), path.component);
        personal += ofField ? ofField : personalContent(part.dataType, path.subcomponent);
    }
    for (const FieldContent content : {Personal, PersonalDate, PersonalCode}) {
        if (personal.contains(content))
            return content;
    }

    const bool isDefined = !own.element(path.segment, path.field).isEmpty();
    const bool isHeader = path.segment == u"MSH"
        || (isAmongHl7Names(path.segment, u"BHS FHS") && path.field < 8);
    if (isHeader && implied.isEmpty())
        return isDefined && !isAmongHl7Names(field, u"MSH-8 MSH-14") ? Label : FreeText;
    if (types.contains(u"EIP"_s))
        return path.subcomponent == 1 ? Reference : Code;
    if (types.contains(u"EI"_s))
        return path.component == 1 ? Reference : Code;
    if (implied == u"ID")
        return Code;

    // Whatever their type, notes and most results can name anybody.
    const bool isOpen = isAmongHl7Names(path.segment, u"ADD RDT")
        || (isAmongHl7Names(path.segment, u"DSP NTE") && path.field >= 3)
        || (field == u"OBX-5" && !isAmongHl7Names(valueType, u"CE CNE CWE ID IS NA NM SN"));
    // Since version 2.5.1, fields such as OBR-13 have changed from text to codes, or back.
    const bool mayBeText = isTextHl7Type(Hl7Names().element(path.segment, path.field).dataType)
        || (isTextHl7Type(types.last()) && !isAmongHl7Names(field, u"ERR-1 MSA-6 OBX-5"));
    if (isOpen || mayBeText)
        return FreeText;
    // From version 2.7 on, the dictionary has OBX-5 as text instead of a variable type.
    return impersonalContent(field == u"OBX-5" ? Hl7Names() : own, path, valueType);
}

bool isPersonalContent(FieldContent content)
{
    return content == FieldContent::Personal || content == FieldContent::PersonalDate;
}

bool hasForm(QStringView text, const QRegularExpression &form)
{
    return text.toString().contains(form);
}

// Senders also write ISO 8601, their local form, or zeros for a date that they do not know.
bool hasDateForm(QStringView text)
{
    static const QRegularExpression date(
        uR"(\A(?:(?:1\d|2[01]|00|99)\d\d(?:-?[019]\d(?:-?[0-39]\d.*)?)?(?:[-+]\d{4})?)"
        uR"(|\d\d?[-./]\d\d?[-./]\d{4}.*)\z)"_s);
    static const QRegularExpression characters(uR"(\A[-+\d:.,/ TZ]+\z)"_s);
    return hasForm(text, characters) && hasForm(text, date);
}

bool isSetId(QStringView text)
{
    return text.size() <= 4 && std::ranges::all_of(text, [](QChar c) { return c.isDigit(); });
}

// Some senders write a sentence where a code belongs.
bool hasCodeForm(const Hl7Value &value)
{
    static const QRegularExpression words(uR"(\p{L}[,.:;]? +[\p{L}\d])"_s);
    constexpr qsizetype longestCode = 64; // Enough for an OID.
    const bool isUnit = value.path.segment == u"OBX" && value.path.field == 6;
    const bool hasOtherAlphabet = !isUnit
        && std::ranges::any_of(value.text, [](QChar c) { return c.unicode() >= 0x80; });
    const bool hasWords = value.text.contains(u' ') && hasForm(value.text, words);
    return !hasOtherAlphabet && !hasWords && value.text.size() <= longestCode;
}

bool isCodingSystem(QStringView text)
{
    static const QRegularExpression system(
        uR"(\A(?:HL7\d{4}|ISO ?\d{3,4}(?:[-_]\d)?|CDCREC|LN|SCT|SNM3?|CVX|MVX|NDC|UCUM|I9C?|I10)\z)"_s);
    return hasForm(text, system);
}

bool hasNoLowerCase(QStringView text)
{
    return std::ranges::none_of(text, [](QChar c) { return c.isLower(); });
}

using Hl7Values = std::span<const Hl7Value>;

// Returns the leading values that have the same `part` of their path as the first one.
template<typename Part>
Hl7Values leadingValues(Hl7Values values, Part part)
{
    const auto end = std::ranges::find_if(values, [&](const Hl7Value &value) {
        return part(value.path) != part(values.front().path);
    });
    return {values.begin(), end};
}

QStringView componentText(Hl7Values repetition, int component)
{
    const auto found = std::ranges::find_if(repetition, [component](const Hl7Value &value) {
        return value.path.component == component;
    });
    return found == repetition.end() ? QStringView() : found->text;
}

// Returns whether `value` ends with the name of a segment that starts without a line break, as in
// "2.5PID|1|" or "2.5\rPID|1|" with a backslash. `next` is the value after it.
bool startsAnotherSegment(const Hl7Value &value, const Hl7Value &next)
{
    const bool endsField = next.path.field == value.path.field + 1;
    if (!endsField || value.text.size() < 3 || !value.text.at(value.text.size() - 3).isUpper())
        return false;
    const QString name = value.text.last(3).toString();
    if (!isSegmentName(name))
        return false;

    static const QRegularExpression writtenBreak(
        uR"((?i)(?:[\\/][rn]|\\x0[ad]\\?|\\\.br\\|<(?:cr|lf)>|&#(?:1[03]|x0?[ad]);|[\x00-\x1f]) *\z)"_s);
    const QStringView before = value.text.chopped(3);
    if (hasForm(before.right(8), writtenBreak))
        return true;

    if (value.path.segment == u"ERR" && before.isEmpty()) // It names the segment with the error.
        return false;
    const bool mayBeCode = name.front() == u'Z' && name[1].isDigit(); // Such as the query Z34.
    if (!next.text.isEmpty() && isSetId(next.text) && !mayBeCode)
        return true;

    // Without a set ID, the name alone must do, so it must not be an ordinary code or word.
    static const QRegularExpression word(uR"((?:(?:LI|RA)PID|(?:TE|CE|CONT)ROL)\z)"_s);
    const bool hasPersonalFields = isAmongHl7Names(
        name,
        u"AIP ARQ CTD DB1 EVN FT1 GT1 IN1 IN2 IN3 MRG MSH NK1 NTE OBR OBX ORC PD1 PDA PID PR1 "
        u"PRD PRT PV1 PV2 QPD QRD ROL RXA RXD RXE RXG RXO SCH SPM STF TXA");
    return hasPersonalFields && !hasForm(value.text.right(7), word);
}

class ValueClassifier
{
public:
    enum class Context { WholeSegment, LoneField };

    ValueClassifier(const Hl7Names &names, Context context) : m_names(names), m_context(context) {}

    // Appends the contents of one segment.
    void classify(Hl7Values segment, std::vector<FieldContent> &contents)
    {
        const auto type = std::ranges::find_if(segment, [](const Hl7Value &value) {
            return value.path.segment == u"OBX" && value.path.field == 2;
        });
        m_valueType = type == segment.end() ? QString() : type->text.toString();

        const Hl7Values sound = segment.first(soundCount(segment));
        for (Hl7Values rest = sound; !rest.empty();) {
            const Hl7Values repetition = leadingValues(
                rest, [](const FieldPath &path) { return std::pair(path.field, path.repetition); });
            for (const Hl7Value &value : repetition)
                contents.push_back(contentOf(value, repetition));
            rest = rest.subspan(repetition.size());
        }
        contents.insert(contents.end(), segment.size() - sound.size(), FieldContent::Misplaced);
    }

private:
    // What the dictionary says about a position in a segment.
    struct Position
    {
        FieldContent content = FieldContent::FreeText;
        bool isDate = false;
        bool isTiming =
            false; // The start or end in a field such as SCH-11, which 2.7 has withdrawn.
        bool isSetId = false;
        bool isInCodedField = false;
    };

    Position positionOf(const FieldPath &path)
    {
        const std::pair key(
            FieldPath{path.segment, 1, path.field, 1, path.component, path.subcomponent},
            m_valueType);
        auto known = m_positions.find(key);
        if (known == m_positions.end())
            known = m_positions.insert(key, lookUp(path));
        return *known;
    }

    Position lookUp(const FieldPath &path) const
    {
        const QString type = m_names.element(path.segment, path.field, 0, 0, m_valueType).dataType;
        const bool isFirst = path.component == 1 && path.subcomponent == 1;
        return {.content = contentByType(m_names, path, m_valueType),
                .isDate = isFirst && isAmongHl7Names(type, u"DT DTM TS"),
                .isTiming = (path.component == 4 || path.component == 5)
                    && Hl7Names().element(path.segment, path.field).dataType == u"TQ",
                .isSetId = isFirst && type == u"SI",
                .isInCodedField = isCodedHl7Type(type)};
    }

    // Returns whether personal data can get to `path` by slipping. In the segments that describe a
    // person, it can come from further away.
    bool isNearPerson(const FieldPath &path)
    {
        if (m_context == Context::LoneField)
            return path.segment != u"MSH" || path.field > 12;

        const auto isPersonal = [&](int field) {
            return field > 0 && isPersonalContent(positionOf({path.segment, 1, field}).content);
        };
        return isAmongHl7Names(path.segment, u"GT1 IN1 IN2 MRG NK1 PD1 PID")
            || isPersonal(path.field - 1) || isPersonal(path.field) || isPersonal(path.field + 1);
    }

    // Returns how many of the first values of `segment` can be trusted to be in their places.
    size_t soundCount(Hl7Values segment)
    {
        const auto attached = std::ranges::adjacent_find(segment, startsAnotherSegment);
        if (segment.front().path.segment != u"MSH")
            return attached != segment.end() || isShifted(segment) ? 0 : segment.size();

        // A header has no personal fields, so its start can still say what the message is.
        static const QRegularExpression version(uR"(\A\s*(?:[23](?:\.\d)+\w?)?\s*\z)"_s);
        const auto wrongVersion = std::ranges::find_if(segment, [](const Hl7Value &value) {
            const FieldPath &path = value.path;
            return path.field == 12 && path.component == 1 && !hasForm(value.text, version);
        });
        return size_t(std::min(attached, wrongVersion) - segment.begin());
    }

    // Returns whether `segment` has personal data, and a value that shows a wrong count of fields.
    bool isShifted(Hl7Values segment)
    {
        bool hasPerson = false;
        bool hasMisfit = false;
        for (const Hl7Value &value : segment) {
            const QStringView text = value.text.trimmed();
            if (text.isEmpty() || text == u"\"\"" || value.path.field == 0)
                continue;
            const Position position = positionOf(value.path);
            hasPerson = hasPerson || isPersonalContent(position.content);
            // Senders put a flag where a rarely used date belongs, but not for the date of birth.
            const bool isFlag = text.size() == 1 && position.content != FieldContent::PersonalDate;
            hasMisfit = hasMisfit || (position.isDate && !isFlag && !hasDateForm(text))
                || (position.isSetId && !isSetId(text));
        }
        return hasPerson && hasMisfit;
    }

    FieldContent contentOf(const Hl7Value &value, Hl7Values repetition)
    {
        using enum FieldContent;
        if (value.text.isEmpty())
            return FreeText;
        if (isQueryParameter(value.path))
            return queryParameterContent(value.text);

        const Position position = positionOf(value.path);
        const FieldContent content = position.content;
        if (position.isTiming && startsWithDate(value.text) && hasDateForm(value.text))
            return Code;
        if (content == FreeText || isPersonalContent(content))
            return content;

        if (position.isDate && content == Code && !hasDateForm(value.text))
            return FreeText;
        if (content == Code && !position.isDate && !hasCodeForm(value))
            return FreeText;
        if (content == CodeText && position.isInCodedField && lacksCode(value, repetition))
            return FreeText;
        if (isNearPerson(value.path) && !isEvidentCode(value, repetition))
            return content == Reference ? Personal : FreeText;
        return content;
    }

    // A text without a code is not the name of one.
    static bool lacksCode(const Hl7Value &value, Hl7Values repetition)
    {
        return std::ranges::none_of(repetition, [&value](const Hl7Value &other) {
            return other.path.component < value.path.component && !other.text.isEmpty();
        });
    }

    // Returns whether `value` could not also be a part of a name, an address or a number.
    bool isEvidentCode(const Hl7Value &value, Hl7Values repetition)
    {
        const QStringView text = value.text;
        const int component = value.path.component;
        const Position position = positionOf(value.path);
        const bool isCoded = position.isInCodedField;
        // A date of birth can come from anywhere in another segment, but it has no time of day.
        const bool mayBeBirthDate = m_context == Context::LoneField && text.size() <= 10;
        if (position.isDate && startsWithDate(text) && hasDateForm(text) && !mayBeBirthDate)
            return true;

        static const QRegularExpression loinc(uR"(\A\d{1,5}-\d\z)"_s);
        if (isCoded && hasForm(text, loinc))
            return true;
        if (isCoded && component <= 3 && isCodingSystem(componentText(repetition, 3)))
            return true;
        if (text.size() <= 2 || isCodingSystem(text))
            return true;

        // SPO^Spouse is a code, but LEE^ANN is a name.
        const QStringView second = componentText(repetition, 2);
        const bool mayBeName = isCoded && component <= 2 && !second.isEmpty()
            && hasNoLowerCase(second);
        if (text.size() == 3 && hasNoLowerCase(text))
            return !mayBeName;

        // The authority of an identifier stands before its type, as in 4711^^^MAIN^MR.
        static const QRegularExpression identifierType(uR"(\A[A-Z]{2,3}\z)"_s);
        static const QRegularExpression shortName(uR"(\A[A-Z]{4}\z)"_s);
        const Hl7Element field = m_names.element(value.path.segment, value.path.field);
        const bool isAuthority = component == 4 && field.dataType == u"CX";
        return isAuthority
            && (hasForm(componentText(repetition, 5), identifierType) || hasForm(text, shortName));
    }

    const Hl7Names m_names;
    const Context m_context;
    QHash<std::pair<FieldPath, QString>, Position> m_positions; // By path and value type.
    QString m_valueType; // OBX-2 of the current segment.
};

} // namespace

std::vector<FieldContent> classifyValues(const Hl7Names &names, std::span<const Hl7Value> values)
{
    std::vector<FieldContent> contents;
    contents.reserve(values.size());
    ValueClassifier classifier(names, ValueClassifier::Context::WholeSegment);
    while (!values.empty()) {
        const Hl7Values segment = leadingValues(
            values, [](const FieldPath &path) { return std::tie(path.occurrence, path.segment); });
        classifier.classify(segment, contents);
        values = values.subspan(segment.size());
    }
    return contents;
}

std::vector<FieldContent> classifyLoneField(std::span<const Hl7Value> values)
{
    std::vector<FieldContent> contents;
    if (!values.empty())
        ValueClassifier(Hl7Names(), ValueClassifier::Context::LoneField).classify(values, contents);
    return contents;
}

bool isSegmentName(const QString &name)
{
    static const QRegularExpression custom(uR"(\AZ[A-Z0-9]{2}\z)"_s);
    const auto isDefined = [&name](const Hl7Names &names) {
        return !names.segment(name).isEmpty();
    };
    return name.size() == 3
        && (std::ranges::any_of(allHl7Versions(), isDefined) || name.contains(custom));
}

bool isPersonalField(const QString &segment, int field)
{
    return isPersonalContent(contentByType(Hl7Names(), {segment, 1, field}, {}));
}

QStringList dateSpellings(QDate date)
{
    QStringList forms;
    for (const QString &format :
         {u"yyyyMMdd"_s, u"ddMMyyyy"_s, u"MMddyyyy"_s, u"ddMMMyyyy"_s, u"MMM d, yyyy"_s,
          u"MMM dd, yyyy"_s, u"MMMM d, yyyy"_s, u"MMMM dd, yyyy"_s})
        forms += QLocale::c().toString(date, format);
    for (const QString &format : {u"yyyy MM dd"_s, u"yyyy M d"_s, u"dd MM yyyy"_s, u"MM dd yyyy"_s,
                                  u"d M yyyy"_s, u"M d yyyy"_s, u"dd MM yy"_s, u"MM dd yy"_s,
                                  u"d MMM yyyy"_s, u"d MMMM yyyy"_s, u"MMM dd yyyy"_s}) {
        for (const char separator : {' ', '-', '.', '/'})
            forms += QLocale::c()
                         .toString(date, format)
                         .replace(QLatin1Char(' '), QLatin1Char(separator));
    }
    return forms;
}

} // namespace millrace::authoring
