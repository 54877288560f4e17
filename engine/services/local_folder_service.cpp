// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/services/local_folder_service.h"

#include "engine/base/literals.h"
#include "engine/base/log.h"
#include "engine/base/stoppable_sleep.h"
#include "engine/model/messaging/publisher.h"
#include "engine/services/request_runner.h"
#include "engine/workspace/endpoint_repository.h"
#include "engine/workspace_files/isolation_mark.h"
#include "engine/workspace_files/millrace_layout.h"
#include "engine/workspace_files/project_folder.h"

#include <QDir>

#include <algorithm>

namespace millrace {

namespace {

const QString folderLinkCategory = u"folderLink"_s;
const QString folderChangeKey = u"folder"_s;
const QString folderTrustName = u"trusted"_s;

QString differenceSentence(const FolderIssue &issue)
{
    const QString files = issue.changedFiles.isEmpty() ? issue.path
                                                       : issue.changedFiles.join(u", "_s);
    switch (issue.kind) {
    case FolderIssue::Kind::Conflict:
        return files + u": changed in both the workspace and the files"_s;
    case FolderIssue::Kind::NeedsReview:
        return files + u": changed in the files, and not yet accepted"_s;
    case FolderIssue::Kind::Deleted: return files + u": deleted in the files"_s;
    case FolderIssue::Kind::SetAside: return files + u": not in the files, and set aside"_s;
    case FolderIssue::Kind::HasSecrets:
    case FolderIssue::Kind::Error: break;
    }
    return issue.error;
}

} // namespace

LocalFolderService::LocalFolderService(RequestRunner &runner, const FolderItems::Sources &sources,
                                       EventBus &events, const QString &dataDir)
    : m_runner(runner), m_store(sources.store), m_events(events), m_items(sources),
      m_dataDir(QDir(dataDir).canonicalPath())
{}

void LocalFolderService::start(std::chrono::milliseconds pollInterval)
{
    const std::lock_guard syncing(m_syncMutex);
    m_pollInterval = pollInterval;
    auto stored = m_store.settings(folderLinkCategory);
    if (!stored)
        return setStatus({{}, stored.error().message, {}});
    const QString folder = (*stored)[u"folder"_s];
    m_trust = (*stored)[folderTrustName] == u"true" ? FolderTrust::Trusted : FolderTrust::Untrusted;
    // A restored backup must not compete with the original for the same files.
    if (!folder.isEmpty() && (*stored)[u"workspace"_s] != m_dataDir)
        setStatus({folder, u"The workspace was moved or copied. Link the folder again."_s, {}});
    else
        useFolder(folder);
}

void LocalFolderService::startReadOnly()
{
    if (const auto folder = m_store.setting(folderLinkCategory, u"folder"_s); folder && *folder) {
        const std::lock_guard lock(m_mutex);
        m_status.folder = **folder;
    }
}

void LocalFolderService::stop()
{
    std::unique_lock syncing(m_syncMutex);
    m_pollInterval = {};
    std::jthread thread = std::move(m_thread);
    syncing.unlock();
    thread = {};
    syncing.lock();
    if (m_sync && m_items.version() != m_syncedVersion)
        m_sync->synchronize(FolderSync::Direction::WriteOnly);
}

void LocalFolderService::useFolder(const QString &folder)
{
    m_sync = folder.isEmpty() ? nullptr
                              : std::make_unique<FolderSync>(folder, m_items, m_store, m_events);
    if (m_sync)
        m_sync->setTrust(m_trust);
    m_syncedFingerprint.clear();
    m_syncedVersion = m_items.version();
    setStatus({folder, {}, {}});
    if (!m_sync || m_thread.joinable() || m_pollInterval.count() == 0)
        return;
    m_thread = std::jthread([this, interval = m_pollInterval](const std::stop_token &stop) {
        const ThreadName name(u"Workspace Folder Thread"_s);
        while (sleepUnlessStopped(interval, stop)) {
            const std::lock_guard syncing(m_syncMutex);
            poll();
        }
    });
}

// Waits until the files have been left alone for one interval, because an editor or git may still
// be writing them.
void LocalFolderService::poll()
{
    if (!m_sync)
        return;
    const QByteArray fingerprint = layoutFingerprint(m_sync->tree());
    if (fingerprint == std::exchange(m_polledFingerprint, fingerprint)
        && (fingerprint != m_syncedFingerprint || m_items.version() != m_syncedVersion))
        synchronizeNow();
}

void LocalFolderService::synchronizeNow()
{
    if (!m_sync)
        return;
    m_syncedFingerprint = layoutFingerprint(m_sync->tree());
    m_syncedVersion = m_items.version();
    setStatus(m_sync->synchronize(FolderSync::Direction::Both));
}

void LocalFolderService::setStatus(FolderStatus status)
{
    status.trust = m_trust;
    const FolderStatus old = this->status();
    if (status == old)
        return;

    {
        const std::lock_guard lock(m_mutex);
        m_status = status;
    }

    if (status.issues != old.issues || status.error != old.error)
        ++m_differencesVersion;
    if (!status.error.isEmpty() && status.error != old.error)
        Log::warning("engine", u"The workspace's files are not synchronized. "_s + status.error);
    for (const FolderIssue &issue : status.issues) {
        if (issue.kind != FolderIssue::Kind::SetAside
            && std::ranges::count(old.issues, issue.item, &FolderIssue::item) == 0)
            Log::warning("engine", u"The workspace and its files differ in "_s + issue.path);
    }

    for (const QString &omission : status.omissions) {
        if (!old.omissions.contains(omission))
            Log::warning("engine", omission);
    }

    for (const QString &place : status.possibleSecrets) {
        if (!old.possibleSecrets.contains(place))
            Log::warning("engine", u"The workspace's files may contain a secret in "_s + place);
    }
    QMetaObject::invokeMethod(this, &FolderService::statusChanged, Qt::QueuedConnection);
}

FolderStatus LocalFolderService::status() const
{
    const std::lock_guard lock(m_mutex);
    return m_status;
}

Result<void> LocalFolderService::saveLink(const QString &folder)
{
    ASSIGN_OR_RETURN(const Isolation isolation, EndpointRepository::readIsolation(m_store));
    if (isolation == Isolation::Isolated && QFileInfo(folder).isWritable())
        RETURN_IF_ERROR(writeIsolationMark(folder, m_dataDir));
    if (m_sync && readIsolationMark(m_sync->tree().root()) == m_dataDir)
        removeIsolationMark(m_sync->tree().root());

    ASSIGN_OR_RETURN(StoredSettings changes, FolderSync::resetChanges(m_store));
    changes.push_back({folderLinkCategory, u"folder"_s, folder});
    changes.push_back({folderLinkCategory, u"workspace"_s, m_dataDir});
    changes.push_back({folderLinkCategory, folderTrustName, std::nullopt});
    RETURN_IF_ERROR(m_store.saveSettings(changes));
    m_trust = FolderTrust::Untrusted;
    useFolder(folder);
    return {};
}

QFuture<Result<void>> LocalFolderService::link(const QString &folder)
{
    const auto work = [this, folder]() -> Result<void> {
        if (!QDir::isAbsolutePath(folder))
            return Error{ErrorCode::Invalid, u"\"%1\" is not an absolute path"_s.arg(folder)};
        const FolderTree tree(QDir::cleanPath(folder));
        if (const QString real = QDir(folder).canonicalPath(); !real.isEmpty()
            && QString(m_dataDir + u'/').startsWith(real == u"/" ? real : QString(real + u'/'))) {
            return Error{ErrorCode::Invalid,
                         u"%1 contains the workspace's database and key, which must stay out of "
                         "version control. Choose another folder."_s.arg(tree.root())};
        }
        if (!hasLayout(tree))
            RETURN_IF_ERROR(MillraceLayout::mark(tree));
        ASSIGN_OR_RETURN(const ProjectFolder project, ProjectFolder::read(tree.root()));
        if (const Result<void> added = layoutOf(tree)->prepare(); !added) // It may be read-only.
            Log::warning("engine", u"Editors get no completion. "_s + added.error().message);
        const std::lock_guard syncing(m_syncMutex);
        if (!m_sync || m_sync->tree().root() != tree.root())
            RETURN_IF_ERROR(saveLink(tree.root()));
        if (const auto taken = m_items.importSettings(project.settings(),
                                                      FolderItems::Consent::None);
            !taken)
            Log::warning("engine",
                         u"The folder's settings were not read. "_s + taken.error().message);
        RETURN_IF_ERROR(m_sync->keepSettings());
        synchronizeNow();
        return {};
    };
    return m_runner.change(folderChangeKey, {u"Link folder"_s, {{u"path"_s, folder}}}, work);
}

QFuture<Result<void>> LocalFolderService::unlink()
{
    return m_runner.change(folderChangeKey, {u"Unlink folder"_s}, [this] {
        const std::lock_guard syncing(m_syncMutex);
        return saveLink({});
    });
}

QFuture<Result<void>> LocalFolderService::synchronize()
{
    return m_runner.run([this] {
        const std::lock_guard syncing(m_syncMutex);
        synchronizeNow();
        return Result<void>();
    });
}

QFuture<Result<QStringList>> LocalFolderService::differences(const std::vector<ChannelId> &ids)
{
    return m_runner.run([this, ids]() -> Result<QStringList> { return readDifferences(ids); });
}

// This runs between the tasks of a channel, which the holder of the mutex may be waiting for.
QStringList LocalFolderService::readForScript(const ChannelId &id)
{
    if (const std::unique_lock syncing(m_syncMutex, std::chrono::seconds(5)); syncing.owns_lock())
        return readUntilStable({id});
    return knownDifferences({id});
}

QStringList LocalFolderService::readDifferences(const std::vector<ChannelId> &ids)
{
    const std::lock_guard syncing(m_syncMutex);
    return readUntilStable(ids);
}

QStringList LocalFolderService::readUntilStable(const std::vector<ChannelId> &ids)
{
    constexpr int maxReadings = 5;
    for (int reading = 0; reading < maxReadings; ++reading) {
        synchronizeNow();
        // Otherwise git may have been writing, and what was read may be a part of two commits.
        if (!m_sync || layoutFingerprint(m_sync->tree()) == m_syncedFingerprint)
            return knownDifferences(ids);
    }
    return {m_sync->tree().root() + u": the files keep changing"_s};
}

QStringList LocalFolderService::knownDifferences(const std::vector<ChannelId> &ids) const
{
    const std::lock_guard lock(m_mutex);
    if (!m_status.error.isEmpty())
        return {m_status.error};
    QStringList sentences;
    for (const FolderIssue &issue : m_status.issues) {
        if (issue.kind == FolderIssue::Kind::HasSecrets) // The files have no newer version.
            continue;
        const bool isMeant = ids.empty()
            ? issue.kind != FolderIssue::Kind::SetAside
                && (issue.itemKind == FolderItemKind::Channel || !issue.channels.empty())
            : std::ranges::find_first_of(issue.channels, ids) != issue.channels.end();
        if (isMeant)
            sentences << differenceSentence(issue);
    }
    return sentences;
}

QStringList LocalFolderService::differencesOutsideChannels() const
{
    const std::lock_guard lock(m_mutex);
    QStringList sentences;
    for (const FolderIssue &issue : m_status.issues) {
        if (issue.channels.empty() && issue.kind != FolderIssue::Kind::HasSecrets
            && issue.kind != FolderIssue::Kind::SetAside)
            sentences << differenceSentence(issue);
    }
    return sentences;
}

QFuture<Result<void>> LocalFolderService::setTrust(FolderTrust trust)
{
    const bool isTrusted = trust == FolderTrust::Trusted;
    const auto work = [this, trust, isTrusted]() -> Result<void> {
        const std::lock_guard syncing(m_syncMutex);
        if (!m_sync)
            return Error{ErrorCode::NotFound, u"No folder is linked"_s};
        RETURN_IF_ERROR(m_store.saveSetting(folderLinkCategory, folderTrustName,
                                            isTrusted ? u"true"_s : u"false"_s));
        m_trust = trust;
        m_sync->setTrust(trust);
        synchronizeNow();
        for (const FolderKey &key : m_items.keys()) {
            if (isTrusted && !key.id.isEmpty() && knownDifferences({key.id}).isEmpty())
                RETURN_IF_ERROR(m_items.approve(key.id));
        }
        const FolderStatus now = status();
        const bool hasSameCode = now.error.isEmpty()
            && std::ranges::count(now.issues, FolderItemKind::CodeTemplates, &FolderIssue::itemKind)
                == 0;
        if (isTrusted && hasSameCode)
            RETURN_IF_ERROR(m_items.approveCode());
        return {};
    };

    return m_runner.change(folderChangeKey,
                           {isTrusted ? u"Trust folder"_s : u"Stop trusting folder"_s}, work);
}

Result<void> LocalFolderService::decide(const QString &item, const Decision &decision)
{
    const std::lock_guard syncing(m_syncMutex);
    synchronizeNow();
    const std::vector<FolderIssue> issues = status().issues;
    const auto found = std::ranges::find(issues, item, &FolderIssue::item);
    if (found == issues.end())
        return Error{ErrorCode::NotFound, u"There is nothing to decide about %1"_s.arg(item)};
    const Result<void> decided = decision(*found);
    synchronizeNow();
    return decided;
}

QFuture<Result<void>> LocalFolderService::setAside(const QString &item)
{
    return m_runner.change(
        folderChangeKey, {u"Set channel aside"_s, {{u"item"_s, item}}}, [this, item] {
            return decide(item,
                          [this](const FolderIssue &issue) { return m_sync->setAside(issue); });
        });
}

QFuture<Result<void>> LocalFolderService::resolve(const QString &item, const QByteArray &version,
                                                  FolderSide side, UndeliveredMessages undelivered)
{
    const auto work = [this, item, version, side, undelivered] {
        return decide(item, [&](FolderIssue issue) {
            if (!version.isEmpty())
                issue.version = version;
            return m_sync->resolve(issue, side, undelivered);
        });
    };
    const QString name = side == FolderSide::Files ? u"Take version from files"_s
                                                   : u"Keep version of workspace"_s;
    return m_runner.change(folderChangeKey, {name, {{u"item"_s, item}}}, work);
}

QFuture<Result<QStringList>> LocalFolderService::load(const QString &folder)
{
    const auto work = [this, folder]() -> Result<QStringList> {
        ASSIGN_OR_RETURN(const ProjectFolder project, ProjectFolder::read(folder));
        QStringList reasons;
        for (const Error &error : project.errors())
            reasons << error.message;
        RETURN_IF_ERROR(m_items.importSettings(project.settings(), FolderItems::Consent::Given));
        for (FoundItem found : project.items()) {
            if (found.key.kind == FolderItemKind::As4) // A profile could start to pull messages.
                continue;
            if (found.key.kind == FolderItemKind::DocumentTypes) { // The files have no connections.
                for (PropertyTree &type : found.item->document.children)
                    type.set("connection", publisher::localConnection.latin1());
            }
            Result<std::optional<FolderItem>> current = m_items.find(found.key);
            const auto stored = current
                ? m_items.store(found.key, *found.item, FolderItems::Consent::Given,
                                FolderTrust::Untrusted, *current)
                : current.error();
            if (!stored)
                reasons << u"%1: %2"_s.arg(found.mainPath(), stored.error().message);
        }
        return reasons;
    };
    return m_runner.change(folderChangeKey, {u"Load folder"_s, {{u"path"_s, folder}}}, work);
}

} // namespace millrace
