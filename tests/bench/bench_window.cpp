// SPDX-License-Identifier: GPL-3.0-or-later
// Measures UI responsiveness: startup time and memory, opening and searching channels with millions
// of messages, selecting a field in a 1 MB message, opening a large channel's editor, and UI thread
// stalls under load and in a workspace of 200 channels.
//
// bench_window [--store FOLDER] [--seconds 120] [--load PROGRAM]
// [start | open | search | select | editor | stalls | pages | saves | dashboard |
// all-channels]…
//
// FOLDER is a store prepared by fill_store with the channel IDs below, or for all-channels a
// folder that the first run fills with 100 channels of 10,000 messages. PROGRAM is the mllp_load
// executable. Results are comparable only within one run.

#include "engine/authoring/documents.h"
#include "engine/base/large_blocks.h"
#include "engine/base/literals.h"
#include "engine/store/sql_message_store.h"
#include "tests/bench/stall_meter.h"
#include "tests/support/free_port.h"
#include "tests/support/relay_channel.h"
#include "tests/support/store_filler.h"
#include "tests/ui/targets.h"
#include "tests/ui/workspace_fixture.h"
#include "ui/common/channel_commands/channel_template.h"
#include "ui/common/code_editor/script_editor.h"
#include "ui/common/core/channel_list.h"
#include "ui/common/document/channel_edits.h"
#include "ui/common/document/step_edits.h"
#include "ui/common/viewer/message_details.h"
#include "ui/common/viewer/message_panes.h"
#include "ui/messages/message_browser.h"
#include "ui/messages/message_table_model.h"
#include "ui/messages/message_table_view.h"
#include "ui/messages/messages_page.h"
#include "ui/shell/main_window.h"
#include "ui/shell/page_area.h"
#include "ui/shell/pages.h"

#include <QAbstractButton>
#include <QCommandLineParser>
#include <QLineEdit>
#include <QMenu>
#include <QProcess>
#include <QScrollBar>
#include <QTimer>
#include <QToolButton>
#include <QTreeView>

#include <cstdio>
#include <ctime>

using namespace millrace;
using namespace millrace::ui;
using millrace::ui::test::targetAt;

namespace {

// Of FOLDER: fill_store --channel ID --mode metadata --count …
struct Filled
{
    ChannelId id;
    const char *name;
};
const Filled oneMillion{u"5b7f0a52-0000-4000-8000-000000000001"_s, "1 million"};
const Filled tenMillions{u"5b7f0a52-0000-4000-8000-000000000002"_s, "10 millions"};
const Filled withContents{u"5b7f0a52-0000-4000-8000-000000000003"_s,
                          "500,000 with contents of 1 KB"}; // --mode raw

// Elapsed time and this thread's CPU time. Only the latter is reliable on a busy machine.
class Stopwatch
{
public:
    Stopwatch() { restart(); }
    void restart()
    {
        m_wall.start();
        m_own = ownNanoseconds();
    }
    qint64 elapsed() const { return m_wall.elapsed(); }
    double wallMillis() const { return double(m_wall.nsecsElapsed()) / 1e6; }
    double ownMillis() const { return double(ownNanoseconds() - m_own) / 1e6; }

private:
    static qint64 ownNanoseconds()
    {
        timespec time;
        clock_gettime(CLOCK_THREAD_CPUTIME_ID, &time);
        return qint64(time.tv_sec) * 1'000'000'000 + time.tv_nsec;
    }

    QElapsedTimer m_wall;
    qint64 m_own = 0;
};

void line(const QString &what, const Stopwatch &timer, const QString &remark = {})
{
    std::printf("  %-66s %9.1f ms, own %7.1f ms  %s\n", qPrintable(what), timer.wallMillis(),
                timer.ownMillis(), qPrintable(remark));
    std::fflush(stdout);
}

// In KB, of the process.
QByteArray memory(qint64 pid, const char *name)
{
    QFile file(u"/proc/%1/status"_s.arg(pid));
    if (!file.open(QIODevice::ReadOnly))
        return {};
    for (const QByteArray &row : file.readAll().split('\n')) {
        if (row.startsWith(name))
            return row.mid(qstrlen(name)).simplified();
    }
    return {};
}

QString memoryText(qint64 pid)
{
    return u"VmHWM %1, VmRSS %2"_s.arg(QString::fromLatin1(memory(pid, "VmHWM:")),
                                       QString::fromLatin1(memory(pid, "VmRSS:")));
}

template<typename T>
T need(Result<T> result)
{
    if (!result)
        qFatal("%s", qPrintable(result.error().message));
    return std::move(result).value();
}

void wait(const char *what, const std::function<bool()> &isSo)
{
    const Stopwatch timer;
    while (!isSo()) {
        QCoreApplication::processEvents(QEventLoop::WaitForMoreEvents | QEventLoop::AllEvents, 5);
        if (timer.elapsed() > 600'000)
            qFatal("never: %s", what);
    }
}

void settle(int millis)
{
    QEventLoop loop;
    QTimer::singleShot(millis, &loop, &QEventLoop::quit);
    loop.exec();
}

template<typename T>
T awaited(QFuture<Result<T>> future)
{
    wait("a future", [&] { return future.isFinished(); });
    return need(future.result());
}

std::unique_ptr<Engine> openEngine(const QString &folder)
{
    QCoreApplication::setOrganizationName(u"millrace-test"_s);
    QSettings::setPath(QSettings::NativeFormat, QSettings::UserScope,
                       QDir(folder).filePath(u"settings"_s));
    QSettings().clear();
    EngineOptions options;
    options.dataDir = folder;
    return need(Engine::open(options));
}

std::unique_ptr<MainWindow> openWindow(Engine &engine)
{
    auto window = std::make_unique<MainWindow>(engine.services());
    window->resize(1440, 900);
    window->show();
    settle(300);
    return window;
}

// --- start
// -------------------------------------------------------------------------------------------------------------

qint64 threadMillis()
{
    timespec time;
    clock_gettime(CLOCK_THREAD_CPUTIME_ID, &time);
    return qint64(time.tv_sec) * 1000 + time.tv_nsec / 1'000'000;
}

// Waits for the first painting of the window.
class FirstPaint : public QObject
{
public:
    using QObject::QObject;
    bool eventFilter(QObject *watched, QEvent *event) override
    {
        if (event->type() == QEvent::Paint && !std::exchange(m_isPainted, true)) {
            QTimer::singleShot(0, this, [widget = static_cast<QWidget *>(watched)] {
                // Since the process began it has only worked for this.
                std::printf("%s, own %lld ms\n", widget->isEnabled() ? "usable" : "not usable",
                            qlonglong(threadMillis()));
                std::fflush(stdout);
            });
        }
        return false;
    }

private:
    bool m_isPainted = false;
};

// As app/desktop/application.cpp starts.
int runAsProgram(const QString &folder)
{
    const auto engine = openEngine(folder);
    MainWindow window(engine->services());
    FirstPaint first;
    window.installEventFilter(&first);
    window.show();
    engine->deployment().deployAll(); // The worst case: every channel was deployed before.
    return QApplication::exec();
}

void benchStart(const QString &what, const QString &folder)
{
    for (int round = 0; round < 3; ++round) {
        QProcess program;
        const Stopwatch timer;
        program.start(QCoreApplication::applicationFilePath(),
                      {u"--store"_s, folder, u"as-program"_s});
        while (program.state() != QProcess::NotRunning && !program.canReadLine())
            program.waitForReadyRead(1000);
        line(u"start to a window that can be used, %1"_s.arg(what), timer,
             u"%1; %2"_s.arg(QString::fromLatin1(program.readLine().trimmed()),
                             memoryText(program.processId())));
        settle(2000);
        std::printf("  %-66s %12s  %s\n", "", "2 s later",
                    qPrintable(memoryText(program.processId())));
        program.kill();
        program.waitForFinished();
    }
}

void fillWithChannels(const QString &folder, int count)
{
    const auto engine = openEngine(folder);
    for (int number = 0; number < count; ++number) {
        QByteArray xml = exampleChannel(testing::freePort());
        xml.replace(exampleChannelId().toUtf8(),
                    u"5b1a7f0e-0000-4000-8000-%1"_s.arg(number, 12, 10, QLatin1Char('0')).toUtf8());
        xml.replace("ADT example", QByteArray("ADT example ") + QByteArray::number(number));
        awaited(engine->channels().importXml(xml));
    }
}

// --- messages
// ----------------------------------------------------------------------------------------------------------

void importFilled(Engine &engine, const Filled &filled)
{
    QByteArray xml = fillTemplate(channelTemplates()[3], {QString::fromLatin1(filled.name), 0, {}});
    const QByteArray id = need(authoring::readChannelFile(xml)).id.toUtf8();
    xml.replace(id, filled.id.toUtf8());
    awaited(engine.channels().importXml(xml));
}

MessageBrowser *openMessages(MainWindow &window, const ChannelId &id)
{
    window.navigateTo(targetForMessages(id));
    auto *page = qobject_cast<MessagesPage *>(window.pages()->current());
    if (!page)
        qFatal("no such channel");
    wait("the first page", [&] {
        return page->browser()->table()->messages()->rowCount() > 0
            && !page->browser()->table()->messages()->isLoading();
    });
    page->browser()->table()->viewport()->repaint();
    return page->browser();
}

void filterBy(MessageBrowser &browser, const QString &text, const QString &what)
{
    MessageListModel *model = browser.table()->messages();
    const Stopwatch timer;
    browser.setFilterText(text);
    wait("the filter", [&] { return model->rowCount() > 0; });
    line(what, timer);
    wait("the first page", [&] { return !model->isLoading() || model->searchedPercent() < 100; });
    model->cancel();
}

void benchOpen(const QString &folder)
{
    const auto engine = openEngine(folder);
    for (const Filled &filled : {oneMillion, tenMillions}) {
        importFilled(*engine, filled);
        const auto window = openWindow(*engine);
        for (const char *time : {"first time", "again"}) {
            Stopwatch timer;
            MessageBrowser *browser = openMessages(*window, filled.id);
            line(u"messages of %1, %2: to the first rows painted"_s.arg(QLatin1String(filled.name),
                                                                        QLatin1String(time)),
                 timer, memoryText(QCoreApplication::applicationPid()));
            timer.restart();
            wait("the message", [&] { return browser->shownMessage() > 0; });
            line(u"  and then the newest in the panes"_s, timer);
            filterBy(*browser, u"id:500000"_s, u"  filter id:500000"_s);
            filterBy(*browser, u"status:E"_s, u"  filter status:E"_s);
            browser->setFilterText({});
            window->pages()->close({window->pages()->current()});
            settle(100);
        }
    }
}

void benchSearch(const QString &folder)
{
    const auto engine = openEngine(folder);
    importFilled(*engine, withContents);
    const auto window = openWindow(*engine);
    MessageBrowser *browser = openMessages(*window, withContents.id);
    MessageListModel *model = browser->table()->messages();
    filterBy(*browser, u"raw:MSG499000|"_s,
             u"content search in 500,000: hit among the newest 1,000"_s);
    filterBy(*browser, u"raw:MSG450000|"_s, u"content search in 500,000: hit 50,000 back"_s);
    for (int round = 0; round < 3; ++round) {
        browser->setFilterText(u"raw:isnowhere"_s);
        wait("the search", [&] { return model->isLoading(); });
        auto *cancel = browser->findChild<QAbstractButton *>(u"cancelSearch"_s);
        wait("the cancel link", [&] { return cancel->isVisible(); });
        settle(1000);
        const int percent = model->searchedPercent();
        const Stopwatch timer;
        QTest::mouseClick(cancel, Qt::LeftButton);
        wait("the end", [&] { return !model->isLoading() && !cancel->isVisible(); });
        line(u"content search: cancel until it says so"_s, timer, u"at %1 %"_s.arg(percent));
        // The engine's reader is free again when another page comes.
        const Stopwatch next;
        browser->setFilterText({});
        wait("rows", [&] { return model->rowCount() > 0; });
        line(u"  and then all messages again"_s, next);
    }
}

// --- large messages
// ----------------------------------------------------------------------------------------------------

QByteArray largeMessage(qsizetype size)
{
    QByteArray text = "MSH|^~\\&|SEND|FAC|RECV|FAC|20260102||ADT^A01^ADT_A01|LARGE|P|2.5.1\rPID|1||"
                      "0000100001^^^HOSP^MR||TESTFAMILY^GIVEN^MIDDLE||19700101|F\r"
                      "PV1|1|I|WARD1^101^1^HOSP\r";
    for (int number = 1; text.size() < size; ++number)
        text += "OBX|" + QByteArray::number(number)
            + "|NM|3141-9^WEIGHT^LN||70.4|kg|||||F|||20260302101458\r";
    return text;
}

ChannelId importExample(Engine &engine)
{
    const int port = testing::freePort();
    const ChannelId id =
        awaited(engine.channels().importXml(exampleChannel(port))).channels.front();
    auto deployed = engine.deployment().apply(ChannelAction::Deploy, id);
    wait("deployed", [&] { return deployed.isFinished(); });
    return id;
}

void clickText(ContentText *text, int position)
{
    QTextCursor cursor = text->textCursor();
    cursor.setPosition(position);
    QTest::mouseClick(text->viewport(), Qt::LeftButton, {}, text->cursorRect(cursor).center());
}

void benchSelect()
{
    QTemporaryDir folder;
    const auto engine = openEngine(folder.path());
    const ChannelId id = importExample(*engine);
    const auto window = openWindow(*engine);
    RawMessage message;
    message.content = largeMessage(1 << 20);
    awaited(engine->messages().send(id, message));
    MessageBrowser *browser = openMessages(*window, id);
    Stopwatch timer;
    wait("the message", [&] { return browser->shownMessage() > 0; });
    const auto isComplete = [&] {
        for (int number = 1; number <= 4; ++number) {
            const ContentText *text = browser->panes()->pane(number)->text();
            if (!text->isComplete() || text->toPlainText().isEmpty())
                return false;
        }
        return true;
    };
    wait("the contents", isComplete);
    line(u"1 MB message: until all four panes have their text"_s, timer,
         memoryText(QCoreApplication::applicationPid()));
    ContentText *text = browser->panes()->pane(1)->text();
    const QStringList fields{u"TESTFAMILY"_s, u"WARD1"_s, u"HOSP"_s, u"19700101"_s};
    for (const QString &field : fields) {
        const int position = int(text->toPlainText().indexOf(field)) + 2;
        timer.restart();
        clickText(text, position);
        const auto isMarked = [&] {
            for (int number = 1; number <= 4; ++number) {
                if (!browser->panes()->pane(number)->text()->hasMark())
                    return false;
            }
            return true;
        };
        if (!isMarked())
            std::printf("  not marked in all panes at once\n");
        for (int number = 1; number <= 4; ++number)
            browser->panes()->pane(number)->text()->viewport()->repaint();
        line(u"1 MB message: click on %1 until all four panes show the mark"_s.arg(field), timer);
        settle(300);
    }
}

// --- stalls
// ------------------------------------------------------------------------------------------------------------

// 60 steps of 200 lines at the source, and 50 destinations with steps of their own.
ChannelId importLargeChannel(Engine &engine)
{
    ChannelConfig channel = need(authoring::readChannelFile(
        fillTemplate(channelTemplates()[2], {u"Large"_s, 0, QDir::tempPath()})));
    PropertyTree document = channel.document;
    QByteArray script;
    for (int number = 0; number < 200; ++number)
        script += "channelMap.put('value" + QByteArray::number(number)
            + "', msg['PID']['PID.5']['PID.5." + QByteArray::number(number % 9 + 1)
            + "'].toString());\n";
    std::vector<PropertyTree> steps;
    for (int number = 0; number < 60; ++number) {
        PropertyTree step = newStep(StepKind::JavaScript, StepPart::Transformer);
        step.set("name", "Step " + QByteArray::number(number));
        step.set("script", script);
        steps.push_back(std::move(step));
    }
    insertSteps(document, {0, StepPart::Transformer}, {0}, steps);
    PropertyTree mapper = newStep(StepKind::Mapper, StepPart::Transformer);
    mapper.set("variable", "mrn");
    mapper.set("mapping", "msg['PID']['PID.3']['PID.3.1'].toString()");
    insertSteps(document, {1, StepPart::Transformer}, {0},
                {mapper, mapper, mapper, mapper, mapper});
    for (int number = 2; number <= 50; ++number)
        cloneDestination(document, 1, u"Destination %1"_s.arg(number));
    const ChannelConfig large = need(authoring::readChannel(std::move(document)));
    auto saved = engine.channels().saveChannel(large, Unconditional());
    wait("saved", [&] { return saved.isFinished(); });
    if (!saved.result())
        qFatal("%s", qPrintable(saved.result().error().message));
    std::printf("  the large channel: %.1f MB, %zu destinations\n",
                double(writeProperties(large.document).size()) / 1e6, large.destinations.size());
    return large.id;
}

ChannelId importTemplates(Engine &engine)
{
    CodeTemplateLibrary library;
    library.id = u"l1"_s;
    library.name = u"Library"_s;
    QByteArray code;
    for (int number = 0; number < 500; ++number)
        code += "function convert" + QByteArray::number(number)
            + "(a, b) {\n    return a + b;\n}\n";
    library.templates = {{u"Large"_s, code, allCodeContexts(), u"t1"_s}};
    auto saved = engine.configuration().saveCodeTemplateLibraries({library}, Unconditional());
    wait("saved", [&] { return saved.isFinished(); });
    return library.templates.front().id;
}

// Its event alone, again and again; what is painted afterwards is not in it.
void benchEditor()
{
    QTemporaryDir folder;
    const auto engine = openEngine(folder.path());
    const ChannelId id = importLargeChannel(*engine);
    const auto window = openWindow(*engine);
    for (const char *part : {"summary", "destinations", "scripts"}) {
        for (int round = 0; round < 5; ++round) {
            const Stopwatch timer;
            window->navigateTo(targetAt(u"channel"_s, id, {QString::fromLatin1(part)}));
            line(u"open a large channel's editor at %1"_s.arg(QLatin1String(part)), timer);
            settle(500);
            window->pages()->close({window->pages()->current()});
            settle(300);
        }
    }
}

// Simulates a user: 100 ms between keys or clicks, and a few seconds on each page.
class Session
{
public:
    Session(StallMeter &meter, Engine &engine, MainWindow &window)
        : m_meter(meter), m_engine(engine), m_window(window)
    {}

    void run(int seconds)
    {
        importAll();
        const Stopwatch timer;
        for (int round = 0; timer.elapsed() < seconds * 1000; ++round) {
            dashboard();
            messages(m_example, u"messages that come in"_s);
            messages(tenMillionsOr(m_example), u"messages, many"_s);
            largeMessage();
            mediumMessage();
            editor(round);
            steps(round);
            scripts();
            codeTemplate();
        }
        m_meter.setPhase({});
    }

    ChannelId example() const { return m_example; }
    void importAll()
    {
        if (!m_example.isEmpty())
            return;
        m_example = importExample(m_engine);
        m_large = importLargeChannel(m_engine);
        m_template = importTemplates(m_engine);
        RawMessage message;
        message.content = ::largeMessage(20 << 20);
        // Kept, and not processed: that takes its time and is not the window's.
        const ChannelId nowhere =
            awaited(m_engine.channels().importXml(
                        fillTemplate(channelTemplates()[2], {u"20 MB"_s, 0, QDir::tempPath()})))
                .channels.front();
        auto deployed = m_engine.deployment().apply(ChannelAction::Deploy, nowhere);
        wait("deployed", [&] { return deployed.isFinished(); });
        m_largeMessage = {nowhere, awaited(m_engine.messages().send(nowhere, message)).messageId};
        message.content = ::largeMessage(
            60 << 10); // its contents are just not worked out beside the window's thread
        m_mediumMessage = awaited(m_engine.messages().send(m_example, message)).messageId;
        message.content = "{\"values\":[" + QByteArray("12.5,true,\"text\",").repeated(60'000)
            + "0]}"; // one line of 1 MB
        m_longLine = awaited(m_engine.messages().send(nowhere, message)).messageId;
    }

private:
    ChannelId tenMillionsOr(const ChannelId &other) const
    {
        return m_engine.channels().channelConfig(tenMillions.id) ? tenMillions.id : other;
    }

    void go(const QString &phase, const NavigationTarget &place)
    {
        m_meter.setPhase(phase);
        QTimer::singleShot(0, &m_window, [this, place] { m_window.navigateTo(place); });
        settle(700);
    }
    // As from the keyboard: an event for itself.
    void key(QWidget *widget, Qt::Key key, const QString &text = {},
             Qt::KeyboardModifiers modifiers = {})
    {
        QTimer::singleShot(0, widget, [=] {
            QKeyEvent press(QEvent::KeyPress, key, modifiers, text);
            QCoreApplication::sendEvent(widget, &press);
            QKeyEvent release(QEvent::KeyRelease, key, modifiers, text);
            QCoreApplication::sendEvent(widget, &release);
        });
        settle(100);
    }
    void type(QWidget *widget, const QString &text)
    {
        for (const QChar letter : text)
            key(widget,
                letter == QLatin1Char('\n') ? Qt::Key_Return : Qt::Key(letter.toUpper().unicode()),
                QString(letter));
    }
    void click(QWidget *widget, const QPoint &at)
    {
        QTimer::singleShot(0, widget, [=] { QTest::mouseClick(widget, Qt::LeftButton, {}, at); });
        settle(150);
    }
    template<typename T>
    T *see(const char *name) const
    {
        for (T *each : m_window.findChildren<T *>(QLatin1String(name))) {
            if (each->isVisible())
                return each;
        }
        qFatal("%s can't be seen", name);
    }

    void dashboard()
    {
        go(u"dashboard"_s, {PageId::Dashboard});
        for (int times = 0; times < 15; ++times)
            key(see<QTreeView>("dashboardTree"), times % 4 < 3 ? Qt::Key_Down : Qt::Key_Up);
    }

    void messages(const ChannelId &channel, const QString &phase)
    {
        go(phase, targetForMessages(channel));
        auto *page = qobject_cast<MessagesPage *>(m_window.pages()->current());
        for (int times = 0; times < 20; ++times)
            key(page->browser()->table(), Qt::Key_Down);
        for (int times = 0; times < 10; ++times)
            key(page->browser()->table(), Qt::Key_PageDown);
        if (ContentText *text = page->browser()->panes()->pane(1)->text(); text->isVisible()) {
            for (int row = 0; row < 5; ++row)
                click(text->viewport(), QPoint(60 + 40 * row, 10 + 18 * row));
        }
        page->browser()->table()->verticalScrollBar()->setValue(0);
    }

    void largeMessage()
    {
        go(u"a message of 20 MB"_s, targetForMessage(m_largeMessage.first, m_largeMessage.second));
        auto *page = qobject_cast<MessagesPage *>(m_window.pages()->current());
        wait("20 MB", [&] { return page->browser()->shownMessage() == m_largeMessage.second; });
        settle(1500);
        ContentText *text = page->browser()->panes()->pane(1)->text();
        for (int row = 0; row < 8 && text->isVisible(); ++row)
            click(text->viewport(), QPoint(80 + 30 * row, 10 + 18 * row));
        key(text, Qt::Key_End, {}, Qt::ControlModifier);
        for (int times = 0; times < 5; ++times)
            key(text, Qt::Key_PageUp);
        key(text, Qt::Key_A, {}, Qt::ControlModifier);
        key(text, Qt::Key_C, {}, Qt::ControlModifier);
        m_meter.setPhase(u"its tree"_s);
        page->browser()->panes()->details()->setPage(ui::MessageDetails::Page::Tree);
        settle(500);
        type(see<QLineEdit>("treeFilter"), u"weight"_s);
        settle(1500);
        see<QLineEdit>("treeFilter")->clear();
        settle(500);
        m_meter.setPhase(u"all of 20 MB"_s);
        for (QAbstractButton *link :
             page->browser()->panes()->pane(1)->findChildren<QAbstractButton *>()) {
            if (link->isVisible() && link->text() == QLatin1String("Show all"))
                click(link, link->rect().center());
        }
        wait("all of it",
             [&] { return text->content().text.size() > (20 << 20) - 1000 && text->isComplete(); });
        for (int row = 0; row < 8; ++row)
            click(text->viewport(), QPoint(80 + 30 * row, 10 + 18 * row));
        key(text, Qt::Key_End, {}, Qt::ControlModifier);
        for (int times = 0; times < 5; ++times)
            key(text, Qt::Key_PageUp);
        m_meter.setPhase(u"a message of one line of 1 MB"_s);
        QTimer::singleShot(0, page->browser(),
                           [this, page] { page->browser()->showMessage(m_longLine); });
        wait("the line", [&] { return page->browser()->shownMessage() == m_longLine; });
        settle(1500);
        for (int times = 0; times < 5; ++times)
            key(text, Qt::Key_PageDown);
    }

    void mediumMessage()
    {
        go(u"a message of 60 KB"_s, targetForMessage(m_example, m_mediumMessage));
        auto *page = qobject_cast<MessagesPage *>(m_window.pages()->current());
        wait("60 KB", [&] { return page->browser()->shownMessage() == m_mediumMessage; });
        settle(700);
        ContentText *text = page->browser()->panes()->pane(1)->text();
        for (int row = 0; row < 8; ++row)
            click(text->viewport(), QPoint(80 + 30 * row, 10 + 18 * row));
        page->browser()->setFilterText({});
        settle(300);
    }

    void editor(int round)
    {
        go(u"editor: open a large channel"_s, targetAt(u"channel"_s, m_large, {u"summary"_s}));
        go(u"editor: destinations"_s,
           targetAt(u"channel"_s, m_large, {u"destinations"_s, QString::number(round % 50 + 1)}));
        m_meter.setPhase(u"editor: type into a field"_s);
        QWidget *field = nullptr;
        for (QLineEdit *each : m_window.pages()->current()->findChildren<QLineEdit *>()) {
            if (each->isVisible() && each->isEnabled() && !each->isReadOnly()
                && each->width() > 150)
                field = each;
        }
        if (!field)
            qFatal("no field");
        field->setFocus();
        type(field, u"abcdefghijklmnopqrst"_s);
        go(u"editor: source"_s, targetAt(u"channel"_s, m_large, {u"source"_s}));
        m_meter.setPhase(u"editor: undo"_s);
        for (int times = 0; times < 3; ++times)
            key(&m_window, Qt::Key_Z, {}, Qt::ControlModifier);
    }

    void steps(int round)
    {
        go(u"steps: open"_s,
           targetAt(u"steps"_s, m_large, {u"0"_s, u"transformer"_s, QString::number(round % 60)}));
        m_meter.setPhase(u"steps: from one to the next"_s);
        auto *tree = see<QTreeView>("stepTree");
        for (int times = 0; times < 10; ++times)
            key(tree, Qt::Key_Down);
        m_meter.setPhase(u"steps: type into a script"_s);
        auto *script = see<ScriptEditor>("stepScript");
        script->goTo(100);
        QWidget *area = script->focusProxy();
        area->setFocus();
        type(area, u"var a = msg['PID'];\nchannelMap.put('x', a);\n"_s);
        settle(1000);
    }

    void scripts()
    {
        go(u"editor: scripts"_s, targetAt(u"channel"_s, m_large, {u"scripts"_s}));
        settle(300);
    }

    void codeTemplate()
    {
        go(u"code template: open"_s, targetAt(u"codeTemplates"_s, {}, {m_template}));
        m_meter.setPhase(u"code template: type"_s);
        QWidget *area = see<ScriptEditor>("templateCode")->focusProxy();
        area->setFocus();
        type(area, u"function f(a) { return a; }\n"_s);
        settle(500);
    }

    StallMeter &m_meter;
    Engine &m_engine;
    MainWindow &m_window;
    ChannelId m_example;
    ChannelId m_large;
    QString m_template;
    std::pair<ChannelId, MessageId> m_largeMessage;
    MessageId m_mediumMessage = 0; // of the example
    MessageId m_longLine = 0; // where the large one is
};

int portOf(Engine &engine, const ChannelId &id)
{
    return need(engine.channels().channelConfig(id))
        .source.properties.trimmed("listenerConnectorProperties/port")
        .toInt();
}

void benchStalls(StallMeter &meter, const QString &store, const QString &load, int seconds)
{
    QTemporaryDir folder;
    const auto engine = openEngine(store.isEmpty() ? folder.path() : store);
    if (!store.isEmpty())
        importFilled(*engine, tenMillions);
    const auto window = openWindow(*engine);
    Session session(meter, *engine, *window);
    session.importAll();
    QProcess sender;
    if (!load.isEmpty())
        sender.start(load,
                     {u"127.0.0.1"_s, QString::number(portOf(*engine, session.example())),
                      u"10000000"_s, u"4"_s});
    session.run(seconds);
    sender.kill();
    sender.waitForFinished();
    std::printf("  %-34s %8s %6s %14s %14s\n", "phase", "events", ">50 ms", "longest own",
                "longest wall");
    for (const auto &[phase, figures] : meter.figures()) {
        std::printf("  %-34s %8lld %6lld %11.1f ms %11.1f ms  %s\n", qPrintable(phase),
                    figures.events, figures.over50, figures.longestOwn.ownMillis,
                    figures.longestWall.wallMillis, qPrintable(figures.longestOwn.what));
    }
    std::printf("  received meanwhile: %lld messages\n", [&] {
        for (const ChannelSnapshot &channel : engine->channels().snapshots()) {
            if (channel.id == session.example())
                return channel.statistics.current.received;
        }
        return qint64(0);
    }());
    auto stopped = engine->deployment().undeployAll();
    wait("stopped", [&] { return stopped.isFinished(); });
}

// Opens each page twice in a workspace of 200 channels, and types into its search fields.
// Saves one channel from its editor, and prints the processor time of all threads for each save.
void benchSaves(StallMeter &meter, int count)
{
    constexpr int saves = 10;
    QTemporaryDir folder;
    fillWithChannels(folder.path(), count - 1);
    const auto engine = openEngine(folder.path());
    const ChannelId id = importExample(*engine);
    const auto window = openWindow(*engine);
    window->navigateTo(targetAt(u"channel"_s, id, {u"source"_s}));
    const std::shared_ptr<ChannelDocument> document = window->documents().open(id);
    const QString phase = u"save with %1 channels"_s.arg(count);
    std::clock_t spent = 0;
    QEventLoop untilAnnounced; // Most work follows the engine's notification. wait() would spin.
    QObject::connect(&engine->channels(), &ChannelService::channelListChanged, &untilAnnounced,
                     &QEventLoop::quit);
    for (int save = 0; save < saves; ++save) {
        const auto edit = [save](PropertyTree &tree) {
            tree.set("description", QByteArray::number(save));
        };
        if (!document->edit(u"Edit"_s, edit))
            qFatal("not edited");
        settle(300);
        while (!millrace::test::waitForIdle()) {
        }
        meter.setPhase(phase);
        const std::clock_t start = std::clock();
        QTimer::singleShot(0, window.get(), [&document] { document->save(); });
        untilAnnounced.exec();
        if (!millrace::test::waitForIdle() || document->isModified())
            qFatal("not saved");
        spent += std::clock() - start;
        meter.setPhase({});
    }
    const StallMeter::Stall &longest = meter.figures().at(phase).longestOwn;
    std::printf("  %-32s %6.1f ms each, longest own %6.1f ms  %s\n", qPrintable(phase),
                1000.0 * double(spent) / CLOCKS_PER_SEC / saves, longest.ownMillis,
                qPrintable(longest.what));
    std::fflush(stdout);
}

void fillAllChannels(const QString &folder)
{
    fillWithChannels(folder, 100);
    const std::vector<ChannelSnapshot> channels = openEngine(folder)->channels().snapshots();
    const auto store = need(SqlMessageStore::open({QDir(folder).filePath(u"millrace.db"_s)}));
    const Timestamp now = QDateTime::currentMSecsSinceEpoch();
    for (const ChannelSnapshot &channel : channels) {
        const FillPlan plan{.channelId = channel.id,
                            .mode = StorageMode::Raw,
                            .count = 10'000,
                            .from = now - 30 * 86'400'000LL,
                            .to = now};
        if (!store->openChannel(channel.id, {}) || !fillStore(*store, plan))
            qFatal("the store can't be filled");
    }
}

// The first run fills the folder. The second also searches without the index, and then builds it.
void benchAllChannels(StallMeter &meter, const QString &folder)
{
    if (!QFileInfo::exists(QDir(folder).filePath(u"millrace.db"_s)))
        return fillAllChannels(folder); // The memory of this process would then say nothing.
    const auto engine = openEngine(folder);
    const auto window = openWindow(*engine);
    MessageBrowser &browser = *openMessages(*window, {});
    const auto search = [&](const QString &text) {
        meter.setPhase(u"search"_s);
        const Stopwatch timer;
        browser.setFilterText(text);
        wait("the search", [&] { return !browser.table()->messages()->isLoading(); });
        line(text, timer, u"%1 rows"_s.arg(browser.table()->model()->rowCount()));
        settle(200);
        meter.setPhase({});
    };
    search(u"nobody"_s);
    for (const MessageId id : {1234, 5678, 9012, 345, 6789}) {
        search(u"PID-3.1=%1"_s.arg(100'000 + id));
        search(QString::number(100'000 + id));
        search(QString::fromLatin1(filledFamilyName(id)));
    }
    search(u"outcome:failed"_s);
    const StallMeter::Stall &longest = meter.figures().at(u"search"_s).longestOwn;
    std::printf("  longest own %.1f ms  %s\n  %s\n", longest.ownMillis, qPrintable(longest.what),
                qPrintable(memoryText(QCoreApplication::applicationPid())));
}

// Opens the Dashboard on 500 channels that have messages. A fifth of them need attention.
void benchDashboard(StallMeter &meter)
{
    QTemporaryDir folder;
    const auto engine = openEngine(folder.path());
    std::vector<ChannelId> ids;
    for (int number = 0; number < 500; ++number) {
        millrace::test::RelayChannel channel{"Channel " + QByteArray::number(number)};
        if (number % 5 == 0)
            channel.step = "throw new Error('No ward');";
        if (!engine->channels().saveChannel(channel.config(), Unconditional()).result())
            qFatal("a channel was not saved");
        ids.push_back(QString::fromUtf8(channel.name));
    }
    engine->deployment().applyToSet(ChannelAction::Deploy, ids).waitForFinished();
    for (const ChannelId &id : ids)
        awaited(engine->messages().send(id, ui::test::someMessage()));
    const auto window = openWindow(*engine);
    const auto measure = [&](const QString &what, const std::function<void()> &step) {
        meter.setPhase(what);
        QTimer::singleShot(0, window.get(), step);
        if (!millrace::test::waitForIdle())
            qFatal("never idle: %s", qPrintable(what));
        meter.setPhase({});
        const StallMeter::Stall &longest = meter.figures().at(what).longestOwn;
        std::printf("  %-32s longest own %6.1f ms  %s\n", qPrintable(what), longest.ownMillis,
                    qPrintable(longest.what));
    };
    for (const QString &round : {u", first"_s, u", again"_s}) {
        measure(u"another page"_s + round, [&] { window->navigateTo({PageId::Threads}); });
        measure(u"dashboard"_s + round, [&] { window->navigateTo({PageId::Dashboard}); });
    }
    measure(u"30 days"_s, [&] {
        window->findChild<QToolButton *>(u"dashboardPeriod"_s)->menu()->actions().last()->toggle();
    });
}

void benchPages(StallMeter &meter)
{
    QTemporaryDir folder;
    fillWithChannels(folder.path(), 200);
    const auto engine = openEngine(folder.path());
    const ChannelId id = importExample(*engine);
    const MessageId message =
        awaited(engine->messages().send(id, ui::test::someMessage())).messageId;
    const auto window = openWindow(*engine);

    // Runs each step as an event of its own, and prints the longest event until the UI is idle.
    const auto measure = [&](const QString &what, const std::vector<std::function<void()>> &steps) {
        meter.setPhase(what);
        const Stopwatch timer;
        for (const auto &step : steps) {
            QTimer::singleShot(0, window.get(), step);
            if (!millrace::test::waitForIdle())
                qFatal("never idle: %s", qPrintable(what));
        }
        meter.setPhase({});
        const StallMeter::Stall &longest = meter.figures().at(what).longestOwn;
        std::printf("  %-32s longest own %6.1f ms, all %7.1f ms, wall %6lld ms  %s\n",
                    qPrintable(what), longest.ownMillis, timer.ownMillis(), timer.elapsed(),
                    qPrintable(longest.what));
        std::fflush(stdout);
    };
    const auto type = [&](const QString &what, const QString &field, const QString &text) {
        auto *line = window->findChild<QLineEdit *>(field);
        std::vector<std::function<void()>> steps{[line] { line->setFocus(); }};
        for (const QChar letter : text)
            steps.push_back([line, letter] { line->insert(QString(letter)); });
        steps.push_back([line] { line->clear(); });
        measure(what, steps);
    };
    measure(u"check all channels"_s, {[] {}});

    std::vector<std::pair<QString, NavigationTarget>> targets{
        {u"messages"_s, targetForMessage(id, message)},
        {u"steps"_s, targetAt(u"steps"_s, id, {u"0"_s, u"transformer"_s})}};
    for (const QString &tab : {u"summary"_s, u"source"_s, u"destinations"_s, u"scripts"_s})
        targets.push_back({u"channel "_s + tab, targetAt(u"channel"_s, id, {tab})});
    for (const PageType &page : pageTypes()) {
        if (page.title)
            targets.push_back({pageName(page.id), {page.id}});
    }
    for (const QString &page : {u"start"_s, u"help"_s, u"scriptReference"_s, u"search"_s})
        targets.push_back({page, targetAt(page)});
    int listChanges = 0;
    QObject::connect(&engine->channels(), &ChannelService::channelListChanged, window.get(),
                     [&listChanges] { ++listChanges; });
    for (const QString &round : {u", first"_s, u", again"_s}) {
        ChannelConfig edited = need(engine->channels().channelConfig(id));
        edited.document.set("description", round.toUtf8());
        const int changesBefore = listChanges;
        meter.setPhase(u"save a channel"_s + round);
        engine->channels().saveChannel(need(authoring::readChannel(edited.document)),
                                       Unconditional());
        wait("the notification", [&] { return listChanges > changesBefore; });
        measure(u"save a channel"_s + round, {[] {}});
        type(u"Ctrl+K"_s + round, u"locator"_s, u"adt trans"_s);
        for (const auto &[name, target] : targets) {
            measure(name + round, {[&, &target = target] { window->navigateTo(target); }});
            if (target.page == PageId::ScriptReference)
                type(u"  type date"_s + round, u"referenceFilter"_s, u"date"_s);
            else if (target.page == PageId::Search)
                type(u"  type msg"_s + round, u"searchTerm"_s, u"msg"_s);
            window->pages()->close({window->pages()->current()});
            if (!millrace::test::waitForIdle())
                qFatal("never idle after closing %s", qPrintable(name));
        }
    }
}

} // namespace

int main(int argc, char **argv)
{
    pinMmapThreshold(); // as the program does
    StallMeter app(argc, argv);
    QCommandLineParser parser;
    parser.addHelpOption();
    parser.addOptions({{u"store"_s, u"the filled workspace"_s, u"folder"_s},
                       {u"seconds"_s, u"of the session"_s, u"n"_s, u"120"_s},
                       {u"load"_s, u"mllp_load"_s, u"program"_s}});
    parser.process(app);
    const QString store = parser.value(u"store"_s);
    QStringList parts = parser.positionalArguments();
    if (parts.contains(u"as-program"_s))
        return runAsProgram(store);
    if (parts.isEmpty())
        parts = QStringList{u"start"_s,  u"open"_s,  u"search"_s, u"select"_s,   u"editor"_s,
                            u"stalls"_s, u"pages"_s, u"saves"_s,  u"dashboard"_s};
    if (parts.contains(u"start"_s)) {
        QTemporaryDir empty, hundred;
        fillWithChannels(hundred.path(), 100);
        benchStart(u"empty workspace"_s, empty.path());
        benchStart(u"100 channels"_s, hundred.path());
        if (!store.isEmpty())
            benchStart(u"11.5 million messages"_s, store);
    }
    if (parts.contains(u"open"_s) && !store.isEmpty())
        benchOpen(store);
    if (parts.contains(u"search"_s) && !store.isEmpty())
        benchSearch(store);
    if (parts.contains(u"all-channels"_s) && !store.isEmpty())
        benchAllChannels(app, store);
    if (parts.contains(u"select"_s))
        benchSelect();
    if (parts.contains(u"editor"_s))
        benchEditor();
    if (parts.contains(u"stalls"_s))
        benchStalls(app, store, parser.value(u"load"_s), parser.value(u"seconds"_s).toInt());
    if (parts.contains(u"pages"_s))
        benchPages(app);
    if (parts.contains(u"dashboard"_s))
        benchDashboard(app);
    if (parts.contains(u"saves"_s)) {
        for (const int count : {5, 500})
            benchSaves(app, count);
    }
    return 0;
}
