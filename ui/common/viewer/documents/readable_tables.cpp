// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/viewer/documents/readable_tables.h"

#include "ui/common/viewer/patient_mask.h"
#include "ui/common/widgets/text.h"

#include <QCoreApplication>

namespace millrace::ui {

namespace {

struct ReadableTr
{
    Q_DECLARE_TR_FUNCTIONS(ReadableTables)
};

bool isObservation(const FieldRange &range)
{
    return range.path.segment == u"OBX";
}

// The values of one OBX segment, by field and repetition.
using Observation = std::map<int, std::map<int, QStringList>>;

// Returns a field's repetitions. Of a coded one, that is its text or else its code.
QString observationText(Observation &observation, int field, bool isCoded)
{
    QStringList texts;
    for (auto [repetition, components] : observation[field]) {
        if (isCoded)
            components = QStringList{components.value(components.value(1).isEmpty() ? 0 : 1)};
        components.removeAll(QString());
        texts += components.join(u' ');
    }
    return texts.join(u", "_s);
}

} // namespace

std::optional<FhirCheck> FhirCheck::of(const QByteArray &json)
{
    const QString type = json.contains("\"resourceType\"") ? fhir::resourceTypeOf(json) : QString();
    return type.isEmpty() ? std::nullopt : std::optional(FhirCheck{type, fhir::validate(json)});
}

QString FhirCheck::summary() const
{
    return problems.empty()    ? ReadableTr::tr("Valid FHIR %1").arg(resourceType)
        : problems.size() == 1 ? ReadableTr::tr("1 problem in FHIR %1").arg(resourceType)
                               : ReadableTr::tr("%1 problems in FHIR %2")
                                     .arg(grouped(qint64(problems.size())), resourceType);
}

bool hasObservations(const FieldMap &fields)
{
    return std::ranges::any_of(fields.ranges(), isObservation);
}

ReadableTable observationTable(const DisplayText &text, TextKind kind, const FieldMap &fields)
{
    std::map<int, Observation> observations;
    for (const FieldRange &range : fields.ranges()) {
        if (!isObservation(range) || range.path.subcomponent > 1 || range.path.component > 32)
            continue;
        const FieldPath &path = range.path;
        QStringList &components = observations[path.occurrence][path.field][path.repetition];
        const QString value = text.text.mid(range.start, range.end - range.start).remove(u'\n');
        components.resize(std::max<qsizetype>(components.size(), path.component));
        if (path.component > 0)
            components[path.component - 1] = kind == TextKind::Xml ? authoring::plainXmlText(value)
                                                                   : value;
    }

    ReadableTable table{u"observations"_s,
                        {ReadableTr::tr("Observation"), ReadableTr::tr("Value"),
                         ReadableTr::tr("Units"), ReadableTr::tr("Flag"), ReadableTr::tr("Range"),
                         ReadableTr::tr("Status"), ReadableTr::tr("Code")}};
    for (auto &[occurrence, observation] : observations) {
        const QString type = observationText(observation, 2, false);
        const bool isCoded = type == u"CE" || type == u"CWE" || type == u"CNE";
        const QString flag = observation[8][1].value(0);
        table.rows.push_back(
            {{observationText(observation, 3, true), observationText(observation, 5, isCoded),
              observation[6][1].value(0), observationText(observation, 8, true),
              observationText(observation, 7, false), observationText(observation, 11, false),
              observation[3][1].value(0)},
             0,
             !flag.isEmpty() && flag != u"N"});
    }
    return table;
}

ReadableTable httpTable(const authoring::HttpHead &head, const PatientMask *mask)
{
    const auto shown = [mask](const QString &text) { return mask ? masked(text) : text; };
    ReadableTable table{u"httpHead"_s, {ReadableTr::tr("HTTP header"), ReadableTr::tr("Value")}};
    const QString first = head.startLine.section(u' ', 0, 0);
    table.rows.push_back(
        {{first, shown(head.startLine.section(u' ', 1))}, 0, first.toInt() >= 400});
    for (const auto &[name, value] : head.headers)
        table.rows.push_back({{name, name.startsWith(u"content-t") ? value : shown(value)}});
    return table;
}

ReadableTable fhirTable(const FhirCheck &check, const PatientMask *mask)
{
    ReadableTable table{u"fhirProblems"_s,
                        {ReadableTr::tr("FHIR check"), ReadableTr::tr("Result")}};
    for (const fhir::Problem &problem : check.problems) {
        table.rows.push_back({{mask ? mask->withoutKnown(problem.path) : problem.path,
                               mask ? masked(problem.text) : problem.text},
                              0,
                              true});
    }
    if (check.problems.empty())
        table.rows.push_back({{check.resourceType, ReadableTr::tr("Valid")}});
    return table;
}

ReadableTable dicomTable(const Result<authoring::DicomListing> &listing, const PatientMask *mask)
{
    const auto shown = [mask](const QString &text) { return mask ? masked(text) : text; };
    ReadableTable table{
        u"dicomTags"_s,
        {ReadableTr::tr("Element"), ReadableTr::tr("Value"), ReadableTr::tr("Tag"), u"VR"_s}};
    if (!listing) {
        table.rows.push_back({{ReadableTr::tr("Error"), shown(listing.error().message)}, 0, true});
        return table;
    }
    for (const authoring::DicomRow &row : listing->rows) {
        table.rows.push_back({{row.keyword.isEmpty() ? row.tag : row.keyword,
                               row.bulkBytes > 0 ? byteCount(row.bulkBytes) : shown(row.value),
                               row.vr.isEmpty() ? QString() : row.tag, row.vr},
                              row.depth});
    }

    // The file meta information, group 0002, says nothing about the patient or the study.
    const auto isMeta = [](const ReadableTable::Row &row) {
        return row.cells[2].startsWith(u"(0002");
    };
    std::ranges::rotate(table.rows, std::ranges::find_if_not(table.rows, isMeta));
    return table;
}

} // namespace millrace::ui
