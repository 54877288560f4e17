// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/text/java/java_date_format.h"
#include "tests/support/test_main.h"

namespace tst_java_date_parsing {

using namespace millrace;

// The expected values in the tables were recorded from OpenJDK 17.
class TestJavaDateParsing : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void parsesLikeJava()
    {
        const auto row = [](const char *pattern, const char *text, const char *lenient,
                            const char *strict) {
            const auto parse = [&](DateParsing parsing) {
                const auto date = parseJavaDate(QString::fromUtf8(pattern), QString::fromUtf8(text),
                                                QTimeZone::utc(), parsing);
                return date ? QByteArray::number(date->time) : "error";
            };
            QCOMPARE(parse(DateParsing::Lenient), lenient);
            QCOMPARE(parse(DateParsing::Strict), strict);
        };
        row("yyyyMMddHHmmss", "20260102030405", "1767323045000", "1767323045000");
        row("yyyyMMdd", "20260102030405", "177194131200000", "error");
        row("yyyyMMdd", "20260230", "1772409600000", "error");
        row("yyyyMMdd", "00010101", "-62135769600000", "-62135769600000");
        row("yyyy-MM-dd", "2026-00-00", "1764460800000", "error");
        row("yyyy-MM-dd", "2026-01-02 rest", "1767312000000", "1767312000000");
        row("yyyy-DDD", "2024-366", "1735603200000", "1735603200000");
        row("MM/dd/yy", "01/02/26", "1767312000000", "1767312000000");
        row("ddMMMyyyy", "02JAN2026", "1767312000000", "1767312000000");
        row("EEE, d MMMM yyyy", "Friday, 2 Jan 2026", "1767312000000", "1767312000000");
        row("MMM d", "Marble 1", "error", "error");
        row("h:mm a", "12:30 AM", "1800000", "1800000");
        row("h:mm a", "13:30 AM", "48600000", "error");
        row("h 'o''clock' a", "5 o'clock pm", "61200000", "61200000");
        row("yyyy G", "44 BC", "-63524304000000", "-63524304000000");
        row("HH:mm:ss.SSSZ", "03:04:05.678-0500", "29045678", "29045678");
        row("HH:mmXXX", "03:04+05:30", "-8760000", "-8760000");
        row("HH:mmX", "03:04Z", "11040000", "11040000");
        row("HH z", "03 EST", "28800000", "28800000");
        row("HH z", "03 GMT+1:00", "7200000", "7200000");
        row("HH z", "03 QQQ", "error", "error");
        row("YYYY-ww", "2026-02", "1767484800000", "1767484800000");
        row("yyyy", "", "error", "error");
        row("yyyy q", "2026 1", "error", "error");
        row("yyyy'", "2026", "error", "error");
    }
};

MILLRACE_TEST(TestJavaDateParsing)

} // namespace tst_java_date_parsing

#include "tst_java_date_parsing.moc"
