// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/authoring/samples/hl7_variations.h"
#include "engine/model/testing/sample_run.h"

#include <QSet>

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

/// Follows the variations of one sample, and tells which have a problem that is new. Reentrant.
class VariationAggregator
{
public:
    /// `original` is the verdict on the sample itself.
    explicit VariationAggregator(const SampleVerdict &original = {}, DiagnosticLevels levels = {});

    /// Counts a variation, and returns its problems whose cause has not occurred yet.
    SampleVerdict add(const Hl7Variation &variation, const SampleVerdict &verdict);
    /// Returns text such as "12 of 14 ran without a new problem".
    QString summary() const;

private:
    DiagnosticLevels m_levels;
    QSet<QString> m_original;
    QSet<QString> m_reported;
    int m_count = 0;
    int m_fine = 0;
    int m_unchecked = 0;
    bool m_skipsDestination = false;
};

} // namespace millrace::authoring
