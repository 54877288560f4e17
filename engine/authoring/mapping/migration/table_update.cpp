// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/authoring/mapping/migration/table_update.h"

#include "engine/authoring/mapping/migration/earlier_functions.h"
#include "engine/authoring/mapping/migration/missed_segments.h"
#include "engine/base/literals.h"

namespace millrace::authoring::mapping {

namespace {

void callPresentFunctions(PropertyTree &element)
{
    element.text = withPresentFunctions(QString::fromUtf8(element.text)).toUtf8();
    for (PropertyTree &child : element.children)
        callPresentFunctions(child);
}

void callPresentFunctions(Row::Content &content)
{
    const auto inCondition = [](std::optional<Condition> &condition) {
        if (condition && condition->subject.kind == Source::Kind::Expression)
            condition->subject.text = withPresentFunctions(condition->subject.text);
    };
    if (auto *loop = std::get_if<Loop>(&content))
        inCondition(loop->condition);
    auto *assignment = std::get_if<Assignment>(&content);
    if (!assignment)
        return;

    inCondition(assignment->condition);
    for (Source &source : assignment->sources) {
        if (source.kind == Source::Kind::Expression)
            source.text = withPresentFunctions(source.text);
    }
    for (Conversion &conversion : assignment->conversions)
        conversion.expression = withPresentFunctions(conversion.expression);
}

void updateEarlierRows(std::vector<Row> &rows)
{
    for (Row &row : rows) {
        updateEarlierRows(row.rows);
        if (std::exchange(row.isOutdated, false)) {
            callPresentFunctions(row.content);
        } else if (!row.isGenerated && !needsEarlierFunctions(row.step)) {
            // As a script, a Mapper or Message Builder is written as it is.
            const PropertyTree before = row.step;
            callPresentFunctions(row.step);
            if (row.step != before && !std::holds_alternative<Loop>(row.content))
                row.content = Script();
        }
    }
}

QString listOfFew(QStringList names)
{
    constexpr qsizetype maxNamed = 3;
    if (names.size() > maxNamed)
        names = names.first(maxNamed) << u"…"_s;
    return names.join(u", "_s);
}

} // namespace

Table withUpdatedRows(Table table)
{
    if (!hasOutdatedRows(table.rows))
        return table;
    updateEarlierRows(table.rows);
    updateShapeProblems(table);
    return table;
}

std::vector<Diagnostic> earlierStepProblems(const Table &table)
{
    std::vector<Diagnostic> problems;
    const auto report = [&problems](DiagnosticCode code, const QStringList &names) {
        if (!names.isEmpty())
            problems.push_back(diagnostic(code, {listOfFew(names)}));
    };

    if (hasOutdatedRows(table.rows)) {
        const ShapeProblems shape = shapeProblemsOf(table);
        report("outdated-table/missed-segments"_code, shape.missedSegments);
        report("outdated-table/other-items"_code, shape.otherItems);
        if (problems.empty())
            problems.push_back(diagnostic("outdated-table/rows"_code));
    }

    QStringList scripts;
    for (const Row &row : table.rows) {
        const bool isHelper = definesEarlierFunctions(row.step) || isEarlierHelperStep(row.step);
        if (!row.isGenerated && row.isEnabled && !isHelper && needsEarlierFunctions(row.step))
            scripts << row.step.string("name");
    }
    report("former-table-rows"_code, scripts);
    return problems;
}

} // namespace millrace::authoring::mapping
