// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/connectors/file/remote_writer.h"

#include "engine/base/literals.h"
#include "engine/base/stoppable_sleep.h"
#include "engine/connectors/file/remote_location.h"

#include <QHash>

#include <climits>

namespace millrace {

namespace {

FileUpload uploadFor(const OutgoingMessage &message, const QByteArray &content)
{
    FileUpload file{.content = content,
                    .usesTemporaryFile = message.properties->flag("temporary", false),
                    .durability = message.durability};
    if (message.properties->flag("errorOnExists", false))
        file.mode = UploadMode::Create;
    else if (message.properties->flag("outputAppend", true))
        file.mode = UploadMode::Append;
    return file;
}

// A sender may have chosen the name, and retrying it would block the queue forever.
bool isUnusableRemoteName(FileSystem &files, const QByteArray &folder, const QByteArray &name)
{
    if (lastPathSegment(name + ".tmp").size() > NAME_MAX)
        return true;
    for (QByteArray part = name; parentPath(part) != part; part = parentPath(part)) {
        const Result<FileEntry> entry = files.entryAt(joinPath(folder, part));
        if (entry || files.isOutage(entry.error()))
            return entry && entry->isFolder == (part == name);
    }
    return false;
}

} // namespace

RemoteWriter::RemoteWriter(const ConnectorContext &context, SharedTls tls)
    : m_context(context), m_tls(std::move(tls)),
      m_keepsConnections(context.config().properties.flag("keepConnectionOpen", true))
{
    const std::chrono::milliseconds maxIdleTime(
        context.config().properties.number("maxIdleTime", 0));
    if (!m_keepsConnections || maxIdleTime.count() <= 0)
        return;
    m_closer = std::jthread([this, maxIdleTime](const std::stop_token &stop) {
        while (sleepUnlessStopped(std::chrono::seconds(1), stop))
            closeIdleSince(Clock::now() - maxIdleTime);
    });
}

Result<void> RemoteWriter::write(const OutgoingMessage &message, const QByteArray &content,
                                 const std::stop_token &stop)
{
    // A wrong address is usually a missing variable, so the message waits to be readdressed.
    const auto location = RemoteLocation::from(m_context, *message.properties, m_tls);
    if (!location)
        return Error{ErrorCode::Io, location.error().message};
    const QByteArray name = message.properties->value("outputPattern");
    const QByteArray path = joinPath(location->folder, name);
    std::unique_ptr<RemoteFileSystem> files = take(location->server);
    if (const Result<void> valid = files->checkPath(path); !valid)
        return valid;
    files->setStopToken(stop);

    std::unique_lock lock(m_pathLocks[qHash(path) % m_pathLocks.size()]);
    const Result<ValueMap> written = files->write(path, uploadFor(message, content));
    lock.unlock();
    if (!written) {
        const bool isFinal = !files->isOutage(written.error())
            && isUnusableRemoteName(*files, location->folder, name);
        return Error{isFinal ? ErrorCode::Invalid : ErrorCode::Io, written.error().message};
    }
    if (!written->isEmpty())
        message.message->connectorMap.insert(*written);
    if (m_keepsConnections)
        put(std::move(files));
    return {};
}

std::unique_ptr<RemoteFileSystem> RemoteWriter::take(const FileServer &server)
{
    const std::lock_guard lock(m_mutex);
    const auto found = std::ranges::find_if(
        m_idle, [&server](const Idle &idle) { return idle.files->server() == server; });
    if (found == m_idle.end())
        return RemoteFileSystem::create(server);
    std::unique_ptr<RemoteFileSystem> files = std::move(found->files);
    m_idle.erase(found);
    return files;
}

void RemoteWriter::put(std::unique_ptr<RemoteFileSystem> files)
{
    constexpr size_t maxIdle = 8; // Each message may name another server.
    std::list<Idle> closing; // Destroyed after the lock is released.
    const std::lock_guard lock(m_mutex);
    m_idle.push_back({std::move(files), Clock::now()});
    if (m_idle.size() > maxIdle)
        closing.splice(closing.end(), m_idle, m_idle.begin());
}

void RemoteWriter::closeIdleSince(Clock::time_point time)
{
    std::list<Idle> closing;
    const std::lock_guard lock(m_mutex);
    while (!m_idle.empty() && m_idle.front().since <= time)
        closing.splice(closing.end(), m_idle, m_idle.begin());
}

} // namespace millrace
