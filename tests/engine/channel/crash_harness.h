// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Deterministic crash simulation. At each commit and external effect, the harness saves the disk
/// as a process kill or power loss would leave it, along with what the peers have seen. Tests then
/// recover from each snapshot. tests/tools/kill_under_load.py kills the real program instead.

#include "engine/store/message_store.h"
#include "tests/support/forwarding_store.h"
#include "tests/support/pipeline_harness.h"
#include "tests/support/power_loss_vfs.h"

#include <QTemporaryDir>

#include <map>
#include <mutex>
#include <set>
#include <vector>

namespace millrace::test {

enum class QueueMode { Never, OnFailure, Always };
enum class ResponseTransformer { No, Yes };

/// The configuration of a channel with two destinations.
struct Shape
{
    bool sourceQueue = false;
    QueueMode queue = QueueMode::Never;
    ResponseTransformer responseTransformer = ResponseTransformer::No;
    int chains = 1;
    bool isJournaled = false; ///< The store uses its journal from the first message on.
    /// If set, the messages come through the Channel Writer of another channel.
    enum class Router { None, Direct, SourceQueue, DestinationQueue };
    Router router = Router::None;
    bool removesAllContent = false; ///< On completion; otherwise only what was filtered.
};

/// The deliveries and acknowledgments that peers have seen.
struct Happened
{
    std::map<MetaDataId, std::vector<QByteArray>> delivered; ///< In delivery order.
    std::map<std::pair<MetaDataId, QByteArray>, int> attempts;
    std::set<QByteArray> acknowledged;
};

enum class Crash { Killed, PowerLost };

/// A snapshot of the disk and the peers at one crash point.
struct Moment
{
    QString point; ///< For example, "send done".
    int occurrence = 0;
    Crash crash = Crash::Killed;
    std::shared_ptr<QTemporaryDir> disk;
    Happened happened;
};

/// Simulates the channel's peers and takes snapshots. Thread-safe unless noted.
class World
{
public:
    /// If `disk` is null, records traffic but takes no snapshots.
    World(Happened before, const PowerLossVfs *disk, QString folder)
        : m_happened(std::move(before)), m_disk(disk), m_folder(std::move(folder))
    {}

    /// Delivers to a peer that rejects every third message once.
    Response send(MetaDataId destination, const QByteArray &content);
    void acknowledged(const QByteArray &content);
    /// Takes a snapshot if this occurrence of `point` is wanted.
    void at(const QString &point);
    /// The occurrences to capture, counted from 1. Empty means all. Set before starting the
    /// channel.
    std::set<int> wanted;

    Happened happened() const;
    /// Call this only after the channel's threads have finished.
    const std::vector<Moment> &moments() const { return m_moments; }

private:
    void keep(const QString &point, int occurrence, Crash crash);

    mutable std::mutex m_mutex;
    Happened m_happened; // guarded by m_mutex, as are the next two
    std::map<QString, int> m_occurred;
    std::vector<Moment> m_moments;
    const PowerLossVfs *m_disk;
    const QString m_folder;
};

/// Calls World::at() before each commit, and again after it before processing continues.
class WatchedStore : public ForwardingStore
{
public:
    WatchedStore(MessageStore &real, World &world) : ForwardingStore(real), m_world(world) {}
    CommitTicket submit(WriteBatch batch, Durability durability) override;

private:
    World &m_world;
};

/// The number of the message whose preprocessor throws.
inline constexpr int failingNumber = 4;

/// Configures the harness's channel according to `shape`, sending to `world`.
void configure(PipelineHarness &harness, const Shape &shape, World &world);
/// Starts the channel that routes to the harness's, or returns null if `shape` has none. The
/// harness must have the Channel Writer.
std::unique_ptr<Channel> deployRouter(PipelineHarness &harness, const Shape &shape);

} // namespace millrace::test
