// SPDX-License-Identifier: GPL-3.0-or-later
// Tests that menus, dialogs, tables and dropped files neither end nor freeze the program, whose
// engine runs in the same process.
#include "tests/support/idle.h"
#include "tests/support/paths.h"
#include "tests/support/test_main.h"
#include "tests/ui/window_fixture.h"
#include "ui/common/document/channel_documents.h"
#include "ui/common/tabbed_page/row_table.h"
#include "ui/editor/send/send_dialog.h"
#include "ui/shell/pages.h"

#include <QDirIterator>
#include <QFileDialog>
#include <QLabel>
#include <QMimeData>
#include <QPlainTextEdit>
#include <QTableView>

namespace tst_window_robustness {

using namespace millrace;
using namespace millrace::test;
using namespace millrace::ui;
using namespace millrace::ui::test;

// Returns whether the widget has accepted the file.
bool dropFile(QWidget *target, const QString &fileName)
{
    QMimeData data;
    data.setUrls({QUrl::fromLocalFile(fileName)});
    const Qt::DropActions actions = Qt::CopyAction | Qt::MoveAction;
    QDragEnterEvent enter(QPoint(5, 5), actions, &data, Qt::LeftButton, {});
    QApplication::sendEvent(target, &enter);
    QDropEvent drop(QPointF(5, 5), actions, &data, Qt::LeftButton, {});
    if (enter.isAccepted())
        QApplication::sendEvent(target, &drop);
    return enter.isAccepted() && drop.dropAction() == Qt::CopyAction;
}

class ResizeCounter : public QObject
{
public:
    int count = 0;

protected:
    bool eventFilter(QObject *, QEvent *event) override
    {
        count += event->type() == QEvent::Resize ? 1 : 0;
        return false;
    }
};

class WindowRobustnessTest : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void aDroppedFileIsOpenedWhereverItLands_data()
    {
        QTest::addColumn<QString>("page");
        QTest::addColumn<QStringList>("place");
        QTest::newRow("summary") << u"channel"_s << QStringList();
        QTest::newRow("destination") << u"channel"_s << QStringList{u"destinations"_s, u"1"_s};
        QTest::newRow("transformer") << u"steps"_s << QStringList{u"0"_s, u"transformer"_s};
    }
    void aDroppedFileIsOpenedWhereverItLands()
    {
        QFETCH(QString, page);
        QFETCH(QStringList, place);
        ExampleWindow window;
        const QString file = window.workspace().file(u"a.hl7"_s, "MSH|^~\\&|A\r");
        QVERIFY(window.open(page, place));

        int targets = 0;
        for (QWidget *target : window.page()->findChildren<QWidget *>()) {
            if (!target->isVisible() || !target->isEnabled() || !target->acceptDrops())
                continue;
            ++targets;
            QVERIFY2(dropFile(target, file), target->metaObject()->className());
            QVERIFY(waitForIdle());
            auto *dialog = window.find<SendDialog>("sendDialog");
            QVERIFY2(dialog, target->metaObject()->className());
            QCOMPARE(dialog->content(), QByteArray("MSH|^~\\&|A\r"));
            dialog->close();
            QVERIFY(!window.page()->isModified());
        }
        QVERIFY(targets > 0);
    }

    void theTestSenderTakesADroppedFile()
    {
        ExampleWindow window;
        window->navigateTo({PageId::TestPeer});
        QVERIFY(waitForIdle());
        auto *content = window.find<QPlainTextEdit>("senderContent");
        const QString file = window.workspace().file(u"a.hl7"_s, "MSH|^~\\&|A\rPID|1\r");
        QVERIFY(dropFile(content->viewport(), file) && waitForIdle());
        QCOMPARE(content->toPlainText(), u"MSH|^~\\&|A\nPID|1\n"_s);
        QVERIFY(!window.find<SendDialog>("sendDialog"));

        QVERIFY(dropFile(window.page(), window.workspace().file(u"b.hl7"_s, "M\xfcller")));
        QVERIFY(window.find<QLabel>("senderTotals")->text().contains(u"not text in UTF-8"));
        QVERIFY(content->toPlainText().startsWith(u"MSH"));
    }

    void aChannelCanBeDeletedUnderEachOfItsContextMenus_data()
    {
        aDroppedFileIsOpenedWhereverItLands_data();
    }
    void aChannelCanBeDeletedUnderEachOfItsContextMenus()
    {
        QFETCH(QString, page);
        QFETCH(QStringList, place);
        ExampleWindow window;
        QVERIFY(window.open(page, place));
        const QPointer<Page> shown = window.page();

        // Each of these returns at once, and leaves its menu open.
        for (QAbstractItemView *view : window->findChildren<QAbstractItemView *>()) {
            if (!view->isVisible())
                continue;
            const QPoint at = view->visualRect(view->model()->index(0, 0)).center();
            QContextMenuEvent event(QContextMenuEvent::Mouse, at,
                                    view->viewport()->mapToGlobal(at));
            QApplication::sendEvent(view->viewport(), &event);
        }
        QVERIFY(QApplication::activePopupWidget());

        QVERIFY(await(window.engine().channels().removeChannel(window.id())));
        QTRY_VERIFY_WITH_TIMEOUT(!shown, pollTimeoutMs);
        while (QWidget *popup = QApplication::activePopupWidget())
            popup->close();
    }

    void aPageOutlivesTheFunctionThatWaitsForItsDialog()
    {
        ExampleWindow window;
        QVERIFY(window.open(u"channel"_s));
        const QPointer<Page> page = window.page();

        bool wasAlive = false;
        QEventLoop mainLoop;
        QTimer::singleShot(0, &mainLoop, [&] {
            QTimer::singleShot(0, &mainLoop,
                               [&] { window.engine().channels().removeChannel(window.id()); });
            QFileDialog::getOpenFileName(page);
            wasAlive = !page.isNull();
            mainLoop.quit();
        });
        mainLoop.exec();
        QVERIFY(wasAlive);
        QTRY_VERIFY_WITH_TIMEOUT(!page, pollTimeoutMs);
    }

    void noMenuWaitsInAnEventLoop()
    {
        static const QRegularExpression waiting(
            uR"(\bQMenu \w+[(;]|Policy\(Qt::ActionsContextMenu|[mM]enu\w*(\(\))?(\.|->|::)exec\([^)])"_s);
        QStringList found;
        for (QDirIterator files(sourcePath("ui"), {u"*.cpp"_s}, QDir::Files,
                                QDirIterator::Subdirectories);
             files.hasNext();) {
            QFile file(files.next());
            QVERIFY(file.open(QIODevice::ReadOnly));
            if (QString::fromUtf8(file.readAll()).contains(waiting))
                found += file.fileName();
        }
        QCOMPARE(found, QStringList());
    }

    void scrollBarsComeToRestAtEverySize()
    {
        RowTable table(u"robustness"_s, u"Table"_s,
                       {{u"A"_s, 145}, {u"B"_s, 150}, {u"C"_s, 145}, {u"D"_s, 60}}, nullptr);
        table.horizontalHeader()->setMinimumSectionSize(50);
        table.horizontalHeader()->setSectionResizeMode(1, QHeaderView::Stretch);
        std::vector<StateRow> rows(2);
        rows[1].key = u"second"_s;
        table.setRows(rows);
        table.setMinimumSize(10, 10);
        table.show();

        ResizeCounter resizes;
        table.viewport()->installEventFilter(&resizes);
        const auto runEvents = [](int rounds) {
            while (rounds-- > 0)
                QCoreApplication::processEvents();
        };
        for (int width = 385; width <= 425; width += 4) {
            for (int height = 110; height >= 60; height -= 4) {
                table.resize(width, height);
                runEvents(10);
                resizes.count = 0;
                runEvents(4);
                QVERIFY2(resizes.count == 0, qPrintable(u"%1 × %2"_s.arg(width).arg(height)));
            }
        }
    }

    void noPageHasAStretchedColumnBetweenTwoOptionalScrollBars()
    {
        ExampleWindow window;
        for (const PageType &type : pageTypes()) {
            window->navigateTo({type.id, type.title ? QString() : window.id()});
            QVERIFY(waitForIdle());
        }

        int stretched = 0;
        for (QHeaderView *header : window->findChildren<QHeaderView *>()) {
            auto *view = qobject_cast<QAbstractItemView *>(header->parentWidget());
            if (!view || header->stretchSectionCount() == 0)
                continue;
            ++stretched;
            view->ensurePolished();
            QVERIFY2(view->horizontalScrollBarPolicy() != Qt::ScrollBarAsNeeded
                         || view->verticalScrollBarPolicy() != Qt::ScrollBarAsNeeded,
                     qPrintable(view->objectName()));
        }
        QVERIFY(stretched > 5);
    }
};

MILLRACE_GUI_TEST(WindowRobustnessTest)

} // namespace tst_window_robustness

#include "tst_window_robustness.moc"
