// SPDX-License-Identifier: GPL-3.0-or-later
// Tests that objects in maps keep their class, state and identity, and the locks of the global
// maps.
#include "tests/engine/script/script_fixture.h"
#include "tests/support/test_main.h"

#include <future>
#include <latch>

namespace tst_shared_objects {

using namespace millrace;

// A channel whose scripts use the global maps of `other`.
struct Neighbor : ScriptFixture
{
    explicit Neighbor(ScriptFixture &other, const ScriptLimits &limits = {}) : ScriptFixture(limits)
    {
        context.maps.global = &other.globalMap;
        context.maps.globalChannel = &other.globalChannelMap;
    }
};

// Runs a script on another thread and waits until it calls router.routeMessage(). That call
// returns when resume() is called.
class PausedScript
{
public:
    PausedScript(ScriptFixture &fixture, const QByteArray &script)
    {
        fixture.context.router = [this](const QString &, bool, const RawMessage &) {
            m_paused.count_down();
            m_resumed.wait();
            return Response();
        };
        m_result = std::async(std::launch::async,
                              [&fixture, script] { return fixture.returned(script); });
        m_paused.wait();
    }
    ~PausedScript() { resume(); }

    void resume()
    {
        if (!m_resumed.try_wait())
            m_resumed.count_down();
    }
    QString result()
    {
        resume();
        return m_result.get();
    }

private:
    std::latch m_paused{1}, m_resumed{1};
    std::future<QString> m_result;
};

// Runs `script` `runs` times on each of eight threads, in the pool of `f`. Returns the errors.
QStringList runOnThreads(ScriptFixture &f, const QString &script, int runs)
{
    const auto id = f.pool->compileScript(u"Writer"_s, script);
    if (!id)
        return {id.error().message};
    std::vector<std::future<QStringList>> threads;
    std::latch start(8);
    for (int thread = 0; thread < 8; ++thread) {
        threads.push_back(std::async(std::launch::async, [&, thread] {
            ValueMap channelMap{{u"thread"_s, thread}};
            ScriptContext context = f.context;
            context.maps.channel = &channelMap;
            QStringList errors;
            start.arrive_and_wait();
            for (int run = 0; run < runs; ++run) {
                channelMap.insert(u"run"_s, run);
                if (const auto outcome = f.pool->runWriter(*id, context); outcome.failure)
                    errors.append(outcome.failure->message);
            }
            return errors;
        }));
    }
    QStringList errors;
    for (auto &thread : threads)
        errors += thread.get();
    return errors;
}

class TestSharedObjects : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void cachedReadsFollowEachChangeOfAMap()
    {
        ScriptFixture owner;
        Neighbor reader(owner);
        const QByteArray read = R"(return [$g('m'), $g('view')].map((m) => [m.get('a'), m.get('b'),
            m.containsKey('b'), m.getOrDefault('b', 1), m.getOrDefault('b', '1'), m.size()]).join();)";
        for (const QByteArray type : {"HashMap", "LinkedHashMap", "TreeMap", "Properties",
                                      "concurrent.ConcurrentHashMap"}) {
            for (const QByteArray change :
                 {"m.put('a', 2)", "m.b = 'x'", "delete m.a", "m.remove('a')", "m.clear()",
                  "m.putAll({b: true})", "m.putIfAbsent('b', 'y')", "m.replace('a', 'z')",
                  "m.computeIfAbsent('b', () => 'c')", "m.compute('a', () => null)",
                  "m.merge('a', 'n', (x, y) => x + y)", "m.replaceAll(() => 'r')",
                  "m.entrySet().iterator().next().setValue('e')", "m.keySet().remove('a')",
                  "m.values().clear()", "var i = m.keySet().iterator(); i.next(); i.remove()"}) {
                for (ScriptFixture *writer : {&owner, static_cast<ScriptFixture *>(&reader)}) {
                    owner.returned("var m = new java.util." + type
                                   + "(); m.put('a', 'old'); $g('m', m);"
                                     "$g('view', java.util.Collections.unmodifiableMap(m));");
                    const QString before = reader.returned(read);
                    QCOMPARE(reader.returned(read), owner.returned(read));
                    QCOMPARE(writer->returned("var m = $g('m'); " + change + "; return 'done';"),
                             u"done"_s);
                    QVERIFY2(reader.returned(read) != before, change.constData());
                    QCOMPARE(reader.returned(read), owner.returned(read));
                }
            }
        }
    }

    void eachThreadReadsWhatItHasPut()
    {
        ScriptFixture f;
        f.returned("$g('m', new java.util.concurrent.ConcurrentHashMap());");
        QCOMPARE(
            runOnThreads(f, uR"(var m = $g('m'), own = 'k' + $c('thread'), value = 'v' + $c('run');
            for (var n = 0; n < 8; n++) m.get('k' + n);
            m.put(own, value);
            if (m.get(own) != value) throw 'stale';)"_s,
                         100),
            QStringList());
    }

    void objectsKeepClassAndState_data()
    {
        QTest::addColumn<QByteArray>("made");
        QTest::addColumn<QByteArray>("used");
        QTest::addColumn<QString>("results");
        const auto row = [](const char *made, const char *used, const char *results) {
            QTest::newRow(made) << QByteArray(made) << QByteArray(used)
                                << QString::fromUtf8(results);
        };
        row("new java.util.HashMap()", "v.put('k' + v.size(), 1), v.size()", "1 2 3");
        row("(p = new java.util.Properties(), p.setProperty('a', 'b'), p)", "v.getProperty('a')",
            "b b b");
        row("new java.util.concurrent.atomic.AtomicInteger()", "v.incrementAndGet()", "1 2 3");
        row("new java.util.HashSet()", "v.add('a')", "true false false");
        row("function (x) { return x + 1; }", "v(1) + typeof v", "2function 2function 2function");
        row("(function () { var n = 0; return function () { return ++n; }; })()", "v()", "1 2 3");
        row("function (n) { this.n = n; }", "new v(4).n + ':' + (new v(4) instanceof v)",
            "4:true 4:true 4:true");
        row("new java.util.ArrayList()", "v.add('a'), String(v) + (v instanceof java.util.List)",
            "[a]true [a, a]true [a, a, a]true");
        row("new java.util.TreeMap()",
            "v.put('k' + (9 - v.size()), 1), v.firstKey() + (v instanceof java.util.TreeMap)",
            "k9true k8true k7true");
        row("new java.lang.StringBuilder()", "v.append('x').toString()", "x xx xxx");
        row("new java.text.SimpleDateFormat('yyyy')", "v.format(new java.util.Date(1e12))",
            "2001 2001 2001");
        row("new java.text.DecimalFormat('0.00')", "v.format(1.5)", "1.50 1.50 1.50");
        row("java.time.format.DateTimeFormatter.ofPattern('dd.MM.yyyy')",
            "java.time.LocalDate.parse('02.01.2026', v).plusDays(1).format(v)",
            "03.01.2026 03.01.2026 03.01.2026");
        row("new java.math.BigDecimal('1.50')", "new java.math.BigDecimal('1').add(v)",
            "2.50 2.50 2.50");
        row("java.time.LocalDate.of(2026, 1, 2)", "java.time.LocalDate.of(2026, 1, 1).isBefore(v)",
            "true true true");
        row("java.util.concurrent.TimeUnit.DAYS", "v === java.util.concurrent.TimeUnit.DAYS",
            "true true true");
        row("new java.sql.Timestamp(5)",
            "v.setTime(v.getTime() + 1), v.getClass().getSimpleName() + v.getTime()",
            "Timestamp6 Timestamp7 Timestamp8");
        row("java.util.Calendar.getInstance()",
            "v.setTime(new java.util.Date(0)), java.util.Calendar.getInstance().after(v)",
            "true true true");
        row("java.util.TimeZone.getTimeZone('Asia/Tokyo')",
            "(f = new java.text.SimpleDateFormat('HH'), f.setTimeZone(v), f.format(new Date(0)))",
            "09 09 09");
        row("java.util.Locale.US",
            "new java.text.SimpleDateFormat('yyyy', v).format(new Date(1e12))", "2001 2001 2001");
        row("java.time.ZoneId.of('Asia/Tokyo')",
            "java.time.Instant.ofEpochMilli(0).atZone(v).getHour()", "9 9 9");
        row("java.security.MessageDigest.getInstance('MD5')",
            "v.digest(new java.lang.String('a').getBytes())[0]", "12 12 12");
        row("java.util.Arrays.asList('b', 'a')",
            "String(new java.util.TreeSet(v)) + java.lang.String.join('', v)",
            "[a, b]ba [a, b]ba [a, b]ba");
        row("new Date(0)", "v.setTime(v.getTime() + 1)", "1 2 3");
        row("Status.QUEUED", "v === Status.QUEUED", "true true true");
        row("new String('ab')", "v.length", "2 2 2");
        row("new Number(2)", "v instanceof Number", "true true true");
        row("($co('k', 'x'), connectorMap)", "v.get('k')", "x x x");
        row("<a/>", "v.appendChild(<b/>), v.b.length()", "1 2 3");
        row("new Map()", "v.set(v.size, 1), v.size + ':' + (v instanceof Map)",
            "1:true 2:true 3:true");
        row("[]", "v.push(v.length), JSON.stringify(v) + Array.isArray(v)",
            "[0]true [0,1]true [0,1,2]true");
        row("({a: {n: 0}})", "v.a.n++, JSON.stringify(v) + (v.a === v.a)",
            R"({"a":{"n":1}}true {"a":{"n":2}}true {"a":{"n":3}}true)");
        row("({a: 1, b: 2})",
            "(function () { var s = ''; for (var k in v) s += k; for each (var x in v) s += x; "
            "delete v.b; return s; })()",
            "ab12 a1 a1");
        row("[1, 2]",
            "(function () { var s = 0; for each (var x in v) s += x; v.forEach(function (x) { "
            "s += x; }); for (var x of v) s += x; return s; })()",
            "9 9 9");
        row("({list: []})", "v.list.push({n: v.list.length}), v.list.map(o => o.n).join('')",
            "0 01 012");
        row("(o = {}, o.self = o)", "v.self === v", "true true true");
        row("function () { throw new RangeError('no'); }",
            "(function () { try { v(); } catch (e) { return (e instanceof RangeError) + "
            "e.message; } })()",
            "trueno trueno trueno");
        row("java.util.Collections.emptyList()",
            "(function () { try { v.iterator().next(); } catch (e) { return "
            "e.javaException instanceof java.util.NoSuchElementException; } })()",
            "true true true");
    }
    // The object is used by another channel, by its own, and after its own has been undeployed.
    void objectsKeepClassAndState()
    {
        QFETCH(QByteArray, made);
        QFETCH(QByteArray, used);
        QFETCH(QString, results);
        for (const QByteArray map : {"$gc", "$c"}) {
            ScriptFixture user;
            auto owner = std::make_unique<Neighbor>(user);
            owner->context.maps.channel = &user.channelMap;
            QCOMPARE(owner->returned(map + "('v', " + made + "); return 'put';"), u"put"_s);
            const QByteArray use = "var v = " + map + "('v'); if (v !== " + map
                + "('v')) throw 'not the same'; return String((" + used + "));";
            QStringList found{user.returned(use)};
            found.append(owner->returned(use));
            owner.reset();
            found.append(user.returned(use));
            QCOMPARE(found.join(u' '), results);
        }
    }

    void changesInPlaceAreShared_data()
    {
        QTest::addColumn<QByteArray>("made");
        QTest::addColumn<QByteArray>("change");
        QTest::addColumn<QByteArray>("read");
        QTest::addColumn<QString>("expected");
        const auto row = [](const char *made, const char *change, const char *read,
                            const char *expected) {
            QTest::addRow("%s: %s: %s", made, change, read)
                << QByteArray(made) << QByteArray(change) << QByteArray(read)
                << QString::fromUtf8(expected);
        };
        const auto xml = [&](const char *change, const char *expected) {
            row("<a n='1'><b>1</b><c/></a>", change, "v.toXMLString()", expected);
        };
        xml("v.b = 2; v.@n = 3; v.@m = 4", R"(<a m="4" n="3"><b>2</b><c/></a>)");
        xml("v.d.e.f = 2", R"(<a n="1"><b>1</b><c/><d><e><f>2</f></e></d></a>)");
        xml("v.b[0] = 2; v.b[1] = 3", R"(<a n="1"><b>2</b><c/><b>3</b></a>)");
        xml("delete v.b; delete v.@n", "<a><c/></a>");
        xml("delete v.b[0]; delete v..c", R"(<a n="1"/>)");
        xml("v.prependChild(<p/>); v.insertChildAfter(v.b[0], <q/>)",
            R"(<a n="1"><p/><b>1</b><q/><c/></a>)");
        xml("v.replace(0, <p/>); v.replace('c', <q/>)", R"(<a n="1"><p/><q/></a>)");
        xml("v.b.setChildren('x'); v.c.setName('d'); v.@n.setLocalName('o')",
            R"(<a o="1"><b>x</b><d/></a>)");
        xml("v.addNamespace(new Namespace('p', 'u')); v.b.setNamespace(new Namespace('p', 'u'))",
            R"(<a xmlns:p="u" n="1"><p:b>1</p:b><c/></a>)");
        row("<a xmlns:p='u'/>", "v.removeNamespace(new Namespace('p', 'u'))", "v.toXMLString()",
            "<a/>");
        row("<a>1</a>", "v.appendChild('2'); v.normalize()", "v.children().length() + v", "112");
        for (const char *read :
             {"v.b", "v..b", "v.*.(text() == 2)", "new XML(v).b", "<x>{v}</x>.a.b",
              "<x/>.appendChild(v).a.b", "v == <a><b>2</b></a> ? 2 : 1"})
            row("<a><b>1</b></a>", "v.b = 2", read, "2");
        row("new XMLList('<a/><b/>')", "v[1].c = 1; v[2] = <d/>; delete v[0]", "v.toXMLString()",
            "<b><c>1</c></b><d/>");
        row("new XMLList()", "v[0] = <d/>", "v.length()", "1");
        row("<a><b>1</b><b>2</b></a>.b", "v[0] = ''", "v.toXMLString()", "<b/><b>2</b>");
        row("<a><b>1</b></a>.children()", "v[0] = ''", "v.toXMLString()", "<b/>");
        row("<a/>.b", "v[0] = 'x'", "v.toXMLString()", "<b>x</b>");
        row("<a/>.b", "v.c = 'x'", "v.toXMLString()", "<b><c>x</c></b>");
        row("new java.util.Date(124, 0, 31)", "v.setMonth(1); v.setDate(5)",
            "v.getMonth() + '/' + v.getDate()", "1/5");
        row("new Date(0)", "v.setUTCSeconds(1, 5)", "v.getTime()", "1005");
        row("new Date(0)", "Date.prototype.setTime.call(v, 5)", "new Date(v).getTime()", "5");
        row("new java.util.Date(0)", "v.time = 5", "v.getTime()", "5");
        row("new java.sql.Timestamp(0)", "v.setTime(5)", "v.getClass().getSimpleName() + v.time",
            "Timestamp5");
        row("new java.lang.String('ab').getBytes()", "v[0] = 120", "new java.lang.String(v)", "xb");
        row("new java.lang.String('ab').toCharArray()", "v[0] = 120", "new java.lang.String(v)",
            "xb");
        row("new Response('a')", "v.setMessage('b'); v.status = Status.ERROR; v.setError(null)",
            "v.message + v.status + v.error", "bERRORnull");
        row("new Response('a')", "v.message = 'b'", "new Response(v).message", "b");
    }
    // Another channel changes the value. The script that made it, which is still running, sees
    // that, and so does a third channel.
    void changesInPlaceAreShared()
    {
        QFETCH(QByteArray, made);
        QFETCH(QByteArray, change);
        QFETCH(QByteArray, read);
        QFETCH(QString, expected);
        const std::pair<QByteArray, QByteArray> places[] = {{"$g('v', v)", "$g('v')"},
                                                            {"$g('o', {v: v})", "$g('o').v"}};
        for (const auto &[put, get] : places) {
            ScriptFixture f;
            Neighbor writer(f), reader(f);
            const QByteArray result = "return String(" + read + ");";
            PausedScript owner(f,
                               "var v = " + made + "; " + put + "; router.routeMessage('a', 'b'); "
                                   + "var r = String(" + read + "); return v === " + get
                                   + " ? r : 'not the same';");
            QCOMPARE(writer.returned("var v = " + get + "; " + change + "\nreturn v === " + get),
                     u"true"_s);
            QCOMPARE(owner.result(), expected);
            f.pool.reset();
            QCOMPARE(reader.returned("var v = " + get + "; " + result), expected);
        }
    }

    void chainsAndKeysShareOneValue()
    {
        ScriptFixture source;
        Neighbor first(source), second(source);
        source.returned("var x = <a><b/></a>, d = new Date(0); $c('b', x.b[0]); $c('x', x); "
                        "$c('d', d); $c('e', d); $r('ack', new Response('a')); "
                        "$c('bytes', new java.lang.String('a').getBytes());");
        first.sourceMap = second.channelMap = source.channelMap;
        first.responseMap = second.responseMap = source.responseMap;
        first.returned("$s('b').c = 1; $s('d').setTime(5); $s('bytes')[0] = 1; "
                       "$r('ack').setMessage('b');");
        QCOMPARE(second.returned("return [$c('x').toXMLString(), $c('b').parent() === $c('x'), "
                                 "$c('e').getTime(), $c('d') === $c('e'), $c('bytes')[0], "
                                 "$r('ack').getMessage()].join();"),
                 u"<a><b><c>1</c></b></a>,true,5,true,1,b"_s);
        QCOMPARE(second.responseMap.value(u"ack"_s).response()->message, "b");
    }

    void aRemovedNodeKeepsItsChanges()
    {
        ScriptFixture f;
        Neighbor other(f);
        f.returned("var x = <a><b/></a>; $g('x', x); $g('b', x.b[0]);");
        other.returned("var b = $g('b'); b.c = 1; delete $g('x').b; b.d = 2;");
        QCOMPARE(f.returned("return $g('x').toXMLString() + $g('b').toXMLString();"),
                 u"<a/><b><c>1</c><d>2</d></b>"_s);
    }

    void threadsLoseNoChangesInPlace()
    {
        ScriptFixture f;
        f.returned("$g('x', <a/>); $g('o', {x: <a/>, r: new Response('')}); "
                   "$g('bytes', new java.lang.String('12345678').getBytes());");
        QCOMPARE(runOnThreads(f,
                              u"var t = $c('thread') + 0; for each (var x in [$g('x'), $g('o').x]) "
                              "{ x.appendChild(<b/>); x.last = t; x['t' + t] = $c('run') + 0; } "
                              "$g('bytes')[t]++; var r = $g('o').r; "
                              "if (t < 2) { var k = t ? 'error' : 'message'; r[k] += 'x'; }"_s,
                              50),
                 QStringList());
        QCOMPARE(f.returned("return [$g('x'), $g('o').x].map(x => [x.b.length(), x.last.length(), "
                            "x.t0, x.t7]) + ';' + $g('bytes').join() + ';' + "
                            "$g('o').r.message.length() + $g('o').r.error.length();"),
                 u"400,1,49,49,400,1,49,49;99,100,101,102,103,104,105,106;5050"_s);
    }

    void aFailedScriptLeavesXmlIntact()
    {
        const QByteArray big = "var big = new XML('<b>' + '<c/>'.repeat(9001) + '</b>'); ";
        ScriptFixture f;
        f.returned(big + "$g('x', <a/>); $g('copy', function (n) { while (n--) big.copy(); });");
        ScriptLimits limits;
        limits.memoryBytes = 8 << 20;
        QVERIFY(Neighbor(f, limits)
                    .returned(big + "for (;;) $g('x').appendChild(big);")
                    .contains(u"memory"_s));
        QCOMPARE(Neighbor(f).returned("var b = $g('x').b; return b[b.length() - 1].c.length();"),
                 u"9001"_s);

        limits = {};
        limits.timeout = std::chrono::milliseconds(200);
        QVERIFY(Neighbor(f, limits).returned("$g('copy')(1e9);").contains(u"Script timeout"_s));
        QCOMPARE(Neighbor(f).returned("$g('copy')(1); return 'copied';"), u"copied"_s);
    }

    void aReplacedValueIsNotRestored()
    {
        ScriptFixture f;
        Neighbor other(f);
        f.returned("$g('x', <old/>); $g('n', new java.math.BigDecimal(1));");
        PausedScript user(f,
                          "var x = $g('x'); $g('n'); router.routeMessage('a', 'b'); x.a = 1; "
                          "return $g('n');");
        other.returned("$g('x', <new/>); $g('n', new java.math.BigDecimal(2));");
        QCOMPARE(user.result(), u"2"_s);
        QCOMPARE(f.returned("return $g('x').toXMLString();"), u"<new/>"_s);
    }

    void theEngineSeesChangesInPlace()
    {
        ScriptFixture f;
        Neighbor other(f);
        f.returned("$g('x', <a/>); $g('d', new java.util.Date(0)); $g('r', new Response('a')); "
                   "$g('b', new java.lang.String('a').getBytes());");
        other.returned("$g('x').b = 1; $g('d').setTime(5); $g('r').setMessage('b'); "
                       "$g('b')[0]++;");
        const ValueMap values = f.globalMap.snapshot();
        QCOMPARE(values[u"x"_s].toText(), u"<a><b>1</b></a>"_s);
        QVERIFY(values[u"d"_s].variant() == Value(DateValue{5}).variant());
        QCOMPARE(values[u"r"_s].response()->message, "b");
        QVERIFY(values[u"b"_s].variant() == Value(QByteArray("b")).variant());
    }

    // The results are those of OIE 4.5.2.
    void mapsBehaveAsInOie_data()
    {
        QTest::addColumn<QByteArray>("expression");
        QTest::addColumn<QString>("expected");
        const auto row = [](const char *expression, const char *expected) {
            QTest::newRow(expression) << QByteArray(expression) << QString::fromUtf8(expected);
        };
        row("[$c('mrn') === $c('mrn'), $c('a') === $c('a'), $c('mrn') === 'x']", "true,true,false");
        row("$c('s', 'x'), $c('t', 'xy'.substring(0, 1)), $c('u', $c('t')), "
            "[$c('s') === $c('mrn'), $c('s') === $c('t'), $c('t') === $c('u')]",
            "true,false,true");
        row("$c('c', 1), $c('t', true), $g('u', true), [$c('b') === $c('c'), $c('t') === $g('u')]",
            "false,true");
        row("(function () { switch ($c('mrn')) { case 'x': return 1; case $c('mrn'): return 2; } "
            "})() + ':' + [$c('a')].indexOf($c('a'))",
            "2:0");
        row("m.keySet()", "[a, b, mrn]");
        row("r = [], m.forEach((k, v) => r.push(k + v)), r", "a2,b1,mrnx");
        row("[m.computeIfAbsent('k', k => k + '!'), m.computeIfPresent('k', (k, v) => v + '?'), "
            "m.compute('k', () => null), m.containsKey('k'), m.merge('mrn', 'y', (a, b) => a + b)]",
            "k!,k!?,,false,xy");
        row("[m.replace('z', 1), m.replace('mrn', 'y', 'z'), m.replace('mrn', 'x', 'y'), "
            "m.remove('mrn', 'x'), m.remove('mrn', 'y'), m.size()]",
            ",false,true,false,true,2");
        row("m.replaceAll(k => k), m.values()", "[a, b, mrn]");
        row("m.keySet().remove('b'), i = m.entrySet().iterator(), i.next().setValue('w'), "
            "i.next(), i.remove(), m.entrySet()",
            "[a=w]");
        row("h = new java.util.HashMap(m), h.values().removeIf(v => v != 'x'), h", "{mrn=x}");
        row("$g('k', 'v'), [globalMap.getVariables().get('k'), typeof globalMap.remove('k')]",
            "v,undefined");
        row("[$c('from'), m.containsKey('from')]", "source,false");
    }
    void mapsBehaveAsInOie()
    {
        QFETCH(QByteArray, expression);
        QFETCH(QString, expected);
        ScriptFixture f;
        f.sourceMap.insert(u"from"_s, u"source"_s);
        QCOMPARE(f.returned("var m = channelMap; $c('b', 1); $c('a', 2); $c('mrn', 'x'); "
                            "return String(("
                            + expression + "));"),
                 expected);
    }

    void oneObjectUnderSeveralKeys()
    {
        ScriptFixture f;
        Neighbor other(f);
        f.returned("var o = {}; $g('a', o); $gc('b', {inner: o});");
        QCOMPARE(other.returned("$g('c', $g('a')); return $g('a') === $gc('b').inner;"), u"true"_s);
        QCOMPARE(f.returned("return $g('a') === $g('c');"), u"true"_s);
    }

    void theEngineSeesCurrentData()
    {
        ScriptFixture f;
        Neighbor other(f);
        f.returned("$g('m', new java.util.HashMap()); $c('l', new java.util.ArrayList());");
        other.returned("$g('m').put('k', {n: [1]});");
        f.returned("$c('l').add('x');");
        QVERIFY(f.globalMap.get(u"m"_s).get<std::shared_ptr<const ValueObject>>());
        QCOMPARE(f.globalMap.get(u"m"_s).toText(), uR"({"k":{"n":[1]}})"_s);
        QCOMPARE(f.globalMap.snapshot().value(u"m"_s).toText(), uR"({"k":{"n":[1]}})"_s);
        const ValueMap expected{{u"l"_s, ValueList{u"x"_s}}};
        QCOMPARE(mapToStored(f.channelMap), mapToStored(expected));
        QCOMPARE(valueToPlainJson(f.channelMap[u"l"_s]), valueToPlainJson(expected[u"l"_s]));
    }

    void routedMessagesCarryObjects()
    {
        ScriptFixture f;
        Neighbor target(f);
        f.context.router = [&target](const QString &, bool, const RawMessage &message) {
            target.sourceMap = message.sourceMap;
            target.returned("$s('seen').add('a');");
            return Response();
        };
        QCOMPARE(f.returned("var m = new java.util.HashMap(), seen = new java.util.HashSet(); "
                            "m.put('seen', seen); router.routeMessage('a', new RawMessage('b', "
                            "null, m)); return seen.size();"),
                 u"1"_s);
    }

    void keysHaveJavasOrder()
    {
        ScriptFixture f;
        QCOMPARE(f.returned("for (var k of ['d1', 'd4', 'custom']) $g(k, 1); "
                            "return globalMap.keySet();"),
                 u"[d4, custom, d1]"_s);
        f.responseMap.insert(u"custom"_s, 1); // Inherited from the source, so the table is small.
        QCOMPARE(f.returned("$r('d1', 1); return responseMap.keySet();"), u"[d1, custom]"_s);
    }

    void whatCannotBeSharedFailsAtPut()
    {
        ScriptFixture f;
        QTemporaryDir folder;
        const QByteArray writer = "new java.io.FileWriter('" + folder.path().toUtf8() + "/a')";
        QVERIFY(f.returned("$g('out', " + writer + ");")
                    .contains(u"Cannot put 'out' into a map: a java.io.FileWriter"_s));
        QVERIFY(f.returned("$c('m', connectorMessage);").contains(u"ImmutableConnectorMessage"_s));
        QVERIFY(f.returned("$c('s', Symbol());").contains(u"a Symbol"_s));
        QVERIFY(f.channelMap.isEmpty() && !f.globalMap.contains(u"out"_s));

        // A hidden stream does not write to the file of a later run.
        f.returned("$g('o', {out: " + writer + "});");
        QVERIFY(f.returned("var own = " + writer + "; $g('o').out.write('x'); $g('o').out.flush();")
                    .contains(u"IOException"_s));
    }

    void threadsLoseNoKeys_data()
    {
        QTest::addColumn<QString>("script");
        QTest::addColumn<int>("runs");
        QTest::newRow("one per run")
            << u"var o = $g('o'); o[$c('thread') + ':' + $c('run')] = 1; $g('o', o);"_s << 1250;
        QTest::newRow("in a loop")
            << u"for (var i = 0; i < 1250; i++) $g('o')[$c('thread') + ':' + i] = {i: i};"_s << 1;
    }
    void threadsLoseNoKeys()
    {
        QFETCH(QString, script);
        QFETCH(int, runs);
        ScriptFixture f;
        f.returned("$g('o', {});");
        QCOMPARE(runOnThreads(f, script, runs), QStringList());
        QCOMPARE(f.returned("return Object.keys($g('o')).length;"), u"10000"_s);
    }

    void builtInMethodsAreAtomic()
    {
        ScriptFixture f;
        f.returned("$g('n', new java.util.concurrent.atomic.AtomicInteger());"
                   "$g('m', new java.util.concurrent.ConcurrentHashMap());");
        QCOMPARE(runOnThreads(f,
                              u"var n = $g('n'), m = $g('m'); for (var i = 0; i < 250; i++) "
                              "if (m.putIfAbsent('k' + i, 1) === null) n.incrementAndGet();"_s,
                              2),
                 QStringList());
        QCOMPARE(f.returned("return $g('n').get();"), u"250"_s);
    }

    void aBusyScriptLetsOthersUseItsObjects()
    {
        ScriptFixture f;
        Neighbor other(f);
        PausedScript spinning(f,
                              "var o = {}; $g('o', o); router.routeMessage('a', 'b'); "
                              "o.spins = true; while (!o.done) {} return 'done';");
        spinning.resume();
        other.returned("while (!$g('o').spins) {} $g('o').done = true;");
        QCOMPARE(spinning.result(), u"done"_s);
    }

    void aSharedFunctionSeesOnlyItsCallersMessage()
    {
        ScriptFixture f;
        Neighbor other(f);
        f.channelMap.insert(u"who"_s, u"owner"_s);
        other.channelMap.insert(u"who"_s, u"caller"_s);
        PausedScript owner(
            f,
            "secret = 1; $g('f', function (back) { leak = 1; return "
            "channelMap.get('who') + typeof secret + back(); }); "
            "router.routeMessage('a', 'b'); "
            "return $c('who') + secret + typeof leak + connectorMessage.getMessageId();");
        QCOMPARE(other.returned("mine = 2; return $g('f')(function () { return mine; });"),
                 u"callerundefined2"_s);
        QCOMPARE(owner.result(), u"owner1undefined7"_s);
    }

    void theCallersLimitsApply()
    {
        ScriptFixture f;
        f.returned("$g('o', {n: 1, spin: function () { for (;;) {} }, back: function (g) { g(); },"
                   "read: function () { return new java.io.File('/').exists(); }});");
        ScriptLimits limits;
        limits.timeout = std::chrono::milliseconds(200);
        QVERIFY(Neighbor(f, limits)
                    .returned("try { $g('o').spin(); } catch (e) {} return 'caught';")
                    .contains(u"Script timeout"_s));
        QVERIFY(
            Neighbor(f).returned("function g() { $g('o').back(g); } g();").contains(u"stack"_s));
        limits = {};
        limits.access.deny(AccessKind::Files);
        QCOMPARE(Neighbor(f).returned("return $g('o').read();"), u"true"_s);
        QCOMPARE(
            Neighbor(f, limits).writerError("return $g('o').read();"),
            u"JavaException: java.lang.SecurityException: Scripts of this workspace may not use files (/)"_s);
        QCOMPARE(f.returned("return $g('o').n;"), u"1"_s);
    }

    void objectsOfWaitingMessagesDoNotExhaustLaterRuns()
    {
        ScriptLimits limits;
        limits.memoryBytes = 16 << 20;
        ScriptFixture f(limits);
        std::vector<ValueMap> queue;
        for (int i = 0; i < 24; ++i) {
            QCOMPARE(f.returned("$c('o', {data: new ArrayBuffer(1 << 20)}); return 'put';"),
                     u"put"_s);
            queue.push_back(std::exchange(f.channelMap, {}));
        }
        f.channelMap = queue.front();
        QCOMPARE(f.returned("return $c('o').data.byteLength;"), u"1048576"_s);
    }

    void anUnchangedCopyIsNotWrittenBack()
    {
        ScriptFixture f;
        Neighbor other(f);
        f.returned("$g('x', <old/>);");
        PausedScript reader(f, "$g('x'); router.routeMessage('a', 'b');");
        other.returned("$g('x', <new/>);");
        reader.result();
        QCOMPARE(f.returned("return $g('x').name();"), u"new"_s);
    }

    void synchronizedValues()
    {
        for (const QByteArray map : {"globalMap", "globalChannelMap"}) {
            ScriptFixture f;
            QCOMPARE(f.returned(
                         "var m = " + map
                         + ", r = []; function t(g) { try { r.push(String(g())); } catch (e) { "
                           "r.push(e.javaException.getClass().getSimpleName()); } } "
                           "m.putSync('a', 'x'); m.put('b', 1); m.putAllSync({c: null, d: 'y'}); "
                           "t(() => m.getSync('a')); t(() => m.get('a')); "
                           "t(() => m.containsKeySync('b')); t(() => m.getSync('b')); "
                           "t(() => m.getSync('c')); t(() => m.lock('b')); t(() => m.unlock('a')); "
                           "m.lock('a'); m.lock('a'); m.unlock('a'); m.unlock('a'); "
                           "m.removeSync('a'); t(() => m.containsKeySync('a')); "
                           "m.clear(); t(() => m.getSync('d')); m.put('b', 1); m.clearSync(); "
                           "t(() => m.containsKeySync('d')); t(() => m.containsKey('b')); "
                           "return r.join();"),
                     u"x,null,false,NullPointerException,null,NullPointerException,"
                     "IllegalMonitorStateException,false,y,false,true"_s);
            QVERIFY(f.returned("channelMap.putSync('a', 1);").contains(u"only the global maps"_s));
        }
    }

    void locksExcludeOtherThreads()
    {
        ScriptFixture f;
        f.returned("globalMap.putSync('n', 0); $g('add', function () { globalMap.lock('n'); "
                   "var n = globalMap.getSync('n'); java.lang.Thread.sleep(1); "
                   "globalMap.putSync('n', n + 1); globalMap.unlock('n'); });");
        QCOMPARE(runOnThreads(f, u"$g('add')();"_s, 10), QStringList());
        // A script that does not unlock releases the lock when it ends.
        QCOMPARE(runOnThreads(f,
                              u"globalMap.lock('n'); var n = globalMap.getSync('n'); "
                              "java.lang.Thread.sleep(1); globalMap.putSync('n', n + 1);"_s,
                              10),
                 QStringList());
        QCOMPARE(f.returned("return globalMap.getSync('n') + 0;"), u"160"_s);
    }

    void haltingInterruptsAWaitForALock()
    {
        ScriptFixture f;
        Neighbor other(f);
        PausedScript holder(
            f, "globalMap.putSync('k', 1); globalMap.lock('k'); router.routeMessage('a', 'b');");
        PausedScript waiter(other,
                            "router.routeMessage('a', 'b'); try { globalMap.lock('k'); } "
                            "catch (e) {} return 'continued';");
        other.pool->requestStop();
        QCOMPARE(waiter.result(), u"<The script was stopped>"_s);
    }
};

MILLRACE_TEST(TestSharedObjects)

} // namespace tst_shared_objects

#include "tst_shared_objects.moc"
