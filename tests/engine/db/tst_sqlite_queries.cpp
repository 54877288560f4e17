// SPDX-License-Identifier: GPL-3.0-or-later
// Tests the queries of a SQLite connection, whose compiled statements are kept.
#include "engine/base/literals.h"
#include "engine/db/sqlite_connection.h"
#include "tests/support/need.h"
#include "tests/support/test_main.h"

#include <QSqlRecord>
#include <QTemporaryDir>

namespace tst_sqlite_queries {

using namespace millrace;
using namespace millrace::test;

class TestSqliteQueries : public QObject
{
    Q_OBJECT

    [[nodiscard]] std::unique_ptr<SqlConnection> open(const QString &name) const
    {
        return need(SqliteConnection::open(m_folder.filePath(name), DatabaseAccess::ReadWrite));
    }

    QTemporaryDir m_folder;

private Q_SLOTS:
    void convertsValuesLikeQtsDriver()
    {
        const auto connection = open(u"values.db"_s);
        const auto close = qScopeGuard([] { QSqlDatabase::removeDatabase(u"reference"_s); });
        QSqlDatabase reference = QSqlDatabase::addDatabase(u"QSQLITE"_s, u"reference"_s);
        QVERIFY(reference.open());

        const QString sql = u"SELECT v, typeof(v), hex(v) FROM (SELECT ? AS v)"_s;
        const QVariantList values{QVariant(),
                                  QString(),
                                  u""_s,
                                  u"Müller 😀"_s,
                                  u"a\0b"_s,
                                  u"\ufeffmark"_s,
                                  QByteArray(),
                                  QByteArray(""),
                                  QByteArray("\0\xff", 2),
                                  true,
                                  -7,
                                  7U,
                                  qint64(1) << 60,
                                  quint64(7),
                                  2.5,
                                  QChar(u'E')};
        for (const QVariant &value : values) {
            QSqlQuery wanted(reference);
            QVERIFY(wanted.prepare(sql));
            wanted.addBindValue(value);
            QVERIFY(wanted.exec() && wanted.next());

            QSqlQuery row = need(connection->query(sql, {value}));
            QVERIFY(row.next());
            for (int column = 0; column < 3; ++column) {
                QCOMPARE(row.value(column), wanted.value(column));
                QCOMPARE(row.value(column).metaType(), wanted.value(column).metaType());
                QCOMPARE(row.isNull(column), wanted.isNull(column));
            }
            QVERIFY(!row.next());
        }
    }

    void rowsOutlastTheNextRunOfTheirStatement()
    {
        const auto connection = open(u"nested.db"_s);
        const QString sql = u"SELECT ? UNION ALL SELECT 0"_s;
        QSqlQuery first = need(connection->query(sql, {1}));
        QSqlQuery second = need(connection->query(sql, {2}));
        QVERIFY(first.next() && second.last());
        QCOMPARE(first.value(0).toInt(), 1);
        QCOMPARE(second.at(), 1);
        QVERIFY(second.seek(0));
        QCOMPARE(second.value(0).toInt(), 2);
        QVERIFY(!connection->query(sql));
    }

    void seesWhatAnotherConnectionHasChanged()
    {
        const auto writer = open(u"changes.db"_s);
        const auto reader = open(u"changes.db"_s);
        need(writer->execute("CREATE TABLE numbers (n INT); INSERT INTO numbers VALUES (1)"));
        const QString sql = u"SELECT * FROM numbers"_s;
        const QSqlQuery unread = need(reader->query(sql));

        need(writer->execute("ALTER TABLE numbers ADD COLUMN m INT"));
        QCOMPARE(need(writer->query(u"UPDATE numbers SET m = ?"_s, {5})).numRowsAffected(), 1);
        QSqlQuery row = need(reader->query(sql));
        QVERIFY(row.next());
        QCOMPARE(row.record().fieldName(1), u"m"_s);
        QCOMPARE(row.value(1).toInt(), 5);

        need(writer->execute("DROP TABLE numbers"));
        QCOMPARE(reader->query(sql).error().code, ErrorCode::Io);
    }
};

MILLRACE_TEST(TestSqliteQueries)

} // namespace tst_sqlite_queries

#include "tst_sqlite_queries.moc"
