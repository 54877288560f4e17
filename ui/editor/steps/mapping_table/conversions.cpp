// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/editor/steps/mapping_table/conversions.h"

#include "engine/authoring/mapping/date_formats.h"
#include "engine/base/literals.h"
#include "ui/common/hl7/hl7_codes.h"
#include "ui/common/widgets/mask_switch.h"

#include <QDateTime>
#include <QRegularExpression>

#include <algorithm>

namespace millrace::ui {

namespace {

using mapping::Conversion;

bool isHl7Time(const QString &type)
{
    return type == u"TS" || type == u"DT" || type == u"DTM";
}

bool isIsoTime(const QString &type)
{
    return type == u"date" || type == u"dateTime" || type == u"instant";
}

mapping::CodeTable codesWithSameMeaning(const FieldDrag &source, const FieldDrag &target)
{
    // The meanings of the result statuses are sentences.
    constexpr int observationStatusTable = 85;
    if (source.table == observationStatusTable && target.codes.contains(u"entered-in-error"_s)
        && target.codes.contains(u"final"_s))
        return {{u"F"_s, u"final"_s},
                {u"P"_s, u"preliminary"_s},
                {u"C"_s, u"corrected"_s},
                {u"X"_s, u"cancelled"_s},
                {u"W"_s, u"entered-in-error"_s}};
    mapping::CodeTable codes;
    const auto add = [&codes](const QString &from, const QString &to) {
        if (std::ranges::count(codes, from, &std::pair<QString, QString>::first) == 0)
            codes.emplace_back(from, to);
    };

    const auto asInFhir = [](const Hl7Code &code) {
        return code.meaning.toLower().replace(u' ', u'-');
    };

    for (const Hl7Code &code : hl7Codes(source.table)) {
        if (target.codes.contains(asInFhir(code)))
            add(code.code, asInFhir(code));
    }

    for (const Hl7Code &code : hl7Codes(target.table)) {
        if (source.codes.contains(asInFhir(code)))
            add(asInFhir(code), code.code);
    }
    return codes;
}

// Returns the format that `value` is written in, or else `usual`. For a value such as 3/4/1944, it
// returns an empty text, because a wrong guess would swap day and month unnoticed.
QString dateFormatOf(const QString &value, const QString &usual)
{
    if (isMaskOn() && usual != u"HL7") // The tree does not have the value.
        return {};

    static const QRegularExpression hl7(uR"(^(19|20)\d\d[01]\d[0-3]\d[\d.+-]*$)"_s);
    if (value.contains(hl7))
        return u"HL7"_s;

    QStringList fitting;
    for (const QString &date : {u"d.M.yyyy"_s, u"M/d/yyyy"_s, u"d/M/yyyy"_s, u"M-d-yyyy"_s,
                                u"d-M-yyyy"_s, u"yyyy/M/d"_s}) {
        for (const QString &time : {QString(), u" H:mm"_s, u" H:mm:ss"_s}) {
            if (const QString format = date + time; QDateTime::fromString(value, format).isValid())
                fitting << format;
        }
    }
    return fitting.size() > 1 ? QString() : fitting.value(0, usual);
}

// FHIR requires an offset with each time.
QString dateFormatFor(const QString &type)
{
    if (isHl7Time(type))
        return type == u"DT" ? u"yyyyMMdd"_s : mapping::hl7DateFormat;
    if (type == u"date")
        return mapping::isoDateFormat;
    if (type == u"instant")
        return mapping::isoInstantFormat;
    return type == u"dateTime" ? mapping::isoOffsetFormat : mapping::isoDateTimeFormat;
}

} // namespace

std::vector<Conversion> proposeConversions(const FieldDrag &source, const FieldDrag &target)
{
    const QString &type = target.type;
    if (isHl7Time(source.type) && isIsoTime(type))
        return {{Conversion::Kind::Date, u"HL7"_s, dateFormatFor(type)}};
    if (isIsoTime(source.type) && isHl7Time(type))
        return {{Conversion::Kind::Date, u"ISO"_s, dateFormatFor(type)}};
    if (type == u"decimal" || type == u"integer" || type.endsWith(u"Int"))
        return {{Conversion::Kind::Number}};
    if (type == u"boolean")
        return {{Conversion::Kind::Boolean}};
    if (const mapping::CodeTable codes = codesWithSameMeaning(source, target); !codes.empty())
        return {{.kind = Conversion::Kind::Codes, .codes = codes}};
    return {};
}

Conversion startingConversion(Conversion::Kind kind, const ConvertedFields &fields)
{
    Conversion conversion{kind};
    if (kind == Conversion::Kind::Date) {
        conversion.from = dateFormatOf(fields.source.shownValue.trimmed(),
                                       isHl7Time(fields.source.type) ? mapping::hl7DateFormat
                                                                     : mapping::isoDateTimeFormat);
        conversion.to = dateFormatFor(fields.target.type);
    } else if (kind == Conversion::Kind::Codes) {
        conversion.codes = codesWithSameMeaning(fields.source, fields.target);
        conversion.keepsOthers = fields.areSame;
    } else if (kind == Conversion::Kind::Expression) {
        conversion.expression = u"value"_s;
    }
    return conversion;
}

std::vector<std::pair<QString, QString>> knownCodes(const FieldDrag &field)
{
    std::vector<std::pair<QString, QString>> meanings;
    for (const QString &code : field.codes)
        meanings.emplace_back(code, QString());
    for (const Hl7Code &code : hl7Codes(field.table))
        meanings.emplace_back(code.code, code.meaning);
    return meanings;
}

QStringList offeredDateFormats()
{
    return mapping::namedDateFormats()
        + u"yyyy-MM-dd,yyyy-MM-dd HH:mm:ss,yyyyMMdd,M/d/yyyy,d/M/yyyy,d.M.yyyy"_s.split(u',');
}

} // namespace millrace::ui
