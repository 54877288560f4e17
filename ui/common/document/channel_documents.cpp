// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/document/channel_documents.h"

#include "engine/authoring/documents.h"
#include "engine/base/durable_file.h"
#include "engine/base/literals.h"
#include "engine/base/shared_promise.h"

#include <QDir>
#include <QFile>
#include <QFileInfo>
#include <QPointer>

#include <chrono>

namespace millrace::ui {

using namespace std::chrono_literals;

namespace {

// In a recovery copy, this last child of the channel has Draft::stored and Draft::saved.
constexpr char recoveryBaseName[] = "recoveryBase";

} // namespace

ChannelDocuments::ChannelDocuments(ChannelService &channelService, const QString &dataDir,
                                   SecretKey key, QObject *parent)
    : QObject(parent), m_channelService(channelService), m_dataDir(dataDir), m_key(std::move(key))
{
    m_recoveryTimer.setSingleShot(true);
    m_recoveryTimer.setInterval(10s);
    connect(&m_recoveryTimer, &QTimer::timeout, this, &ChannelDocuments::writeRecoveryCopies);
    connect(&m_channelService, &ChannelService::channelsChanged, this, &ChannelDocuments::follow);
    connect(&m_channelService, &ChannelService::channelListChanged, this, [this] {
        closeDeleted();
        follow(m_channelService.snapshots());
    });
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
    // A copy that cannot be read stays until the channel is edited.
    if (auto copy = readCopy(recoveryFile(id));
        copy && document->recover(std::move(*copy)) && !document->isModified())
        removeCopy(id); // It had been saved after all.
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
            removeCopy(id);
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
            followStored(document.get());
    }
}

void ChannelDocuments::followStored(ChannelDocument *document)
{
    const auto retry = [self = QPointer(this), document] {
        if (self)
            self->followStored(document);
    };
    if (!m_postpone || !m_postpone(document, retry))
        document->compareWithStored();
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

Result<ChannelDocument::Draft> ChannelDocuments::readCopy(const QString &fileName) const
{
    QFile file(fileName);
    if (!file.open(QIODevice::ReadOnly))
        return Error{ErrorCode::Io, file.errorString()};
    ASSIGN_OR_RETURN(const QByteArray xml, m_key.decryptText(file.readAll()));
    ASSIGN_OR_RETURN(PropertyTree edited, authoring::readElement(xml));
    const PropertyTree *found = edited.child(recoveryBaseName);
    if (!found || found->children.size() != 2) // Version 1.5 kept no base.
        return ChannelDocument::Draft{std::move(edited), {}, {}};

    const PropertyTree base = *found;
    edited.children.pop_back();
    return ChannelDocument::Draft{std::move(edited), base.children[0], base.children[1]};
}

void ChannelDocuments::writeRecoveryCopies()
{
    m_recoveryTimer.stop();
    for (const auto &document : all()) {
        bool &changed = m_changed[document->id()];
        if (!changed || !document->isModified())
            continue;
        const QString fileName = recoveryFile(document->id());
        ChannelDocument::Draft draft = document->draft();
        if (!draft.stored.name.isEmpty()) {
            PropertyTree &base = draft.edited.children.emplace_back();
            base.name = recoveryBaseName;
            base.children = {std::move(draft.stored), std::move(draft.saved)};
        }
        const Result<QByteArray> copy = m_key.encryptText(writeProperties(draft.edited));
        Result<void> written = copy
            ? createFolders(QFileInfo(fileName).path(), FileAccess::OwnerOnly)
            : Result<void>(copy.error());
        if (written)
            written = writeFileAtomically(fileName, *copy, FileAccess::OwnerOnly);
        if (!written) {
            Q_EMIT recoveryFailed(
                tr("Unsaved edits cannot be backed up in %1: %2.")
                    .arg(QDir::toNativeSeparators(fileName), written.error().message));
            continue;
        }
        changed = false;
    }
}

std::vector<ChannelDocuments::Recovery> ChannelDocuments::recoveries() const
{
    std::vector<Recovery> found;
    const QDir folder(QDir(m_dataDir).filePath(u"recovery"_s));
    for (const QFileInfo &info : folder.entryInfoList({u"*.xml"_s}, QDir::Files)) {
        if (const auto copy = readCopy(info.filePath()))
            found.push_back({copy->edited.string("id"), copy->edited.string("name")});
    }
    return found;
}

void ChannelDocuments::removeCopy(const ChannelId &id)
{
    m_changed[id] = false;
    QFile::remove(recoveryFile(id));
}

void ChannelDocuments::discard(const ChannelId &id)
{
    if (const auto document = m_documents[id].lock())
        document->reload();
    removeCopy(id);
    if (!m_channelService.channelConfig(id))
        Q_EMIT deletedEditsChanged();
}

void ChannelDocuments::closeDeleted()
{
    for (const auto &document : all()) {
        if (m_channelService.channelConfig(document->id()))
            continue;
        document->flush();
        const bool hasEdits = document->isModified();
        if (hasEdits)
            writeRecoveryCopies();
        document->disconnect(this);
        m_documents.erase(document->id());
        if (!hasEdits)
            continue;

        document->reload(); // Whoever still holds it has nothing to save.
        Q_EMIT modifiedChanged();
        Q_EMIT deletedEditsChanged();
    }
}

QFuture<Result<void>> ChannelDocuments::restoreDeleted(const ChannelId &id)
{
    const auto copy = readCopy(recoveryFile(id));
    if (!copy)
        return readyFuture(Result<void>(copy.error()));
    const auto channel = authoring::readChannel(copy->stored.name.isEmpty() ? copy->edited
                                                                            : copy->stored);
    return channel ? m_channelService.saveChannel(*channel, Original<ChannelConfig>::absent())
                   : readyFuture(Result<void>(channel.error()));
}

} // namespace millrace::ui

#include "moc_channel_documents.cpp"
