// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/secrets/certificate.h"
#include "ui/common/tabbed_page/admin_page.h"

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
    using ListCertificates = std::function<std::vector<CertificateInfo>()>;

    /// The services must outlive this object.
    BrokerPage(BrokerService &broker, PublisherService &publisher, ListCertificates certificates,
               QWidget *parent = nullptr);

    QString title() const override;
    QString iconName() const override;
    QString helpKeyword() const override;

private:
    BrokerContext context() const;
    void addControls();
    void showState() override;
    QString problem() const override;
    void switchState();
    void editSettings();
    void editUsers();

    BrokerService &m_broker;
    PublisherService &m_publisher;
    const ListCertificates m_certificates;
    BrokerFeed *m_feed;
    QAction *m_switch = nullptr;
    ColorLabel *m_state = nullptr;
    QLabel *m_url = nullptr;
};

} // namespace millrace::ui
