// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/authoring/mapping/several_values.h"

#include "engine/authoring/mapping/hl7_messages.h"
#include "engine/authoring/mapping/scope.h"
#include "engine/base/literals.h"
#include "engine/datatype/hl7v2_strict/structures.h"

#include <QRegularExpression>

#include <algorithm>

namespace millrace::authoring::mapping {

namespace {

// A letter for each field, by HL7 2.5.1 or else the nearest version that has it: t for TX and FT, u
// for an unknown type, and otherwise v. A capital means that it may repeat. This is an extract of
// resources/hl7/names.txt, which only the window has.
constexpr char hl7FieldLetters[] =
    " ABS:vvvvvvvvvvvvvv ACC:vvvvvvvvvvvv ADD:v ADJ:vvvvvvvvvvvvvvv AFF:vvvVv AIG:vvvvVvvvvvvvvv"
    " AIL:vvVvvvvvvvvv AIP:vvVvvvvvvvvv AIS:vvvvvvvvvvVV AL1:vvvvVv APR:VVVvV"
    " ARQ:vvvvvvvvvvVvvvVVVvVVvvvVV ARV:vvvVVv AUT:vvvvvvvvvvVV BHS:vvvvvvvvvvvvvv BLC:vv BLG:vvvv"
    " BPO:vvVvvvvvvvvvVv BPX:vvvvvvvvvvvVvvvvvvvvv BTS:vvV BTX:vvvvvvvvvvvvvvvvvVv"
    " CDM:vVvvvVVvVvVVv CER:vvvvvvvvvvvvvVvvvVvvvVvvvvvvvvv CM0:vvVvVvvvVvV CM1:vvv CM2:vvvV"
    " CNS:vvvvvv CON:vvvvTTTTTvvvvvvvvvvvvvvVV CSP:vvvv CSR:vvvvvvVVvvVVVvvv CSS:vvV CTD:VVVvVvV"
    " CTI:vvv DB1:vvVvvvvv DG1:vvvvvvvvvvvvvvvVvvvvvvvvvv DMI:vvvvv"
    " DRG:vvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvv DSC:vv DSP:vvtvt ECD:vvvvT ECR:vvT EDU:vvvvvvvvV"
    " EQL:vvvv EQP:vvvvt EQU:vvvvv ERQ:vvV ERR:VVvvvVttVvVV EVN:vvvvVvv FAC:vvVvVVVVVvVv"
    " FHS:vvvvvvvvvvvvvv FT1:vvvvvvvvvvvvvvvvvvVVVvvVvVvvvvVVvvvVvvvvvvv FTS:vv"
    " GOL:vvvvvvvvvvvvvvvvVvvVVv GP1:vVvVv GP2:vvvvvVvVvvvvvv"
    " GT1:vVVVVVVvvvvvvvvVVVVvVvvvvvvvVvvvvVVvvvvvvVvVVVvvvvVvvvVvv"
    " IAM:vvvvVvvvvvvvvvvvvvvvvvvvvvvvvv IAR:vvvv IIM:vvvvvvvvvvvvvvV ILT:vvvvvvvvvv"
    " IN1:vvVVVVVvVVVvvvvVvvVvvvvvvvvvvVvvvvvvvvvvvvvVvvvvVvvvvV"
    " IN2:VvVvVvVvVvvvvvvvvvvvvVvVVVvVVvvVVvvvvvvVvVVvvvvvVVvVVVvVvvvvvvVVvvvvVVVv"
    " IN3:vvVvvvvVvvvvvVvVvvVVvvvVV INV:vVvvvvvvvvvvvvVvvvvv IPC:vvvvvVvVv IPR:vvvvvvvv ISD:vvv"
    " ITM:vvvvvvvvvvvvvvvVvVvvvvvvvvvVv IVC:vvvvvvvvvvvvvvvvvvvvvvvVvvvvvv"
    " IVT:vvvvvvVvvvvvvvvvvvVvvvvvvv LAN:vvVv LCC:vvVV LCH:vvvvv LDP:vvVVVvvvvVvv LOC:vvVVVVVVv"
    " LRL:vvvvVv MFA:vvvvUV MFE:vvvUVvv MFI:vvvvvv MRG:VVvvvvV MSA:vvvvvvvv"
    " MSH:vvvvvvvvvvvvvvvvvVvvVvvvv NCK:v NDS:vvvv NK1:vVvVVVvvvvvvVvvvVVVvvvvvvVvVVVVVVvVvvvvvv"
    " NPU:vv NSC:vvvvvvvvv NST:vvvvvvvvvvvvvvv NTE:vvTvvvvv"
    " OBR:vvvvvvvvvVvvvvvVVvvvvvvvvvVVvvVvVVVvvVVvvvVvVVVvvvvvVv OBX:vvvvUvvVvVvvvvvVVVvvvvvvvv"
    " ODS:vVVV ODT:vVv OM1:vvVvvtvVvvvvVVvVvvvvvvvvVvVVvvvtvVtvtvtVtvvtvvv OM2:vvVvtVVvVvv"
    " OM3:vvvVVVvv OM4:vvtvvvvttvvtVvv OM5:vVvv OM6:vtt OM7:vvVtVvvvvvvvvvvvvvvvVvvV"
    " ORC:vvvvvvVvvVVVvVvvvvVvVVVVvvvvvvvvV ORG:vvvvvvvvvvvvV ORO:vvVv OVR:vvtvv PAC:vvvvvVVV"
    " PCE:vvvv PCR:vvvvvvvvvvvVvvvvvvvvVVV PD1:VvVVvvvvvVvvvVVvvvvvvv PDA:Vvvvvvvvv"
    " PDC:VvvvvVvVvvvvvvv PEO:VVvvvvVVvvVvTTTTTVVVVvvvv PES:VVVVvvTtvvVvV"
    " PID:vvVVVVvvVVVvVVvvvvvvVVvvvVvvvvvVvvvvvvVV PKG:vvvvvvv PMT:vvvvvvvvvvvv"
    " PR1:vvvvvvvVvvVVvvvVvVvvvvVvv PRA:vVVvVVVvvvVv PRB:vvvvvvvvvvVvvvvvvvvvvvvvvvvv"
    " PRC:vVVVVVvvvvvvvVvvvv PRD:VVVvVvVvvvVVVv PRT:vvvvVvvVVVvvvVV PSG:vvvvvv PSH:vvvvvvvvtvvtVV"
    " PSL:vvvvvvvVvvvvvvvvVVVVvvvvvvvvvvvvvvvvvvvvvvvvvvvv PSS:vvvvv PTH:vvvvvvv"
    " PV1:vvvvvvVVVvvvvvVvVvvVvvvVVVVvvvvvvvvvvvvvvvvvVvvvvvvVvv"
    " PV2:vvvvVvVvvvvvVvvvvvvvvvVvvvvvvvvvvvvvvvVvVvvvVvvvVv PYE:vvvVVVv QAK:vvvvvv QCK:v QID:vv"
    " QPD:vvu QRD:vvvvvvvVVVVv QRF:VvvVVVVVvv QRI:vVv RCP:vvvvvVV RDF:vV RDT:u"
    " REL:vvvvvvvvvvvvvvvv RF1:vvvVvvvvvVVv RFI:vvvv RGS:vvv RMI:vvv ROL:vvvVvvvvVvVVvv"
    " RQ1:vvvvvvv RQD:vvvvvvvvvv RX1:vvvvvvvvvvvvvvVvvvvvvvvvvvvTTT"
    " RXA:vvvvvvvvVVvvvvVVVVVvvvvvvvvv RXC:vvvvvvVvv RXD:vvvvvvvvVVvvvvVvvVVVVvvvVvvvvvvvvV"
    " RXE:vvvvvvVvvvvvVVvvvvvvVvvvvvVvvvVvvvvvVvvvvvvvV RXG:vvvvvvvvVvvvVvvvvvVVVVvvvvvvvv"
    " RXO:vvvvvVVvvvvvvVVvvvvVvvvVvvvvvvvvvvvV RXR:vvvvvv"
    " SAC:vvvvvvvvvvvvvvVvvvvvvvvvvvVvvvvvvvvvvvvVVvVV SCD:vvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvVvvvv"
    " SCH:vvvvvvvvvvVVvVvVvVvVVvvvvVV SCP:vvvvvvvv SDD:vvvvvvv SFT:vvvvtv SHP:vVvvtvVvVVV SID:vvvv"
    " SLT:vvvvv SPM:vvVvVVvvVvVvvVVVvvvvVvvVvvvvvVVv SPR:vvvV"
    " STF:vVVVvvvVVVVVVVVvvvvvvvvvvvvvvVvvvvvVvvVvv STZ:vvvv TCC:vvvvvvvvvvvvvv TCD:vvvvvvvv"
    " TQ1:vvVVVvvvVttvvv TQ2:vvVVVvvvvv TXA:vvvvVvvVVVVvvVvvvvvvvVVVVv UAC:vv"
    " UB1:vvvvvvVvvVvvvvvVvvvvvvv UB2:vvVvvVVVVVvVVVvVv URD:vvVVVVv URS:VvvVVVVVv VAR:vvvVvV"
    " VND:vvvvv VTQ:vvvvV"
    " ";

const PathPart *hl7FieldIn(const Path &path, Format::Kind kind)
{
    const auto field = std::ranges::find_if(
        path, [](const PathPart &part) { return part.name.contains(u'.'); });
    return kind == Format::Kind::Hl7 && field != path.end() ? &*field : nullptr;
}

QChar letterOf(const PathPart &field)
{
    const QLatin1String all(hl7FieldLetters);
    const QString label = u" %1:"_s.arg(field.name.section(u'.', 0, 0));
    const qsizetype start = all.indexOf(label);
    const qsizetype at = start + label.size() + field.name.section(u'.', 1).toInt() - 1;
    return start >= 0 && at > start && at < all.indexOf(u' ', start + 1) ? QChar(all[at])
                                                                         : QChar(u'U');
}

const Hl7Type *hl7TypeOf(const PathPart &part)
{
    const QStringList names = part.name.split(u'.');
    const Hl7Type *type = Hl7Definitions::of("2.5.1")->segment(names[0].toLatin1());
    for (qsizetype at = 1; type && at < names.size(); ++at)
        type = type->part(names[at].toInt());
    return type;
}

QByteArray fieldTypeName(const Path &path, Format::Kind kind)
{
    const PathPart *field = hl7FieldIn(path, kind);
    const Hl7Type *type = field ? hl7TypeOf(*field) : nullptr;
    return type ? QByteArray(type->name) : QByteArray();
}

// A time stamp has a second component only on paper.
bool isCompositeField(const PathPart &part)
{
    const Hl7Type *type = hl7TypeOf(part);
    return type && !type->parts.empty() && type->name != "TS";
}

} // namespace

ValueType valueTypeOf(const Path &path, Format::Kind kind)
{
    static const QRegularExpression firstPart(uR"(\A\w+\.\d+(\.1)*\z)"_s);
    const PathPart *field = hl7FieldIn(path, kind);
    if (!field)
        return ValueType::Unknown;
    if (field->name == u"OBX.5")
        return ValueType::ByResultType;

    const QChar letter = letterOf(*field).toLower();
    if (letter == u't' && path.back().name.contains(firstPart))
        return ValueType::Text;
    return letter == u'v' ? ValueType::Value : ValueType::Unknown;
}

bool keepsRepetitionsApart(const Path &path, Format::Kind kind)
{
    const PathPart *field = hl7FieldIn(path, kind);
    return field && field->index == PathPart::single && letterOf(*field).isUpper();
}

bool takesPick(const Source &source, const Assignment &assignment, const Table &table)
{
    if (source.field.empty() || table.inbound.kind == Format::Kind::Csv)
        return false;
    // Any other whole copy takes one item, and warns if there are more.
    return assignment.copy == Assignment::Copy::Text
        || (&source.field.back() == hl7FieldIn(source.field, table.inbound.kind)
            && source.field.back().index == PathPart::single);
}

bool isSingleValue(const Path &path, Format::Kind kind)
{
    const auto meansSeveralSegments = [](const PathPart &part) {
        return part.index == PathPart::single && !part.name.contains(u'.')
            && hl7SegmentMayRepeat(part.name);
    };
    return valueTypeOf(path, kind) == ValueType::Value && !keepsRepetitionsApart(path, kind)
        && !isCompositeField(path.back()) && std::ranges::none_of(path, meansSeveralSegments);
}

int keptPartLevels(const Assignment &assignment, const Table &table)
{
    using enum Conversion::Kind;
    for (const Conversion &conversion : assignment.conversions) {
        const Conversion::Kind kind = conversion.kind;
        if (kind == Expression)
            return anyPartLevels;
        if (kind == Date || kind == Codes || kind == Number || kind == Boolean)
            return 2; // These fail by themselves.
    }
    if (!assignment.variable.isEmpty())
        return anyPartLevels;
    if (!hl7FieldIn(assignment.target, table.targetFormat().kind))
        return 0;
    return 3 - int(assignment.target.back().name.count(u'.'));
}

UsualPick usualPickOf(const Source &source, const Assignment &assignment, const Table &table)
{
    static const QByteArrayList personalTypes{"XPN", "XAD", "XTN"};
    const ValueType type = valueTypeOf(source.field, table.inbound.kind);
    if (type == ValueType::Text)
        return UsualPick::Lines;
    if (!source.where && keepsRepetitionsApart(assignment.target, table.targetFormat().kind))
        return UsualPick::Repetitions;
    if (type == ValueType::ByResultType)
        return UsualPick::ByResultType;
    return personalTypes.contains(fieldTypeName(source.field, table.inbound.kind))
        ? UsualPick::FirstRepetition
        : UsualPick::Only;
}

QString leadingComponentOf(const Path &field)
{
    if (fieldTypeName(field, Format::Kind::Hl7) != "XTN")
        return {};
    const QString name = field.back().name;
    const int component = name.section(u'.', 2, 2).toInt();
    const bool isPartOfNumber = component >= 5 && component <= 8;
    const bool standsAlone = component == 1 || component == 4 || component == 12;
    if (!isPartOfNumber && !standsAlone)
        return {};
    return u"%1.%2"_s.arg(name.section(u'.', 0, 1)).arg(isPartOfNumber ? 7 : component);
}

Path qualifierField(const Path &field, const Qualifier &qualifier)
{
    Path path = firstParts(field, field.size() - std::min(qualifier.up, field.size()));
    path.insert(path.end(), qualifier.key.begin(), qualifier.key.end());
    return path;
}

Path qualifierField(const Source &source)
{
    return qualifierField(source.field, source.where.value_or(Qualifier()));
}

Qualifier qualifierFor(const Path &field, const Path &key, const QString &value)
{
    return qualifierFor(field, key, Qualifier{.values = {value}});
}

Qualifier qualifierFor(const Path &field, const Path &key, Qualifier like)
{
    const auto [own, others] = std::ranges::mismatch(
        field, key, [](const PathPart &one, const PathPart &other) {
            return one.name == other.name && (other.index < 0 || other.index == one.index);
        });
    like.up = size_t(field.end() - own);
    like.key = {others, key.end()};
    return like;
}

} // namespace millrace::authoring::mapping
