// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/api/channel_service.h"
#include "engine/base/secret_key.h"
#include "ui/document/channel_document.h"

#include <QDateTime>
#include <QTimer>

#include <map>
#include <memory>
#include <set>

namespace millrace::ui {

/// Provides one shared ChannelDocument per channel, which lives as long as someone holds it.
///
/// To survive a crash, unsaved edits are copied to the workspace's "recovery" folder within ten
/// seconds. Write errors are reported through recoveryFailed(). UI thread only.
class ChannelDocuments : public QObject
{
    Q_OBJECT

public:
    /// `key` encrypts the recovery copies, which contain passwords.
    ChannelDocuments(ChannelService &channelService, const QString &dataDir, SecretKey key,
                     QObject *parent = nullptr);

    /// Returns the channel's document, or null if the channel does not exist.
    std::shared_ptr<ChannelDocument> open(const ChannelId &id);
    /// Returns the open documents.
    std::vector<std::shared_ptr<ChannelDocument>> all() const;

    /// Describes a recovery copy.
    struct Recovery
    {
        ChannelId channelId;
        QString name;
        QDateTime written;
    };
    /// Returns the copies left by an earlier run. They are not overwritten until they are recovered
    /// or discarded.
    std::vector<Recovery> recoveries() const;
    /// Opens the document and applies its recovery copy as one undo step. Fails with NotFound,
    /// Invalid or Io.
    Result<std::shared_ptr<ChannelDocument>> recover(const ChannelId &id);
    /// Deletes the channel's recovery copy, whichever run wrote it.
    void discardRecovery(const ChannelId &id);
    /// Deletes the channel's recovery copy only if this run wrote it.
    void discardOwnCopy(const ChannelId &id);
    /// Writes the pending recovery copies now.
    void writeRecoveryCopies();

Q_SIGNALS:
    void opened(millrace::ui::ChannelDocument *document);
    /// Emitted when the modified state of any document changes.
    void modifiedChanged();
    /// Reports that a recovery copy could not be written. `reason` names the file.
    void recoveryFailed(const QString &reason);

private:
    void watch(const std::shared_ptr<ChannelDocument> &document);
    void follow(const std::vector<ChannelSnapshot> &channels);
    QString recoveryFile(const ChannelId &id) const;
    Result<ChannelConfig> readCopy(const QString &fileName) const;

    ChannelService &m_channelService;
    const QString m_dataDir;
    const SecretKey m_key;
    std::map<ChannelId, std::weak_ptr<ChannelDocument>> m_documents;
    std::map<ChannelId, bool> m_changed; ///< Whether changed since the last copy.
    std::set<ChannelId> m_ownCopies; ///< The copies written by this run.
    /// Revision and enabled flag, to detect saves.
    std::map<ChannelId, std::pair<int, bool>> m_seen;
    QTimer m_recoveryTimer;
};

} // namespace millrace::ui
