// SPDX-License-Identifier: GPL-3.0-or-later
// Tests editing channel scripts and global scripts.
#include "engine/base/literals.h"
#include "engine/model/scripts/script_text.h"
#include "tests/support/idle.h"
#include "tests/support/paths.h"
#include "tests/support/test_main.h"
#include "tests/ui/targets.h"
#include "tests/ui/workspace_fixture.h"
#include "ui/common/code_editor/channel_names.h"
#include "ui/common/code_editor/code_area.h"
#include "ui/common/code_editor/script_editor.h"
#include "ui/common/document/channel_documents.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/theme/theme.h"
#include "ui/common/widgets/message_bar.h"
#include "ui/editor/shared_code/channel_scripts_view.h"
#include "ui/editor/shared_code/global_scripts_page.h"
#include "ui/editor/shared_code/script_set.h"

#include <QAbstractItemModelTester>
#include <QDir>
#include <QListView>
#include <QSignalSpy>

namespace tst_scripts {

using namespace millrace;
using namespace millrace::test;
using namespace millrace::ui;

class tst_Scripts : public QObject
{
    Q_OBJECT

    std::unique_ptr<ui::test::Workspace> m_workspace;
    std::unique_ptr<Theme> m_theme;

    std::shared_ptr<ChannelDocument> openExample(ChannelDocuments &documents)
    {
        QFile file(sourcePath("resources/examples/adt_example.xml"));
        if (!file.open(QIODevice::ReadOnly))
            return {};
        const auto imported = ui::test::await(
            m_workspace->engine().channels().importXml(file.readAll()));
        return imported ? documents.open(imported->channels.front()) : nullptr;
    }
    static void show(QWidget &widget)
    {
        widget.resize(scaled(1000, &widget), scaled(560, &widget));
        widget.show();
        QVERIFY(QTest::qWaitForWindowActive(&widget));
    }
    // Of the script that is shown.
    static CodeArea *area(QWidget &widget)
    {
        for (CodeArea *area : widget.findChildren<CodeArea *>()) {
            if (area->isVisible())
                return area;
        }
        return nullptr;
    }
    static QString summary(QWidget &widget, int row)
    {
        return widget.findChild<QListView *>(u"scriptList"_s)
            ->model()
            ->index(row, 0)
            .data(ScriptSetModel::SummaryRole)
            .toString();
    }
private Q_SLOTS:
    void init()
    {
        m_workspace = std::make_unique<ui::test::Workspace>();
        m_theme = std::make_unique<Theme>(*qApp);
        m_theme->setChoice(ThemeChoice::Light);
    }
    void cleanup()
    {
        m_theme.reset();
        m_workspace.reset();
    }

    void noScript_data()
    {
        QTest::addColumn<QString>("script");
        QTest::addColumn<bool>("expected");
        QTest::newRow("empty") << QString() << true;
        QTest::newRow("shipped") << u"// What you return goes on\nreturn message;"_s << true;
        QTest::newRow("comment") << u"/* a\n b */ return;"_s << true;
        QTest::newRow("a script") << u"return message + 1;"_s << false;
        QTest::newRow("open comment") << u"/* a"_s << false;
    }
    void noScript()
    {
        QFETCH(QString, script);
        QFETCH(bool, expected);
        QCOMPARE(isEmptyScript(script), expected);
    }

    void namesOfTheChannel()
    {
        ChannelDocuments documents(m_workspace->engine().channels(),
                                   m_workspace->engine().dataDir(),
                                   m_workspace->engine().recoveryKey());
        const auto document = openExample(documents);
        QVERIFY(document);
        QVERIFY(document
                    ->edit(u"x"_s,
                           [](PropertyTree &tree) {
                               tree.set(
                                   "deployScript",
                                   "$gc('counter', 0); globalMap.put(\"site\", 'HOSP'); $('mrn')");
                           })
                    .ok());
        const QStringList variables = findMapKeys(collectMapKeySources(document->channel()));
        for (const char *name : {"counter", "site", "mrn"})
            QVERIFY2(variables.contains(QLatin1String(name)), name);
        const CodeTemplate toIso{u"Dates / toIso"_s,
                                 "/**\n * A date as ISO 8601.\n * @param date x\n */\nfunction "
                                 "toIso(date,  zone) { return date; }",
                                 {CodeContext::Deploy}};
        const auto functions = functionsOf({toIso}, CodeContext::Deploy);
        QCOMPARE(functions.size(), size_t(1));
        QCOMPARE(functions.front().name, u"toIso"_s);
        QCOMPARE(functions.front().signature, u"(date, zone)"_s);
        QCOMPARE(functions.front().text, u"A date as ISO 8601."_s);
        QVERIFY(functionsOf({toIso}, CodeContext::Undeploy).empty());
    }

    void channelScripts()
    {
        ChannelDocuments documents(m_workspace->engine().channels(),
                                   m_workspace->engine().dataDir(),
                                   m_workspace->engine().recoveryKey());
        const auto document = openExample(documents);
        QVERIFY(document);
        ChannelScriptsView view(*document, m_workspace->engine().configuration());
        new QAbstractItemModelTester(view.findChild<QListView *>(u"scriptList"_s)->model(), &view);
        show(view);
        QCOMPARE(view.scriptCount(), 0);
        QCOMPARE(summary(view, 0), u"No script"_s);

        // Down to the postprocessor and into it, by keys.
        auto *list = view.findChild<QListView *>(u"scriptList"_s);
        list->setFocus();
        QSignalSpy moves(&view, &ChannelScriptsView::moved);
        QTest::keyClick(list, Qt::Key_Down);
        QCOMPARE(view.place().script, u"postprocessor"_s);
        QVERIFY(!moves.isEmpty());
        QTest::keyClick(list, Qt::Key_Return);
        QVERIFY(waitForIdle());
        QVERIFY(area(view)->hasFocus());
        QTest::keyClick(area(view), Qt::Key_A, Qt::ControlModifier);
        QTest::keyClicks(area(view), u"var a = 1;"_s);
        QCOMPARE(document->channel().scripts.postprocessing, u"var a = 1;"_s);
        QVERIFY(document->isModified());
        QCOMPARE(document->undoStack()->count(), 1); // typing is one step
        QCOMPARE(summary(view, 1), u"1 line"_s);
        QCOMPARE(view.scriptCount(), 1);

        // Another script: another step.
        QTest::keyClick(list, Qt::Key_Down);
        QTest::keyClicks(area(view), u"b"_s);
        QCOMPARE(document->undoStack()->count(), 2);
        document->undoStack()->undo();
        QCOMPARE(document->channel().scripts.deploy,
                 m_workspace->engine().channels().channelConfig(document->id())->scripts.deploy);
        document->undoStack()->undo();
        QVERIFY(!document->isModified());
        view.goTo({u"postprocessor"_s});
        QVERIFY(area(view)->text() != u"var a = 1;"_s); // the editor follows
        QCOMPARE(summary(view, 1), u"No script"_s);
    }

    void typedAndTakenBackIsUnmodified()
    {
        ChannelDocuments documents(m_workspace->engine().channels(),
                                   m_workspace->engine().dataDir(),
                                   m_workspace->engine().recoveryKey());
        const auto document = openExample(documents);
        QVERIFY(document);
        ChannelScriptsView view(*document, m_workspace->engine().configuration());
        show(view);
        const QString before = area(view)->text();
        area(view)->setFocus();
        QTest::keyClicks(area(view), u"xy"_s);
        QVERIFY(document->isModified());
        QTest::keyClick(area(view), Qt::Key_Backspace);
        QTest::keyClick(area(view), Qt::Key_Backspace);
        QVERIFY(!document->isModified());
        QCOMPARE(area(view)->text(), before);
    }

    // The channel has one stack of steps: Ctrl+Z in a script is the window's, a pause in typing
    // ends a step.
    void undoIsTheChannels()
    {
        ChannelDocuments documents(m_workspace->engine().channels(),
                                   m_workspace->engine().dataDir(),
                                   m_workspace->engine().recoveryKey());
        const auto document = openExample(documents);
        QVERIFY(document);
        ChannelScriptsView view(*document, m_workspace->engine().configuration());
        QAction *undo = document->undoStack()->createUndoAction(&view);
        undo->setShortcut(QKeySequence::Undo);
        view.addAction(undo);
        show(view);
        const QString before = area(view)->text();
        area(view)->setFocus();
        QTest::keyClicks(area(view), u"a"_s);
        QTest::keyClick(area(view), Qt::Key_Return); // a new line ends one, too
        QTest::keyClicks(area(view), u"b"_s);
        QCOMPARE(document->undoStack()->count(), 2);
        QTest::keyClick(area(view), Qt::Key_Z, Qt::ControlModifier);
        QCOMPARE(area(view)->text(), u"a\n"_s + before);
        QTest::keyClick(area(view), Qt::Key_Z, Qt::ControlModifier);
        QCOMPARE(area(view)->text(), before);
        QVERIFY(!document->isModified());
        document->undoStack()->redo();
        document->undoStack()->redo();
        QCOMPARE(area(view)->text(), u"a\nb"_s + before);
    }

    void wrongScriptIsMarkedInTheList()
    {
        ChannelDocuments documents(m_workspace->engine().channels(),
                                   m_workspace->engine().dataDir(),
                                   m_workspace->engine().recoveryKey());
        const auto document = openExample(documents);
        QVERIFY(document);
        ChannelScriptsView view(*document, m_workspace->engine().configuration());
        show(view);
        QSignalSpy problems(&view, &ChannelScriptsView::problemsChanged);
        QVERIFY(
            document
                ->edit(u"x"_s, [](PropertyTree &tree) { tree.set("undeployScript", "a();\nb(;"); })
                .ok());
        QVERIFY(waitForIdle());
        QCOMPARE(view.problemCount(), 1);
        QCOMPARE(summary(view, 3), u"Problem in line 2"_s);
        QVERIFY(!problems.isEmpty());
        view.goTo({u"undeploy"_s, 2, 3});
        QCOMPARE(view.place(), (ScriptPlace{u"undeploy"_s, 2, 3}));
        QVERIFY(
            document->edit(u"y"_s, [](PropertyTree &tree) { tree.set("undeployScript", "a();"); })
                .ok());
        QVERIFY(waitForIdle());
        QCOMPARE(view.problemCount(), 0);
    }

    void globalScriptsAreSaved()
    {
        GlobalScriptsPage page(m_workspace->engine().configuration());
        show(page);
        QSignalSpy titles(&page, &Page::titleChanged);
        QVERIFY(!page.isModified());
        page.goTo(ui::test::targetAt(u"globalScripts"_s, {}, {u"deploy"_s}));
        area(page)->setFocus();
        QTest::keyClicks(area(page), u"globalMap.put('a', 1);"_s);
        QVERIFY(page.isModified());
        QCOMPARE(titles.count(), 1);
        page.save();
        QVERIFY(waitForIdle());
        QVERIFY(!page.isModified());
        QCOMPARE(m_workspace->engine().configuration().globalScripts().deploy,
                 u"globalMap.put('a', 1);"_s);
        auto *bar = page.findChild<MessageBar *>();
        QVERIFY(bar->isHidden()); // A notice would move the code.

        GlobalScriptsPage again(m_workspace->engine().configuration());
        again.goTo(ui::test::targetAt(u"globalScripts"_s, {}, {u"deploy"_s}));
        QCOMPARE(again.findChild<ScriptSet *>()->script(2), u"globalMap.put('a', 1);"_s);
    }

    void editsToDifferentGlobalScriptsCombine()
    {
        ConfigurationService &configuration = m_workspace->engine().configuration();
        GlobalScriptsPage page(configuration);
        show(page);
        page.goTo(ui::test::targetAt(u"globalScripts"_s, {}, {u"deploy"_s}));
        area(page)->setFocus();
        QTest::keyClicks(area(page), u"mine;"_s);
        ChannelScripts theirs;
        theirs.undeploy = u"theirs;"_s;
        QVERIFY(ui::test::await(configuration.saveGlobalScripts(theirs, Unconditional())).ok()
                && waitForIdle());
        page.save();
        QVERIFY(waitForIdle());
        QCOMPARE(configuration.globalScripts().deploy, u"mine;"_s);
        QCOMPARE(configuration.globalScripts().undeploy, u"theirs;"_s);
    }

    void globalScriptsThatCameElsewhereAreTaken()
    {
        GlobalScriptsPage page(m_workspace->engine().configuration());
        show(page);
        page.goTo(ui::test::targetAt(u"globalScripts"_s, {}, {u"deploy"_s}));
        ChannelScripts imported;
        imported.deploy = u"var imported;"_s;
        QVERIFY(ui::test::await(m_workspace->engine().configuration().saveGlobalScripts(
                                    imported, Unconditional()))
                    .ok());
        page.hide();
        page.show();
        QCOMPARE(page.findChild<ScriptSet *>()->script(2), u"var imported;"_s);
        QVERIFY(!page.isModified());

        area(page)->setFocus();
        QTest::keyClicks(area(page), u"x"_s);
        imported.deploy = u"var later;"_s;
        QVERIFY(ui::test::await(m_workspace->engine().configuration().saveGlobalScripts(
                                    imported, Unconditional()))
                    .ok());
        page.hide();
        page.show();
        QVERIFY(page.isModified());
        auto *bar = page.findChild<MessageBar *>(u"conflictNotice"_s);
        QCOMPARE(bar->kind(), MessageBar::Kind::Warning);
        QVERIFY(page.findChild<ScriptSet *>()->script(2).contains(u"imported"_s));
    }

    void wrongGlobalScriptsAreSavedWithAWarning()
    {
        GlobalScriptsPage page(m_workspace->engine().configuration());
        show(page);
        page.goTo(ui::test::targetAt(u"globalScripts"_s, {}, {u"preprocessor"_s}));
        area(page)->setFocus();
        QTest::keyClicks(area(page), u"return (;"_s);
        page.save();
        QVERIFY(waitForIdle());
        QVERIFY(!page.isModified());
        auto *bar = page.findChild<MessageBar *>();
        QCOMPARE(bar->kind(), MessageBar::Kind::Warning);
        QVERIFY(bar->isVisible());
        QTest::keyClicks(area(page), u"1)"_s);
        QVERIFY(!bar->isVisible()); // it was about what is no longer there
    }
};

MILLRACE_GUI_TEST(tst_Scripts)

} // namespace tst_scripts

#include "tst_scripts.moc"
