// SPDX-License-Identifier: GPL-3.0-or-later
// Plays generated searches, selections, page changes, Back and deletions. After each step, the
// window must say what a new window says at the same place, however it has got there.
#include "tests/support/need.h"
#include "tests/support/nightly.h"
#include "tests/support/test_main.h"
#include "tests/ui/adt_channel.h"
#include "tests/ui/screens.h"
#include "tests/ui/window_fixture.h"
#include "ui/common/viewer/message_panes.h"
#include "ui/messages/message_table_view.h"
#include "ui/messages/messages_page.h"

#include <QLabel>
#include <QLineEdit>
#include <QRandomGenerator>
#include <QRegularExpression>
#include <QSettings>
#include <QTabBar>

namespace tst_browse_at_random {

using namespace millrace;
using namespace millrace::test;
using namespace millrace::ui;
using namespace millrace::ui::test;

constexpr int messageCount = 6;

// The parts of a window's current page. They are null on other pages than Messages.
struct Parts
{
    explicit Parts(MainWindow &window)
        : page(window.pages()->current()), table(page->findChild<MessageTableView *>()),
          panes(page->findChild<MessagePanes *>()),
          views(page->findChild<QTabBar *>(u"messageViews"_s))
    {}

    bool showsList() const { return table && table->isVisible() && table->model()->rowCount() > 0; }
    void select(int row) const { table->setCurrentIndex(table->model()->index(row, 0)); }
    // Puts the caret on the patient's name. Returns false if that is not to be seen.
    bool chooseField() const
    {
        if (!panes || !panes->isVisible() || !panes->message())
            return false;
        ContentText *text = panes->pane(1)->text();
        const int position = int(text->toPlainText().indexOf(u"||FAM"_s)) + 2;
        text->showRange(0, 0); // Only a caret that moves chooses a field.
        text->showRange(position, position);
        return true;
    }

    Page *page;
    MessageTableView *table;
    MessagePanes *panes;
    QTabBar *views;
};

// Returns the status bar, the pane titles and the enabled actions.
QStringList statementsOf(MainWindow &window)
{
    const Parts parts(window);
    QStringList said{u"status: "_s + parts.page->statusText(),
                     u"bar: "_s + window.findChild<QLabel *>(u"statusText"_s)->text()};
    for (int number = 1; parts.panes->isVisible() && number <= parts.panes->paneCount(); ++number) {
        QStringList title;
        for (const QString &name : {u"stageTitle"_s, u"stageOwner"_s, u"contentType"_s}) {
            const auto *label = parts.panes->pane(number)->findChild<QLabel *>(name);
            title += label->isHidden() ? QString() : label->text();
        }
        said += u"pane: "_s + title.join(u'|');
    }
    for (const QAction *action : parts.page->actions()) {
        if (action->isEnabled())
            said += u"enabled: "_s + action->objectName();
    }
    return said;
}

class tst_BrowseAtRandom : public QObject
{
    Q_OBJECT

    // Takes one step, and returns its description.
    QString takeStep(QRandomGenerator &random)
    {
        const Parts parts(**m_window);
        const int kind = parts.table ? random.bounded(12) : 0;
        if (kind < 2) {
            const NavigationTarget targets[] = {
                targetForMessages(m_id), targetForSearch(u"GIVEN"_s), {PageId::Dashboard, {}}};
            const NavigationTarget &target = targets[random.bounded(parts.table ? 3 : 2)];
            (*m_window)->navigateTo(target);
            return u"open "_s + target.toString();
        }
        if (kind < 5) {
            const QStringList filters{u"GIVEN"_s, u"FAM2"_s, u"nobody"_s, u"id:3..6"_s,
                                      u"status:E"_s};
            const QString filter = filters[random.bounded(int(filters.size()))];
            auto *line = parts.page->findChild<QLineEdit *>(u"filterLine"_s);
            QTest::keyClick(line, Qt::Key_A, Qt::ControlModifier);
            QTest::keyClicks(line, filter);
            QTest::keyClick(line, Qt::Key_Return);
            return u"search "_s + filter;
        }
        if (kind < 7) {
            parts.views->setCurrentIndex(parts.views->currentIndex() > 0 ? 0
                                                                         : random.bounded(1, 3));
            return u"view %1"_s.arg(parts.views->currentIndex());
        }
        if (kind == 7 || !parts.showsList()) {
            m_window->run(u"go.back"_s);
            return u"back"_s;
        }
        if (kind == 8 && parts.table->currentMessage() > 0) {
            const MessageId id = parts.table->currentMessage();
            DeleteRequest request;
            request.messages.query.channelId = m_id;
            request.messages.ids = std::vector{id};
            need(await(m_window->engine().messages().deleteMessages(request)));
            return u"delete %1"_s.arg(id);
        }
        const int row = random.bounded(parts.table->model()->rowCount());
        parts.select(row);
        return u"select row %1"_s.arg(row);
    }

    // Returns what only one of the two windows says.
    QStringList differences()
    {
        const Parts old(**m_window);
        if (!old.table)
            return {};
        const NavigationTarget place = old.page->location();
        const QStringList said = statementsOf(**m_window);
        // After a deletion nothing is selected on purpose, which is no place that can be opened.
        if (old.showsList() && !old.table->currentIndex().isValid() && !old.panes->message()) {
            return said.filter(QRegularExpression(
                uR"(^(status|bar): .|^enabled: messages\.(trace|compare|preview|saveAsTest)$)"_s));
        }

        QSettings().remove(u"session"_s); // It would open the tabs of the previous new window.
        MainWindow window(m_window->engine().services());
        window.resize((*m_window)->size());
        window.show();
        window.navigateTo(place);
        bool isIdle = waitForIdle();
        const Parts fresh(window);
        // The view, the caret, and the row of a search over all channels are not part of a target.
        fresh.views->setCurrentIndex(old.views->currentIndex());
        isIdle = waitForIdle() && isIdle;
        if (place.subject.isEmpty() && old.showsList() && fresh.showsList())
            fresh.select(old.table->currentIndex().row());
        isIdle = waitForIdle() && isIdle;
        if (m_withField.contains(place.subject))
            fresh.chooseField();
        if (!waitForIdle() || !isIdle)
            return {u"the new window stays busy"_s};

        const QStringList expected = statementsOf(window);
        QStringList found;
        for (const QString &line : said + expected) {
            if (said.contains(line) != expected.contains(line))
                found += (said.contains(line) ? u"stale "_s : u"missing "_s) + line;
        }
        if (!found.isEmpty())
            found.prepend(
                u"at %1, in view %2"_s.arg(place.toString()).arg(old.views->currentIndex()));
        return found;
    }

    QTemporaryDir m_folder;
    std::unique_ptr<ExampleWindow> m_window;
    ChannelId m_id;
    QSet<ChannelId> m_withField; // The pages on which a field has been chosen.

private Q_SLOTS:
    void initTestCase() { useTheme(); }
    void cleanup()
    {
        m_window.reset();
        m_withField.clear();
    }

    void equalsANewWindow_data()
    {
        QTest::addColumn<int>("seed");
        for (int seed = 1; seed <= (isNightly() ? 12 : 2); ++seed)
            QTest::addRow("seed %d", seed) << seed;
    }

    void equalsANewWindow()
    {
        QFETCH(int, seed);
        m_window = std::make_unique<ExampleWindow>();
        m_id = m_window->import(adtChannel(m_folder.path()));
        QVERIFY(await(m_window->engine().deployment().apply(ChannelAction::Deploy, m_id)));
        for (int number = 1; number <= messageCount; ++number) {
            RawMessage message;
            message.content = adt(number);
            QVERIFY(await(m_window->engine().messages().send(m_id, message)));
        }

        QRandomGenerator random{quint32(seed)};
        const int steps = isNightly() ? 40 : 14;
        int wrongSteps = 0;
        QStringList story;
        for (int step = 1; step <= steps; ++step) {
            story += takeStep(random);
            QVERIFY(waitForIdle());
            // A chosen field ends with its search. Going to a place may or may not start another.
            const ChannelId page = m_window->page()->location().subject;
            const bool keepsSearch = story.last().startsWith(u"select")
                || story.last().startsWith(u"delete");
            const bool hasMoved = story.last().startsWith(u"open") || story.last() == u"back";
            if (!keepsSearch)
                m_withField.remove(page);
            if (hasMoved && Parts(**m_window).chooseField())
                m_withField.insert(page);
            const QStringList found = differences();
            wrongSteps += !found.isEmpty();
            for (const QString &line : found)
                story += u"    "_s + line;
            if (!m_withField.contains(page) && Parts(**m_window).chooseField())
                m_withField.insert(page);
        }
        qInfo("%d of %d steps differ", wrongSteps, steps);
        if (wrongSteps > 0) {
            for (const QString &line : std::as_const(story))
                qInfo("%s", qPrintable(line));
        }
        QCOMPARE(wrongSteps, 0);
    }
};

MILLRACE_GUI_TEST(tst_BrowseAtRandom)

} // namespace tst_browse_at_random

#include "tst_browse_at_random.moc"
