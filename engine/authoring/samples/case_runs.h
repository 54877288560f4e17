// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Says how the cases of a step are run, and what the step has made of each. The functions are
/// thread-safe, run nothing and cannot fail.

#include "engine/authoring/samples/step_cases.h"
#include "engine/model/testing/sample_run.h"

namespace millrace::authoring {

/// The message from which the cases of a connector are made. A plain value.
struct CaseInput
{
    RawMessage message;
    /// Whether it is what a destination gets, because the source converts the sample.
    bool skipsSource = false;
};

/// Returns the input for the steps of `connector`, given a `sample` and the `first` message that
/// has come of it. Of a batch, that is only this message. Returns nothing if the source gives the
/// connector no content.
std::optional<CaseInput> caseInput(const ChannelConfig &channel, MetaDataId connector,
                                   CaseInput sample, const Message &first);

/// Returns `setup` with a source that hands its input to the destinations unchanged.
PreviewSetup withoutSourceSteps(PreviewSetup setup);

/// What a rule or step has made of a case. A plain value.
struct CaseOutcome
{
    enum class Kind {
        Completed,
        Accepted,
        Rejected,
        Failed,
        NotChecked, ///< It has ended at a call that a preview does not make.
        NotReached,
    };

    Kind kind = Kind::NotReached;
    size_t element = 0; ///< In PreviewResult::elements, unless the step was not reached.
    /// Why it has failed or did not run. Otherwise, the worst problem of the message that the
    /// unchanged sample does not have, unless that is the failure of another step.
    std::optional<SampleProblem> problem = {};
};

/// Judges the top-level rule or step at `step`. `outcome` is that of a case of this `kind`, with
/// PreviewSetup::tracesValues, and `ofSample` is the verdict on the unchanged sample.
CaseOutcome caseOutcome(const ChannelConfig &channel, const ScriptPosition &step,
                        StepCase::Kind kind, const SampleOutcome &outcome,
                        const SampleVerdict &ofSample);

/// Returns the warnings with which rows of `connector` have kept `message` from a destination. Such
/// a row does not throw. The first argument of each is the target of its row.
Diagnostics failuresOfRows(const Message &message, MetaDataId connector);

/// Returns whether both are in the same top-level rule or step.
bool isSameStep(const ScriptPosition &first, const ScriptPosition &second);

} // namespace millrace::authoring
