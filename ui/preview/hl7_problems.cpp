// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/preview/hl7_problems.h"

#include "engine/authoring/content/outline.h"
#include "engine/authoring/mapping/hl7_messages.h"
#include "engine/base/literals.h"
#include "ui/hl7/hl7_names.h"

#include <QCoreApplication>

#include <set>

namespace millrace::ui {

namespace {

struct Hl7Problems
{
    Q_DECLARE_TR_FUNCTIONS(millrace::ui::Hl7Problems)
};

QStringList emptyRequiredFields(const QByteArray &message, const Hl7Names &names)
{
    QHash<std::pair<QString, int>, int> filled; // How many segments have a value in a field.
    std::set<std::tuple<QString, int, int>> seen;
    for (const FieldRange &field : authoring::hl7Fields(message, TextKind::Hl7)) {
        const FieldPath &path = field.path;
        if (field.end > field.start
            && seen.emplace(path.segment, path.occurrence, path.field).second)
            ++filled[{path.segment, path.field}];
    }
    const QStringList segments = authoring::mapping::hl7SegmentsOf(message);
    QStringList distinct = segments;
    distinct.removeDuplicates();
    QStringList problems;
    for (const QString &segment : std::as_const(distinct)) {
        for (int field = segment == u"MSH" ? 3 : 1;; ++field) {
            const Hl7Element element = names.element(segment, field);
            if (element.isEmpty())
                break;
            if (element.use == Hl7Element::Use::Required
                && filled.value({segment, field}) < segments.count(segment))
                problems << Hl7Problems::tr("%1-%2 %3 is required and empty")
                                .arg(segment, QString::number(field), element.name);
        }
    }
    return problems;
}

QStringList problemsOfHl7(const QByteArray &message)
{
    const QString type = authoring::mapping::hl7TypeOf(message);
    if (type.isEmpty())
        return {};
    const auto [missing, misplaced] = authoring::mapping::checkHl7Segments(message);
    QStringList problems;
    for (const QString &segment : misplaced)
        problems << Hl7Problems::tr("%1 is out of order for %2").arg(segment, type);
    for (const QString &segment : missing)
        problems << Hl7Problems::tr("%1 is required and missing").arg(segment);
    return problems + emptyRequiredFields(message, Hl7Names(type.section(u' ', -1)));
}

} // namespace

QStringList hl7OutputProblems(const TransformerConfig &transformer, const ConnectorMessage &message)
{
    if (!message.encoded || transformer.outbound.name != u"HL7V2")
        return {};
    QStringList problems = problemsOfHl7(message.encoded->data);
    const std::optional<Content> &input = message.processedRaw ? message.processedRaw : message.raw;
    if (!problems.isEmpty() && transformer.outboundTemplate.trimmed().isEmpty()) {
        for (const QString &earlier : input ? problemsOfHl7(input->data) : QStringList(problems))
            problems.removeAll(earlier);
    }
    return problems;
}

} // namespace millrace::ui
