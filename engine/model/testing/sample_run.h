// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// The input and output of TestService::runSamples(). All types are plain values.

#include "engine/model/testing/channel_test.h"

namespace millrace {

/// Something that went wrong with a sample, or that ended it.
struct SampleProblem
{
    /// The most serious comes first.
    enum class Kind {
        Error,
        Difference, ///< A test has other results than it expects.
        InvalidFhir,
        Warning,
        DoubtfulOutput, ///< See authoring::outputProblemsIn().
        Blocked, ///< The preview could not make a call, so the result says little.
        Filtered,
    };
    Kind kind = Kind::Error;
    ScriptPosition position = {}; ///< Its context is None if only the connector is known.
    QString text = {}; ///< One line, which may quote the message.
    QString cause = {}; ///< The same for problems of one kind and connector that have one remedy.
    QByteArray code = {}; ///< Of a warning or of doubtful output; "no-reply"; "uncopied-object".

    bool isFailure() const { return kind <= Kind::InvalidFhir; }
    bool isWarning() const { return kind == Kind::Warning || kind == Kind::DoubtfulOutput; }
};

/// The problems of one run, the most serious first. There are none if the sample simply ran.
using SampleVerdict = std::vector<SampleProblem>;

/// A sample with its surroundings.
struct SampleInput
{
    enum class Kind {
        Deployment, ///< Only compiles the channel and runs its deploy scripts.
        Message,
        Test, ///< The input of `test`, which must give the saved result.
    };
    Kind kind = Kind::Deployment;
    /// Required for a Test. A Message takes its replies, calls, clock and global maps.
    std::optional<ChannelTest> test = {};
    RawMessage message = {};
    std::map<MetaDataId, SimulatedReply> replies = {}; ///< Where the setup has none.
};

/// Samples, and the versions of a channel that they run through.
struct SampleRequest
{
    /// A request and its outcomes are in memory at once, so divide more content than this.
    static constexpr qsizetype advisedBytes = 1 << 20;

    PreviewSetup setup;
    std::vector<SampleInput> samples = {};
    /// The version to compare with. Only its channel and shared code are used. It is ignored if
    /// `setup` has side effects, which must not happen twice.
    std::optional<PreviewSetup> baseline = {};
};

/// What a channel made of a sample.
struct SampleOutcome
{
    SampleVerdict verdict = {};
    std::optional<SampleProblem> newFailure = {}; ///< The first that the baseline does not have.
    EditEffect effect = {}; ///< Empty without a baseline.
    std::optional<TestOutcome> test = {}; ///< Set for a Test.
    std::optional<ChannelProblem> problem = {}; ///< What kept the channel from running.
    Message quoted = {}; ///< The contents that `verdict` may quote, for masking it.
    DiagnosticLevels levels = {};
    PreviewResult run = {}; ///< Of this sample alone. Empty without PreviewSetup::tracesValues.
};

} // namespace millrace
