// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/common/core/page.h"

namespace millrace {
class TestPeerService;
}

namespace millrace::ui {

class ChannelList;
class SenderPane;

/// The page "testPeer", with the test sender and the test listener side by side. It stores nothing.
/// Closing it stops the listener. UI thread only.
class TestPeerPage : public Page
{
    Q_OBJECT

public:
    /// `service` must outlive this object. `channels` suggests a free port.
    TestPeerPage(TestPeerService &service, const ChannelList &channels, QWidget *parent = nullptr);

    NavigationTarget location() const override;
    void goTo(const NavigationTarget &) override {}
    QString title() const override;
    QString iconName() const override;
    QString helpKeyword() const override;
    /// See SenderPane::loadMessage().
    void loadMessage(const QStringList &fileNames);

private:
    SenderPane *m_sender = nullptr;
};

} // namespace millrace::ui
