// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/document/channel_documents.h"

#include "engine/authoring/documents.h"
#include "engine/base/durable_file.h"
#include "engine/base/literals.h"

#include <QDir>
#include <QFile>
#include <QFileInfo>

#include <chrono>

namespace millrace::ui {

using namespace std::chrono_literals;

ChannelDocuments::ChannelDocuments(ChannelService &channelService, const QString &dataDir,
                                   SecretKey key, QObject *parent)
    : QObject(parent), m_channelService(channelService), m_dataDir(dataDir), m_key(std::move(key))
{
    m_recoveryTimer.setSingleShot(true);
    m_recoveryTimer.setInterval(10s);
    connect(&m_recoveryTimer, &QTimer::timeout, this, &ChannelDocuments::writeRecoveryCopies);
    connect(&m_channelService, &ChannelService::channelsChanged, this, &ChannelDocuments::follow);
    connect(&m_channelService, &ChannelService::channelListChanged, this,
            [this] { follow(m_channelService.snapshots()); });
    follow(m_channelService.snapshots());
}

std::shared_ptr<ChannelDocument> ChannelDocuments::open(const ChannelId &id)
{
    if (auto document = m_documents[id].lock())
        return document;
    Result<ChannelConfig> channel = m_channelService.channelConfig(id);
    if (!channel) {
        m_documents.erase(id);
        return nullptr;
    }
    auto document = std::make_shared<ChannelDocument>(m_channelService, std::move(*channel));
    m_documents[id] = document;
    watch(document);
    Q_EMIT opened(document.get());
    return document;
}

void ChannelDocuments::watch(const std::shared_ptr<ChannelDocument> &document)
{
    ChannelDocument *edited = document.get();
    const ChannelId id = edited->id();
    connect(edited, &ChannelDocument::changed, this, [this, id] {
        m_changed[id] = true;
        if (!m_recoveryTimer.isActive())
            m_recoveryTimer.start();
    });
    connect(edited, &ChannelDocument::modifiedChanged, this, [this, id](bool isModified) {
        if (!isModified)
            discardOwnCopy(id);
        Q_EMIT modifiedChanged();
    });
    connect(edited, &QObject::destroyed, this, [this, id] {
        m_changed.erase(id);
        Q_EMIT modifiedChanged();
    });
}

// Snapshots arrive for every statistics change, so compare documents only after a save.
void ChannelDocuments::follow(const std::vector<ChannelSnapshot> &channels)
{
    for (const ChannelSnapshot &channel : channels) {
        const std::pair seen(channel.revision, channel.enabled);
        const auto [known, isNew] = m_seen.try_emplace(channel.id, seen);
        if (isNew || std::exchange(known->second, seen) == seen)
            continue;
        if (const auto document = m_documents[channel.id].lock())
            document->compareWithStored();
    }
}

std::vector<std::shared_ptr<ChannelDocument>> ChannelDocuments::all() const
{
    std::vector<std::shared_ptr<ChannelDocument>> documents;
    for (const auto &[id, weak] : m_documents) {
        if (auto document = weak.lock())
            documents.push_back(std::move(document));
    }
    return documents;
}

QString ChannelDocuments::recoveryFile(const ChannelId &id) const
{
    QString name = id;
    name.replace(QLatin1Char('/'), QLatin1Char('_')); // IDs come from untrusted files.
    return QDir(m_dataDir).filePath(u"recovery/%1.xml"_s.arg(name));
}

Result<ChannelConfig> ChannelDocuments::readCopy(const QString &fileName) const
{
    QFile file(fileName);
    if (!file.open(QIODevice::ReadOnly))
        return Error{ErrorCode::Io, file.errorString()};
    ASSIGN_OR_RETURN(const QByteArray xml, m_key.decryptText(file.readAll()));
    return authoring::readChannelFile(xml);
}

void ChannelDocuments::writeRecoveryCopies()
{
    m_recoveryTimer.stop();
    for (const auto &document : all()) {
        bool &changed = m_changed[document->id()];
        if (!changed || !document->isModified())
            continue;
        const QString fileName = recoveryFile(document->id());
        if (!m_ownCopies.contains(document->id()) && QFile::exists(fileName))
            continue; // Keep an earlier run's copy until the user decides.
        const Result<QByteArray> copy = m_key.encryptText(
            writeProperties(document->recoveryCopy()));
        Result<void> written = copy
            ? createFolders(QFileInfo(fileName).path(), FileAccess::OwnerOnly)
            : Result<void>(copy.error());
        if (written)
            written = writeFileAtomically(fileName, *copy, FileAccess::OwnerOnly);
        if (!written) {
            Q_EMIT recoveryFailed(
                tr("Unsaved edits can't be backed up in %1: %2.")
                    .arg(QDir::toNativeSeparators(fileName), written.error().message));
            continue;
        }
        changed = false;
        m_ownCopies.insert(document->id());
    }
}

std::vector<ChannelDocuments::Recovery> ChannelDocuments::recoveries() const
{
    std::vector<Recovery> found;
    const QDir folder(QDir(m_dataDir).filePath(u"recovery"_s));
    for (const QFileInfo &info : folder.entryInfoList({u"*.xml"_s}, QDir::Files)) {
        const auto channel = readCopy(info.filePath());
        if (!channel)
            continue;
        if (!m_ownCopies.contains(channel->id))
            found.push_back({channel->id, channel->name, info.lastModified()});
    }
    return found;
}

Result<std::shared_ptr<ChannelDocument>> ChannelDocuments::recover(const ChannelId &id)
{
    ASSIGN_OR_RETURN(auto copy, readCopy(recoveryFile(id)));
    auto document = open(id);
    if (!document)
        return Error{ErrorCode::NotFound,
                     tr("The channel \"%1\" is no longer in this workspace.").arg(copy.name)};
    RETURN_IF_ERROR(document->recover(std::move(copy.document)));
    m_ownCopies.insert(id);
    if (!document->isModified())
        discardRecovery(id); // it had been saved after all
    return document;
}

void ChannelDocuments::discardOwnCopy(const ChannelId &id)
{
    m_changed[id] = false;
    if (m_ownCopies.erase(id) > 0)
        QFile::remove(recoveryFile(id));
}

void ChannelDocuments::discardRecovery(const ChannelId &id)
{
    m_ownCopies.erase(id);
    QFile::remove(recoveryFile(id));
    const auto document = m_documents[id].lock(); // Its edits can be copied now.
    m_changed[id] = document && document->isModified();
    if (m_changed[id])
        m_recoveryTimer.start();
}

} // namespace millrace::ui

#include "moc_channel_documents.cpp"
