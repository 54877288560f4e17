// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/editor/steps/mapping_table/row_results.h"

#include "engine/authoring/content/outline.h"
#include "engine/authoring/mapping/edits.h"
#include "engine/authoring/mapping/field_rule.h"
#include "engine/authoring/mapping/matched_items.h"
#include "engine/authoring/mapping/row_text.h"
#include "engine/authoring/scripts.h"
#include "engine/base/literals.h"
#include "engine/model/config/script_elements.h"
#include "engine/model/diagnostics/diagnostic_table.h"
#include "engine/model/matching/field_search.h"
#include "ui/common/document/step_text.h"
#include "ui/common/viewer/stage_content.h"
#include "ui/editor/preview/script_texts.h"
#include "ui/editor/steps/template_commands.h"

#include <QCoreApplication>
#include <QJsonArray>
#include <QJsonDocument>
#include <QRegularExpression>

namespace millrace::ui {

namespace {

struct RowResults
{
    Q_DECLARE_TR_FUNCTIONS(millrace::ui::RowResults)
};

const QByteArray stepMarker = "// \x01";

// Puts a script of one line before each step in `iterator`, and lists those steps in `paths`.
void markSteps(PropertyTree &iterator, StepPath path, std::vector<StepPath> &paths)
{
    PropertyTree &list = *iterator.find("properties/children");
    std::vector<PropertyTree> marked;
    path.push_back(-1);
    for (const size_t at : scriptElementOrder(list)) {
        ++path.back();
        PropertyTree &step = list.children[at];
        if (!step.flag("enabled", true))
            continue;
        paths.push_back(path);
        marked.push_back(newStep(StepKind::JavaScript, StepPart::Transformer));
        marked.back().set("script", stepMarker);
        if (stepChildren(step))
            markSteps(step, path, paths);
        marked.push_back(std::move(step));
    }
    for (size_t at = 0; at < marked.size(); ++at)
        marked[at].set("sequenceNumber", QByteArray::number(qsizetype(at)));
    list.children = std::move(marked);
}

// An Iterator runs as one script. Returns the step that begins at each line of that.
std::map<int, StepPath> stepsByLine(PropertyTree step, const StepPath &path)
{
    std::map<int, StepPath> steps{{0, path}};
    if (!stepChildren(step))
        return steps;
    std::vector<StepPath> paths;
    markSteps(step, path, paths);
    const Result<QByteArray> script = authoring::generatedScript(
        readScriptElements({{}, {}, {}, {step}}).front());
    size_t markers = 0;
    int line = 1;
    for (const QByteArray &text : script ? script->split('\n') : QByteArrayList()) {
        if (text == stepMarker && markers < paths.size())
            steps[line] = paths[markers++];
        else
            ++line;
    }
    return steps;
}

// Repetitions stay apart only in an HL7 field without an index. Elsewhere, they become lines.
QString repetitionMark(const mapping::Assignment &assignment, const mapping::Table &table)
{
    const auto isWholeField = [](const mapping::PathPart &part) {
        return part.name.count(u'.') == 1 && part.index == mapping::PathPart::single;
    };
    const bool staysApart = table.targetFormat().kind == mapping::Format::Kind::Hl7
        && std::ranges::any_of(assignment.target, isWholeField);
    return staysApart ? u"~"_s : u"\n"_s;
}

// Returns `text` with the escape sequences that it gets in an HL7 target, and with the usual
// delimiters between its parts. See MappingTable.plain() in functions.js for the marks.
QString writtenText(QString text, const mapping::Assignment &assignment,
                    const mapping::Table &table)
{
    if (table.targetFormat().kind == mapping::Format::Kind::Hl7 && !assignment.target.empty()) {
        const qsizetype depth = assignment.target.back().name.count(u'.');
        if (depth > 1)
            text.replace(mapping::componentMark, u'^');
        if (depth > 2)
            text.replace(mapping::subcomponentMark, u'&');
        for (const QStringView escape : {u"\\\\E\\", u"|\\F\\", u"^\\S\\", u"~\\R\\", u"&\\T\\"})
            text.replace(escape.front(), escape.mid(1).toString());
    }
    return text.replace(QChar(0xfdd0), repetitionMark(assignment, table))
        .replace(QChar(0xfdd5), u'\n')
        .trimmed()
        .replace(u'\n', u" ↵ "_s)
        .replace(mapping::componentMark, u'^')
        .replace(mapping::subcomponentMark, u'&')
        .replace(QChar(0xfdd3), u'\\')
        .simplified();
}

QString resultText(const LineValues &line, const mapping::Assignment &assignment,
                   const mapping::Table &table, const PreviewMask &mask)
{
    QStringList texts;
    for (const QString &value : line.values) {
        const QJsonValue json = QJsonDocument::fromJson('[' + value.toUtf8() + ']')[0];
        // A number whose digits a double would change is an object, until the message is written.
        static const QRegularExpression exactNumber(uR"re(^\{digits: "(.*)"\}$)re"_s);
        const QString text = json.isString() ? writtenText(json.toString(), assignment, table)
                                             : QString(value).replace(exactNumber, uR"(\1)"_s);
        texts << (text.isEmpty() ? u"''"_s : mask.value(text));
    }
    if (line.count > line.values.size())
        texts << u"…"_s;
    return texts.join(u" · "_s);
}

// Returns the items of the arrays that a condition has read. One that was cut off stays as it is.
QStringList testedValuesIn(const QStringList &arrays)
{
    QStringList values;
    for (const QString &array : arrays) {
        const QJsonDocument json = QJsonDocument::fromJson(array.toUtf8());
        values << (json.isArray() ? json.toVariant().toStringList() : QStringList(array));
    }
    return values.replaceInStrings(QString(mapping::componentMark), u"^"_s)
        .replaceInStrings(QString(mapping::subcomponentMark), u"&"_s)
        .replaceInStrings(u"\ufdd4"_s, QString()); // See condition_code.cpp.
}

QString withTestedValues(const QString &result, QStringList values, const PreviewMask &mask)
{
    if (values.isEmpty())
        values << QString();
    for (QString &value : values)
        value = value.isEmpty() ? u"''"_s : mask.value(value.simplified());
    const QString tested = RowResults::tr("tested: %1").arg(values.join(u", "_s));
    return result.isEmpty() ? tested : u"%1 (%2)"_s.arg(result, tested);
}

using ValuesOfSteps = std::map<StepPath, std::vector<const LineValues *>>;

// Returns the values of the last line of the step at `path` that has the name, or any name.
const LineValues *lastValues(const ValuesOfSteps &values, const StepPath &path, const QString &name)
{
    const LineValues *last = nullptr;
    if (const auto found = values.find(path); found != values.end()) {
        for (const LineValues *line : found->second) {
            if (line->name.startsWith(name)
                && (!last || line->position.location.line >= last->position.location.line))
                last = line;
        }
    }
    return last;
}

// Returns the table's zone if a time has got its offset from that, and else an empty string.
QString zoneUsedBy(const mapping::Row &row, const ValuesOfSteps &values)
{
    const LineValues *zones = lastValues(values, row.position, u"usedZone"_s);
    for (const QString &value : zones ? zones->values : QStringList()) {
        const QString zone = QJsonDocument::fromJson('[' + value.toUtf8() + ']')[0].toString();
        if (!zone.isEmpty())
            return zone;
    }
    return {};
}

// Returns how often a generated loop ran its rows.
int passesOf(const mapping::Row &loop, const ValuesOfSteps &values)
{
    StepPath fetch = loop.position;
    fetch.push_back(0);
    const LineValues *items = lastValues(values, fetch, u"inItem"_s);
    return items ? items->count : 0;
}

// Returns what an assignment has written in `passes` runs.
QString writtenValuesText(const mapping::Row &row, int passes, bool hasStepOutcome,
                          const mapping::Table &table, const ValuesOfSteps &values,
                          const PreviewMask &mask)
{
    const auto &assignment = std::get<mapping::Assignment>(row.content);
    if (const LineValues *counts = lastValues(values, row.position, u"removedCount"_s)) {
        int count = 0;
        for (const QString &value : counts->values)
            count += value.toInt();
        return counts->count > counts->values.size()
            ? RowResults::tr("At least %1 removed").arg(count)
            : RowResults::tr("%1 removed").arg(count);
    }

    const mapping::Source &source = assignment.sources.front();
    const bool isPlainCopy = row.isGenerated && row.step.value("script").startsWith("//")
        && !source.field.empty();
    const bool needsMatch = matchedItems(assignment, table).has_value();
    if (assignment.copy == mapping::Assignment::Copy::Whole || isPlainCopy) {
        const bool isNews = !hasStepOutcome || isPlainCopy || assignment.condition;
        return isNews && passes > 0 && !needsMatch ? RowResults::tr("Copied") : QString();
    }
    if (const LineValues *line = lastValues(values, row.position,
                                            row.isGenerated ? u"mappedValue"_s : QString())) {
        // A step from OIE writes its value as it is.
        return resultText(*line, row.isGenerated ? assignment : mapping::Assignment(), table, mask);
    }
    if (needsMatch)
        return passes > 0 ? RowResults::tr("No match") : QString();
    if (source.kind != mapping::Source::Kind::Constant)
        return {};

    // A preview does not report the values of literals.
    constexpr int maxValues = 8;
    const QString written = row.isGenerated ? writtenText(source.text, assignment, table)
                                            : source.text.simplified();
    return QStringList(std::min(passes, maxValues), written.isEmpty() ? u"''"_s : written)
               .join(u" · "_s)
        + (passes > maxValues ? u" · …"_s : QString());
}

// The row has run `passes` times.
void addResultsOf(const mapping::Row &row, int passes, const mapping::Table &table,
                  const ValuesOfSteps &values, const PreviewMask &mask,
                  std::map<StepPath, OutcomeText> &outcomes)
{
    for (const mapping::Row &inner : row.rows)
        addResultsOf(inner,
                     !inner.isEnabled      ? 0
                         : row.isGenerated ? passesOf(row, values)
                                           : 1,
                     table, values, mask, outcomes);
    const auto earlier = outcomes.find(row.position);
    if (earlier != outcomes.end() && (earlier->second.color == Token::Error || !row.isGenerated))
        return;

    QString text;
    if (const auto *loop = std::get_if<mapping::Loop>(&row.content); loop && row.isGenerated) {
        const int count = passesOf(row, values);
        const bool addsSegments = table.targetFormat().kind == mapping::Format::Kind::Hl7
            && !loop->target.empty() && !loop->target.back().name.contains(u'.');
        text = addsSegments ? RowResults::tr("%n segments", nullptr, count)
                            : RowResults::tr("%n items", nullptr, count);
    } else if (const auto *assignment = std::get_if<mapping::Assignment>(&row.content)) {
        const LineValues *segments = lastValues(values, row.position, u"segmentCount"_s);
        const bool countsSegments = segments && namesEverySegment(*assignment);
        if (countsSegments)
            passes = segments->values.value(0).toInt();
        const LineValues *kept = lastValues(values, row.position, u"keptValue"_s);
        text = writtenValuesText(row, std::max(0, passes - (kept ? kept->count : 0)),
                                 earlier != outcomes.end(), table, values, mask);
        if (const QString zone = zoneUsedBy(row, values); !zone.isEmpty())
            text = RowResults::tr("%1 (zone %2)").arg(text, zone);
        if (countsSegments && passes == 0)
            text = RowResults::tr("%n segments", nullptr, 0);
        if (kept) {
            const QString skipped = assignment->target.empty()
                ? RowResults::tr("Skipped")
                : RowResults::tr("Skipped, keeps %1")
                      .arg(resultText(*kept, *assignment, table, mask));
            text += (text.isEmpty() ? QString() : u" · "_s) + skipped;
        }
    } else if (row.isGenerated) {
        outcomes.erase(row.position); // The removed values are of no interest.
    }

    if (const LineValues *tested = lastValues(values, row.position, u"testedValues"_s);
        tested && row.isGenerated)
        text = withTestedValues(text, testedValuesIn(tested->values), mask);
    if (!text.isEmpty())
        outcomes[row.position] = {u"check"_s, Token::Good, text, text};
}

// The arguments of such a warning are the target of its row, and the sentence.
void addRowWarnings(const std::vector<mapping::Row> &rows, const mapping::Table &table,
                    const Diagnostics &warnings, std::map<StepPath, OutcomeText> &outcomes)
{
    for (const mapping::Row &row : rows) {
        addRowWarnings(row.rows, table, warnings, outcomes);
        const auto *assignment = std::get_if<mapping::Assignment>(&row.content);
        const auto outcome = outcomes.find(row.position);
        if (!assignment || warnings.isEmpty() || outcome == outcomes.end()
            || outcome->second.color != Token::Good)
            continue;

        const QString target = targetText(*assignment, table);
        for (const Diagnostic &warning : warnings) {
            if (warning.variant == "row" && warning.arguments.value(0) == target) {
                const bool fails = warning.type().level == DiagnosticLevel::Fail
                    || outcome->second.color == Token::Error;
                outcome->second.color = fails ? Token::Error : Token::Warning;
                outcome->second.text += u"  ! "_s + warning.arguments.value(1);
            }
        }
    }
}

void addSwapHints(const mapping::Table &table, mapping::RowPath path,
                  std::map<StepPath, OutcomeText> &outcomes)
{
    path.push_back(0);
    for (const mapping::Row *row; (row = rowAt(table, path)); ++path.back()) {
        addSwapHints(table, path, outcomes);
        const mapping::Path field = overwrittenSource(table, path);
        const auto outcome = outcomes.find(row->position);
        if (field.empty() || (outcome != outcomes.end() && outcome->second.color == Token::Error))
            continue;
        const QString hint =
            RowResults::tr("An earlier row has overwritten %1. To swap two fields, first put one "
                           "into a variable.")
                .arg(fieldText(field, table.inbound, mapping::FirstItem::Named,
                               mapping::PathRoot::Shown));
        outcomes[row->position] = {u"check"_s, Token::Warning, u"! "_s + hint};
    }
}

// The code of such a rule has no variable that a preview could report.
std::optional<QStringList> valuesOfPlainRule(const PropertyTree &rule, const PreviewRun &run,
                                             const StepList &list)
{
    const QString code = rule.string("field");
    const QString label = positionLabel(code);
    const Result<FieldSelector> selector = FieldSelector::parse(label);
    if (list.part != StepPart::Filter || run.messages().empty() || label == code.trimmed()
        || !selector || selector->syntax() != FieldSelector::Syntax::Hl7
        || selector->field().field == 0)
        return std::nullopt;

    const QByteArray input = TemplateCommands::contentFor(run.messages().front(), list,
                                                          TemplateSide::Inbound);
    if (!input.startsWith("MSH"))
        return std::nullopt;
    constexpr size_t maxFields = 20000;
    return wholeValuesOf(*selector, input, authoring::outline(input, TextKind::Hl7, maxFields));
}

} // namespace

QString resultOfRow(const mapping::Table &table, const StepPath &path, const PreviewRun &run,
                    size_t element, const PreviewMask &mask)
{
    const OutcomeText ofStep = outcomeText(run, element, mask);
    const mapping::Row *row = rowAt(table, rowOfStep(table, path));
    if (!row || std::holds_alternative<mapping::Script>(row->content))
        return ofStep.text;

    ScriptPosition transformer = run.result.elements[element].position;
    transformer.location.index -= path.front();
    std::map<StepPath, OutcomeText> outcomes{{{path.front()}, ofStep}};
    addRowResults(outcomes, table, run, transformer, mask);
    const OutcomeText &own = outcomes[path];
    if (own.text == RowResults::tr("Copied"))
        return path.size() == 1 && !ofStep.value.isEmpty() ? ofStep.value : ofStep.text;
    return own.value.isEmpty() ? own.text : own.value;
}

StepPath stepAtScriptLine(const mapping::Row &row, int line)
{
    const std::map<int, StepPath> steps = stepsByLine(row.step, row.position);
    return std::prev(steps.upper_bound(line))->second;
}

void addTestedValues(OutcomeText &outcome, const PropertyTree &step, const StepList &list,
                     const PreviewRun &run, const ScriptPosition &position, const PreviewMask &mask)
{
    std::optional<QStringList> values;
    if (mapping::fieldRuleOf(step)) {
        for (const LineValues &line : run.result.lines) {
            if (line.name == u"tested" && isSameScript(line.position, position))
                values = testedValuesIn(line.values.first(1));
        }
    } else if (step.child("field")) {
        values = valuesOfPlainRule(step, run, list);
    }
    if (values && outcome.color != Token::Error)
        outcome.text = withTestedValues(outcome.text, *values, mask);
}

void addRowResults(std::map<StepPath, OutcomeText> &outcomes, const mapping::Table &table,
                   const PreviewRun &run, ScriptPosition transformer, const PreviewMask &mask)
{
    const int firstIndex = transformer.location.index;
    for (const mapping::Row &row : table.rows) {
        if (std::holds_alternative<mapping::Script>(row.content)
            || !outcomes.contains(row.position))
            continue;
        transformer.location.index = firstIndex + row.position.front();
        const std::map<int, StepPath> steps = stepsByLine(row.step, row.position);
        ValuesOfSteps values;
        for (const LineValues &line : run.result.lines) {
            if (isSameScript(line.position, transformer))
                values[std::prev(steps.upper_bound(line.position.location.line))->second].push_back(
                    &line);
        }
        addResultsOf(row, 1, table, values, mask, outcomes);
    }

    addSwapHints(table, {}, outcomes);

    const mapping::Table written = withNumbering(table, mapping::Numbering::Steps);
    for (const Message &message : run.messages()) {
        if (const ConnectorMessage *connector = findConnector(message, transformer.connector))
            addRowWarnings(written.rows, written, connector->warnings, outcomes);
    }
}

} // namespace millrace::ui
