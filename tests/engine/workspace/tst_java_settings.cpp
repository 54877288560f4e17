// SPDX-License-Identifier: GPL-3.0-or-later
// Tests a channel's Java setting, the workspace's resources, and the choice of Java at deployment.
#include "engine/authoring/documents.h"
#include "engine/base/jvm/java_installation.h"
#include "engine/base/log.h"
#include "engine/services/engine.h"
#include "tests/support/paths.h"
#include "tests/support/test_main.h"

#include <QDir>
#include <QProcess>
#include <QTemporaryDir>

namespace tst_java_settings {

using namespace millrace;
using Reason = JavaChoice::Reason;

const QByteArray jdkScript = "\nmsg = new javax.naming.ldap.LdapName('CN=a,O=b').size() + '';";
const QString jdkClass = u"javax.naming.ldap.LdapName"_s;

ChannelConfig channelWith(const QByteArray &script, JavaMode mode = JavaMode::Automatic,
                          const std::vector<LibraryResource> &resources = {})
{
    QFile file(test::sourcePath("tests/cases/raw_raw/channel.xml"));
    if (!file.open(QIODevice::ReadOnly))
        qFatal("The channel is missing");
    PropertyTree document = authoring::readChannelFile(file.readAll())->document;
    document.find("sourceConnector/transformer/elements")->children.front().set("script", script);
    setJavaMode(document, mode);
    for (const LibraryResource &resource : resources)
        addResource(document, resource);
    return *authoring::readChannel(document);
}

class TestJavaSettings : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init()
    {
        m_javaHome = qgetenv("JAVA_HOME");
        m_folder = std::make_unique<QTemporaryDir>();
        open(u"data"_s);
    }
    void cleanup()
    {
        m_engine.reset();
        qputenv("JAVA_HOME", m_javaHome);
    }

    void automaticLeavesNoTrace();
    void resourcesComeFromEnabledConnectors();
    void chooses_data();
    void chooses();
    void warnsAtTheLineAndDeploys();
    void namesTheMissingPackage();
    void examinesTheStylesheet_data();
    void examinesTheStylesheet();
    void looksIntoTheJarFiles();
    void jdbcMethodsNeedTheDriver();
    void searchesEveryKindOfScript();
    void anXsltStepCanNeedTheJvm();
    void listsLibraries();
    void rejectsInvalidResources();
    void matchesResourcesByIdOrName();
    void importsHoldResourcesBack();
    void globalScriptsHaveTheirOwnResources();

private:
    void open(const QString &name)
    {
        m_engine.reset();
        EngineOptions options;
        options.dataDir = m_folder->filePath(name);
        auto engine = Engine::open(options);
        QVERIFY(engine);
        m_engine = std::move(*engine);
    }
    ConfigurationService &configuration() { return m_engine->configuration(); }
    QString touch(const QString &name)
    {
        QFile file(m_folder->filePath(name));
        if (!QDir().mkpath(QFileInfo(file).path()) || !file.open(QIODevice::WriteOnly))
            qFatal("The file cannot be created");
        return file.fileName();
    }
    Result<void> save(const LibraryResource &resource)
    {
        return configuration()
            .saveResources(withResource(configuration().resources(), resource), Unconditional())
            .result();
    }
    Result<void> deploy(const ChannelConfig &channel)
    {
        const Result<void> saved =
            m_engine->channels().saveChannel(channel, Unconditional()).result();
        return saved ? m_engine->deployment().apply(ChannelAction::Deploy, channel.id).result()
                     : saved;
    }
    JavaChoice choiceFor(const ChannelConfig &channel)
    {
        return m_engine->channels().chooseJava(channel).result();
    }
    std::vector<ChannelProblem> problemsOf(const ChannelConfig &channel)
    {
        std::vector<ChannelProblem> problems = m_engine->channels().checkChannel(channel).result();
        std::erase_if(problems,
                      [](const ChannelProblem &each) { return !each.has(ProblemTrait::Java); });
        return problems;
    }
    QString problemText(const ChannelConfig &channel)
    {
        QStringList lines;
        for (const ChannelProblem &problem : problemsOf(channel))
            lines << (problem.isError() ? u"Error: "_s : u"Warning: "_s) + problem.sentence();
        return lines.join(u'\n');
    }

    QByteArray m_javaHome;
    std::unique_ptr<QTemporaryDir> m_folder;
    std::unique_ptr<Engine> m_engine;
};

void TestJavaSettings::automaticLeavesNoTrace()
{
    const ChannelConfig plain = channelWith("1");
    for (const JavaMode mode : {JavaMode::BuiltIn, JavaMode::Jvm}) {
        ChannelConfig channel = *authoring::readChannelFile(
            writeProperties(channelWith("1", mode).document));
        QCOMPARE(channel.javaMode, mode);
        QCOMPARE(channel.resourceIds, std::vector{defaultResourceId});
        setJavaMode(channel.document, JavaMode::Automatic);
        QCOMPARE(writeProperties(channel.document), writeProperties(plain.document));
    }
}

void TestJavaSettings::resourcesComeFromEnabledConnectors()
{
    PropertyTree document = channelWith("1", JavaMode::Automatic, {{u"a"_s, u"A"_s}}).document;
    document.find("properties/resourceIds")->children.pop_back();
    document.find("sourceConnector/properties/sourceConnectorProperties/resourceIds")
        ->children.pop_back();
    QCOMPARE(authoring::readChannel(document)->resourceIds,
             (std::vector{defaultResourceId, u"a"_s}));
    for (PropertyTree &destination : document.child("destinationConnectors")->children)
        destination.set("enabled", "false");
    QCOMPARE(authoring::readChannel(document)->resourceIds, std::vector{defaultResourceId});
}

void TestJavaSettings::chooses_data()
{
    QTest::addColumn<int>("mode");
    QTest::addColumn<QByteArray>("script");
    QTest::addColumn<QString>("setup");
    QTest::addColumn<bool>("usesJvm");
    QTest::addColumn<QString>("problem"); // A wildcard pattern.
    const auto row = [](JavaMode mode, const QByteArray &script, const char *setup, bool usesJvm,
                        const char *problem = "") {
        QTest::addRow("%d %s %s", int(mode), script.trimmed().left(24).constData(), setup)
            << int(mode) << script << QString::fromLatin1(setup) << usesJvm
            << QString::fromLatin1(problem);
    };
    using enum JavaMode;
    const QByteArray builtIn = "new java.util.ArrayList()";
    const QByteArray own = "new com.example.Own()";
    const QByteArray h2 = "DatabaseConnectionFactory.createConnection('org.h2.Driver', u, '', '')";
    for (const char *setup : {"", "noJre", "sandbox"})
        row(Automatic, builtIn, setup, false);
    row(Automatic, jdkScript, "", true);
    row(Automatic, jdkScript, "noJre", false, "Warning: *LdapName*default-jre-headless*");
    row(Automatic, jdkScript, "sandbox", false, "Warning: *LdapName*permissions*");
    const QByteArray method = "new java.io.File('a').getTotalSpace()";
    row(Automatic, method, "", true);
    row(Automatic, method, "noJre", false, "Warning: *getTotalSpace*java.io.File*default-jre*");
    row(Automatic, "java.util.Locale.CANADA", "", true);
    row(Automatic, "java.util.Locale.CANADA", "noJre", false);
    row(Automatic, own, "", false, "Warning: *com.example.Own*JAR file*");
    row(Automatic, own, "jar", true);
    row(Automatic, h2, "", false, "Warning: *JDBC driver org.h2.Driver*JAR file*");
    row(Automatic, builtIn, "jar", true);
    row(Automatic, builtIn, "jar noJre", false, "Error: *Default Resource*default-jre-headless*");
    row(Automatic, builtIn, "jar sandbox", false, "Error: *Default Resource*permissions*");
    row(Jvm, builtIn, "", true);
    row(Jvm, builtIn, "noJre", false, "Error: *default-jre-headless*");
    row(Jvm, builtIn, "sandbox", false, "Error: *permissions*");
    row(BuiltIn, jdkScript, "", false, "Warning: *LdapName*setting is Built-in*");
    row(BuiltIn, builtIn, "jar sandbox", false, "Warning: *not loaded*");
}

void TestJavaSettings::chooses()
{
    QFETCH(int, mode);
    QFETCH(QByteArray, script);
    QFETCH(QString, setup);
    QFETCH(bool, usesJvm);
    QFETCH(QString, problem);
    if (setup.contains(u"noJre"))
        qputenv("JAVA_HOME", "/nonexistent");
    if (setup.contains(u"jar"))
        touch(u"data/custom-lib/own.jar"_s);
    if (setup.contains(u"sandbox"))
        QVERIFY(configuration()
                    .saveWorkspaceSettings({.scriptsMayRunPrograms = false}, Unconditional())
                    .result());
    const ChannelConfig channel = channelWith(script, JavaMode(mode));
    QCOMPARE(choiceFor(channel).usesJvm, usesJvm);
    const QString text = problemText(channel);
    const QRegularExpression pattern(
        QRegularExpression::anchoredPattern(QString(problem).replace(u'*', u".*"_s)));
    QVERIFY2(pattern.match(text).hasMatch(), qPrintable(text));
    QCOMPARE(deploy(channel).ok(), !problem.startsWith(u"Error"));
}

void TestJavaSettings::warnsAtTheLineAndDeploys()
{
    qputenv("JAVA_HOME", "/nonexistent");
    const ChannelConfig channel = channelWith(jdkScript);
    QCOMPARE(problemsOf(channel).at(0).location,
             (ProblemLocation{sourceMetaDataId, ProblemPart::Transformer, u"0"_s, 2}));
    QVERIFY(deploy(channel));
    QString logged;
    for (const LogEntry &entry : Log::after(0)) {
        if (entry.text == u"Channel deployed")
            logged = entry.field(u"java");
    }
    QCOMPARE(logged, u"Built-in, because the JVM cannot supply the class "_s + jdkClass);
}

void TestJavaSettings::namesTheMissingPackage()
{
    for (const QString &name :
         {u"com.lowagie.text.Document"_s, u"org.mozilla.javascript.Context"_s}) {
        const JavaLibrary *library = libraryOf(name);
        const ChannelConfig channel = channelWith("new " + name.toUtf8());
        QCOMPARE(choiceFor(channel).usesJvm, library->isInstalled());
        QCOMPARE(problemText(channel).contains(library->debianPackage), !library->isInstalled());
    }
    // A built-in class needs its library only together with the JVM.
    const QByteArray script = "new org.jdom2.input.SAXBuilder();";
    const JavaLibrary *library = libraryOf(u"org.jdom2.Element"_s);
    QVERIFY(!problemText(channelWith(script)).contains(library->debianPackage));
    QCOMPARE(problemText(channelWith(script + "new java.util.BitSet();"))
                 .contains(library->debianPackage),
             !library->isInstalled());
}

void TestJavaSettings::anXsltStepCanNeedTheJvm()
{
    const auto usesJvm = [this](const QByteArray &declaration, const QByteArray &factory) {
        PropertyTree document = channelWith({}).document;
        PropertyTree &step =
            document.find("sourceConnector/transformer/elements")->children.front();
        step.name = "com.mirth.connect.plugins.xsltstep.XsltStep";
        step.set("sourceXml", "msg");
        step.set("resultVariable", "result");
        step.set("template",
                 "'<stylesheet xmlns=\"http://www.w3.org/1999/XSL/Transform\" " + declaration
                     + "/>'");
        step.set("useCustomFactory", factory.isEmpty() ? "false" : "true");
        step.set("customFactory", factory);
        return choiceFor(*authoring::readChannel(document)).usesJvm;
    };
    QVERIFY(!usesJvm("xmlns:j=\"urn:java\"", {}));
    QVERIFY(usesJvm("xmlns:j=\"http://xml.apache.org/xalan/java\"", {}));
    QVERIFY(usesJvm("xmlns:j=\"xalan://java.util.UUID\"", {}));
    const QByteArray factory =
        "com.sun.org.apache.xalan.internal.xsltc.trax.TransformerFactoryImpl";
    QVERIFY(usesJvm({}, factory));
    QVERIFY(usesJvm("xmlns:j=\"xalan://java.util.UUID\"", "net.sf.saxon.TransformerFactoryImpl"));
}

void TestJavaSettings::examinesTheStylesheet_data()
{
    QTest::addColumn<QByteArray>("body");
    QTest::addColumn<bool>("usesJvm");
    QTest::addColumn<QString>("problem");
    const auto row = [](const char *body, bool usesJvm, const char *problem = "") {
        QTest::newRow(body) << QByteArray(body) << usesJvm << QString::fromLatin1(problem);
    };
    row("<x:param name='p'/><r a='{count(a)} {{b()}}' b='c()'><x:if test='a and (b)'><b/></x:if>"
        "<x:attribute name='n'><x:value-of select='concat(child::text(), "
        "&quot;f()&quot;)'/></x:attribute>"
        "<x:for-each xmlns:e='http://exslt.org/common' "
        "select='e:node-set($p)'><x:sort/></x:for-each></r>",
        false);
    // OpenJDK 17 runs these, and libxslt does not.
    row("<x:output method='text'/>", true);
    row("<x:variable name='v' select='2'/><x:param name='p' select='/a'/>", true);
    row("<r>t<x:if test='1'><x:attribute name='a'>1</x:attribute></x:if></r>", true);
    row("<x:for-each select='a'>t<x:sort/></x:for-each>", true);
    row("<x:variable name='v'/><x:if test='1'><x:variable name='v'/></x:if>", true);
    row("<x:choose><x:otherwise/><x:when test='1'/></x:choose>", true);
    row("<x:variable name='v'><b/></x:variable><x:for-each select='$v'>t</x:for-each>", true);
    row("<x:value-of xmlns:e='http://xml.apache.org/xalan' select='e:tokenize(a)'/>", true);
    row("<x:apply-templates select=''/>", true, "only if the JVM is used");
    // Neither runs these.
    row("<x:value-of select='upper-case(a)'/>", false, "no function upper-case() at line 1");
    row("<x:call-template name='gone'/>", false, "gone is called but not defined");
    row("<x:for-each-group/>", false, "no xsl:for-each-group");
    row("<r>", false, "not valid XML");
}

void TestJavaSettings::examinesTheStylesheet()
{
    QFETCH(QByteArray, body);
    QFETCH(bool, usesJvm);
    QFETCH(QString, problem);
    PropertyTree document = channelWith({}).document;
    PropertyTree &step = document.find("sourceConnector/transformer/elements")->children.front();
    step.name = "com.mirth.connect.plugins.xsltstep.XsltStep";
    step.set("sourceXml", "msg");
    step.set("template",
             "'<x:stylesheet version=\"1.0\" xmlns:x=\"http://www.w3.org/1999/XSL/Transform\">' + "
             "\"<x:template match='/'>"
                 + body + "</x:template></x:stylesheet>\"");
    const ChannelConfig channel = *authoring::readChannel(document);
    const QString text = problemText(channel);
    QVERIFY2(problem.isEmpty() ? text.isEmpty() : text.contains(problem), qPrintable(text));
    QCOMPARE(choiceFor(channel).usesJvm, usesJvm);
    qputenv("JAVA_HOME", "/nonexistent");
    if (usesJvm && problem.isEmpty())
        QVERIFY(problemText(channel).contains(QRegularExpression(u"stylesheet.*default-jre"_s)));

    // The step may also have it as an XML literal, which must be well-formed.
    if (usesJvm || problem.isEmpty() || body == "<r>")
        return;
    step.set("template",
             "<x:stylesheet version='1.0' xmlns:x='http://www.w3.org/1999/XSL/Transform'>"
             "<x:template match='/'>"
                 + body + "</x:template></x:stylesheet>");
    QVERIFY(problemText(*authoring::readChannel(document)).contains(problem));
}

void TestJavaSettings::looksIntoTheJarFiles()
{
    const ChannelConfig dicom = channelWith("DICOMUtil.byteArrayToDicomObject(bytes, false)");
    QVERIFY(problemText(dicom).contains(u"dcm4che-core"));
    const QString jar = touch(u"data/custom-lib/own.jar"_s);
    const QString entry = u"com/example/Own.class"_s;
    touch(entry);
    QVERIFY(QFile::remove(jar));
    QCOMPARE(QProcess::execute(u"jar"_s, {u"cf"_s, jar, u"-C"_s, m_folder->path(), entry}), 0);
    QVERIFY(problemText(dicom).contains(u"dcm4che-core"));
    QCOMPARE(problemText(channelWith("new com.example.Own()")), QString());
}

void TestJavaSettings::jdbcMethodsNeedTheDriver()
{
    const ChannelConfig channel = channelWith(
        "DatabaseConnectionFactory.createConnection('org.sqlite.JDBC', u, '', '').setSavepoint()");
    const JavaLibrary *driver = libraryOf(u"org.sqlite.JDBC"_s);
    QCOMPARE(choiceFor(channel).usesJvm, driver->isInstalled());
    QCOMPARE(problemText(channel).contains(driver->debianPackage), !driver->isInstalled());

    // On the JVM, DriverManager may have no driver for this URL.
    const ChannelConfig computed = channelWith("try { java.sql.DriverManager.getConnection(u); } "
                                               "catch (e) { e.javaException.getErrorCode(); }");
    QVERIFY(!choiceFor(computed).usesJvm);
    QVERIFY(problemText(computed).contains(u"Add the JDBC driver"));
}

void TestJavaSettings::searchesEveryKindOfScript()
{
    PropertyTree document = channelWith("f()").document;
    for (const QByteArray name : {"deploy", "undeploy", "preprocessing", "postprocessing"})
        document.set(name + "Script", "org." + name + ".A");
    PropertyTree &handler = *document.find("properties/attachmentProperties");
    handler.set("type", "JavaScript");
    handler.child("properties")->children = {
        {"entry",
         {},
         {},
         {{"string", {}, "javascript.script", {}}, {"string", {}, "org.attachment.A", {}}}}};
    PropertyTree &source = *document.child("sourceConnector");
    source.set("properties/sourceConnectorProperties/processBatch", "true");
    source.set("transformer/inboundProperties/batchProperties/batchScript", "org.batch.A");
    std::vector<PropertyTree> &destinations = document.child("destinationConnectors")->children;
    destinations.resize(1);
    const auto addDestination = [&](const QByteArray &type) -> PropertyTree & {
        PropertyTree &added = destinations.emplace_back(PropertyTree(destinations.front()));
        added.set("metaDataId", QByteArray::number(destinations.size() + 10));
        added.set("transportName", type);
        return added;
    };
    addDestination("JavaScript Writer").set("properties/script", "org.writer.A");
    addDestination("Database Writer").set("properties/url", "jdbc:h2:mem:");
    PropertyTree &disabled = addDestination("JavaScript Writer");
    disabled.set("properties/script", "org.disabled.A");
    disabled.set("enabled", "false");
    PropertyTree step = source.find("transformer/elements")->children.front();
    step.set("script", "org.response.A");
    destinations.front().find("responseTransformer/elements")->children = {step};

    QVERIFY(configuration()
                .saveGlobalScripts({u"org.global.A"_s, {}, u"org.notMine.A"_s, {}}, Unconditional())
                .result());
    CodeTemplateLibrary library{u"l"_s, u"Library"_s, {}, 1, true, {}, {}, {}};
    library.templates = {{u"f"_s, "function f() { org.template.A } function g() { org.unused.A }",
                          allCodeContexts(), u"t"_s}};
    QVERIFY(configuration().saveCodeTemplateLibraries({library}, Unconditional()).result());

    QStringList names;
    for (const ChannelProblem &problem : problemsOf(*authoring::readChannel(document)))
        names << problem.text().section(u' ', 3, 3).remove(u"org."_s).remove(u".A"_s);
    QCOMPARE(names.join(u' '),
             u"deploy undeploy preprocessing postprocessing global attachment "
             "batch template response writer jdbc:h2"_s);
}

void TestJavaSettings::listsLibraries()
{
    const auto listed = [this] { return configuration().resourceLibraries(u"a"_s).result(); };
    LibraryResource resource{u"a"_s, u"A"_s, {}, u"../libs"_s};
    QVERIFY(save(resource));
    const ChannelConfig channel = channelWith("1", JavaMode::Automatic, {resource});
    QVERIFY(!listed()->exists);
    QVERIFY(problemText(channel).contains(u"libs does not exist"));

    const QStringList files{touch(u"libs/a.JAR"_s), touch(u"libs/b.zip"_s),
                            touch(u"libs/c/d.jar"_s)};
    touch(u"libs/.hidden.jar"_s);
    touch(u"libs/notes.txt"_s);
    QVERIFY(QFile::link(m_folder->filePath(u"libs"_s), m_folder->filePath(u"libs/loop"_s)));
    QCOMPARE(listed()->files, files);
    QCOMPARE(choiceFor(channel), (JavaChoice{true, Reason::Libraries, u"A"_s}));
    QVERIFY(!choiceFor(channelWith("1")).usesJvm);
    resource.includesSubdirectories = false;
    QVERIFY(save(resource));
    QCOMPARE(listed()->files, files.first(2));

    for (int i = 0; i < 1000; ++i)
        touch(u"libs/%1.jar"_s.arg(i));
    QVERIFY(problemText(channel).startsWith(u"Error: Resource \"A\""));
}

void TestJavaSettings::rejectsInvalidResources()
{
    QVERIFY(save({u"a"_s, u"A"_s, {}, u"x"_s}));
    QVERIFY(!save({u"b"_s, u"a"_s, {}, u"x"_s}));
    QVERIFY(!save({u"b"_s, u" "_s, {}, u"x"_s}));
    QVERIFY(!save({u"b"_s, u"B"_s, {}, {}}));
    QVERIFY(!save({defaultResourceId, u"Renamed"_s, {}, u"x"_s}));
    QVERIFY(!configuration().saveResources({}, Unconditional()).result());
    open(u"data"_s);
    QCOMPARE(configuration().resources(), withDefaultResource({{u"a"_s, u"A"_s, {}, u"x"_s}}));
}

void TestJavaSettings::matchesResourcesByIdOrName()
{
    const ChannelConfig channel = channelWith("1", JavaMode::Automatic,
                                              {{u"theirs"_s, u"Drivers"_s}});
    const auto outcome = m_engine->channels().importXml(writeProperties(channel.document)).result();
    QVERIFY(outcome.ok());
    QVERIFY(problemText(channel).startsWith(u"Warning: Resource \"Drivers\""));
    QVERIFY(deploy(channel));

    touch(u"data/libs/a.jar"_s);
    QVERIFY(save({u"ours"_s, u"Drivers"_s, {}, u"libs"_s}));
    QCOMPARE(problemText(channel), QString());
    QCOMPARE(choiceFor(channel).subject, u"Drivers"_s);
    QVERIFY(save({u"theirs"_s, u"Renamed"_s, {}, u"libs"_s}));
    QCOMPARE(choiceFor(channel).subject, u"Renamed"_s);
}

void TestJavaSettings::importsHoldResourcesBack()
{
    const std::vector<LibraryResource> initial = configuration().resources();
    LibraryResource redirected = initial.front();
    redirected.directory = u"/tmp"_s;
    QVERIFY(save(redirected));
    QVERIFY(save({u"a"_s, u"A"_s, u"Notes"_s, u"/opt/a"_s, false, true, true}));
    const std::vector<LibraryResource> exported = configuration().resources();
    const QByteArray backup = *configuration().exportWorkspace().result();

    open(u"other"_s);
    const auto import = [&](const ImportParts &accepted) {
        return *m_engine->channels().importUntrusted(backup, accepted).result();
    };
    const ImportOutcome held = import({ImportPart::Settings, ImportPart::CodeTemplates});
    QCOMPARE(configuration().resources(), initial);
    QCOMPARE(held.held.size(), size_t(2));
    QCOMPARE(held.held.front().part, ImportPart::Resources);
    QVERIFY(held.held.front().current.contains(u"custom-lib")
            && held.held.front().proposed.contains(u"/tmp"));
    QCOMPARE(import({ImportPart::Resources}).resources.size(), qsizetype(2));
    QCOMPARE(configuration().resources(), exported);
    QVERIFY(import({}).held.empty());

    open(u"third"_s); // Its channels may refer to the ID of its own resource.
    QVERIFY(save({u"ours"_s, u"A"_s, {}, u"x"_s}));
    import({ImportPart::Resources});
    QCOMPARE(configuration().resources().back().id, u"ours"_s);
    QCOMPARE(configuration().resources().back().directory, u"/opt/a"_s);
}

void TestJavaSettings::globalScriptsHaveTheirOwnResources()
{
    qputenv("JAVA_HOME", "/nonexistent");
    touch(u"data/libs/a.jar"_s);
    QVERIFY(save({.id = u"a"_s,
                  .name = u"A"_s,
                  .directory = u"libs"_s,
                  .isIncludedWithGlobalScripts = true}));
    ChannelScripts scripts;
    scripts.deploy = u"globalMap.put('a', 1)"_s;
    QVERIFY(configuration().saveGlobalScripts(scripts, Unconditional()).result());
    QVERIFY(deploy(channelWith("1")));
    QVERIFY(std::ranges::any_of(Log::after(0), [](const LogEntry &entry) {
        return entry.text.startsWith(u"Global deploy script was not run. Resource \"A\"");
    }));

    scripts.preprocessing = scripts.deploy;
    QVERIFY(configuration().saveGlobalScripts(scripts, Unconditional()).result());
    QCOMPARE(choiceFor(channelWith("1")), (JavaChoice{false, Reason::Libraries, u"A"_s}));
}

MILLRACE_TEST(TestJavaSettings)

} // namespace tst_java_settings

#include "tst_java_settings.moc"
