// SPDX-License-Identifier: GPL-3.0-or-later
// Checks the sources against the module dependency rules, and tests the checker itself.

#include "tests/rules/include_rules.h"
#include "tests/rules/type_rules.h"
#include "tests/support/paths.h"
#include "tests/support/test_main.h"

#include <QDir>
#include <QDirIterator>
#include <QFile>
#include <QLibraryInfo>
#include <QTest>

#include <algorithm>

namespace tst_includes {

using namespace millrace::rules;

namespace {

const QString spdx = "// SPDX-License-Identifier: GPL-3.0-or-later\n";

// Asks the installed Qt: which of its include folders has this header.
QString installedQtModule(const QString &header)
{
    static const QStringList modules = {"QtCore",       "QtNetwork", "QtSql",        "QtGui",
                                        "QtWidgets",    "QtSvg",     "QtSvgWidgets", "QtXml",
                                        "QtConcurrent", "QtDBus",    "QtTest"};
    static const QString top = QLibraryInfo::path(QLibraryInfo::HeadersPath);
    if (modules.contains(header) || (header.startsWith("Qt") && header.contains('/')))
        return header.section('/', 0, 0);
    for (const QString &module : modules) {
        if (QFile::exists(top + '/' + module + '/' + header))
            return module;
    }
    return {};
}

std::vector<SourceFile> readTree(const QString &top)
{
    std::vector<SourceFile> files;
    for (const QString folder : {"engine", "ui", "app", "tests"}) {
        QDirIterator it(top + '/' + folder, {"*.h", "*.cpp"}, QDir::Files,
                        QDirIterator::Subdirectories);
        while (it.hasNext()) {
            QFile file(it.next());
            if (!file.open(QIODevice::ReadOnly))
                return {};
            files.push_back(
                {QDir(top).relativeFilePath(file.fileName()), QString::fromUtf8(file.readAll())});
        }
    }
    std::sort(files.begin(), files.end(),
              [](const SourceFile &a, const SourceFile &b) { return a.path < b.path; });
    return files;
}

} // namespace

class IncludesTest : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void sourcesKeepTheRule();
    void typesAreDefinedOnce();
    void findsDuplicateTypes();
    void installedQtIsUnderstood();
    void checkerReportsViolations_data();
    void checkerReportsViolations();
    void commentsAreBlankedOut_data();
    void commentsAreBlankedOut();
};

void IncludesTest::sourcesKeepTheRule()
{
    const std::vector<SourceFile> files = readTree(millrace::test::sourcePath());
    QVERIFY2(files.size() > 30, "the sources were not found");
    const QStringList found = breaches(files, installedQtModule);
    QVERIFY2(found.isEmpty(), qPrintable('\n' + found.join('\n')));
}

void IncludesTest::typesAreDefinedOnce()
{
    const QStringList found = duplicateTypes(readTree(millrace::test::sourcePath()));
    QVERIFY2(found.isEmpty(), qPrintable('\n' + found.join('\n')));
}

void IncludesTest::findsDuplicateTypes()
{
    const auto check = [](const QString &text) {
        return duplicateTypes(
            {{"a.h", "namespace m { struct N { struct I {}; }; }"}, {"b.cpp", text}});
    };
    for (const QString text : {"class N {};", "class [[nodiscard]] N final : public B<int> {};",
                               "enum class N : int { A };", "template<class T> union N {};",
                               "int i = 1'000; char c = '{'; struct N {};"}) {
        QCOMPARE(check("namespace m {\n" + text + '}'),
                 QStringList{"b.cpp:2: m::N is also defined at a.h:1"});
    }
    QCOMPARE(check("struct m::N::I {};").size(), 1);
    for (const QString text :
         {"class N;", "namespace { class N {}; }", "namespace a::b { class N {}; }",
          "void f() { struct N {}; }", "struct O { struct N {}; };", "template<> struct N<int> {};",
          "/* class N {}; */", "auto s = R\"(\" class N {)\";"}) {
        QCOMPARE(check("namespace m {\n" + text + '}'), QStringList());
    }
}

void IncludesTest::installedQtIsUnderstood()
{
    QCOMPARE(installedQtModule("QString"), QString("QtCore"));
    QCOMPARE(installedQtModule("QSqlQuery"), QString("QtSql"));
    QCOMPARE(installedQtModule("qsqldriver.h"), QString("QtSql"));
    QCOMPARE(installedQtModule("QtWidgets/QLabel"), QString("QtWidgets"));
    QCOMPARE(installedQtModule("QTcpSocket"), QString("QtNetwork"));
    QCOMPARE(installedQtModule("QColor"), QString("QtGui"));
    QCOMPARE(installedQtModule("vector"), QString());
}

void IncludesTest::checkerReportsViolations_data()
{
    QTest::addColumn<QString>("path");
    QTest::addColumn<QString>("text");
    QTest::addColumn<QString>("breach"); // a part of the one breach; empty: none

    const auto row = [](const char *name, const QString &path, const QString &line,
                        const QString &breach) {
        QTest::newRow(name) << path << spdx + line + '\n' << breach;
    };
    row("own module", "engine/store/a.cpp", "#include \"engine/store/a.h\"", "");
    row("module below", "engine/store/a.cpp", "#include \"engine/model/message/message.h\"", "");
    row("module above", "engine/model/a.h", "#include \"engine/store/a.h\"",
        "engine/model/a.h:2: engine/store/a.h:");
    row("module beside", "engine/script/a.h", "#include \"engine/datatype/data_type.h\"",
        "may not include it");
    row("module below that is not listed", "engine/oie_server/a.cpp",
        "#include \"engine/runtime/a.h\"", "engine/oie_server/ may not include it");
    row("module inside one's own folder", "engine/base/a.cpp", "#include \"engine/base/jvm/a.h\"",
        "may not include it");
    row("module inside a listed one", "engine/api/a.h", "#include \"engine/model/settings/a.h\"",
        "may not include it");
    row("library of the module around", "engine/base/jvm/a.cpp", "#include <spdlog/spdlog.h>",
        "only engine/base/");
    row("base knows nobody", "engine/base/a.h", "#include \"engine/model/message/message.h\"",
        "may not include it");
    row("spaces in the directive", "engine/base/a.h",
        " #  include  \"engine/model/message/message.h\"", "may not include it");
    row("not from the top", "engine/store/a.cpp", "#include \"a.h\"", "by its path from the top");
    row("out of the tree", "engine/store/a.cpp", "#include \"../store/a.h\"", "may not include it");
    row("own moc file", "engine/services/a.cpp", "#include \"a.moc\"", "");
    const auto scriptRow = [&row](const char *name, const QString &from, const QString &header,
                                  const QString &breach) {
        row(name, "engine/script/" + from, "#include \"engine/script/" + header + '"', breach);
    };
    scriptRow("script layer below", "host/a.cpp", "e4x/lexer.h", "");
    scriptRow("script layer above", "realm/a.cpp", "host/access.h", "higher layer");
    scriptRow("script helper", "e4x/a.cpp", "native_guard.h", "");
    scriptRow("script pool from a folder", "trace/a.cpp", "quickjs_pool.h", "higher layer");
    scriptRow("script interface and a folder", "script_pool.h", "e4x/lexer.h", "higher layer");
    scriptRow("new script folder", "new/a.cpp", "tether.h", "missing from scriptLayers");
    row("sql in the store", "engine/store/a.cpp", "#include <QSqlQuery>", "");
    row("sql in the channel", "engine/channel/a.cpp", "#include <QSqlQuery>", "may not use QtSql");
    row("sql by module name", "ui/shell/a.cpp", "#include <QtSql/QSqlQuery>", "may not use QtSql");
    row("sql in the facade", "engine/services/engine.cpp", "#include <QSqlDatabase>",
        "may not use QtSql");
    row("sql in the database connector", "engine/connectors/database/a.cpp", "#include <QSqlQuery>",
        "");
    row("sql for scripts", "engine/script/database/a.cpp", "#include <QSqlQuery>", "");
    row("sql in scripts", "engine/script/a.cpp", "#include <QSqlQuery>", "may not use QtSql");
    row("sql in another connector", "engine/connectors/tcp/a.cpp", "#include <QSqlQuery>",
        "may not use QtSql");
    row("sqlite outside the store", "engine/script/a.cpp", "#include <sqlite3.h>",
        "only engine/db/");
    row("quickjs outside script", "engine/datatype/a.cpp", "#include <quickjs.h>",
        "only engine/script/");
    row("spdlog outside base", "engine/channel/a.cpp", "#include <spdlog/spdlog.h>",
        "only engine/base/");
    row("gui in the engine", "engine/model/a.h", "#include <QColor>", "may not use QtGui");
    row("widgets in the engine", "engine/services/engine.h", "#include <QtWidgets>",
        "may not use QtWidgets");
    row("widgets in the window", "ui/shell/a.h", "#include <QWidget>", "");
    row("network in the store", "engine/store/a.cpp", "#include <QTcpSocket>",
        "may not use QtNetwork");
    row("mutex of Qt", "engine/store/a.cpp", "#include <QMutex>", "std primitives only");
    row("XML parser in the UI", "ui/editor/steps/a.cpp", "#include <QXmlStreamReader>",
        "through engine/authoring");
    row("std header", "engine/store/a.cpp", "#include <mutex>", "");
    row("connector and pipeline", "engine/connectors/tcp/a.cpp",
        "#include \"engine/channel/spi/connector.h\"", "");
    row("connector and channel internals", "engine/connectors/tcp/a.cpp",
        "#include \"engine/channel/channel.h\"", "may not include it");
    row("spi and channel internals", "engine/channel/spi/a.h",
        "#include \"engine/channel/channel.h\"", "may not include it");
    row("curl outside net", "engine/script/a.cpp", "#include <curl/curl.h>", "only engine/net/");
    row("curl wrapper outside net", "engine/script/a.cpp", "#include \"engine/net/curl_session.h\"",
        "only engine/net/");
    row("connector and itself", "engine/connectors/tcp/a.cpp",
        "#include \"engine/connectors/tcp/mllp.h\"", "");
    row("connector and another", "engine/connectors/tcp/a.cpp",
        "#include \"engine/connectors/file/b.h\"", "includes no other connector");
    row("registry and connectors", "engine/connectors/builtin_connectors.cpp",
        "#include \"engine/connectors/tcp/a.h\"", "");
    row("channel and connectors", "engine/channel/a.cpp",
        "#include \"engine/connectors/builtin_connectors.h\"",
        "engine/channel/ may not include it");
    row("channel names a connector", "engine/channel/a.cpp", "if (name == u\"Channel Writer\"_s)",
        "knows no connector by name");
    row("channel's comment may", "engine/channel/a.cpp", "// as \"Channel Writer\" does", "");
    row("UI and interface", "ui/shell/a.cpp", "#include \"engine/api/channel_service.h\"", "");
    row("UI and engine", "ui/shell/a.cpp", "#include \"engine/services/engine.h\"",
        "may not include it");
    row("UI and local log", "ui/shell/a.cpp", "Log::after(0);", "must use MonitorService");
    row("app and engine", "app/a.cpp", "#include \"engine/services/engine.h\"", "");
    row("interface and store", "engine/api/a.h", "#include \"engine/store/message_store.h\"",
        "may not include it");
    row("UI and model", "ui/shell/a.cpp", "#include \"engine/model/message/message.h\"", "");
    row("UI and store", "ui/shell/a.cpp", "#include \"engine/store/message_store.h\"",
        "ui/shell/ may not include it");
    row("UI and pipeline", "ui/shell/a.cpp", "#include \"engine/channel/channel.h\"",
        "ui/shell/ may not include it");
    row("engine and window", "engine/services/engine.cpp", "#include \"ui/shell/main_window.h\"",
        "may not include it");
    row("UI and app", "ui/shell/a.cpp", "#include \"app/desktop/application.h\"",
        "ui/shell/ may not include it");
    row("app and window", "app/desktop/main.cpp", "#include \"ui/shell/main_window.h\"", "");
    row("app and store", "app/desktop/main.cpp", "#include \"engine/store/message_store.h\"",
        "app/ may not include it");
    row("page and core", "ui/monitor/dashboard/a.cpp", "#include \"ui/common/core/page.h\"", "");
    row("page and shell", "ui/monitor/dashboard/a.cpp", "#include \"ui/shell/pages.h\"",
        "may not include it");
    row("core and page", "ui/common/core/a.cpp", "#include \"ui/editor/steps/a.h\"",
        "may not include it");
    row("viewer and browser", "ui/common/viewer/a.cpp", "#include \"ui/messages/a.h\"",
        "may not include it");
    row("loose engine file", "engine/a.cpp", "", "belongs to no module");
    row("unlisted UI module", "ui/new/a.cpp", "", "belongs to no module");
    row("commented out", "ui/shell/a.cpp", "/*\n#include \"engine/store/a.h\"\n*/", "");
    QTest::newRow("no licence line") << "ui/shell/a.cpp" << "#include <QWidget>\n"
                                     << "not the SPDX line";
    QTest::newRow("no licence line in a test") << "tests/tst_a.cpp" << "\n" << "not the SPDX line";
    QTest::newRow("tests may all")
        << "tests/tst_a.cpp" << spdx + "#include \"engine/store/a.h\"\n#include <QSqlQuery>\n"
        << "";
}

void IncludesTest::checkerReportsViolations()
{
    QFETCH(QString, path);
    QFETCH(QString, text);
    QFETCH(QString, breach);
    const QStringList found = breaches({{path, text}}, installedQtModule);
    QCOMPARE(found.size(), breach.isEmpty() ? 0 : 1);
    QVERIFY2(breach.isEmpty() || found.first().contains(breach), qPrintable(found.join('\n')));
}

void IncludesTest::commentsAreBlankedOut_data()
{
    QTest::addColumn<QString>("text");
    QTest::addColumn<QString>("code");
    QTest::newRow("line") << "a; // b\nc;" << "a; \nc;";
    QTest::newRow("block keeps lines") << "a /* 1\n2 */ b" << "a \n b";
    QTest::newRow("mark in a string") << "f(\"http://x\"); // y" << "f(\"http://x\"); ";
    QTest::newRow("escaped quote") << "f(\"\\\"//\"); // y" << "f(\"\\\"//\"); ";
    QTest::newRow("raw string") << "R\"(\" // not)\"; // y" << "R\"(\" // not)\"; ";
    QTest::newRow("character") << "'\"'; // y" << "'\"'; ";
}

void IncludesTest::commentsAreBlankedOut()
{
    QFETCH(QString, text);
    QTEST(withoutComments(text), "code");
}

MILLRACE_TEST(IncludesTest)

} // namespace tst_includes

#include "tst_includes.moc"
