// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/editor/test_peer/test_peer_page.h"

#include "engine/base/when_ready.h"
#include "ui/common/core/channel_list.h"
#include "ui/common/theme/fonts.h"
#include "ui/editor/test_peer/listener_pane.h"
#include "ui/editor/test_peer/sender_pane.h"

#include <QAction>
#include <QBoxLayout>
#include <QSplitter>

namespace millrace::ui {

TestPeerPage::TestPeerPage(TestPeerService &service, const ChannelList &channels, QWidget *parent)
    : Page(parent)
{
    constexpr int defaultSenderPort = 6660; // That of a new TCP Sender.
    setAcceptDrops(true); // The window passes the files to loadMessage().
    auto *splitter = new QSplitter(this);
    m_sender = new SenderPane(service, channels, splitter);
    auto *listener = new ListenerPane(service, splitter);
    const int margin = scaled(8, this);
    for (const QWidget *pane : std::initializer_list<QWidget *>{m_sender, listener})
        pane->layout()->setContentsMargins(margin, margin, margin, margin);
    splitter->setSizes({scaled(1000, this), scaled(1000, this)});
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->addWidget(splitter);
    connect(listener, &ListenerPane::statusChanged, this, &Page::ongoingChanged);
    addActions({m_sender->sendAction(), listener->listenAction()});
    whenReady(this, channels.findFreePort(defaultSenderPort), [this, listener](int port) {
        m_sender->suggestPort(port);
        listener->suggestPort(port);
    });
}

void TestPeerPage::loadMessage(const QStringList &fileNames)
{
    m_sender->loadMessage(fileNames);
}

NavigationTarget TestPeerPage::location() const
{
    return {PageId::TestPeer};
}

QString TestPeerPage::title() const
{
    return tr("Test sender and listener");
}

QString TestPeerPage::iconName() const
{
    return u"plug"_s;
}

QString TestPeerPage::helpKeyword() const
{
    return u"Test sender and listener"_s;
}

} // namespace millrace::ui

#include "moc_test_peer_page.cpp"
