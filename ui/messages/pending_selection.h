// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/ids.h"

#include <functional>
#include <map>
#include <vector>

namespace millrace::ui {

/// Decides which row the Message Browser selects once rows have arrived.
///
/// A search, a link or a job asks for a row before the list has it. The browser reports these
/// events here, calls takeStep() whenever the list has changed, and carries out the step. A message
/// that was asked for comes first, then the one that was selected before a job, and then the first
/// match of a search. This is a plain value, and no operation can fail.
class PendingSelection
{
public:
    /// The IDs of selected messages, by channel.
    using Selection = std::map<ChannelId, std::vector<MessageId>>;

    /// What the browser lists at present.
    struct List
    {
        /// Returns the row of a message of the current channel, or -1.
        std::function<int(MessageId)> rowOf;
        int rowCount = 0;
        bool isLoading = false;
        bool hasSeveralChannels = false;
        bool isSlow = false; ///< Whether the user has had to wait for the search.
        MessageId shown = 0; ///< The message in the panes, or 0.
    };

    /// What the browser is to do.
    struct Step
    {
        enum class Action {
            None,
            Reveal, ///< Select `row` and scroll to it.
            Select, ///< Select `row`.
            SelectAutomatically, ///< Select `row`, and then call setAutomatic().
            SelectForNow, ///< Select `row`, and then call awaitNewerMatch().
            SearchById, ///< The list lacks `message`, which a search for its ID would find.
            DropShown, ///< The message in the panes has left the list.
        };

        Action action = Action::None;
        int row = -1;
        MessageId message = 0;

        bool operator==(const Step &) const = default;
    };

    /// A search has begun. It selects the message that was `shown` until now if it finds that, and
    /// otherwise its first match.
    void searchStarted(MessageId shown);
    /// Asks for the row of a message, even if it takes another filter to get that row.
    void request(MessageId id) { m_requested = id; }
    /// Asks for the row of a message that the user has just created, if the filter finds it.
    void follow(MessageId id) { m_followed = id; }
    /// The list is loaded again after a job. `id` was selected in `row`, or is 0.
    void keep(MessageId id, int row);
    /// Another row has become current, by the user's choice or by a step. Only request() outlasts
    /// that.
    void currentChanged();
    /// The browser has gone to another channel, where the IDs of the last one mean nothing.
    void channelChanged();

    /// Returns the next step for `list`, and forgets what that step settles.
    Step takeStep(const List &list);
    /// Goes on waiting for the first match, which currentChanged() has just ended.
    void awaitNewerMatch() { m_wantsFirstMatch = true; }

    /// Notes a selection that the user has not made. Commands then offer all matches instead.
    void setAutomatic(Selection selection) { m_automatic = std::move(selection); }
    /// The user has chosen a row, which may be the one that was selected automatically.
    void rowChosen() { m_automatic.clear(); }
    bool isAutomatic(const Selection &selection) const { return selection == m_automatic; }

private:
    Step takeRequested(const List &list);
    Step takeKept(const List &list);
    Step takeFirstMatch(const List &list);

    MessageId m_requested = 0;
    MessageId m_followed = 0;
    MessageId m_kept = 0;
    int m_keptRow = 0;
    bool m_wantsFirstMatch = false;
    MessageId m_shownBeforeSearch = 0;
    Selection m_automatic;
};

} // namespace millrace::ui
