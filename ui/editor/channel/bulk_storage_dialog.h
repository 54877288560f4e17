// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/api/channel_service.h"
#include "ui/common/widgets/tab_order.h"

class QComboBox;
class QProgressBar;
class QPushButton;
class QSpinBox;

namespace millrace::ui {

class ChannelDocuments;
class MessageBar;

/// Sets the storage mode and the pruning of several channels, saving one after the other. It skips
/// and names the channels that have unsaved edits or a queue that the mode does not allow. Closing
/// it stops the work, and deletes it. UI thread only.
class BulkStorageDialog : public Dialog
{
    Q_OBJECT

public:
    /// `service` and `documents` must outlive the dialog.
    BulkStorageDialog(ChannelService &service, const ChannelDocuments &documents,
                      std::vector<ChannelId> channels, QWidget *parent = nullptr);

private:
    void start();
    void saveNext();
    Result<ChannelConfig> changed(const ChannelConfig &channel) const;
    void finish();

    ChannelService &m_service;
    const ChannelDocuments &m_documents;
    const std::vector<ChannelId> m_channels;
    size_t m_next = 0;
    QStringList m_skipped; ///< A line for each channel, with the reason.
    QWidget *m_fields;
    QComboBox *m_mode;
    QSpinBox *m_metadataDays;
    QSpinBox *m_contentDays;
    QProgressBar *m_progress;
    MessageBar *m_bar;
    QPushButton *m_save = nullptr;
};

} // namespace millrace::ui
