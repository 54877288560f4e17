// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/authoring/patient_fields.h"

#include "engine/base/literals.h"

#include <QLocale>
#include <QRegularExpression>

#include <algorithm>
#include <vector>

namespace millrace::authoring {

namespace {

bool isAmongHl7Names(const QString &name, QStringView names)
{
    // Splitting is slow, and most names do not occur at all.
    return !name.isEmpty() && names.contains(name) && names.split(u' ').contains(name);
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
        return personalIf(component <= 3 || component >= 15);
    if (isAmongHl7Names(type, u"XCN CN CNN PPN CM_PRACTITIONER"))
        return personalIf(component <= 4);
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
    const bool isAnswer = isAmongHl7Names(path.segment, u"ERR MSA");

    if (isTextHl7Type(whole.dataType))
        return FreeText;
    if (isCodedHl7Type(leaf.inType)) {
        if (position == 2 || position == 5)
            return isAnswer ? FreeText : Label;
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

// Each query defines the types of its own parameters, and most of them describe a patient.
FieldContent queryParameterContent(QStringView value)
{
    const bool isFlagOrFieldName = value.size() <= 1 || value.startsWith(u'@');
    if (isFlagOrFieldName)
        return FieldContent::FreeText;

    const bool isDate = (value.startsWith(u"19") || value.startsWith(u"20"))
        && QDate::fromString(value.left(8), u"yyyyMMdd").isValid();
    return isDate ? FieldContent::PersonalDate : FieldContent::Personal;
}

FieldContent contentByType(const Hl7Names &own, const FieldPath &path, const QString &valueType)
{
    using enum FieldContent;
    static const std::vector<Hl7Names> versions = Hl7Names::allVersions();
    const QString field = u"%1-%2"_s.arg(path.segment).arg(path.field);
    const QString implied = impliedHl7Type(field);

    QStringList types{implied};
    QList<std::optional<FieldContent>> personal{personalContent(implied, path.component)};
    for (const Hl7Names &names : versions) {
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

} // namespace

FieldContent FieldClassifier::classify(const FieldPath &path, QStringView value)
{
    if (path.segment != m_previous.segment || path.occurrence != m_previous.occurrence)
        m_valueType.clear();
    if (path.segment == u"OBX" && path.field == 2 && path.component == 1)
        m_valueType = value.toString();
    const bool startsField = path.segment != m_previous.segment
        || path.occurrence != m_previous.occurrence || path.field != m_previous.field
        || path.repetition != m_previous.repetition;
    if (!value.isEmpty())
        m_previous = path;
    if (isQueryParameter(path))
        return queryParameterContent(value);

    const std::pair key(
        FieldPath{path.segment, 1, path.field, 1, path.component, path.subcomponent}, m_valueType);
    auto known = m_known.find(key);
    if (known == m_known.end())
        known = m_known.insert(key, contentByType(m_names, path, m_valueType));

    // Some senders write a sentence where a code belongs.
    static const QRegularExpression words(uR"(\p{L}[,.:;]? +[\p{L}\d])"_s);
    const bool isUnit = path.segment == u"OBX" && path.field == 6;
    const bool hasOtherAlphabet = !isUnit
        && std::ranges::any_of(value, [](QChar c) { return c.unicode() >= 0x80; });
    const bool isSentence = *known == FieldContent::Code
        && (hasOtherAlphabet || (value.contains(u' ') && value.toString().contains(words)));
    const bool lacksCode = *known == FieldContent::Label && startsField && path.component > 1
        && isCodedHl7Type(m_names.element(path.segment, path.field, 0, 0, m_valueType).dataType);
    return isSentence || lacksCode ? FieldContent::FreeText : *known;
}

bool isPersonalField(const QString &segment, int field)
{
    const FieldContent content = contentByType(Hl7Names(), {segment, 1, field}, {});
    return content == FieldContent::Personal || content == FieldContent::PersonalDate;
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
