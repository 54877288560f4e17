// SPDX-License-Identifier: GPL-3.0-or-later
// Tests which classes and JDBC drivers are found in scripts and count as not built in.
#include "engine/channel/java/java_needs.h"
#include "tests/support/paths.h"
#include "tests/support/test_main.h"

namespace tst_java_needs {

using namespace millrace;

class TestJavaNeeds : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void findsNames_data();
    void findsNames();
    void acceptsWhatIsBuiltIn();
    void namesTheLine();
    void survivesHostileScripts();
};

std::vector<JavaNeed> needsOf(const QString &script, const QByteArray &library = {})
{
    return findJavaNeeds(u"Deploy"_s, script, CodeContext::Deploy,
                         {{u"Library"_s, library, {CodeContext::Deploy}},
                          {u"Elsewhere"_s, "new org.other.Context();", {CodeContext::Batch}}});
}

void TestJavaNeeds::findsNames_data()
{
    QTest::addColumn<QString>("script");
    QTest::addColumn<QByteArray>("library");
    QTest::addColumn<QString>("expected");
    int count = 0;
    const auto row = [&count](const char *script, const char *expected, const char *library = "") {
        QTest::addRow("%d %s", ++count, script)
            << QString::fromUtf8(script) << QByteArray(library) << QString::fromUtf8(expected);
    };
    row("new java.util.ArrayList(); java.lang.Integer.MAX_VALUE; java.lang.Double.NaN", "");
    // These are registered under computed names.
    row("java.time.temporal.ChronoUnit.DAYS; new org.apache.http.client.methods.HttpPost(u)",
        "(org.apache.http.client.methods.HttpPost)");
    row("Packages.com.mirth.connect.server.userutil.DateUtil.getCurrentDate('y')", "");
    row("com.mirth.connect.server.controllers.ControllerFactory.getFactory()", "");
    row("java.text.Normalizer.Form.NFD", "");
    row("java.lang.Character.UnicodeScript.of(65)", "java.lang.Character.UnicodeScript");
    row("java.lang.Math.max(1, 2); java.lang.System.out.println(); java.lang.Thread.sleep(1)", "");
    row("java.lang.Math.sinh(1)", "java.lang.Math");
    row("var T = java.lang.Thread; new T(f).start()", "java.lang.Thread");
    row("com.mirth.connect.server.userutil.DateUtil.nope()", "");
    row("new javax.naming.Foo.Bar(); javax.naming.Foo.x()", "javax.naming.Foo");
    row("new Packages.ca.uhn.A(); new Packages.Top(); net.sf.B.c(); edu.x.C",
        "Top ca.uhn.A edu.x.C net.sf.B");
    row("Packages['org.a'].b['C'].d()", "org.a.b.C");
    row("x = 'org.a.B'; // org.a.C\n/org.a.D/.test(<a>org.a.E</a>); /* org.a.F */ y.org.a.G", "");
    row("var org = msg.org; org.unit.Name", "");
    row("var a = 1, com = {}; com.unit.Name", "");
    row("function f(org) { return org.unit.Name; } new org.a.B()", "org.a.B");
    row("list.map(org => org.unit.Name).map((a, com) => com.unit.Name)", "");
    row("try {} catch (net) { net.unit.Name } for each (var edu in x) edu.unit.Name", "");
    row("msg.(org.Name == 1)", "");
    row("var p = Packages.org.a, q = p.b; new q.C()", "org.a.b.C");
    row("var com = Packages.com; new com.a.B()", "com.a.B");
    row("importPackage(java.util); new ArrayList(); JSON.parse(DateUtil.x); String(Math.PI)", "");
    row("importPackage(java.util); function Own() {} var Mine = {Key: new Own()}; A_B", "");
    row("importPackage(javax.naming); new InitialContext()", "javax.naming.InitialContext");
    row("importPackage(java.io, java.util); new ArrayList(); new Nope()", "Nope");
    row("new Nope()", "");
    row("importClass(Packages.a.B)", "a.B");
    row("with (new JavaImporter(org.a)) { B.c(); }", "org.a.B");
    row("var i = JavaImporter(org.a); new i.B()", "org.a.B");

    // Methods, overloads and values. A question mark stands for an uncertain need.
    row("var f = new java.io.File(p); f.exists(); f.getName().trim(); f.nope(); f.exists(1, 2)",
        "");
    row("var f = new java.io.File(p); f.setReadable(true, false)", "java.io.File");
    row("function g() { return f.getTotalSpace(); } var f = new java.io.File(p)", "java.io.File");
    row("(new java.io.FileInputStream(p)).getChannel()", "java.io.FileInputStream");
    row("new java.text.SimpleDateFormat('y').set2DigitYearStart(d)", "java.text.SimpleDateFormat");
    row("java.time.ZoneId.of('UTC').getRules().isDaylightSavings(i)", "java.time.zone.ZoneRules");
    row("new org.joda.time.DateTime().dayOfMonth().withMaximumValue()",
        "(org.joda.time.DateTime) org.joda.time.DateTime.Property");
    row("importPackage(java.util); new ArrayList().listIterator(0)", "java.util.ArrayList");
    row("new java.util.LinkedHashMap(16, 0.75, true)", "java.util.LinkedHashMap");
    row("new java.util.HashMap().entrySet().iterator().next(); "
        "java.util.Calendar.getInstance().add(1, 1)",
        "");
    row("var c = new java.net.URL(u).openConnection(); c.setRequestMethod('GET'); c.close()", "");
    row("new java.io.File(p).getClass().getName(); java.time.DayOfWeek.of(1).getValue()", "");
    row("java.security.MessageDigest.getInstance('MD5').update(b)", "");
    row("new org.apache.http.impl.client.DefaultHttpClient().execute(r)",
        "(org.apache.http.impl.client.DefaultHttpClient)");
    row("javax.crypto.Cipher.getInstance('AES').update(b)", "javax.crypto.Cipher");
    row("var r = java.sql.DriverManager.getConnection(u).createStatement().executeQuery(q); "
        "r.next(); r.getString(1); r.getMetaData().getColumnCount(); r.close()",
        "");
    row("var m = new java.util.HashMap(); m.get(k).push(1); m.get(k).slice(1); m.get(k).text()",
        "");
    row("java.nio.file.Files.exists(p, []); java.lang.Math.nope()", "");
    row("new java.lang.Long('20200304100000123')", "java.lang.Long");
    row("new java.lang.Long('1'); try { new java.math.BigDecimal('a') } catch (e) {}", "");
    row("java.lang.Long.valueOf(id)", "java.lang.Long?");
    row("java.security.MessageDigest.getInstance('MD5'); java.util.Locale.US", "");
    row("java.security.MessageDigest.getInstance('MD2')", "java.security.MessageDigest?");
    row("new java.util.Locale('nl', 'NL')", "java.util.Locale?");
    row("function f(file) { file.setReadable(true); } f(new java.io.File(p))", "java.io.File?");
    row("DateUtil.getDate('y', t).toGMTString(); $('a').codePoints()", "java.lang.String?");
    row("var o = {codePoints: function () {}}; o.codePoints(); a.sort(f).join(); x.setReadable(1)",
        "");

    // An exclamation mark stands for a fault.
    const QByteArray oie = "com.mirth.connect.server.controllers.";
    const auto oieRow = [&](const QByteArray &script, const QByteArray &expected) {
        row(QByteArray("importPackage(" + oie.chopped(1) + "); " + script).constData(),
            expected.constData());
    };
    oieRow("ConfigurationController.getInstance().getConfigurationDir()",
           oie + "ConfigurationController!");
    oieRow("var f = ControllerFactory.getFactory(); f.createEventController()",
           oie + "ControllerFactory!");
    oieRow("var c = new DefaultControllerFactory().createChannelController(); "
           "c.getChannelById(i).getProperties()",
           "com.mirth.connect.model.Channel!");
    oieRow("ChannelController.getInstance().getChannelByName(n).getId().toString(); "
           "EngineController.getInstance().getChannelStatus(i).getState()",
           "");
    row("var l = org.apache.log4j.Logger.getLogger('a'); l.info(1); l.isDebugEnabled()", "");
    row("org.apache.log4j.Logger.getLogger('a').addAppender(a)", "org.apache.log4j.Logger!");
    oieRow("importPackage(org.a); new Own().getOther()", "Own");
    row("contextFactory.getClassLoader()", "java.lang.ClassLoader");
    row("contextFactory.getIsolatedClassLoader()",
        "com.mirth.connect.server.userutil.ContextFactory!");

    row("new java.lang.String(a).replaceAll('(?<=a\\\\d{1,3})b', '('); a.split('('); a.split('|')",
        "");
    row("new java.lang.String(a).split('(')", "java.util.regex.Pattern!");
    row("var s = new java.lang.String(b); s = String(s); s.split('*')", "");
    row("$('a').matches('(?c)a')", "java.util.regex.Pattern!");
    row("a.replaceFirst('\\x5b', ''); a.replaceFirst('[' + b, '')", "java.util.regex.Pattern!");
    row("java.util.regex.Pattern.compile('(?c)a')", "java.util.regex.Pattern");
    row("java.util.regex.Pattern.compile('*')", "java.util.regex.Pattern java.util.regex.Pattern!");

    const QByteArray xsl = " xmlns:x='http://www.w3.org/1999/XSL/Transform'";
    const auto sheetRow = [&](const QByteArray &body, const char *expected) {
        row(QByteArray("s = <x:stylesheet version='1.0'" + xsl + '>' + body + "</x:stylesheet>;")
                .constData(),
            expected);
    };
    const char *jdkXslt = "javax.xml.transform.TransformerFactory";
    row(QByteArray("s = \"<ClinicalDocument" + xsl + "/>\"").constData(), "");
    sheetRow("<x:template match='/'><r a='{b}'/><x:output/></x:template>", jdkXslt);
    sheetRow("{templates}", "");
    sheetRow("<x:template match=\"price[@currency='$']\"/>", "");
    sheetRow("<x:param name='c'/><x:template match='price[@currency=$c]'/>", jdkXslt);

    const auto jdbcRow = [&row](const QByteArray &script, const char *expected) {
        row(QByteArray("var d = DatabaseConnectionFactory.createDatabaseConnection(a, b); "
                       + script)
                .constData(),
            expected);
    };
    jdbcRow("var r = d.executeCachedQuery(q); r.next(); r.getString(1); r.size(); r.toString(); "
            "r.getMetaData().getColumnLabel(1); d.getConnection().commit(); d.close()",
            "");
    jdbcRow("d.getConnection().getMetaData()", "java.sql.Connection");
    jdbcRow("function f(c) { c.setSavepoint(); }", "java.sql.Connection");
    jdbcRow("try {} catch (e) { e.javaException.getErrorCode(); }", "java.sql.SQLException");
    row("$g('d').executeCachedQuery(q).getMetaData().getColumnTypeName(1)",
        "java.sql.ResultSetMetaData");
    row("java.sql.DriverManager.getConnection('jdbc:sqlite:a')", "(org.sqlite.JDBC)");

    const char *functions = "function a() { return b(); } function b() { new org.x.B(); }\n"
                            "var c = function () { new org.x.C(); }; function d() { d(); org.x.D }";
    row("x = 1", "", functions);
    row("a()", "org.x.B", functions);
    row("list.map(c)", "org.x.C", functions);
    const char *object = "var Lib = {a: function () { org.x.A }}; Lib.b = function () { org.x.B };";
    row("Lib.a()", "org.x.A", object);
    row("Lib[type]()", "org.x.A org.x.B", object);
    row("x = 1", "org.x.A", "var a = new org.x.A();");
    row("x = 1", "org.x.A", "var a = function () { org.x.A.init(); }();");
    row("x = 1", "org.x.A", "(function init() { org.x.A.init(); })();");
    row("f()", "org.x.A", "function f() { run({go: function () { org.x.A.b(); }}); }");
    const char *aliases = "var A = org.x.A; importClass(org.x.B); importPackage(org.y);";
    row("x = 1", "", aliases);
    row("new A(); new B(); new C()", "org.x.A org.x.B org.y.C", aliases);
    row("return;", "", "new org.x.A();");

    const auto connection = [&row](const QByteArray &arguments, const char *expected) {
        row(QByteArray("DatabaseConnectionFactory.createDatabaseConnection(" + arguments + ')')
                .constData(),
            expected);
    };
    connection("'org.postgresql.Driver', 'jdbc:postgresql://h/d'", "");
    connection("'net.sourceforge.jtds.jdbc.Driver', url", "");
    connection("'oracle.jdbc.OracleDriver', 'jdbc:oracle:thin:@' + host",
               "oracle.jdbc.driver.OracleDriver");
    connection("'org.h2.Driver', 'jdbc:h2:mem:'", "org.h2.Driver");
    connection("'org.h2.Driver', $('url')", "org.h2.Driver");
    connection("settings.driver, 'jdbc:db2://me:secret@' + host", "jdbc:db2");
    row("java.sql.DriverManager.getConnection('jdbc:h2:mem:')", "jdbc:h2");
}

void TestJavaNeeds::findsNames()
{
    QFETCH(QString, script);
    QFETCH(QByteArray, library);
    QFETCH(QString, expected);
    QStringList names;
    for (const JavaNeed &need : needsOf(script, library)) {
        names << (need.kind == JavaNeed::Kind::LibraryClass    ? u"(%1)"_s
                      : need.kind == JavaNeed::Kind::Uncertain ? u"%1?"_s
                      : need.kind == JavaNeed::Kind::Fault     ? u"%1!"_s
                                                               : u"%1"_s)
                     .arg(need.name);
    }
    names.sort();
    QCOMPARE(names.join(u' '), expected);
}

// tst_java_calls shows that these expressions work without the JVM.
void TestJavaNeeds::acceptsWhatIsBuiltIn()
{
    QStringList needed;
    for (const QString &name : {u"java_calls.txt"_s, u"java_dates.txt"_s}) {
        QFile file(test::sourcePath("tests/engine/script/data/") + name);
        QVERIFY(file.open(QIODevice::ReadOnly));
        for (const QString &line : QString::fromUtf8(file.readAll()).split(u'\n')) {
            if (line.startsWith(u'#') || line.endsWith(u"\tnot supported"))
                continue;
            for (const JavaNeed &need : needsOf(line.section(u'\t', 0, 0))) {
                if (need.kind == JavaNeed::Kind::Class)
                    needed << need.name + u'.' + need.member;
            }
        }
    }
    QCOMPARE(needed.join(u' '), QString());
}

void TestJavaNeeds::namesTheLine()
{
    const auto needs = needsOf(u"f();\nnew org.a.B();\nnew org.a.B();"_s,
                               "function f() {\n\norg.a.C.d(); }");
    QCOMPARE(needs.size(), size_t(2));
    QCOMPARE(needs[0].where, u"Deploy, line 2"_s);
    QCOMPARE(needs[0].location.line, 2);
    QCOMPARE(needs[1].where, u"Code template \"Library\", line 3"_s);
    QVERIFY(needs[1].location.part == ProblemPart::CodeTemplate);
    QCOMPARE(needs[1].location.line, 3);
}

void TestJavaNeeds::survivesHostileScripts()
{
    for (const char *piece :
         {"function f(a) {", "function(", ")}", "a = b; b = a; a.B;", "(a) => (", "a['b'].", "var",
          "importClass(", "a = a.b(", "a.toString().", "DatabaseConnectionFactory.x("}) {
        const QByteArray code = QByteArray(piece).repeated(5000);
        QCOMPARE(needsOf(u"new org.a.B();"_s + QString::fromUtf8(code), code).size(), size_t(1));
    }
}

MILLRACE_TEST(TestJavaNeeds)

} // namespace tst_java_needs

#include "tst_java_needs.moc"
