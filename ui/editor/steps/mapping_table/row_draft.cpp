// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/editor/steps/mapping_table/row_draft.h"

#include "engine/authoring/mapping/conditions.h"
#include "engine/authoring/mapping/date_formats.h"
#include "engine/authoring/mapping/edits.h"
#include "engine/authoring/mapping/own_segments.h"
#include "engine/authoring/mapping/several_values.h"
#include "engine/authoring/mapping/steps.h"
#include "engine/base/literals.h"

#include <QCoreApplication>
#include <QSet>
#include <QTimeZone>

#include <algorithm>

namespace millrace::ui {

namespace {

using DraftPart = DraftProblem::Part;

struct RowDraftTexts
{
    Q_DECLARE_TR_FUNCTIONS(millrace::ui::RowDraftTexts)
};

std::unexpected<DraftProblem> refusedAt(DraftPart part, size_t index, const Error &error)
{
    const bool isMissing = error.code == ErrorCode::NotFound;
    return std::unexpected(
        DraftProblem{part, index, error.message,
                     isMissing ? DraftProblem::Kind::Incomplete : DraftProblem::Kind::Refused});
}

// The functions below fail with NotFound for what has not been entered yet.
Error notEntered(const QString &message)
{
    return {ErrorCode::NotFound, message};
}

// The sources that need nothing but their entry in the list.
std::vector<std::pair<SourceChoice, mapping::Source>> completeSources()
{
    using Kind = mapping::Source::Kind;
    return {{SourceChoice::Count, {Kind::Counter}},
            {SourceChoice::Now, currentTimeSource()},
            {SourceChoice::NewId, newIdSource()},
            {SourceChoice::MessageId, messageIdSource()},
            {SourceChoice::Empty, {Kind::Constant}},
            {SourceChoice::Remove, {Kind::Removal}},
            {SourceChoice::RemoveWithNotes, {Kind::RemovalWithNotes}}};
}

// From a row to a draft

SourceDraft sourceDraftOf(const mapping::Source &source, const mapping::Format &inbound)
{
    using Kind = mapping::Source::Kind;
    for (const auto &[choice, complete] : completeSources()) {
        if (source == complete)
            return {choice};
    }
    if (source.kind == Kind::Variable)
        return {SourceChoice::Variable, source.text};
    if (source.kind == Kind::Expression)
        return {SourceChoice::Script, withoutUnescapedFields(source.text)};
    if (source.kind == Kind::Constant) {
        SourceDraft draft{SourceChoice::Text, source.text};
        draft.text.replace(mapping::componentMark, u'^').replace(mapping::subcomponentMark, u'&');
        if (draft.text.contains(u'^'))
            draft.hasComponents = draft.text != source.text;
        return draft;
    }

    SourceDraft draft{SourceChoice::Field,
                      shownField(source.field, inbound, mapping::FirstItem::Named), source.pick};
    if (source.where)
        draft.where = ConditionDraft{{writtenQualifier(*source.where, source.field, inbound)}};
    draft.isMatchOptional = source.isMatchOptional;
    return draft;
}

std::vector<mapping::Condition> separateParts(const std::optional<mapping::Condition> &condition)
{
    std::vector<mapping::Condition> parts;
    for (const mapping::Condition *part : partsOf(condition))
        parts.emplace_back(*part).also.clear();
    return parts;
}

std::vector<ConditionDraft> conditionDraftsOf(const std::optional<mapping::Condition> &condition,
                                              const mapping::Format &inbound)
{
    std::vector<ConditionDraft> drafts;
    for (const mapping::Condition &part : separateParts(condition)) {
        drafts.push_back(part.isScript() ? ConditionDraft{.script = part.subject.text}
                                         : ConditionDraft{writtenCondition(part, inbound)});
    }
    return drafts;
}

QString usualPickName(mapping::UsualPick pick)
{
    switch (pick) {
    case mapping::UsualPick::Only: return RowDraftTexts::tr("usual: only");
    case mapping::UsualPick::FirstRepetition: return RowDraftTexts::tr("usual: first");
    case mapping::UsualPick::Repetitions:
    case mapping::UsualPick::Lines: return RowDraftTexts::tr("usual: all");
    case mapping::UsualPick::ByResultType: break;
    }
    return RowDraftTexts::tr("usual: by OBX-2");
}

// From a draft to a row

Result<mapping::Source> fieldSourceFrom(const SourceDraft &draft, const mapping::Assignment &row,
                                        const FieldLookup &lookup)
{
    const QString name = draft.text.trimmed();
    if (name.isEmpty())
        return notEntered(RowDraftTexts::tr("Type a field, its name or its value, or drop one."));

    // The present sample may lack a field that the row has been reading.
    const auto earlier = std::ranges::find_if(row.sources, [&](const mapping::Source &source) {
        return !source.field.empty() && sourceDraftOf(source, lookup.format).text == name;
    });
    mapping::Source source{.kind = mapping::Source::Kind::Field, .pick = draft.pick};
    if (earlier == row.sources.end()) {
        ASSIGN_OR_RETURN(source.field, readSourceField(name, row.target, lookup));
    } else {
        source.field = earlier->field;
    }

    if (!draft.where)
        return source;
    if (!draft.where->problem.isEmpty())
        return notEntered(draft.where->problem);
    ASSIGN_OR_RETURN(
        source.where,
        readQualifier(selectionsLabel({draft.where->written.comparison}), source.field, lookup));
    source.isMatchOptional = draft.isMatchOptional;
    return source;
}

Result<mapping::Source> sourceFrom(const SourceDraft &draft, const mapping::Assignment &row,
                                   const mapping::Table &table, const FieldLookup &lookup)
{
    using Kind = mapping::Source::Kind;
    for (const mapping::Source &earlier : row.sources) {
        if (sourceDraftOf(earlier, table.inbound) == draft)
            return earlier;
    }
    for (const auto &[choice, complete] : completeSources()) {
        if (draft.choice == choice)
            return complete;
    }

    const QString trimmed = draft.text.trimmed();
    if (draft.choice == SourceChoice::Field && !variableIn(trimmed))
        return fieldSourceFrom(draft, row, lookup);
    if (draft.choice == SourceChoice::Field || draft.choice == SourceChoice::Variable) {
        if (trimmed.isEmpty())
            return notEntered(RowDraftTexts::tr("Type the name of the variable."));
        return mapping::Source{Kind::Variable, {}, variableIn(trimmed).value_or(trimmed)};
    }
    if (draft.choice == SourceChoice::Script) {
        if (trimmed.isEmpty())
            return notEntered(RowDraftTexts::tr("Type an expression, or statements with return."));
        return expressionSource(trimmed, row, table.inbound);
    }

    if (draft.text.isEmpty())
        return notEntered(RowDraftTexts::tr("Type the text. To clear the target, choose Empty."));
    const CaretMeaning carets = caretMeaningIn(row.target, table.targetFormat());
    const bool hasComponents = carets != CaretMeaning::Text && draft.text.contains(u'^')
        && draft.hasComponents.value_or(carets == CaretMeaning::Components);
    return mapping::Source{
        Kind::Constant, {}, hasComponents ? withComponents(draft.text, row.target) : draft.text};
}

Result<mapping::Conversion> conversionFrom(const ConversionDraft &draft)
{
    using Kind = mapping::Conversion::Kind;
    mapping::Conversion conversion = draft.conversion;
    conversion.expression = conversion.expression.trimmed();
    if (conversion.kind == Kind::Date) {
        if (conversion.from.isEmpty() || conversion.to.isEmpty())
            return notEntered(RowDraftTexts::tr("Choose the inbound and the outbound format."));
        RETURN_IF_ERROR(mapping::checkDateFormat(conversion.from));
        RETURN_IF_ERROR(mapping::checkDateFormat(conversion.to));
    }
    if (conversion.kind == Kind::Codes && conversion.codes.empty())
        return notEntered(RowDraftTexts::tr("Type, paste or import the codes."));
    QSet<QString> listed;
    for (const auto &[code, outbound] : conversion.codes) {
        if (listed.contains(code))
            return Error{ErrorCode::Invalid,
                         RowDraftTexts::tr("\"%1\" is listed twice.").arg(code)};
        listed.insert(code);
    }
    if (conversion.kind == Kind::Expression && conversion.expression.isEmpty())
        return notEntered(RowDraftTexts::tr("Type JavaScript that uses value."));

    const Unconverted unconverted = mayFailToConvert(conversion.kind) ? draft.unconverted
                                                                      : Unconverted::Fail;
    const bool needsValue = conversion.kind == Kind::Default || unconverted == Unconverted::Value;
    if (needsValue && conversion.fallback.value_or(QString()).isEmpty())
        return notEntered(RowDraftTexts::tr("Type the value."));
    if (!needsValue) {
        conversion.fallback = unconverted == Unconverted::Empty ? std::optional(QString())
                                                                : std::nullopt;
    }
    conversion.keepsOthers = unconverted == Unconverted::Keep;
    return conversion;
}

Result<mapping::Condition> conditionFrom(const ConditionDraft &draft, const FieldLookup &lookup)
{
    if (draft.script && draft.script->trimmed().isEmpty())
        return notEntered(RowDraftTexts::tr("Type JavaScript that is true if the row is to run."));
    if (draft.script)
        return mapping::Condition::ofScript(draft.script->trimmed());
    if (!draft.problem.isEmpty())
        return notEntered(draft.problem);
    return readCondition(conditionLabel(draft.written), lookup);
}

Drafted<std::optional<mapping::Condition>> conditionsFrom(
    const RowDraft &draft, const std::optional<mapping::Condition> &earlier,
    const FieldLookup &lookup)
{
    const std::vector<mapping::Condition> parts = separateParts(earlier);
    const std::vector<ConditionDraft> shown = conditionDraftsOf(earlier, lookup.format);
    std::optional<mapping::Condition> all;
    for (size_t at = 0; at < draft.conditions.size(); ++at) {
        const auto same = size_t(std::ranges::find(shown, draft.conditions[at]) - shown.begin());
        const Result<mapping::Condition> part = same < parts.size()
            ? Result<mapping::Condition>(parts[same])
            : conditionFrom(draft.conditions[at], lookup);
        if (!part)
            return refusedAt(DraftPart::Condition, at, part.error());
        if (all)
            all->also.push_back(*part);
        else
            all = *part;
    }
    return all;
}

// Gives `row`, which has its target, the sources and conversions of `draft`.
Drafted<void> takeValue(mapping::Assignment &row, const RowDraft &draft,
                        const mapping::Table &table, const FieldLookup &lookup)
{
    std::vector<mapping::Source> sources;
    for (const SourceDraft &each : draft.sources) {
        const Result<mapping::Source> source = sourceFrom(each, row, table, lookup);
        if (!source)
            return refusedAt(DraftPart::Source, sources.size(), source.error());
        sources.push_back(*source);
    }
    row.sources = sources;
    const QString earlierSeparator = row.separator;
    row.separator = sources.size() > 1 ? draft.separator : QString();
    if (row.separator.contains(u'^') && row.separator != earlierSeparator
        && caretMeaningIn(row.target, table.targetFormat()) != CaretMeaning::Text) {
        return refusedAt(DraftPart::Source, sources.size() - 1,
                         {ErrorCode::Invalid,
                          RowDraftTexts::tr("Here ^ would be text. To separate components, add a "
                                            "Text part with ^ instead.")});
    }

    const std::vector<mapping::Conversion> earlier = std::exchange(row.conversions, {});
    for (size_t at = 0; at < draft.conversions.size() && !draft.isRemoval(); ++at) {
        const auto same = std::ranges::find_if(earlier, [&](const mapping::Conversion &one) {
            return draftOf(one) == draft.conversions[at];
        });
        const Result<mapping::Conversion> conversion = same == earlier.end()
            ? conversionFrom(draft.conversions[at])
            : Result<mapping::Conversion>(*same);
        if (!conversion)
            return refusedAt(DraftPart::Conversion, at, conversion.error());
        row.conversions.push_back(*conversion);
    }

    const mapping::Source &first = sources.front();
    const bool isWhole = draft.isWhole && row.conversions.empty() && !first.where
        && first.pick == mapping::Source::Pick::Usual
        && mayCopyWhole(table, onlyField(row), row.target);
    row.copy = isWhole ? mapping::Assignment::Copy::Whole : mapping::Assignment::Copy::Text;
    return {};
}

QString typedTargetOf(const RowDraft &draft)
{
    const bool addsWord = draft.isForEverySegment && !draft.isRemoval()
        && !withoutEvery(draft.target) && !variableIn(draft.target.trimmed());
    return addsWord ? QString(u"every "_s + draft.target.trimmed()) : draft.target.trimmed();
}

Error missingTarget()
{
    return notEntered(RowDraftTexts::tr("Type the field or the ${variable} to set, or drop one."));
}

Drafted<void> takeTarget(mapping::Table &table, const mapping::RowPath &path, const RowDraft &draft,
                         const RowDraft &shown, const TableFields &fields)
{
    if (draft.target.trimmed().isEmpty())
        return refusedAt(DraftPart::Target, 0, missingTarget());

    RowDraft meant = draft;
    auto &row = std::get<mapping::Assignment>(rowAt(table, path)->content);
    if (draft.isForEverySegment == shown.isForEverySegment) {
        meant.isForEverySegment = false; // The row keeps it, unless the text has an index.
    } else {
        row.isForEverySegment = false;
        if (draft.isForEverySegment && draft.target == shown.target) {
            row = forEverySegment(row, table);
            return {};
        }
    }
    if (const Result<void> done = setTarget(table, path, typedTargetOf(meant), fields); !done)
        return refusedAt(DraftPart::Target, 0, done.error());
    return {};
}

Drafted<void> takeAssignment(mapping::Table &table, const mapping::RowPath &path,
                             const RowDraft &draft, const TableFields &fields)
{
    const auto row = [&]() -> mapping::Assignment & {
        return std::get<mapping::Assignment>(rowAt(table, path)->content);
    };
    const RowDraft shown = draftOf(table, path);
    const bool wasForVariable = !row().variable.isEmpty();
    if (draft.target != shown.target || draft.isForEverySegment != shown.isForEverySegment) {
        if (const Drafted<void> taken = takeTarget(table, path, draft, shown, fields); !taken)
            return taken;
    }

    const mapping::Assignment before = row();
    // Only JavaScript for a field unescapes what it reads, so it has to be read again.
    if (wasForVariable == before.variable.isEmpty()) {
        std::erase_if(row().sources, [](const mapping::Source &source) {
            return source.kind == mapping::Source::Kind::Expression;
        });
    }
    const FieldLookup lookup = fields.sourceLookup(table, loopsAround(table, path));
    if (const Drafted<void> taken = takeValue(row(), draft, table, lookup); !taken)
        return taken;
    const auto condition = conditionsFrom(draft, before.condition, lookup);
    if (!condition)
        return std::unexpected(condition.error());

    if (row().sources != before.sources) {
        followSources(table, path, before, fields);
        if (const Result<mapping::Path> item = readField(draft.sources.front().text, lookup))
            keepCopiedItem(row(), item->back().index, table.inbound.kind);
        row() = withOwnSegments(row(), table);
    }
    const Result<mapping::Assignment> tested = withCondition(row(), *condition, table);
    if (!tested)
        return refusedAt(DraftPart::Condition, 0, tested.error());
    row() = *tested;
    return {};
}

Drafted<void> takeLoop(mapping::Table &table, const mapping::RowPath &path, const RowDraft &draft,
                       const TableFields &fields)
{
    const RowDraft shown = draftOf(table, path);
    auto &loop = std::get<mapping::Loop>(rowAt(table, path)->content);
    std::vector<mapping::Loop> loops = loopsAround(table, path);
    loops.push_back(loop);
    // The condition comes first, so that it follows a new list like the rows do.
    const auto condition = conditionsFrom(draft, loop.condition, fields.sourceLookup(table, loops));
    if (!condition)
        return std::unexpected(condition.error());
    loop.condition = *condition;

    if (draft.sources != shown.sources) {
        if (const auto done = setLoopSource(table, path, draft.sources.front().text, fields); !done)
            return refusedAt(DraftPart::Source, 0, done.error());
    }
    if (draft.target != shown.target) {
        if (const Result<void> done = setLoopTarget(table, path, draft.target, fields); !done)
            return refusedAt(DraftPart::Target, 0, done.error());
    }
    return {};
}

void addAssignmentOffers(RowOffers &offers, mapping::Assignment row, const mapping::Table &table)
{
    offers.wholeCopy = mayCopyWhole(table, onlyField(row), row.target);
    row.copy = mapping::Assignment::Copy::Text;
    for (size_t at = 0; at < row.sources.size() && at < size_t(offers.usualPicks.size()); ++at) {
        const mapping::Source &source = row.sources[at];
        if (source.field.empty())
            continue;
        offers.usualPicks[qsizetype(at)] = takesPick(source, row, table)
            ? usualPickName(usualPickOf(source, row, table))
            : QString();
    }
}

} // namespace

bool RowDraft::isRemoval() const
{
    const SourceChoice choice = sources.front().choice;
    return choice == SourceChoice::Remove || choice == SourceChoice::RemoveWithNotes;
}

QString sourceChoiceName(SourceChoice choice)
{
    switch (choice) {
    case SourceChoice::Field: return RowDraftTexts::tr("Field");
    case SourceChoice::Text: return RowDraftTexts::tr("Text");
    case SourceChoice::Join: return RowDraftTexts::tr("Join");
    case SourceChoice::Count: return RowDraftTexts::tr("Count");
    case SourceChoice::Now: return RowDraftTexts::tr("Now");
    case SourceChoice::NewId: return RowDraftTexts::tr("New ID");
    case SourceChoice::MessageId: return RowDraftTexts::tr("Message ID");
    case SourceChoice::Variable: return RowDraftTexts::tr("Variable");
    case SourceChoice::Empty: return RowDraftTexts::tr("Empty");
    case SourceChoice::Remove: return RowDraftTexts::tr("Remove");
    case SourceChoice::RemoveWithNotes: return RowDraftTexts::tr("Remove with notes");
    case SourceChoice::Script: break;
    }
    return RowDraftTexts::tr("JavaScript…");
}

std::vector<SourceChoice> sourceChoices(SourcePlace place, const RowOffers &offers)
{
    using enum SourceChoice;
    if (place == SourcePlace::Join)
        return {Field, Text, Count, Now, NewId, MessageId, Variable, Script};
    std::vector choices{Field, Text, Join, Count, Now, NewId, MessageId, Variable, Empty, Remove};
    if (offers.notes)
        choices.push_back(RemoveWithNotes);
    choices.push_back(Script);
    return choices;
}

std::vector<mapping::Conversion::Kind> conversionChoices(const RowOffers &offers)
{
    using enum mapping::Conversion::Kind;
    std::vector kinds{Date, Codes, Default, Trim, UpperCase, LowerCase};
    if (offers.jsonTypes)
        kinds.insert(kinds.end(), {Number, Boolean});
    kinds.push_back(Expression);
    return kinds;
}

QString conversionChoiceName(mapping::Conversion::Kind kind)
{
    return kind == mapping::Conversion::Kind::Expression ? sourceChoiceName(SourceChoice::Script)
                                                         : conversionName(kind);
}

bool mayFailToConvert(mapping::Conversion::Kind kind)
{
    using enum mapping::Conversion::Kind;
    return kind == Date || kind == Codes || kind == Number || kind == Boolean || kind == Expression;
}

ConversionDraft draftOf(const mapping::Conversion &conversion)
{
    ConversionDraft draft{conversion};
    draft.conversion.keepsOthers = false;
    draft.conversion.fallback = conversion.fallback.value_or(QString());
    if (!mayFailToConvert(conversion.kind))
        return draft;
    if (conversion.fallback)
        draft.unconverted = conversion.fallback->isEmpty() ? Unconverted::Empty
                                                           : Unconverted::Value;
    else if (conversion.keepsOthers)
        draft.unconverted = Unconverted::Keep;
    return draft;
}

RowDraft draftOf(const mapping::Table &table, const mapping::RowPath &path)
{
    // Like the cell, the form says where a value is in the output.
    const mapping::Table shown = withNumbering(table, mapping::Numbering::Steps);
    const mapping::Row &row = *rowAt(shown, path);
    const RowCells cells = rowCells(row, table, CellUse::Edit).value_or(RowCells());
    RowDraft draft{.target = cells.target, .zone = table.zone};
    if (const auto *loop = std::get_if<mapping::Loop>(&row.content)) {
        draft.isLoop = true;
        draft.sources.front().text = cells.source;
        draft.conditions = conditionDraftsOf(loop->condition, table.inbound);
        return draft;
    }

    const auto &assignment = std::get<mapping::Assignment>(row.content);
    draft.isForEverySegment = namesEverySegment(assignment);
    if (draft.isForEverySegment)
        draft.target = withoutEvery(cells.target).value_or(cells.target);
    draft.isJoin = assignment.sources.size() > 1;
    draft.sources.clear();
    for (const mapping::Source &source : assignment.sources)
        draft.sources.push_back(sourceDraftOf(source, table.inbound));
    draft.separator = assignment.separator;
    draft.isWhole = assignment.copy == mapping::Assignment::Copy::Whole;
    for (const mapping::Conversion &conversion : assignment.conversions)
        draft.conversions.push_back(draftOf(conversion));
    draft.conditions = conditionDraftsOf(assignment.condition, table.inbound);
    return draft;
}

RowOffers offersFor(const RowDraft &draft, const mapping::Table &table,
                    const mapping::RowPath &path, const TableFields &fields)
{
    using FormatKind = mapping::Format::Kind;
    const mapping::Row *row = path.empty() ? nullptr : rowAt(table, path);
    if (draft.isLoop) {
        return {.conditions = row != nullptr,
                .innerRows = row != nullptr,
                .loopTarget = !table.isInPlace || table.inbound.kind != FormatKind::Hl7
                    || !draft.target.isEmpty()};
    }

    const FieldLookup targets = fields.targetLookup(table, {});
    mapping::Assignment assignment;
    if (row)
        assignment = std::get<mapping::Assignment>(row->content);
    else if (!readTarget(draft.target, targets, assignment))
        assignment = {};

    RowOffers offers;
    offers.notes = mayHaveNotes(assignment.target, targets)
        || draft.sources.front().choice == SourceChoice::RemoveWithNotes;
    offers.jsonTypes = table.targetFormat().kind == FormatKind::Json;
    offers.carets = caretMeaningIn(assignment.target, table.targetFormat());
    offers.usualPicks.fill(table.inbound.kind == FormatKind::Csv ? QString()
                                                                 : RowDraftTexts::tr("usual"),
                           qsizetype(draft.sources.size()));
    if (!row)
        return offers;

    offers.zone = mapping::needsZone({*row});
    const bool mayRepeat = mapping::isX12(table.inbound)
        || (!assignment.target.empty()
            && mayRepeatInHl7(mapping::withoutGroups(assignment.target).front()));
    offers.every = draft.isForEverySegment
        || (path.size() == 1 && mayRepeat && !draft.isRemoval()
            && namesEverySegment(forEverySegment(assignment, table)));
    addAssignmentOffers(offers, assignment, table);
    return offers;
}

Drafted<mapping::Assignment> newAssignment(const RowDraft &draft, const mapping::Table &table,
                                           const std::vector<mapping::Loop> &loops,
                                           const TableFields &fields)
{
    if (draft.target.trimmed().isEmpty())
        return refusedAt(DraftPart::Target, 0, missingTarget());

    mapping::Assignment row;
    const FieldLookup targets = fields.targetLookup(table, loops);
    if (draft.isRemoval()) {
        const Result<mapping::Path> target = readRemovedField(draft.target, targets);
        if (!target)
            return refusedAt(DraftPart::Target, 0, target.error());
        row.target = *target;
    } else if (const Result<void> read = readTarget(typedTargetOf(draft), targets, row); !read) {
        return refusedAt(DraftPart::Target, 0, read.error());
    }

    const FieldLookup lookup = fields.sourceLookup(table, loops);
    if (const Drafted<void> taken = takeValue(row, draft, table, lookup); !taken)
        return std::unexpected(taken.error());
    const auto condition = conditionsFrom(draft, std::nullopt, lookup);
    if (!condition)
        return std::unexpected(condition.error());
    row.condition = *condition;
    return row;
}

Drafted<mapping::Table> withDraft(mapping::Table table, const mapping::RowPath &path,
                                  const RowDraft &draft, const TableFields &fields)
{
    const bool hasOtherTarget = draft.target != draftOf(table, path).target;
    const Drafted<void> taken = draft.isLoop ? takeLoop(table, path, draft, fields)
                                             : takeAssignment(table, path, draft, fields);
    if (!taken)
        return std::unexpected(taken.error());

    if (draft.zone != table.zone && !QTimeZone::isTimeZoneIdAvailable(draft.zone.toUtf8())) {
        return refusedAt(DraftPart::Zone, 0,
                         {ErrorCode::Invalid,
                          RowDraftTexts::tr("Choose a time zone, such as America/Chicago.")});
    }
    table.zone = draft.zone;
    if (auto problem = problemOfRow(table, path,
                                    hasOtherTarget ? DraftPart::Target : DraftPart::Source))
        return std::unexpected(*problem);
    return table;
}

std::optional<DraftProblem> problemOfRow(mapping::Table table, const mapping::RowPath &path,
                                         DraftProblem::Part otherwise)
{
    Result<void> checked = checkTable(table);
    if (checked)
        return std::nullopt;

    // Parts are taken away from the end until the table can be written.
    DraftProblem problem;
    const auto wasCause = [&](DraftPart part, size_t index) {
        problem = {part, index, checked.error().message};
        checked = checkTable(table);
        return checked.ok();
    };
    mapping::Row::Content &content = rowAt(table, path)->content;
    auto *row = std::get_if<mapping::Assignment>(&content);
    auto &condition = row ? row->condition : std::get<mapping::Loop>(content).condition;
    while (condition) {
        const size_t last = condition->also.size();
        if (last > 0)
            condition->also.pop_back();
        else
            condition.reset();
        if (wasCause(DraftPart::Condition, last))
            return problem;
    }
    while (row && !row->conversions.empty()) {
        row->conversions.pop_back();
        if (wasCause(DraftPart::Conversion, row->conversions.size()))
            return problem;
    }
    while (row && row->sources.size() > 1) {
        row->sources.pop_back();
        if (row->sources.size() == 1)
            row->separator.clear();
        if (wasCause(DraftPart::Source, row->sources.size()))
            return problem;
    }
    return DraftProblem{otherwise, 0, checked.error().message};
}

} // namespace millrace::ui
