// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/messages/pending_selection.h"

#include <algorithm>
#include <utility>

namespace millrace::ui {

void PendingSelection::searchStarted(MessageId shown)
{
    m_wantsFirstMatch = true;
    m_kept = 0;
    m_shownBeforeSearch = shown;
}

void PendingSelection::keep(MessageId id, int row)
{
    m_kept = id;
    m_keptRow = std::max(0, row);
}

void PendingSelection::currentChanged()
{
    m_followed = m_kept = 0;
    m_wantsFirstMatch = false;
}

void PendingSelection::channelChanged()
{
    m_shownBeforeSearch = m_followed = m_kept = 0;
}

PendingSelection::Step PendingSelection::takeStep(const List &list)
{
    if (list.rowOf(m_followed) >= 0)
        m_requested = std::exchange(m_followed, 0);
    if (m_requested)
        return takeRequested(list);
    if (m_kept && !list.isLoading)
        return takeKept(list);
    if (m_wantsFirstMatch && list.rowCount > 0)
        return takeFirstMatch(list);
    return {};
}

PendingSelection::Step PendingSelection::takeRequested(const List &list)
{
    const int row = list.rowOf(m_requested);
    if (row < 0 && list.isLoading)
        return {};

    // The message is shown even without a row, so the next refresh must not select another.
    m_wantsFirstMatch = false;
    const MessageId id = std::exchange(m_requested, 0);
    if (row < 0)
        return {.action = Step::Action::SearchById, .message = id};
    rowChosen();
    return {Step::Action::Reveal, row};
}

PendingSelection::Step PendingSelection::takeKept(const List &list)
{
    if (const int row = list.rowOf(std::exchange(m_kept, 0)); row >= 0)
        return {Step::Action::Select, row};
    if (m_followed && list.rowCount > 0) // The user has corrected it, and goes on with the next.
        return {Step::Action::Select, std::min(m_keptRow, list.rowCount - 1)};
    // No other message is selected instead, because the user might take it for the same patient's.
    return {list.shown ? Step::Action::DropShown : Step::Action::None};
}

PendingSelection::Step PendingSelection::takeFirstMatch(const List &list)
{
    // Until several channels have been searched, a newer match can still come. A quick search must
    // not flash another patient's message.
    if (list.hasSeveralChannels && list.isLoading)
        return list.isSlow ? Step{Step::Action::SelectForNow, 0} : Step();

    m_wantsFirstMatch = false;
    const int shownRow = list.rowOf(list.shown ? list.shown : m_shownBeforeSearch);
    const bool keepsShown = shownRow >= 0 && !list.hasSeveralChannels;
    return {Step::Action::SelectAutomatically, keepsShown ? shownRow : 0};
}

} // namespace millrace::ui
