// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/script/java_rows.h"
#include "tests/support/test_main.h"

#include <QFile>

namespace tst_java_dates {

using namespace millrace;

// The dates of java.util, java.text, java.time and Joda-Time. The tests run in UTC.
class TestJavaDates : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    // Each line has an expression, a tab and the result.
    void matchesRecordedResults()
    {
        QFile file(QFINDTESTDATA("data/java_dates.txt"));
        QVERIFY(file.open(QIODevice::ReadOnly));
        ScriptFixture f;
        int count = 0;
        for (const QByteArray &line : file.readAll().split('\n')) {
            if (line.isEmpty() || line.startsWith('#'))
                continue;
            const QByteArrayList parts = line.split('\t');
            const QString result = f.returned(
                "try { return String(" + parts.first()
                + "); } catch (e) { return String(e.javaException || e).split(':')[0]; }");
            QVERIFY2(result.toUtf8() == parts.last(),
                     QByteArray(line + ", not " + result.toUtf8()));
            ++count;
        }
        QVERIFY(count > 0);
    }

    void namesUnsupportedCalls()
    {
        ScriptFixture f;
        QCOMPARE(f.returned("new java.text.SimpleDateFormat('MMM', java.util.Locale.CANADA);"),
                 u"<JavaException: java.lang.UnsupportedOperationException: new "
                 "java.text.SimpleDateFormat(string, Locale) is not supported: there is no data "
                 "for en_CA>"_s);
        QCOMPARE(f.returned("java.util.TimeZone.getDefault().getOffset(1, 2024, 0, 1, 2, 0);"),
                 u"<JavaException: java.lang.UnsupportedOperationException: "
                 "java.util.TimeZone.getOffset(number, number, number, number, number, number) is "
                 "not supported: no built-in overload takes these arguments>"_s);
    }
};

MILLRACE_TEST(TestJavaDates)

} // namespace tst_java_dates

#include "tst_java_dates.moc"
