// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/as4/deliverer.h"

namespace millrace::as4 {

/// Sends the pull requests of each inbound pull profile whose channel is running.
///
/// A request that brings a fragment is followed by selective ones for its group, until the partner
/// has no more. Each round begins with the groups that are still incomplete. All methods need the
/// table's lock.
class Puller
{
public:
    /// The arguments must outlive this object.
    Puller(const MshOptions &options, TransferTable &table, Inbound &inbound,
           const Deliverer &deliverer)
        : m_options(options), m_table(table), m_inbound(inbound), m_deliverer(deliverer)
    {}

    void plan(Jobs &jobs);
    /// Makes the profile's next request due, unless pulling has stopped after a lost message.
    void pullNow(const QString &profile);
    /// Makes it due even then. Only the user may decide that, since it can lose another message.
    void resume(const QString &profile);

private:
    struct Progress
    {
        Timestamp due = 0;
        bool isBusy = false;
        bool isRoundOver = true;
        bool isRefused = false; ///< The partner refused the last request that reached it.
        /// The group that is being pulled. If its ID is 0, the request is not selective.
        Transfer group = {};
        QString problem = {};
        QString url = {}; ///< Of the last request.
        qint64 failures = 0; ///< Consecutive requests without a valid answer.
        /// The profile as it was when a message was lost for lack of a match. No more are pulled
        /// until it changes, or until resume().
        std::optional<Profile> held = {};
    };
    struct Pulled
    {
        bool isEmpty = false;
        Inbound::Accepted accepted = {};
        QString refusal = {}; ///< The partner's reason, if it refused the request.
    };

    Transfer nextIncompleteGroup(const QString &profile, TransferId after);
    PullRequest requestFor(const Profile &profile, const Transfer &group);
    void run(const Agreement &agreement, const PullRequest &request, const std::stop_token &stop);
    void recordRefusal(const Agreement &agreement, const QString &reason);
    void countFailure(const Agreement &agreement, const QString &problem);
    Error rejectMismatch(const Incoming &incoming, const Agreement &puller,
                         const Agreement &nearest);
    Result<Pulled> pull(const Agreement &agreement, const PullRequest &request,
                        const std::stop_token &stop);

    const MshOptions &m_options;
    TransferTable &m_table;
    Inbound &m_inbound;
    const Deliverer &m_deliverer;
    std::map<QString, Progress> m_progress;
};

} // namespace millrace::as4
