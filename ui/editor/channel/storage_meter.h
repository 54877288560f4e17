// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/api/message_service.h"
#include "ui/editor/channel/storage_table_model.h"

#include <QObject>

namespace millrace::ui {

/// Returns the size of `message` in bytes, indexed by StorageRow.
std::array<double, storageRowCount> messageBytes(const Message &message);

/// Measures a channel's storage cost per message by sampling its latest messages. Those that cannot
/// be read are left out. UI thread only.
class StorageMeter : public QObject
{
    Q_OBJECT

public:
    /// `messageService` must outlive this object.
    StorageMeter(MessageService &messageService, ChannelId id, QObject *parent = nullptr);

    /// Starts a measurement unless one is running. Emits measured() when cost() has been updated.
    void measure();
    const StorageCost &cost() const { return m_cost; }

Q_SIGNALS:
    void measured();

private:
    void load();
    void addSample(const Message &message);
    void finish();

    MessageService &m_messageService;
    ChannelId m_id;
    std::vector<MessageId> m_waiting;
    std::array<double, storageRowCount> m_sums{};
    int m_count = 0;
    int m_revision = 0; ///< That of the messages in m_sums.
    bool m_isMeasuring = false;
    double m_perDay = 0;
    StorageCost m_cost;
};

} // namespace millrace::ui
