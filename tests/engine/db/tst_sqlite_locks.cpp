// SPDX-License-Identifier: GPL-3.0-or-later
// Tests the locks by which other processes see that a SQLite database is in use.
#include "engine/base/literals.h"
#include "engine/db/sqlite_connection.h"
#include "tests/support/test_main.h"

#include <QFile>
#include <QProcess>
#include <QTemporaryDir>

#include <fcntl.h>

namespace tst_sqlite_locks {

using namespace millrace;

class TestSqliteLocks : public QObject
{
    Q_OBJECT

    // SQLite asks this when it opens a database, and truncates the file if the answer is no.
    // Reading the file in this way is also what a file dialog does to detect its type.
    static bool isInUse(const QString &sharedMemoryPath)
    {
        QFile file(sharedMemoryPath);
        struct flock lock = {};
        lock.l_type = F_WRLCK;
        lock.l_start = 128;
        lock.l_len = 1;
        return file.open(QIODevice::ReadOnly) && ::fcntl(file.handle(), F_OFD_GETLK, &lock) == 0
            && lock.l_type != F_UNLCK;
    }

private Q_SLOTS:
    void sharedMemoryStaysLockedAfterThisProcessHasReadIt()
    {
        const QTemporaryDir folder;
        const QString path = folder.filePath(u"test.db"_s);
        const auto connection = SqliteConnection::open(path, DatabaseAccess::ReadWrite);
        QVERIFY(connection && (*connection)->execute("CREATE TABLE numbers (n INT)"));

        QVERIFY(isInUse(path + u"-shm"_s));
        QVERIFY(isInUse(path + u"-shm"_s));
    }

    void anotherProgramLeavesTheLogUntilTheLastConnectionCloses()
    {
        const QTemporaryDir folder;
        const QString path = folder.filePath(u"test.db"_s);
        auto first = SqliteConnection::open(path, DatabaseAccess::ReadWrite);
        QVERIFY(first && (*first)->execute("CREATE TABLE numbers (n INT)"));
        auto second = SqliteConnection::open(path, DatabaseAccess::ReadWrite);
        QVERIFY(second);
        first->reset();

        QVERIFY(QFile(path).open(QIODevice::ReadOnly));
        const QString script =
            u"import sqlite3, sys; database = sqlite3.connect(sys.argv[1]); "
            "database.execute('SELECT * FROM numbers').fetchall(); database.close()"_s;
        QCOMPARE(QProcess::execute(u"python3"_s, {u"-c"_s, script, path}), 0);
        QVERIFY(QFile::exists(path + u"-wal"_s));

        second->reset();
        QVERIFY(!QFile::exists(path + u"-wal"_s));
    }
};

MILLRACE_TEST(TestSqliteLocks)

} // namespace tst_sqlite_locks

#include "tst_sqlite_locks.moc"
