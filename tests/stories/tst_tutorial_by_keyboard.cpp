// SPDX-License-Identifier: GPL-3.0-or-later
// Follows the tutorial on the smallest screen, with the tutorial beside the work. It only presses
// keys: nothing is clicked, and the focus is never set directly.
#include "tests/stories/documented_code.h"
#include "tests/stories/preview_user.h"
#include "tests/support/mllp_peer.h"
#include "tests/support/test_main.h"
#include "tests/ui/workspace_fixture.h"
#include "ui/common/code_editor/script_editor.h"
#include "ui/shell/help/help_page.h"

#include <QAbstractButton>
#include <QClipboard>
#include <QComboBox>
#include <QLabel>
#include <QMenu>
#include <QPlainTextEdit>
#include <QTextBrowser>
#include <QTimer>

namespace tst_tutorial_by_keyboard {

using namespace millrace;
using namespace millrace::test;
using namespace millrace::ui;
using namespace millrace::ui::test;

const QSize smallestScreen(1280, 720);
const QString tutorial = u"guide/tutorial.md"_s;

// Returns `widget` or the nearest of its parents that `isWanted` accepts, or null.
QWidget *enclosing(QWidget *widget, const std::function<bool(QWidget *)> &isWanted)
{
    while (widget && !isWanted(widget))
        widget = widget->parentWidget();
    return widget;
}

bool isScript(QWidget *widget)
{
    return qobject_cast<ScriptEditor *>(widget);
}

class TestTutorialByKeyboard : public QObject
{
    Q_OBJECT

private:
    Workspace m_workspace;
    std::optional<SimulatedUser> m_user;
    QTemporaryDir m_output;
    bool m_hasFailed = false;

    bool press(int key, Qt::KeyboardModifiers modifiers = {})
    {
        m_user->press(key, modifiers);
        const bool isIdle = waitForIdle();
        if (!QApplication::activeWindow()) // The offscreen platform does not do that by itself.
            QApplication::setActiveWindow(m_user->window());
        return isIdle;
    }

    // Presses Tab until the focus is in such a widget. A script takes Tab as text, so F6 leaves it.
    QWidget *reach(const std::function<bool(QWidget *)> &isWanted)
    {
        for (int presses = 0; presses < 150 && (presses > 0 || waitForIdle()); ++presses) {
            QWidget *focus = QApplication::focusWidget();
            if (QWidget *found = enclosing(focus, isWanted))
                return found;
            m_user->press(enclosing(focus, isScript) ? Qt::Key_F6 : Qt::Key_Tab);
            QCoreApplication::processEvents();
        }
        return nullptr;
    }
    QWidget *reach(const char *name)
    {
        return reach([name](QWidget *each) { return each->objectName() == QLatin1String(name); });
    }

    bool push(const char *name) { return reach(name) && press(Qt::Key_Space); }
    bool pushButton(const QString &text)
    {
        const auto hasText = [&text](QWidget *each) {
            const auto *button = qobject_cast<QAbstractButton *>(each);
            return button && button->text().startsWith(text);
        };
        return reach(hasText) && press(Qt::Key_Space);
    }

    bool paste(const QString &text)
    {
        QGuiApplication::clipboard()->setText(text);
        return press(Qt::Key_A, Qt::ControlModifier) && press(Qt::Key_V, Qt::ControlModifier);
    }
    bool fill(const char *field, const QString &text) { return reach(field) && paste(text); }
    bool pasteScript(const QString &script) { return reach(isScript) && paste(script); }

    // Moves to the first row of a list that starts with `text`.
    bool selectRow(const char *list, const QString &text)
    {
        if (!reach(list) || !press(Qt::Key_Home))
            return false;
        const auto *view = qobject_cast<QAbstractItemView *>(QApplication::focusWidget());
        for (int presses = 0; view && presses < 30; ++presses) {
            if (view->currentIndex().data().toString().startsWith(text))
                return true;
            press(Qt::Key_Down);
        }
        return false;
    }
    bool openSection(const QString &text)
    {
        return selectRow("pageOutline", text) && press(Qt::Key_Return);
    }

    bool chooseFromMenu(const char *button, const QString &text)
    {
        bool isChosen = false;
        int presses = 0;
        QTimer whileOpen; // Some menus have an event loop of their own.
        connect(&whileOpen, &QTimer::timeout, this, [&] {
            auto *menu = qobject_cast<QMenu *>(QApplication::activePopupWidget());
            if (!menu)
                return;
            isChosen = menu->activeAction() && menu->activeAction()->iconText().startsWith(text);
            if (++presses > 50)
                menu->close();
            else
                QTest::keyClick(menu, isChosen ? Qt::Key_Return : Qt::Key_Down);
        });
        whileOpen.start(1);
        const auto isClosed = [] { return !QApplication::activePopupWidget(); };
        return push(button) && QTest::qWaitFor(isClosed, pollTimeoutMs) && isChosen
            && press(Qt::Key_Shift);
    }

    bool addStep(const QString &name, const QString &script)
    {
        if (!chooseFromMenu("stepsAdd", u"JavaScript"_s) || !pasteScript(script))
            return false;
        return reach("stepTree") && press(Qt::Key_F2) && paste(name) && press(Qt::Key_Return);
    }

    bool deploy()
    {
        return push("saveAndDeploy")
            && (m_user->page()->location().page != PageId::Review || push("reviewDeployAnyway"));
    }

    QString testSenderReply()
    {
        return push("senderSend") ? m_user->see<QPlainTextEdit>("senderText")->toPlainText()
                                  : QString();
    }

    QString runTests()
    {
        press(Qt::Key_T, Qt::ControlModifier | Qt::ShiftModifier);
        const QLabel *summary = m_user->see<QLabel>("testSummary");
        return summary ? summary->text() : QString();
    }

private Q_SLOTS:
    void initTestCase()
    {
        m_user.emplace(m_workspace.engine());
        m_user->window()->resize(smallestScreen);
        QVERIFY(pushButton(u"Tutorial"_s));
    }
    void init() { QVERIFY2(!m_hasFailed, "An earlier step has failed"); }
    void cleanup()
    {
        m_user->keepScreen(QTest::currentTestFunction());
        m_hasFailed = QTest::currentTestFailed();
        const auto *help = m_user->window()->findChild<HelpPage *>();
        QVERIFY(help && help->isVisible() && help->width() >= 300);
        QCOMPARE(m_user->window()->size(), smallestScreen);
    }
    void cleanupTestCase() { m_user.reset(); }

    void createsAChannel()
    {
        QVERIFY(pushButton(u"Blank"_s));
        QVERIFY(paste(u"Tutorial"_s) && press(Qt::Key_Return));

        QVERIFY(openSection(u"Source"_s));
        const auto *type = qobject_cast<QComboBox *>(reach("connectorType"));
        QVERIFY(type);
        m_user->type(u"TCP"_s);
        QVERIFY(waitForIdle());
        QCOMPARE(type->currentText(), u"TCP Listener"_s);
        QVERIFY(
            fill("field.properties/listenerConnectorProperties/port", QString::number(freePort())));

        QVERIFY(openSection(u"Destinations"_s));
        QVERIFY(chooseFromMenu("addDestination", u"File Writer"_s));
        QVERIFY(fill("field.properties/host", m_output.path()));
        QVERIFY(fill("field.properties/outputPattern", u"${message.messageId}.hl7"_s));
    }

    void transformsTheMessage()
    {
        const QStringList steps = codeIn(tutorial, u"2."_s);
        QVERIFY(openSection(u"Transformer"_s));
        QVERIFY(addStep(u"Name"_s, steps.value(0)));
        QVERIFY(addStep(u"Age"_s, steps.value(1)));
    }

    void deploysAndSends()
    {
        QVERIFY(deploy());
        QVERIFY(push("rail.tests") && openSection(u"Test sender"_s));
        QVERIFY(chooseFromMenu("senderChannel", u"Tutorial"_s));
        VERIFY_CONTAINS(testSenderReply(), u"MSA|AA"_s);
        QVERIFY(QFileInfo::exists(m_output.filePath(u"1.hl7"_s)));

        const auto *content = qobject_cast<QPlainTextEdit *>(reach("senderContent"));
        QVERIFY(content && paste(content->toPlainText().remove(u"19440211"_s)));
        VERIFY_CONTAINS(testSenderReply(), u"MSA|AE"_s);
    }

    void inspectsTheMessages()
    {
        QVERIFY(push("rail.dashboard") && selectRow("dashboardTree", u"Tutorial"_s));
        QVERIFY(press(Qt::Key_M, Qt::ControlModifier));
        QVERIFY(reach("messageTable") && press(Qt::Key_End) && press(Qt::Key_Home));
    }

    void fixesTheBug()
    {
        const auto *errors = qobject_cast<QTextBrowser *>(reach("errors"));
        QVERIFY(errors && press(Qt::Key_Tab));
        VERIFY_CONTAINS(errors->textCursor().selectedText(), u"Open step 2"_s);
        QVERIFY(press(Qt::Key_Return));
        const QString firstLine = codeIn(tutorial, u"2."_s).value(1).section(u'\n', 0, 0);
        QVERIFY(pasteScript(firstLine + u'\n' + codeIn(tutorial, u"5."_s).value(0)));
        QVERIFY(press(Qt::Key_T, Qt::ControlModifier));
        QVERIFY(fill("testName", u"No date of birth"_s) && press(Qt::Key_Return));
        QVERIFY(deploy());

        QVERIFY(openSection(u"Messages"_s) && push("reprocess") && push("jobStart"));
        QVERIFY(QFileInfo::exists(m_output.filePath(u"2.hl7"_s)));
    }

    void runsTheTest()
    {
        QCOMPARE(runTests(), u"1 passed, 0 failed"_s);
        QVERIFY(openSection(u"Transformer"_s) && selectRow("stepTree", u"Name"_s));
        QVERIFY(pasteScript(codeIn(tutorial, u"2."_s).value(0).replace(u"Upper"_s, u"Lower"_s)));
        QCOMPARE(runTests(), u"0 passed, 1 failed"_s);
    }
};

MILLRACE_GUI_TEST(TestTutorialByKeyboard)

} // namespace tst_tutorial_by_keyboard

#include "tst_tutorial_by_keyboard.moc"
