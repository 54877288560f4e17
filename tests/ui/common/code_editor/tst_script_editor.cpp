// SPDX-License-Identifier: GPL-3.0-or-later
// Tests the script editor with keyboard input and drag and drop.
#include "engine/base/literals.h"
#include "tests/support/idle.h"
#include "tests/support/test_main.h"
#include "ui/common/code_editor/code_area.h"
#include "ui/common/code_editor/completion_popup.h"
#include "ui/common/code_editor/find_bar.h"
#include "ui/common/code_editor/script_editor.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/theme/theme.h"

#include <QAbstractItemModelTester>
#include <QAction>
#include <QApplication>
#include <QDir>
#include <QLabel>
#include <QLineEdit>
#include <QListView>
#include <QMenu>
#include <QMimeData>
#include <QPointer>
#include <QPushButton>
#include <QSettings>
#include <QSignalSpy>
#include <QTest>
#include <QToolButton>
#include <QVBoxLayout>

namespace tst_script_editor {

using namespace millrace;
using namespace millrace::test;
using namespace millrace::ui;

class tst_ScriptEditor : public QObject
{
    Q_OBJECT

    std::unique_ptr<Theme> m_theme;
    std::unique_ptr<QWidget> m_window;
    ScriptEditor *m_editor = nullptr;
    CodeArea *m_area = nullptr;

    template<typename T>
    T *find(const char *name) const
    {
        return m_editor->findChild<T *>(QLatin1String(name));
    }
    void type(const char *keys)
    {
        for (const char *key = keys; *key; ++key) {
            if (*key == '\n' || *key == '\t')
                press(*key == '\n' ? Qt::Key_Return : Qt::Key_Tab);
            else
                QTest::keyClick(m_area, *key);
        }
    }
    void press(Qt::Key key, Qt::KeyboardModifiers modifiers = Qt::NoModifier)
    {
        QTest::keyClick(m_area, key, modifiers);
    }
    QStringList offered() const
    {
        QStringList texts;
        const auto *list = m_editor->findChild<CompletionPopup *>()->findChild<QListView *>();
        for (int row = 0; row < list->model()->rowCount(); ++row)
            texts << list->model()->index(row, 0).data().toString();
        return texts;
    }
    bool isOffering() const { return m_editor->findChild<CompletionPopup *>()->isVisible(); }
private Q_SLOTS:
    void closesBracketsAndQuotes()
    {
        type("f(['a");
        QCOMPARE(m_editor->text(), u"f(['a'])"_s);
        type("'], (");
        press(Qt::Key_Backspace);
        QCOMPARE(m_editor->text(), u"f(['a'], )"_s);
        type("1); // it's (");
        QCOMPARE(m_editor->text(), u"f(['a'], 1); // it's ("_s);
    }

    void typingEveryBracketAddsNone()
    {
        type("if (a) {\nb('\\'(', \"\");\n}\nc[0] = { d: 1 };");
        QCOMPARE(m_editor->text(), u"if (a) {\n    b('\\'(', \"\");\n}\nc[0] = { d: 1 };"_s);
    }

    void reindentsCodeButNotLiterals()
    {
        const QString tidy =
            u"function f(a,\n    b) {\n    if (a)\n        return;\n    else if (b &&\n        c) "
            u"{\n"
            "        g('{', function () {\n            h();\n        });\n    }\n"
            "    switch (a) {\n        case 1:\n            x = a +\n                b;\n    }\n"
            "    // }\n    for (;;)\n    {\n        x = <a>\n~<b/>\n~</a>;\n    }\n    y();\n}"_s;
        const auto withLiteral = [](QString text) { return text.replace(u'~', u"  "_s); };
        const QString messy = withLiteral(
            QString(tidy).replace(QRegularExpression(u"\n +"_s), u"\n "_s));
        m_editor->setText(messy);
        press(Qt::Key_I, Qt::ControlModifier | Qt::ShiftModifier);
        QCOMPARE(m_editor->text(), withLiteral(tidy));
        m_area->undo();
        QCOMPARE(m_editor->text(), messy);
    }

    void marksASyntaxErrorOnlyAfterItsLineIsLeft()
    {
        m_editor->setText(u"1;\n"_s);
        m_editor->goTo(2);
        type("x = ");
        QVERIFY(waitForIdle());
        QCOMPARE(m_editor->problems().size(), size_t(1));
        QCOMPARE(m_area->markersAtLine(1), 0u);
        press(Qt::Key_Up);
        QVERIFY(waitForIdle());
        QCOMPARE(m_area->markersAtLine(1), 1u << CodeArea::ErrorSymbol);
    }

    void initTestCase()
    {
        QCoreApplication::setOrganizationName(u"millrace-test"_s);
        QCoreApplication::setApplicationName(u"tst_script_editor"_s);
    }
    void init()
    {
        QSettings().clear();
        m_theme = std::make_unique<Theme>(*qApp);
        m_theme->setChoice(ThemeChoice::Light);
        m_window = std::make_unique<QWidget>();
        auto *layout = new QVBoxLayout(m_window.get());
        layout->setContentsMargins(0, 0, 0, 0);
        m_editor = new ScriptEditor(m_window.get());
        m_editor->setContext(CodeContext::SourceFilterTransformer);
        m_editor->setVariables({u"mrn"_s, u"visit"_s});
        layout->addWidget(m_editor);
        m_area = m_editor->findChild<CodeArea *>();
        m_window->resize(scaled(720, m_window.get()), scaled(480, m_window.get()));
        m_window->show();
        QVERIFY(QTest::qWaitForWindowActive(m_window.get()));
        m_editor->setFocus();
        QVERIFY(waitForIdle());
        QVERIFY(m_area->hasFocus());
    }
    void cleanup()
    {
        m_window.reset();
        m_theme.reset();
    }

    void signalsTyping()
    {
        QSignalSpy edits(m_editor, &ScriptEditor::textEdited);
        QSignalSpy moves(m_editor, &ScriptEditor::cursorMoved);
        m_editor->setText(u"a();"_s);
        QCOMPARE(edits.count(), 0);
        press(Qt::Key_End);
        type("\n");
        type("b");
        QCOMPARE(m_editor->text(), u"a();\nb"_s);
        QVERIFY(edits.count() >= 2);
        QVERIFY(waitForIdle());
        QVERIFY(!moves.isEmpty()); // Reported during painting.
        QCOMPARE(moves.last(), (QVariantList{2, 2}));
        QCOMPARE(m_editor->line(), 2);
        QCOMPARE(m_editor->column(), 2);
    }

    void settingKeepsTheCaretByItsText()
    {
        m_editor->setText(u"one\ntwo\nthree"_s);
        m_editor->goTo(3, 3);
        m_editor->setText(u"one\nand a half\ntwo\nthree"_s);
        QCOMPARE(m_editor->line(), 4);
        QCOMPARE(m_editor->column(), 3);
    }

    // Its own undo ends at the text that was set; from there on the key is the window's.
    void undoPropagatesToWindow()
    {
        QAction undo(m_window.get());
        undo.setShortcut(QKeySequence::Undo);
        m_window->addAction(&undo);
        QSignalSpy windowUndo(&undo, &QAction::triggered);
        m_editor->setText(u"x"_s);
        press(Qt::Key_End);
        type("yz");
        press(Qt::Key_Z, Qt::ControlModifier);
        QCOMPARE(m_editor->text(), u"x"_s);
        QCOMPARE(windowUndo.count(), 0);
        press(Qt::Key_Z, Qt::ControlModifier);
        QCOMPARE(windowUndo.count(), 1);
        QCOMPARE(m_editor->text(), u"x"_s);
    }

    void linesAreIndented()
    {
        type("if (a) {\nb();\n}\n");
        QCOMPARE(m_editor->text(), u"if (a) {\n    b();\n}\n"_s);
    }
    void enterBetweenBraces()
    {
        m_editor->setText(u"  f({});"_s);
        m_editor->goTo(1, 6);
        press(Qt::Key_Return);
        type("x");
        QCOMPARE(m_editor->text(), u"  f({\n      x\n  });"_s);
    }
    void tabIndents()
    {
        type("\t");
        QCOMPARE(m_editor->text(), u"    "_s);
    }

    void comments()
    {
        m_editor->setText(u"  a();\n\n    b();\nc();"_s);
        m_editor->goTo(1);
        press(Qt::Key_Down, Qt::ShiftModifier);
        press(Qt::Key_Down, Qt::ShiftModifier);
        press(Qt::Key_Down, Qt::ShiftModifier);
        press(Qt::Key_Slash, Qt::ControlModifier);
        QCOMPARE(m_editor->text(), u"  // a();\n\n  //   b();\nc();"_s);
        press(Qt::Key_Slash, Qt::ControlModifier);
        QCOMPARE(m_editor->text(), u"  a();\n\n    b();\nc();"_s);
    }
    void linesMoveAndDouble()
    {
        m_editor->setText(u"a\nb\nc"_s);
        m_editor->goTo(2);
        press(Qt::Key_Up, Qt::AltModifier);
        QCOMPARE(m_editor->text(), u"b\na\nc"_s);
        press(Qt::Key_Down, Qt::AltModifier);
        QCOMPARE(m_editor->text(), u"a\nb\nc"_s);
        press(Qt::Key_D, Qt::ControlModifier | Qt::ShiftModifier);
        QCOMPARE(m_editor->text(), u"a\nb\nb\nc"_s);
    }

    void editsSeveralOccurrences()
    {
        m_editor->setText(u"id + valid + id + ID + id"_s);
        m_editor->goTo(1);
        press(Qt::Key_D, Qt::ControlModifier);
        press(Qt::Key_D, Qt::ControlModifier);
        type("val");
        QCOMPARE(m_editor->text(), u"val + valid + val + ID + id"_s);
        QVERIFY(!isOffering());

        press(Qt::Key_Escape);
        type("#");
        QCOMPARE(m_editor->text().count(u'#'), 1);
    }

    void folds()
    {
        m_editor->setText(u"a();\nif (b) {\n    c();\n}\nd();"_s);
        m_editor->goTo(3);
        press(Qt::Key_BracketLeft, Qt::ControlModifier | Qt::ShiftModifier);
        QVERIFY(!m_area->send(CodeArea::SCI_GETLINEVISIBLE, 2));
        QVERIFY(m_area->send(CodeArea::SCI_GETLINEVISIBLE, 3));
        QVERIFY(!m_window->grab().isNull());
        QVERIFY(!m_area->send(CodeArea::SCI_GETLINEVISIBLE, 2)); // still, when it is painted
        press(Qt::Key_BracketRight, Qt::ControlModifier | Qt::ShiftModifier);
        QVERIFY(m_area->send(CodeArea::SCI_GETLINEVISIBLE, 2));
    }
    void foldsStayWhileOneFinds()
    {
        m_editor->setText(u"a();\nif (b) {\n    f(1,\n      2);\n}\nd();\nd();"_s);
        m_editor->goTo(2);
        press(Qt::Key_BracketLeft, Qt::ControlModifier | Qt::ShiftModifier);
        press(Qt::Key_H, Qt::ControlModifier);
        QTest::mouseClick(find<QToolButton>("findWord"), Qt::LeftButton);
        QTest::keyClicks(find<QLineEdit>("findTerm"), u"d"_s);
        QVERIFY(!m_area->send(CodeArea::SCI_GETLINEVISIBLE, 2));
        QVERIFY(waitForIdle());
        QVERIFY(!m_area->send(CodeArea::SCI_GETLINEVISIBLE, 2));
    }
    void newLinesEndAsTheOthers()
    {
        m_editor->setText(u"a();\r\nb();"_s);
        m_editor->goTo(1, 5);
        press(Qt::Key_Return);
        type("x");
        QCOMPARE(m_editor->text(), u"a();\r\nx\r\nb();"_s);
    }
    void goingToAFoldedLineOpensIt()
    {
        m_editor->setText(u"if (b) {\n    c();\n}\n"_s);
        m_editor->goTo(1);
        press(Qt::Key_BracketLeft, Qt::ControlModifier | Qt::ShiftModifier);
        QVERIFY(!m_area->send(CodeArea::SCI_GETLINEVISIBLE, 1));
        m_editor->goTo(2, 5);
        QVERIFY(m_area->send(CodeArea::SCI_GETLINEVISIBLE, 1));
    }

    void syntaxErrorIsMarkedAndCleared()
    {
        QSignalSpy changes(m_editor, &ScriptEditor::problemsChanged);
        m_editor->setText(u"var a = 1;\nvar b = ;\nvar c;"_s);
        QVERIFY(waitForIdle());
        QCOMPARE(m_editor->problems().size(), size_t(1));
        QCOMPARE(m_editor->problems().front().line, 2);
        QVERIFY(m_area->markersAtLine(1) & (1 << CodeArea::ErrorSymbol));
        QVERIFY(!(m_area->markersAtLine(0) & (1 << CodeArea::ErrorSymbol)));
        QVERIFY(m_area->send(CodeArea::SCI_INDICATORVALUEAT, CodeArea::ErrorMark, 19));
        auto *strip = find<ProblemStrip>("problemStrip");
        QVERIFY(strip->isVisible());
        QVERIFY(strip->accessibleName().contains(QLatin1String("Line 2")));
        m_editor->goTo(1);
        QTest::mouseClick(strip, Qt::LeftButton);
        QCOMPARE(m_editor->line(), 2);
        QCOMPARE(m_editor->column(), 9);
        type("7");
        QVERIFY(waitForIdle());
        QVERIFY(m_editor->problems().empty());
        QVERIFY(!(m_area->markersAtLine(1) & (1 << CodeArea::ErrorSymbol)));
        QVERIFY(!strip->isVisible());
        QVERIFY(changes.count() >= 2);
    }
    void showsExternalProblems()
    {
        m_editor->setText(u"var a = ;\nb();"_s);
        m_editor->setProblems(
            {{2, 0, u"No destination is called Archve."_s, CodeProblem::Severity::Warning}});
        QVERIFY(waitForIdle());
        QCOMPARE(m_editor->problems().size(), size_t(2));
        QVERIFY(m_area->markersAtLine(1) & (1 << CodeArea::WarningSymbol));
        QVERIFY(find<ProblemStrip>("problemStrip")
                    ->accessibleName()
                    .startsWith(QLatin1String("1 error")));
    }

    void completesWhileTyping()
    {
        new QAbstractItemModelTester(
            m_editor->findChild<CompletionPopup *>()->findChild<QListView *>()->model(), this);
        type("c");
        QVERIFY(!isOffering());
        type("h");
        QVERIFY(isOffering());
        type("annelM");
        QCOMPARE(offered().value(0), u"channelMap"_s);
        press(Qt::Key_Return);
        QVERIFY(!isOffering());
        QCOMPARE(m_editor->text(), u"channelMap"_s);
        type(".");
        QVERIFY(isOffering());
        QCOMPARE(offered().value(0), u"get(key)"_s);
        press(Qt::Key_Down);
        press(Qt::Key_Tab);
        QCOMPARE(m_editor->text(), u"channelMap.put()"_s);
        QCOMPARE(m_editor->column(), 16); // between the brackets
        auto *tip = find<QLabel>("callTip");
        QVERIFY(tip->isVisible());
        QVERIFY(tip->text().contains(QLatin1String("<b>key</b>")));
        type("'");
        QVERIFY(isOffering());
        QCOMPARE(offered(), (QStringList{u"mrn"_s, u"visit"_s}));
        type("vi");
        press(Qt::Key_Return);
        type("', ");
        QCOMPARE(m_editor->text(), u"channelMap.put('visit', )"_s);
        QVERIFY(tip->text().contains(QLatin1String("<b>value</b>")));
        press(Qt::Key_Escape);
        QVERIFY(!tip->isVisible());
    }
    // Only the bracket that came by itself, and only once.
    void bracketsOfCompletionsAreTypedOver()
    {
        type("channelM");
        press(Qt::Key_Return);
        type(".pu");
        press(Qt::Key_Return);
        QCOMPARE(m_editor->text(), u"channelMap.put()"_s);
        type("f(1), 2);");
        QCOMPARE(m_editor->text(), u"channelMap.put(f(1), 2);"_s);
        m_editor->setText(u"g()"_s);
        m_editor->goTo(1, 3);
        type(")");
        QCOMPARE(m_editor->text(), u"g())"_s);
    }
    void completesByKey()
    {
        press(Qt::Key_Space, Qt::ControlModifier);
        QVERIFY(isOffering());
        QVERIFY(offered().contains(QLatin1String("msg")));
        press(Qt::Key_Escape);
        QVERIFY(!isOffering());
        QVERIFY(m_editor->text().isEmpty());
    }
    void completesNothingInTexts()
    {
        type("x = 'chan");
        QVERIFY(!isOffering());
        type("'; // glob");
        QVERIFY(!isOffering());
    }
    void leavingClosesTheList()
    {
        type("chan");
        QVERIFY(isOffering());
        press(Qt::Key_Left);
        press(Qt::Key_Home);
        QVERIFY(waitForIdle());
        QVERIFY(!isOffering());
    }

    // The text area loses focus during destruction and must not call the partly destroyed editor.
    // UBSan detects this.
    void canBeDestroyedWhileFocused()
    {
        QVERIFY(m_area->hasFocus());
        type("log");
        QVERIFY(waitForIdle());
        QVERIFY(isOffering());
        const QPointer<CodeArea> area = m_area;
        delete m_editor;
        QVERIFY(!area);
        QVERIFY(m_window->isVisible());
    }

    void findsRoundTheEnd()
    {
        m_editor->setText(u"map Map\nmapped map"_s);
        m_editor->goTo(2);
        press(Qt::Key_F, Qt::ControlModifier);
        auto *term = find<QLineEdit>("findTerm");
        QVERIFY(term->hasFocus());
        QTest::keyClicks(term, u"map"_s);
        auto *count = find<QLabel>("findCount");
        QCOMPARE(count->text(), u"3 of 4"_s);
        QTest::keyClick(term, Qt::Key_Return);
        QCOMPARE(count->text(), u"4 of 4"_s);
        QTest::keyClick(term, Qt::Key_Return);
        QCOMPARE(count->text(), u"1 of 4"_s);
        QTest::keyClick(term, Qt::Key_Return, Qt::ShiftModifier);
        QCOMPARE(count->text(), u"4 of 4"_s);
        QTest::mouseClick(find<QToolButton>("findCase"), Qt::LeftButton);
        QVERIFY(count->text().endsWith(QLatin1String("of 3")));
        QTest::mouseClick(find<QToolButton>("findWord"), Qt::LeftButton);
        QVERIFY(count->text().endsWith(QLatin1String("of 2")));
        QTest::keyClick(term, Qt::Key_Escape);
        QVERIFY(!find<FindBar>("findBar")->isVisible());
        QVERIFY(m_area->hasFocus());
    }
    void reportsInvalidExpression()
    {
        press(Qt::Key_F, Qt::ControlModifier);
        QTest::mouseClick(find<QToolButton>("findRegex"), Qt::LeftButton);
        auto *term = find<QLineEdit>("findTerm");
        QTest::keyClicks(term, u"(a"_s);
        QVERIFY(term->property("invalid").toBool());
        QVERIFY(!find<QLabel>("findCount")->text().isEmpty());
        QTest::keyClicks(term, u")"_s);
        QCOMPARE(find<QLabel>("findCount")->text(), u"No matches"_s);
    }
    void replacesOneAndAll()
    {
        m_editor->setText(u"a1 a2 a3"_s);
        QSignalSpy edits(m_editor, &ScriptEditor::textEdited);
        press(Qt::Key_H, Qt::ControlModifier);
        QTest::mouseClick(find<QToolButton>("findRegex"), Qt::LeftButton);
        QTest::keyClicks(find<QLineEdit>("findTerm"), u"a(\\d)"_s);
        auto *with = find<QLineEdit>("replacement");
        QVERIFY(with->isVisible());
        with->setFocus();
        QTest::keyClicks(with, u"$1b"_s);
        QTest::mouseClick(find<QPushButton>("replaceOne"), Qt::LeftButton);
        QCOMPARE(m_editor->text(), u"1b a2 a3"_s);
        QTest::mouseClick(find<QPushButton>("replaceAll"), Qt::LeftButton);
        QCOMPARE(m_editor->text(), u"1b 2b 3b"_s);
        QCOMPARE(find<QLabel>("findCount")->text(), u"2 replaced"_s);
        QVERIFY(edits.count() >= 2);
        QTest::keyClick(with, Qt::Key_Escape);
        press(Qt::Key_Z, Qt::ControlModifier);
        QCOMPARE(m_editor->text(), u"1b a2 a3"_s);
    }

    void occurrencesAreMarked()
    {
        m_editor->setText(u"var given = 1;\nuse(given, givenName);"_s);
        m_editor->goTo(1, 6);
        QVERIFY(waitForIdle());
        QVERIFY(m_area->send(CodeArea::SCI_INDICATORVALUEAT, CodeArea::OccurrenceMark, 20));
        QVERIFY(m_area->send(CodeArea::SCI_INDICATORVALUEAT, CodeArea::OccurrenceMark, 5));
        QVERIFY(!m_area->send(CodeArea::SCI_INDICATORVALUEAT, CodeArea::OccurrenceMark, 27));
    }

    void zoomIsRemembered()
    {
        const int height = m_area->send(CodeArea::SCI_TEXTHEIGHT);
        press(Qt::Key_Equal, Qt::ControlModifier);
        press(Qt::Key_Equal, Qt::ControlModifier);
        QVERIFY(m_area->send(CodeArea::SCI_TEXTHEIGHT) > height);
        ScriptEditor other;
        QCOMPARE(other.findChild<CodeArea *>()->send(CodeArea::SCI_GETZOOM), 2);
        press(Qt::Key_0, Qt::ControlModifier);
        QCOMPARE(m_area->send(CodeArea::SCI_TEXTHEIGHT), height);
    }

    void themeIsFollowed()
    {
        const auto color = [this](int style) {
            return m_area->send(CodeArea::SCI_STYLEGETFORE, style);
        };
        const int light = color(int(ScriptStyle::Keyword));
        m_theme->setChoice(ThemeChoice::Dark);
        QVERIFY(waitForIdle());
        QVERIFY(color(int(ScriptStyle::Keyword)) != light);
        const QColor keyword = Tokens::dark()[Token::CodeKeyword];
        QCOMPARE(color(int(ScriptStyle::Keyword)),
                 keyword.red() | keyword.green() << 8 | keyword.blue() << 16);
    }

    void dropsInsertText()
    {
        m_editor->setText(u"x = ;"_s);
        QMimeData data;
        data.setText(u"msg['PID']"_s);
        const QPoint at = m_area->pointAt(4) + QPoint(1, 4);
        QDragEnterEvent enter(at, Qt::CopyAction, &data, Qt::LeftButton, Qt::NoModifier);
        QApplication::sendEvent(m_area->viewport(), &enter);
        QVERIFY(enter.isAccepted());
        QDropEvent drop(at, Qt::CopyAction, &data, Qt::LeftButton, Qt::NoModifier);
        QApplication::sendEvent(m_area->viewport(), &drop);
        QCOMPARE(m_editor->text(), u"x = msg['PID'];"_s);
    }

    void readOnlyStays()
    {
        m_editor->setReadOnly(true);
        m_editor->setText(u"a();"_s);
        QSignalSpy edits(m_editor, &ScriptEditor::textEdited);
        type("b");
        press(Qt::Key_Slash, Qt::ControlModifier);
        press(Qt::Key_D, Qt::ControlModifier | Qt::ShiftModifier);
        m_editor->insertAtCaret(u"c"_s);
        QCOMPARE(m_editor->text(), u"a();"_s);
        QCOMPARE(edits.count(), 0);
        QVERIFY(!isOffering());
    }

    void menuOffersAvailableActions()
    {
        m_editor->setText(u"a();"_s);
        const std::unique_ptr<QMenu> menu(m_area->makeContextMenu());
        const auto isEnabled = [&](const char *name) {
            const QAction *action = menu->findChild<QAction *>(QLatin1String(name));
            return action && action->isEnabled();
        };
        QVERIFY(isEnabled("code.selectAll"));
        QVERIFY(isEnabled("code.comment"));
        QVERIFY(!isEnabled("code.undo"));
        QVERIFY(!isEnabled("code.copy"));
        menu->findChild<QAction *>(u"code.comment"_s)->trigger();
        QCOMPARE(m_editor->text(), u"// a();"_s);
    }

    void isNamedForScreenReaders()
    {
        QCOMPARE(m_area->accessibleName(), u"Script"_s);
        m_editor->setLabel(u"Preprocessor script"_s);
        QCOMPARE(m_area->accessibleName(), u"Preprocessor script"_s);
        for (const char *name : {"findTerm", "replacement", "findCase", "findWord", "findRegex",
                                 "findNext", "findPrevious", "findClose"}) {
            auto *widget = find<QWidget>(name);
            QVERIFY2(widget && !widget->accessibleName().isEmpty(), name);
        }
    }

    // A text that is much too long for anybody: typing at its end costs what is seen.
    void longScript()
    {
        m_editor->setText(u"if (a) { b['c'] = <d e='f'>{g}</d>; }\n"_s.repeated(20000));
        m_editor->goTo(20000);
        type("x");
        QVERIFY(m_editor->text().size() > 700000);
    }
};

MILLRACE_GUI_TEST(tst_ScriptEditor)

} // namespace tst_script_editor

#include "tst_script_editor.moc"
