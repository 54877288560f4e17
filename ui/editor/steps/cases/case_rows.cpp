// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/editor/steps/cases/case_rows.h"

#include "engine/authoring/mapping/edits.h"
#include "engine/authoring/mapping/row_text.h"
#include "ui/common/document/step_text.h"
#include "ui/common/widgets/mask_switch.h"
#include "ui/editor/preview/script_texts.h"
#include "ui/editor/review/effects/effect_text.h"
#include "ui/editor/steps/mapping_table/row_results.h"
#include "ui/editor/steps/step_form.h"

#include <QCoreApplication>

namespace millrace::ui {

namespace {

struct CaseRows
{
    Q_DECLARE_TR_FUNCTIONS(millrace::ui::CaseRows)
};

QString caseInputText(const authoring::StepCase &one, const PreviewMask &mask)
{
    constexpr qsizetype maxValues = 8;
    constexpr qsizetype maxLength = 200;
    QStringList texts;
    for (const QString &value : one.values.mid(0, maxValues))
        texts << (value.isEmpty() ? u"''"_s : mask.value(value.left(maxLength).simplified()));
    if (one.values.size() > maxValues)
        texts << u"…"_s;
    return one.values.join(QString()).isEmpty() ? QString() : texts.join(u", "_s);
}

std::pair<QString, Token> caseValueText(const CaseStep &step, const RunCase &one,
                                        const PreviewMask &mask)
{
    const QString text = resultOfRow(step.table, step.path, one.run, one.outcome.element, mask);
    if (text.isEmpty())
        return {CaseRows::tr("(unchanged)"), Token::Text2};
    if (text == u"''")
        return {CaseRows::tr("(empty)"), Token::Text2};
    return {text, Token::Accent};
}

// A row that cannot give the right value runs on, and the message then fails at its destinations.
authoring::CaseOutcome outcomeOfRow(const CaseStep &step, const RunCase &one)
{
    authoring::CaseOutcome outcome = one.outcome;
    if (outcome.kind != authoring::CaseOutcome::Kind::Completed || one.run.messages().empty())
        return outcome;
    for (const Diagnostic &failure :
         authoring::failuresOfRows(one.run.messages().front(), step.list.connector)) {
        outcome.problem.reset(); // It is that of another row, unless this one has failed too.
        if (failure.arguments.value(0) == step.target)
            return {authoring::CaseOutcome::Kind::Failed, outcome.element,
                    SampleProblem{.text = failure.text()}};
    }
    return outcome;
}

std::pair<QString, Token> caseOutputText(const CaseStep &step, const RunCase &one,
                                         const PreviewMask &mask)
{
    using enum authoring::CaseOutcome::Kind;
    const std::optional<SampleProblem> &problem = one.outcome.problem;
    switch (one.outcome.kind) {
    case Accepted: return {CaseRows::tr("Would accept"), Token::Good};
    case Rejected: return {CaseRows::tr("Would reject"), Token::Warning};
    case NotChecked: return {CaseRows::tr("Not checked"), Token::Warning};
    case NotReached: return {CaseRows::tr("Not reached"), Token::Text2};
    case Failed:
        if (problem && authoring::isSameStep(problem->position, step.position)
            && !step.contains(problem->position))
            return {CaseRows::tr("Its loop would fail"), Token::Text2};
        return {CaseRows::tr("Would fail"), Token::Error};
    case Completed: break;
    }

    const auto [text, color] = caseValueText(step, one, mask);
    if (!problem)
        return {text, color};
    if (problem->isFailure())
        return {CaseRows::tr("Would fail later: %1").arg(text), Token::Error};
    return {u"! "_s + text, Token::Warning};
}

} // namespace

std::optional<CaseStep> CaseStep::of(const ChannelConfig &channel, const StepList &list,
                                     const StepPath &path)
{
    const PropertyTree *element = path.empty() ? nullptr
                                               : stepElement(channel.document, list, path);
    if (!element || list.part == StepPart::ResponseTransformer || !element->flag("enabled", true))
        return std::nullopt;

    const auto kind = list.part == StepPart::Filter ? SourceLocation::Kind::Rule
                                                    : SourceLocation::Kind::Step;
    const int index = path.front() - hiddenStepsOf(channel, list);
    CaseStep step{list,
                  path,
                  {list.connector, {codeContextOf(list), kind, index}},
                  tableOf(channel.document, list),
                  {}};
    const mapping::RowPath own = rowOfStep(step.table, path);
    step.subject = {own.empty() ? authoring::fieldsOfStep(*element)
                                : authoring::fieldsOfRow(*rowAt(step.table, own)),
                    channel.connector(list.connector)->transformer.inbound,
                    formatsOf(channel.document, list)};
    if (!own.empty()) {
        const mapping::Table written = withNumbering(step.table, mapping::Numbering::Steps);
        if (const auto *assignment = std::get_if<mapping::Assignment>(
                &rowAt(written, own)->content))
            step.target = targetText(*assignment, written);
    }
    std::erase_if(step.table.rows, [&path](const mapping::Row &row) {
        return row.position.front() != path.front();
    });
    if (index < 0 || step.subject.fields.empty())
        return std::nullopt;
    return step;
}

bool CaseStep::contains(const ScriptPosition &error) const
{
    if (error.location.line == 0 && !error.location.name.isEmpty())
        return error.connector == list.connector && error.location.name == target;
    if (!authoring::isSameStep(error, position))
        return false;
    if (path.size() == 1 || table.rows.empty())
        return true;
    return std::ranges::starts_with(stepAtScriptLine(table.rows.front(), error.location.line),
                                    path);
}

CaseRow caseRowOf(const CaseStep &step, RunCase one)
{
    one.outcome = outcomeOfRow(step, one);
    const PreviewMask mask(isMaskOn(), &one.run);
    const auto [out, color] = caseOutputText(step, one, mask);
    const bool isSample = one.input.kind == authoring::StepCase::Kind::Sample;
    CaseRow row{isSample ? QString() : shownFieldName(one.input.field), one.input.label(),
                caseInputText(one.input, mask), out, color};
    row.message = one.input.message;

    if (const std::optional<SampleProblem> &problem = one.outcome.problem) {
        row.reason = mask.sentence(problem->text);
        if (!authoring::isSameStep(problem->position, step.position)
            && problem->position.location.line > 0)
            row.reason.prepend(positionText(one.run.channel, problem->position) + u": "_s);
    }
    return row;
}

} // namespace millrace::ui
