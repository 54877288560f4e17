// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/api/channel_service.h"
#include "engine/base/secret_key.h"
#include "ui/common/document/channel_document.h"

#include <QTimer>

#include <functional>
#include <map>
#include <memory>

namespace millrace::ui {

/// Provides one shared ChannelDocument per channel, which lives as long as someone holds it.
///
/// To survive a crash, unsaved edits are copied to the workspace's "recovery" folder within ten
/// seconds, and come back when the document is next opened. Write errors are reported through
/// recoveryFailed(). UI thread only.
class ChannelDocuments : public QObject
{
    Q_OBJECT

public:
    /// `key` encrypts the recovery copies, which contain passwords.
    ChannelDocuments(ChannelService &channelService, const QString &dataDir, SecretKey key,
                     QObject *parent = nullptr);

    /// Returns true if a change from elsewhere would interrupt the user now. It must then call
    /// `retry` later, unless `document` is destroyed first.
    using Postponer = std::function<bool(QObject *document, std::function<void()> retry)>;
    /// Without a postponer, documents follow the stored channels at once.
    void setPostponer(Postponer postpone) { m_postpone = std::move(postpone); }

    /// Returns the channel's document, or null if the channel does not exist.
    std::shared_ptr<ChannelDocument> open(const ChannelId &id);
    /// Returns the open documents.
    std::vector<std::shared_ptr<ChannelDocument>> all() const;

    /// Describes a recovery copy.
    struct Recovery
    {
        ChannelId channelId;
        QString name;
    };
    /// Returns the copies that can be read. Their channels may have been deleted.
    std::vector<Recovery> recoveries() const;
    /// Discards the channel's unsaved edits, and their recovery copy.
    void discard(const ChannelId &id);
    /// Closes the documents of deleted channels. Their unsaved edits stay as recovery copies.
    void closeDeleted();
    /// Saves a deleted channel again, as it was before the edits in its recovery copy. Fails like
    /// ChannelService::saveChannel(), or if the copy cannot be read.
    QFuture<Result<void>> restoreDeleted(const ChannelId &id);
    /// Writes the pending recovery copies now.
    void writeRecoveryCopies();

Q_SIGNALS:
    void opened(millrace::ui::ChannelDocument *document);
    /// Emitted when the modified state of any document changes.
    void modifiedChanged();
    /// Emitted when a deleted channel has left unsaved edits, or those are discarded.
    void deletedEditsChanged();
    /// Reports that a recovery copy could not be written. `reason` names the file.
    void recoveryFailed(const QString &reason);

private:
    void watch(const std::shared_ptr<ChannelDocument> &document);
    void follow(const std::vector<ChannelSnapshot> &channels);
    void followStored(ChannelDocument *document);
    QString recoveryFile(const ChannelId &id) const;
    Result<ChannelDocument::Draft> readCopy(const QString &fileName) const;
    void removeCopy(const ChannelId &id);

    ChannelService &m_channelService;
    const QString m_dataDir;
    const SecretKey m_key;
    std::map<ChannelId, std::weak_ptr<ChannelDocument>> m_documents;
    std::map<ChannelId, bool> m_changed; ///< Whether changed since the last copy.
    /// Revision and enabled flag, to detect saves.
    std::map<ChannelId, std::pair<int, bool>> m_seen;
    QTimer m_recoveryTimer;
    Postponer m_postpone;
};

} // namespace millrace::ui
