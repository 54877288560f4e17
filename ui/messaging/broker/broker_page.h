// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/common/tabbed_page/admin_page.h"
#include "ui/messaging/prerequisites/prerequisites.h"

class QLabel;

namespace millrace {
class BrokerService;
class PublisherService;
} // namespace millrace

namespace millrace::ui {

class BrokerFeed;
class ColorLabel;
struct BrokerContext;

/// The page "broker", which administers the embedded broker and the publisher. It polls them while
/// it is visible, which does not start the broker.
///
/// UI thread only.
class BrokerPage : public AdminPage
{
    Q_OBJECT

public:
    /// The services must outlive this object.
    BrokerPage(BrokerService &broker, PublisherService &publisher,
               const MessagingWorkspace &workspace, QWidget *parent = nullptr);

    QString title() const override;
    QString iconName() const override;
    QString helpKeyword() const override;
    QString outlineDetail(const NavigationTarget &part) const override;

Q_SIGNALS:
    /// Asks for the dialog that sends a message to a channel.
    void sendRequested(const QString &channelId);

private:
    BrokerContext context() const;
    void addControls();
    void showState() override;
    QString problem() const override;
    void switchState();

    BrokerService &m_broker;
    PublisherService &m_publisher;
    const MessagingWorkspace m_workspace;
    BrokerFeed *m_feed;
    QAction *m_switch = nullptr;
    ColorLabel *m_state = nullptr;
    QLabel *m_url = nullptr;
    qint64 m_deadMessages = 0;
    qint64 m_storedDocuments = 0;
};

} // namespace millrace::ui
