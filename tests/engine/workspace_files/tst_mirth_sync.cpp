// SPDX-License-Identifier: GPL-3.0-or-later
// Tests a folder in mirthSync's layout. To check real ones too, list copies of them in
// MILLRACE_MIRTHSYNC_FOLDERS, separated by colons.
#include "engine/authoring/document_fields.h"
#include "engine/authoring/export_file.h"
#include "engine/channel_xml/document_parts.h"
#include "engine/channel_xml/xml_tree.h"
#include "engine/workspace_files/project_folder.h"
#include "tests/engine/services/folder_fixture.h"
#include "tests/support/test_main.h"

namespace tst_mirth_sync {

using namespace millrace;
using namespace millrace::test;

const ChannelId id = u"one"_s;
const QString groupFolder = u"Channels/In%2FOut/"_s;
const QString channelFile = groupFolder + u"One.xml"_s;
const QString stepFile = groupFolder + u"One/sourceConnector-transformer-step-0-Count.js"_s;
const QString libraryFolder = u"CodeTemplates/Grüße/"_s;
const QByteArray password = QByteArray(destinationPath) + "password";

// Version 2 has its scripts in the XML files.
enum class Version { Two, Three };

QByteArray asMirthSyncWrites(const PropertyTree &document)
{
    static const QRegularExpression emptyElement(uR"(<([\w.]+)([^<>]*)></\1>)"_s);
    return R"(<?xml version="1.0" encoding="UTF-8"?>)"
        + QString::fromUtf8(writeProperties(document))
              .replace(emptyElement, uR"(<\1\2/>)"_s)
              .replace(u"&quot;"_s, u"\""_s)
              .replace(u"&apos;"_s, u"'"_s)
              .toUtf8();
}

FileSet sampleFiles(Version version)
{
    FileSet files;
    const auto add = [&](const QString &path, PropertyTree document,
                         const QMap<QByteArray, QString> &scripts = {}) {
        for (auto script = scripts.begin(); version == Version::Three && script != scripts.end();
             ++script) {
            PropertyTree &element = script.key() == "entry" ? document.children[0].children[1]
                                                            : *document.find(script.key());
            files[path.chopped(4) + u'/' + *script] = std::exchange(element.text, {});
            element.attributes.emplace_back("msync-fileref", script->toUtf8());
        }
        files[path] = asMirthSyncWrites(document);
    };
    const auto xml = [](const QByteArray &text) { return require(readXml(text)); };
    for (const auto &[channel, path] : {std::pair(QByteArray("one"), channelFile),
                                        {"two", u"Channels/Default Group/Two.xml"_s}}) {
        PropertyTree tree = sampleChannel(channel, channel == "one" ? "One" : "Two");
        tree.set("revision", "17");
        tree.set("exportData/metadata/enabled", "true");
        tree.set("exportData/metadata/lastModified/time", "1700000000000");
        tree.set("exportData/channelTags", {});
        if (channel == "one") {
            tree.find("exportData/channelTags")->children = {
                xml("<channelTag><id>t</id><name>live</name><channelIds><string>one</string>"
                    "<string>elsewhere</string></channelIds></channelTag>")};
        }
        add(path, tree,
            {{stepScriptPath, stepFile.section(u'/', -1)}, {"deployScript", u"DeployScript.js"_s}});
    }
    add(groupFolder + u"index.xml"_s,
        xml("<channelGroup version='3.9.0'><id>g</id><name>In/Out</name><revision>4</revision>"
            "<channels><channel version='3.9.0'><id>one</id><revision>0</revision></channel>"
            "<channel version='3.9.0'><id>elsewhere</id><revision>0</revision></channel>"
            "</channels></channelGroup>"));
    add(libraryFolder + u"index.xml"_s,
        xml("<codeTemplateLibrary version='3.9.0'><id>l</id><name>Grüße</name>"
            "<revision>3</revision><includeNewChannels>true</includeNewChannels><codeTemplates>"
            "<codeTemplate version='3.9.0'><id>missing</id></codeTemplate>"
            "<codeTemplate version='3.9.0'><id>Greet</id></codeTemplate>"
            "</codeTemplates></codeTemplateLibrary>"));
    for (const auto &[name, folder] : {std::pair(QByteArray("Greet"), libraryFolder),
                                       {"Unlisted", u"CodeTemplates/Default Group/"_s}}) {
        add(folder + QString::fromUtf8(name) + u".xml"_s,
            xml("<codeTemplate version='3.9.0'><id>" + name + "</id><name>" + name
                + "</name><revision>2</revision><contextSet><delegate><contextType>"
                  "SOURCE_FILTER_TRANSFORMER</contextType></delegate></contextSet><properties>"
                  "<type>FUNCTION</type><code>function greet() {\n  return 'hi';\n}</code>"
                  "</properties></codeTemplate>"),
            {{"properties/code", QString::fromUtf8(name) + u".js"_s}});
    }
    add(u"GlobalScripts/globalScripts.xml"_s,
        xml("<map><entry><string>Deploy</string><string>var g = 1;</string></entry></map>"),
        {{"entry", u"Deploy.js"_s}});
    add(u"Alerts/Down.xml"_s,
        xml("<alertModel version='3.9.0'><id>a</id><name>Down</name><enabled>false</enabled>"
            "</alertModel>"));
    add(u"ConfigurationMap.xml"_s,
        xml("<map><entry><string>site</string><com.mirth.connect.util.ConfigurationProperty>"
            "<value>North</value></com.mirth.connect.util.ConfigurationProperty></entry></map>"));
    files[u"README.md"_s] = "Ours";
    files[groupFolder + u"sample.xml"_s] = "<message/>";
    files[groupFolder + u"One/notes.txt"_s] = "Ours";
    return files;
}

QStringList changedLines(const QByteArray &before, const QByteArray &after)
{
    QByteArrayList lines = after.split('\n');
    for (const QByteArray &line : before.split('\n'))
        lines.removeOne(line);
    QStringList added;
    for (const QByteArray &line : std::as_const(lines))
        added << QString::fromUtf8(line).trimmed();
    return added;
}

// A workspace that is linked to these files, and trusts them.
struct Repository : TestWorkspace
{
    explicit Repository(const FileSet &files = sampleFiles(Version::Three)) : known(files)
    {
        for (auto each = files.begin(); each != files.end(); ++each)
            putContent(file(each.key()), each.value());
        require((*this)->folder().link(root));
        require((*this)->folder().setTrust(FolderTrust::Trusted));
        if (!(*this)->folder().status().issues.empty()) // An enabled alert is always reviewed.
            require((*this)->folder().resolve(u"alerts"_s, {}, FolderSide::Files));
    }

    QString file(const QString &name) const { return root + u'/' + name; }
    QByteArray content(const QString &name) const { return contentOf(file(name)); }
    // Synchronizes twice. Returns the problems, and each file that has changed since the last call,
    // with "+" before a new one and "-" before a removed one.
    QStringList sync()
    {
        QStringList changes;
        require((*this)->folder().synchronize());
        require((*this)->folder().synchronize());
        const FolderStatus status = (*this)->folder().status();
        if (!status.error.isEmpty())
            changes << status.error;
        for (const FolderIssue &issue : status.issues)
            changes << u"issue %1: %2"_s.arg(issue.item, issue.error);
        previous = std::exchange(known, contentsBelow(root));
        for (const QString &name : previous.keys()) {
            if (!known.contains(name))
                changes << u'-' + name;
        }
        for (const QString &name : known.keys()) {
            if (!previous.contains(name) || previous[name] != known[name])
                changes << (previous.contains(name) ? name : QString(u'+' + name));
        }
        return changes;
    }
    QStringList newLines(const QString &name) const
    {
        return changedLines(previous[name], known[name]);
    }
    // Returns whether another workspace reads from the files what this one has.
    bool matchesClone(const ChannelId &which) const
    {
        TestWorkspace clone;
        if (!require(clone->folder().load(root)).isEmpty())
            return false;
        PropertyTree ours = withoutRevisions(channel(which).document);
        return ours == withoutRevisions(clone.channel(which).document);
    }

    const QString root = path(u"files"_s);
    FileSet known;
    FileSet previous;
};

class MirthSyncTest : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void eachEditChangesOnlyItsOwnLines_data()
    {
        QTest::addColumn<FileSet>("files");
        QTest::newRow("version 2") << sampleFiles(Version::Two);
        QTest::newRow("version 3") << sampleFiles(Version::Three);
        FileSet windows = sampleFiles(Version::Three);
        for (QByteArray &content : windows)
            content.replace('\n', "\r\n");
        QTest::newRow("CRLF") << windows;
        for (const QString &folder :
             qEnvironmentVariable("MILLRACE_MIRTHSYNC_FOLDERS").split(u':', Qt::SkipEmptyParts))
            QTest::newRow(qPrintable(folder)) << contentsBelow(folder);
    }
    void eachEditChangesOnlyItsOwnLines()
    {
        QFETCH(FileSet, files);
        Repository repo(files);
        QCOMPARE(repo.sync(), QStringList());
        const ProjectFolder project = require(ProjectFolder::read(repo.root));
        ConfigurationService &configuration = repo->configuration();
        require(configuration.saveCodeTemplateLibraries(configuration.codeTemplateLibraries(),
                                                        Unconditional()));
        require(configuration.saveChannelGroups(configuration.channelGroups(), Unconditional()));
        const auto changesOneLine = [&repo](const FilePlace &place, const QString &line) {
            const QStringList changed = repo.sync();
            const QStringList lines = repo.newLines(place.path);
            // The first line of a script that was empty shares its line with the tag.
            if (changed == QStringList(place.path) && lines.size() == 1 && lines[0].contains(line)
                && repo.content(place.path)
                       .split('\n')
                       .value(place.line - 1)
                       .contains(line.toUtf8()))
                return true;
            qWarning() << place.toString() << changed << lines;
            return false;
        };
        int scripts = 0;
        for (const ChannelSnapshot &each : repo->channels().snapshots()) {
            repo.save(repo.channel(each.id).document);
            QCOMPARE(repo.sync(), QStringList());
            for (authoring::DocumentField field :
                 authoring::documentFields(repo.channel(each.id).document)) {
                if (field.kind != authoring::DocumentField::Kind::Script)
                    continue;
                PropertyTree document = repo.channel(each.id).document;
                const QString edit = u"/* edit %1 */"_s.arg(++scripts);
                // Like the editor, this converts the line endings.
                require(authoring::setFieldText(document, field,
                                                edit + QString(field.text).remove(u'\r')));
                repo.save(document);
                field.location.line = 1;
                if (field.location.part != ProblemPart::DataTypes) {
                    QVERIFY(changesOneLine(*project.placeOf(each.id, field.location), edit));
                } else {
                    QCOMPARE(repo.sync().size(), 1);
                }
            }
            repo.change(each.id, "properties/initialState", "PAUSED");
            const QString path = project.item({.id = each.id})->mainPath();
            QCOMPARE(repo.sync(), QStringList(path));
            QCOMPARE(repo.newLines(path), QStringList(u"<initialState>PAUSED</initialState>"_s));
        }
        QVERIFY(scripts > 0);
        std::vector<CodeTemplateLibrary> libraries = configuration.codeTemplateLibraries();
        for (CodeTemplateLibrary &library : libraries) {
            for (CodeTemplate &code : library.templates) {
                code.code.prepend("/* edit */");
                require(configuration.saveCodeTemplateLibraries(libraries, Unconditional()));
                QVERIFY(changesOneLine(*project.placeOfTemplate(code.id, 1), u"/* edit */"_s));
            }
        }
        ChannelScripts global = configuration.globalScripts();
        global.deploy.prepend(u"/* edit */"_s);
        require(configuration.saveGlobalScripts(global, Unconditional()));
        QVERIFY(changesOneLine(*project.placeOf({}, {{}, ProblemPart::Scripts, u"Deploy"_s, 1}),
                               u"/* edit */"_s));
    }

    void readsWhatOieWouldRun()
    {
        Repository repo;
        QCOMPARE(repo.channel(id).document.value(stepScriptPath), repo.content(stepFile));
        ConfigurationService &configuration = repo->configuration();
        const auto templates = codeTemplatesOf(id, configuration.codeTemplateLibraries());
        QCOMPARE(templates.size(), 1u);
        QVERIFY(templates[0].code.startsWith("function greet"));
        QCOMPARE(configuration.channelGroups().at(0).name, u"In/Out"_s);
        QCOMPARE(configuration.channelTags().at(0).channels, std::set{id});
        QCOMPARE(configuration.configurationMap().at(0).value, u"North"_s);
        QCOMPARE(configuration.globalScripts().deploy, u"var g = 1;"_s);
        QVERIFY(repo->folder().status().possibleSecrets.isEmpty());
        QVERIFY(require(authoring::readExportFile(repo.file(libraryFolder + u"index.xml"_s)))
                    .contains("function greet"));
    }

    void stepsAndDestinationsGetMirthSyncsFileNames()
    {
        Repository repo;
        PropertyTree document = repo.channel(id).document;
        auto &steps = document.find("sourceConnector/transformer/elements")->children;
        steps.resize(1);
        steps.insert(steps.begin(), PropertyTree(steps[0]));
        steps[0].set("name", "A/B");
        steps[0].set("script", "first();");
        steps[1].set("sequenceNumber", "1");
        auto &destinations = document.child("destinationConnectors")->children;
        destinations.push_back(PropertyTree(destinations[0]));
        destinations[1].set("metaDataId", "9");
        destinations[1].set("name", "Copy");
        destinations[1].set("transformer/elements", {});
        destinations[1].find("transformer/elements")->children = {steps[0]};
        repo.save(document);
        const QString scripts = groupFolder + u"One/"_s;
        const QStringList added{scripts
                                    + u"destinationConnector-Copy-transformer-step-0-A%2FB.js"_s,
                                scripts + u"sourceConnector-transformer-step-0-A%2FB.js"_s,
                                scripts + u"sourceConnector-transformer-step-1-Count.js"_s};
        QCOMPARE(repo.sync(),
                 (QStringList{u'-' + stepFile, channelFile, u'+' + added[0], u'+' + added[1],
                              u'+' + added[2]}));
        QCOMPARE(repo.content(added[1]), "first();");
        QVERIFY(repo.matchesClone(id));
        QVERIFY(repo.content(channelFile).contains("<revision>17</revision>"));

        steps.clear();
        destinations.pop_back();
        repo.save(document);
        QCOMPARE(repo.sync(),
                 (QStringList{u'-' + added[0], u'-' + added[1], u'-' + added[2], channelFile}));
        QVERIFY(repo.matchesClone(id));
    }

    void aChannelsFilesFollowItsNameAndGroup()
    {
        Repository repo;
        require(repo->services().tests.saveTest(id, {.name = u"First"_s, .input = "x"},
                                                Unconditional()));
        const QString tests = u"Millrace/tests/one.one/first/"_s;
        QCOMPARE(repo.sync(),
                 (QStringList{u'+' + tests + u"input.txt"_s, u'+' + tests + u"test.json"_s}));
        repo.change(id, "name", "index");
        QCOMPARE(repo.sync().size(), 6);
        QCOMPARE(
            changedLines(repo.previous[channelFile], repo.content(groupFolder + u"index-2.xml"_s)),
            QStringList(u"<name>index</name>"_s));
        QCOMPARE(repo.content(groupFolder + u"One/notes.txt"_s), "Ours");

        std::vector<ChannelGroup> groups = repo->configuration().channelGroups();
        groups[0].channels.push_back(u"two"_s);
        require(repo->configuration().saveChannelGroups(groups, Unconditional()));
        QCOMPARE(repo.sync().size(), 7);
        QCOMPARE(repo.content(groupFolder + u"Two.xml"_s),
                 repo.previous[u"Channels/Default Group/Two.xml"_s]);
        QCOMPARE(repo.newLines(groupFolder + u"index.xml"_s),
                 (QStringList{u"<channel version=\"3.9.0\">"_s, u"<id>two</id>"_s,
                              u"<revision>0</revision>"_s, u"</channel>"_s}));

        groups[0].name = u"..\\Ärzte"_s;
        require(repo->configuration().saveChannelGroups(groups, Unconditional()));
        QCOMPARE(repo.sync().size(), 14);
        QVERIFY(repo.content(u"Channels/%2E.%5CÄrzte/index.xml"_s).contains("<revision>4<"));
        QVERIFY(repo.matchesClone(id));

        require(repo->channels().removeChannel(id));
        const QStringList changes = repo.sync();
        QCOMPARE(changes.size(), 6);
        QVERIFY(changes.contains(u'-' + tests + u"test.json"_s));
        require(repo->configuration().saveChannelGroups({}, Unconditional()));
        repo.sync();
        QCOMPARE(repo.content(u"Channels/Default Group/Two.xml"_s),
                 sampleFiles(Version::Three)[u"Channels/Default Group/Two.xml"_s]);
    }

    void aNewChannelFollowsTheVersionOfTheOthers()
    {
        for (const Version version : {Version::Two, Version::Three}) {
            Repository repo(sampleFiles(version));
            putContent(repo.file(u"Channels/Default Group/New.xml"_s), "<notes/>");
            repo.sync();
            repo.save(sampleChannel("new", "New"));
            const QString path = u"Channels/Default Group/New-2.xml"_s;
            // Its password is written only if the user says so.
            require(repo->folder().synchronize());
            const FolderIssue issue = repo->folder().status().issues.at(0);
            QCOMPARE(issue.kind, FolderIssue::Kind::HasSecrets);
            QVERIFY(!QFile::exists(repo.file(path)) && !issue.canTakeFiles);
            QCOMPARE(require(repo->folder().differences({})), QStringList());
            require(repo->folder().resolve(issue.item, {}, FolderSide::Workspace));
            const QStringList changes = repo.sync();
            QCOMPARE(changes.value(0), u'+' + path);
            QCOMPARE(changes.size() > 1, version == Version::Three);
            QVERIFY(repo.content(path).contains("<revision>1</revision>"));
            QVERIFY(repo.matchesClone(u"new"_s));
        }
    }

    void secretsStayInTheFilesAndNewOnesAreReported()
    {
        Repository repo;
        repo.change(id, "description", "Edited");
        QCOMPARE(repo.sync(), QStringList(channelFile));
        QVERIFY(repo.content(channelFile).contains("<password>hunter2<"));
        QVERIFY(repo->folder().status().possibleSecrets.isEmpty());

        repo.change(id, password, "__SECRET__");
        QVERIFY(repo.sync().join(u'\n').endsWith(u"Enter the secret."));
        repo.change(id, password, "changed");
        repo.reopen();
        QVERIFY(repo.sync().join(u'\n').contains(u"new passwords in clear"));
        QVERIFY(!repo.content(channelFile).contains("<password>changed<"));
        require(repo->folder().resolve(repo->folder().status().issues.at(0).item, {},
                                       FolderSide::Workspace));
        repo.reopen(); // The next run still has to say so.
        QCOMPARE(repo.sync(), QStringList(channelFile));
        const QByteArray xml = repo.content(channelFile);
        const qsizetype line = xml.first(xml.indexOf("<password>changed<")).count('\n') + 1;
        QCOMPARE(repo->folder().status().possibleSecrets,
                 QStringList(channelFile + u':' + QString::number(line)));
        repo.change(id, password, "${labPassword}");
        QCOMPARE(repo.sync(), QStringList(channelFile));
        QVERIFY(repo->folder().status().possibleSecrets.isEmpty());
    }

    void librariesAlertsAndTagsAreWrittenInPlace()
    {
        Repository repo;
        ConfigurationService &configuration = repo->configuration();
        std::vector<CodeTemplateLibrary> libraries = configuration.codeTemplateLibraries();
        libraries.insert(libraries.begin(), sampleLibrary(u"z"_s, "function z() {}"));
        libraries[0].templates[0].name = u"Z"_s;
        require(configuration.saveCodeTemplateLibraries(libraries, Unconditional()));
        const QString other = u"CodeTemplates/Library z/"_s;
        QCOMPARE(repo.sync(),
                 (QStringList{u'+' + other + u"Z.xml"_s, u'+' + other + u"Z/Z.js"_s,
                              u'+' + other + u"index.xml"_s}));
        QVERIFY(!repo.content(other + u"index.xml"_s).contains("<properties"));

        libraries[0].templates.push_back(libraries[1].templates[0]);
        libraries[1].templates.clear();
        require(configuration.saveCodeTemplateLibraries(libraries, Unconditional()));
        QCOMPARE(repo.sync().size(), 6);
        QCOMPARE(repo.content(other + u"Greet.xml"_s),
                 repo.previous[libraryFolder + u"Greet.xml"_s]);
        QVERIFY(repo.content(libraryFolder + u"index.xml"_s).contains("<id>missing</id>"));
        require(configuration.saveCodeTemplateLibraries({}, Unconditional()));
        repo.sync();
        QCOMPARE(contentsBelow(repo.file(u"CodeTemplates"_s)).keys(),
                 (QStringList{u"Default Group/Unlisted.xml"_s,
                              u"Default Group/Unlisted/Unlisted.js"_s}));

        require(configuration.saveGlobalScripts({}, Unconditional()));
        QCOMPARE(repo.sync(), QStringList(u"GlobalScripts/globalScripts/Deploy.js"_s));
        require(configuration.removeAlert(u"a"_s, Unconditional()));
        QCOMPARE(repo.sync(), QStringList(u"-Alerts/Down.xml"_s));

        std::vector<ChannelTag> tags = configuration.channelTags();
        tags[0].channels = {u"two"_s};
        require(configuration.saveChannelTags(tags, Unconditional()));
        const QString second = u"Channels/Default Group/Two.xml"_s;
        QCOMPARE(repo.sync(), (QStringList{second, channelFile}));
        QCOMPARE(repo.newLines(channelFile), QStringList(u"<channelTags/>"_s));
        QVERIFY(repo.content(second).contains("<name>live</name>"));
    }

    void outsideEditsAreTakenOrCombined()
    {
        Repository repo;
        putContent(repo.file(stepFile), "pulled();");
        repo.change(id, "description", "Ours");
        QCOMPARE(repo.sync(), (QStringList{channelFile, stepFile}));
        QCOMPARE(repo.channel(id).document.value(stepScriptPath), "pulled();");
        QCOMPARE(repo.newLines(channelFile), QStringList(u"<description>Ours</description>"_s));

        putContent(repo.file(stepFile), "<<<<<<< HEAD\n");
        QVERIFY(repo.sync().value(0).contains(stepFile + u": line 1 has a conflict marker"_s));
        require(repo->folder().resolve(u"channel:one"_s, {}, FolderSide::Workspace));
        QCOMPARE(repo.sync(), QStringList(stepFile));

        // A pull leaves the old file of a channel that was renamed on the server.
        const QString renamed = groupFolder + u"Uno.xml"_s;
        putContent(repo.file(renamed), repo.content(channelFile).replace(">One<", ">Uno<"));
        for (const QString &name : {stepFile.section(u'/', -1), u"DeployScript.js"_s})
            putContent(repo.file(groupFolder + u"Uno/"_s + name), "renamed();");
        QVERIFY(repo.sync().value(0).endsWith(u"the <id> is also used in "_s + channelFile));
        QCOMPARE(require(TestWorkspace()->folder().load(repo.root)).size(), 1);
        QVERIFY(QFile::remove(repo.file(channelFile)));
        QCOMPARE(repo.sync(), QStringList(u'-' + channelFile));
        QCOMPARE(repo.channel(id).name, u"Uno"_s);

        QVERIFY(QFile::remove(repo.file(groupFolder + u"Uno/DeployScript.js"_s)));
        QVERIFY(repo.sync().value(0).endsWith(u"DeployScript.js: the file is missing"));
        QCOMPARE(repo.channel(id).scripts.deploy, u"renamed();"_s);
    }

    void channelsInsideAGroupsFileShareIt()
    {
        const QString index = groupFolder + u"index.xml"_s;
        FileSet files = sampleFiles(Version::Two);
        PropertyTree group = require(readXml(files[index]));
        group.child("channels")->children = {
            require(readXml(files.take(channelFile))),
            require(readXml(files.take(u"Channels/Default Group/Two.xml"_s)))};
        files[index] = asMirthSyncWrites(group);
        Repository repo(files);
        QCOMPARE(repo.sync(), QStringList());
        putContent(repo.file(index), "<channelGroup>"); // Its channels are unreadable, not deleted.
        QVERIFY(!repo.sync().filter(u"issue channel:one: "_s + index).isEmpty());
        const FolderStatus status = repo->folder().status();
        for (const FolderIssue &issue : status.issues)
            QCOMPARE(issue.kind, FolderIssue::Kind::Error);
        putContent(repo.file(index), files[index]);
        QCOMPARE(repo.sync(), QStringList(index));

        std::vector<ChannelGroup> groups = repo->configuration().channelGroups();
        groups[0].description = u"Both"_s;
        require(repo->configuration().saveChannelGroups(groups, Unconditional()));
        repo.change(id, "description", "Edited");
        repo.change(u"two"_s, password, "changed");
        require(repo->folder().synchronize());
        require(repo->folder().resolve(repo->folder().status().issues.at(0).item, {},
                                       FolderSide::Workspace));
        QVERIFY(repo->folder().status().issues.empty());
        QCOMPARE(repo.sync(), QStringList(index));
        QCOMPARE(repo.newLines(index),
                 (QStringList{u"<description>Both</description>"_s,
                              u"<description>Edited</description>"_s,
                              u"<password>changed</password>"_s}));
        QCOMPARE(repo->folder().status().possibleSecrets.size(), 1);

        require(repo->configuration().saveChannelGroups({}, Unconditional()));
        QVERIFY(repo.sync().join(u'\n').endsWith(u"--disk-mode code or items."));
        require(repo->configuration().saveChannelGroups(groups, Unconditional()));
        require(repo->channels().removeChannel(u"two"_s));
        QCOMPARE(repo.sync(), QStringList(index));
        QVERIFY(!repo.content(index).contains("<id>two</id>"));
        QVERIFY(repo.matchesClone(id));

        // Keeping a channel that a pull has removed must not cost the group its file.
        group.child("channels")->children.clear();
        putContent(repo.file(index), asMirthSyncWrites(group));
        QVERIFY(repo.sync().value(0).startsWith(u"issue channel:one"));
        require(repo->folder().resolve(u"channel:one"_s, {}, FolderSide::Workspace));
        QCOMPARE(repo.sync(), QStringList(u"+Channels/Default Group/One.xml"_s));
    }
};

MILLRACE_TEST(MirthSyncTest)

} // namespace tst_mirth_sync

#include "tst_mirth_sync.moc"
