// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/net/socket.h"

#include <condition_variable>
#include <functional>
#include <list>
#include <mutex>

namespace millrace {

class MemoryReservation;

/// Limits the memory of the large messages that all listeners are receiving and processing. Each
/// connection takes its share with a MemoryReservation. See docs/reference/resource_limits.md.
///
/// **Example.** The limit is 100 MB. One listener is processing a message of 20 MB, for which it
/// has reserved 80 MB, because processing makes copies. A message of 10 MB arrives on another
/// listener and needs 40 MB. That connection stops reading until the first message is done,
/// or the last rule below lets it proceed.
///
/// Four rules keep a reservation from waiting forever:
///
/// - If a peer has stalled in the middle of a message, and its memory would make room, its
///   reservation is revoked and its connection ends.
/// - If the waiting reservations block each other, the newest of those fails whose protocol can
///   tell the peer to try again.
/// - Apart from its largest reservation, one listener gets only half of the limit.
/// - The message in the way may itself be waiting, as when a channel sends to the port of another
///   one. So after `maxWait`, a listener that is processing nothing may exceed the limit with one
///   reservation, as long as no more than twice the limit is in use.
///
/// Thread-safe. It must outlive its reservations.
class InFlightBudget
{
public:
    /// `limit` returns the current size in bytes, and must be thread-safe. A peer has stalled if
    /// its message has not grown by a hundredth within `maxStall`. A reservation may exceed the
    /// budget after `maxWait`.
    explicit InFlightBudget(std::function<qint64()> limit,
                            std::chrono::milliseconds maxStall = std::chrono::seconds(5),
                            std::chrono::milliseconds maxWait = std::chrono::seconds(2))
        : m_limit(std::move(limit)), m_maxStall(maxStall), m_maxWait(maxWait)
    {}

    /// Returns the default size in bytes for a process that may use `memoryBytes`.
    static qint64 automaticLimit(qint64 memoryBytes);

    struct Usage
    {
        qint64 limitBytes = 0;
        qint64 usedBytes = 0;
        qint64 waiting = 0; ///< Reservations that wait now.
        qint64 refused = 0; ///< Reservations that have failed, other than by a stop.
    };
    Usage usage() const;

private:
    friend class MemoryReservation;
    using Clock = std::chrono::steady_clock;
    using Filter = std::function<bool(const MemoryReservation &)>;
    enum class Fit { Yes, ExceedsShare, ExceedsLimit };

    // These require m_mutex.
    void checkInvariants() const;
    Fit fit(const MemoryReservation &reservation, qint64 limit, const Filter &counts) const;
    void revokeStalledFor(const MemoryReservation &reservation, qint64 limit);
    bool mustGiveUp(const MemoryReservation &reservation, qint64 limit) const;
    bool mayExceed(const MemoryReservation &reservation, qint64 limit) const;

    const std::function<qint64()> m_limit;
    const std::chrono::milliseconds m_maxStall;
    const std::chrono::milliseconds m_maxWait;
    mutable std::mutex m_mutex; ///< Guards the members below, and the state of the reservations.
    std::condition_variable m_changed;
    std::list<MemoryReservation *> m_reservations; ///< Oldest first.
    qint64 m_refused = 0;
    qint64 m_released = 0; ///< Since free memory was last returned to the system.
    Clock::time_point m_nextWarning;
};

/// The share of an InFlightBudget that the current message of one connection takes.
///
/// Each method replaces the earlier amount, and waits if there is no room. It fails with Exhausted
/// if the amount can never fit, with Busy if the peer should try later, or with Stopped. Use a
/// reservation on the connection's thread.
class MemoryReservation
{
public:
    /// Messages up to this size are not counted and never wait. The limits of connections bound
    /// them.
    static constexpr qint64 freeBytes = 256 << 10;
    /// How many copies of a message exist while it is converted, stored and sent.
    static constexpr qint64 copies = 4;

    /// Whether the protocol can tell its peer to try later.
    enum class Refusal { Possible, LosesMessage };

    /// Without a `budget`, everything fits. `listener` is any address that identifies it. Revoking
    /// the reservation ends the input of `socket`, and `stop` ends waiting; both must outlive the
    /// reservation. The peer may pause for `allowedSilence` longer than others.
    MemoryReservation(InFlightBudget *budget, const void *listener, Socket &socket,
                      const StopSignal &stop, std::chrono::milliseconds allowedSilence = {},
                      Refusal refusal = Refusal::Possible)
        : m_budget(budget), m_listener(listener), m_socket(socket), m_stop(stop),
          m_allowedSilence(allowedSilence), m_refusal(refusal)
    {}
    ~MemoryReservation() { release(); }
    Q_DISABLE_COPY_MOVE(MemoryReservation)

    /// Reserves the `bytes` that have arrived, before waiting for more. Only in this state can the
    /// reservation be revoked.
    Result<void> awaitMore(qint64 bytes) { return change(bytes, 1, State::Receiving); }
    /// Reserves `bytes` while the engine works on them.
    Result<void> hold(qint64 bytes) { return change(bytes, 1, State::Working); }
    /// Reserves what is needed to process a message of `bytes`.
    Result<void> admit(qint64 bytes) { return change(bytes, copies, State::Working); }
    void release();
    /// Fails with Busy if the reservation has been revoked. The end of the input is then not the
    /// peer's.
    Result<void> check() const;
    /// Returns whether the current message has had to wait.
    bool hasWaited() const { return m_hasWaited; }

private:
    friend class InFlightBudget;
    using Clock = InFlightBudget::Clock;
    enum class State { Receiving, Working, Waiting };

    Result<void> change(qint64 bytes, qint64 factor, State state);
    Result<void> waitForRoom(std::unique_lock<std::mutex> &lock, qint64 limit);

    InFlightBudget *const m_budget;
    const void *const m_listener;
    Socket &m_socket;
    const StopSignal &m_stop;
    const std::chrono::milliseconds m_allowedSilence;
    const Refusal m_refusal;
    std::optional<std::list<MemoryReservation *>::iterator> m_entry;
    std::atomic<bool> m_isRevoked = false;
    bool m_hasWaited = false;

    State m_state = State::Working;
    bool m_exceedsBudget = false; ///< Until it is released.
    qint64 m_held = 0;
    qint64 m_wanted = 0;
    qint64 m_growth = 0; ///< Since the peer last made progress.
    Clock::duration m_patience{}; ///< What was left at `m_since`. It runs only while Receiving.
    Clock::time_point m_since;
};

} // namespace millrace
