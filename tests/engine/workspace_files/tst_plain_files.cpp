// SPDX-License-Identifier: GPL-3.0-or-later
// Tests the folder in which a workspace is kept as plain files.
#include "engine/api/as4_service.h"
#include "engine/api/publisher_service.h"
#include "engine/authoring/connector_types.h"
#include "engine/channel_xml/channel_reader.h"
#include "engine/channel_xml/combined_edits.h"
#include "engine/channel_xml/document_parts.h"
#include "engine/channel_xml/plain_files.h"
#include "engine/channel_xml/script_secrets.h"
#include "engine/channel_xml/secrets.h"
#include "tests/engine/services/folder_fixture.h"
#include "tests/support/paths.h"
#include "tests/support/test_main.h"
#include "tests/support/wait.h"

namespace tst_plain_files {

using namespace millrace;
using namespace millrace::test;

const ChannelId id = u"one"_s;
const QString item = u"channel:one"_s;
const QString script = u"channels/one/source/transformer/count.js"_s;
const QString mainFile = u"channels/one/channel.xml"_s;
const QByteArray password = QByteArray(destinationPath) + "password";
const QByteArray host = QByteArray(destinationPath) + "host";

Result<PropertyTree> throughFiles(const PropertyTree &document)
{
    const FileSet files = splitDocument(withoutSecrets(document), u"channel.xml"_s);
    auto joined = joinDocument(u"channel.xml"_s, [&files](const QString &path) {
        return Result<QByteArray>(files[path]);
    });
    if (joined)
        restoreSecrets(*joined, document);
    return joined;
}

// Returns the sample channel with these JavaScript steps, which have no names.
PropertyTree withUnnamedSteps(const QByteArrayList &scripts)
{
    PropertyTree tree = sampleChannel("one", "One");
    std::vector<PropertyTree> &steps = tree.find("sourceConnector/transformer/elements")->children;
    steps.resize(size_t(scripts.size()), PropertyTree(steps.front()));
    for (size_t at = 0; at < steps.size(); ++at) {
        steps[at].set("name", {});
        steps[at].set("sequenceNumber", QByteArray::number(qulonglong(at)));
        steps[at].set("script", scripts[qsizetype(at)]);
    }
    return tree;
}

// A workspace with one channel, linked to a folder.
struct Linked : TestWorkspace
{
    Linked()
    {
        save(sampleChannel("one", "One"));
        require((*this)->folder().link(root));
    }

    QString file(const QString &name) const { return root + u'/' + name; }
    void edit(const QString &name, const QByteArray &from, const QByteArray &to) const
    {
        QByteArray content = contentOf(file(name));
        if (!content.contains(from))
            qFatal("not in the file: %s", from.constData());
        putContent(file(name), content.replace(from, to));
    }
    // Synchronizes, and returns the kinds and errors of the issues.
    QString sync()
    {
        const QStringList kinds{u"conflict"_s, u"review"_s, u"deleted"_s, u"error"_s, u"aside"_s};
        require((*this)->folder().synchronize());
        const FolderStatus status = (*this)->folder().status();
        QString text = status.error;
        for (const FolderIssue &issue : status.issues)
            text += kinds[int(issue.kind)] + u' ' + issue.error;
        return text.trimmed();
    }
    Result<void> resolve(const QString &which, FolderSide side)
    {
        return (*this)->folder().resolve(which, {}, side).result();
    }
    QByteArray savedScript() const { return channel(id).document.value(stepScriptPath); }

    const QString root = path(u"files"_s);
};

class PlainFilesTest : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void allCasesSurviveTheFiles()
    {
        int count = 0;
        QDirIterator found(sourcePath("tests/cases"), {u"*.xml"_s}, QDir::Files,
                           QDirIterator::Subdirectories);
        while (found.hasNext()) {
            const QByteArray xml = contentOf(found.next());
            if (!xml.contains("<sourceConnector"))
                continue;
            for (const ChannelConfig &channel : require(readChannels(xml)).channels) {
                QVERIFY2(require(throughFiles(channel.document)) == channel.document,
                         qPrintable(found.filePath()));
                const ChannelConfig renumbered = require(
                    authoring::readChannel(withStepNumbers(withoutStepNumbers(channel.document))));
                QVERIFY2(withoutStepNumbers(renumbered.document)
                             == withoutStepNumbers(channel.document),
                         qPrintable(found.filePath()));
                ++count;
            }
        }
        QVERIFY(count > 0);
    }

    void unusualContentSurvivesTheFiles()
    {
        PropertyTree tree = sampleChannel("one", "One");
        tree.set(stepScriptPath, "a();\r\nb();\rc('\x01\xC3\xA4');  ");
        tree.set("deployScript", "/*\n<<<<<<< ours\n=======\n>>>>>>> theirs\n*/");
        tree.set("unknown/script", "\xEF\xBB\xBF");
        tree.child("unknown")->attributes = {{"millraceFile", "../x"}, {"millrace_", "y"}};
        PropertyTree &transformer = *tree.find("sourceConnector/transformer");
        const QByteArray message = QByteArray("MSH|^~\\&\rPID|\xFF\r").repeated(5);
        for (const QByteArray &text :
             {message.toBase64(), message.toBase64().insert(76, '\n'), QByteArray("not Base64 ")}) {
            transformer.set("outboundTemplate", text);
            transformer.child("outboundTemplate")->attributes = {{"encoding", "base64"}};
            QVERIFY(require(throughFiles(tree)) == tree);
            QCOMPARE(splitDocument(tree, {}).value(u"source/transformer/outbound-template.txt"_s),
                     text.startsWith("not") ? QByteArray() : message);
        }
    }

    void everyPasswordSettingIsASecret()
    {
        for (const ConnectorTypeInfo &type : authoring::connectorTypes()) {
            for (const PropertySpec &spec : type.properties) {
                if (targetOf(spec) != TemplateTarget::Password)
                    continue;
                PropertyTree tree{"channel", {}, {}, {}};
                const QByteArray path = destinationPath + spec.key;
                tree.set(path, "hunter2");
                if (isListKind(spec.kind)) {
                    *tree.find(path) = require(authoring::readElement(
                        "<credentials><entry><string>ann</string><string>hunter2</string></entry>"
                        "</credentials>"));
                }
                QVERIFY2(!writeProperties(withoutSecrets(tree)).contains("hunter2"), spec.key);
            }
        }
    }

    void secretsAreToldFromOtherText_data()
    {
        QTest::addColumn<QString>("element");
        QTest::addColumn<QString>("text");
        QTest::addColumn<QString>("written");
        const auto row = [](const char *element, const char *text, const char *written = nullptr) {
            QTest::newRow(text) << element << text << (written ? written : text);
        };
        row("host", "https://u:pw@h/a?api_key=k&x=1",
            "https://__SECRET__@h/a?api_key=__SECRET__&x=1");
        row("host", "u:pw@h/in", "__SECRET__@h/in");
        row("url", "jdbc:sqlserver://h;user=u;password=pw",
            "jdbc:sqlserver://h;user=u;password=__SECRET__");
        row("password", "$ecret", "__SECRET__");
        row("password", "${prefix}pw", "__SECRET__");
        row("password", "${labPassword}");
        row("password", "anonymous");
        row("host", "http://${user}:${pw}@h/?token=${t}");
        row("host", "@OUT@");
        row("content", "<a xmlns=\"http://x\">a@b</a>");
    }

    void secretsAreToldFromOtherText()
    {
        QFETCH(QString, element);
        QFETCH(QString, text);
        QFETCH(QString, written);
        const QByteArray path = destinationPath + element.toUtf8();
        PropertyTree tree = sampleChannel("one", "One");
        tree.set(path, text.toUtf8());
        QCOMPARE(withoutSecrets(tree).string(path), written);
        QVERIFY(require(throughFiles(tree)) == tree);
    }

    void secretsStayInTheWorkspace()
    {
        Linked workspace;
        PropertyTree tree = workspace.channel(id).document;
        tree.set(host, "http://old/in?token=hunter3");
        tree.find(QByteArray(destinationPath).chopped(1))
            ->children.push_back(require(authoring::readElement(
                "<headers><entry><string>Authorization</string><list><string>Bearer hunter4"
                "</string></list></entry></headers>")));
        workspace.save(tree);
        require(workspace->configuration().saveConfigurationMap({{u"k"_s, u"hunter5"_s, {}}},
                                                                Unconditional()));
        QCOMPARE(workspace.sync(), QString());
        for (const QByteArray &content : contentsBelow(workspace.root))
            QVERIFY(!content.contains("hunter"));

        workspace.edit(mainFile, "//old/", "//new/");
        QCOMPARE(workspace.sync(), QString());
        QCOMPARE(workspace.channel(id).document.value(host), "http://new/in?token=__SECRET__");
        QCOMPARE(workspace.channel(id).document.value(password), "__SECRET__");
        workspace.edit(mainFile, "//new/in", "//old/out");
        QCOMPARE(workspace.sync(), QString());
        QCOMPARE(workspace.channel(id).document.value(host), "http://old/out?token=hunter3");
        QCOMPARE(workspace.channel(id).document.value(password), "hunter2");

        // A branch without the header, and back.
        for (const auto &[from, to] :
             {std::pair(">Authorization<", ">Cookie<"), std::pair(">Cookie<", ">Authorization<")}) {
            workspace.edit(mainFile, from, to);
            QCOMPARE(workspace.sync(), QString());
            QCOMPARE(writeProperties(workspace.channel(id).document).contains("Bearer hunter4"),
                     to == QByteArray(">Authorization<"));
        }

        workspace.edit(mainFile, "<password>__SECRET__", "<password>hunter6");
        QCOMPARE(workspace.sync(), QString());
        QCOMPARE(workspace.channel(id).document.value(password), "hunter6");
        QVERIFY(!contentOf(workspace.file(mainFile)).contains("hunter"));
    }

    void aCloneCannotDeployWithoutItsSecrets()
    {
        Linked origin;
        const FileSet before = contentsBelow(origin.root);
        TestWorkspace clone;
        require(clone->folder().link(origin.root));
        QVERIFY(clone.needsReview(id));
        const Result<void> deployed = clone->deployment().apply(ChannelAction::Deploy, id).result();
        QVERIFY(!deployed);
        QVERIFY2(deployed.error().message.contains(u"the secret in \"Password\""),
                 qPrintable(deployed.error().message));
        clone.change(id, password, "local");
        require(clone->deployment().apply(ChannelAction::Deploy, id));
        require(clone->folder().synchronize());
        QCOMPARE(contentsBelow(origin.root), before);
    }

    void aSaveChangesOnlyItsScript()
    {
        Linked workspace;
        FileSet expected = contentsBelow(workspace.root);
        QVERIFY(expected[u"channels/.gitattributes"_s].contains("* -text"));
        expected[script] = "changed();";
        workspace.change(id, stepScriptPath, "changed();");
        workspace.close(); // Writes what is pending.
        QCOMPARE(contentsBelow(workspace.root), expected);
    }

    void outsideEditsArePickedUpButNotTrusted()
    {
        Linked workspace;
        require(workspace->deployment().apply(ChannelAction::Deploy, id));
        workspace.reopen(std::chrono::milliseconds(10));
        workspace.edit(mainFile, "<name>One", "<!-- A note -->\n<name>One");
        workspace.edit(script, "b = 2", "b = 7");
        const FileSet edited = contentsBelow(workspace.root);
        QTRY_VERIFY_WITH_TIMEOUT(workspace.savedScript().contains("b = 7"), pollTimeoutMs);
        QVERIFY(workspace.needsReview(id));
        QCOMPARE(workspace->channels().snapshots().front().state, ChannelState::Undeployed);
        QCOMPARE(workspace.sync(), QString());
        QCOMPARE(contentsBelow(workspace.root), edited);

        workspace.change(id, stepScriptPath, "polled();");
        QTRY_COMPARE_WITH_TIMEOUT(contentOf(workspace.file(script)), "polled();", pollTimeoutMs);
    }

    void badFilesChangeNothing_data()
    {
        QTest::addColumn<QString>("file");
        QTest::addColumn<QString>("from");
        QTest::addColumn<QString>("to");
        QTest::addColumn<QString>("error");
        QTest::newRow("cut") << mainFile << "</channel>" << "" << "channels/one/channel.xml: ";
        QTest::newRow("markers") << script << "var b" << "<<<<<<< HEAD\nvar b"
                                 << "count.js: line 2 has a conflict marker";
        QTest::newRow("missing") << mainFile << "count.js" << "gone.js"
                                 << "gone.js: the file is missing";
        QTest::newRow("outside") << mainFile << "deploy.js" << "../../../x.js"
                                 << "is not a .js or .txt file of this folder";
        QTest::newRow("encoding") << script << "var b" << "\u00e4" << "is not UTF-8";
        QTest::newRow("bundled")
            << mainFile << "</channel>"
            << "<exportData><codeTemplateLibraries><codeTemplateLibrary><id>a</id><name>a</name>"
               "</codeTemplateLibrary></codeTemplateLibraries></exportData></channel>"
            << "contains code template libraries";
    }

    void badFilesChangeNothing()
    {
        QFETCH(QString, file);
        QFETCH(QString, from);
        QFETCH(QString, to);
        QFETCH(QString, error);
        Linked workspace;
        const FileSet good = contentsBelow(workspace.root);
        workspace.edit(file, from.toLatin1(), to.toLatin1());
        const FileSet bad = contentsBelow(workspace.root);
        QVERIFY2(workspace.sync().contains(error), qPrintable(workspace.sync()));
        QCOMPARE(workspace.channel(id).revision, 1);
        QVERIFY(!workspace.resolve(item, FolderSide::Files));
        workspace.change(id, stepScriptPath, "mine();");
        QVERIFY(!workspace.sync().isEmpty());
        QCOMPARE(contentsBelow(workspace.root), bad);
        require(workspace.resolve(item, FolderSide::Workspace));
        QCOMPARE(workspace.sync(), QString());
        QCOMPARE(contentOf(workspace.file(mainFile)), good[mainFile]);
    }

    void aConflictWaitsForTheUser()
    {
        Linked workspace;
        for (const FolderSide side : {FolderSide::Files, FolderSide::Workspace}) {
            const QByteArray round = QByteArray::number(int(side));
            putContent(workspace.file(script), "theirs" + round);
            workspace.change(id, stepScriptPath, "mine" + round);
            workspace.reopen();
            QCOMPARE(workspace.sync(), u"conflict"_s);
            QCOMPARE(workspace.savedScript(), QByteArray("mine" + round));
            const FolderIssue seen = workspace->folder().status().issues.front();
            QCOMPARE(seen.files->value(stepScriptPath), QByteArray("theirs" + round));

            putContent(workspace.file(script), "later" + round);
            QCOMPARE(workspace->folder().resolve(item, seen.version, side).result().error().code,
                     ErrorCode::Busy);
            require(workspace.resolve(item, side));
            const QByteArray chosen = (side == FolderSide::Files ? "later" : "mine") + round;
            QCOMPARE(workspace.savedScript(), chosen);
            QCOMPARE(contentOf(workspace.file(script)), chosen);
            QCOMPARE(workspace.sync(), QString());
        }
    }

    void anInsertedStepChangesNothingAboutItsNeighbors()
    {
        Linked workspace;
        workspace.save(withUnnamedSteps({"a();", "b();"}));
        QCOMPARE(workspace.sync(), QString());
        const FileSet before = contentsBelow(workspace.root);
        workspace.save(withUnnamedSteps({"x();", "a();", "y();", "b();"}));
        QCOMPARE(workspace.sync(), QString());
        const FileSet after = contentsBelow(workspace.root);
        QCOMPARE(after.size(), before.size() + 2);
        for (const QString &path : before.keys())
            QVERIFY2(path == mainFile || after[path] == before[path], qPrintable(path));
        QVERIFY(!after[mainFile].contains("sequenceNumber"));

        TestWorkspace clone;
        QCOMPARE(require(clone->folder().load(workspace.root)), QStringList());
        QVERIFY(withoutSecrets(withoutRevisions(workspace.channel(id).document))
                == withoutRevisions(clone.channel(id).document));
    }

    void numbersOfVersion1DecideUnlessTheyRepeat()
    {
        const auto scriptsInOrder = [](const QByteArrayList &numbers) {
            PropertyTree tree = withUnnamedSteps({"a", "b", "c"});
            auto &steps = tree.find("sourceConnector/transformer/elements")->children;
            for (size_t at = 0; at < steps.size(); ++at)
                steps[at].set("sequenceNumber", numbers[qsizetype(at)]);
            const ChannelConfig channel = require(authoring::readChannel(withStepNumbers(tree)));
            QByteArray scripts;
            for (const ScriptElement &step : channel.source.transformer.steps)
                scripts += step.properties.value("script");
            return scripts;
        };
        QCOMPARE(scriptsInOrder({"2", "0", "1"}), "bca");
        QCOMPARE(scriptsInOrder({"2", "3", "2"}), "abc");
    }

    void anEditFollowsItsStepOrIsRefused()
    {
        const PropertyTree base = withUnnamedSteps({"a", "b"});
        const PropertyTree edited = withUnnamedSteps({"a", "B"});
        const auto with = [&](const QByteArrayList &theirs) {
            const auto result = combineEdits(base, edited, withUnnamedSteps(theirs));
            return result == combineEdits(base, withUnnamedSteps(theirs), edited) ? result : base;
        };
        QVERIFY(with({"A", "b"}) == withUnnamedSteps({"A", "B"}));
        QVERIFY(with({"x", "a", "b"}) == withUnnamedSteps({"x", "a", "B"}));
        QVERIFY(!with({"a", "other"}));
        QVERIFY(!with({"a"}));
        QVERIFY(!with({"b", "a", "b"}));
    }

    void editsToDifferentScriptsCombine()
    {
        Linked workspace;
        putContent(workspace.file(script), "theirs();");
        workspace.change(id, "deployScript", "mine();");
        workspace.reopen();
        QCOMPARE(workspace.sync(), QString());
        QCOMPARE(workspace.savedScript(), "theirs();");
        QCOMPARE(workspace.channel(id).document.value(password), "hunter2");
        QCOMPARE(contentOf(workspace.file(u"channels/one/deploy.js"_s)), "mine();");
        QCOMPARE(contentOf(workspace.file(script)), "theirs();");
    }

    void trustDoesNotCoverWhatActsAtOnce()
    {
        Linked workspace;
        workspace.change(id, "exportData/metadata/pruningSettings/pruneMetaDataDays", "30");
        require(workspace->folder().setTrust(FolderTrust::Trusted));
        workspace.reopen();
        workspace.edit(script, "b = 2", "b = 7");
        QCOMPARE(workspace.sync(), QString());
        QVERIFY(workspace.savedScript().contains("b = 7") && !workspace.needsReview(id));
        workspace.edit(mainFile, "Days>30", "Days>1");
        putContent(workspace.file(u"alerts.xml"_s),
                   "<list><alertModel><id>a</id><name>A</name><enabled>true</enabled></alertModel>"
                   "</list>");
        QCOMPARE(workspace.sync(), u"review"_s);
        QVERIFY(workspace.needsReview(id));
        require(workspace->folder().link(workspace.path(u"other"_s)));
        QCOMPARE(workspace->folder().status().trust, FolderTrust::Untrusted);
    }

    void aDifferenceConcernsOnlyTheChannelsThatUseIt()
    {
        Linked workspace;
        workspace.save(sampleChannel("two", "Two"));
        CodeTemplateLibrary library = sampleLibrary(u"a"_s, "old();");
        library.enabledChannels = {id};
        require(workspace->configuration().saveCodeTemplateLibraries({library}, Unconditional()));
        QCOMPARE(workspace.sync(), QString());
        const QString file = u"code-templates/library-a/greet.js"_s;
        putContent(workspace.file(file), "changed();");
        QVERIFY(require(workspace->folder().differences({id})).value(0).startsWith(file));
        QCOMPARE(require(workspace->folder().differences({u"two"_s})), QStringList());
        const auto isInProblems = [&](const ChannelId &channel) {
            const auto problems =
                workspace->channels().checkChannel(workspace.channel(channel)).result();
            return std::ranges::any_of(
                problems, [&](const auto &each) { return each.text().contains(file); });
        };
        require(workspace->deployment().apply(ChannelAction::Deploy, id));
        QVERIFY(isInProblems(id) && !isInProblems(u"two"_s));
        QVERIFY(workspace->channels().checkWorkspace().result().empty());

        library.enabledChannels.clear();
        Linked unused;
        require(unused->configuration().saveCodeTemplateLibraries({library}, Unconditional()));
        QCOMPARE(unused.sync(), QString());
        putContent(unused.file(file), "changed();");
        library.templates.front().code = "edited();";
        require(unused->configuration().saveCodeTemplateLibraries({library}, Unconditional()));
        require(unused->folder().synchronize());
        const std::vector<ChannelProblem> shared = unused->channels().checkWorkspace().result();
        QCOMPARE(shared.size(), size_t(1));
        QVERIFY(shared.front().is("differs-from-files"_code));
        QVERIFY(shared.front().text().contains(file));
    }

    void aCloneGetsDocumentTypesAndAs4WithoutSecrets()
    {
        Linked origin;
        const QByteArray schema = R"({"type": "object"})";
        require(origin->services().publisher.saveDocumentType(
            {u"Order"_s, publisher::Format::Json, schema}, Unconditional()));
        as4::Policy policy{u"plain"_s};
        policy.security.signs = policy.security.encrypts = policy.receipts.enabled = false;
        policy.receipts.isSigned = policy.receipts.nonRepudiation = false;
        as4::Profile profile{u"out"_s,
                             policy.name,
                             as4::Direction::Outbound,
                             as4::Binding::Pull,
                             {u"us"_s, {}, u"sender"_s},
                             {u"them"_s, {}, u"receiver"_s}};
        profile.service = u"urn:lab"_s;
        profile.action = u"Store"_s;
        profile.channel = id;
        profile.pullUser = u"them"_s;
        profile.pullPassword = u"hunter7"_s;
        require(origin->services().as4.save({policy}, {profile}, Unconditional()));
        QCOMPARE(origin.sync(), QString());
        QCOMPARE(contentOf(origin.file(u"document-types/order.json"_s)), schema);
        const FileSet files = contentsBelow(origin.root);
        QVERIFY(!files.values().join().contains("hunter"));

        TestWorkspace clone;
        require(clone->folder().link(origin.root));
        require(clone->folder().setTrust(FolderTrust::Trusted));
        QVERIFY(require(clone->services().publisher.documentTypes())
                == require(origin->services().publisher.documentTypes()));
        QVERIFY(require(clone->services().as4.configuration()).profiles.empty());
        require(clone->folder().resolve(u"as4"_s, {}, FolderSide::Files));
        QVERIFY(require(clone->services().as4.configuration())
                == require(origin->services().as4.configuration()));
        QVERIFY(clone->folder().status().issues.empty());
        QCOMPARE(contentsBelow(origin.root), files);

        origin.edit(u"document-types/order.json"_s, "object", "array");
        QCOMPARE(origin.sync(), u"review"_s);
    }

    void sharedCodeNeedsReview()
    {
        Linked workspace;
        ConfigurationService &configuration = workspace->configuration();
        CodeTemplateLibrary library = sampleLibrary(u"a"_s, "old();");
        library.enabledChannels = {id};
        require(configuration.saveCodeTemplateLibraries({library, sampleLibrary(u"0"_s, "1;")},
                                                        Unconditional()));
        require(configuration.saveGlobalScripts({{}, {}, u"old();"_s, {}}, Unconditional()));
        require(
            configuration.saveChannelGroups({{u"g"_s, u"Old"_s, {}, 1, {id}}}, Unconditional()));
        require(configuration.saveChannelTags({{u"t"_s, u"Tag"_s, {}, {id}}}, Unconditional()));
        QCOMPARE(workspace.sync(), QString());

        putContent(workspace.file(u"code-templates/library-a/greet.js"_s), "changed();");
        putContent(workspace.file(u"global-scripts/deploy.js"_s), "changed();");
        putContent(workspace.file(u"alerts.xml"_s),
                   "<list><alertModel><id>a</id><name>A</name><enabled>true</enabled></alertModel>"
                   "</list>");
        workspace.edit(u"groups.xml"_s, "Old", "New");
        QCOMPARE(workspace.sync(), u"review review review"_s);
        QCOMPARE(configuration.codeTemplateLibraries()[0].templates[0].code, "old();");
        QCOMPARE(configuration.globalScripts().deploy, u"old();"_s);
        QVERIFY(configuration.alerts().empty());
        QCOMPARE(configuration.channelGroups()[0].name, u"New"_s);
        for (const QString &shared : {u"code-templates"_s, u"global-scripts"_s, u"alerts"_s})
            require(workspace.resolve(shared, FolderSide::Files));
        QCOMPARE(workspace.sync(), QString());

        TestWorkspace clone;
        QCOMPARE(require(clone->folder().load(workspace.root)), QStringList());
        const auto libraries = clone->configuration().codeTemplateLibraries();
        QCOMPARE(libraries.at(0).templates.at(0).code, "changed();");
        QVERIFY(libraries[0].isEnabledFor(id) && libraries.at(1).id == u"0");
        QCOMPARE(clone->configuration().globalScripts().deploy, u"changed();"_s);
        QCOMPARE(clone->configuration().alerts().size(), size_t(1));
        QCOMPARE(clone->configuration().channelTags().size(), size_t(1));
    }

    void namesAreSafeAndStable()
    {
        Linked workspace;
        workspace.save(sampleChannel("a", "ONE"));
        workspace.save(sampleChannel("b", "../.git/x: y?"));
        workspace.save(sampleChannel("c", "NUL"));
        workspace.save(sampleChannel("d", "***"));
        QCOMPARE(workspace.sync(), QString());
        const QDir channels(workspace.file(u"channels"_s));
        QCOMPARE(channels.entryList(QDir::Dirs | QDir::NoDotAndDotDot).join(u' '),
                 u"channel git-x-y nul_ one one-2"_s);
        QVERIFY(contentOf(workspace.file(mainFile)).contains("<id>one<"));
    }

    void aLibraryMayBeNamedTests()
    {
        Linked workspace;
        CodeTemplateLibrary library = sampleLibrary(u"a"_s, "old();");
        library.name = u"Tests"_s;
        require(workspace->configuration().saveCodeTemplateLibraries({library}, Unconditional()));
        QCOMPARE(workspace.sync(), QString());
        const QString file = workspace.file(u"code-templates/tests/greet.js"_s);
        QCOMPARE(contentOf(file), "old();");
        putContent(file, "changed();");
        QCOMPARE(workspace.sync(), u"review"_s);
    }

    void onlyOurFilesAreReplacedOrDeleted()
    {
        Linked workspace;
        const QByteArray stepName = QByteArray(stepScriptPath).chopped(6) + "name";
        putContent(workspace.file(u"channels/one/source/transformer/notes.js"_s), "mine");
        workspace.change(id, "name", "Two");
        QCOMPARE(workspace.sync(), QString());
        QVERIFY(!QFileInfo::exists(workspace.file(u"channels/one"_s)));

        workspace.change(id, stepName, "Notes");
        QVERIFY(workspace.sync().contains(u"notes.js: Millrace did not write this file"));
        QVERIFY(!workspace.resolve(item, FolderSide::Workspace));
        workspace.change(id, stepName, "Sum");
        QCOMPARE(workspace.sync(), QString());
        QCOMPARE(contentsBelow(workspace.file(u"channels/two/source"_s)).keys().join(u' '),
                 u"transformer/notes.js transformer/sum.js"_s);

        require(workspace->channels().removeChannel(id));
        QCOMPARE(workspace.sync(), QString());
        QCOMPARE(contentsBelow(workspace.file(u"channels/two"_s)),
                 FileSet({{u"source/transformer/notes.js"_s, "mine"}}));
    }

    void deletingFilesDoesNotDeleteTheChannel()
    {
        Linked workspace;
        const FileSet before = contentsBelow(workspace.root);
        for (const FolderSide side : {FolderSide::Workspace, FolderSide::Files}) {
            QCOMPARE(contentsBelow(workspace.root), before);
            QVERIFY(QDir(workspace.file(u"channels/one"_s)).removeRecursively());
            QCOMPARE(workspace.sync(), u"deleted"_s);
            QVERIFY(workspace->channels().channelConfig(id));
            require(workspace.resolve(item, side));
            QCOMPARE(workspace.sync(), QString());
        }
        QVERIFY(!workspace->channels().channelConfig(id));
        QVERIFY(QDir(workspace.root).removeRecursively());
        QVERIFY(workspace.sync().endsWith(u"millrace.json: the file is missing"));
    }

    void aCopiedFolderIsReported()
    {
        Linked workspace;
        const FileSet files = contentsBelow(workspace.file(u"channels/one"_s));
        for (const QString &path : files.keys())
            putContent(workspace.file(u"channels/copy/"_s + path), files[path]);
        QCOMPARE(workspace.sync(),
                 u"error channels/copy/channel.xml: the <id> is also used in channels/one"_s);
    }

    void testsAreKeptBesideTheirChannel()
    {
        Linked workspace;
        putContent(workspace.file(u"channels/one/tests/a/input.hl7"_s), "MSH\r");
        QCOMPARE(workspace.sync(), QString());
        QVERIFY(!workspace.needsReview(id));
        require(workspace->folder().link(workspace.path(u"other"_s)));
        QCOMPARE(contentOf(workspace.path(u"other/channels/one/tests/a/input.hl7"_s)), "MSH\r");
    }

    void findsLikelySecretsInScripts()
    {
        for (const char *code :
             {"DatabaseConnectionFactory.createDatabaseConnection(d, url(a, ','), 'sa', 'x1');",
              "java.sql.DriverManager.getConnection(url, user, \"x1\");",
              "get('https://ann:x1@host/in');", "// See ftp://ann:x1@host",
              "var url = 'jdbc:sqlserver://host;user=sa;Password=x1';",
              "var url = 'jdbc:oracle:thin:ann/x1@host';", "get(base + '?a=1&api_key=x1');",
              "var dbPassword = 'x\\'1';", "const API_KEY = `x1`;", "login['secret'] = 'x1';",
              "post({user: 'ann', \"token\": \"x1\"});", "// Don't use password = 'x1'",
              "c.setRequestProperty('Authorization', 'Bearer x1');", "source.setPassword('x1');"})
            QVERIFY2(linesWithSecrets("a();\r\n" + QByteArray(code) + "\nb();") == QList{2}, code);
        QCOMPARE(linesWithSecrets("createDatabaseConnection('d',\n'u',\n'sa',\n'x1');"), QList{4});

        for (const char *code :
             {"DatabaseConnectionFactory.createDatabaseConnection('d', 'u', 'sa', $cfg('db'));",
              "createDatabaseConnection('d', 'u', 'sa', '');", "var password = $cfg('password');",
              "get('https://' + user + ':' + password + '@host');", "get('http://host:80/a@b');",
              "get(`https://ann:${password}@host?token=${token}`);",
              "get('?password=' + password);", "logger.info('Bad token: ' + token + ' here');",
              "if (token == 'MSH') a();", "var key = 'PID';", "var a = b ? token : 'none';",
              "var a = ['password', 'name'];",
              "c.setRequestProperty('Authorization', 'Bearer ' + token);", "'a'), ]} 'b"})
            QVERIFY2(linesWithSecrets(code).isEmpty(), code);
    }

    void secretsInScriptsAreWrittenOnlyByChoice()
    {
        Linked workspace;
        const auto places = [&workspace] { return workspace->folder().status().possibleSecrets; };
        QCOMPARE(places(), QStringList());
        workspace.change(id, stepScriptPath, "var a = 1;\nvar password = 'swordfish';");
        require(workspace->configuration().saveCodeTemplateLibraries(
            {sampleLibrary(u"a"_s, "var apiKey = 'swordfish';")}, Unconditional()));
        require(workspace->folder().synchronize());
        const std::vector<FolderIssue> held = workspace->folder().status().issues;
        QCOMPARE(held.size(), 2U);
        for (const QByteArray &content : contentsBelow(workspace.file({})))
            QVERIFY(!content.contains("swordfish"));
        for (const FolderIssue &issue : held) {
            QCOMPARE(issue.kind, FolderIssue::Kind::HasSecrets);
            QVERIFY(workspace.resolve(issue.item, FolderSide::Workspace));
        }
        // Later edits need no new choice.
        workspace.change(id, stepScriptPath, "var a = 2;\nvar password = 'swordfish';");
        QCOMPARE(workspace.sync(), QString());
        const QString inTemplate = u"code-templates/library-a/greet.js:1"_s;
        QCOMPARE(places(), (QStringList{script + u":2"_s, inTemplate}));
        workspace.edit(script, "'swordfish'", "$cfg('lab')");
        QCOMPARE(workspace.sync(), QString());
        QCOMPARE(places(), QStringList(inTemplate));
    }

    void linksAreNotFollowed()
    {
        Linked workspace;
        const QString outside = workspace.path(u"outside"_s);
        QVERIFY(QDir().rename(workspace.file(u"channels/one/source"_s), outside));
        QVERIFY(QFile::link(outside, workspace.file(u"channels/one/source"_s)));
        putContent(outside + u"/transformer/count.js"_s, "private");
        QCOMPARE(workspace.sync(), u"error channels/one/source: symbolic links are not followed"_s);
        QVERIFY(workspace.savedScript().startsWith("var a"));
        QVERIFY(!workspace.resolve(item, FolderSide::Workspace));
        QCOMPARE(contentOf(outside + u"/transformer/count.js"_s), "private");
    }

    void theWorkspaceStaysOutOfTheFolder()
    {
        TestWorkspace workspace;
        QVERIFY(!workspace->folder().link(workspace.path({})).result());
        QVERIFY(!workspace->folder().link(u"relative"_s).result());
        putContent(workspace.path(u"new/millrace.json"_s), "{\"format\": 2}");
        QCOMPARE(workspace->folder().link(workspace.path(u"new"_s)).result().error().code,
                 ErrorCode::Newer);
    }
};

MILLRACE_TEST(PlainFilesTest)

} // namespace tst_plain_files

#include "tst_plain_files.moc"
