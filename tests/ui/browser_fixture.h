// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/literals.h"
#include "engine/services/engine.h"
#include "tests/support/idle.h"
#include "tests/support/need.h"
#include "tests/ui/adt_channel.h"
#include "ui/messages/message_browser.h"
#include "ui/messages/message_table_model.h"
#include "ui/messages/message_table_view.h"

#include <QApplication>
#include <QLineEdit>
#include <QSettings>
#include <QTemporaryDir>
#include <QTest>

namespace millrace::ui::test {

/// A base for tests of the Message Browser on a running ADT channel. UI thread only.
class BrowserFixture
{
protected:
    explicit BrowserFixture(QSize browserSize) : m_size(browserSize) {}

    /// Deploys the channel in a new workspace.
    void startEngine()
    {
        using millrace::test::need;
        QSettings().clear();
        m_folder = std::make_unique<QTemporaryDir>();
        m_engine = need(Engine::open({.dataDir = m_folder->filePath(u"data"_s)}));
        millrace::test::trackEngine(*m_engine);
        m_channel = need(m_engine->channels().importXml(adtChannel(m_folder->path())).result())
                        .channels.front();
        need(m_engine->deployment().apply(ChannelAction::Deploy, m_channel).result());
    }
    void stopEngine()
    {
        m_browser.reset();
        m_engine.reset();
    }
    /// Shows the browser as the active window.
    void open()
    {
        m_browser = std::make_unique<MessageBrowser>(m_engine->channels(), m_engine->deployment(),
                                                     m_engine->messages(), m_channel);
        m_browser->setSearchKey(m_engine->recoveryKey());
        m_browser->resize(m_size);
        m_browser->show();
        QApplication::setActiveWindow(m_browser.get());
        QVERIFY(QTest::qWaitForWindowActive(m_browser.get()));
    }
    /// Sends the messages adt(first) to adt(last).
    void send(int first, int last)
    {
        for (int number = first; number <= last; ++number) {
            RawMessage message;
            message.content = adt(number);
            millrace::test::need(m_engine->messages().send(m_channel, message).result());
        }
    }
    /// Replaces the filter and applies it.
    void type(const QString &text)
    {
        line()->setFocus();
        QTest::keyClick(line(), Qt::Key_A, Qt::ControlModifier);
        QTest::keyClicks(line(), text);
        QTest::keyClick(line(), Qt::Key_Return);
    }
    QLineEdit *line() const { return m_browser->findChild<QLineEdit *>(u"filterLine"_s); }
    MessageTableModel *model() const
    {
        return static_cast<MessageTableModel *>(m_browser->table()->messages());
    }

    const QSize m_size;
    std::unique_ptr<QTemporaryDir> m_folder;
    std::unique_ptr<Engine> m_engine;
    ChannelId m_channel;
    std::unique_ptr<MessageBrowser> m_browser;
};

} // namespace millrace::ui::test
