// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "tests/ui/targets.h"
#include "tests/ui/workspace_fixture.h"
#include "ui/common/channel_commands/channel_template.h"
#include "ui/common/core/command_registry.h"
#include "ui/common/widgets/link_button.h"
#include "ui/common/widgets/message_bar.h"
#include "ui/shell/main_window.h"
#include "ui/shell/page_area.h"

namespace millrace::ui::test {

/// A main window on a new workspace that has the example channel, not deployed. UI thread only.
class ExampleWindow
{
public:
    explicit ExampleWindow(QSize size = {1440, 900}, const QString &language = u"en"_s,
                           Isolation isolation = Isolation::Ordinary)
        : m_workspace(isolation)
    {
        QSettings().setValue(u"language"_s, language);
        m_id = import(exampleChannel(freePort()));
        m_window = std::make_unique<MainWindow>(engine().services());
        m_window->resize(size);
        m_window->show();
        m_window->activateWindow();
        QVERIFY(QTest::qWaitForWindowActive(m_window.get()) && millrace::test::waitForIdle());
    }
    ~ExampleWindow()
    {
        m_window.reset();
        QSettings().remove(u"language"_s);
        Language(*qApp); // Restores the system's language for later tests.
    }

    MainWindow *operator->() const { return m_window.get(); }
    MainWindow &operator*() const { return *m_window; }
    Engine &engine() { return m_workspace.engine(); }
    Workspace &workspace() { return m_workspace; }
    const ChannelId &id() const { return m_id; }
    Page *page() const { return m_window->pages()->current(); }

    /// Returns the ID of the file's first channel, or an empty ID.
    ChannelId import(const QByteArray &xml)
    {
        const Result<ImportOutcome> outcome = await(engine().channels().importXml(xml));
        return outcome ? outcome->channels.front() : ChannelId();
    }
    /// Returns the engine's snapshot of a channel, by default the example.
    ChannelSnapshot snapshot(const ChannelId &id = {})
    {
        const std::vector<ChannelSnapshot> all = engine().channels().snapshots();
        return *std::ranges::find(all, id.isEmpty() ? m_id : id, &ChannelSnapshot::id);
    }
    /// Returns the visible widget called `name`, or null.
    template<typename Widget = QWidget>
    Widget *find(const char *name) const
    {
        const auto all = m_window->findChildren<Widget *>(QLatin1String(name));
        const auto found = std::ranges::find_if(all, &QWidget::isVisible);
        return found == all.end() ? nullptr : *found;
    }

    // These return false if they cannot act, and otherwise wait until the UI is idle.
    bool open(const QString &page, const QStringList &subpath = {})
    {
        const bool isOfChannel = page == u"channel"_s || page == u"steps"_s
            || page == u"messages"_s;
        m_window->navigateTo(targetAt(page, isOfChannel ? m_id : QString(), subpath));
        return millrace::test::waitForIdle() && pageName(this->page()->location().page) == page;
    }
    bool run(const QString &command)
    {
        QAction *action = m_window->registry()->find(command);
        if (!action || !action->isEnabled())
            return false;
        action->trigger();
        return millrace::test::waitForIdle();
    }
    bool press(Qt::Key key, Qt::KeyboardModifiers modifiers = {})
    {
        QWidget *focused = QApplication::focusWidget();
        QTest::keyClick(focused ? focused : m_window.get(), key, modifiers);
        return millrace::test::waitForIdle();
    }
    bool click(QWidget *widget)
    {
        if (!widget || !widget->isEnabled())
            return false;
        QTest::mouseClick(widget, Qt::LeftButton);
        return millrace::test::waitForIdle();
    }
    bool closeNotice()
    {
        const MessageBar *notice = MessageBar::noticeOf(*m_window);
        return notice && click(notice->findChild<QWidget *>(u"messageBarClose"_s));
    }
    bool clickLink(const QString &text)
    {
        for (LinkButton *link : m_window->findChildren<LinkButton *>()) {
            if (link->isVisible() && link->text() == text)
                return click(link);
        }
        return false;
    }

private:
    Workspace m_workspace;
    ChannelId m_id;
    std::unique_ptr<MainWindow> m_window;
};

} // namespace millrace::ui::test
