// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/authoring/samples/hl7_problems.h"

#include "engine/authoring/content/outline.h"
#include "engine/authoring/hl7_names.h"
#include "engine/authoring/mapping/hl7_messages.h"
#include "engine/base/literals.h"

#include <QDate>
#include <QRegularExpression>

#include <set>

namespace millrace::authoring {

namespace {

Diagnostics emptyRequiredFields(const QByteArray &message, const Hl7Names &names)
{
    QHash<std::pair<QString, int>, int> filled; // How many segments have a value in a field.
    std::set<std::tuple<QString, int, int>> seen;
    for (const FieldRange &field : hl7Fields(message, TextKind::Hl7)) {
        const FieldPath &path = field.path;
        if (field.end > field.start
            && seen.emplace(path.segment, path.occurrence, path.field).second)
            ++filled[{path.segment, path.field}];
    }

    const QStringList segments = mapping::hl7SegmentsOf(message);
    QStringList distinct = segments;
    distinct.removeDuplicates();
    Diagnostics problems;
    for (const QString &segment : std::as_const(distinct)) {
        for (int field = segment == u"MSH" ? 3 : 1;; ++field) {
            const Hl7Element element = names.element(segment, field);
            if (element.isEmpty())
                break;
            if (element.use == Hl7Element::Use::Required
                && filled.value({segment, field}) < segments.count(segment))
                problems << diagnostic("hl7-required/field"_code,
                                       {segment, QString::number(field), element.name});
        }
    }
    return problems;
}

bool isHl7Time(const QString &value)
{
    static const QRegularExpression time(
        uR"(^(([01]\d|2[0-3])([0-5]\d([0-5]\d(\.\d{1,4})?)?)?)?([+-][01]\d[0-5]\d)?$)"_s);
    return value.contains(time);
}

// A date may end after the year or the month. Only a whole one can have a time of day.
bool isHl7DateTime(const QString &value)
{
    static const QRegularExpression date(uR"(^(\d{4})(\d\d)?(\d\d)?)"_s);
    const QRegularExpressionMatch match = date.match(value);
    const auto part = [&match](int n) {
        return match.hasCaptured(n) ? match.captured(n).toInt() : 1;
    };
    return match.hasMatch() && QDate::isValid(part(1), part(2), part(3))
        && isHl7Time(value.sliced(match.capturedEnd()));
}

// Returns nothing if `value` suits `type`.
std::optional<DiagnosticCode> complaintAboutValue(const QString &type, const QString &value)
{
    static const QRegularExpression number(uR"(^ *[+-]?(\d+\.?\d*|\.\d+) *$)"_s);
    if ((type == u"NM" || type == u"SI") && !value.contains(number))
        return "hl7-value-format/number"_code;
    if ((type == u"DT" || type == u"DTM" || type == u"TS") && !isHl7DateTime(value))
        return "hl7-value-format/date"_code;
    if (type == u"TM" && !isHl7Time(value))
        return "hl7-value-format/time"_code;
    return {};
}

Diagnostics malformedValues(const QByteArray &message)
{
    const Hl7Names names = Hl7Names::ofMessage(QString::fromUtf8(message.left(4096)));
    QHash<int, QString> valueTypes; // OBX-2, by the number of its segment.
    Diagnostics problems;
    for (const FieldRange &field : hl7Fields(message, TextKind::Hl7)) {
        const FieldPath &path = field.path;
        const QString value = QString::fromUtf8(
            message.mid(field.start, std::min(field.end - field.start, 100)));
        if (value.isEmpty() || value == u"\"\"")
            continue;
        const bool isResult = path.segment == u"OBX";
        if (isResult && path.field == 2)
            valueTypes[path.occurrence] = value;

        // The first part of a TS is a mere string in older versions, so each level is asked.
        const auto complaintAt = [&](int component, int subcomponent) {
            const QString valueType = isResult ? valueTypes.value(path.occurrence) : QString();
            return complaintAboutValue(
                names.element(path.segment, path.field, component, subcomponent, valueType)
                    .dataType,
                value);
        };
        std::optional<DiagnosticCode> complaint = complaintAt(path.component, path.subcomponent);
        if (!complaint && path.subcomponent == 1)
            complaint = complaintAt(path.component, 0);
        if (!complaint && path.subcomponent == 1 && path.component == 1)
            complaint = complaintAt(0, 0);
        if (!complaint)
            continue;

        QString name = u"%1-%2"_s.arg(path.segment).arg(path.field);
        if (path.component > 1)
            name += u".%1"_s.arg(path.component);
        if (const Diagnostic problem = diagnostic(*complaint, {name}); !problems.contains(problem))
            problems << problem;
    }
    return problems;
}

Diagnostics problemsOfHl7(const QByteArray &message)
{
    const QString type = mapping::hl7TypeOf(message);
    Diagnostics problems = malformedValues(message);
    if (type.isEmpty())
        return problems;

    const auto [missing, misplaced] = mapping::checkHl7Segments(message);
    for (const QString &segment : misplaced)
        problems << diagnostic("hl7-segment-order"_code, {segment, type});
    for (const QString &segment : missing)
        problems << diagnostic("hl7-required/segment"_code, {segment});
    return problems + emptyRequiredFields(message, Hl7Names(type.section(u' ', -1)));
}

} // namespace

bool isMalformedHl7Value(const QString &name, const QString &value)
{
    static const QRegularExpression field(
        uR"(^([A-Z][A-Z0-9]{2})(?:\[[^\]]*\])?-(\d+)(?:\[[^\]]*\])?(?:\.(\d+))?(?:\.(\d+))?$)"_s);
    const QRegularExpressionMatch match = field.match(name);
    if (!match.hasMatch() || value == u"\"\"")
        return false;

    // As in malformedValues(), a first part also has the type of what it is in.
    const auto complainsAt = [&](int component, int subcomponent) {
        const Hl7Element element = Hl7Names().element(match.captured(1), match.captured(2).toInt(),
                                                      component, subcomponent);
        return complaintAboutValue(element.dataType, value).has_value();
    };
    const int component = std::max(1, match.captured(3).toInt());
    const int subcomponent = std::max(1, match.captured(4).toInt());
    return complainsAt(component, subcomponent)
        || (subcomponent == 1
            && (complainsAt(component, 0) || (component == 1 && complainsAt(0, 0))));
}

Diagnostics hl7OutputProblems(const TransformerConfig &transformer, const ConnectorMessage &message)
{
    if (!message.encoded || transformer.outbound.name != u"HL7V2")
        return {};

    // What is wrong with the input already is not the channel's doing.
    const std::optional<Content> &input = message.processedRaw ? message.processedRaw : message.raw;
    const bool editsInput = transformer.outboundTemplate.trimmed().isEmpty();
    if (editsInput && (!input || input->data == message.encoded->data))
        return {};

    Diagnostics problems = problemsOfHl7(message.encoded->data);
    if (!problems.isEmpty() && editsInput) {
        for (const Diagnostic &earlier : problemsOfHl7(input->data))
            problems.removeAll(earlier);
    }
    return problems;
}

} // namespace millrace::authoring
