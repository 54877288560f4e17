// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/commands/preview_cases.h"

#include "app/cli/output/console.h"
#include "app/cli/output/terminal.h"
#include "engine/authoring/connector_element.h"
#include "engine/authoring/content/field_comparison.h"
#include "engine/authoring/mapping/steps.h"
#include "engine/authoring/samples/case_runs.h"
#include "engine/base/literals.h"
#include "engine/model/config/hidden_steps.h"

#include <QJsonArray>
#include <QJsonObject>
#include <QRegularExpression>

#include <ranges>

namespace millrace::commands {

namespace {

namespace mapping = authoring::mapping;
using authoring::CaseOutcome;
using authoring::StepCase;

struct VariedStep
{
    ScriptPosition position;
    authoring::CaseSubject subject;
};

void addFieldsOfRows(const mapping::Row &row, std::vector<authoring::ReadField> &fields)
{
    if (!row.isEnabled)
        return;
    fields.append_range(authoring::fieldsOfRow(row));
    for (const mapping::Row &inner : row.rows)
        addFieldsOfRows(inner, fields);
}

std::vector<VariedStep> variedStepsOf(const ChannelConfig &channel,
                                      const ConnectorConfig &connector)
{
    PropertyTree document = channel.document;
    const PropertyTree &element = *connectorElement(document, connector.metaDataId);
    const PropertyTree *transformer = element.child("transformer");
    mapping::Table table = transformer
        ? mapping::readTable(*transformer, mapping::arrivalAt(element))
        : mapping::Table();
    const std::vector<mapping::Row> rows = std::exchange(table.rows, {});

    std::vector<VariedStep> steps;
    const auto add = [&](SourceLocation::Kind kind, int index, const PropertyTree &step,
                         const std::vector<authoring::ReadField> &fields) {
        const CodeContext context = connector.isSource()
            ? CodeContext::SourceFilterTransformer
            : CodeContext::DestinationFilterTransformer;
        if (step.flag("enabled", true))
            steps.push_back({{connector.metaDataId, {context, kind, index, step.string("name")}},
                             {fields, connector.transformer.inbound, table}});
    };
    for (const auto &[index, rule] : std::views::enumerate(connector.filter.rules))
        add(SourceLocation::Kind::Rule, int(index), rule.properties,
            authoring::fieldsOfStep(rule.properties));
    for (const mapping::Row &row : rows) {
        std::vector<authoring::ReadField> fields;
        addFieldsOfRows(row, fields);
        add(SourceLocation::Kind::Step,
            listedIndex(connector.transformer.steps, size_t(row.position.front())), row.step,
            fields);
    }
    return steps;
}

QString changesOfElement(const ElementOutcome &element)
{
    // The contents are in their XML form.
    static const QRegularExpression hl7(uR"(^/HL7Message/.*/(\w{3})\.([\d.]+)$)"_s);
    QStringList changes;
    for (authoring::ContentDifference &change :
         authoring::compareContents(element.before, element.after, {})) {
        changes << u"%1 = %2"_s.arg(change.field.replace(hl7, uR"(\1-\2)"_s),
                                    change.after.isEmpty() ? u"''"_s : change.after);
    }
    for (const MapChange &change : element.mapChanges)
        changes << u"%1 = %2"_s.arg(change.key, change.value.value_or(u"null"_s));
    return changes.isEmpty() ? u"(unchanged)"_s : changes.join(u", "_s);
}

QString caseOutputText(const CaseOutcome &outcome, const PreviewResult &run)
{
    switch (outcome.kind) {
    case CaseOutcome::Kind::Completed: return changesOfElement(run.elements[outcome.element]);
    case CaseOutcome::Kind::Accepted: return u"would accept"_s;
    case CaseOutcome::Kind::Rejected: return u"would reject"_s;
    case CaseOutcome::Kind::Failed: return u"would fail"_s;
    case CaseOutcome::Kind::NotChecked: return u"not checked"_s;
    case CaseOutcome::Kind::NotReached: return u"not reached"_s;
    }
    return {};
}

// What has kept a step from running is reported for the step that has caused it.
QString caseSeverity(const CaseOutcome &outcome)
{
    if (outcome.kind == CaseOutcome::Kind::Failed)
        return u"error"_s;
    if (outcome.kind >= CaseOutcome::Kind::NotChecked || !outcome.problem)
        return u"none"_s;
    return outcome.problem->isFailure() ? u"error"_s : u"warning"_s;
}

// Prints the cases of one file.
class CasePrinter
{
public:
    CasePrinter(const CommandLine &line, TestService &service, PreviewSetup setup, QString file)
        : m_line(line), m_service(service), m_setup(std::move(setup)), m_file(std::move(file))
    {
        m_setup.tracesValues = true;
    }

    Result<ExitCode> print(const RawMessage &sample)
    {
        ASSIGN_OR_RETURN(
            const std::vector<SampleOutcome> outcomes,
            m_service.runSamples({m_setup, {{SampleInput::Kind::Message, {}, sample}}}).result());
        const SampleOutcome &original = outcomes.front();
        if (original.problem) {
            printError(original.problem->sentence());
            return ExitCode::NotDeployed;
        }
        for (const SampleProblem &problem : original.verdict)
            printError(u"%1, unchanged: %2"_s.arg(m_file, problem.text));

        const std::vector<Message> &messages = original.run.outputs.front().messages;
        if (messages.empty())
            return failed(Error{ErrorCode::Invalid, u"%1 gives no message"_s.arg(m_file)});
        RETURN_IF_ERROR(printConnector(m_setup.channel.source, sample, messages.front()));
        for (const ConnectorConfig &destination : m_setup.channel.destinations)
            RETURN_IF_ERROR(printConnector(destination, sample, messages.front()));

        if (m_count == 0 && m_readsFields)
            return failed(Error{ErrorCode::Invalid, u"%1 has no fields to vary"_s.arg(m_file)});
        printError(u"Cases of %1: %2 of %3 would fail"_s.arg(m_file).arg(m_failing).arg(m_count));
        return ExitCode::Done;
    }

private:
    Result<void> printConnector(const ConnectorConfig &connector, const RawMessage &sample,
                                const Message &first)
    {
        const std::optional<authoring::CaseInput> input = authoring::caseInput(
            m_setup.channel, connector.metaDataId, {sample}, first);
        if (!input || !connector.enabled)
            return {};

        const PreviewSetup setup = input->skipsSource ? authoring::withoutSourceSteps(m_setup)
                                                      : m_setup;
        for (const VariedStep &step : variedStepsOf(m_setup.channel, connector)) {
            m_readsFields |= !step.subject.fields.empty();
            const std::vector<StepCase> cases = stepCases(step.subject, input->message.content);
            if (cases.empty())
                continue;
            SampleRequest request{setup};
            for (const StepCase &one : cases) {
                request.samples.push_back({SampleInput::Kind::Message, {}, input->message});
                request.samples.back().message.content = one.message;
            }
            ASSIGN_OR_RETURN(const std::vector<SampleOutcome> outcomes,
                             m_service.runSamples(request).result());
            for (const auto &[one, outcome] : std::views::zip(cases, outcomes))
                printCase(step.position, one, outcome, outcomes.front().verdict);
        }
        return {};
    }

    void printCase(const ScriptPosition &step, const StepCase &one, const SampleOutcome &run,
                   const SampleVerdict &ofSample)
    {
        const CaseOutcome outcome = caseOutcome(m_setup.channel, step, one.kind, run, ofSample);
        const QString severity = caseSeverity(outcome);
        const SampleProblem problem = outcome.problem.value_or(SampleProblem());
        const QString where = step.toString(m_setup.channel);
        const bool namesField = one.kind != StepCase::Kind::Sample && !one.isAboutSegment();
        const QString name = namesField ? u"%1: %2"_s.arg(one.field, one.label()) : one.label();
        const QString output = caseOutputText(outcome, run.run);
        ++m_count;
        m_failing += severity == u"error" ? 1 : 0;

        if (!printsText(m_line)) {
            printJsonLine(QJsonObject{{u"file"_s, m_file},
                                      {u"variation"_s, name},
                                      {u"where"_s, where},
                                      {u"in"_s, QJsonArray::fromStringList(one.values)},
                                      {u"out"_s, output},
                                      {u"severity"_s, severity},
                                      {u"code"_s, QString::fromUtf8(problem.code)},
                                      {u"problem"_s, problem.text}});
            return;
        }

        if (one.kind == StepCase::Kind::Sample)
            printText(escapedForTerminal(u"%1: %2"_s.arg(m_file, where)));
        QString text = u"  %1 [%2] → %3"_s.arg(name, one.values.join(u", "_s), output);
        if (outcome.problem)
            text += u"; %1: %2"_s.arg(severity == u"none" ? u"reason"_s : severity, problem.text);
        if (!problem.code.isEmpty())
            text += u" [%1]"_s.arg(QString::fromUtf8(problem.code));
        printText(escapedForTerminal(text));
    }

    const CommandLine &m_line;
    TestService &m_service;
    PreviewSetup m_setup;
    const QString m_file;
    int m_count = 0;
    int m_failing = 0;
    bool m_readsFields = false;
};

} // namespace

Result<ExitCode> printStepCases(const CommandLine &line, TestService &service,
                                const PreviewRequest &request)
{
    for (const auto &[file, input] : std::views::zip(line.files, request.inputs)) {
        ASSIGN_OR_RETURN(const ExitCode code,
                         CasePrinter(line, service, request.setup, file).print(input));
        if (code != ExitCode::Done)
            return code;
    }
    return ExitCode::Done;
}

} // namespace millrace::commands
