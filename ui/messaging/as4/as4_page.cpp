// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/messaging/as4/as4_page.h"

#include "engine/base/literals.h"
#include "ui/common/widgets/message_bar.h"
#include "ui/messaging/as4/configuration_tabs.h"
#include "ui/messaging/as4/transfers_tab.h"

namespace millrace::ui {

As4Page::As4Page(As4Service &service, const MessagingWorkspace &workspace, QWidget *parent)
    : AdminPage(PageId::As4, parent)
{
    auto *feed = new As4Feed(service, this);
    const As4Context context{service, workspace, *feed, bar()};
    m_transfers = new TransfersTab(context, this);
    auto *profiles = new ProfilesTab(context, this);
    connect(profiles, &ProfilesTab::testSubmitted, this, [this](as4::TransferId id) {
        goTo({PageId::As4, {}, TabPlace{AdminTabId::Transfers}});
        m_transfers->selectNew(id);
        bar().show(MessageBar::Kind::Info, tr("The test checks the URL, parties and signatures."),
                   tr("Only a real message checks the service, action and encryption."));
    });
    connect(m_transfers, &TransfersTab::profileRequested, this,
            [this, profiles](const QString &name) {
                goTo({PageId::As4, {}, TabPlace{AdminTabId::Profiles}});
                profiles->open(name);
            });
    addTab(AdminTabId::Transfers, m_transfers);
    addTab(AdminTabId::Profiles, profiles);
    addTab(AdminTabId::Policies, new PoliciesTab(context, this));
    addTab(AdminTabId::As4Settings, new As4SettingsTab(context, this));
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
