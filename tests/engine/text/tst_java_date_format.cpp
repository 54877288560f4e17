// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/base/literals.h"
#include "engine/text/java/java_date_format.h"
#include "engine/text/java/java_time_zone.h"
#include "tests/support/test_main.h"

#include <QDateTime>
#include <QFile>
#include <QProcess>
#include <QTest>

namespace tst_java_date_format {

using namespace millrace;

class TestJavaDateFormat : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void formats_data();
    void formats();
    void localTime();
    void missingZoneData();
    void refuses_data();
    void refuses();
};

void TestJavaDateFormat::formats_data()
{
    QTest::addColumn<QString>("pattern");
    QTest::addColumn<qint64>("time");
    QTest::addColumn<QString>("expected");

    const qint64 afternoon = 1704206045067; // 2024-01-02T14:34:05.067Z, a Tuesday
    const qint64 midnight = 1735603200000; // 2024-12-31T00:00:00Z, a Tuesday
    const auto row = [](const char *pattern, qint64 time, const char *expected) {
        QTest::addRow("%s at %lld", pattern, time)
            << QString::fromLatin1(pattern) << time << QString::fromLatin1(expected);
    };
    row("yyyyMMddHHmmss.SSS", afternoon, "20240102143405.067");
    row("yyyyMMddHHmmss", afternoon, "20240102143405");
    row("yy-M-d", afternoon, "24-1-2");
    row("yyyyy", afternoon, "02024");
    row("y", afternoon, "2024");
    row("MMM MMMM", afternoon, "Jan January");
    row("E EEE EEEE u", afternoon, "Tue Tue Tuesday 2");
    row("h:mm a", afternoon, "2:34 PM");
    row("h K k H", midnight, "12 0 24 0");
    row("hh a", midnight, "12 AM");
    row("S SS SSSS", afternoon, "67 67 0067");
    row("D DDD", midnight, "366 366");
    row("w W F", afternoon, "1 1 1");
    row("YYYY yyyy w", midnight, "2025 2024 1"); // its week ends in 2025
    row("W F", midnight, "5 5");
    row("G", afternoon, "AD");
    row("yyyy-MM-dd'T'HH:mm:ssX", afternoon, "2024-01-02T14:34:05Z");
    row("Z XX XXX", afternoon, "+0000 Z Z");
    row("z zzzz", afternoon, "UTC Coordinated Universal Time");
    row("'it''s' d", afternoon, "it's 2");
    row("''", afternoon, "'");
    row("", afternoon, "");
    row("yyyy-MM-dd HH:mm", -1, "1969-12-31 23:59");
    row("G y", -62135769600001, "BC 1"); // Java is on the Julian calendar there
    row("yyyy-MM-dd", -12219292800000, "1582-10-15");
    row("yyyy-MM-dd", -12219292800001, "1582-10-04");
}

void TestJavaDateFormat::formats()
{
    QFETCH(const QString, pattern);
    QFETCH(const qint64, time);
    QFETCH(const QString, expected);
    const Result<QString> text = formatJavaDate(pattern, time, DateZone::Utc);
    QVERIFY2(text.ok(), text.ok() ? "" : qPrintable(text.error().message));
    QCOMPARE(*text, expected);
}

void TestJavaDateFormat::localTime()
{
    qputenv("TZ", "Europe/Berlin");
    tzset();
    const qint64 summer = 1719835200000; // 2024-07-01T12:00:00Z
    QCOMPARE(*formatJavaDate(u"HH:mm Z XXX X z"_s, summer), u"14:00 +0200 +02:00 +02 CEST"_s);
    QCOMPARE(defaultTimeZoneId(), "Europe/Berlin");
    qputenv("TZ", "UTC");
    tzset();
    QCOMPARE(defaultTimeZoneId(), "UTC");
    QCOMPARE(*formatJavaDate(u"HH:mm z"_s, summer), u"12:00 UTC"_s);
}

// The test runs itself again in a mount namespace in which the zone database is empty.
void TestJavaDateFormat::missingZoneData()
{
    const bool hasData = QFile::exists(u"/usr/share/zoneinfo/Europe/Berlin"_s);
    for (const QByteArray id : {"America/Chicago", "US/Eastern", "PST", "CET", "Japan"}) {
        qputenv("TZ", id);
        for (const auto &zone : {installedTimeZone(id), installedDefaultTimeZone()}) {
            QVERIFY2(zone.ok() == hasData, id);
            QVERIFY(hasData ? zone->standardTimeOffset(QDateTime::currentDateTimeUtc()) != 0
                            : zone.error().message.endsWith(u"the package tzdata."));
        }
    }
    qputenv("TZ", "Etc/UTC");
    QCOMPARE(*formatJavaDate(u"HH z"_s, 0), u"00 UTC"_s);
    qputenv("TZ", "UTC");
    for (const QByteArray id : {"UTC", "Etc/UTC", "GMT", "GMT+2", "EST"})
        QVERIFY2(installedTimeZone(id)->isValid(), id);
    QVERIFY(!installedTimeZone("No/Such")->isValid());
    if (!hasData)
        return;

    const QStringList hide{u"-rm"_s, u"sh"_s, u"-c"_s,
                           u"mount -t tmpfs none /usr/share/zoneinfo && exec \"$@\""_s, u"sh"_s};
    if (QProcess::execute(u"unshare"_s, hide + QStringList{u"true"_s}) != 0)
        QSKIP("unshare is missing or not permitted");
    const QStringList self{QCoreApplication::applicationFilePath(), u"tst_java_date_format"_s,
                           u"missingZoneData"_s};
    QCOMPARE(QProcess::execute(u"unshare"_s, hide + self), 0);
}

void TestJavaDateFormat::refuses_data()
{
    QTest::addColumn<QString>("pattern");
    QTest::addColumn<QString>("named");
    QTest::newRow("letter") << u"yyyy-bb"_s << u"'b'"_s;
    QTest::newRow("quote") << u"yyyy 'o"_s << u"not closed"_s;
    QTest::newRow("four X") << u"XXXX"_s << u"not 4"_s;
}

void TestJavaDateFormat::refuses()
{
    QFETCH(const QString, pattern);
    QFETCH(const QString, named);
    const Result<QString> text = formatJavaDate(pattern, 0);
    QVERIFY(!text.ok());
    QCOMPARE(text.error().code, ErrorCode::Invalid);
    QVERIFY2(text.error().message.contains(named), qPrintable(text.error().message));
}

MILLRACE_TEST(TestJavaDateFormat)

} // namespace tst_java_date_format

#include "tst_java_date_format.moc"
