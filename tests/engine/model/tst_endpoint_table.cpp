// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/base/literals.h"
#include "engine/model/workspace/endpoint_table.h"
#include "tests/support/test_main.h"

#include <QFile>
#include <QTemporaryDir>

namespace tst_endpoint_table {

using namespace millrace;
using Role = Endpoint::Role;

class EndpointTableTest : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void aDatabaseIsNamedWithoutItsLogin()
    {
        const std::pair<QString, QString> cases[] = {
            {u"postgresql://db:5432/a?password=secret"_s, u"postgresql://db/a"_s},
            {u"mysql://ann:secret@db:3307/a"_s, u"mysql://db:3307/a"_s},
            {u"oracle:thin:ann/secret@//db:1521/a"_s, u"oracle:thin:@//db:1521/a"_s},
            {u"sqlserver://db;password=s@t;databaseName=a"_s, u"sqlserver://db;databaseName=a"_s},
            {u"db2://db/a:user=ann;password=secret;"_s, u"db2://db/a"_s},
            {u"sqlite:/data/a.db"_s, u"/data"_s},
        };
        for (const auto &[url, address] : cases)
            QCOMPARE(Endpoint::ofDatabase(u"jdbc:"_s + url, Role::Source).address, address);
    }

    void aSourceHasItsOwnRule()
    {
        const QString url = u"jdbc:postgresql://localhost/a"_s;
        const Endpoint source = Endpoint::ofDatabase(url, Role::Source);
        const Endpoint destination = Endpoint::ofDatabase(url, Role::Destination);
        EndpointTable table;
        QVERIFY(table.check({destination, url}).ok());
        table.setRule({destination, url});
        QCOMPARE(table.route(destination).handling, EndpointHandling::Redirected);
        QCOMPARE(table.route(source).handling, EndpointHandling::Idle);
        QVERIFY(!table.check({source, u"jdbc:postgresql://127.0.0.1:5432/a?ssl=true"_s}).ok());
        QVERIFY(table.check({source, u"jdbc:postgresql://localhost:5433/a"_s}).ok());
        QVERIFY(!table.check({Endpoint::ofFolder(u"/data/in"_s, Role::Source), u"/data/"_s}).ok());
    }

    void aSenderFollowsOnlyAListenerThatExists()
    {
        const Endpoint listener = Endpoint::ofListener({{}, 6661});
        EndpointTable table;
        table.setRule({listener, u"127.0.0.1:16661"_s});
        const auto route = [&table](const QString &host, quint16 port) {
            return table.route(Endpoint::ofHost({host, port}, Role::Destination));
        };
        QVERIFY(route(u"localhost"_s, 6661).isSimulated());
        table.setListeners({listener});
        QCOMPARE(route(u"LocalHost"_s, 6661).rule.target, u"127.0.0.1:16661"_s);
        QVERIFY(route(u"localhost"_s, 6662).isSimulated());
        QVERIFY(route(u"ehr"_s, 6661).isSimulated());
    }

    void everyPathStaysInTheFolders()
    {
        const QTemporaryDir folder;
        EndpointTable table;
        table.setRule(
            {Endpoint::ofFolder(u"sftp://lab.test/in"_s, Role::Source), folder.filePath(u"own"_s)});
        const PathMap paths = table.pathMap(folder.path());
        const std::pair<QString, QString> cases[] = {
            {u"/data/in"_s, u"data/in"_s},
            {u"/../../etc/a"_s, u"etc/a"_s},
            {u"../a"_s, u"a"_s},
            {uR"(c:\hl7\a)"_s, u"C/hl7/a"_s},
            {uR"(..\..\a)"_s, u"a"_s},
            {uR"(\\nas\a)"_s, u"nas/a"_s},
            {u"//lab.test/in/a"_s, u"own/a"_s},
        };
        for (const auto &[path, below] : cases) {
            QCOMPARE(paths.toLocal(path).value(), folder.filePath(below));
            QCOMPARE(paths.toLocal(folder.filePath(below)).value(), folder.filePath(below));
        }

        QVERIFY(QFile::link(u"/etc"_s, folder.filePath(u"link"_s)));
        QVERIFY(QFile::link(u"/no such file"_s, folder.filePath(u"dangling"_s)));
        QVERIFY(!paths.toLocal(u"/link/new"_s).ok());
        QVERIFY(!paths.toLocal(u"/dangling"_s).ok());
        QCOMPARE(paths.unconfined().toLocal(u"/opt/a.jar"_s).value(), u"/opt/a.jar"_s);
    }

    void anOrdinaryWorkspaceMapsOnlyWhatItNames()
    {
        const PathMap paths = PathMap::parse(u"/data=/data/lab"_s).value();
        QCOMPARE(paths.toLocal(u"/data/in"_s).value(), u"/data/lab/in"_s);
        for (const QString &path : {u"/data/lab/in"_s, u"/Data/in"_s, u"/database"_s, u"data/in"_s})
            QCOMPARE(paths.toLocal(path).value(), path);
    }
};

MILLRACE_TEST(EndpointTableTest)

} // namespace tst_endpoint_table

#include "tst_endpoint_table.moc"
