// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/editor/preview/preview_run.h"

#include "engine/authoring/fhir_output.h"
#include "engine/authoring/samples/sample_verdict.h"
#include "engine/authoring/sent_request.h"
#include "engine/model/errors/stack_frames.h"
#include "engine/model/monitoring/event.h"
#include "ui/common/core/message_text.h"

#include <QCoreApplication>

namespace millrace::ui {

namespace {

struct PreviewRunTr
{
    Q_DECLARE_TR_FUNCTIONS(millrace::ui::PreviewPane)
};

bool isErrorOfRefusal(const PreviewScriptError &error)
{
    return error.text.contains(u"java.lang.SecurityException");
}

// A script that had no reply, or whose call was blocked, has not failed; it has not been tried.
void excuseGaps(PreviewRun &run)
{
    PreviewResult &result = run.result;
    if (result.blocked.empty())
        return;

    const SampleVerdict verdict = authoring::sampleVerdict(run.channel, result);
    const auto first = std::ranges::find(verdict, false, &SampleProblem::isWarning);
    const auto gap = std::ranges::find_if(result.blocked, [&](const BlockedCall &call) {
        const bool isRefusal = call.hasThrown()
            && std::ranges::any_of(result.errors, isErrorOfRefusal);
        return (isRefusal || !call.needsPermission()) && first != verdict.end()
            && first->position == call.position;
    });
    if (gap != result.blocked.end())
        run.gap = *gap;
    if (run.gap && run.gap->hasThrown()) {
        std::erase_if(result.errors, isErrorOfRefusal);
        std::erase_if(run.errorFrames, isErrorOfRefusal);
    }

    const auto isExcused = [&result](const PreviewScriptError &error) {
        return result.isCausedByMissingReply(error.position);
    };
    for (const PreviewScriptError &error : result.errors) {
        if (isExcused(error))
            result.log.push_back({LogLevel::Info, error.text, error.position});
    }
    std::erase_if(result.errors, isExcused);
    std::erase_if(run.errorFrames, isExcused);
}

} // namespace

PreviewRun PreviewRun::of(const PreviewRequest &request, PreviewResult result)
{
    PreviewRun run{request.setup.channel, std::move(result)};
    run.channel.storageMode = StorageMode::Development;
    run.channel.removeContentOnCompletion = false;
    std::erase_if(run.result.elements, [&run](const ElementOutcome &element) {
        return element.verdict == ElementOutcome::Verdict::Failed
            && run.result.isCausedByMissingReply(element.position);
    });
    for (const ElementOutcome &element : run.result.elements) {
        run.changes.push_back(element.before == element.after
                                  ? std::vector<ContentChange>()
                                  : contentChanges(preparedContent({element.before, {}}),
                                                   preparedContent({element.after, {}})));
    }

    run.errorFrames = run.result.errors;
    Message all; // The input comes first, because a paused run has no messages.
    all.connectorMessages.emplace_back().raw = Content{request.inputs.front().content, {}};
    for (const Message &message : run.messages()) {
        std::ranges::copy(errorFramesOf(message), std::back_inserter(run.errorFrames));
        std::ranges::copy(message.connectorMessages, std::back_inserter(all.connectorMessages));
    }

    for (const ConnectorMessage &message : all.connectorMessages) {
        const ConnectorConfig *connector = run.channel.connector(message.metaDataId);
        if (const auto found = connector ? authoring::checkFhirOutput(*connector, message)
                                         : std::nullopt)
            std::ranges::copy(*found, std::back_inserter(run.fhirProblems[message.metaDataId]));
        if (connector) {
            QStringList &problems = run.outputProblems[message.metaDataId];
            problems += textsOf(authoring::outputProblemsIn(run.result, *connector, message));
            // A simulated destination is SENT even if no request can be made of its settings.
            if (!message.isSource() && message.sent
                && !authoring::sentRequest(message).error.isEmpty())
                problems += QCoreApplication::translate("millrace::ui::PreviewPane",
                                                        "D%1 cannot send with these settings.")
                                .arg(message.metaDataId);
            problems.removeDuplicates();
        }
    }

    excuseGaps(run);
    run.mask = std::make_shared<const PatientMask>(all);
    return run;
}

const std::vector<Message> &PreviewRun::messages() const
{
    static const std::vector<Message> none;
    return result.outputs.empty() ? none : result.outputs.front().messages;
}

std::vector<ScriptPosition> PreviewRun::scriptsNotRun() const
{
    return result.outputs.empty() ? std::vector<ScriptPosition>()
                                  : result.outputs.front().scriptsNotRun;
}

StageContent PreviewRun::stage(const Message &message, StageKey key) const
{
    StageContent stage = stageContent(message, channel, key);
    if (stage.content || !stage.quotedError.isEmpty())
        return stage;

    const ConnectorMessage *own = findConnector(message, key.connector);
    if (!stage.filteredBy.empty())
        stage.reason =
            PreviewRunTr::tr("Would be filtered by %1.").arg(rulesText(stage.filteredBy));
    else if (!own)
        stage.reason = PreviewRunTr::tr("The message would not reach this destination.");
    else if (own->status == MessageStatus::Filtered)
        stage.reason = PreviewRunTr::tr("The message would be filtered.");
    else if (own->status == MessageStatus::Queued)
        stage.reason = PreviewRunTr::tr("The message would wait in the queue.");
    return stage;
}

std::vector<PreviewScriptError> errorFramesOf(const Message &message)
{
    std::vector<PreviewScriptError> errors;
    for (const ConnectorMessage &connector : message.connectorMessages) {
        for (const auto &[kind, text] :
             {std::pair(ErrorKind::Processing, connector.processingError),
              std::pair(ErrorKind::Response, connector.responseError),
              std::pair(ErrorKind::Postprocessor, connector.postprocessorError)}) {
            if (!connector.errorLocations.contains(kind))
                continue;
            const SourceLocation innermost = connector.errorLocations.value(kind);
            const QString line = errorMessageLine(text);
            errors.push_back({line, {connector.metaDataId, innermost}});
            for (const StackFrame &frame : stackFrames(text, innermost.context))
                errors.push_back({line, {connector.metaDataId, frame.location}});
        }
    }
    return errors;
}

} // namespace millrace::ui
