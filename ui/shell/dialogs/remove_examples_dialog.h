// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/api/engine_services.h"
#include "ui/common/channel_commands/installed_examples.h"
#include "ui/common/widgets/tab_order.h"

class QPushButton;
class QTreeWidget;

namespace millrace::ui {

class ChannelDocuments;
class ErrorLine;

/// Lists the channels of the examples, and deletes the checked ones. Those that the user has edited
/// or used start unchecked. It shows its own errors, and deletes itself when closed. UI thread
/// only.
class RemoveExamplesDialog : public Dialog
{
    Q_OBJECT

public:
    /// The services and `documents` must outlive this object.
    RemoveExamplesDialog(const EngineServices &services, const ChannelDocuments &documents,
                         QWidget *parent);

    /// Does nothing while channels are being deleted, so that an error is not lost.
    void reject() override;

private:
    void findUntouched(std::vector<InstalledExample> remaining);
    using WithExamples = std::function<void(const std::vector<InstalledExample> &)>;
    void countLaterMessages(const ChannelId &id, const std::function<void()> &then);
    void examine(const WithExamples &then);
    QString useText(const InstalledExample &example) const;
    void list(const std::vector<InstalledExample> &examples);
    void fail(const QString &text);
    std::vector<InstalledExample> checked() const;
    void confirm(const std::vector<InstalledExample> &now);
    void remove(std::vector<InstalledExample> remaining);

    ChannelService &m_channels;
    HistoryService &m_history;
    MessageService &m_messages;
    MonitorService &m_monitor;
    TestService &m_tests;
    const ChannelDocuments &m_documents;
    /// The revision of each example that was found as it was installed, without further tests.
    std::map<ChannelId, qint64> m_untouched;
    std::vector<InstalledExample> m_listed;
    bool m_isRemoving = false;
    std::map<ChannelId, qint64> m_laterMessages; ///< See laterExampleMessages().
    QTreeWidget *m_list;
    ErrorLine *m_error;
    QPushButton *m_remove = nullptr;
};

} // namespace millrace::ui
