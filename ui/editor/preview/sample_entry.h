// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/authoring/samples/sample_verdict.h"
#include "engine/model/testing/kept_sample.h"
#include "ui/editor/preview/preview_input.h"

#include <QCoreApplication>

namespace millrace::ui {

class PatientMask;

/// What a channel made of a sample, ready to be shown.
struct SampleResult : SampleOutcome
{
    std::shared_ptr<const PatientMask> mask = {}; ///< Replaces `quoted`. May be null.
    bool isUnanswered =
        false; ///< The engine gave no result, for example because it is unreachable.

    /// Returns the new failure, or else the most serious problem, or else null.
    const SampleProblem *mainProblem() const;
    /// Returns the filter that now keeps the sample from a destination, or null.
    const SampleProblem *newFilter() const;
    /// Returns whether a deployment asks about it. The user has accepted what a passing test does.
    bool isHarmful() const
    {
        return newFailure || (effect.isHarmful() && !(test && test->passed()));
    }
    bool fails() const
    {
        return (mainProblem() && mainProblem()->isFailure())
            || (isHarmful() && effect.countOf(MessageEffect::Kind::Failing) > 0);
    }
    /// Returns whether it is a test that has run, and merely expects something else.
    bool expectsOther() const
    {
        return test && test->obstacle.text.isEmpty() && mainProblem()
            && mainProblem()->kind == SampleProblem::Kind::Difference;
    }
    bool warns() const { return !verdict.empty() && verdict.front().isWarning(); }
    bool isUnchecked() const
    {
        return !verdict.empty() && verdict.front().kind == SampleProblem::Kind::Blocked;
    }
};

/// One of the samples of a channel. UI thread only.
struct SampleEntry
{
    Q_DECLARE_TR_FUNCTIONS(millrace::ui::SampleEntry)

public:
    PreviewSample sample;
    std::optional<KeptSample> kept = {}; ///< Set if the workspace keeps it.
    bool isTemporary = false; ///< It is listed only while it is the shown one.
    QString loadError = {}; ///< If set, `sample` cannot be used.
    std::optional<SampleResult> result = {};
    bool isCurrent = false; ///< Whether `result` is that of the channel as it is now.

    bool isRemovable() const { return !isTemporary && (kept || !sample.file.isEmpty()); }
    /// Returns text such as "A08, PID-3 repeats, like 37 others". Mask applies.
    QString name(const ChannelConfig &channel) const;
    /// Returns text such as "File" or "Message 9,044".
    QString origin() const;
    /// Returns what the edit changes, and the most serious problem with its place. Mask applies.
    QString resultText(const ChannelConfig &channel) const;
};

} // namespace millrace::ui
