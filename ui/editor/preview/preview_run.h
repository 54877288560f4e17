// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/datatype/fhir/validator.h"
#include "engine/model/testing/preview.h"
#include "ui/common/viewer/patient_mask.h"
#include "ui/common/viewer/stage_content.h"
#include "ui/editor/preview/content_changes.h"

namespace millrace::ui {

/// The result of a preview together with what the views derive from it. Immutable, and usable from
/// any thread.
struct PreviewRun
{
    ChannelConfig channel; ///< As it ran.
    PreviewResult result;
    /// What each of PreviewResult::elements changed in the message.
    std::vector<std::vector<ContentChange>> changes = {};
    /// PreviewResult::errors, followed by the other frames of their stack traces.
    std::vector<PreviewScriptError> errorFrames = {};
    /// Has an entry for each connector whose output is marked as FHIR.
    std::map<MetaDataId, std::vector<fhir::Problem>> fhirProblems = {};
    std::map<MetaDataId, QStringList> outputProblems = {}; ///< See authoring::outputProblemsIn().
    std::shared_ptr<const PatientMask> mask = {};
    /// Set if a call, a reply or a skipped write was missed before anything else went wrong.
    std::optional<BlockedCall> gap = {};

    /// Derives the other members. This takes time in proportion to the size of the messages.
    static PreviewRun of(const PreviewRequest &request, PreviewResult result);
    /// Returns the messages that the sample gave. There are none while the debugger is paused.
    const std::vector<Message> &messages() const;
    /// See PreviewOutput::scriptsNotRun.
    std::vector<ScriptPosition> scriptsNotRun() const;
    /// Like stageContent() for one of messages(), with a reason that says what would happen.
    StageContent stage(const Message &message, StageKey key) const;
};

/// Returns an entry for each line of the user's code that is involved in an error of `message`.
/// Thread-safe.
std::vector<PreviewScriptError> errorFramesOf(const Message &message);

} // namespace millrace::ui
