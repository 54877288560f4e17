// SPDX-License-Identifier: GPL-3.0-or-later
// Tests OIE's user API, in scripts and in templates.
#include "engine/channel/scripts/script_data_types.h"
#include "engine/channel/spi/template_text.h"
#include "tests/engine/script/script_fixture.h"
#include "tests/support/paths.h"
#include "tests/support/test_main.h"

namespace tst_user_api {

using namespace millrace;

class tst_UserApi : public QObject
{
    Q_OBJECT

    const DataTypeRegistry m_registry;
    const RegistryDataTypes m_types{m_registry};

    // Returns the type and text of the function's result, or the class of its Java exception. B, L
    // and M make bytes, a list and a map, and T renders a template with the given variables.
    QString described(const QByteArray &body, const std::optional<ClassPath> &jvm = {})
    {
        ScriptFixture f({}, {}, jvm);
        f.context.services.dataTypes = &m_types;
        f.context.replacer = replaceValues;
        return f.returned(R"(
            const B = (text) => new java.lang.String(text).getBytes('UTF-8');
            const L = (...items) => new java.util.ArrayList(items);
            function M(...flat) {
                const map = new java.util.HashMap();
                while (flat.length > 0)
                    map.put(flat.shift(), flat.shift());
                return map;
            }
            const T = (text, ...flat) => replacer.replaceValues(text, M(...flat));
            try {
                const result = (function () {)"
                          + body + R"(})();
                return typeof result + ':' + result;
            } catch (e) {
                return e.javaException ? e.javaException.getClass().getSimpleName() : 'error';
            })");
    }

private Q_SLOTS:
    // The results were recorded from OIE 4.5.2.
    void matchesOie_data()
    {
        QTest::addColumn<QString>("script");
        QTest::addColumn<QString>("result");
        QFile file(test::sourcePath("tests/engine/channel/data/user_api.jsonl"));
        QVERIFY(file.open(QIODevice::ReadOnly));
        for (int line = 1; !file.atEnd(); ++line) {
            const QJsonDocument row = QJsonDocument::fromJson(file.readLine());
            QTest::addRow("line %d", line)
                << row[u"script"].toString() << row[u"result"].toString();
        }
    }

    void matchesOie()
    {
        QFETCH(const QString, script);
        QFETCH(const QString, result);
        QCOMPARE(described(script.toUtf8()), result);
    }

    void templatesCallObjectsOfTheJvm()
    {
        QCOMPARE(described("return T('$a.matcher(\"ab\").matches() $a.flags()', 'a',"
                           "java.util.regex.Pattern.compile('a.'));",
                           ClassPath()),
                 u"object:true 0"_s);
    }

    void numbersKeepDigitsThatADoubleLacks()
    {
        QCOMPARE(described("return JsonUtil.prettyPrint('0.1234567890123456789012') + ' ' + "
                           "JsonUtil.prettyPrint('1E400') + ' ' + JsonUtil.prettyPrint('1e-400');"),
                 u"string:0.1234567890123456789012 1E400 1e-400"_s);
    }

    void anUnsupportedCallInATemplateFailsTheScript()
    {
        for (const QByteArray call :
             {"$s.format('%d', 1)", "$d.equals([1])", "$date.calendar.get(3)"}) {
            const QString result = described("return T(\"" + call
                                             + "\", 's', '', 'd', java.time.LocalDate.now());");
            QVERIFY2(result.contains(u"A template cannot be rendered"), qPrintable(result));
        }
    }

    void templatesCallObjectsAfterTheirScriptHasEnded()
    {
        ScriptFixture f;
        f.returned("$c('n', new java.math.BigDecimal('1.50')); $g('count', new "
                   "java.util.concurrent.atomic.AtomicLong(4));");
        f.pool.reset();
        f.message.channelMap = f.channelMap;
        const TemplateText text("$n $n.negate().toPlainString() $count.incrementAndGet()");
        QCOMPARE(text.render({&f.message, f.context.maps}).value(), "1.50 -1.50 5");
        QCOMPARE(text.render({&f.message, f.context.maps}).value(), "1.50 -1.50 6");
    }

    void decimalsAndSqlDatesKeepTheirKindInStoredMaps()
    {
        ScriptFixture f;
        f.returned(
            "var n = new java.math.BigDecimal('9.50'), d = java.sql.Date.valueOf('2020-01-02'),"
            "t = java.sql.Timestamp.valueOf('2020-01-02 03:04:05.6');"
            "$c('n', n); $c('t', t); $c('l', new java.util.ArrayList([n, d]));");
        const TemplateText text("#set($a = $n + 1)#set($b = $l.get(0) + 1)$n $a $b $t $l.get(1) "
                                "$date.format('HHmm.SSS', $t) $date.format('MMdd', $l.get(1))");
        for (const ValueMap &map : {f.channelMap, *mapFromStored(mapToStored(f.channelMap))}) {
            f.message.channelMap = f.channelMap = map;
            QCOMPARE(text.render({&f.message, f.context.maps}).value(),
                     "9.50 10.5 10.5 2020-01-02 03:04:05.6 2020-01-02 0304.600 0102");
        }
    }

    void templatesSeeEveryStage()
    {
        ConnectorMessage message;
        message.messageId = 7;
        message.metaDataId = 1;
        message.processedRaw = Content{"a", u"RAW"_s};
        message.response = Response{MessageStatus::Error, "<b>", u"c"_s, {}};
        const TemplateText text(
            "$message|$message.getMessageContent('PROCESSED_RAW').content|"
            "$message.response.contentType.name()|$message.responseData|$message.response.content");
        QCOMPARE(text.render({&message, {}}).value(),
                 "message 7-1 (QUEUED)|a|RESPONSE|ERROR: c|<response>\n  <status>ERROR</status>\n  "
                 "<message>&lt;b&gt;</message>\n  <statusMessage>c</statusMessage>\n</response>");
    }
};

MILLRACE_TEST(tst_UserApi)

} // namespace tst_user_api

#include "tst_user_api.moc"
