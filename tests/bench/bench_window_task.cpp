// SPDX-License-Identifier: GPL-3.0-or-later
// Times one task in the window for tests/bench/suite, until the UI is idle, and prints JSON.
//
// bench_window_task --data-dir DIR --settings DIR [--socket PATH] TASK
//
// open                 Opens the workspace and the window. Counts the channels.
// pages                Shows each page, and the editor of a channel. Counts them.
// browser CHANNEL      Shows the messages of the channel with this ID. Counts the rows.
// search CHANNEL TEXT  Searches them. Counts the rows.
//
// With --socket, the window is attached to the engine that listens there.

#include "engine/base/large_blocks.h"
#include "engine/base/literals.h"
#include "engine/services/rpc/remote_engine.h"
#include "tests/ui/workspace_fixture.h"
#include "ui/messages/message_browser.h"
#include "ui/messages/message_table_model.h"
#include "ui/messages/message_table_view.h"
#include "ui/messages/messages_page.h"
#include "ui/shell/main_window.h"
#include "ui/shell/page_area.h"
#include "ui/shell/pages.h"

#include <QCommandLineParser>
#include <QElapsedTimer>

#include <ctime>
#include <print>

using namespace millrace;
using namespace millrace::ui;

namespace {

void waitUntilIdle()
{
    if (!millrace::test::waitForIdle())
        qFatal("the window has not become idle");
}

// An engine in this process or another, and a window on it.
class Desktop
{
public:
    void open(const QString &folder, const QString &socket, const QString &localFolder)
    {
        if (socket.isEmpty()) {
            EngineOptions options;
            options.dataDir = folder;
            m_engine = Engine::open(options).value();
            m_window.emplace(m_engine->services());
        } else {
            m_remote.emplace([socket] { return rpc::Transport::toSocket(socket); });
            if (!ui::test::await(m_remote->attached()))
                qFatal("cannot attach");
            m_remote->flushNotifications();
            m_window.emplace(m_remote->services(), AttachedEngine(), localFolder);
        }
        constexpr QSize size(1440, 900);
        m_window->resize(size);
        m_window->show();
        waitUntilIdle();
    }

    auto channels() const
    {
        return (m_engine ? m_engine->services() : m_remote->services()).channels.snapshots();
    }

    qsizetype showPages()
    {
        std::vector<NavigationTarget> targets{{PageId::Channel, channels().front().id}};
        for (const PageType &page : pageTypes()) {
            if (page.title != nullptr)
                targets.push_back({page.id});
        }
        for (const NavigationTarget &target : targets) {
            m_window->navigateTo(target);
            waitUntilIdle();
        }
        return std::ssize(targets);
    }

    qsizetype showMessages(const ChannelId &channel)
    {
        m_window->navigateTo(targetForMessages(channel));
        return loadedRows();
    }

    qsizetype search(const QString &text)
    {
        browser().setFilterText(text);
        return loadedRows();
    }

private:
    MessageBrowser &browser()
    {
        return *qobject_cast<MessagesPage *>(m_window->pages()->current())->browser();
    }

    qsizetype loadedRows()
    {
        waitUntilIdle();
        while (browser().table()->messages()->isLoading())
            waitUntilIdle();
        return browser().table()->messages()->rowCount();
    }

    std::unique_ptr<Engine> m_engine;
    std::optional<rpc::RemoteEngine> m_remote;
    std::optional<MainWindow> m_window;
};

template<typename Task>
void timeTask(Task task)
{
    QElapsedTimer timer;
    timer.start();
    const std::clock_t start = std::clock();
    const qsizetype count = task();
    constexpr double nanosecondsPerSecond = 1e9;
    std::println(R"({{"seconds": {}, "cpu": {}, "count": {}}})",
                 double(timer.nsecsElapsed()) / nanosecondsPerSecond,
                 double(std::clock() - start) / CLOCKS_PER_SEC, count);
}

} // namespace

int main(int argc, char **argv)
{
    pinMmapThreshold(); // As the program does.
    const QApplication app(argc, argv);
    QCommandLineParser parser;
    for (const QString &name : {u"data-dir"_s, u"settings"_s, u"socket"_s})
        parser.addOption({name, {}, u"path"_s});
    parser.process(app);
    ui::test::Workspace::useSettings(parser.value(u"settings"_s));
    QSettings().clear();

    Desktop desktop;
    const auto open = [&] {
        desktop.open(parser.value(u"data-dir"_s), parser.value(u"socket"_s),
                     parser.value(u"settings"_s));
        return qsizetype(desktop.channels().size());
    };
    const QStringList task = parser.positionalArguments();
    if (task.value(0) == u"open") {
        timeTask(open);
        return 0;
    }
    open();
    if (task.value(0) == u"pages") {
        timeTask([&] { return desktop.showPages(); });
    } else if (task.value(0) == u"browser") {
        timeTask([&] { return desktop.showMessages(task.value(1)); });
    } else {
        desktop.showMessages(task.value(1));
        timeTask([&] { return desktop.search(task.value(2)); });
    }
    return 0;
}
