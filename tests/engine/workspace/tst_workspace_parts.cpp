// SPDX-License-Identifier: GPL-3.0-or-later
// Tests a workspace's groups, tags, code template libraries, configuration map and settings.
#include "engine/authoring/documents.h"
#include "engine/base/literals.h"
#include "engine/base/log.h"
#include "engine/db/sql_connection.h"
#include "engine/services/engine.h"
#include "engine/store/sql_message_store.h"
#include "engine/store/workspace_database.h"
#include "tests/support/paths.h"
#include "tests/support/test_main.h"

#include <QSignalSpy>
#include <QTemporaryDir>
#include <QtTest>

namespace tst_workspace_parts {

using namespace millrace;

namespace {

QByteArray escaped(QByteArray text)
{
    return text.replace('&', "&amp;").replace('<', "&lt;");
}

// A channel whose id is its name; its one step sends on what `result` is.
QByteArray channelXml(const QByteArray &name, const QByteArray &result,
                      const QByteArray &exportData = {})
{
    QFile file(test::sourcePath("tests/cases/raw_raw/channel.xml"));
    if (!file.open(QIODevice::ReadOnly))
        qFatal("no channel");
    QByteArray xml = file.readAll();
    xml.replace("4a74058f-3e2d-5b31-9ff5-15ddc38540e1", name);
    xml.replace("<name>raw_raw</name>", "<name>" + name + "</name>");
    xml.replace("channelMap.put('len', msg.length); msg = msg.toUpperCase();",
                escaped("msg = " + result + ";"));
    if (const qsizetype old = xml.indexOf("<exportData>"); old >= 0)
        xml.remove(old, xml.indexOf("</exportData>") + 13 - old);
    return xml.replace("</channel>",
                       "<exportData><metadata><enabled>true</enabled></metadata>" + exportData
                           + "</exportData></channel>");
}

CodeTemplateLibrary library(const QString &id, const QByteArray &code)
{
    CodeTemplateLibrary result;
    result.id = id;
    result.name = u"Library "_s + id;
    result.templates = {{u"f"_s, code, allCodeContexts(), u"template-"_s + id}};
    return result;
}

// As a channel's export has it.
QByteArray bundled(const QByteArray &id, const QByteArray &code)
{
    return "<codeTemplateLibraries><codeTemplateLibrary version=\"4.5.2\"><id>" + id
        + "</id><name>Library " + id
        + "</name><revision>1</revision><includeNewChannels>false</"
          "includeNewChannels><enabledChannelIds/><disabledChannelIds/><codeTemplates>"
          "<codeTemplate version=\"4.5.2\"><id>template-"
        + id
        + "</id><name>f</name><revision>1</revision><contextSet><delegate>"
          "<contextType>SOURCE_FILTER_TRANSFORMER</contextType></delegate></contextSet>"
          "<properties "
          "class=\"com.mirth.connect.model.codetemplates.BasicCodeTemplateProperties\"><type>"
          "FUNCTION</type><code>"
        + escaped(code)
        + "</code></properties></codeTemplate></codeTemplates></codeTemplateLibrary></"
          "codeTemplateLibraries>"
          "<channelTags><channelTag><id>tag-1</id><name>Urgent</name><channelIds/"
          "><backgroundColor><red>1</red><green>2</green><blue>3</blue>"
          "<alpha>255</alpha></backgroundColor></channelTag></channelTags>";
}

} // namespace

class tst_WorkspaceParts : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init()
    {
        m_folder = std::make_unique<QTemporaryDir>();
        open(u"data"_s);
    }
    void cleanup() { m_engine.reset(); }

    void channelsShareTheWorkspacesLibraries();
    void reportsCodeChangedSinceDeploy();
    void lastSaveWins();
    void backupIncludesDefaultColumns();
    void templatesWithoutALibraryAreRead();
    void importsLibraryFromChannelFile();
    void otherCodeOfTheSameRevisionIsKeptBeside();
    void librariesOfOneNameAreBothKept();
    void anOlderLibraryReplacesNothing();
    void aLibraryThatCannotBeReadIsNamedAndStays();
    void storedChannelsRunWithTheirBundledTemplates();
    void globalScriptsSeeLibraries();
    void scriptsSeeTheConfigurationMapAtOnce();
    void settingsRestrictScripts();
    void scriptsThatTakeTooLongAreEnded();
    void groupsAndTagsAreKept();
    void groupsAreExportedWithTheirChannels();
    void aRemovedChannelIsForgotten();
    void disablingAChannelIsNoNewRevision();
    void aBackupMakesTheSameWorkspace();
    void signalsChanges();
    void rejectsInvalidInput();
    void reportsAndPreservesUnreadableParts_data();
    void reportsAndPreservesUnreadableParts();
    void reportsAndPreservesUnreadableChannel();
    void disablesAChannelThatWasStoredWithoutItsScripts();
    void aDamagedEncryptionKeyIsNotReplaced();

private:
    void open(const QString &folder, EngineOptions::Access access = EngineOptions::Access::Run)
    {
        m_engine.reset();
        EngineOptions options;
        options.access = access;
        options.dataDir = m_folder->filePath(folder);
        auto engine = Engine::open(options);
        if (!engine)
            qFatal("%s", qPrintable(engine.error().message));
        m_engine = std::move(*engine);
    }
    // The workspace's store, which no engine has open meanwhile.
    std::unique_ptr<SqlMessageStore> openStore()
    {
        m_engine.reset();
        const auto database = workspaceDatabase(m_folder->filePath(u"data"_s), {});
        auto store = database
            ? SqlMessageStore::open({.database = *database, .key = {m_folder->filePath(u"data"_s)}})
            : database.error();
        if (!store)
            qFatal("%s", qPrintable(store.error().message));
        return std::move(*store);
    }
    ImportOutcome import(const QByteArray &xml)
    {
        const auto outcome = m_engine->channels().importXml(xml).result();
        if (!outcome)
            qFatal("%s", qPrintable(outcome.error().message));
        return *outcome;
    }
    void deploy(const ChannelId &id)
    {
        const Result<void> deployed =
            m_engine->deployment().apply(ChannelAction::Deploy, id).result();
        QVERIFY2(deployed, deployed ? "" : qPrintable(deployed.error().message));
    }
    // Returns the output of the channel's step, or the error text.
    QString made(const ChannelId &id)
    {
        RawMessage raw;
        raw.content = "m";
        const auto sent = m_engine->messages().send(id, std::move(raw)).result();
        if (!sent)
            return sent.error().message;
        const auto message = m_engine->messages().loadMessage(id, sent->messageId).result();
        if (!message)
            return message.error().message;
        const ConnectorMessage &source = message->connectorMessages.front();
        return sent->status == MessageStatus::Error
            ? source.processingError
            : QString::fromUtf8(source.transformed.value_or(Content()).data);
    }

    std::unique_ptr<QTemporaryDir> m_folder;
    std::unique_ptr<Engine> m_engine;
};

void tst_WorkspaceParts::channelsShareTheWorkspacesLibraries()
{
    import(channelXml("one", "f()"));
    import(channelXml("two", "typeof f"));
    CodeTemplateLibrary dates = library(u"dates"_s, "function f() { return 'first'; }");
    dates.setEnabledFor(u"one"_s, true);
    QVERIFY(m_engine->configuration().saveCodeTemplateLibraries({dates}, Unconditional()).result());
    deploy(u"one"_s);
    deploy(u"two"_s);
    QCOMPARE(made(u"one"_s), u"first"_s);
    QCOMPARE(made(u"two"_s), u"undefined"_s);

    // A change is there from the next deployment on, and counts as a revision.
    dates.templates[0].code = "function f() { return 'second'; }";
    QVERIFY(m_engine->configuration().saveCodeTemplateLibraries({dates}, Unconditional()).result());
    QCOMPARE(made(u"one"_s), u"first"_s);
    deploy(u"one"_s);
    QCOMPARE(made(u"one"_s), u"second"_s);
    QCOMPARE(m_engine->configuration().codeTemplateLibraries()[0].templates[0].revision, 2);
    open(u"data"_s);
    QCOMPARE(m_engine->configuration().codeTemplateLibraries()[0].templates[0].code,
             dates.templates[0].code);
    const auto file = m_engine->configuration().exportCodeTemplateLibrary(u"dates"_s).result();
    QVERIFY(file && file->contains("return &apos;second&apos;"));
    QVERIFY(!m_engine->configuration().exportCodeTemplateLibrary(u"other"_s).result());
}

// Side by side, the earlier of two could win.
void tst_WorkspaceParts::lastSaveWins()
{
    const int last = 200;
    std::vector<QFuture<Result<void>>> saved;
    std::vector<QFuture<Result<QStringList>>> savedScripts;
    for (int number = 1; number <= last; ++number) {
        const QString name = QString::number(number);
        saved.push_back(m_engine->configuration().saveChannelGroups({{u"g"_s, name, {}, 1, {}}},
                                                                    Unconditional()));
        saved.push_back(
            m_engine->configuration().saveChannelTags({{u"t"_s, name, {}, {}}}, Unconditional()));
        saved.push_back(m_engine->configuration().saveConfigurationMap({{u"key"_s, name, {}}},
                                                                       Unconditional()));
        ChannelScripts scripts;
        scripts.deploy = name;
        savedScripts.push_back(
            m_engine->configuration().saveGlobalScripts(scripts, Unconditional()));
    }
    for (QFuture<Result<void>> &each : saved)
        QVERIFY(each.result());
    for (QFuture<Result<QStringList>> &each : savedScripts)
        QVERIFY(each.result());
    QCOMPARE(m_engine->configuration().channelGroups()[0].name, QString::number(last));
    QCOMPARE(m_engine->configuration().channelTags()[0].name, QString::number(last));
    QCOMPARE(m_engine->configuration().configurationMap()[0].value, QString::number(last));
    QCOMPARE(m_engine->configuration().globalScripts().deploy, QString::number(last));
}

// OIE shows this in its Rev Δ column.
void tst_WorkspaceParts::reportsCodeChangedSinceDeploy()
{
    import(channelXml("one", "f()"));
    import(channelXml("two", "typeof f"));
    const auto snapshot = [this](const char *id) {
        const std::vector<ChannelSnapshot> all = m_engine->channels().snapshots();
        return *std::find_if(all.begin(), all.end(), [id](const ChannelSnapshot &shot) {
            return shot.id == QLatin1String(id);
        });
    };
    CodeTemplateLibrary dates = library(u"dates"_s, "function f() { return 'first'; }");
    dates.setEnabledFor(u"one"_s, true);
    QVERIFY(m_engine->configuration().saveCodeTemplateLibraries({dates}, Unconditional()).result());
    deploy(u"one"_s);
    deploy(u"two"_s);
    QVERIFY(!snapshot("one").isChangedSinceDeployed());

    QSignalSpy told(&m_engine->channels(), &ChannelService::channelsChanged);
    const QString name = u"%1 / %2"_s.arg(dates.name, dates.templates[0].name);
    dates.templates[0].code = "function f() { return 'second'; }";
    QVERIFY(m_engine->configuration().saveCodeTemplateLibraries({dates}, Unconditional()).result());
    QCOMPARE(snapshot("one").changedCode, QStringList(name));
    QVERIFY(snapshot("one").isChangedSinceDeployed());
    QCOMPARE(snapshot("one").deployedRevision, snapshot("one").revision);
    QVERIFY2(!snapshot("two").isChangedSinceDeployed(), "it is off for this one");
    m_engine->flushNotifications();
    QVERIFY(std::any_of(told.begin(), told.end(), [](const QList<QVariant> &signal) {
        const auto changed = signal.front().value<std::vector<ChannelSnapshot>>();
        return std::any_of(changed.begin(), changed.end(), [](const ChannelSnapshot &shot) {
            return shot.id == QLatin1String("one") && shot.isChangedSinceDeployed();
        });
    }));

    // A function counts only if the channel can call it, if only through another one.
    const auto changesWith = [&](const QByteArray &first, const QByteArray &second) {
        CodeTemplateLibrary more = dates;
        more.templates[0].code = first;
        more.templates.push_back({u"more"_s, second, allCodeContexts(), u"m"_s});
        const auto saved = m_engine->configuration().saveCodeTemplateLibraries({more},
                                                                               Unconditional());
        return saved.result() ? snapshot("one").changedCode.size() : -1;
    };
    const QByteArray deployed = "function f() { return 'first'; }";
    QCOMPARE(changesWith(deployed, "/** Doc */ function unused(a) { if (a) { return '}'; } }"), 0);
    QCOMPARE(changesWith(deployed, "function unused() {} $g('a', 1);"), 1);
    QCOMPARE(changesWith(deployed, "function f() {}"), 1);
    QCOMPARE(changesWith("function f() { return unused(); }", "function unused() {}"), 2);

    // Put back it is no change; nor are another name and a snippet; a library that is off is one.
    dates.templates[0].code = "function f() { return 'first'; }";
    dates.templates[0].name = u"g"_s;
    CodeTemplate snippet{u"snippet"_s, "x", allCodeContexts(), u"s"_s,
                         CodeTemplateType::DragAndDropCode};
    CodeTemplate global{u"global"_s, "var y;", {CodeContext::GlobalDeploy}, u"g"_s};
    dates.templates.push_back(snippet);
    dates.templates.push_back(global);
    QVERIFY(m_engine->configuration().saveCodeTemplateLibraries({dates}, Unconditional()).result());
    QCOMPARE(snapshot("one").changedCode, QStringList());
    const auto on = m_engine->configuration().exportCodeTemplateLibrary(dates.id).result();
    dates.setEnabledFor(u"one"_s, false);
    QVERIFY(m_engine->configuration().saveCodeTemplateLibraries({dates}, Unconditional()).result());
    QCOMPARE(snapshot("one").changedCode.size(), 1);
    deploy(u"one"_s);
    QCOMPARE(snapshot("one").changedCode, QStringList());
    // A file that brings it back.
    import(*on);
    QCOMPARE(snapshot("one").changedCode.size(), 1);
    dates.setEnabledFor(u"one"_s, false);
    QVERIFY(m_engine->configuration().saveCodeTemplateLibraries({dates}, Unconditional()).result());
    QCOMPARE(snapshot("one").changedCode, QStringList());

    // Global pre- and postprocessor are in all channels; the deploy script is in none.
    ChannelScripts scripts;
    scripts.deploy = u"var z;"_s;
    QVERIFY(m_engine->configuration().saveGlobalScripts(scripts, Unconditional()).result());
    QVERIFY(!snapshot("one").isChangedSinceDeployed());
    scripts.preprocessing = u"return message;"_s;
    QVERIFY(m_engine->configuration().saveGlobalScripts(scripts, Unconditional()).result());
    QCOMPARE(snapshot("two").changedCode, QStringList(u"Global preprocessor"_s));
    deploy(u"two"_s);
    QVERIFY(!snapshot("two").isChangedSinceDeployed());
    QVERIFY(m_engine->deployment().apply(ChannelAction::Undeploy, u"one"_s).result());
    QVERIFY(!snapshot("one").isChangedSinceDeployed());
}

void tst_WorkspaceParts::backupIncludesDefaultColumns()
{
    QCOMPARE(m_engine->configuration().workspaceSettings().newChannelColumns.size(), size_t(2));
    import("<serverConfiguration "
           "version=\"4.5.2\"><channelTags><channelTag><id>t</id><name>T</name></channelTag></"
           "channelTags><serverSettings version=\"4.5.2\">"
           "<defaultMetaDataColumns><metaDataColumn><name>MRN</name><type>NUMBER</"
           "type><mappingName>mrn</mappingName></metaDataColumn></defaultMetaDataColumns>"
           "</serverSettings></serverConfiguration>");
    const std::vector<MetaDataColumn> mrn{{u"MRN"_s, MetaDataColumnType::Number, u"mrn"_s}};
    QCOMPARE(m_engine->configuration().workspaceSettings().newChannelColumns, mrn);
    open(u"data"_s);
    QCOMPARE(m_engine->configuration().workspaceSettings().newChannelColumns, mrn);
    const auto backup = m_engine->configuration().exportWorkspace().result();
    QVERIFY(backup);
    open(u"other"_s);
    import(*backup);
    QCOMPARE(m_engine->configuration().workspaceSettings().newChannelColumns, mrn);
}

void tst_WorkspaceParts::templatesWithoutALibraryAreRead()
{
    const auto one = authoring::readCodeTemplates(
        "<codeTemplate "
        "version=\"4.5.2\"><id>t</id><name>pad</name><revision>3</"
        "revision><properties><type>FUNCTION</type><code>1</code></properties></codeTemplate>");
    QVERIFY(one && one->size() == 1);
    QCOMPARE(one->front().revision, 3);
    QCOMPARE(one->front().code, QByteArray("1"));
    const auto none = authoring::readCodeTemplates(
        "<codeTemplateLibrary><id>l</id><codeTemplates><codeTemplate><id>t</id></codeTemplate></"
        "codeTemplates></codeTemplateLibrary>");
    QVERIFY(none && none->empty());
    QCOMPARE(
        authoring::readCodeTemplates("<list><codeTemplate><id>a</id></"
                                     "codeTemplate><codeTemplate><id>b</id></codeTemplate></list>")
            ->size(),
        size_t(2));
    QCOMPARE(
        authoring::readCodeTemplates("<codeTemplate><name>x</name></codeTemplate>").error().code,
        ErrorCode::Invalid);
    QCOMPARE(authoring::readCodeTemplates("junk").error().code, ErrorCode::Invalid);
}

void tst_WorkspaceParts::importsLibraryFromChannelFile()
{
    import(channelXml("one", "f()", bundled("lib", "function f() { return 'bundled'; }")));
    QCOMPARE(m_engine->configuration().codeTemplateLibraries().size(), size_t(1));
    QVERIFY(m_engine->configuration().codeTemplateLibraries()[0].isEnabledFor(u"one"_s));
    QCOMPARE(m_engine->configuration().channelTags().size(), size_t(1));
    QVERIFY(m_engine->configuration().channelTags()[0].channels.contains(u"one"_s));
    QVERIFY(!m_engine->channels().channelConfig(u"one"_s)->document.find(
        "exportData/codeTemplateLibraries"));
    deploy(u"one"_s);
    QCOMPARE(made(u"one"_s), u"bundled"_s);

    // Exporting brings both back; importing that again changes nothing.
    const QByteArray exported = *m_engine->channels().exportChannel(u"one"_s).result();
    QVERIFY(exported.contains("return &apos;bundled&apos;"));
    QVERIFY(exported.contains("Urgent"));
    import(exported);
    QCOMPARE(m_engine->configuration().codeTemplateLibraries().size(), size_t(1));
    QCOMPARE(m_engine->channels().snapshots()[0].revision,
             m_engine->channels().snapshots()[0].deployedRevision);

    // Another channel with the same library: one library for both.
    QVERIFY(import(channelXml("two", "f()", bundled("lib", "function f() { return 'bundled'; }")))
                .warnings.isEmpty());
    QCOMPARE(m_engine->configuration().codeTemplateLibraries().size(), size_t(1));
    QVERIFY(m_engine->configuration().codeTemplateLibraries()[0].isEnabledFor(u"two"_s));
    QVERIFY(m_engine->configuration().codeTemplateLibraries()[0].isEnabledFor(u"one"_s));
}

// The copies were edited on different servers, so each channel must keep its own code.
void tst_WorkspaceParts::otherCodeOfTheSameRevisionIsKeptBeside()
{
    const QByteArray ours = channelXml("one", "f()",
                                       bundled("lib", "function f() { return 'ours'; }"));
    const QByteArray theirs = channelXml("two", "f()",
                                         bundled("lib", "function f() { return 'theirs'; }"));
    import(ours);
    for (int i = 0; i < 2; ++i) { // again, and all stays as it is
        const ImportOutcome outcome = import(theirs);
        QCOMPARE(outcome.warnings.size(), 1);
        QVERIFY2(outcome.warnings[0].contains(u"\"Library lib (2)\""_s)
                     && outcome.warnings[0].contains(u"\"f\""_s),
                 qPrintable(outcome.warnings[0]));
        QCOMPARE(m_engine->configuration().codeTemplateLibraries().size(), size_t(2));
        deploy(u"one"_s);
        deploy(u"two"_s);
        QCOMPARE(made(u"one"_s), u"ours"_s);
        QCOMPARE(made(u"two"_s), u"theirs"_s);
    }
    // Ours goes on; their unchanged file stays what it is.
    import(channelXml("one", "f()",
                      bundled("lib", "function f() { return 'edited'; }")
                          .replace("<revision>1<", "<revision>2<")));
    import(theirs);
    deploy(u"one"_s);
    deploy(u"two"_s);
    QCOMPARE(made(u"one"_s), u"edited"_s);
    QCOMPARE(made(u"two"_s), u"theirs"_s);
    import(channelXml(
        "one", "f()",
        bundled("lib", "function f() { return 'ours'; }").replace("<revision>1<", "<revision>3<")));
    // The other file of that channel brings the other library back.
    import(channelXml(
        "two", "f()",
        bundled("lib", "function f() { return 'ours'; }").replace("<revision>1<", "<revision>3<")));
    deploy(u"two"_s);
    QCOMPARE(made(u"two"_s), u"ours"_s);
    QCOMPARE(m_engine->configuration().codeTemplateLibraries().size(), size_t(2));
    // A newer revision is everybody's.
    import(channelXml("two", "f()",
                      bundled("lib", "function f() { return 'newer'; }")
                          .replace("<revision>1<", "<revision>9<")));
    deploy(u"one"_s);
    QCOMPARE(made(u"one"_s), u"newer"_s);
}

void tst_WorkspaceParts::librariesOfOneNameAreBothKept()
{
    QVERIFY(import(channelXml("one", "f()", bundled("lib", "function f() { return 'first'; }")))
                .warnings.isEmpty());
    const ImportOutcome outcome = import(
        channelXml("two", "f()",
                   bundled("other", "function f() { return 'second'; }")
                       .replace("Library other", "LIBRARY LIB")));
    QCOMPARE(outcome.channels, std::vector<ChannelId>{u"two"_s});
    QCOMPARE(outcome.warnings.size(), 1);
    QVERIFY2(outcome.warnings[0].contains(u"\"LIBRARY LIB (2)\""_s),
             qPrintable(outcome.warnings[0]));
    QCOMPARE(m_engine->configuration().codeTemplateLibraries().size(), size_t(2));
    deploy(u"one"_s);
    deploy(u"two"_s);
    QCOMPARE(made(u"one"_s), u"first"_s);
    QCOMPARE(made(u"two"_s), u"second"_s);
}

void tst_WorkspaceParts::anOlderLibraryReplacesNothing()
{
    import(channelXml("one", "f()", bundled("lib", "function f() { return 'first'; }")));
    std::vector<CodeTemplateLibrary> libraries = m_engine->configuration().codeTemplateLibraries();
    libraries[0].templates[0].code = "function f() { return 'edited'; }";
    QVERIFY(
        m_engine->configuration().saveCodeTemplateLibraries(libraries, Unconditional()).result());
    const ImportOutcome outcome = import(
        channelXml("two", "f()", bundled("lib", "function f() { return 'first'; }")));
    QCOMPARE(outcome.warnings.size(), 1);
    QVERIFY2(outcome.warnings[0].contains(u"\"f\""_s), qPrintable(outcome.warnings[0]));
    deploy(u"two"_s);
    QCOMPARE(made(u"two"_s), u"edited"_s);
}

void tst_WorkspaceParts::aLibraryThatCannotBeReadIsNamedAndStays()
{
    QByteArray libraries = bundled("lib", "function f() { return 'kept'; }");
    libraries.replace(
        "<codeTemplateLibraries>",
        "<codeTemplateLibraries><codeTemplateLibrary><id>nameless</id></codeTemplateLibrary>");
    const ImportOutcome outcome = import(channelXml("one", "f()", libraries));
    QCOMPARE(outcome.warnings.size(), 1);
    QVERIFY2(outcome.warnings[0].contains(u"Channel \"one\""_s), qPrintable(outcome.warnings[0]));
    QCOMPARE(m_engine->configuration().codeTemplateLibraries().size(), size_t(1));
    QVERIFY(m_engine->channels().exportChannel(u"one"_s).result()->contains("nameless"));
    deploy(u"one"_s);
    QCOMPARE(made(u"one"_s), u"kept"_s);
}

// They are stored with each channel; here two of one name with templates of one id, and other code
// of one id and revision.
void tst_WorkspaceParts::storedChannelsRunWithTheirBundledTemplates()
{
    {
        const auto store = openStore();
        const QByteArray first = bundled("lib", "function f() { return 'first'; }");
        const QByteArray second = bundled("other", "function f() { return 'second'; }")
                                      .replace("Library other", "Library lib")
                                      .replace("template-other", "template-lib");
        QVERIFY(store->configuration().saveChannel(
            {u"one"_s, u"one"_s, 1, channelXml("one", "f()", first)}));
        QVERIFY(store->configuration().saveChannel(
            {u"two"_s, u"two"_s, 1, channelXml("two", "f()", second)}));
        const QByteArray third = bundled("lib", "function f() { return 'third'; }");
        QVERIFY(store->configuration().saveChannel(
            {u"three"_s, u"three"_s, 1, channelXml("three", "f()", third)}));
    }
    // An engine that may only read leaves all where it is, and exports it.
    open(u"data"_s, EngineOptions::Access::ReadOnly);
    QCOMPARE(m_engine->channels().snapshots().size(), size_t(3));
    QVERIFY(m_engine->channels().exportChannel(u"one"_s).result()->contains(
        "return &apos;first&apos;"));
    QVERIFY(m_engine->channels().exportChannel(u"two"_s).result()->contains(
        "return &apos;second&apos;"));

    for (int i = 0; i < 2; ++i) {
        open(u"data"_s);
        deploy(u"one"_s);
        deploy(u"two"_s);
        deploy(u"three"_s);
        QCOMPARE(made(u"one"_s), u"first"_s);
        QCOMPARE(made(u"two"_s), u"second"_s);
        QCOMPARE(made(u"three"_s), u"third"_s);
    }
}

void tst_WorkspaceParts::globalScriptsSeeLibraries()
{
    import(channelXml("one", "globalMap.get('deployed')"));
    QVERIFY(m_engine->configuration()
                .saveCodeTemplateLibraries({library(u"l"_s, "function f() { return 'by f'; }")},
                                           Unconditional())
                .result());
    QVERIFY(
        m_engine->configuration()
            .saveGlobalScripts({{}, {}, u"globalMap.put('deployed', f());"_s, {}}, Unconditional())
            .result());
    deploy(u"one"_s);
    QCOMPARE(made(u"one"_s), u"by f"_s);
}

void tst_WorkspaceParts::scriptsSeeTheConfigurationMapAtOnce()
{
    import(channelXml("one", "$cfg('host') + '/' + configurationMap.get('none')"));
    QVERIFY(m_engine->configuration()
                .saveConfigurationMap({{u"host"_s, u"lab.test"_s, u"the lab"_s}}, Unconditional())
                .result());
    deploy(u"one"_s);
    QCOMPARE(made(u"one"_s), u"lab.test/null"_s);
    QVERIFY(m_engine->configuration()
                .saveConfigurationMap({{u"host"_s, u"ward.test"_s, {}}}, Unconditional())
                .result());
    QCOMPARE(made(u"one"_s), u"ward.test/null"_s);
    open(u"data"_s);
    QCOMPARE(m_engine->configuration().configurationMap(),
             (ConfigurationMap{{u"host"_s, u"ward.test"_s, {}}}));
    deploy(u"one"_s);
    QCOMPARE(made(u"one"_s), u"ward.test/null"_s);

    // A file of it is put to what there is.
    const ImportOutcome outcome = import(
        "<map><entry><string>host</"
        "string><com.mirth.connect.util.ConfigurationProperty><value>new.test</value>"
        "<comment>c</comment></com.mirth.connect.util.ConfigurationProperty></entry></map>");
    QCOMPARE(outcome.configurationEntries, 1);
    QCOMPARE(made(u"one"_s), u"new.test/null"_s);

    import("<map><entry><string>\n  host\n</string><com.mirth.connect.util.ConfigurationProperty>"
           "<value>\n  reformatted.test\n</value>"
           "</com.mirth.connect.util.ConfigurationProperty></entry></map>");
    QCOMPARE(made(u"one"_s), u"reformatted.test/null"_s);
}

void tst_WorkspaceParts::settingsRestrictScripts()
{
    const QByteArray exists = "new java.io.File('/').exists()";
    import(channelXml("one", exists));
    deploy(u"one"_s);
    QCOMPARE(made(u"one"_s), u"true"_s);
    QVERIFY(m_engine->configuration()
                .saveWorkspaceSettings({.scriptsMayUseFiles = false}, Unconditional())
                .result());
    QCOMPARE(made(u"one"_s), u"true"_s); // until it is deployed again
    deploy(u"one"_s);
    const QString refused = made(u"one"_s);
    QVERIFY2(refused.contains(u"SecurityException"_s), qPrintable(refused));
    open(u"data"_s);
    QVERIFY(!m_engine->configuration().workspaceSettings().scriptsMayUseFiles);
    QVERIFY(m_engine->configuration().workspaceSettings().scriptsMayUseNetwork);
}

void tst_WorkspaceParts::scriptsThatTakeTooLongAreEnded()
{
    import(channelXml("one", "(function () { for (;;) {} })()"));
    QVERIFY(m_engine->configuration()
                .saveWorkspaceSettings({.scriptSeconds = 1}, Unconditional())
                .result());
    deploy(u"one"_s);
    const QString error = made(u"one"_s);
    QVERIFY2(error.contains(u"time limit"_s), qPrintable(error));
}

void tst_WorkspaceParts::groupsAndTagsAreKept()
{
    import(channelXml("one", "1"));
    import(channelXml("two", "1"));
    std::vector<ChannelGroup> groups{{u"g1"_s, u"Lab"_s, {}, 1, {u"one"_s}},
                                     {u"g2"_s, u"Ward"_s, {}, 1, {}}};
    QVERIFY(m_engine->configuration().saveChannelGroups(groups, Unconditional()).result());
    moveToGroup(groups, {u"one"_s, u"two"_s}, u"g2"_s);
    groups[0].name = u"Laboratory"_s;
    QVERIFY(m_engine->configuration().saveChannelGroups(groups, Unconditional()).result());
    QVERIFY(m_engine->configuration()
                .saveChannelTags({{u"t"_s, u"Test"_s, {9, 8, 7, 255}, {u"two"_s}}}, Unconditional())
                .result());
    open(u"data"_s);
    const auto kept = m_engine->configuration().channelGroups();
    QCOMPARE(kept.size(), size_t(2));
    QCOMPARE(kept[0].name, u"Laboratory"_s);
    QCOMPARE(kept[0].revision, 2);
    QCOMPARE(kept[1].channels, (std::vector<ChannelId>{u"one"_s, u"two"_s}));
    QCOMPARE(m_engine->configuration().channelTags()[0].color, (TagColor{9, 8, 7, 255}));
}

void tst_WorkspaceParts::groupsAreExportedWithTheirChannels()
{
    import(channelXml("one", "1", bundled("lib", "function f() {}")));
    import(channelXml("two", "1"));
    QVERIFY(m_engine->configuration()
                .saveChannelGroups({{u"g1"_s, u"Lab"_s, u"text"_s, 1, {u"one"_s}}}, Unconditional())
                .result());
    const auto file = m_engine->channels().exportChannelGroup(u"g1"_s).result();
    QVERIFY(file);
    QVERIFY(!m_engine->channels().exportChannelGroup(u"g2"_s).result());
    open(u"other"_s);
    const ImportOutcome outcome = import(*file);
    QCOMPARE(outcome.groups, QStringList(u"Lab"_s));
    QCOMPARE(outcome.channels, std::vector<ChannelId>{u"one"_s});
    QCOMPARE(m_engine->configuration().channelGroups()[0].channels,
             std::vector<ChannelId>{u"one"_s});
    QCOMPARE(m_engine->configuration().codeTemplateLibraries().size(), size_t(1));
    QCOMPARE(*m_engine->channels().exportChannelGroup(u"g1"_s).result(), *file);
}

void tst_WorkspaceParts::aRemovedChannelIsForgotten()
{
    import(channelXml("one", "1", bundled("lib", "function f() {}")));
    QVERIFY(m_engine->configuration()
                .saveChannelGroups({{u"g1"_s, u"Lab"_s, {}, 1, {u"one"_s}}}, Unconditional())
                .result());
    QVERIFY(m_engine->channels().removeChannel(u"one"_s).result());
    QVERIFY(m_engine->configuration().channelGroups()[0].channels.empty());
    QVERIFY(m_engine->configuration().channelTags()[0].channels.empty());
    QVERIFY(m_engine->configuration().codeTemplateLibraries()[0].enabledChannels.empty());
}

void tst_WorkspaceParts::disablingAChannelIsNoNewRevision()
{
    import(channelXml("one", "1"));
    const int revision = m_engine->channels().snapshots()[0].revision;
    QVERIFY(m_engine->channels().setChannelEnabled(u"one"_s, false).result());
    QVERIFY(!m_engine->channels().snapshots()[0].enabled);
    QCOMPARE(m_engine->channels().snapshots()[0].revision, revision);
    QVERIFY(m_engine->deployment().deployAll().result().empty());
    QCOMPARE(m_engine->channels().snapshots()[0].state, ChannelState::Undeployed);
    open(u"data"_s);
    QVERIFY(!m_engine->channels().snapshots()[0].enabled);
    QVERIFY(!m_engine->channels().setChannelEnabled(u"none"_s, true).result());
}

void tst_WorkspaceParts::aBackupMakesTheSameWorkspace()
{
    import(channelXml("one", "f()", bundled("lib", "function f() { return 'kept'; }")));
    import(channelXml("two", "1", "<dependencyIds><string>one</string></dependencyIds>"));
    QVERIFY(m_engine->configuration()
                .saveChannelGroups({{u"g1"_s, u"Lab"_s, {}, 1, {u"two"_s}}}, Unconditional())
                .result());
    QVERIFY(m_engine->configuration()
                .saveConfigurationMap({{u"k"_s, u"v"_s, u"c"_s}}, Unconditional())
                .result());
    QVERIFY(m_engine->configuration()
                .saveGlobalScripts({{}, {}, u"logger.info('up');"_s, {}}, Unconditional())
                .result());
    const WorkspaceSettings settings{.deployAtStart = false,
                                     .scriptsMayRunPrograms = false,
                                     .scriptSeconds = 20,
                                     .scriptMegabytes = 64};
    QVERIFY(m_engine->configuration().saveWorkspaceSettings(settings, Unconditional()).result());
    PrunerSettings pruner;
    pruner.blockSize = 500;
    QVERIFY(m_engine->messages().setPrunerSettings(pruner, Unconditional()).result());
    const auto backup = m_engine->configuration().exportWorkspace().result();
    QVERIFY(backup);

    open(u"other"_s);
    const ImportOutcome outcome = import(*backup);
    QCOMPARE(outcome.channels.size(), size_t(2));
    QVERIFY(outcome.globalScripts);
    QCOMPARE(m_engine->configuration().workspaceSettings(), settings);
    QCOMPARE(*m_engine->messages().prunerSettings().result(), pruner);
    const auto again = m_engine->configuration().exportWorkspace().result();
    QVERIFY(again);
    const auto withoutDate = [](const QByteArray &xml) { return xml.mid(xml.indexOf("</date>")); };
    QCOMPARE(withoutDate(*again), withoutDate(*backup));
    deploy(u"one"_s);
    QCOMPARE(made(u"one"_s), u"kept"_s);
}

void tst_WorkspaceParts::signalsChanges()
{
    QSignalSpy changed(&m_engine->configuration(), &ConfigurationService::workspaceChanged);
    QVERIFY(m_engine->configuration()
                .saveChannelGroups({{u"g1"_s, u"Lab"_s, {}, 1, {}}}, Unconditional())
                .result());
    m_engine->flushNotifications();
    QCOMPARE(changed.count(), 1);
    import("<channelTag><id>t</id><name>Tag</name></channelTag>");
    m_engine->flushNotifications();
    QCOMPARE(changed.count(), 2);
}

void tst_WorkspaceParts::rejectsInvalidInput()
{
    QVERIFY(!m_engine->configuration()
                 .saveChannelGroups({{u"g1"_s, u" "_s, {}, 1, {}}}, Unconditional())
                 .result());
    QVERIFY(
        !m_engine->configuration()
             .saveCodeTemplateLibraries({library(u"a"_s, {}), library(u"a"_s, {})}, Unconditional())
             .result());
    QVERIFY(!m_engine->configuration()
                 .saveConfigurationMap({{u" "_s, {}, {}}}, Unconditional())
                 .result());
    QVERIFY(!m_engine->configuration()
                 .saveWorkspaceSettings({.scriptMegabytes = 1}, Unconditional())
                 .result());
    QVERIFY(m_engine->configuration().channelGroups().empty());
    // Of a file with one bad and one good part, the good one is taken.
    CodeTemplateLibrary other = library(u"b"_s, {});
    other.name = u"Library lib"_s;
    QVERIFY(m_engine->configuration().saveCodeTemplateLibraries({other}, Unconditional()).result());
    const auto outcome =
        m_engine->channels()
            .importXml("<serverConfiguration version=\"4.5.2\"><channelGroups><channelGroup "
                       "version=\"4.5.2\"><id>g</id><name>G</name>"
                       "</channelGroup></channelGroups>"
                       + bundled("lib", "1;") + "</serverConfiguration>")
            .result();
    QVERIFY(outcome);
    QCOMPARE(outcome->groups, QStringList(u"G"_s));
    QVERIFY(outcome->libraries.isEmpty());
    QVERIFY(!outcome->warnings.filter(u"already a code template library"_s).isEmpty());
}

void tst_WorkspaceParts::reportsAndPreservesUnreadableParts_data()
{
    QTest::addColumn<QString>("name");
    QTest::addColumn<QByteArray>("stored");
    QTest::addColumn<QByteArray>("kept");

    const auto rows = [](const char *name, const QByteArray &good, const QByteArray &bad) {
        const QByteArray whole = "<list>" + good + bad + "</list>";
        QTest::addRow("%s, one of them", name)
            << QString::fromLatin1(name) << whole << QByteArray("kept as it is");
        const QByteArray broken = whole.chopped(3);
        QTest::addRow("%s, no XML", name)
            << QString::fromLatin1(name) << broken << broken.toBase64();
    };
    rows("channelGroups", "<channelGroup><id>g</id><name>Good</name></channelGroup>",
         "<channelGroup><id>kept as it is</id></channelGroup>");
    rows("channelTags", "<channelTag><id>t</id><name>Good</name></channelTag>",
         "<channelTag><id>kept as it is</id></channelTag>");
    rows("codeTemplateLibraries",
         "<codeTemplateLibrary><id>l</id><name>Good</name></codeTemplateLibrary>",
         "<codeTemplateLibrary><id>b</id><name>Bad</"
         "name><codeTemplates><codeTemplate><properties><code>kept as it "
         "is</code></properties></codeTemplate>"
         "</codeTemplates></codeTemplateLibrary>");
    rows("configurationMap",
         "<entry><string>Good</string><com.mirth.connect.util.ConfigurationProperty><value>v</"
         "value></com.mirth.connect.util.ConfigurationProperty></entry>",
         "<entry><string>kept as it is</string></entry>");
}

void tst_WorkspaceParts::reportsAndPreservesUnreadableParts()
{
    QFETCH(QString, name);
    QFETCH(QByteArray, stored);
    QFETCH(QByteArray, kept);
    const QString category = u"workspace"_s;
    QVERIFY(openStore()->configuration().saveSetting(category, name, QString::fromUtf8(stored)));
    const bool isRead = stored.endsWith("</list>");

    for (int i = 0; i < 2; ++i) { // each time the workspace is opened
        const std::vector<LogEntry> before = Log::after(0);
        open(u"data"_s);
        const std::vector<LogEntry> lines = Log::after(before.empty() ? 0 : before.back().number);
        const bool isTold = std::any_of(lines.begin(), lines.end(), [&name](const LogEntry &line) {
            return line.level == LogLevel::Error && line.text.contains(name);
        });
        QVERIFY(isTold);
        const size_t expected = (isRead ? 1 : 0) + size_t(i);
        if (name == QLatin1String("channelGroups")) {
            std::vector<ChannelGroup> groups = m_engine->configuration().channelGroups();
            QCOMPARE(groups.size(), expected);
            groups.push_back({QString::number(i), QString::number(i), {}, 1, {}});
            QVERIFY(m_engine->configuration().saveChannelGroups(groups, Unconditional()).result());
        } else if (name == QLatin1String("channelTags")) {
            std::vector<ChannelTag> tags = m_engine->configuration().channelTags();
            QCOMPARE(tags.size(), expected);
            tags.push_back({QString::number(i), QString::number(i), {}, {}});
            QVERIFY(m_engine->configuration().saveChannelTags(tags, Unconditional()).result());
        } else if (name == QLatin1String("codeTemplateLibraries")) {
            std::vector<CodeTemplateLibrary> libraries =
                m_engine->configuration().codeTemplateLibraries();
            QCOMPARE(libraries.size(), expected);
            libraries.push_back(library(QString::number(i), {}));
            QVERIFY(m_engine->configuration()
                        .saveCodeTemplateLibraries(libraries, Unconditional())
                        .result());
        } else {
            ConfigurationMap map = m_engine->configuration().configurationMap();
            QCOMPARE(map.size(), expected);
            map.push_back({QString::number(i), {}, {}});
            QVERIFY(m_engine->configuration().saveConfigurationMap(map, Unconditional()).result());
        }
        const auto now = openStore()->configuration().setting(category, name);
        QVERIFY(now && *now);
        QCOMPARE((*now)->count(QString::fromUtf8(kept)), 1);
    }
}

void tst_WorkspaceParts::reportsAndPreservesUnreadableChannel()
{
    const QByteArray broken = "<channel><name>cut o";
    QVERIFY(openStore()->configuration().saveChannel({u"one"_s, u"Broken"_s, 1, broken}));
    const std::vector<LogEntry> before = Log::after(0);
    open(u"data"_s);
    const std::vector<LogEntry> lines = Log::after(before.empty() ? 0 : before.back().number);
    const bool isTold = std::any_of(lines.begin(), lines.end(), [](const LogEntry &line) {
        return line.level == LogLevel::Error && line.field(u"channel") == QLatin1String("Broken");
    });
    QVERIFY(isTold);
    import(channelXml("two", "msg"));
    const auto stored = openStore()->configuration().channels();
    QVERIFY(stored);
    QCOMPARE(stored->size(), size_t(2));
    QCOMPARE(stored->front().xml, broken);
}

void tst_WorkspaceParts::disablesAChannelThatWasStoredWithoutItsScripts()
{
    const QByteArray xml =
        channelXml("one", "msg").replace("</channel>", "<script millraceFile=\"a.js\"/></channel>");
    QVERIFY(openStore()->configuration().saveChannel({u"one"_s, u"one"_s, 1, xml}));
    const QString database = m_folder->filePath(u"data/millrace.db"_s);
    QVERIFY((*SqlConnection::open(database, DatabaseAccess::ReadWrite))
                ->execute("UPDATE schema_version SET version = 17"));
    open(u"data"_s);
    const Result<ChannelConfig> channel = m_engine->channels().channelConfig(u"one"_s);
    QVERIFY(channel);
    QVERIFY(!channel->enabled);
    QVERIFY(channel->document.value("script").startsWith("throw "));
}

// A new one could not decrypt what the old one encrypted.
void tst_WorkspaceParts::aDamagedEncryptionKeyIsNotReplaced()
{
    const QString category = u"core"_s;
    const QString name = u"encryption.key"_s;
    QVERIFY(openStore()->configuration().saveSetting(category, name, u"cut o"_s));
    open(u"data"_s);
    import(channelXml("one", "EncryptionUtil.encrypt('x')"));
    deploy(u"one"_s);
    const QString refused = made(u"one"_s);
    QVERIFY2(refused.contains(name), qPrintable(refused));
    const auto stored = openStore()->configuration().setting(category, name);
    QVERIFY(stored);
    QCOMPARE(*stored, u"cut o"_s);
}

MILLRACE_TEST(tst_WorkspaceParts)

} // namespace tst_workspace_parts

#include "tst_workspace_parts.moc"
