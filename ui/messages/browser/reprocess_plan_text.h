// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/message_jobs.h"
#include "ui/messages/browser/job_scope.h"
#include "ui/theme/tokens.h"

class QLabel;

namespace millrace::ui {

/// Says what `plans` would send where, and what they leave out.
QString reprocessPlanText(const std::vector<ReprocessPlan> &plans, const JobScope &scope);
/// Says what is risky about `plans`, or returns an empty string.
QString reprocessPlanWarning(const std::vector<ReprocessPlan> &plans);
/// Returns a sentence for each fact that prevents or speaks against sending the stored content.
QStringList storedContentFacts(const std::vector<ReprocessPlan> &plans);
/// Returns a sentence for each recorded fact that speaks against running the scripts again.
QStringList scriptFacts(const std::vector<ReprocessPlan> &plans, const JobScope &scope);
/// Says for each message that is possibly replaced what may have replaced it.
QStringList replacementFacts(const std::vector<ReprocessPlan> &plans, const JobScope &scope);
/// Returns a new label for such texts. It wraps them, and never takes a name in them for markup.
QLabel *createPlanLabel(const QString &objectName, Token color);

} // namespace millrace::ui
