// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/connectors/kafka/lane.h"
#include "engine/connectors/kafka/supervised_consumer.h"

namespace millrace::kafka {

/// The lanes of the partitions that a listener has. It commits what they have finished, and decides
/// after a rebalance what becomes of the records that were waiting. Use it from one thread.
class Lanes
{
public:
    /// `intake` must outlive this object.
    explicit Lanes(RecordIntake &intake) : m_intake(intake) {}

    /// Replaces the closed lanes by those of `assigned`, which has the committed offsets. Withdraws
    /// each held record that is now another listener's. Fails with Stopped or the store's error.
    Result<void> open(SupervisedConsumer &consumer, const Positions &assigned,
                      const std::stop_token &halted);
    /// Tells the next open() that the group may have skipped a record that it has committed.
    void distrustOffsets() { m_trustsOffsets = false; }
    /// Returns the lane of `position`, which must be assigned.
    Lane &at(const Position &position) { return m_lanes.at(position.place()); }
    /// Pauses the partitions that have enough records in memory, and resumes the others. Fails with
    /// the error of `consumer`, or that of a lane.
    Result<void> regulate(SupervisedConsumer &consumer);
    /// Returns whether a record is not finished yet.
    bool isBusy() const;

    /// Returns the positions behind the finished records that are not committed.
    Positions toCommit() const;
    /// Commits `next`. Fails like Consumer::commit(), or with the store's error.
    Result<void> commit(SupervisedConsumer &consumer, const Positions &next);
    /// Ends the work of all lanes; see Lane::close(). What they have finished can still be
    /// committed, and is otherwise skipped if it comes again.
    void close();
    /// Discards the closed lanes, since their partitions may now be another listener's.
    void forget();

private:
    Result<void> settleHeld(SupervisedConsumer &consumer, const Positions &assigned,
                            std::map<Partition, Lane::Known> &known, const std::stop_token &halted);

    RecordIntake &m_intake;
    std::map<Partition, Lane> m_lanes;
    bool m_trustsOffsets = true;
    std::set<Partition> m_paused;
    std::map<Partition, std::set<QString>> m_uncommitted; ///< See Lane::Known::finished.
};

} // namespace millrace::kafka
