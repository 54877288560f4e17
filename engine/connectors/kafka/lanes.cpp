// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/connectors/kafka/lanes.h"

#include "engine/base/literals.h"

#include <ranges>

namespace millrace::kafka {

Result<void> Lanes::open(SupervisedConsumer &consumer, const Positions &assigned,
                         const std::stop_token &halted)
{
    std::map<Partition, Lane::Known> known;
    RETURN_IF_ERROR(settleHeld(consumer, assigned, known, halted));
    m_trustsOffsets = true;
    for (auto &[partition, keys] : std::exchange(m_uncommitted, {}))
        known[partition].finished = std::move(keys);
    for (const Position &start : assigned)
        m_lanes.try_emplace(start.place(), start, std::move(known[start.place()]), m_intake,
                            halted);
    return {};
}

Result<void> Lanes::settleHeld(SupervisedConsumer &consumer, const Positions &assigned,
                               std::map<Partition, Lane::Known> &known,
                               const std::stop_token &halted)
{
    DeliveryWatch *const watch = m_intake.watch();
    if (!watch)
        return {};

    for (const AwaitedInput &input : watch->held()) {
        const Position position = positionIn(input.sourceMap);
        const auto own = std::ranges::find(assigned, position.place(), &Position::place);
        const Result<bool> has = consumer.has(position);
        if (!has && has.error().code == ErrorCode::Stopped)
            return has.error();
        const bool willComeAgain = own != assigned.end() && own->offset <= position.offset;
        if (willComeAgain && (!has || *has)) {
            known[position.place()].held.emplace(position.offset, input);
            continue;
        }

        using enum DeliveryWatch::Handover;
        const bool isCertain = has && *has && m_trustsOffsets;
        const QString reason = isCertain
            ? u"Another listener of the group has taken over the record with %1."_s
            : u"Another listener of the group may have delivered the record with %1, but it may "
              "also have expired or been skipped. Send it again only if the receiver lacks it."_s;
        RETURN_IF_ERROR(watch->withdraw(input, isCertain ? Certain : Unknown,
                                        reason.arg(position.text()), halted));
    }
    return {};
}

Result<void> Lanes::regulate(SupervisedConsumer &consumer)
{
    constexpr qint64 bytesOfAll = 32 << 20;
    constexpr qint64 leastShare = 256 << 10;
    const qint64 share = std::max(leastShare,
                                  bytesOfAll / std::max<qint64>(1, std::ssize(m_lanes)));

    std::set<Partition> full;
    for (const auto &[partition, lane] : m_lanes) {
        const Lane::Progress progress = lane.progress();
        RETURN_IF_ERROR(progress.failure);
        if (progress.bufferedBytes > (m_paused.contains(partition) ? share / 2 : share))
            full.insert(partition);
    }
    if (full == m_paused)
        return {};
    m_paused = full;
    return consumer.pauseOnly(full);
}

bool Lanes::isBusy() const
{
    return std::ranges::any_of(m_lanes | std::views::values,
                               [](const Lane &lane) { return lane.progress().bufferedBytes > 0; });
}

Positions Lanes::toCommit() const
{
    Positions next;
    for (const Lane &lane : m_lanes | std::views::values) {
        if (const std::optional<Position> position = lane.progress().toCommit)
            next.push_back(*position);
    }
    return next;
}

Result<void> Lanes::commit(SupervisedConsumer &consumer, const Positions &next)
{
    // After a loss of power, a failure would be queued again, and withdrawn as another's record.
    if (DeliveryWatch *const watch = m_intake.watch())
        RETURN_IF_ERROR(watch->sync());
    RETURN_IF_ERROR(consumer.commit(next));
    for (const Position &position : next) {
        if (const auto lane = m_lanes.find(position.place()); lane != m_lanes.end())
            lane->second.confirm(position.offset);
    }
    return {};
}

// A working queue gets the time to finish, which saves a repeat.
void Lanes::close()
{
    const Lane::Clock::time_point deadline = Lane::Clock::now() + std::chrono::seconds(2);
    for (Lane &lane : m_lanes | std::views::values)
        lane.beginClosing();
    for (Lane &lane : m_lanes | std::views::values)
        lane.close(deadline);
}

void Lanes::forget()
{
    for (const auto &[partition, lane] : m_lanes)
        m_uncommitted[partition] = lane.finishedKeys();
    m_lanes.clear();
    m_paused.clear();
}

} // namespace millrace::kafka
