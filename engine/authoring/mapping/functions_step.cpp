// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/authoring/mapping/functions_step.h"

#include "engine/authoring/mapping/condition_code.h"
#include "engine/authoring/mapping/date_formats.h"
#include "engine/authoring/mapping/functions_text.h"
#include "engine/authoring/mapping/hl7_messages.h"
#include "engine/authoring/mapping/migration/earlier_functions.h"
#include "engine/authoring/mapping/own_segments.h"
#include "engine/authoring/mapping/row_text.h"
#include "engine/authoring/mapping/row_writer.h"
#include "engine/authoring/mapping/script_text.h"
#include "engine/base/literals.h"
#include "engine/model/config/hidden_steps.h"
#include "engine/text/java/java_time_zone.h"

#include <QCryptographicHash>
#include <QRegularExpression>

#include <algorithm>
#include <map>

namespace millrace::authoring::mapping {

namespace {

const char functionsTitle[] = "// Functions for the steps of the mapping table. Checksum: ";
const char functionsRemark[] = "// Do not edit this step. Millrace writes it for the steps below, "
                               "which are the rows of a table.\n";
const char lastRemark[] = "// Keep this step last. It checks and finishes the rows of the table.\n";
// Without a template there is no outbound format, so this line keeps the user's choice.
const char laterHeaderRemark[] = "// An outbound template will begin with a header row.";

// White space is no edit.
QByteArray titleFor(const QByteArray &body)
{
    const QByteArray code = body.simplified().replace(' ', QByteArray());
    return functionsTitle
        + QCryptographicHash::hash(code, QCryptographicHash::Sha256).toHex().left(8);
}

bool hasFunctionsTitle(const PropertyTree &step)
{
    return definesTableFunctions(step.value("script")) && !definesEarlierFunctions(step);
}

// The statements at the end of the first step, which name the object of their version.
QString setupIn(const PropertyTree &step)
{
    const QByteArray script = step.value("script");
    if (!definesTableFunctions(script))
        return {};
    QString setup = QString::fromUtf8(script.mid(script.lastIndexOf(".inbound = ")));
    return setup.replace(earlierFunctionsObject + u'.', u"MappingTable."_s);
}

QString formatScript(const Format &format)
{
    switch (format.kind) {
    case Format::Kind::Hl7:
        return u"MappingTable.hl7(%1)"_s.arg(
            literal(format.structure.isEmpty() ? commonHl7Structure() : format.structure));
    case Format::Kind::Csv:
        return u"MappingTable.csv({header: %1, names: [%2]})"_s.arg(
            format.hasHeader ? u"true"_s : u"false"_s, literals(format.columnNames));
    case Format::Kind::Xml: return u"MappingTable.xml()"_s;
    case Format::Kind::Json: return u"MappingTable.json()"_s;
    case Format::Kind::Other: break;
    }
    return u"null"_s;
}

enum class StepFilter { All, Enabled };

QString textOf(const std::vector<PropertyTree> &elements, StepFilter filter)
{
    QString text;
    for (const PropertyTree &element : elements) {
        if (filter == StepFilter::All || element.flag("enabled", true))
            text += QString::fromUtf8(element.text) + textOf(element.children, filter) + u'\n';
    }
    return text;
}

// Returns the statements that take the loops' items out of the template. Inner and later items
// come first, because removing an item changes the paths of those.
QStringList takeStatements(const std::vector<PropertyTree> &steps)
{
    static const QRegularExpression use(
        uR"(MappingTable\.templateItem\((\[(?:'(?:[^'\\]|\\.)*'|[\d, ])*\])\))"_s);
    static const QRegularExpression index(uR"((?<=[\[ ])\d+(?=[,\]]))"_s);
    std::map<QString, QString, std::greater<>> statements;
    for (auto matches = use.globalMatch(textOf(steps, StepFilter::Enabled)); matches.hasNext();) {
        const QString path = matches.next().captured(1);
        QString key;
        qsizetype copied = 0;
        for (auto indexes = index.globalMatch(path); indexes.hasNext();) {
            const QRegularExpressionMatch match = indexes.next();
            key += path.mid(copied, match.capturedStart() - copied)
                + match.captured().rightJustified(10, u'0');
            copied = match.capturedEnd();
        }
        statements[key] = u"MappingTable.takeTemplateItem(tmp, %1);"_s.arg(path);
    }

    QStringList ordered;
    for (const auto &[key, statement] : statements)
        ordered << statement;
    return ordered;
}

QStringList setupStatements(const Table &table)
{
    QStringList statements{
        u"MappingTable.inbound = %1;"_s.arg(formatScript(table.inbound)),
        u"MappingTable.outbound = %1;"_s.arg(table.isInPlace ? u"MappingTable.inbound"_s
                                                             : formatScript(table.outbound))};
    if (table.isInPlace && table.outbound.hasHeader)
        statements << QLatin1String(laterHeaderRemark);
    if (!table.isInPlace && table.inbound.kind == Format::Kind::Hl7
        && table.outbound.kind != Format::Kind::Hl7)
        statements << u"MappingTable.readAsPlainText();"_s;
    if (!table.zone.isEmpty() || needsZone(table.rows)) {
        const QString zone = table.zone.isEmpty() ? QString::fromUtf8(defaultTimeZoneId())
                                                  : table.zone;
        statements << u"MappingTable.zone = %1;"_s.arg(literal(zone));
    }
    if (table.delimiters) {
        statements << u"MappingTable.refuseDelimiters(%1, [%2]);"_s.arg(
            Scope{table}.root(Side::Target), literals(*table.delimiters));
    }
    return statements;
}

// Returns the statements for the rows that read the segments which belong to another.
QStringList groupStatements(const std::vector<PropertyTree> &steps, const Table &table)
{
    static const QRegularExpression fromSegment(
        uR"((inItem\d+, \[|'[A-Z]\w\w?', (\w+, )?)'[A-Z]\w\w?')"_s);
    const QString code = textOf(steps, StepFilter::All);
    const bool readsItems = isX12(table.inbound) && code.contains(fromSegment);
    QStringList statements;
    if (readsItems || code.contains(u"MappingTable.eachSegment(")) {
        statements << u"MappingTable.useGroups(MappingTable.%1);"_s.arg(
            isX12(table.inbound) ? u"x12Groups"_s : u"hl7Groups"_s);
    }
    if (readsItems)
        statements << u"MappingTable.readWithinItems();"_s;
    return statements;
}

// Adds a check for each field that a row reads from outside the items which it fills. In HL7, the
// loops over a group also miss a segment that is in none, such as an OBX before the first OBR.
void addReadChecks(const std::vector<Row> &rows, const Scope &scope, QStringList &statements)
{
    for (const Row &row : rows) {
        if (const auto *loop = std::get_if<Loop>(&row.content);
            loop && row.isEnabled && !loop->condition && row.isGenerated)
            addReadChecks(row.rows, scope.inside(*loop), statements);
        const auto *assignment = std::get_if<Assignment>(&row.content);
        if (!assignment || !row.isEnabled || !row.isGenerated || assignment->condition
            || scope.levels.empty() || assignment->copy == Assignment::Copy::Whole)
            continue;
        for (const Source &source : assignment->sources) {
            Path field = source.field;
            const bool isOwn = std::ranges::all_of(scope.levels,
                                                   [&field](const Scope::Level &level) {
                                                       return startsWith(field, level.loop.source);
                                                   });
            while (scope.table.inbound.kind == Format::Kind::Hl7 && field.size() > 2
                   && field[1].index == PathPart::current && !field[1].name.contains(u'.')
                   && field[1].name != u"NTE")
                field.erase(field.begin());
            if (field.empty() || (isOwn && field == source.field))
                continue;

            const QString target = literal(targetText(*assignment, scope.table));
            const Path groups = firstParts(source.field, source.field.size() - field.size() + 1);
            if (isOwn)
                statements << u"MappingTable.inbound.checkGroups(%1, [%2], [%3]);"_s.arg(
                    target, pathKeys(groups), pathKeys(field));
            else
                statements << u"MappingTable.inbound.checkRead(%1, [%2]);"_s.arg(target,
                                                                                 pathKeys(field));
        }
    }
}

bool writesFields(const std::vector<Row> &rows)
{
    return std::ranges::any_of(rows, [](const Row &row) {
        const auto *assignment = std::get_if<Assignment>(&row.content);
        const auto *loop = std::get_if<Loop>(&row.content);
        const bool hasTarget = (assignment && !assignment->target.empty())
            || (loop && !loop->target.empty());
        return row.isEnabled && ((row.isGenerated && hasTarget) || writesFields(row.rows));
    });
}

bool hasHandwrittenRows(const std::vector<Row> &rows)
{
    return std::ranges::any_of(
        rows, [](const Row &row) { return !row.isGenerated || hasHandwrittenRows(row.rows); });
}

// Returns the titles of the CSV columns that `rows` read.
QStringList titlesReadBy(const std::vector<Row> &rows)
{
    static const QRegularExpression numbered(uR"(\Acolumn\d+\z)"_s);
    QStringList titles;
    for (const Row &row : rows) {
        if (!row.isEnabled)
            continue;
        titles << titlesReadBy(row.rows);
        if (!std::holds_alternative<Assignment>(row.content))
            continue;
        for (const Path &field : fieldsReadBy(row, Format::Kind::Csv)) {
            if (!field.back().name.contains(numbered))
                titles << field.back().name;
        }
    }
    titles.removeDuplicates();
    return titles;
}

// Returns the conditions of the "//if" lines in functions.js that hold.
QStringList conditionsFor(const QString &code, const Table &table)
{
    QStringList conditions;
    for (const auto &[condition, call] :
         {std::pair(u"loops"_s, u"bound.all("_s), std::pair(u"copies"_s, u"bound.copy("_s),
          std::pair(u"matches"_s, u"], test: {"_s), std::pair(u"zones"_s, u".takeUsedZone("_s),
          std::pair(u"plainText"_s, u"MappingTable.readAsPlainText("_s),
          std::pair(u"matchedItems"_s, u"MappingTable.eachMatch("_s),
          std::pair(u"ownSegments"_s, u"MappingTable.eachSegment("_s),
          std::pair(u"unescapes"_s, u"MappingTable.unescape("_s),
          std::pair(u"removals"_s, u"MappingTable.remove("_s),
          std::pair(u"templateItems"_s, u"MappingTable.templateItem("_s)}) {
        if (code.contains(call))
            conditions << condition;
    }

    // Loops that only pass the first texts of fields on need a small part of the functions.
    static const QRegularExpression otherUse(
        uR"((?<!bound = )MappingTable\.(?!(in|out)bound = |readAsPlainText|inbound\.(all|get)\()"
        R"((msg|inItem\d+), \[('[\w.]+'|\d+|, )*\]\)))"_s);
    static const QRegularExpression groupPath(uR"((inItem\d+, \[|'\w{3}', (\d+, )?)'\w{3}')"_s);
    const bool needsValues = table.inbound.kind != Format::Kind::Hl7 || code.contains(otherUse);
    if (needsValues)
        conditions << u"values"_s;
    if (needsValues || code.contains(groupPath))
        conditions << u"groups"_s;
    if (table.targetFormat().kind == Format::Kind::Hl7 && needsValues)
        conditions << u"hl7Output"_s;
    if (table.targetFormat().kind == Format::Kind::Hl7 || table.inbound.kind == Format::Kind::Hl7)
        conditions << u"hl7"_s;
    if (hasHandwrittenRows(table.rows))
        conditions << u"scripts"_s;
    return conditions;
}

// A member of the object MappingTable.
struct Definition
{
    QString text;
    QStringList landmarks; // The start of the definition and of each of its optional parts.
};

Definition withConditions(const QString &paragraph, const QStringList &conditions)
{
    Definition definition;
    std::vector<bool> levels;
    bool startsPart = false;
    for (const QString &line : paragraph.split(u'\n')) {
        const QString code = line.trimmed();
        if (code.startsWith(u"//if ")) {
            levels.push_back(conditions.contains(code.mid(5)));
            // An edited copy is not asked for the parts that are too common to tell apart.
            static const QStringList unmarked{u"hl7"_s, u"scripts"_s, u"values"_s, u"groups"_s};
            startsPart = !unmarked.contains(code.mid(5));
        } else if (code == u"//end") {
            levels.pop_back();
            startsPart = false;
        } else if (std::ranges::count(levels, false) == 0) {
            definition.text += line + u'\n';
            if (std::exchange(startsPart, false))
                definition.landmarks << code;
        }
    }
    return definition;
}

// Returns the definitions that `code` uses, directly or not.
std::vector<Definition> definitionsFor(QString code, const Table &table)
{
    static const QRegularExpression boundary(uR"(\n\n(?=\S))"_s);
    static const QRegularExpression name(uR"(\n(MappingTable\.\w+) = )"_s);
    const QString testing = conditionFunctions(table.inbound, CodeHost::Table)
        + u"    return {valuesOf: valuesOf, holds: holds};\n"_s;
    const QStringList paragraphs = QString::fromUtf8(mappingFunctions)
                                       .replace(u"    //insert conditions\n"_s, testing)
                                       .trimmed()
                                       .split(boundary);
    const QStringList conditions = conditionsFor(code, table);
    std::vector<Definition> used;
    for (qsizetype at = paragraphs.size() - 1; at > 0; --at) {
        const QString defined = name.match(paragraphs[at]).captured(1);
        MILLRACE_CHECK(!defined.isEmpty());
        if (code.contains(QRegularExpression(QRegularExpression::escape(defined) + uR"(\b)"_s))) {
            used.insert(used.begin(), withConditions(paragraphs[at], conditions));
            used.front().landmarks.prepend(defined + u" ="_s);
            code += used.front().text;
        }
    }
    return used;
}

} // namespace

bool isFunctionsStep(const PropertyTree &step)
{
    if (!hasFunctionsTitle(step) || !step.flag("enabled", true))
        return false;
    const QByteArray script = step.value("script");
    const qsizetype title = script.indexOf(functionsTitle);
    const qsizetype body = script.indexOf('\n', title);
    return title >= 0 && script.mid(title).startsWith(titleFor(script.mid(body)));
}

bool hasOtherCsvSettings(const PropertyTree &step, const Table &table)
{
    TextCursor setup(setupIn(step));
    return table.inbound.kind == Format::Kind::Csv && setup.skip(u".inbound = ")
        && setup.rest().startsWith(u"MappingTable.csv({header")
        && !setup.rest().startsWith(formatScript(table.inbound));
}

bool isLastStep(const PropertyTree &step)
{
    static const QRegularExpression statements(
        uR"(\A.*(\s+(MappingTable\.(inbound\.check(Read|Groups)|finishX12)\(.*\))"
        R"(|(msg|tmp) = MappingTable\.withDigits\(\5\));)+\s*\z)"_s);
    const QByteArray script = step.value("script");
    return script.startsWith(QByteArrayView(lastRemark).chopped(1)) && step.flag("enabled", true)
        && QString::fromUtf8(script).contains(statements);
}

void readFormatSettings(const PropertyTree &step, Table &table)
{
    const QString setup = setupIn(step);
    if (setup.isEmpty())
        return;
    if (TextCursor zone(setup.section(u"MappingTable.zone = "_s, 1)); !zone.rest().isEmpty())
        table.zone = zone.string().value_or(QString());
    const auto read = [&setup](const QString &side, Format &format) {
        TextCursor text(setup.section(u".%1 = MappingTable."_s.arg(side), 1));
        if (format.kind == Format::Kind::Hl7 && text.skip(u"hl7("))
            format.structure = text.string().value_or(QString());
        if (format.structure == commonHl7Structure())
            format.structure.clear();
        if (format.kind == Format::Kind::Csv && text.skip(u"csv({hasHeader: "))
            format.hasHeader = text.skip(u"true");
        else if (format.kind == Format::Kind::Csv && side == u"outbound")
            format.hasHeader = text.skip(u"csv({header: true");
    };
    read(u"inbound"_s, table.inbound);
    read(u"outbound"_s, table.outbound);
    if (table.outbound.kind == Format::Kind::Csv
        && step.value("script").contains(laterHeaderRemark))
        table.outbound.hasHeader = true;
}

Result<void> addHelperSteps(std::vector<PropertyTree> &steps, const Table &table)
{
    static const QRegularExpression keepsDigits(
        uR"(MappingTable\.decimal\(|MappingTable\.row = .*\nMappingTable\.outbound\.paste\()"_s);
    if (!table.zone.isEmpty() && !javaTimeZone(table.zone.toUtf8()).isValid()) {
        return Error{ErrorCode::Invalid,
                     u"\"%1\" is not a time zone such as America/Chicago."_s.arg(table.zone)};
    }

    QStringList last;
    if (!table.isInPlace)
        addReadChecks(table.rows, {table}, last);
    QStringList setup = setupStatements(table) + groupStatements(steps, table)
        + takeStatements(steps);
    if (!last.isEmpty())
        setup << u"MappingTable.noteValues();"_s;
    if (table.targetFormat().kind == Format::Kind::Json
        && textOf(steps, StepFilter::All).contains(keepsDigits))
        last << u"%1 = MappingTable.withDigits(%1);"_s.arg(Scope{table}.root(Side::Target));
    if (isX12(table.targetFormat()) && writesFields(table.rows))
        last << u"MappingTable.finishX12(%1);"_s.arg(Scope{table}.root(Side::Target));
    if (!last.isEmpty())
        steps.push_back(
            javaScriptStep(u"End of the mapping"_s, QLatin1String(lastRemark) + last.join(u'\n')));
    if (table.inbound.kind == Format::Kind::Csv)
        setup << u"MappingTable.watchRows();"_s;

    const auto edited = std::ranges::find_if(steps, hasFunctionsTitle);
    QStringList needed = setup;
    QString script = u"var MappingTable = {};\n\n"_s;
    const QString code = setup.join(u'\n') + textOf(steps, StepFilter::All);
    for (const Definition &definition : definitionsFor(code, table)) {
        // An edited copy may have other helpers.
        if (code.contains(definition.landmarks.front().chopped(2))
            || definition.landmarks.size() > 1)
            needed << definition.landmarks;
        script += definition.text + u'\n';
    }

    if (edited == steps.end()) {
        if (table.inbound.hasHeader)
            setup << u"MappingTable.inbound.expectTitles(msg, [%1]);"_s.arg(
                literals(titlesReadBy(table.rows)));
        const QByteArray body = QString(script + setup.join(u'\n')).toUtf8();
        const QByteArray whole = functionsRemark + titleFor(body) + '\n' + body;
        // Errors leave out the step with this name; see script/realm/script_failure.cpp.
        steps.insert(steps.begin(),
                     javaScriptStep(u"Mapping functions"_s, QString::fromUtf8(whole)));
        return {};
    }

    for (const QString &text : std::as_const(needed)) {
        if (!edited->string("script").contains(text)) {
            return Error{ErrorCode::Invalid,
                         u"The step \"%1\" has been edited, and lacks \"%2\". Delete it to get a "
                         "new one."_s.arg(edited->string("name"), text)};
        }
    }
    return {};
}

} // namespace millrace::authoring::mapping
