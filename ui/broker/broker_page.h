// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/core/page.h"

class QBoxLayout;
class QLabel;
class QStackedWidget;
class QTabBar;
class QTimer;
class QToolButton;

namespace millrace {
class BrokerService;
class PublisherService;
} // namespace millrace

namespace millrace::ui {

class BrokerFeed;
class BrokerTab;
class ColorLabel;
class ErrorLine;
class MessageBar;
struct BrokerContext;

/// The page "broker", which administers the embedded broker and the publisher. It polls them while
/// it is visible, which does not start the broker.
///
/// Its subpath is the tab: destinations, dead, clients, deliveries, types, outbound or audit. UI
/// thread only.
class BrokerPage : public Page
{
    Q_OBJECT

public:
    /// The services must outlive this object.
    BrokerPage(BrokerService &broker, PublisherService &publisher, QWidget *parent = nullptr);

    NavigationTarget location() const override;
    void goTo(const NavigationTarget &location) override;
    QString title() const override;
    QString iconName() const override;
    QString helpKeyword() const override;
    bool isMasking() const override;

protected:
    void showEvent(QShowEvent *event) override;
    void hideEvent(QHideEvent *event) override;

private:
    BrokerContext context() const;
    QToolButton *addButton(QBoxLayout *row, const QString &id, const QString &text,
                           const QString &symbol);
    QLayout *makeTabRow();
    QLayout *makeCommandRow();
    void addTab(const QString &id, const QString &title, BrokerTab *tab);
    void showTab();
    void showState();
    void switchState();
    void editSettings();
    void editUsers();

    BrokerService &m_broker;
    PublisherService &m_publisher;
    BrokerFeed *m_feed;
    QTimer *m_timer;
    MessageBar *m_bar;
    ErrorLine *m_problem;
    QTabBar *m_tabBar = nullptr;
    QAction *m_mask = nullptr;
    QAction *m_switch = nullptr;
    ColorLabel *m_state = nullptr;
    QLabel *m_url = nullptr;
    QStackedWidget *m_toolRows = nullptr;
    QStackedWidget *m_bodies = nullptr;
    QList<BrokerTab *> m_tabs;
};

} // namespace millrace::ui
