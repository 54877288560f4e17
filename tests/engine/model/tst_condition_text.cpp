// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/base/literals.h"
#include "engine/model/matching/condition_text.h"
#include "tests/support/test_main.h"

namespace tst_condition_text {

using namespace millrace;

const ConditionSyntax syntax{[](const QString &text) {
    return (text.startsWith(u"PID-") && !text.contains(u' ')) || text == u"no show"
        || text == u"bed is free";
}};

class TestConditionText : public QObject
{
    Q_OBJECT

    static void addRows(std::initializer_list<std::pair<const char *, const char *>> rows)
    {
        QTest::addColumn<QString>("typed");
        QTest::addColumn<QString>("expected");
        for (const auto &[typed, expected] : rows)
            QTest::newRow(typed) << QString::fromUtf8(typed) << QString::fromUtf8(expected);
    }

private Q_SLOTS:
    void eachSpellingHasOneLabel_data()
    {
        addRows({{"A=x", R"(A is "x")"},
                 {"A != x,y", R"(A is not "x", "y")"},
                 {"A IS NOT 'x' or \"y\"", R"(A is not "x", "y")"},
                 {"A is empty", "A is empty"},
                 {"A = \"\"", "A is empty"},
                 {"A does not exist", "A is empty"},
                 {"A exists", "A is not empty"},
                 {"A is \"empty\"", R"(A is "empty")"},
                 {"A is x, empty", R"(A is "x", "")"},
                 {"A is '\"\"'", R"(A is '""')"},
                 {"A is not-detected", R"(A is "not-detected")"},
                 {"A is OR", R"(A is "OR")"},
                 {"A is O'Brien, D'Arcy", R"(A is "O'Brien", "D'Arcy")"},
                 {"A is 5\" disk", R"(A is "5"" disk")"},
                 {"A contains \"it is x, where y\"", R"(A contains "it is x, where y")"},
                 {"every A does not contain x", R"(no A contains "x")"},
                 {"no A is empty", "every A is not empty"},
                 {"no A is not x", R"(every A is "x")"},
                 {"no show is Y", R"(no show is "Y")"},
                 {"any bed is free is Y", R"(any bed is free is "Y")"},
                 {"A is x, where B is y and any C != z",
                  R"x(A is "x" where (B is "y" and any C is not "z"))x"},
                 {"PID-8 not in (F, M)", R"(PID-8 is not "F", "M")"},
                 {"PID-8 == F", R"(PID-8 is exactly "F")"},
                 {"A is greater than 5", "A > 5"},
                 {"PID-7 is before 20080101", "PID-7 < 20080101"},
                 {"PID-3 ends with y IN ANY CASE", R"(PID-3 ends with "y" in any case)"},
                 {"A is \"x in any case\"", R"(A is "x in any case")"},
                 {"A is x where B is y in any case", R"(A is "x" where B is "y" in any case)"},
                 {"PID-3 matches ^a{2,3}.*", R"(PID-3 matches "^a{2,3}.*")"},
                 {"PID-8 is after hours", R"(PID-8 is "after hours")"}});
    }
    void eachSpellingHasOneLabel()
    {
        QFETCH(QString, typed);
        QFETCH(QString, expected);
        const Result<WrittenCondition> condition = parseCondition(typed, syntax);
        QCOMPARE(condition ? conditionLabel(*condition) : condition.error().message, expected);
        QVERIFY(*parseCondition(expected, syntax) == *condition);
    }

    void whatHasTwoReadingsIsRefused_data()
    {
        addRows({{"A is Hispanic or Latino",
                  R"("Hispanic", "Latino". For one text, type "Hispanic or Latino")"},
                 {"A is \"x\" or y", R"(type "x", "y".)"},
                 {"A is x, or y", "only commas"},
                 {"A is x OR B is y", "one field"},
                 {"A is x and B is y", "one field"},
                 {"A is x where B is y and z", "one field"},
                 {"PID-2.1 = PID-4.1", R"(For the text, type "PID-4.1")"},
                 {"A is x, PID-8 is F", "one field"},
                 {"A == 'I' || A == 'E'", "one field"},
                 {"A is ('I', 'E')", "one field"},
                 {"A is null", "type empty"},
                 {"A contains empty", "is empty"},
                 {"A is ${site}", "only with text"},
                 {"A is \"x\" y", "only with text"},
                 {"A is", "has a field"},
                 {"A is not", "has a field"},
                 {"A is one of x, y", "only the values"},
                 {"PID-3 is F*", "no wildcard"},
                 {"PID-3 is exactly F in any case", "respects case"}});
    }
    void whatHasTwoReadingsIsRefused()
    {
        QFETCH(QString, typed);
        QFETCH(QString, expected);
        const Result<WrittenCondition> condition = parseCondition(typed, syntax);
        QVERIFY(!condition);
        QVERIFY2(condition.error().message.contains(expected),
                 qPrintable(condition.error().message));
    }
};

MILLRACE_TEST(TestConditionText)

} // namespace tst_condition_text

#include "tst_condition_text.moc"
