// SPDX-License-Identifier: GPL-3.0-or-later
// Reverts a revision, decides about files that changed outside, and searches the workspace.
#include "tests/engine/services/folder_fixture.h"
#include "tests/stories/simulated_user.h"
#include "tests/support/test_main.h"
#include "tests/ui/targets.h"
#include "tests/ui/workspace_fixture.h"
#include "ui/common/code_editor/script_editor.h"
#include "ui/common/core/command_registry.h"
#include "ui/common/message_filter/filter_line.h"
#include "ui/common/theme/fonts.h"
#include "ui/editor/replace/search_page.h"
#include "ui/editor/replace/search_results.h"
#include "ui/editor/revisions/files_page.h"
#include "ui/shell/page_area.h"

#include <QLabel>
#include <QListView>
#include <QPlainTextEdit>

namespace tst_revert_and_search {

using namespace millrace;
using namespace millrace::test;
using namespace millrace::ui;
using namespace millrace::ui::test;

const ChannelId id = u"one"_s;
const QByteArray hostPath = QByteArray(destinationPath) + "host";

class RevertAndSearchTest : public QObject
{
    Q_OBJECT

    Engine &engine() { return m_workspace->engine(); }
    PropertyTree saved(const ChannelId &channel = id)
    {
        return require(engine().channels().channelConfig(channel)).document;
    }
    void save(const PropertyTree &document)
    {
        require(engine().channels().saveChannel(require(authoring::readChannel(document)),
                                                Unconditional()));
    }
    QString differences() const { return m_user->see<QPlainTextEdit>("diff")->toPlainText(); }
    SearchResults *results() const { return m_user->see<SearchResults>("searchResults"); }
    QStringList hitLines() const
    {
        QStringList lines;
        for (const SearchHit &hit : results()->hits())
            lines << hit.owner->name + u": "_s + hit.place();
        return lines;
    }
    bool openStepAt(int line, int column)
    {
        m_user->window()->navigateTo(
            targetAt(u"steps"_s, id, {u"0"_s, u"transformer"_s, u"0"_s, u"1"_s}));
        if (!waitForIdle() || !focusedScriptEditor())
            return false;
        focusedScriptEditor()->goTo(line, column);
        return true;
    }
    bool press(int key, Qt::KeyboardModifiers modifiers = {})
    {
        m_user->press(key, modifiers);
        return waitForIdle();
    }
    bool search(const QString &text)
    {
        return press(Qt::Key_F, Qt::ControlModifier | Qt::ShiftModifier)
            && m_user->write("searchTerm", text);
    }
    // Saves the shared code and a second channel that the searches look for.
    void addGreetings()
    {
        CodeTemplateLibrary used = sampleLibrary(u"a"_s, "// Says hello.\nfunction greet(name) {}");
        used.enabledChannels = {id};
        require(engine().configuration().saveCodeTemplateLibraries(
            {used, sampleLibrary(u"b"_s, "var greet = function () {};")}, Unconditional()));
        require(engine().configuration().saveGlobalScripts({{}, {}, u"greet('all');"_s, {}},
                                                           Unconditional()));
        PropertyTree tree = saved();
        tree.set(stepScriptPath, "// greet\nlocal();\ngreet('greet');\nfunction local() {}");
        save(tree);
        tree = sampleChannel("two", "Two");
        tree.set(hostPath, "http://u:greet-pw@greet/in");
        tree.set(QByteArray(destinationPath) + "password", "greet-pw");
        save(tree);
    }

    std::unique_ptr<Workspace> m_workspace;
    std::unique_ptr<SimulatedUser> m_user;

private Q_SLOTS:
    void init()
    {
        m_workspace = std::make_unique<Workspace>();
        save(sampleChannel("one", "One"));
        m_user = std::make_unique<SimulatedUser>(engine());
    }

    void cleanup()
    {
        m_user.reset();
        m_workspace.reset();
    }

    void revertsARevision()
    {
        const QByteArray original = saved().value(stepScriptPath);
        QVERIFY(openStepAt(2, 10));
        m_user->type(u"00"_s);
        QVERIFY(waitForIdle() && press(Qt::Key_S, Qt::ControlModifier));
        QVERIFY(saved().value(stepScriptPath).contains("b = 200;"));

        QVERIFY(press(Qt::Key_H, Qt::ControlModifier | Qt::AltModifier));
        QVERIFY2(differences().contains(u"Count › Script\n  1  var a = 1;\n- 2  var b = 2;\n"
                                        "+ 2  var b = 200;"),
                 qPrintable(differences()));
        m_user->keepScreen("history");
        auto *table = m_user->see<QTreeWidget>("revisionTable");
        // The width of a time depends on its digits.
        QTreeWidgetItem *latest = table->topLevelItem(0);
        for (int minute = 10; minute < 20; ++minute) {
            const QString time = u"2026-12-26 07:%1"_s.arg(minute);
            for (int row = 0; row < table->topLevelItemCount(); ++row)
                table->topLevelItem(row)->setText(1, time);
            QVERIFY(waitForIdle());
            const int room = table->columnWidth(1) - 2 * scaled(8, table);
            QCOMPARE(table->fontMetrics().elidedText(latest->text(1), Qt::ElideRight, room), time);
        }
        QVERIFY(m_user->clickItem(table, SimulatedUser::row(table, u"1"_s)));
        QVERIFY(differences().contains(u"Password\n+ ********"));
        QVERIFY(m_user->click("tool.history.revert") && waitForIdle());
        QCOMPARE(saved().value(stepScriptPath), original);
        QCOMPARE(m_user->cell("revisionTable", u"3"_s, u"Change"_s), u"Reverted to 1"_s);
        QVERIFY(m_user->choose("historyOther", u"Revision 1"_s));
        QCOMPARE(differences(), QString());
        QVERIFY(openStepAt(1, 1));
        QCOMPARE(focusedScriptEditor()->text().toUtf8(), original);
    }

    void listsTheMessagesOfARevision()
    {
        m_user->window()->navigateTo({PageId::History, id});
        auto *table = m_user->see<QTreeWidget>("revisionTable");
        QVERIFY(table && m_user->clickItem(table, SimulatedUser::row(table, u"1"_s)));
        QVERIFY(m_user->click("tool.history.messages") && waitForIdle());
        QCOMPARE(m_user->see<FilterLine>("filterLine")->search(), u"revision:1"_s);
    }

    void restoresADeletedChannel()
    {
        QVERIFY(await(engine().channels().removeChannel(id)));
        m_user->window()->navigateTo({PageId::History});
        QVERIFY(m_user->choose("historySubject", u"One (deleted)"_s));
        QVERIFY(m_user->click("tool.history.revert") && waitForIdle());
        QCOMPARE(saved().value("name"), "One");
    }

    void decidesAboutOutsideEdits()
    {
        const QTemporaryDir folder;
        const QString script = folder.filePath(u"channels/one/source/transformer/count.js"_s);
        m_user->window()->navigateTo({PageId::Files});
        m_user->keepScreen("files-unlinked");
        qobject_cast<FilesPage *>(m_user->page())->link(folder.path());
        QVERIFY(m_user->see<QLabel>("filesSummary")->text().endsWith(u"are the same."));

        // The file changes while the editor has unsaved edits.
        QVERIFY(openStepAt(2, 10));
        m_user->type(u"00"_s);
        QVERIFY(waitForIdle());
        putContent(script, contentOf(script).replace("b = 2", "b = 9"));
        QVERIFY(await(engine().folder().synchronize()));
        QVERIFY(m_user->clickLink(u"Show differences"_s));
        QVERIFY2(differences().contains(u"- 2  var b = 9;\n+ 2  var b = 200;"),
                 qPrintable(differences()));

        // It has a conflict marker when the edits are saved, and is corrected afterwards.
        putContent(script, "<<<<<<< HEAD\n");
        QVERIFY(m_user->clickLink(u"Overwrite"_s) && waitForIdle());
        QVERIFY(await(engine().folder().synchronize()));
        QVERIFY(m_user->clickLink(u"Show files"_s));
        QVERIFY(m_user->see<QLabel>("fileExplanation")->text().contains(u"count.js: line 1"));
        putContent(script, "var a = 1;\nvar b = 8;\nvar c = 3;");
        QVERIFY(m_user->click("tool.files.synchronize") && waitForIdle());
        QCOMPARE(m_user->cell("fileIssues", u"One"_s, u"State"_s), u"Conflict"_s);
        QVERIFY(differences().contains(u"- 2  var b = 200;\n+ 2  var b = 8;"));
        m_user->keepScreen("files-conflict");
        QVERIFY(m_user->click("keepWorkspace"));
        QVERIFY(m_user->see<QLabel>("filesSummary")->text().endsWith(u"are the same."));
        QVERIFY(contentOf(script).contains("b = 200"));

        putContent(script, "var password = 'swordfish';");
        QVERIFY(await(engine().folder().synchronize()));
        const QLabel *summary = m_user->see<QLabel>("filesSummary");
        QTRY_VERIFY(summary->text().endsWith(u".js:1"));
        QVERIFY(!summary->text().contains(u"swordfish"));
    }

    void worksWithAnOutsideEditor()
    {
        const QTemporaryDir folder;
        const QString step = folder.filePath(u"channels/one/source/transformer/count.js"_s);
        const QString deployScript = folder.filePath(u"channels/one/deploy.js"_s);
        const auto snapshot = [this] { return engine().channels().snapshots().front(); };
        require(engine().folder().link(folder.path()));
        require(engine().deployment().apply(ChannelAction::Deploy, id));
        m_user->window()->navigateTo({PageId::Files});
        QVERIFY(m_user->click("tool.files.trust") && m_user->clickLink(u"Trust the folder"_s)
                && waitForIdle());

        // Another script changes while the editor has unsaved edits. The preview needs no consent.
        QVERIFY(openStepAt(2, 10));
        m_user->type(u"00"_s);
        QVERIFY(waitForIdle());
        putContent(deployScript, "var outside;");
        QVERIFY(await(engine().folder().synchronize()) && waitForIdle());
        QVERIFY(!snapshot().needsReview);
        QVERIFY(press(Qt::Key_P, Qt::ControlModifier | Qt::AltModifier));
        QVERIFY2(differences().contains(u"var outside;") && differences().contains(u"var b = 200;"),
                 qPrintable(differences()));
        m_user->keepScreen("deploy-review-changes");

        // The files change again while the review is open.
        putContent(step, "<<<<<<< HEAD\n");
        QVERIFY(m_user->click("reviewDeploy") && waitForIdle());
        QVERIFY(m_user->see<QLabel>("fileDifferences")->text().contains(u"count.js: line 1"));
        QCOMPARE(snapshot().deployedRevision, 1);
        QVERIFY(m_user->click("reviewDeploy") && waitForIdle());
        QCOMPARE(snapshot().deployedRevision, snapshot().revision);
        QCOMPARE(saved().value("deployScript"), "var outside;");

        m_user->window()->registry()->run(u"channel.tests"_s);
        QVERIFY(m_user->click("ignoreFiles") && m_user->see("testsPage"));
    }

    void isAskedBeforeUndeliveredMessagesAreDeleted()
    {
        const QTemporaryDir folder;
        PropertyTree tree = saved();
        tree.set(QByteArray(destinationPath) + "destinationConnectorProperties/queueEnabled",
                 "true");
        save(tree);
        require(engine().folder().link(folder.path()));
        require(engine().deployment().apply(ChannelAction::Deploy, id));
        require(engine().deployment().stopConnector(id, 1));
        RawMessage message;
        message.content = "waiting";
        require(engine().messages().send(id, message));

        QVERIFY(openStepAt(1, 1));
        m_user->window()->registry()->run(u"channel.remove"_s);
        QVERIFY(m_user->clickLink(u"Delete channel and messages"_s) && waitForIdle());
        QVERIFY(m_user->clickLink(u"Keep channel"_s));

        QVERIFY(QDir(folder.filePath(u"channels/one"_s)).removeRecursively());
        QVERIFY(await(engine().folder().synchronize()));
        QVERIFY(m_user->clickLink(u"Show files"_s));
        m_user->keepScreen("files-deleted");
        QVERIFY(m_user->click("setAside") && waitForIdle());
        QCOMPARE(m_user->cell("fileIssues", u"One"_s, u"State"_s), u"Files missing"_s);
        QVERIFY(m_user->click("takeFiles") && m_user->clickLink(u"Delete"_s) && waitForIdle());
        QCOMPARE(engine().channels().snapshots().at(0).statistics.current.queued, 1);
        QVERIFY(m_user->clickLink(u"Discard them and delete"_s) && waitForIdle());
        QVERIFY(engine().channels().snapshots().empty());
    }

    void searchesEditsButNoPasswords()
    {
        addGreetings();
        QVERIFY(openStepAt(2, 1));
        m_user->type(u"unsaved1;"_s);
        QVERIFY(search(u"UNSAVED1"_s));
        QCOMPARE(hitLines(), {u"One: Source › Transformer › Count › Script, line 2"_s});
        QVERIFY(m_user->clickSegment("searchOptions", u"Aa"_s));
        QVERIFY(hitLines().isEmpty());
        for (const QString &hidden : {u"greet-pw"_s, u"hunter2"_s, u"***"_s})
            QVERIFY(search(hidden) && hitLines().isEmpty());
        QVERIFY(m_user->clickSegment("searchOptions", u".*"_s));
        QVERIFY(m_user->see<QLabel>("searchCount")->text().startsWith(u"Invalid"));

        QVERIFY(search(u"'a.l"_s) && waitForIdle());
        QVERIFY(press(Qt::Key_Return) && press(Qt::Key_Return));
        QCOMPARE(m_user->page()->location().page, PageId::GlobalScripts);
        QCOMPARE(focusedScriptEditor()->column(), 7);
    }

    void replacesAsUnsavedEdits()
    {
        addGreetings();
        const PropertyTree before = saved(u"two"_s);
        QVERIFY(search(u"greet"_s) && m_user->click("searchShowReplace"));
        m_user->type(u"hail"_s);
        QCOMPARE(hitLines().size(), 7);
        const QModelIndex comment = results()->model()->index(0, 0,
                                                              results()->model()->index(0, 0));
        QVERIFY(m_user->clickItem(results(), comment) && press(Qt::Key_Space));
        m_user->keepScreen("search");
        QVERIFY(m_user->click("searchReplace"));
        QCOMPARE(hitLines().size(), 1);
        QCOMPARE(m_user->window()->pages()->modifiedPages().size(), 3);
        QVERIFY(saved(u"two"_s) == before);

        QVERIFY(m_user->clickLink(u"Undo"_s));
        QCOMPARE(hitLines().size(), 7);
        QVERIFY(!m_user->page()->isModified());
        QVERIFY(m_user->click("searchReplace") && waitForIdle());
        QVERIFY(press(Qt::Key_S, Qt::ControlModifier | Qt::ShiftModifier));
        QVERIFY(m_user->window()->pages()->modifiedPages().isEmpty());
        QCOMPARE(saved(u"two"_s).value(hostPath), "http://u:greet-pw@hail/in");
        QVERIFY(saved().value(stepScriptPath).contains("hail('hail');"));
        QCOMPARE(engine().configuration().globalScripts().deploy, u"hail('all');"_s);
        QVERIFY(engine().configuration().codeTemplateLibraries()[0].templates[0].code.contains(
            "function hail("));
    }

    void findsBothSpellingsOfAFieldButReplacesOne()
    {
        PropertyTree document = saved();
        document.set(stepScriptPath, "// Reads PID-7.\nvar born = msg['PID']['PID.7'];");
        save(document);
        QVERIFY(search(u"PID-7"_s) && waitForIdle());
        QCOMPARE(hitLines().size(), 2);
        QVERIFY(m_user->click("searchShowReplace") && waitForIdle());
        QCOMPARE(hitLines().size(), 1);
    }

    void discardingAChannelDropsItsReplacements()
    {
        QVERIFY(search(u"var b"_s) && m_user->click("searchShowReplace"));
        QVERIFY(m_user->click("searchReplace") && waitForIdle());
        Page *searchPage = m_user->page();
        QVERIFY(searchPage->isModified());
        QVERIFY(openStepAt(1, 1) && press(Qt::Key_W, Qt::ControlModifier));
        QVERIFY(m_user->clickLink(u"Discard"_s) && waitForIdle());
        QVERIFY(!searchPage->isModified() && m_user->window()->documents().all().empty());
    }

    void findsDefinitionsAndUsages()
    {
        addGreetings();
        QVERIFY(openStepAt(2, 3) && press(Qt::Key_F12));
        QCOMPARE(focusedScriptEditor()->line(), 4);
        QVERIFY(openStepAt(3, 3) && press(Qt::Key_F12));
        QCOMPARE(pathOf(m_user->page()->location()), {u"template-a"_s});
        QCOMPARE(focusedScriptEditor()->line(), 2);
        QVERIFY(press(Qt::Key_F12, Qt::ShiftModifier));
        QCOMPARE(hitLines().join(u'|'),
                 u"One: Source › Transformer › Count › Script, line 3|"
                 "Library a: Greet › Code, line 2|Library b: Greet › Code, line 1|"
                 "Global scripts: Deploy script, line 1"_s);
    }

    void theLocatorFindsScriptText()
    {
        QVERIFY(press(Qt::Key_K, Qt::ControlModifier));
        m_user->type(u"c = 3"_s);
        QCOMPARE(m_user->see<QListView>("locatorList")->currentIndex().data().toString(),
                 u"var c = 3;"_s);
        QVERIFY(press(Qt::Key_Return));
        QCOMPARE(focusedScriptEditor()->line(), 3);
    }
};

MILLRACE_GUI_TEST(RevertAndSearchTest)

} // namespace tst_revert_and_search

#include "tst_revert_and_search.moc"
