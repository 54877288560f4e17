// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// How commands obtain and call the services of an engine. Main thread only.

#include "app/cli/command_line.h"
#include "engine/services/engine.h"
#include "engine/services/rpc/remote_engine.h"

#include <QTemporaryDir>

#include <memory>

namespace millrace::commands {

/// What a command requires of the services. With `--ssh`, they are always a running engine's.
enum class Need {
    /// Reads the workspace directly, so that long jobs do not burden a running engine. It uses that
    /// engine only for lack of the key.
    Read,
    Inspect, ///< Uses the running engine, or else reads the workspace.
    Write, ///< Uses the running engine, or else locks the workspace and sends nothing.
    Create, ///< Like Write, but creates the workspace if there is none.
    Publish, ///< Like Write, but the publisher sends.
    RunningEngine,
};

/// Provides a command with EngineServices, attached or opened in this process. The command asks
/// for them after checking its options, so that incorrect usage opens nothing.
class EngineAccess
{
public:
    /// `line` must outlive this object.
    explicit EngineAccess(const CommandLine &line) : m_line(line) {}

    const CommandLine &line() const { return m_line; }

    /// Returns services that are valid until the next call. Fails like Engine::open(), with
    /// NotFound if there is no workspace, or if a required engine cannot be reached. An empty
    /// folder counts as a workspace for a command that writes. If `channelNames` is not empty, the
    /// getters may lack all other channels.
    Result<EngineServices> open(Need need,
                                rpc::Subscription subscription = rpc::Subscription::Everything,
                                const QStringList &channelNames = {});
    /// Like open(), for an empty workspace that is deleted afterwards.
    Result<EngineServices> openTemporary();

    /// Returns the services that were opened last. Requires that this succeeded.
    const EngineServices &services() const
    {
        return m_remote ? m_remote->services() : m_local->services();
    }
    /// Returns whether the services belong to another process.
    bool isAttached() const { return m_remote != nullptr; }
    /// Returns whether open() has failed for lack of a running engine.
    bool isEngineMissing() const { return m_isEngineMissing; }
    /// Blocks until an attached engine has received all calls and sent its status. Thread-safe.
    void refresh() const;
    /// Blocks until the audit events so far no longer depend on this process.
    void flushEvents() const;

private:
    const CommandLine &m_line;
    std::optional<QTemporaryDir> m_temporaryFolder;
    std::unique_ptr<Engine> m_local;
    std::unique_ptr<rpc::RemoteEngine> m_remote;
    bool m_isEngineMissing = false;
};

/// Like Engine::open(), but says on stderr if it has created the workspace.
Result<std::unique_ptr<Engine>> openEngine(const EngineOptions &options);
/// Returns the options that locate the workspace, its database and its key.
/// Fails like checkDefaultFolderOwner().
Result<EngineOptions> workspaceOptions(const CommandLine &line);
/// Returns the ID of the channel that has `name` as its name, or else as its ID. Fails with
/// NotFound.
Result<ChannelId> namedChannel(ChannelService &channelService, const QString &name);
/// Makes a path absolute for the engine, which has another working directory. With `--ssh`, fails
/// with Invalid if it is relative.
Result<QString> enginePath(const CommandLine &line, const QString &path);

/// Blocks until `future` has finished, and returns its result as a Result. Fails with Stopped if
/// the engine cancels it.
template<typename T>
std::conditional_t<std::is_convertible_v<Error, T>, T, Result<T>> awaitResult(QFuture<T> future)
{
    future.waitForFinished();
    if (future.resultCount() == 0)
        return Error{ErrorCode::Stopped, QStringLiteral("Canceled")};
    return future.result();
}

/// Calls `change`, which reads, edits and saves something, again while it fails with Conflict.
/// Each conflict means that another client has succeeded, so there is no need to wait.
template<typename Change>
auto retryOnConflict(const Change &change)
{
    constexpr int maxAttempts = 100;
    for (int attempt = 1;; ++attempt) {
        auto result = change();
        if (result || result.error().code != ErrorCode::Conflict || attempt == maxAttempts)
            return result;
    }
}

} // namespace millrace::commands
