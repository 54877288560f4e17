// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Decides when the conditions of alerts begin and end. See docs/reference/alerts_and_events.md.
/// The functions use only their arguments and the local time zone, and cannot fail.

#include "engine/model/rules/attention_rules.h"

namespace millrace {

/// The conditions that AlertConditions has limits for. The values are stored.
enum class AlertCondition { Backlog, Failing, Silence, Attention };

/// Returns whether `alert` is enabled and selects the place of `item`. Like their errors, the
/// stores outside channels are selected by the alerts that include new destinations.
bool isWatchedBy(const AttentionItem &item, const Alert &alert);
/// Returns whether `alert` watches `item`, and has a limit for `condition` that it exceeds. For
/// Attention, `item` must be one that needingAttention() has returned.
bool exceedsLimit(const AttentionItem &item, const Alert &alert, AlertCondition condition,
                  Timestamp now);

/// A condition that has fired an alert and not ended yet. It has no patient data.
struct ActiveCondition
{
    QString alertId;
    AlertCondition condition = AlertCondition::Backlog;
    /// The incident as it was then. Only its kind, place, names and start are set.
    AttentionItem item = {};

    bool operator==(const ActiveCondition &) const = default;
};

/// Says that a condition has begun or ended.
struct ConditionNotice
{
    QString alertId;
    AttentionItem item;
    QString type; ///< Such as "NOT_RUNNING" or "NOT_RUNNING_ENDED".
    QString text; ///< One sentence that names the place and quotes no message.
};

/// Returns what to send for `incidents`, the result of findIncidents(), and updates `active`. A
/// condition whose alert or channel is gone is dropped without a notice.
std::vector<ConditionNotice> updateConditions(const std::vector<AttentionItem> &incidents,
                                              const Observation &seen,
                                              std::vector<ActiveCondition> &active);

} // namespace millrace
