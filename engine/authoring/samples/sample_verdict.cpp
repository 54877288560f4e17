// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/authoring/samples/sample_verdict.h"

#include "engine/authoring/fhir_output.h"
#include "engine/authoring/samples/hl7_problems.h"
#include "engine/datatype/output_check.h"
#include "engine/model/config/hidden_steps.h"
#include "engine/model/errors/error_cause.h"

#include <QCoreApplication>
#include <QRegularExpression>

namespace millrace::authoring {

namespace {

struct SampleVerdicts
{
    Q_DECLARE_TR_FUNCTIONS(millrace::authoring::SampleVerdicts)
};

bool isInDeployScript(const ScriptPosition &position)
{
    return position.location.context == CodeContext::Deploy
        || position.location.context == CodeContext::GlobalDeploy;
}

// Returns the index of the destination at which a script runs, or one before or after all of them.
qsizetype turnOfScript(const ChannelConfig &channel, const ScriptPosition &position)
{
    const CodeContext context = position.location.context;
    if (context == CodeContext::Postprocessor || context == CodeContext::GlobalPostprocessor)
        return std::ssize(channel.destinations);
    if (position.connector == sourceMetaDataId)
        return -1;
    return std::ranges::find(channel.destinations, position.connector, &ConnectorConfig::metaDataId)
        - channel.destinations.begin();
}

// Returns the blocked calls that can have changed the result, the earliest first. One in a deploy
// script matters only if another script has missed what that one would have put into a global map.
std::vector<BlockedCall> decisiveCalls(const ChannelConfig &channel, const PreviewResult &result)
{
    std::vector<BlockedCall> calls = result.blocked;
    std::erase_if(calls, [&result](const BlockedCall &call) {
        if (call.reason == BlockedCall::Reason::UncopiedObject)
            return false;
        return call.reason == BlockedCall::Reason::Assumed
            || (isInDeployScript(call.position) && result.missingKeys.empty());
    });
    std::ranges::stable_sort(calls, {}, [&channel](const BlockedCall &call) {
        return turnOfScript(channel, call.position);
    });
    return calls;
}

bool mayFollowFromCall(const ChannelConfig &channel, const SampleProblem &problem,
                       const BlockedCall &call)
{
    const qsizetype own = turnOfScript(channel, problem.position);
    const qsizetype cause = turnOfScript(channel, call.position);
    if (own < cause)
        return false;
    if (call.reason != BlockedCall::Reason::NoReply || own == std::ssize(channel.destinations))
        return true;

    // A reply cannot change what its destination has sent, and reaches only the rest of its chain.
    if (own == cause)
        return problem.kind == SampleProblem::Kind::Error;
    const auto first = channel.destinations.begin();
    return std::ranges::all_of(first + cause + 1, first + own + 1,
                               &ConnectorConfig::waitForPrevious);
}

// A script may catch the exception of a blocked call, and then fail for another reason.
bool isErrorOfCall(const SampleProblem &error, const BlockedCall &call)
{
    constexpr qsizetype quotedLength = 30; // The reason of an error is shortened.
    if (call.position.connector != error.position.connector || isInDeployScript(call.position))
        return false;
    if (call.reason == BlockedCall::Reason::NoReply)
        return true;
    return error.position.location.line == 0 || error.text.contains(u"SecurityException")
        || error.text.contains(call.target.left(quotedLength));
}

bool hasStepCalled(const PropertyTree &element, const QByteArray &name)
{
    return element.value("name") == name
        || std::ranges::any_of(element.children, [&name](const PropertyTree &child) {
               return hasStepCalled(child, name);
           });
}

SampleProblem problemOfDiagnostic(SampleProblem::Kind kind, MetaDataId connector, Diagnostic found)
{
    found.origin = Diagnostic::Origin::Other; // The position says that.
    return {kind, {connector}, found.text(), found.text(), found.code};
}

// A stored warning has no location, but that of a table's row names the row's target.
SampleProblem problemOfWarning(const ConnectorConfig &connector, const Diagnostic &warning)
{
    SampleProblem problem = problemOfDiagnostic(SampleProblem::Kind::Warning, connector.metaDataId,
                                                warning);
    if (warning.variant != "row")
        return problem;

    const QByteArray name = "Set " + warning.arguments.value(0).toUtf8();
    const std::vector<ScriptElement> &steps = connector.transformer.steps;
    const auto step = std::ranges::find_if(
        steps, [&name](const ScriptElement &one) { return hasStepCalled(one.properties, name); });
    if (step != steps.end()) {
        problem.position.location = {
            connector.isSource() ? CodeContext::SourceFilterTransformer
                                 : CodeContext::DestinationFilterTransformer,
            SourceLocation::Kind::Step, listedIndex(steps, size_t(step - steps.begin()))};
    }
    return problem;
}

void judgeConnector(SampleVerdict &verdict, const PreviewResult &result,
                    const ConnectorConfig &connector, const ConnectorMessage &message)
{
    using Kind = SampleProblem::Kind;
    static const QRegularExpression index(uR"(\[\d+\])"_s);
    const MetaDataId id = message.metaDataId;
    for (const auto &[kind, text] :
         {std::pair(ErrorKind::Processing, message.processingError),
          std::pair(ErrorKind::Response, message.responseError),
          std::pair(ErrorKind::Postprocessor, message.postprocessorError)}) {
        const SourceLocation location = message.errorLocations.value(kind);
        if (!text.isEmpty())
            verdict.push_back({Kind::Error,
                               {id, location},
                               errorReason(text),
                               errorCause(errorSignature(ParsedError::of(text), location), id)});
    }
    if (message.status == MessageStatus::Error && message.errorCode() == 0)
        verdict.push_back({Kind::Error, {id}, SampleVerdicts::tr("The status is ERROR")});

    if (message.status == MessageStatus::Filtered) {
        const SourceLocation rule = message.filteredBy.empty() ? SourceLocation()
                                                               : message.filteredBy.front();
        verdict.push_back({Kind::Filtered, {id, rule}, SampleVerdicts::tr("Filtered")});
        return;
    }

    for (const fhir::Problem &problem :
         checkFhirOutput(connector, message).value_or(std::vector<fhir::Problem>()))
        verdict.push_back(
            {Kind::InvalidFhir, {id}, problem.sentence(), QString(problem.path).remove(index)});
    for (const Diagnostic &warning : message.warnings)
        verdict.push_back(problemOfWarning(connector, warning));
    for (const Diagnostic &found : outputProblemsIn(result, connector, message))
        verdict.push_back(problemOfDiagnostic(Kind::DoubtfulOutput, id, found));
}

QString causeKey(const SampleProblem &problem)
{
    // Each destination sends the invalid resource that the source has built.
    const int connector = problem.kind == SampleProblem::Kind::InvalidFhir
        ? 0
        : problem.position.connector;
    return u"%1/%2/"_s.arg(int(problem.kind)).arg(connector) + problem.cause;
}

} // namespace

Diagnostics outputProblemsIn(const PreviewResult &result, const ConnectorConfig &connector,
                             const ConnectorMessage &message)
{
    Diagnostics problems = hl7OutputProblems(connector.transformer, message);
    const OutputCheck check{[&result] {
        OutputSources sources;
        for (const ConnectorMessage &part :
             result.outputs.front().messages.front().connectorMessages)
            sources.received << part.raw.value_or(Content()).data
                             << part.encoded.value_or(Content()).data;
        return sources;
    }};

    // The calls of a batch do not say which message they belong to.
    const bool isSingle = result.outputs.size() == 1 && result.outputs.front().messages.size() == 1;
    for (const ListedCall &call : result.calls) {
        if (isSingle && message.messageId > 0 && call.isWrite
            && call.position.connector == message.metaDataId)
            problems << check.checkValues(call.content) << check.checkValues(call.name.toUtf8());
    }

    problems.removeIf([&result](const Diagnostic &each) {
        return result.levels.levelOf(each) == DiagnosticLevel::Off;
    });
    return problems;
}

SampleVerdict sampleVerdict(const ChannelConfig &channel, const PreviewResult &result)
{
    using Kind = SampleProblem::Kind;
    if (!result.problems.empty()) {
        const ChannelProblem &first = result.problems.front();
        return {{result.blocked.empty() ? Kind::Error : Kind::Blocked, {}, first.sentence()}};
    }

    SampleVerdict verdict;
    const bool isDeployBlocked = std::ranges::any_of(result.blocked, isInDeployScript,
                                                     &BlockedCall::position);
    for (const PreviewScriptError &error : result.errors) {
        if (isInDeployScript(error.position) && !isDeployBlocked)
            verdict.push_back(
                {Kind::Error, error.position, error.text, error.position.location.toStored()});
    }
    for (const PreviewOutput &output : result.outputs) {
        if (!output.error.isEmpty())
            verdict.push_back({Kind::Error,
                               {},
                               errorReason(output.error),
                               errorSignature(ParsedError::of(output.error))});
        for (const Message &message : output.messages) {
            for (const ConnectorMessage &part : message.connectorMessages) {
                if (const ConnectorConfig *connector = channel.connector(part.metaDataId))
                    judgeConnector(verdict, result, *connector, part);
            }
        }
    }

    std::ranges::stable_sort(verdict, {}, &SampleProblem::kind);
    const std::vector<BlockedCall> calls = decisiveCalls(channel, result);
    if (calls.empty())
        return verdict;

    SampleVerdict certain;
    SampleVerdict uncertain{{Kind::Blocked, calls.front().position, calls.front().sentence()}};
    if (calls.front().reason == BlockedCall::Reason::NoReply)
        uncertain.front().code = "no-reply";
    if (calls.front().reason == BlockedCall::Reason::UncopiedObject)
        uncertain.front().code = "uncopied-object";
    const bool hasEndedEarly = std::ranges::any_of(calls, &BlockedCall::hasThrown);
    for (const SampleProblem &problem : verdict) {
        const bool isOfCall = std::ranges::any_of(result.blocked,
                                                  std::bind_front(isErrorOfCall, problem));
        const bool mayFollow = std::ranges::any_of(calls, [&](const BlockedCall &call) {
            return mayFollowFromCall(channel, problem, call);
        });
        // A variable that a response transformer would have set is missing for that reason alone.
        const bool isWorthListing = problem.kind == Kind::Error
            ? !isOfCall
            : !hasEndedEarly && problem.code != "unset-variable";
        if (problem.kind == Kind::Filtered)
            continue;
        if (!mayFollow)
            certain.push_back(problem);
        else if (isWorthListing)
            uncertain.push_back(problem);
    }
    certain.insert(certain.end(), uncertain.begin(), uncertain.end());
    return certain;
}

std::optional<SampleProblem> newFailure(const SampleVerdict &before, const SampleVerdict &after)
{
    using Kind = SampleProblem::Kind;
    // An old error behind a blocked call may occur only in previews, so it excuses no certain one.
    auto comparedEnd = std::ranges::find(before, Kind::Blocked, &SampleProblem::kind);
    for (const SampleProblem &problem : after) {
        // The errors behind a blocked call count only if that call is not new.
        const auto isSameCall = [&problem](const SampleProblem &old) {
            return old.kind == Kind::Blocked
                && old.position.connector == problem.position.connector;
        };
        if (problem.kind == Kind::Blocked && std::ranges::none_of(before, isSameCall))
            break;
        if (problem.kind == Kind::Blocked)
            comparedEnd = before.end();

        // An error of the source has kept the message from the destinations.
        const auto covers = [&problem](const SampleProblem &old) {
            if (!old.isFailure()
                || isInDeployScript(old.position) != isInDeployScript(problem.position))
                return false;
            const bool isOfSource = old.position.connector == sourceMetaDataId;
            return problem.kind == Kind::Difference
                || (old.kind <= problem.kind
                    && (isOfSource || old.position.connector == problem.position.connector));
        };
        if (problem.isFailure() && std::none_of(before.begin(), comparedEnd, covers))
            return problem;
    }
    return std::nullopt;
}

SampleVerdict testVerdict(const TestOutcome &outcome, SampleVerdict verdict)
{
    using Kind = SampleProblem::Kind;
    if (outcome.passed()) {
        std::erase_if(verdict, [](const SampleProblem &problem) { return !problem.isWarning(); });
        return verdict;
    }
    if (!outcome.obstacle.text.isEmpty()) {
        const Kind kind = outcome.obstacle.blocked ? Kind::Blocked : Kind::Difference;
        const bool isExplained = !verdict.empty()
            && (verdict.front().isFailure() || verdict.front().kind == kind);
        if (isExplained)
            return verdict;
        return {{kind, {}, outcome.obstacle.text}};
    }

    // An error that the test does not expect explains the differences better than they do.
    for (const SampleProblem &problem : verdict) {
        const MetaDataId id = problem.position.connector;
        const QString part = (id == sourceMetaDataId ? u"source"_s : u"d%1"_s.arg(id))
            + (problem.kind == Kind::Error ? u"/status"_s : u"/fhir"_s);
        const auto isAboutIt = [&part](const TestDifference &one) {
            return !one.isIgnored && one.part.endsWith(part);
        };
        if (problem.isFailure() && std::ranges::any_of(outcome.differences, isAboutIt))
            return {problem};
    }
    const auto first = std::ranges::find(outcome.differences, false, &TestDifference::isIgnored);
    const QString text = first->field.isEmpty()
        ? SampleVerdicts::tr("The result is not as expected")
        : SampleVerdicts::tr("%1 is not as expected").arg(first->field);
    return {{Kind::Difference, {}, text}};
}

SampleVerdict newProblems(const SampleVerdict &original, const SampleVerdict &verdict)
{
    SampleVerdict found;
    for (const SampleProblem &problem : verdict) {
        if (problem.kind == SampleProblem::Kind::Blocked)
            break;
        if (!std::ranges::contains(original, causeKey(problem), causeKey))
            found.push_back(problem);
    }
    return found;
}

} // namespace millrace::authoring
