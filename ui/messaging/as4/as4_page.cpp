// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/messaging/as4/as4_page.h"

#include "engine/base/literals.h"
#include "ui/messaging/as4/configuration_tabs.h"
#include "ui/messaging/as4/transfers_tab.h"

#include <QAction>
#include <QToolButton>

namespace millrace::ui {

As4Page::As4Page(As4Service &service, const ConfigurationService &workspace,
                 const ChannelList &channels, QWidget *parent)
    : AdminPage(PageId::As4, tr("Parts of the AS4 page"), parent)
{
    auto *feed = new As4Feed(service, this);
    const As4Context context{service, workspace, channels, *feed, bar()};
    const QToolButton *settings = addButton(tabRow(), u"settings"_s, tr("AS4 settings…"),
                                            u"settings"_s);
    connect(settings->defaultAction(), &QAction::triggered, this, [this, context] {
        // Not from the feed, which has only the defaults until its first read has succeeded.
        whenReady(this, context.service.configuration(),
                  [this, context](const Result<as4::Configuration> &configuration) {
                      if (configuration)
                          As4Dialogs::editSettings(context, configuration->settings, this);
                      else
                          bar().show(MessageBar::Kind::Error, configuration.error().message);
                  });
    });

    m_transfers = new TransfersTab(context, this);
    connect(m_transfers, &TransfersTab::navigationRequested, this, &Page::navigationRequested);
    addTab(AdminTabId::Transfers, tr("Transfers"), m_transfers);
    addTab(AdminTabId::Policies, tr("Conformance policies"), new PoliciesTab(context, this));
    addTab(AdminTabId::Profiles, tr("Exchange profiles"), new ProfilesTab(context, this));
    follow(feed);
}

void As4Page::goTo(const NavigationTarget &location)
{
    AdminPage::goTo(location);
    if (const auto *place = location.at<TabPlace>(); place && place->transfer > 0)
        m_transfers->select(place->transfer);
}

QString As4Page::title() const
{
    return tr("AS4");
}

QString As4Page::iconName() const
{
    return u"globe"_s;
}

QString As4Page::helpKeyword() const
{
    return u"The AS4 page"_s;
}

} // namespace millrace::ui

#include "moc_as4_page.cpp"
