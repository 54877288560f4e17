// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/common/tabbed_page/admin_page.h"
#include "ui/messaging/prerequisites/prerequisites.h"

namespace millrace {
class As4Service;
} // namespace millrace

namespace millrace::ui {

class TransfersTab;

/// The page "as4", which shows AS4 transfers and edits the configuration. UI thread only.
class As4Page : public AdminPage
{
    Q_OBJECT

public:
    /// `service` must outlive this object.
    As4Page(As4Service &service, const MessagingWorkspace &workspace, QWidget *parent = nullptr);

    QString title() const override;
    QString iconName() const override;
    QString helpKeyword() const override;
    void goTo(const NavigationTarget &location) override;

private:
    TransfersTab *m_transfers = nullptr;
};

} // namespace millrace::ui
