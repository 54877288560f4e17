// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/queries/message_jobs.h"
#include "ui/common/theme/tokens.h"
#include "ui/messages/job_scope.h"

class QLabel;

namespace millrace::ui {

/// The facts about one way. The form shows `notable` beside the way, and folds `details` away.
struct WayFacts
{
    QStringList notable = {};
    QStringList details = {};

    QStringList all() const { return notable + details; }
};

/// Says what `plans` would send where, and what they leave out. `way` is that of the repairs.
QString reprocessPlanText(const std::vector<ReprocessPlan> &plans, ReprocessWay way,
                          const JobScope &scope);
/// Says what is risky about `plans`, or returns an empty string.
QString reprocessPlanWarning(const std::vector<ReprocessPlan> &plans);
/// Returns a sentence for each fact that prevents or speaks against sending the stored content.
WayFacts storedContentFacts(const std::vector<ReprocessPlan> &plans);
/// Returns a sentence for each recorded fact that speaks against running the scripts again.
WayFacts scriptFacts(const std::vector<ReprocessPlan> &plans, const JobScope &scope);
/// Returns whether the previews of `plans` have content that can be compared.
bool hasPreviewExamples(const std::vector<ReprocessPlan> &plans);
/// Sums up the previews of `plans`, or returns an empty string if they have none. Hides the values
/// while Mask is on.
QString previewText(const std::vector<ReprocessPlan> &plans, const JobScope &scope);
/// Says for each message that is possibly replaced what may have replaced it.
QStringList replacementFacts(const std::vector<ReprocessPlan> &plans, const JobScope &scope);
/// Returns a new label for such texts. It wraps them, and never takes a name in them for markup.
QLabel *createPlanLabel(const QString &objectName, Token color);

} // namespace millrace::ui
