// SPDX-License-Identifier: GPL-3.0-or-later
// Tests revisions, and the comparison of two versions.
#include "engine/authoring/document_changes.h"
#include "engine/authoring/document_fields.h"
#include "engine/db/sql_connection.h"
#include "engine/store/workspace_database.h"
#include "tests/engine/services/folder_fixture.h"
#include "tests/support/test_main.h"

namespace tst_history {

using namespace millrace;
using namespace millrace::test;

const ChannelId id = u"one"_s;
const HistorySubject subject{HistorySubject::Kind::Channel, id};

// Returns the revisions as "number:cause", newest first.
QString outline(TestWorkspace &workspace, const HistorySubject &of = subject)
{
    const QStringList causes{u"saved"_s, u"imported"_s, u"files"_s, u"reverted"_s, u"earlier"_s};
    QStringList parts;
    for (const Revision &revision : require(workspace->history().revisions(of)))
        parts << u"%1:%2"_s.arg(revision.number).arg(causes[int(revision.cause.kind)]);
    return parts.join(u' ');
}

void runSql(TestWorkspace &workspace, const QByteArray &sql)
{
    workspace.close();
    {
        const QString database = require(workspaceDatabase(workspace.path(u"data"_s), {}));
        require(require(SqlConnection::open(database, DatabaseAccess::ReadWrite))->execute(sql));
    }
    workspace.reopen();
}

QString changesBetween(const PropertyTree &before, const PropertyTree &after)
{
    QStringList lines;
    for (const authoring::SettingDifference &change : authoring::compareDocuments(before, after))
        lines << change.title << change.lines;
    return lines.join(u'\n');
}

class HistoryTest : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void eachChangeIsARevisionAndRevertAddsOne()
    {
        TestWorkspace workspace;
        workspace.save(sampleChannel("one", "One"));
        workspace.change(id, stepScriptPath, "second();");
        workspace.change(id, stepScriptPath, "second();");
        workspace.reopen();
        QCOMPARE(outline(workspace), u"2:saved 1:saved"_s);
        require(workspace->history().revert(subject, 1));
        QCOMPARE(outline(workspace), u"3:reverted 2:saved 1:saved"_s);
        QCOMPARE(workspace.channel(id).revision, 3);
        QVERIFY(workspace.channel(id).document.value(stepScriptPath).startsWith("var a"));
        QCOMPARE(require(workspace->history().document(subject, 2)).value(stepScriptPath),
                 "second();");
        QVERIFY(!workspace.needsReview(id));
        QCOMPARE(workspace->history().revert(subject, 9).result().error().code,
                 ErrorCode::NotFound);
        workspace.close();
        for (const QByteArray &content : contentsBelow(workspace.path(u"data"_s)))
            QVERIFY(!content.contains("hunter2") && !content.contains("second();"));
    }

    void saveAndRevisionAreOneTransaction()
    {
        TestWorkspace workspace;
        workspace.save(sampleChannel("one", "One"));
        runSql(workspace,
               "CREATE TRIGGER refuse BEFORE INSERT ON configuration WHEN new.category LIKE "
               "'revisionDocuments/%' BEGIN SELECT RAISE(ABORT, 'refused'); END");
        const auto renamed = require(authoring::readChannel(sampleChannel("one", "Other")));
        QVERIFY(!workspace->channels().saveChannel(renamed, Unconditional()).result());
        QVERIFY(!workspace->configuration()
                     .saveGlobalScripts({u"a();"_s, {}, {}, {}}, Unconditional())
                     .result());
        QVERIFY(!workspace->configuration()
                     .saveCodeTemplateLibraries({sampleLibrary(u"a"_s, "1;")}, Unconditional())
                     .result());
        workspace.reopen();
        QCOMPARE(workspace.channel(id).name, u"One"_s);
        QCOMPARE(outline(workspace), u"1:saved"_s);
        QVERIFY(workspace->configuration().globalScripts().preprocessing.isEmpty());
        QVERIFY(workspace->configuration().codeTemplateLibraries().empty());
    }

    void versionsOfAnOlderWorkspaceAreKept()
    {
        TestWorkspace workspace;
        workspace.save(sampleChannel("one", "One"));
        workspace.save(sampleChannel("two", "Two"));
        runSql(workspace, "DELETE FROM configuration WHERE category LIKE '%revision%'");
        QCOMPARE(outline(workspace), QString());
        workspace.change(id, "description", "New");
        QCOMPARE(outline(workspace), u"2:saved 1:earlier"_s);
        require(workspace->channels().removeChannel(u"two"_s));
        QCOMPARE(outline(workspace, {HistorySubject::Kind::Channel, u"two"_s}), u"1:earlier"_s);
    }

    void aDamagedRevisionDoesNotPreventSaving()
    {
        TestWorkspace workspace;
        workspace.save(sampleChannel("one", "One"));
        runSql(workspace,
               "UPDATE configuration SET value = 'AAAA' WHERE category LIKE '%revision%'");
        workspace.change(id, "description", "New");
        QCOMPARE(workspace->history().document(subject, 1).result().error().code,
                 ErrorCode::Corrupt);
        require(workspace->history().clear(subject));
        QCOMPARE(outline(workspace), QString());
    }

    void aDeletedChannelIsRestoredWithItsLibraries()
    {
        TestWorkspace workspace;
        ConfigurationService &configuration = workspace->configuration();
        workspace.save(sampleChannel("one", "One"));
        workspace.change(id, "description", "New");
        CodeTemplateLibrary library = sampleLibrary(u"a"_s, "function greet() {}");
        library.enabledChannels = {id};
        require(configuration.saveCodeTemplateLibraries({library}, Unconditional()));
        require(
            configuration.saveChannelGroups({{u"g"_s, u"Group"_s, {}, 1, {id}}}, Unconditional()));
        require(workspace->channels().removeChannel(id));
        const HistoryEntry entry = require(workspace->history().subjects()).back();
        QVERIFY(entry.subject == subject && entry.isDeleted && entry.name == u"One");
        QVERIFY(!configuration.codeTemplateLibraries()[0].isEnabledFor(id));

        require(workspace->history().revert(subject, 2));
        QCOMPARE(workspace.channel(id).description, u"New"_s);
        QCOMPARE(workspace.channel(id).revision, 3);
        QVERIFY(configuration.codeTemplateLibraries()[0].isEnabledFor(id));
        QVERIFY(groupOf(configuration.channelGroups(), id));
    }

    void aDeletedChannelKeepsItsTestsUntilItsHistoryIsCleared()
    {
        TestWorkspace workspace;
        TestService &tests = workspace->services().tests;
        const auto removeAndRestore = [&] {
            require(workspace->channels().removeChannel(id));
            require(workspace->history().revert(
                subject, require(workspace->history().revisions(subject)).front().number));
            return require(tests.tests(id));
        };
        workspace.save(sampleChannel("one", "One"));
        const QString folder = require(
            tests.saveTest(id, {.name = u"A"_s, .input = "x"}, Unconditional()));
        const std::vector<ChannelTest> restored = removeAndRestore();
        QCOMPARE(restored.size(), 1u);
        QCOMPARE(restored[0].input, "x");

        require(tests.removeTest(id, folder, Unconditional()));
        QVERIFY(removeAndRestore().empty());

        require(tests.saveTest(id, {.name = u"A"_s, .input = "x"}, Unconditional()));
        require(workspace->channels().removeChannel(id));
        require(workspace->history().clear(subject));
        workspace.save(sampleChannel("one", "One"));
        QVERIFY(removeAndRestore().empty());
    }

    void revertingDoesNotMakeAnImportTrusted()
    {
        TestWorkspace workspace;
        require(workspace->channels().importUntrusted(writeProperties(sampleChannel("one", "One")),
                                                      {}));
        QCOMPARE(outline(workspace), u"1:imported"_s);
        require(workspace->channels().removeChannel(id));
        require(workspace->history().revert(subject, 1));
        QVERIFY(workspace.needsReview(id));
    }

    void librariesAndGlobalScriptsHaveRevisions()
    {
        TestWorkspace workspace;
        ConfigurationService &configuration = workspace->configuration();
        const HistorySubject first{HistorySubject::Kind::Library, u"a"_s};
        require(configuration.saveCodeTemplateLibraries(
            {sampleLibrary(u"a"_s, "1;"), sampleLibrary(u"b"_s, "1;")}, Unconditional()));
        require(configuration.saveCodeTemplateLibraries(
            {sampleLibrary(u"a"_s, "2;"), sampleLibrary(u"b"_s, "1;")}, Unconditional()));
        QCOMPARE(outline(workspace, first), u"2:saved 1:saved"_s);
        QCOMPARE(outline(workspace, {HistorySubject::Kind::Library, u"b"_s}), u"1:saved"_s);
        require(configuration.saveCodeTemplateLibraries({}, Unconditional()));
        require(workspace->history().revert(first, 1));
        QCOMPARE(configuration.codeTemplateLibraries().at(0).templates.at(0).code, "1;");

        require(configuration.saveGlobalScripts({{}, {}, u"a();\r\n"_s, {}}, Unconditional()));
        require(configuration.saveGlobalScripts({{}, {}, u"b();"_s, {}}, Unconditional()));
        require(workspace->history().revert({}, 2));
        QCOMPARE(configuration.globalScripts().deploy, u"a();\r\n"_s);
        QCOMPARE(outline(workspace, {}), u"4:reverted 3:saved 2:saved 1:earlier"_s);
    }

    void changesAreNamedBySettingAndLine()
    {
        const PropertyTree before = sampleChannel("one", "One");
        PropertyTree after = before;
        after.set("revision", "7");
        QCOMPARE(changesBetween(before, after), QString());
        after.set(stepScriptPath, "var a = 1;\nvar b = 5;\nvar c = 3;");
        after.set(QByteArray(destinationPath) + "host", "http://u:swordfish@lab/in");
        after.set(QByteArray(destinationPath) + "password", "hunter3");
        QCOMPARE(changesBetween(before, after),
                 u"Source › Transformer › Count › Script\n  1  var a = 1;\n- 2  var b = 2;\n"
                 "+ 2  var b = 5;\n  3  var c = 3;\n"
                 "Lab › URL\n- http://127.0.0.1/in\n+ http://********@lab/in\n"
                 "Lab › Password\n  ********\n  (The hidden value differs.)"_s);
        QVERIFY(!changesBetween({}, after).contains(u"hunter"));
    }

    void insertingAStepLeavesTheOthersUnchanged()
    {
        const PropertyTree before = sampleChannel("one", "One");
        PropertyTree after = before;
        std::vector<PropertyTree> &steps =
            after.find("sourceConnector/transformer/elements")->children;
        steps.push_back(steps[0]);
        steps[1].set("sequenceNumber", "1");
        steps[0].set("name", "First");
        const QString changes = changesBetween(before, after);
        QVERIFY2(changes.startsWith(
                     u"Source › Transformer › First\n  (Added at position 1.)\n+ Script:"),
                 qPrintable(changes));
        QCOMPARE(authoring::compareDocuments(before, after).size(), 1u);
        QCOMPARE(authoring::compareDocuments(after, before).size(), 1u);

        const PropertyTree inserted = after;
        steps[0].set("name", "");
        QVERIFY(changesBetween(before, after).startsWith(u"Source › Transformer › JavaScript\n"));
        QCOMPARE(authoring::compareDocuments(inserted, after).size(), 1u);
        steps[0].set("name", "Count");
        steps[1].set("name", "First");
        QVERIFY(changesBetween(inserted, after).startsWith(u"Source › Transformer › Order\n"));
    }

    void editingAMaskedUrlKeepsItsSecret()
    {
        const QByteArray host = QByteArray(destinationPath) + "host";
        PropertyTree tree = sampleChannel("one", "One");
        tree.set(host, "http://old/in?token=swordfish");
        const auto fields = authoring::documentFields(tree);
        const auto field = std::ranges::find(fields, u"Lab › URL"_s,
                                             &authoring::DocumentField::title);
        QVERIFY(!authoring::setFieldText(tree, *field, u"http://old/in?visible=********"_s));
        QVERIFY(!authoring::setFieldText(tree, *field, u"http://old/in"_s));
        require(authoring::setFieldText(tree, *field, u"http://new/in?token=********"_s));
        QCOMPARE(tree.value(host), "http://new/in?token=swordfish");
    }
};

MILLRACE_TEST(HistoryTest)

} // namespace tst_history

#include "tst_history.moc"
