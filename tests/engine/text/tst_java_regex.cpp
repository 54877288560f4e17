// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/base/budget.h"
#include "engine/base/literals.h"
#include "engine/text/java/java_regex.h"
#include "tests/support/test_main.h"

namespace tst_java_regex {

using namespace millrace;

// The expected values in the tables were recorded from OpenJDK 17.
class TestJavaRegex : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void replacesLikeJava()
    {
        const auto row = [](const char *text, const char *pattern, const char *replacement,
                            const char *expected) {
            const auto regex = JavaRegex::compile(QString::fromUtf8(pattern));
            const auto result = regex
                ? regex->replace(QString::fromUtf8(text), QString::fromUtf8(replacement),
                                 JavaRegex::Replace::All)
                : regex.error();
            QCOMPARE(result ? result->toUtf8() : "error", expected);
        };
        row("PID|1\rOBX|2", "PID.*", "-", "-\rOBX|2");
        row("a\rb", "(?m)^", "-", "-a\r-b");
        row("a1\u00e9", "\\p{Alpha}", "-", "-1\u00e9");
        row("a1_b", "[\\P{Alpha}b]", "-", "a---");
        row("a\001\r", "[\\p{Cntrl}&&[^\\r\\n]]", "", "a\r");
        row("abcx]", "[a[bc]]+", "-", "-x]");
        row("abcx", "[^a[b]]", "-", "ab--");
        row("a]^&", "[]^&]", "-", "a---");
        row("\\p{Alpha}[a", "\\Q\\p{Alpha}[\\E", "-", "-a");
        row("a\u00e9", "[\\u0080-\\u00ff]", "-", "a-");
        row("ab", "(?<x>a)(b)", "$2${x}$10\\$", "baa0$");
        row("a\r\nb", "(?m)$", "|", "a|\r\nb|");
        row("a\r\n\r\nb", "(?m)^", "|", "|a\r\n|\r\n|b");
        row("a\r\n", "$", "|", "a|\r\n|");
        row("ab", "(?x)a # see [1\nb", "-", "-");
        row("ab", "x*", "-", "-a-b-");
        row("abc", "(?<=a.{0,3})c", "X", "abX");
        row("OBX|12|ED|x\r", "(?<=OBX\\|\\d{1,3}\\|ED\\|)([^\\r]+)", "<$1>", "OBX|12|ED|<x>\r");
        row("PID|1|x", "(?<=PID.*)x", "-", "PID|1|-");
        row("\u00e9\u00c9", "(?i)\u00e9", "-", "-\u00c9");
        row("\u00e9\u00c9", "(?iu)\u00e9", "-", "--");
        row("ab,cd,", "(?:(\\w)+,)+", "$1", "b");
        row("a|&", "[|&&]", "-", "a-&");
        row("a b", "\\N{SPACE}", "-", "a-b");
        row("a", "a", "$", "error");
        row("a", "a", "\\", "error");
        row("a", "a", "$1", "error");
        row("a", "a", "${x}", "error");
        row("a", "[a", "-", "error");
        row("a", "a)(b", "-", "error");
    }

    void splitsLikeJava()
    {
        const auto row = [](const char *text, const char *pattern, const char *limit,
                            const char *expected) {
            const auto regex = JavaRegex::compile(QString::fromUtf8(pattern));
            const QStringList parts =
                regex->split(QString::fromUtf8(text), QByteArray(limit).toInt()).value();
            QCOMPARE(u"%1:%2"_s.arg(parts.size()).arg(parts.join(u'|')).toUtf8(), expected);
        };
        row(",a,,b,,", ",", "0", "4:|a||b");
        row("a,b,,", ",", "-1", "4:a|b||");
        row("a,b,c", ",", "2", "2:a|b,c");
        row(",,", ",", "0", "0:");
        row("", ",", "0", "1:");
        row("ab", "", "0", "2:a|b");
        row("ab", "", "-1", "3:a|b|");
    }

    void matchesTheWholeText()
    {
        for (const QString &pattern : {u"a|ab"_s, u"\\Qab"_s, u"(?x) a b # comment"_s}) {
            const JavaRegex regex = JavaRegex::compile(pattern).value();
            QVERIFY(regex.matches(u"ab"_s).value());
            QVERIFY(!regex.matches(u"ab\n"_s).value());
            QVERIFY(!regex.matches(u"cab"_s).value());
        }
    }

    void aBudgetEndsALongMatch()
    {
        // The first is slow over all starting positions, and the second from a single one.
        for (const QString &pattern : {u"\\s{1,2000000}[xy]"_s, u"^\\s*\\s*[xy]"_s}) {
            const JavaRegex regex = JavaRegex::compile(pattern).value();
            const Result<void> done = withinBudget(
                {.processorTime = std::chrono::milliseconds(50)}, 0, {},
                [&] { std::ignore = regex.match(QString(1'000'000, u' ')); });
            QVERIFY2(!done && done.error().code == ErrorCode::Timeout, qPrintable(pattern));
        }
    }

    void aLongTextMayBacktrackAsOftenAsAShortOne()
    {
        const QString text = QString(1'000'000, u'a') + u"bc"_s;
        const Budget budget({}, 0, {});
        const auto match = JavaRegex::compile(u"(\\w*?)bc"_s)->match(text);
        QCOMPARE(match.value().capturedEnd(1), 1'000'000);
    }

    void finishesWhatJavaFinishes()
    {
        const auto finds = [](const QString &pattern, const QString &text) {
            return JavaRegex::compile(pattern)->match(text).value().hasMatch();
        };
        QVERIFY(!finds(u"^([a-z]+ ?)+$"_s, QString(200, u'a') + u'!'));
        QVERIFY(finds(u"^([A-Za-z0-9+/]{4})*$"_s, QString(8'000'000, u'A')));
        QVERIFY(!finds(u"(.*)x"_s, QString(1'000'000, u'a')));
    }

    void keepsSurrogatePairsWhole()
    {
        // Java's match starts inside the pair. The rest of it must not stay unmasked.
        QCOMPARE(*JavaRegex::compile(u"(?!^).+"_s)
                      ->replace(u"\U0001F600secret"_s, u"*"_s, JavaRegex::Replace::All),
                 u"\U0001F600*"_s);
        const JavaRegex regex = JavaRegex::compile(u"x*"_s).value();
        QCOMPARE(regex.replace(u"\U0001F600"_s, u"-"_s, JavaRegex::Replace::All).value(),
                 u"-\U0001F600-"_s);
        QCOMPARE(regex.split(u"\U0001F600"_s, 0).value().size(), 1);
    }

    void tellsUnsupportedFromInvalid()
    {
        for (const QString &pattern : {u"(?c)a"_s, u"\\b{g}"_s, u"("_s.repeated(100'000),
                                       u"["_s.repeated(100'000), u"\\pL"_s.repeated(100'000)})
            QCOMPARE(JavaRegex::compile(pattern).error().code, ErrorCode::NotFound);
        QCOMPARE(JavaRegex::compile(u"a{"_s).error().code, ErrorCode::Invalid);
    }

    void reportsTheBacktrackingLimit()
    {
        // The back reference makes this endless in Java too.
        const JavaRegex regex = JavaRegex::compile(u"b|(a+)+\\1$"_s).value();
        const QString text = QString(60, u'a') + u'b';
        QVERIFY(!regex.matches(text));
        QVERIFY(!regex.replace(u'b' + text, {}, JavaRegex::Replace::All));
        QVERIFY(!regex.split(u'b' + text, 0));
    }
};

MILLRACE_TEST(TestJavaRegex)

} // namespace tst_java_regex

#include "tst_java_regex.moc"
