// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/common/core/navigation_target.h"

namespace millrace::ui {

/// Returns the target that shows the revisions of `subject`, for a channel in its own tab.
/// Thread-safe.
inline NavigationTarget targetForHistory(const HistorySubject &subject,
                                         HistoryComparison comparison = HistoryComparison::Previous)
{
    const bool isChannel = subject.kind == HistorySubject::Kind::Channel;
    return {PageId::History, isChannel ? subject.id : QString(), HistoryPlace{subject, comparison}};
}

} // namespace millrace::ui
