// SPDX-License-Identifier: GPL-3.0-or-later
// Tests reading and writing groups, tags, code template libraries and the configuration map in
// OIE's formats.
#include "engine/base/literals.h"
#include "engine/channel_xml/channel_reader.h"
#include "engine/channel_xml/channel_writer.h"
#include "engine/channel_xml/server_configuration.h"
#include "engine/channel_xml/xml_tree.h"
#include "tests/support/test_main.h"

#include <QFile>
#include <QTest>

namespace tst_workspace_xml {

using namespace millrace;

namespace {

const QByteArray libraryXml = R"(<codeTemplateLibrary version="4.5.2">
  <id>lib-1</id>
  <name>Dates</name>
  <revision>7</revision>
  <lastModified>
    <time>1767225600000</time>
    <timezone>UTC</timezone>
  </lastModified>
  <description>All of dates</description>
  <includeNewChannels>true</includeNewChannels>
  <enabledChannelIds>
    <string>one</string>
  </enabledChannelIds>
  <disabledChannelIds>
    <string>two</string>
  </disabledChannelIds>
  <codeTemplates>
    <codeTemplate version="4.5.2">
      <id>t-1</id>
      <name>toIso</name>
      <revision>2</revision>
      <contextSet>
        <delegate>
          <contextType>SOURCE_FILTER_TRANSFORMER</contextType>
          <contextType>GLOBAL_DEPLOY</contextType>
        </delegate>
      </contextSet>
      <properties class="com.mirth.connect.model.codetemplates.BasicCodeTemplateProperties">
        <type>COMPILED_CODE</type>
        <code>if (a &lt; b) c();</code>
      </properties>
    </codeTemplate>
  </codeTemplates>
</codeTemplateLibrary>)";

const QByteArray tagXml = R"(<channelTag>
  <id>tag-1</id>
  <name>Urgent</name>
  <channelIds>
    <string>one</string>
  </channelIds>
  <backgroundColor>
    <red>250</red>
    <green>10</green>
    <blue>0</blue>
    <alpha>255</alpha>
  </backgroundColor>
</channelTag>)";

PropertyTree tree(const QByteArray &xml)
{
    const Result<PropertyTree> read = readXml(xml);
    return read ? *read : PropertyTree();
}

QByteArray smallChannel(const QByteArray &id, const QByteArray &exportData = {})
{
    return "<channel version=\"4.5.2\"><id>" + id + "</id><name>Channel " + id
        + "</name><sourceConnector version=\"4.5.2\">"
          "<properties "
          "class=\"com.mirth.connect.connectors.vm.VmReceiverProperties\"></properties></"
          "sourceConnector>"
        + (exportData.isEmpty() ? QByteArray() : "<exportData>" + exportData + "</exportData>")
        + "</channel>";
}

QByteArray entry(const QByteArray &key, const QByteArray &value, const QByteArray &comment)
{
    return "<entry><string>" + key
        + "</string><com.mirth.connect.util.ConfigurationProperty><value>" + value
        + "</value><comment>" + comment
        + "</comment></com.mirth.connect.util.ConfigurationProperty></entry>";
}

} // namespace

class tst_WorkspaceXml : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void librariesRoundTrip()
    {
        const Result<CodeTemplateLibrary> library = readCodeTemplateLibrary(tree(libraryXml));
        QVERIFY(library);
        QCOMPARE(library->name, u"Dates"_s);
        QCOMPARE(library->revision, 7);
        QVERIFY(library->includeNewChannels);
        QVERIFY(library->isEnabledFor(u"anything"_s));
        QVERIFY(!library->isEnabledFor(u"two"_s));
        QCOMPARE(library->templates.size(), size_t(1));
        QCOMPARE(library->templates[0].code, QByteArray("if (a < b) c();"));
        QVERIFY(library->templates[0].type == CodeTemplateType::CompiledCode);
        QVERIFY(library->templates[0].contexts
                == (std::set{CodeContext::GlobalDeploy, CodeContext::SourceFilterTransformer}));
        const PropertyTree written = writeCodeTemplateLibrary(*library);
        QCOMPARE(written.string("lastModified/timezone"),
                 u"UTC"_s); // what is not known here is kept
        const Result<CodeTemplateLibrary> again = readCodeTemplateLibrary(written);
        QVERIFY(again);
        QCOMPARE(writeProperties(writeCodeTemplateLibrary(*again)), writeProperties(written));
        QVERIFY(again->templates[0].contexts == library->templates[0].contexts);
    }

    void newLibrariesAreWrittenWhole()
    {
        CodeTemplateLibrary library;
        library.id = u"new"_s;
        library.name = u"New <one>"_s;
        library.templates = {{u"f"_s, "function f() {\n}", {CodeContext::Deploy}, u"t"_s}};
        const PropertyTree written = writeCodeTemplateLibrary(library);
        QCOMPARE(written.attribute("version"), QByteArray("4.5.2"));
        QCOMPARE(written.find("codeTemplates/codeTemplate/properties")->attribute("class"),
                 QByteArray("com.mirth.connect.model.codetemplates.BasicCodeTemplateProperties"));
        const Result<CodeTemplateLibrary> again = readCodeTemplateLibrary(
            tree(writeProperties(written)));
        QVERIFY(again);
        QCOMPARE(again->name, library.name);
        QCOMPARE(again->templates[0].code, library.templates[0].code);
    }

    void standaloneFiles()
    {
        const Result<ImportFile> one = readChannels(libraryXml);
        QVERIFY(one);
        QCOMPARE(one->libraries.size(), size_t(1));
        const Result<ImportFile> list = readChannels(
            "<list>" + libraryXml + QByteArray(libraryXml).replace("lib-1", "lib-2") + "</list>");
        QVERIFY(list);
        QCOMPARE(list->libraries.size(), size_t(2));
        const Result<ImportFile> map = readChannels("<map>" + entry("a", "1", "of a")
                                                    + entry("b", " 2 ", "") + "</map>");
        QVERIFY(map);
        QCOMPARE(*map->configurationMap,
                 (ConfigurationMap{{u"a"_s, u"1"_s, u"of a"_s}, {u"b"_s, u" 2 "_s, {}}}));
        QVERIFY(!readChannels("<codeTemplateLibrary><name>no id</name></codeTemplateLibrary>"));
    }

    void channelsBringThemAlong()
    {
        const Result<ImportFile> file = readChannels(smallChannel(
            "three",
            "<metadata><enabled>true</enabled></metadata><codeTemplateLibraries>" + libraryXml
                + "</codeTemplateLibraries><channelTags>" + tagXml + "</channelTags>"));
        QVERIFY(file);
        QCOMPARE(file->warnings.filter(u"code template"_s), QStringList());
        ChannelConfig channel = file->channels[0];
        BundledParts parts = takeBundledParts(channel);
        QCOMPARE(parts.libraries.size(), size_t(1));
        QVERIFY(parts.libraries[0].enabledChannels == std::set<ChannelId>{u"three"_s});
        QCOMPARE(parts.tags.size(), size_t(1));
        QVERIFY(parts.tags[0].channels.contains(u"three"_s));
        QCOMPARE(parts.tags[0].color, (TagColor{250, 10, 0, 255}));
        QVERIFY(!channel.document.find("exportData/codeTemplateLibraries"));
        QVERIFY(!channel.document.find("exportData/channelTags"));
        QVERIFY(channel.document.find("exportData/metadata"));
        QVERIFY(takeBundledParts(channel).isEmpty());

        // And out again: what is on for the channel, nothing else.
        CodeTemplateLibrary other;
        other.id = other.name = u"Other"_s;
        parts.libraries.push_back(other);
        const PropertyTree exported = withBundledParts(channel, parts.libraries, parts.tags);
        QCOMPARE(exported.find("exportData/codeTemplateLibraries")->children.size(), size_t(1));
        QCOMPARE(exported.string("exportData/codeTemplateLibraries/codeTemplateLibrary/name"),
                 u"Dates"_s);
        QCOMPARE(exported.string("exportData/channelTags/channelTag/name"), u"Urgent"_s);
        QCOMPARE(withBundledParts(channel, {other}, {}), channel.document);
    }

    void aNewLibraryIsExportedOnlyForItsChannel()
    {
        const ChannelConfig channel = readChannels(smallChannel("one", ""))->channels.at(0);
        CodeTemplateLibrary library;
        library.id = library.name = u"Dates"_s;
        library.includeNewChannels = true;
        const auto exported = [&] {
            return *withBundledParts(channel, {library}, {})
                        .find("exportData/codeTemplateLibraries/codeTemplateLibrary");
        };
        QCOMPARE(exported().string("includeNewChannels"), u"false"_s);
        QCOMPARE(exported().string("enabledChannelIds/string"), u"one"_s);

        // Other channels may depend on the setting of a library that came from a server.
        library.document = writeCodeTemplateLibrary(library);
        library.document.set("lastModified", "");
        QCOMPARE(exported().string("includeNewChannels"), u"true"_s);
    }

    void aLibraryThatIsOffStaysOff()
    {
        const Result<ImportFile> file = readChannels(smallChannel(
            "two", "<codeTemplateLibraries>" + libraryXml + "</codeTemplateLibraries>"));
        QVERIFY(file);
        ChannelConfig channel = file->channels[0];
        QVERIFY(!takeBundledParts(channel).libraries[0].isEnabledFor(u"two"_s));
    }

    void keepsAndReportsUnreadableParts()
    {
        const QByteArray nameless =
            "<codeTemplateLibrary><id>x</id><codeTemplates/></codeTemplateLibrary>";
        const Result<ImportFile> file = readChannels(
            smallChannel("three",
                         "<codeTemplateLibraries>" + nameless + libraryXml
                             + "</codeTemplateLibraries>"
                               "<channelTags><channelTag><id>t</id></channelTag></channelTags>"));
        QVERIFY(file);
        ChannelConfig channel = file->channels[0];
        const BundledParts parts = takeBundledParts(channel);
        QCOMPARE(parts.libraries.size(), size_t(1));
        QCOMPARE(parts.unread.size(), 2);
        for (const QString &sentence : parts.unread)
            QVERIFY2(sentence.contains(channel.name), qPrintable(sentence));
        QVERIFY(parts.unread[0].contains(u"library"_s) && parts.unread[1].contains(u"tag"_s));
        const PropertyTree *left = channel.document.find("exportData/codeTemplateLibraries");
        QVERIFY(left);
        QCOMPARE(left->children.size(), size_t(1));
        QVERIFY(channel.document.find("exportData/channelTags/channelTag"));
        // An export has both.
        QCOMPARE(withBundledParts(channel, parts.libraries, {})
                     .find("exportData/codeTemplateLibraries")
                     ->children.size(),
                 size_t(2));
    }

    void mergesPartsEmbeddedInChannels()
    {
        const auto library = [](const char *id, const char *name, int revision,
                                std::vector<CodeTemplate> templates) {
            CodeTemplateLibrary made;
            made.id = QString::fromLatin1(id);
            made.name = QString::fromLatin1(name);
            made.revision = revision;
            made.templates = std::move(templates);
            return made;
        };
        const auto codeTemplate = [](const char *id, const char *name, QByteArray code,
                                     int revision) {
            CodeTemplate made;
            made.id = QString::fromLatin1(id);
            made.name = QString::fromLatin1(name);
            made.code = std::move(code);
            made.revision = revision;
            return made;
        };
        std::vector<CodeTemplateLibrary> all{
            library("one", "Dates", 3, {codeTemplate("t", "f", "new", 5)})};

        // Older ones of the same library: what is there stays.
        QStringList notes = mergeBundledLibraries(
            all,
            {library("one", "Days", 2,
                     {codeTemplate("t", "f", "old", 4), codeTemplate("u", "g", "more", 1)})});
        QCOMPARE(all.size(), size_t(1));
        QCOMPARE(all[0].name, u"Dates"_s);
        QCOMPARE(all[0].templates.size(), size_t(2));
        QCOMPARE(all[0].templates[0].code, QByteArray("new"));
        QCOMPARE(all[0].templates[1].code, QByteArray("more"));
        QCOMPARE(notes.size(), 2);
        QVERIFY2(notes[1].contains(u"\"f\""_s) && notes[1].contains(u"revision 5"_s),
                 qPrintable(notes[1]));

        // Newer ones take its place.
        QCOMPARE(mergeBundledLibraries(
                     all, {library("one", "Days", 4, {codeTemplate("t", "f", "newest", 6)})}),
                 QStringList());
        QCOMPARE(all[0].name, u"Days"_s);
        QCOMPARE(all[0].templates[0].code, QByteArray("newest"));

        // Another library of the same name, with a template of the same id; twice, which changes
        // nothing.
        const CodeTemplateLibrary other = library("two", "days", 1,
                                                  {codeTemplate("t", "f", "another", 1)});
        for (int i = 0; i < 2; ++i) {
            notes = mergeBundledLibraries(all, {other});
            QCOMPARE(notes.size(), 1);
            QCOMPARE(all.size(), size_t(2));
            QCOMPARE(all[1].name, u"days (2)"_s);
            QCOMPARE(all[1].templates.size(), size_t(1));
            QCOMPARE(all[1].templates[0].code, QByteArray("another"));
            QVERIFY(all[1].templates[0].id != all[0].templates[0].id);
            QVERIFY(checkLibraries(all));
        }
        QCOMPARE(all[0].templates[0].code, QByteArray("newest"));
    }

    void mergeKeepsEntriesMissingFromFile()
    {
        std::vector<CodeTemplateLibrary> libraries{*readCodeTemplateLibrary(tree(libraryXml))};
        libraries[0].templates.push_back({u"mine"_s, "1;", {}, u"t-2"_s});
        CodeTemplateLibrary changed = *readCodeTemplateLibrary(tree(libraryXml));
        changed.name = u"Days"_s;
        changed.enabledChannels = {u"two"_s};
        changed.disabledChannels = {};
        changed.templates[0].code = "d();";
        changed.templates.push_back({{}, {}, {}, u"t-2"_s}); // only named
        mergeLibraries(libraries, {changed});
        QCOMPARE(libraries.size(), size_t(1));
        QCOMPARE(libraries[0].name, u"Days"_s);
        QVERIFY(libraries[0].isEnabledFor(u"one"_s) && libraries[0].isEnabledFor(u"two"_s));
        QCOMPARE(libraries[0].templates.size(), size_t(2));
        QCOMPARE(libraries[0].templates[0].code, QByteArray("d();"));
        QCOMPARE(libraries[0].templates[1].code, QByteArray("1;"));
    }

    void groupsAndTagsMerge()
    {
        std::vector<ChannelGroup> groups{{u"g1"_s, u"Lab"_s, {}, 1, {u"a"_s, u"b"_s}},
                                         {u"g2"_s, u"Ward"_s, {}, 1, {u"c"_s}}};
        mergeGroups(groups, {{u"other"_s, u"WARD"_s, u"text"_s, 1, {u"b"_s, u"d"_s}}});
        QCOMPARE(groups.size(), size_t(2));
        QCOMPARE(groups[0].channels, std::vector<ChannelId>{u"a"_s});
        QCOMPARE(groups[1].channels, (std::vector<ChannelId>{u"c"_s, u"b"_s, u"d"_s}));
        QCOMPARE(groupOf(groups, u"d"_s)->id, u"g2"_s);
        QVERIFY(!groupOf(groups, u"x"_s));
        QVERIFY(checkGroups(groups));
        moveToGroup(groups, {u"c"_s, u"d"_s}, {});
        QCOMPARE(groups[1].channels, std::vector<ChannelId>{u"b"_s});
        groups[0].channels.push_back(u"b"_s);
        QVERIFY(!checkGroups(groups));

        std::vector<ChannelTag> tags{*readChannelTag(tree(tagXml))};
        mergeTags(tags, {{u"elsewhere"_s, u"urgent"_s, {1, 2, 3, 255}, {u"two"_s}}});
        QCOMPARE(tags.size(), size_t(1));
        QCOMPARE(tags[0].id, u"tag-1"_s);
        QVERIFY(tags[0].channels == (std::set<ChannelId>{u"one"_s, u"two"_s}));
        tags.push_back({u"t2"_s, u"URGENT"_s, {}, {}});
        QVERIFY(!checkTags(tags));
    }

    void backupsHoldAll()
    {
        ImportFile workspace;
        for (const char *id : {"one", "two"})
            workspace.channels.push_back(readChannels(smallChannel(id))->channels[0]);
        addDependency(workspace.channels[1], u"one"_s);
        workspace.groups = {{u"g1"_s, u"Lab"_s, u"Lab's"_s, 3, {u"two"_s, u"one"_s}}};
        workspace.tags = {*readChannelTag(tree(tagXml))};
        workspace.libraries = {*readCodeTemplateLibrary(tree(libraryXml))};
        workspace.configurationMap = ConfigurationMap{{u"key"_s, u"<value>"_s, u"why"_s}};
        workspace.globalScripts = ChannelScripts{u"pre"_s, u"post"_s, u"deploy\n"_s, {}};
        workspace.clearGlobalMap = false;
        MillraceSettings own;
        own.workspace.clearGlobalMapAtRedeploy = false;
        own.workspace.scriptsMayUseNetwork = false;
        own.workspace.scriptSeconds = 30;
        own.pruner.enabled = true;
        own.pruner.eventDays = 9;
        workspace.settings = own;

        const QByteArray xml = writeServerConfiguration(workspace, u"today"_s);
        const Result<ImportFile> read = readChannels(xml);
        QVERIFY2(read, xml);
        QCOMPARE(read->warnings.filter(u"not supported"_s), QStringList());
        QCOMPARE(read->channels.size(), size_t(2));
        QCOMPARE(read->channels[1].document, workspace.channels[1].document);
        QCOMPARE(read->groups.size(), size_t(1));
        QCOMPARE(read->groups[0].channels, workspace.groups[0].channels);
        QCOMPARE(read->groups[0].revision, 3);
        QCOMPARE(read->tags, workspace.tags);
        QCOMPARE(writeProperties(writeCodeTemplateLibrary(read->libraries[0])),
                 writeProperties(writeCodeTemplateLibrary(workspace.libraries[0])));
        QCOMPARE(*read->configurationMap, *workspace.configurationMap);
        QCOMPARE(read->globalScripts->deploy, u"deploy\n"_s);
        QCOMPARE(read->clearGlobalMap, std::optional(false));
        QVERIFY(read->settings);
        QCOMPARE(read->settings->workspace, own.workspace);
        QCOMPARE(read->settings->pruner, own.pruner);
    }

    void groupFilesHoldTheirChannels()
    {
        const ChannelGroup group{u"g1"_s, u"Lab"_s, {}, 1, {u"one"_s, u"gone"_s}};
        const Result<ImportFile> read = readChannels(
            writeGroupFile(group, {readChannels(smallChannel("one"))->channels[0].document}));
        QVERIFY(read);
        QCOMPARE(read->channels.size(), size_t(1));
        QCOMPARE(read->groups[0].channels, std::vector<ChannelId>{u"one"_s});
    }

    void settingsThatMakeNoSenseAreLeftOut()
    {
        const WorkspaceSettings read = settingsFrom({{u"script.megabytes"_s, u"1"_s},
                                                     {u"script.seconds"_s, u"many"_s},
                                                     {u"script.files"_s, u"perhaps"_s}});
        QCOMPARE(read, WorkspaceSettings());
        QVERIFY(!checkSettings({.scriptSeconds = -1}));
        QVERIFY(!checkSettings({.scriptMegabytes = 15}));
        QVERIFY(!checkSettings({.environmentColor = u"red"_s}));
    }

    void settingsRoundTripAsText()
    {
        std::set<QString> names, storedNames;
        for (const WorkspaceSetting &setting : workspaceSettingList()) {
            QVERIFY(names.insert(setting.name).second
                    && storedNames.insert(setting.storedName).second);
            WorkspaceSettings changed;
            if (std::holds_alternative<WorkspaceSetting::Text>(setting.value)) {
                const QMap<QString, QString> valid{{u"smtpSecure"_s, u"ssl"_s},
                                                   {u"smtpAuthType"_s, u"OAUTH"_s},
                                                   {u"pathMappings"_s, u"C:=/srv"_s},
                                                   {u"environmentColor"_s, u"#00aa77"_s}};
                QVERIFY(setting.set(changed, valid.value(setting.name, u"77"_s)));
                QVERIFY(changed != WorkspaceSettings());
                QCOMPARE(settingsFrom(settingValues(changed)), changed);
                continue;
            }
            QVERIFY(!setting.set(changed, u"perhaps"_s));
            QCOMPARE(changed, WorkspaceSettings());
            if (!setting.isFlag() && !setting.isNumber()) {
                const QString columns =
                    u"[{\"mapping\":\"a, b\",\"name\":\"AB\",\"type\":\"NUMBER\"}]"_s;
                QVERIFY(setting.set(changed, columns));
                QCOMPARE(setting.text(changed), columns);
                QCOMPARE(settingsFrom(settingValues(changed)), changed);
                QVERIFY(!setting.set(changed, u"[{\"name\":\"AB\",\"type\":\"WORD\"}]"_s));
                QVERIFY(setting.set(changed, u"[]"_s));
                QCOMPARE(settingsFrom(settingValues(changed)), changed);
                continue;
            }
            const QString other = setting.isFlag()
                ? (setting.text(changed) == QLatin1String("true") ? u"false"_s : u"true"_s)
                : u"77"_s;
            QVERIFY(setting.set(changed, other));
            QVERIFY(changed != WorkspaceSettings());
            QCOMPARE(setting.text(changed), other);
            QCOMPARE(settingsFrom(settingValues(changed)), changed);
        }
    }

    void configurationFiles()
    {
        const ConfigurationMap map{{u"host"_s, u"lab.test"_s, u"the lab's\nsecond line"_s},
                                   {u"a key: odd=yes"_s, u"  C:\\dir\tx "_s, {}},
                                   {u"größe"_s, u"ü\n2"_s, {}}};
        const QByteArray text = writeConfigurationFile(map);
        QVERIFY2(text.contains("# the lab's\n# second line\nhost = lab.test\n"), text);
        QVERIFY2(text.contains("\\u00FC\\n2"), text);
        const Result<ConfigurationMap> read = readConfigurationFile(text);
        QVERIFY(read);
        QCOMPARE(*read, map);

        // As people and other programs write them.
        const Result<ConfigurationMap> other = readConfigurationFile(
            "! c\r\na=1\r\n\r\nb : 2 \\\r\n   more\r\nc three\nd\na=again\n");
        QVERIFY(other);
        QCOMPARE(*other,
                 (ConfigurationMap{{u"a"_s, u"again"_s, {}},
                                   {u"b"_s, u"2 more"_s, {}},
                                   {u"c"_s, u"three"_s, {}},
                                   {u"d"_s, {}, {}}}));
        QCOMPARE(*readConfigurationFile("a=Zo\xc3\xab"),
                 (ConfigurationMap{{u"a"_s, u"Zoë"_s, {}}}));
        QVERIFY(!readConfigurationFile("a=Zo\xeb"));
        const Result<ConfigurationMap> bad = readConfigurationFile("a=1\nb=\\u12x4\n");
        QVERIFY(!bad);
        QVERIFY2(bad.error().message.contains(u"Line 2"_s), qPrintable(bad.error().message));
        QVERIFY(!readConfigurationFile("=1"));
        QVERIFY(!checkConfiguration({{u"a"_s, {}, {}}, {u"a"_s, {}, {}}}));
    }
};

MILLRACE_TEST(tst_WorkspaceXml)

} // namespace tst_workspace_xml

#include "tst_workspace_xml.moc"
