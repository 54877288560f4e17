// SPDX-License-Identifier: GPL-3.0-or-later
// Tests opening the database file, including while in use and after kill -9, and storing channels
// and settings.

#include "engine/base/literals.h"
#include "engine/db/sql_connection.h"
#include "engine/store/schema/schema.h"
#include "engine/store/workspace_database.h"
#include "tests/engine/store/store_samples.h"
#include "tests/support/test_main.h"
#include "tests/support/unprivileged_user.h"

#include <QProcess>
#include <QTemporaryDir>

#include <cstdio>
#include <set>
#include <thread>

namespace tst_workspace {

using namespace millrace;

class TestWorkspace : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init() { m_folder = std::make_unique<QTemporaryDir>(); }
    void cleanup() { m_folder.reset(); }

    void channelsAndSettingsStay();
    void serverIdStays();
    void badFileIsRefused_data();
    void badFileIsRefused();
    void newerVersionIsRefused();
    void folderThatCannotBeWrittenIsRefused();
    void lockedDatabaseIsRefused();
    void readOnlyBesideAWriter();
    void readOnlyWithoutAWriter();
    void readOnlyInAFolderThatCannotBeWritten();
    void killedProcessLosesNothing();
    void folderRemembersItsDatabase();
    void aNewWorkspaceVerifiesAnotherHost();

private:
    QString path() const { return m_folder->filePath(u"millrace.db"_s); }
    Result<std::unique_ptr<SqlMessageStore>> open(
        DatabaseAccess access = DatabaseAccess::ReadWrite) const
    {
        return SqlMessageStore::open({path(), access});
    }
    void makeDatabaseWithOneMessage() const;

    std::unique_ptr<QTemporaryDir> m_folder;
};

// QProcess forks in a way that makes ThreadSanitizer take this process for a forked one, which may
// start no threads.
extern "C" const char *__tsan_default_options()
{
    return "die_after_fork=0";
}

namespace {

// The process that gets killed: prints each id whose durable commit returned.
int commitUntilKilled(const QString &path)
{
    auto opened = SqlMessageStore::open({path, DatabaseAccess::ReadWrite});
    if (!opened || !(*opened)->openChannel(channelA, {}))
        return 1;
    SqlMessageStore &store = **opened;
    std::vector<std::jthread> threads;
    for (int i = 0; i < 4; ++i) {
        threads.emplace_back([&store] {
            for (;;) {
                const MessageId id = *store.nextMessageId(channelA);
                if (!store.commit(received(id, QByteArray::number(id).repeated(300)),
                                  Durability::Durable))
                    std::exit(1);
                std::printf("%lld\n",
                            static_cast<long long>(id)); // one call a line: stdio keeps lines whole
                std::fflush(stdout);
            }
        });
    }
    return 0;
}

} // namespace

void TestWorkspace::makeDatabaseWithOneMessage() const
{
    auto store = open();
    QVERIFY_OK(store);
    QVERIFY_OK((*store)->openChannel(channelA, {}));
    QVERIFY_OK((*store)->commit(received(1), Durability::Durable));
}

void TestWorkspace::channelsAndSettingsStay()
{
    for (int round = 0; round < 2; ++round) {
        auto opened = open();
        QVERIFY_OK(opened);
        SqlMessageStore &store = **opened;
        if (round == 0) {
            QVERIFY(store.configuration().channels()->empty());
            QVERIFY_OK(store.configuration().saveChannel(
                {channelA, u"zebra"_s, 1, "<channel>1</channel>"}));
            QVERIFY_OK(
                store.configuration().saveChannel({channelB, u"ape"_s, 1, "<channel>b</channel>"}));
            QVERIFY_OK(store.configuration().saveChannel(
                {channelA, u"zebra"_s, 2, "<channel>2</channel>"}));
            QVERIFY_OK(store.configuration().saveChannel({u"c"_s, u"gone"_s, 1, "<channel/>"}));
            QVERIFY_OK(store.configuration().removeStoredChannel(u"c"_s));
            QVERIFY(!store.configuration().setting(u"ui"_s, u"theme"_s)->has_value());
            QVERIFY_OK(store.configuration().saveSetting(u"ui"_s, u"theme"_s, u"light"_s));
            QVERIFY_OK(store.configuration().saveSetting(u"ui"_s, u"theme"_s, u"dark"_s));
        }
        const Result<std::vector<StoredChannel>> channels = store.configuration().channels();
        QVERIFY_OK(channels);
        QCOMPARE(channels->size(), 2u);
        QCOMPARE((*channels)[0].name, u"ape"_s);
        QCOMPARE((*channels)[1].id, channelA);
        QCOMPARE((*channels)[1].revision, 2);
        QCOMPARE((*channels)[1].xml, QByteArray("<channel>2</channel>"));
        QCOMPARE(**store.configuration().setting(u"ui"_s, u"theme"_s), u"dark"_s);
    }
}

void TestWorkspace::serverIdStays()
{
    QString first;
    for (int round = 0; round < 2; ++round) {
        auto store = open();
        QVERIFY_OK(store);
        const QString id =
            (*store)->configuration().setting(u"core"_s, u"server.id"_s)->value_or(QString());
        QCOMPARE(id.size(), 36);
        if (round == 0)
            first = id;
        QCOMPARE(id, first);
    }
}

void TestWorkspace::badFileIsRefused_data()
{
    QTest::addColumn<DatabaseAccess>("access");
    QTest::addColumn<QByteArray>("content");
    QTest::addColumn<ErrorCode>("expected");
    const QByteArray noise = QByteArray("this is no database at all. ").repeated(100);
    QTest::newRow("no database, written")
        << DatabaseAccess::ReadWrite << noise << ErrorCode::Corrupt;
    QTest::newRow("no database, read") << DatabaseAccess::ReadOnly << noise << ErrorCode::Corrupt;
    QTest::newRow("missing, read")
        << DatabaseAccess::ReadOnly << QByteArray() << ErrorCode::NotFound;
}

void TestWorkspace::badFileIsRefused()
{
    QFETCH(DatabaseAccess, access);
    QFETCH(QByteArray, content);
    QFETCH(ErrorCode, expected);
    if (!content.isNull()) {
        QFile file(path());
        QVERIFY(file.open(QIODevice::WriteOnly));
        QCOMPARE(file.write(content), content.size());
    }
    const auto store = open(access);
    QVERIFY(!store);
    QCOMPARE(store.error().code, expected);
    QVERIFY2(store.error().message.contains(path()), qPrintable(store.error().message));
}

void TestWorkspace::newerVersionIsRefused()
{
    makeDatabaseWithOneMessage();
    {
        auto connection = SqlConnection::open(path(), DatabaseAccess::ReadWrite);
        QVERIFY_OK(connection);
        QVERIFY_OK((*connection)
                       ->execute("UPDATE schema_version SET version = "
                                 + QByteArray::number(Schema::currentVersion + 1)));
    }
    for (const DatabaseAccess access : {DatabaseAccess::ReadWrite, DatabaseAccess::ReadOnly}) {
        const auto store = open(access);
        QVERIFY(!store);
        QCOMPARE(store.error().code, ErrorCode::Newer);
        QVERIFY(store.error().message.contains(path()));
    }
    {
        auto connection = SqlConnection::open(path(), DatabaseAccess::ReadWrite);
        QVERIFY_OK(connection);
        QVERIFY_OK((*connection)->execute("DROP TABLE schema_version")); // somebody else's database
    }
    QCOMPARE(open().error().code, ErrorCode::Corrupt);
}

void TestWorkspace::folderThatCannotBeWrittenIsRefused()
{
    const auto missing = SqlMessageStore::open(
        {m_folder->filePath(u"no/such/folder/millrace.db"_s), DatabaseAccess::ReadWrite});
    QVERIFY(!missing);
    QCOMPARE(missing.error().code, ErrorCode::Io);
    QVERIFY(missing.error().message.contains(u"no/such/folder"_s));
    const UnprivilegedUser user(m_folder->path());
    makeDatabaseWithOneMessage();
    QFile::setPermissions(path(), QFile::ReadOwner);
    const auto readOnlyFile = open();
    QVERIFY(!readOnlyFile);
    QCOMPARE(readOnlyFile.error().code, ErrorCode::Io);
    QVERIFY(readOnlyFile.error().message.contains(path()));
}

void TestWorkspace::lockedDatabaseIsRefused()
{
    makeDatabaseWithOneMessage();
    auto connection = SqlConnection::open(path(), DatabaseAccess::ReadWrite);
    QVERIFY_OK(connection);
    QVERIFY_OK((*connection)
                   ->execute("PRAGMA locking_mode = EXCLUSIVE; BEGIN EXCLUSIVE; DELETE FROM "
                             "configuration WHERE name = 'x'; COMMIT"));
    const auto store = open();
    QVERIFY(!store);
    QCOMPARE(store.error().code, ErrorCode::Busy);
    QVERIFY(store.error().message.contains(path()));
}

void TestWorkspace::readOnlyBesideAWriter()
{
    auto writer = open();
    QVERIFY_OK(writer);
    QVERIFY_OK((*writer)->openChannel(channelA, {}));
    auto beside = open(DatabaseAccess::ReadOnly);
    QVERIFY_OK(beside);
    const auto reader = (*beside)->openReader();
    for (MessageId id = 1; id <= 3; ++id) {
        QVERIFY_OK((*writer)->commit(received(id), Durability::Relaxed));
        QCOMPARE(*reader->count(channelA), id);
        QVERIFY_OK(reader->load(channelA, id));
        QCOMPARE((*beside)->statistics(channelA).channel.current.received, id);
    }
    QCOMPARE((*beside)->commit(received(4), Durability::Durable).error().code, ErrorCode::Io);
    QCOMPARE((*beside)->openChannel(channelB, {}).error().code, ErrorCode::Io);
    QCOMPARE((*beside)->removeChannel(channelA).error().code, ErrorCode::Io);
    QCOMPARE((*beside)->clearStatistics({.channelId = channelA}).error().code, ErrorCode::Io);
    QCOMPARE((*beside)->configuration().saveSetting(u"a"_s, u"b"_s, u"c"_s).error().code,
             ErrorCode::Io);
}

void TestWorkspace::readOnlyWithoutAWriter()
{
    makeDatabaseWithOneMessage();
    auto store = open(DatabaseAccess::ReadOnly);
    QVERIFY_OK(store);
    QVERIFY_OK((*store)->openReader()->load(channelA, 1));
    QCOMPARE((*store)->statistics(channelA).channel.lifetime.received, 1);
    auto writer = open(); // It does not block a later open.
    QVERIFY_OK(writer);
    QVERIFY_OK((*writer)->openChannel(channelA, {}));
    QVERIFY_OK((*writer)->commit(received(2), Durability::Durable));
    QCOMPARE(*(*store)->openReader()->count(channelA), 2);
}

void TestWorkspace::readOnlyInAFolderThatCannotBeWritten()
{
    const UnprivilegedUser user(m_folder->path());
    makeDatabaseWithOneMessage();
    QFile::setPermissions(m_folder->path(), QFile::ReadOwner | QFile::ExeOwner);
    QVERIFY(!QFileInfo(m_folder->path()).isWritable());
    {
        auto store = open(DatabaseAccess::ReadOnly);
        QVERIFY_OK(store);
        QVERIFY_OK((*store)->openReader()->load(channelA, 1));
    }
    QFile::setPermissions(m_folder->path(), QFile::ReadOwner | QFile::WriteOwner | QFile::ExeOwner);
}

void TestWorkspace::killedProcessLosesNothing()
{
    std::set<MessageId> acknowledged;
    for (int round = 0; round < 3; ++round) {
        QProcess child;
        child.start(QCoreApplication::applicationFilePath(),
                    {u"tst_workspace"_s, u"--commit-until-killed"_s, path()});
        QVERIFY(child.waitForStarted());
        QByteArray output;
        while (output.count('\n') < 100 * (round + 1)) {
            QVERIFY2(child.waitForReadyRead(), child.readAllStandardError().constData());
            output += child.readAllStandardOutput();
        }
        child.kill();
        QVERIFY(child.waitForFinished());
        output += child.readAllStandardOutput();
        output.truncate(output.lastIndexOf('\n')); // the last line may be cut short
        for (const QByteArray &line : output.split('\n'))
            QVERIFY(acknowledged.insert(line.toLongLong()).second); // no id is given twice

        // Read-only first, over the log that the dead process left.
        for (const DatabaseAccess access : {DatabaseAccess::ReadOnly, DatabaseAccess::ReadWrite}) {
            auto store = open(access);
            QVERIFY_OK(store);
            const auto reader = (*store)->openReader();
            for (const MessageId id : acknowledged) {
                const Result<Message> message = reader->load(channelA, id);
                QVERIFY_OK(message);
                QCOMPARE(message->connectorMessages[0].raw->data,
                         QByteArray::number(id).repeated(300));
            }
            QCOMPARE((*store)->statistics(channelA).channel.lifetime.received,
                     *reader->count(channelA));
        }
    }
}

void TestWorkspace::aNewWorkspaceVerifiesAnotherHost()
{
    const QTemporaryDir folder;
    const auto added = [&folder](const QString &rest) {
        const QString address = u"postgresql://"_s + rest;
        return workspaceDatabase(folder.path(), address)->mid(address.size());
    };
    for (const char *rest : {"u@db.example/n", "u:a?b@db.example/n", "127.0.0.1.example/n",
                             "localhost,db.example/n", "[2001:db8::1]:5/n"})
        QCOMPARE(added(QLatin1String(rest)), u"?sslmode=verify-full"_s);
    for (const char *rest : {"db.example/n?sslrootcert=/a", "localhost/n?hostaddr=192.0.2.1"})
        QCOMPARE(added(QLatin1String(rest)), u"&sslmode=verify-full"_s);
    for (const char *rest : {"db.example/n?sslmode=disable", "db.example/n?ssl=true", "localhost/n",
                             "127.0.0.2:5/n", "[::1]/n", "/n?host=/run/postgresql"})
        QCOMPARE(added(QLatin1String(rest)), QString());

    // The same option keeps working, and does not lose the protection.
    const QString address = u"postgresql://db.example/n"_s;
    const QString verified = address + u"?sslmode=verify-full"_s;
    QVERIFY_OK(saveWorkspaceDatabase(folder.path(), *workspaceDatabase(folder.path(), address)));
    QCOMPARE(*workspaceDatabase(folder.path(), address), verified);
    QCOMPARE(*workspaceDatabase(folder.path(), {}), verified);

    const QTemporaryDir existing;
    QVERIFY_OK(saveWorkspaceDatabase(existing.path(), address));
    QCOMPARE(*workspaceDatabase(existing.path(), address), address);
    QCOMPARE(*workspaceDatabase(existing.path(), {}), address);
}

void TestWorkspace::folderRemembersItsDatabase()
{
    const QString folder = m_folder->path();
    const QString address = u"postgresql://user@localhost/name"_s;
    const QString withPassword = u"postgresql://user:secret@localhost/name"_s;
    QCOMPARE(*workspaceDatabase(folder, {}), path()); // SQLite is the default.
    QCOMPARE(workspaceDatabase(folder, u"mysql://x/y"_s).error().code, ErrorCode::Invalid);
    QCOMPARE(*workspaceDatabase(folder, withPassword), withPassword);
    QVERIFY_OK(saveWorkspaceDatabase(folder, withPassword));
    QCOMPARE(*workspaceDatabase(folder, {}), address); // without the password
    QCOMPARE(*workspaceDatabase(folder, withPassword), withPassword);
    const Result<QString> other = workspaceDatabase(folder,
                                                    u"postgresql://user@db.example/other"_s);
    QVERIFY(!other);
    QVERIFY(other.error().message.contains(address));

    QVERIFY(QFile::remove(m_folder->filePath(u"database"_s)));
    QVERIFY_OK(saveWorkspaceDatabase(folder, path()));
    QCOMPARE(workspaceDatabase(folder, {}).error().code, ErrorCode::Corrupt); // It is missing.
    makeDatabaseWithOneMessage();
    QCOMPARE(*workspaceDatabase(folder, {}), path());
    QCOMPARE(workspaceDatabase(folder, address).error().code,
             ErrorCode::Invalid); // its messages would be out of sight
}

int runTest(int argc, char *argv[])
{
    QCoreApplication app(argc, argv);
    if (argc == 3 && qstrcmp(argv[1], "--commit-until-killed") == 0)
        return commitUntilKilled(QString::fromLocal8Bit(argv[2]));
    TestWorkspace test;
    return QTest::qExec(&test, argc, argv);
}

MILLRACE_TEST_MAIN(runTest)

} // namespace tst_workspace

#include "tst_workspace.moc"
