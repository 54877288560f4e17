// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/connectors/file/remote_writer.h"

#include "engine/base/literals.h"
#include "engine/base/stoppable_sleep.h"
#include "engine/connectors/file/remote_location.h"
#include "engine/net/files/temporary_file.h"

#include <QDir>
#include <QHash>

#include <climits>

namespace millrace {

namespace {

FileUpload uploadFor(const RemoteFileSystem &files, const OutgoingMessage &message,
                     const QByteArray &content)
{
    FileUpload file{.content = content,
                    .usesTemporaryFile = message.properties->flag("temporary", false),
                    .durability = message.durability};
    file.warn = [&message](const Diagnostic &warning) { message.message->addWarning(warning); };
    if (message.properties->flag("errorOnExists", false))
        file.mode = UploadMode::Create;
    else if (message.properties->flag("outputAppend", true) && !file.usesTemporaryFile)
        file.mode = files.canAppend() ? UploadMode::Append : UploadMode::Create;
    if (file.mode == UploadMode::Create)
        file.temporaryTag = temporaryTagOf(*message.message);
    return file;
}

// A sender may have chosen the name, and retrying it would block the queue forever.
bool isUnusableRemoteName(FileSystem &files, const QByteArray &folder, const QByteArray &name)
{
    if (lastPathSegment(name).size() + temporaryNameExcess > NAME_MAX)
        return true;
    for (QByteArray part = name; parentPath(part) != part; part = parentPath(part)) {
        const Result<FileEntry> entry = files.entryAt(joinPath(folder, part));
        if (entry || files.isOutage(entry.error()))
            return entry && entry->isFolder == (part == name);
    }
    return false;
}

// Returns whether a failed write has left no more than a part of `file`, in a file of its own.
bool isOwnFragment(RemoteFileSystem &files, const QByteArray &path, const FileUpload &file)
{
    const bool wasCreated = *file.opening == FileOpening::Created;
    if (!wasCreated && !(file.isNew && *file.opening == FileOpening::Opened))
        return false;
    const Result<FileEntry> entry = files.entryAt(path);
    if (!entry) // In a drop folder, only an exclusive create shows that the file is new.
        return wasCreated && !files.isOutage(entry.error());
    if (entry->isFolder || entry->state.size >= file.content.size())
        return false;
    if (entry->state.size == 0)
        return true;
    // Others may have appended to it or replaced it.
    const Result<QByteArray> bytes = files.readRange(
        path, entry->state, {.length = entry->state.size, .reachesEnd = false});
    if (!bytes)
        return file.mode != UploadMode::Append && !files.isOutage(bytes.error());
    return file.content.startsWith(*bytes);
}

// Returns whether the file is gone. After Corrupt, the server may have all of it.
bool removeOwnFragment(RemoteFileSystem &files, const QByteArray &path, const FileUpload &file,
                       const Error &error)
{
    return !file.usesTemporaryFile && error.code != ErrorCode::Corrupt
        && RemoteFileSystem::mayTidyUpAfter(error) && isOwnFragment(files, path, file)
        && files.remove(path);
}

Result<ValueMap> uploadFile(RemoteFileSystem &files, const QByteArray &path, const FileUpload &file,
                            SendResult &sendResult)
{
    Result<ValueMap> written = files.write(path, file);
    const bool isRefused = !written && !files.isOutage(written.error())
        && written.error().code != ErrorCode::Corrupt;
    if (isRefused)
        sendResult = std::max(sendResult, SendResult::Refused);
    else if (!*file.wasKeptOut)
        sendResult = std::max(sendResult, SendResult::MayHaveArrived);
    return written;
}

// A file that was there before is never removed, although this cuts it off.
Result<ValueMap> replaceFile(RemoteFileSystem &files, const QByteArray &path, FileUpload file,
                             SendResult &sendResult)
{
    if (const bool writesInPlace = files.canAppend() && !file.usesTemporaryFile; writesInPlace) {
        const Result<qint64> existing = files.sizeOf(path);
        if (!existing && files.isOutage(existing.error()))
            return existing.error();
        file.isNew = !existing && existing.error().code == ErrorCode::NotFound;
    }
    const Result<ValueMap> written = uploadFile(files, path, file, sendResult);
    if (!written)
        removeOwnFragment(files, path, file, written.error());
    return written;
}

QByteArray claimTarget(const RemoteFileSystem &files, const QByteArray &path)
{
    return files.server().userName + '@' + files.server().authority() + '/' + path;
}

void warnOfInterruptedWrite(const FileUpload &file, DiagnosticCode code, const QByteArray &path)
{
    file.warn(diagnostic(code, {QString::fromUtf8(path)}));
}

// Compares the end of a file with what `claim` was to put there. Fails if that may yet be possible.
// Returns `ifUnreadable` if the server denies reading.
Result<WriteClaims::Progress> remoteProgress(
    RemoteFileSystem &files, const QByteArray &path, const FileState &state,
    const std::optional<WriteClaims::Claim> &claim, const QByteArray &content,
    WriteClaims::Progress ifUnreadable = WriteClaims::Progress::Foreign)
{
    if (!claim || state.size < claim->offset || state.size > claim->offset + claim->size)
        return WriteClaims::Progress::Foreign;
    const Result<QByteArray> bytes = files.readRange(path, state,
                                                     {claim->offset, state.size - claim->offset});
    if (!bytes && files.isOutage(bytes.error()))
        return bytes.error();
    // The server may still be storing the interrupted transfer, or may delete what was downloaded.
    const Result<FileEntry> now = files.entryAt(path);
    if (!now && now.error().code == ErrorCode::NotFound)
        return Error{ErrorCode::NotFound, u"the file was removed while it was examined"_s};
    if (!now || now->state != state)
        return Error{ErrorCode::Busy, u"the file was changed while it was examined"_s};
    if (!bytes) // A drop folder never allows reading.
        return ifUnreadable;
    MemorySource found(*bytes);
    return claim->progress(found, bytes->size(), Blob(content));
}

void warnOfAbandonedFile(const FileUpload &file, const QByteArray &path)
{
    warnOfInterruptedWrite(file, "interrupted-write/abandoned"_code, path);
}

} // namespace

RemoteWriter::RemoteWriter(const ConnectorContext &context, SharedTls tls, WriteClaims &claims,
                           OutputNames &names)
    : m_context(context), m_tls(std::move(tls)), m_claims(claims), m_names(names),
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

Result<QByteArray> RemoteWriter::write(const OutgoingMessage &message, const QByteArray &content,
                                       const std::stop_token &stop, SendResult &sendResult)
{
    // A wrong address is usually a missing variable, so the message waits to be readdressed.
    const auto location = RemoteLocation::from(m_context, *message.properties, m_tls);
    if (!location)
        return Error{ErrorCode::Io, location.error().message};
    const QByteArray name = message.properties->value("outputPattern");
    std::unique_ptr<RemoteFileSystem> files = take(location->server);
    RETURN_IF_ERROR(files->checkPath(joinPath(location->folder, name)));
    files->setStopToken(stop);

    const FileUpload file = uploadFor(*files, message, content);
    const Result<OutputNames::Choice> choice = chooseName(*files, location->folder, file, message);
    if (!choice)
        return Error{ErrorCode::Io, choice.error().message};

    const Result<ValueMap> written = upload(*files, joinPath(location->folder, choice->name), file,
                                            *choice, *message.message, sendResult);
    if (!written && written.error().code == ErrorCode::Corrupt)
        return written.error();
    if (!written) {
        const bool isFinal = !files->isOutage(written.error())
            && isUnusableRemoteName(*files, location->folder, name);
        if (!isFinal && written.error().code == ErrorCode::Conflict)
            return written.error();
        return Error{isFinal ? ErrorCode::Invalid : ErrorCode::Io, written.error().message};
    }
    if (!written->isEmpty())
        message.message->connectorMap.insert(*written);
    if (m_keepsConnections)
        put(std::move(files));
    return choice->name;
}

Result<OutputNames::Choice> RemoteWriter::chooseName(RemoteFileSystem &files,
                                                     const QByteArray &directory,
                                                     const FileUpload &file,
                                                     const OutgoingMessage &message)
{
    if (file.mode == UploadMode::Append)
        return OutputNames::Choice{message.value("outputPattern")};

    // A drop folder may refuse to show its files, and must still be written to.
    const auto stateOf = [&](const QByteArray &name) -> Result<std::optional<FileState>> {
        const Result<FileEntry> entry = files.entryAt(joinPath(directory, name));
        if (!entry && files.isOutage(entry.error()))
            return entry.error();
        return entry ? std::optional(entry->state) : std::nullopt;
    };
    OutputNames::Folder folder;
    folder.identity = claimTarget(files, QDir::cleanPath(QString::fromUtf8(directory)).toUtf8())
        + '/';
    folder.has = [&](const QByteArray &name) -> Result<bool> {
        ASSIGN_OR_RETURN(const auto state, stateOf(name));
        return state.has_value();
    };

    std::optional<QByteArray> fragment;
    folder.isOwn = [&](const QByteArray &name) -> Result<bool> {
        using enum WriteClaims::Progress;
        const QByteArray path = joinPath(directory, name);
        const QByteArray target = claimTarget(files, path);
        auto claim = m_claims.find(target, *message.message);
        const bool isSameRun = claim.has_value();
        if (!isSameRun && message.isStored)
            claim = m_claims.findById(target, message.message->messageId);
        if (!claim)
            return false;
        ASSIGN_OR_RETURN(const auto state, stateOf(name));
        if (!state)
            return false;

        // A temporary file is renamed only when it is complete.
        const bool isShort = state->size < claim->size;
        if (isShort && file.usesTemporaryFile)
            return false;
        // A whole file of another run may be that of a deleted message with the same ID.
        if (!isShort && !isSameRun) {
            if (message.message->sendResult >= SendResult::MayHaveArrived)
                warnOfAbandonedFile(file, path);
            return false;
        }

        const bool mayAssume = isShort && file.mode == UploadMode::Replace;
        ASSIGN_OR_RETURN(const auto progress,
                         remoteProgress(files, path, *state, claim, file.content,
                                        mayAssume ? Partial : Foreign));
        if (progress == Foreign) {
            warnOfAbandonedFile(file, path);
            return false;
        }
        if (mayAssume || !isSameRun)
            fragment = path;
        return true;
    };
    const Result<OutputNames::Choice> choice = m_names.choose(message, folder,
                                                              file.mode == UploadMode::Create
                                                                  ? OutputNames::IfExists::Fail
                                                                  : OutputNames::IfExists::Replace);
    if (choice && fragment) {
        warnOfInterruptedWrite(file, "interrupted-write/replacing"_code, *fragment);
        m_claims.add(claimTarget(files, *fragment), *message.message, 0, Blob(file.content));
    }
    return choice;
}

Result<ValueMap> RemoteWriter::upload(RemoteFileSystem &files, const QByteArray &path,
                                      const FileUpload &file, const OutputNames::Choice &choice,
                                      const ConnectorMessage &message, SendResult &sendResult)
{
    const std::lock_guard lock(m_pathLocks[qHash(path) % m_pathLocks.size()]);
    if (file.mode == UploadMode::Create)
        return create(files, path, file, message, sendResult);
    if (file.mode == UploadMode::Append)
        return append(files, path, file, message, sendResult);
    if (!choice.isExclusive)
        return replaceFile(files, path, file, sendResult);

    // A drop folder may never allow replacing a file, so the next attempt takes another name.
    FileUpload own = file;
    own.isNew = true;
    const Result<ValueMap> written = uploadClaimed(files, path, own, 0, message, sendResult);
    const bool isRefused = !written && *file.wasKeptOut && !files.isOutage(written.error());
    if (isRefused && files.entryAt(path)) {
        m_claims.remove(claimTarget(files, path));
        warnOfAbandonedFile(file, path);
    }
    return written;
}

Result<ValueMap> RemoteWriter::uploadClaimed(RemoteFileSystem &files, const QByteArray &path,
                                             const FileUpload &file, qint64 offset,
                                             const ConnectorMessage &message,
                                             SendResult &sendResult)
{
    const QByteArray target = claimTarget(files, path);
    m_claims.add(target, message, offset, Blob(file.content));
    const Result<ValueMap> written = uploadFile(files, path, file, sendResult);
    if (!written
        && (written.error().code == ErrorCode::Conflict
            || removeOwnFragment(files, path, file, written.error())))
        m_claims.remove(target);
    if (written || !*file.wasKeptOut)
        return written;

    // If the attempt has left nothing, then whatever appears there later is somebody else's.
    const auto isAbsent = [&] {
        const Result<FileEntry> entry = files.entryAt(path);
        return !entry && entry.error().code == ErrorCode::NotFound;
    };
    if (file.mode == UploadMode::Append || (!files.isOutage(written.error()) && isAbsent()))
        m_claims.remove(target);
    return written;
}

Result<ValueMap> RemoteWriter::create(RemoteFileSystem &files, const QByteArray &path,
                                      FileUpload file, const ConnectorMessage &message,
                                      SendResult &sendResult)
{
    const QByteArray target = claimTarget(files, path);
    if (const Result<FileEntry> existing = files.entryAt(path)) {
        ASSIGN_OR_RETURN(const auto progress,
                         remoteProgress(files, path, existing->state,
                                        m_claims.find(target, message), file.content));
        // A temporary file is renamed only when it is complete.
        if (progress == WriteClaims::Progress::Foreign
            || (progress == WriteClaims::Progress::Partial && file.usesTemporaryFile))
            return existingFileError();
        if (progress == WriteClaims::Progress::Complete)
            return ValueMap();
        if (existing->state.size == 0)
            warnOfInterruptedWrite(file, "interrupted-write/empty"_code, path);
        file.mode = UploadMode::Replace;
    } else if (files.isOutage(existing.error())
               || (existing.error().code == ErrorCode::Busy && !files.createsExclusively())) {
        // A drop folder refuses the look instead, and then the exclusive write decides.
        return existing.error();
    }
    file.isNew = true;
    return uploadClaimed(files, path, file, 0, message, sendResult);
}

// Not every protocol can shorten a file, so a fragment is completed instead of removed.
Result<ValueMap> RemoteWriter::append(RemoteFileSystem &files, const QByteArray &path,
                                      FileUpload file, const ConnectorMessage &message,
                                      SendResult &sendResult)
{
    const Result<qint64> existing = files.sizeOf(path);
    if (!existing && files.isOutage(existing.error()))
        return existing.error();

    const qint64 size = existing ? *existing : 0; // A drop folder may hide its files.
    file.earlierSize = existing ? std::optional(size) : std::nullopt;
    file.isNew = !existing && existing.error().code == ErrorCode::NotFound;
    const QByteArray target = claimTarget(files, path);
    const std::optional<WriteClaims::Claim> own = m_claims.find(target, message);
    Result<WriteClaims::Progress> progress = WriteClaims::Progress::Foreign;
    if (existing && own && size > own->offset) {
        const Result<FileEntry> entry = files.entryAt(path);
        if (!entry && files.isOutage(entry.error()))
            return entry.error();
        if (entry && entry->state.size == size)
            progress = remoteProgress(files, path, entry->state, own, file.content);
    }

    if (!progress) {
        const bool hadOtherContent = progress.error().code == ErrorCode::NotFound
            && own->offset > 0;
        if (hadOtherContent) {
            warnOfInterruptedWrite(file, "interrupted-write/gone"_code, path);
        }
        return progress.error();
    }

    const auto reportFragment = [&](qint64 offset) {
        file.warn(diagnostic("interrupted-write/fragment"_code,
                             {QString::number(offset), QString::fromUtf8(path)}));
    };

    if (*progress == WriteClaims::Progress::Partial) {
        FileUpload rest = file;
        rest.earlierSize = 0; // The size is checked below.
        rest.content = file.content.mid(size - own->offset);
        const Result<ValueMap> completed = uploadFile(files, path, rest, sendResult);
        // Some servers, such as ProFTPD, allow no append to a file that has content.
        const bool isRefused = !completed && *rest.opening == FileOpening::None
            && RemoteFileSystem::mayTidyUpAfter(completed.error());
        const auto holdsOnlyFragment = [&] {
            const Result<qint64> now = files.sizeOf(path);
            return own->offset == 0 && now && *now == size;
        };
        const bool startsOver = isRefused && holdsOnlyFragment() && files.remove(path);
        if (!completed && !startsOver)
            return completed;
        m_claims.remove(target);
        if (startsOver)
            return append(files, path, std::move(file), message, sendResult);
        // The fragment may have been collected meanwhile, or the server may not really append.
        const Result<qint64> after = files.sizeOf(path);
        if (after && *after == size + rest.content.size())
            return completed;
        reportFragment(own->offset);
        return append(files, path, std::move(file), message,
                      sendResult); // Without a claim, this writes all.
    }

    // A complete copy may be another writer's, so it does not count as this message.
    const auto unfinished = m_claims.remove(target);
    if (unfinished && size > unfinished->offset && size != unfinished->offset + unfinished->size)
        reportFragment(unfinished->offset);
    else if (unfinished && !existing) // The file is hidden, or was collected with the fragment.
        warnOfInterruptedWrite(file, "interrupted-write/hidden"_code, path);
    Result<ValueMap> written = uploadClaimed(files, path, file, size, message, sendResult);
    if (written)
        m_claims.remove(target);
    return written;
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
