// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/base/literals.h"
#include "engine/broker/selector.h"
#include "tests/support/test_main.h"

namespace tst_selector {

using namespace millrace;
using broker::Selector;

class TestSelector : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    // NOT of an unknown condition is unknown, so it tells that from a false one.
    void hasThreeTruthValues_data()
    {
        QTest::addColumn<QString>("text");
        QTest::addColumn<char>("truth");
        const auto add = [](char truth, std::initializer_list<const char *> texts) {
            for (const char *text : texts)
                QTest::newRow(text) << QString::fromUtf8(text) << truth;
        };
        add('T',
            {"ward = 'ICU'",
             "age between 40 and 42",
             "age NOT BETWEEN 1 AND 2",
             "age / 5 = 8",
             "age / 5.0 = 8.4",
             "1 + 2 * 3 = 7",
             "10 - 2 - 3 = 5",
             "-age < 0",
             "weight > 7e1",
             "weight = 70.5F",
             "age = 0x2A",
             "age = 052",
             "age = 42L",
             "age = 42.",
             "urgent",
             "urgent <> FALSE",
             "missing IS NULL",
             "ward IS NOT NULL",
             "Ward IS NULL",
             "ward IN ('ER', 'ICU')",
             "ward NOT IN ('ER')",
             "name = 'O''Brien'",
             "name LIKE 'O_B%n'",
             "name LIKE '%'",
             "code LIKE '5!%%' ESCAPE '!'",
             "face LIKE '_'",
             "missing = 1 OR urgent",
             "JMSPriority = 7",
             "JMSDeliveryMode = 'PERSISTENT'",
             "JMSType = 'ADT'",
             "JMSCorrelationID IS NULL",
             "amqp.message_id = 'ID:1'",
             "-9223372036854775808 / -1 < 0",
             "größe = 1",
             "urgent OR urgent AND FALSE"});
        add('F',
            {"ward = 'icu'", "ward = 1", "ward <> 1", "age = '42'", "age LIKE '4%'",
             "name LIKE 'o%'", "name LIKE 'O'", "code LIKE '!%%' ESCAPE '!'",
             "missing = 1 AND FALSE", "ward > name", "age IN ('42')"});
        add('U',
            {"missing = 1", "missing <> 1", "missing", "missing + 1 > 0", "missing IN ('a')",
             "missing NOT LIKE 'a'", "missing BETWEEN 1 AND 2", "missing = 1 AND urgent",
             "missing = 1 OR FALSE", "age / 0 = 1", "ward + 1 = 1"});
    }
    void hasThreeTruthValues()
    {
        QFETCH(QString, text);
        QFETCH(char, truth);
        const AmqpMessage message{.header = {true, 7},
                                  .messageId = u"ID:1"_s,
                                  .subject = u"ADT"_s,
                                  .properties = {{u"ward"_s, u"ICU"_s},
                                                 {u"age"_s, qint64(42)},
                                                 {u"weight"_s, 70.5},
                                                 {u"urgent"_s, true},
                                                 {u"name"_s, u"O'Brien"_s},
                                                 {u"code"_s, u"5%x"_s},
                                                 {u"face"_s, u"\U0001F600"_s},
                                                 {u"größe"_s, qint64(1)}}};
        const Result<Selector> plain = Selector::parse(text);
        QVERIFY2(plain, plain ? "" : qPrintable(plain.error().message));
        QCOMPARE(plain->matches(message), truth == 'T');
        QCOMPARE(Selector::parse(u"NOT ("_s + text + u')')->matches(message), truth == 'F');
    }

    void refusesBadSyntax()
    {
        for (const char *text : {"a =",
                                 "a = 'x",
                                 "a == 1",
                                 "a != 1",
                                 "(a = 1",
                                 "a = 1)",
                                 "a b",
                                 "1",
                                 "'x'",
                                 "a + 1",
                                 "a IN ()",
                                 "a IN (1)",
                                 "a LIKE b",
                                 "a LIKE 'x' ESCAPE 'ab'",
                                 "a LIKE 'x!' ESCAPE '!'",
                                 "a NOT = 1",
                                 "a IS 1",
                                 "a = NULL",
                                 "a < 'x'",
                                 "a = 09",
                                 "a = 99999999999999999999",
                                 "a = 1.5L",
                                 "a = .",
                                 "a AND 1",
                                 "a = \"x\"",
                                 "a BETWEEN 1"})
            QVERIFY2(!Selector::parse(QString::fromUtf8(text)), text);
        QVERIFY(Selector::parse(u"a = 1 AND ?"_s).error().message.endsWith(u"at character 11"));
        QVERIFY(Selector::parse(u" \n"_s)->selectsAll());
    }

    void boundsNesting()
    {
        for (const QString &part : {u"("_s, u"NOT "_s, u"-"_s, u"1+"_s})
            QVERIFY(!Selector::parse(part.repeated(15'000) + u"1 = 1"_s));
        QVERIFY(Selector::parse(u"a = 1 OR "_s.repeated(2000) + u"TRUE"_s)->matches({}));
        const AmqpMessage letters{.properties = {{u"a"_s, u"a"_s.repeated(500'000)}}};
        QVERIFY(
            !Selector::parse(u"a NOT LIKE '%%1b'"_s.arg(u"a"_s.repeated(1000)))->matches(letters));
        QVERIFY(!Selector::parse(u"a LIKE '%1b'"_s.arg(u"%a"_s.repeated(100)))->matches(letters));
    }
};

MILLRACE_TEST(TestSelector)

} // namespace tst_selector

#include "tst_selector.moc"
