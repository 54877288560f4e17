// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/base/literals.h"
#include "tests/engine/script/java_rows.h"
#include "tests/support/paths.h"
#include "tests/support/test_main.h"

#include <QFile>

namespace tst_java_calls {

using namespace millrace;

constexpr auto advice = ". Set the channel's Java setting to JVM."_L1;

// Tests overloads and edge values of the built-in Java classes. The results were recorded with
// Java 17 and Rhino 1.7.13; tests/interop/java_classes.py compares many more calls.
class tst_JavaCalls : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    // The first call with some types of arguments chooses the overload, and later ones reuse that.
    void repeatedCallsAgree()
    {
        const QByteArray calls = R"([
            v => new java.lang.StringBuilder('ab').append(v),
            v => new java.lang.String('a1b').indexOf(v),
            v => new java.lang.String('abc').substring(v),
            v => new java.lang.String('a1').replace(v, v),
            v => new java.math.BigDecimal(v),
            v => java.lang.Float.toString(v),
            v => new java.util.Date(5).before(v),
            v => java.lang.String.join('-', v),
            v => java.time.LocalDate.ofEpochDay(v),
            v => java.time.LocalDate.EPOCH.with(v),
            v => new java.util.ArrayList().add(0, v, v)])";
        const QByteArrayList values =
            QByteArray("1|1.5|-0|16777217|3e9|'1'|'ab'|null|new "
                       "java.lang.String('b')|<a>1</a>|[]|['a', 'b']|"
                       "new Date(9)|new "
                       "java.util.Date(1)|java.time.LocalDate.MAX|java.time.DayOfWeek.MONDAY")
                .split('|');
        // Returns the results of all calls for each value, in a new realm.
        const auto outcomes = [&](const QByteArray &list) {
            ScriptFixture f;
            // An unsupported call fails the run, so the outcomes leave through a map.
            std::ignore = f.returned(
                "$gc('outcomes', [" + list + "].flatMap(v => " + calls
                + ".map(call => { try { return String(call(v)); } catch (e) { return "
                  "uneval(e.message + e.stack.replace(/script:.*/g, '')); } "
                  "})).join('\\n'))");
            return f.globalChannelMap.get(u"outcomes"_s).toText().split(u'\n');
        };
        QStringList first;
        for (const QByteArray &value : values)
            first << outcomes(value);
        QCOMPARE(first.mid(0, 3), (QStringList{u"ab1.0"_s, u"-1"_s, u"bc"_s}));
        QCOMPARE(outcomes((values + values).join(',')), first + first);
    }

    void orderFollowsChanges()
    {
        ScriptFixture f;
        QCOMPARE(
            f.returned("var m = new java.util.HashMap(), r = []; m.put('q', 1); r.push(m + '');"
                       "m.put('b', 2); r.push(m + ''); m.put('q', 3); r.push(m + '');"
                       "m.remove('b'); m.put('p', 4); r.push(m + ''); return r.join('');"),
            u"{q=1.0}{q=1.0, b=2.0}{q=3.0, b=2.0}{p=4.0, q=3.0}"_s);
    }

    void recorded_data()
    {
        addRows({
            {"chomp with a separator",
             "var U = org.apache.commons.lang3.StringUtils; return [U.chomp('a^b^', '^')].join();",
             "a^b"},
            {"name of a class", "return [new java.util.ArrayList().getClass().name].join();",
             "java.util.ArrayList"},
            {"properties without a built-in getter",
             "var f = new java.text.DecimalFormat('#,##0.0'); f.groupingUsed = false; "
             "f.minimumIntegerDigits = 5;"
             "f.roundingMode = java.math.RoundingMode.HALF_UP; return String(f.format(1234.25));",
             "01234.3"},
            {"StringUtils overloads",
             "var U = org.apache.commons.lang3.StringUtils; return [U.abbreviate('abcdef', '~', "
             "4), U.replace('aaa', 'a', 'b', 2), U.lastIndexOf('abab', 'a', 1), U.leftPad('1', 3, "
             "48), U.joinWith('^', ['a', 'b']), U.isAnyEmpty(['a', ''])].join();",
             "abc~,bba,0,001,a^b,true"},
            {"StringUtils values",
             "var U = org.apache.commons.lang3.StringUtils; return [U.replaceEach('ab', ['a', "
             "'b'], ['b', 'c']), U.compare('a', 'd'), U.isBlank('\\u00a0'), U.wrap('', '|'), "
             "U.splitByWholeSeparator('a^', '^').length, U.swapCase('\\u00df').length()].join();",
             "bc,-3,false,,2,1"},
            {"null and bad indexes",
             "function S(s) { return new java.lang.String(s); } function T(f) { try { return f(); "
             "} catch (e) { return e.javaException.getClass().getSimpleName(); } } return [T(() => "
             "S('null').contains(null)), T(() => S('a').codePointAt(1)), T(() => new "
             "java.lang.StringBuilder('abc').delete(2, 1)), S('ab').substring(0, 1.9)].join();",
             "NullPointerException,StringIndexOutOfBoundsException,StringIndexOutOfBoundsException,"
             "a"},
            {"String",
             "function S(s) { return new java.lang.String(s); } return [S('a\\n').lines().count(), "
             "java.lang.String.valueOf(S('abc').toCharArray(), 1, 1), S('a').lastIndexOf('a', -1), "
             "S('\\u00a0').isBlank()].join();",
             "1,b,-1,false"},
            {"numbers",
             "function T(f) { try { return f(); } catch (e) { return "
             "e.javaException.getClass().getSimpleName(); } } return [new "
             "java.lang.Long(4294967297).intValue(), new java.lang.Double(NaN).intValue(), new "
             "java.lang.Float(0.1).toString(), T(() => java.lang.Integer.decode('08')), T(() => "
             "java.lang.Math.floorMod(1, 0)), java.lang.Math.addExact(2147483647, 1), "
             "java.lang.String.format('%.2e', 1.005e-7)].join();",
             "1,0,0.1,NumberFormatException,ArithmeticException,2147483648,1.01e-07"},
            {"BigDecimal",
             "function T(f) { try { return f(); } catch (e) { return "
             "e.javaException.getClass().getSimpleName(); } } var D = java.math.BigDecimal; return "
             "[new D('1E+3').movePointLeft(1).toString(), new "
             "D('2.5').divideToIntegralValue(D.TEN).toString(), T(() => D.ONE.setScale(2, "
             "9))].join();",
             "100,0.0,IllegalArgumentException"},
            {"inexact division",
             "return '' + new java.math.BigDecimal('1').divide(new "
             "java.math.BigDecimal('123.4500'), new java.math.MathContext(3)).toString();",
             "0.00810"},
            {"cached characters",
             "var C = java.lang.Character; return [C.valueOf(126) == C.valueOf(126), "
             "C.valueOf(200) == C.valueOf(200), new C(126) == new C(126)].join();",
             "true,false,false"},
            {"static members and properties of an object",
             "var c = java.util.Calendar.getInstance(); return [c.DAY_OF_MONTH, new "
             "java.lang.String('ab').bytes.length, typeof c.nope].join();",
             "5,2,undefined"},
            {"box and primitive", "return '' + java.lang.Boolean.TRUE.equals(true);", "true"},
            {"LinkedList",
             "var l = new java.util.LinkedList(java.util.Arrays.asList('b', 'a')); l.push('c'); "
             "return [l.size(), l.pop(), l.pollLast()].join();",
             "3,c,a"},
            {"kinds of numbers",
             "var l = new java.util.ArrayList(); l.add(new java.lang.Integer(1)); return "
             "[l.contains(1), l.contains(new java.lang.Integer(1))].join();",
             "false,true"},
            {"maps",
             "function T(f) { try { return f(); } catch (e) { return "
             "e.javaException.getClass().getSimpleName(); } } var t = new "
             "java.util.TreeMap(java.lang.String.CASE_INSENSITIVE_ORDER), h = new "
             "java.util.concurrent.ConcurrentHashMap(); ['a', 'A', 'b', 'c'].forEach(k => { "
             "t.put(k, k); h.put(k, k); "
             "}); return [t.toString(), h.toString(), T(() => h.put('a', null))].join();",
             "{a=A, b=b, c=c},{a=a, A=A, b=b, c=c},NullPointerException"},
            {"Base64",
             "function S(s) { return new java.lang.String(s); } function T(f) { try { return f(); "
             "} catch (e) { return e.javaException.getClass().getSimpleName(); } } return [T(() => "
             "java.util.Base64.getDecoder().decode('YQ=')), "
             "org.apache.commons.codec.binary.Base64.decodeBase64('YQ==YQ==').length, "
             "org.apache.commons.codec.binary.Base64.encodeBase64Chunked(S('').getBytes()).length]."
             "join();",
             "IllegalArgumentException,1,0"},
            {"other classes",
             "return [new "
             "java.util.concurrent.atomic.AtomicInteger(2147483647).incrementAndGet(), new "
             "java.util.UUID(4, -2), org.apache.commons.io.FilenameUtils.normalize('../a') === "
             "null].join();",
             "-2147483648,00000000-0000-0004-ffff-fffffffffffe,true"},
        });
    }
    void recorded() { runRow(); }

    void unsupported_data()
    {
        addRows({
            {"static method", "org.apache.commons.lang3.StringUtils.split('a b c', ' ', 2)",
             "org.apache.commons.lang3.StringUtils.split(string, string, number)"},
            {"method without signatures", "new java.util.TreeMap().subMap('a', true, 'b', true)",
             "java.util.TreeMap.subMap(string, boolean, string, boolean)"},
            {"parameter with a default", "java.util.stream.Collectors.groupingBy('', '', '')",
             "java.util.stream.Collectors.groupingBy(string, string, string)"},
            {"inherited constructor", "new java.util.LinkedHashMap(16, 0.75, true)",
             "new java.util.LinkedHashMap(number, number, boolean)"},
            {"missing method", "new java.util.ArrayList().spliterator.call(null)",
             "java.util.ArrayList.spliterator()"},
            {"missing static method", "java.lang.Math.IEEEremainder(1, 2)",
             "java.lang.Math.IEEEremainder(number, number)"},
            {"boxed number", "new java.lang.Integer(1).describeConstable()",
             "java.lang.Integer.describeConstable()"},
            {"missing field", "java.lang.Double.MIN_NORMAL", "java.lang.Double.MIN_NORMAL"},
            {"missing property", "new java.io.File('a').totalSpace",
             "java.io.File.getTotalSpace()"},
            {"list", "new java.util.ArrayList().listIterator(0)",
             "java.util.List.listIterator(number)"},
            {"toString of a class", "org.apache.commons.lang3.StringUtils.toString('a')",
             "org.apache.commons.lang3.StringUtils.toString(string)"},
            {"locale", "java.lang.String.format(java.util.Locale.GERMANY, '%.1f', 1)",
             "java.lang.String.format(java.util.Locale, string, number)"},
            {"inexact Long", "java.lang.Long.valueOf('9007199254740993')",
             "java.lang.Long.valueOf(string)"},
            {"date overload", "java.util.TimeZone.getDefault().getOffset(1, 2, 3, 4, 5, 6)",
             "java.util.TimeZone.getOffset(number, number, number, number, number, number)"},
            {"missing setter", "new java.text.DecimalFormat('0').multiplier = 100",
             "java.text.DecimalFormat.setMultiplier(number)"},
            {"constructor", "new java.lang.Math()", "new java.lang.Math()"},
        });
    }
    void unsupported()
    {
        QFETCH(QByteArray, script);
        QFETCH(QString, expected);
        ScriptFixture f;
        QCOMPARE(f.returned("try { " + script + "; } catch (e) { return e.message; }"),
                 u"<TypeError: "_s + expected + u" is not supported by the built-in Java classes"_s
                     + advice + u'>');
    }

    void whatJavaLacksTooCanBeCaught_data()
    {
        addRows({
            {"method", "new java.util.ArrayList().nope()", "TypeError"},
            {"method of another class", "new java.net.URL('http://a').openConnection().close()",
             "TypeError"},
            {"method of an iterator", "new java.util.ArrayList().iterator().size()", "TypeError"},
            {"static method", "java.lang.Math.nope()", "TypeError"},
            {"too few arguments", "new java.lang.String('a').substring()", "InternalError"},
            {"too many arguments", "new java.lang.Integer(1).intValue(2)", "InternalError"},
            {"too many for a default", "java.util.stream.Collectors.joining('', '', '', '')",
             "InternalError"},
            {"constructor", "new java.io.File('a', 'b', 'c')", "InternalError"},
            {"class", "new java.util.Nope()", "TypeError"},
        });
    }
    void whatJavaLacksTooCanBeCaught()
    {
        QFETCH(QByteArray, script);
        QFETCH(QString, expected);
        QCOMPARE(ScriptFixture().returned("try { " + script + "; } catch (e) { return e.name; }"),
                 expected);
    }

    void aMapperWarnsOfAMissingClass()
    {
        ScriptFixture f;
        QStringList warnings;
        f.context.warn = [&](const Diagnostic &warning) {
            QVERIFY(warning.is("mapper-lacks-class"_code));
            warnings << warning.text();
        };
        FilterTransformerSource source{u"Source"_s, {}, {}};
        for (const char *mapping : {"msg.a.b", "com.example.Codes.lookUp(msg)"}) {
            ScriptElement &step = source.steps.emplace_back(
                ScriptFixture::element("com.mirth.connect.plugins.mapper.MapperStep", {}, {}));
            step.properties.set("variable", "v");
            step.properties.set("mapping", mapping);
            step.properties.set("defaultValue", "'none'");
        }
        QVERIFY(f.transform(source, "x").value);
        QCOMPARE(f.channelMap.value(u"v"_s).toText(), u"none"_s);
        QCOMPARE(warnings.size(), 1);
        QVERIFY(warnings.first().contains(u"com.example.Codes"));
    }

    void namesTheReason()
    {
        ScriptFixture f;
        QCOMPARE(
            f.returned("new java.text.SimpleDateFormat('MMM', java.util.Locale.CANADA);"),
            u"<TypeError: new java.text.SimpleDateFormat(string, java.util.Locale) is not supported by the built-in Java classes: there is no data for en_CA"_s
                + advice + u'>');
    }

    // Each line has an expression, a tab and the result or exception. The tests run in UTC.
    void matchesFile_data()
    {
        QTest::addColumn<QString>("path");
        for (const char *name : {"java_calls.txt", "java_dates.txt", "java_refusals.txt"})
            QTest::newRow(name) << test::sourcePath("tests/engine/script/data/")
                    + QLatin1String(name);
    }
    void matchesFile()
    {
        QFETCH(QString, path);
        QFile file(path);
        QVERIFY(file.open(QIODevice::ReadOnly));
        ScriptFixture f;
        int count = 0;
        QByteArrayList failures;
        for (const QByteArray &line : file.readAll().split('\n')) {
            if (line.isEmpty() || line.startsWith('#'))
                continue;
            const QTemporaryDir folder;
            const QByteArrayList parts = line.split('\t');
            const QString result = f.returned(
                "var folder = '" + folder.path().toUtf8() + "'; try { return String("
                + parts.first()
                + "); } catch (e) { return /ambiguous/.exec(e)?.[0] ?? "
                  "String(e.javaException || e).split(':')[0]; }");
            const bool isRefused = result.startsWith(u'<') && result.contains(u"not supported");
            if ((isRefused ? QByteArray("not supported") : result.toUtf8()) != parts.last())
                failures << line + ", not " + result.toUtf8();
            ++count;
        }
        QVERIFY2(failures.isEmpty(), failures.join('\n'));
        QVERIFY(count > 0);
    }
};

MILLRACE_TEST(tst_JavaCalls)

} // namespace tst_java_calls

#include "tst_java_calls.moc"
