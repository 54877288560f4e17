// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/testing/sample_run.h"

namespace millrace::authoring {

/// Judges the preview of `channel` on one sample, or on none. Of what may follow from a blocked
/// call, only errors other than its own exception are listed, behind that call. Thread-safe.
SampleVerdict sampleVerdict(const ChannelConfig &channel, const PreviewResult &result);

/// Returns the first failure of a sample `after` an edit at a connector where it did not fail
/// `before`, or failed less seriously. Thread-safe.
std::optional<SampleProblem> newFailure(const SampleVerdict &before, const SampleVerdict &after);

/// Judges a test, given the `verdict` on its input. Errors that the test expects are no problem.
/// Thread-safe.
SampleVerdict testVerdict(const TestOutcome &outcome, SampleVerdict verdict);

/// Returns what only a preview finds in `message`, which is part of `result`: HL7 that does not
/// conform, and damage in what its scripts would have written. Thread-safe.
Diagnostics outputProblemsIn(const PreviewResult &result, const ConnectorConfig &connector,
                             const ConnectorMessage &message);

/// Returns the failures and warnings of `verdict` whose cause `original` lacks, up to a blocked
/// call, and where the message is filtered only now. Thread-safe.
SampleVerdict newProblems(const SampleVerdict &original, const SampleVerdict &verdict);

} // namespace millrace::authoring
