// SPDX-License-Identifier: GPL-3.0-or-later
// Checks that scripts cannot tell whether an ER7 message reached them as a view or as XML text.
//
// MILLRACE_LAZY_ROUNDS sets the number of random messages.
#include "engine/datatype/data_type.h"
#include "engine/script/e4x/xml_list.h"
#include "engine/script/e4x/xml_list_cache.h"
#include "tests/engine/script/script_fixture.h"
#include "tests/support/nightly.h"
#include "tests/support/paths.h"
#include "tests/support/test_main.h"

#include <random>

namespace tst_lazy_xml {

using namespace millrace;

const QByteArrayList statements{
    "1;",
    "msg.PID['PID.5']['PID.5.1'] = msg.PID['PID.5']['PID.5.1'].toString() + '_X';",
    "msg.PID['PID.3'][0]['PID.3.1']['PID.3.1.2'] = 'a^b&c';",
    "msg.PID['PID.12']['PID.12.3'] = ' <late> ';",
    "msg.PID['PID.2'] = '';",
    "msg.PID['PID.3.1'] = 'stray';",
    "msg['PID.3'] = 'stray';",
    "msg.MSH['MSH.1'] = '#';",
    "msg.MSH['MSH.2'] = '@*!%';",
    "msg.MSH['MSH.2'] = '';",
    "delete msg.MSH;",
    "delete msg.OBX[0];",
    "delete msg.PID['PID.3'];",
    "msg.appendChild(msg.OBX[0].copy());",
    "msg.prependChild(msg.PID[0]);",
    "msg.PID['PID.7'] = msg.OBX[0]['OBX.3'];",
    "msg.PID['PID.3'][0].appendChild(msg.OBX[0]['OBX.3'][0]['OBX.3.2']);",
    "msg.OBX[0].appendChild(msg.MSH['MSH.2']);",
    "msg.OBX[0].setLocalName('NTE');",
    "msg.OBX[0]['OBX.3'][0].setName('OBX.9');",
    "msg.OBX[0].setLocalName('a b');",
    "msg.OBX[0].@id = 'x';",
    "msg.OBX[0].setNamespace(new Namespace('urn:a'));",
    "msg.addNamespace(new Namespace('', 'urn:a'));",
    "msg.OBX[0].setChildren('text');",
    "msg.OBX[0].appendChild('text');",
    "msg.OBX[0]['OBX.5'] = '\\ud800 \\0 \\r\\n \\u{1f600}';",
    "msg.appendChild(<ZZZ><ZZZ.2><!-- a --><![CDATA[<b>]]></ZZZ.2></ZZZ>);",
    "msg.appendChild(<ZZZ><ZZZ.x/></ZZZ>);",
    "msg.appendChild(<ZZZ/>);",
    "msg = msg.PID[0];",
    "msg = msg.OBX[0]['OBX.3'][0];",
    "msg.normalize();",
    "channelMap.put('seen', msg.toXMLString());",
    "channelMap.put('seen', msg..*.length() + ' ' + msg.OBX.(/a/.test(*)).length());",
    "globalMap.put('shared', msg); globalMap.get('shared').OBX[0]['OBX.1'] = '9';",
    "tmp.appendChild(msg.PID[0]); tmp.appendChild(msg.OBX);",
    "tmp.EVN['EVN.2'] = msg.PID['PID.3'][0]['PID.3.1'].toString();",
};

class Generator
{
public:
    explicit Generator(unsigned seed) : m_random(seed) {}

    qsizetype below(qsizetype limit) { return qsizetype(m_random() % size_t(limit)); }
    QByteArray oneOf(const QByteArrayList &choices) { return choices[below(choices.size())]; }

    QByteArray message()
    {
        QByteArray text = below(3) > 0
            ? "MSH|^~\\&|A|B||||ADT^A01"
            : oneOf({"MSH|^~&|A", "MSH|^~|A", "MSH|^~\\&#|A", "MSH#@*!%#A@b", "MSH|§~\\&|A§b",
                     "MSH||A", "FHS|@*!%|a@b\rMSH|^~\\&|A", "msh|^~\\&|A", "EVN|1",
                     "MSH|^^\\&|A^b"});
        for (const char *name : {"PID", "OBX", "OBX", ""}) {
            text += oneOf({"\r", "\r", "\n", "\r\n"});
            text += *name
                ? QByteArray(name)
                : oneOf({"NTE", "ZZ1", "MSH", "BHS", "z", "NTE", "ZZ1", " A", "A.1", "1A", ""});
            text += below(20) > 0 ? "|" : "";
            for (qsizetype i = below(40); i > 0; --i) {
                text += oneOf({"|",
                               "|",
                               "|",
                               "^",
                               "^",
                               "~",
                               "&",
                               "a",
                               "bc",
                               " ",
                               "\t",
                               "<",
                               "]]>",
                               "\"",
                               "\\E\\",
                               "ü",
                               "\xf0\x9f\x98\x80",
                               "\xef\xbb\xbf",
                               "\xef\xbf\xbf",
                               "\x01",
                               "\xc2\x85",
                               "@",
                               "#",
                               "§",
                               "a text that does not fit into a node"});
            }
        }
        return below(50) == 0 ? text
                + oneOf({"\xfc", "\xed\xa0\x80", QByteArray("\0a", 2), QByteArray(10'001, '^'),
                         QByteArray(10'001, '|')})
                              : text;
    }

private:
    std::mt19937 m_random;
};

std::unique_ptr<DataType> hl7(const char *turnedOff = nullptr)
{
    PropertyTree properties;
    if (turnedOff)
        properties.set(QByteArray("serializationProperties/") + turnedOff, "false");
    auto type = DataTypeRegistry().create(u"HL7V2"_s, properties);
    return std::move(*type);
}

enum class Way { Text, View };

// Returns all that can be observed of a transformer's run. Counts the runs that needed no XML text.
QByteArrayList transform(ScriptFixture &f, ScriptId script, const DataType &type, Way way,
                         const QByteArray &message, const QByteArray &outboundTemplate,
                         int &lazyRuns)
{
    FilterTransformerInput input;
    input.messageView = way == Way::View ? type.view(message) : nullptr;
    const Result<QByteArray> xml = input.messageView ? QByteArray() : type.serialize(message);
    if (!xml)
        return {xml.error().message.toUtf8()};
    input.message = *xml;
    if (!outboundTemplate.isEmpty()) {
        input.outboundTemplate = *type.serialize(outboundTemplate);
        input.templateView = way == Way::View ? type.view(outboundTemplate) : nullptr;
    }
    f.channelMap.clear();
    const auto outcome = f.pool->runFilterTransformer(script, f.context, input);
    if (!outcome.value)
        return {outcome.failure->message.toUtf8()};
    const std::optional<LazyXml> &lazy = outcome.value->lazyMessage;
    lazyRuns += lazy.has_value();
    const Result<QByteArray> er7 = lazy ? type.deserializeLazy(*lazy)
                                        : type.deserialize(outcome.value->message);
    return {lazy ? lazy->toText() : outcome.value->message,
            er7 ? *er7 : er7.error().message.toUtf8(),
            f.channelMap.value(u"seen"_s).toText().toUtf8()};
}

ScriptId compile(ScriptFixture &f, const QByteArray &script)
{
    return *f.pool->compileFilterTransformer({u"Source"_s, {}, {ScriptFixture::step(script)}});
}

QByteArray results(int count)
{
    return "MSH|^~\\&|A|B|||||ORU^R01\r" + QByteArray("OBX|1|NM|a^b||5\r").repeated(count);
}

class TestLazyXml : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void viewAndTextAgree()
    {
        const std::unique_ptr<DataType> types[] = {hl7(), hl7(), hl7("handleRepetitions"),
                                                   hl7("handleSubcomponents"),
                                                   hl7("convertLineBreaks")};
        const int rounds = std::max(qEnvironmentVariableIntValue("MILLRACE_LAZY_ROUNDS"), 1500);
        ScriptFixture f;
        int lazyRuns = 0;
        for (int round = 0; round < rounds; ++round) {
            Generator random{unsigned(round)};
            QByteArray source;
            for (qsizetype i = random.below(3); i >= 0; --i)
                source += "try { " + random.oneOf(statements) + " } catch (e) {}\n";
            const ScriptId script = compile(f, source);
            const DataType &type = *types[random.below(5)];
            const QByteArray message = random.message();
            const QByteArray outbound = source.contains("tmp")
                ? random.oneOf({"MSH|^~\\&|T|||||ORU\rEVN|a^b|", "MSH|@*!%|T|||||ORU\rEVN|a@b|"})
                : QByteArray();
            const auto expected = transform(f, script, type, Way::Text, message, outbound,
                                            lazyRuns);
            const auto actual = transform(f, script, type, Way::View, message, outbound, lazyRuns);
            if (actual != expected)
                qWarning() << round << source << message;
            QCOMPARE(actual, expected);
        }
        QVERIFY2(lazyRuns > rounds / 4, QByteArray::number(lazyRuns));
    }

    void untouchedSegmentsFollowNewDelimiters()
    {
        ScriptFixture f;
        const ScriptId script = compile(f,
                                        R"(msg.MSH['MSH.1'] = '|'; msg.MSH['MSH.2'] = '^~\\&';)");
        const QByteArray expected = "MSH|^~\\&|T||||||ORU\rPID|a^b&c~d\r";
        int lazyRuns = 0;
        for (const char delimiter : {'|', '^', '~', '&'}) {
            const QByteArray message = QByteArray(expected).replace(delimiter, '#');
            QCOMPARE(transform(f, script, *hl7(), Way::View, message, {}, lazyRuns).value(1),
                     expected);
        }
        QCOMPARE(lazyRuns, 4);
    }

    void untouchedSegmentsTakeLittleMemory()
    {
        ScriptFixture f({.memoryBytes = 8 << 20});
        const ScriptId script = compile(f, "msg.OBX[9999]['OBX.5']['OBX.5.1'] = '6';");
        int lazyRuns = 0;
        const QByteArray message = results(10'000);
        QCOMPARE(transform(f, script, *hl7(), Way::View, message, {}, lazyRuns).value(1),
                 message.chopped(2) + "6\r");
        QVERIFY(
            transform(f, script, *hl7(), Way::Text, message, {}, lazyRuns)[0].contains("memory"));
    }

    // Comparing and searching do not look at the limit themselves.
    void aLimitNeverLeavesAPartialMessage()
    {
        ScriptFixture f({.memoryBytes = 8 << 20});
        int lazyRuns = 0;
        for (const char *script : {"'x' in msg.OBX;", "msg == msg.copy();", "msg.ZZZ.a;"}) {
            const QByteArray message = results(10'000) + "ZZZ" + QByteArray(100'000, '|');
            const QByteArrayList seen = transform(
                f, compile(f, QByteArray(script) + " 'x' in msg.ZZZ;"), *hl7(), Way::View, message,
                {}, lazyRuns);
            QVERIFY2(seen[0].contains("memory"), script);
        }
    }

    void aTreeThatOutlivesALimitIsComplete()
    {
        e4x::E4xLimits limits{.maxBytes = 1000, .shouldStop = [] { return true; }};
        const e4x::XmlPoolRef pool(e4x::XmlPool::create(limits));
        const e4x::XmlRef root(pool->newDocument(hl7()->view(results(5000))));
        QCOMPARE(root->childCount(), 5001);
        QVERIFY_THROWS_EXCEPTION(std::bad_alloc, root->height());
        limits.maxBytes = 1 << 30;
        QCOMPARE(root->lastChild()->childCount(), 5);
        QCOMPARE(root->firstChild()->childCount(), 9);
    }

    void cachedListsFollowChanges()
    {
        ScriptFixture f;
        const ScriptId script = compile(f, R"(
            var seen = [], before = msg.OBX;
            var note = () => seen.push(msg.OBX.length() + '/' + msg.children().length());
            note(); delete msg.OBX[0];
            note(); msg.OBX[0].setLocalName('NTE');
            note(); msg.appendChild(<OBX/>); msg.children().length();
            note(); msg.OBX[1] = <ZZZ/>;
            note(); var own = msg.OBX; own += <OBX/>;
            note(); channelMap.put('seen', seen.join(' ') + ' ' + before.length());)");
        int lazyRuns = 0;
        QCOMPARE(transform(f, script, *hl7(), Way::View, results(200), {}, lazyRuns).value(2),
                 "200/201 199/200 198/200 199/201 198/201 198/201 200");
    }

    void cachedListsAgreeWithAModel()
    {
        QFile file(test::sourcePath("tests/engine/script/data/list_edits.js"));
        QVERIFY(file.open(QIODevice::ReadOnly));
        const QByteArray script = file.readAll();
        ScriptFixture f;
        for (int seed = 1; seed <= (test::isNightly() ? 60 : 4); ++seed)
            QCOMPARE(f.returned(script + "return tryEdits(" + QByteArray::number(seed) + ");"),
                     u"equal"_s);
    }

    void repeatedSearchesShareOneResult()
    {
        e4x::E4xLimits limits;
        const e4x::XmlPoolRef pool(e4x::XmlPool::create(limits));
        e4x::XmlListCache cache(*pool);
        const e4x::XmlRef root(pool->newDocument(hl7()->view(results(200))));
        const e4x::XmlKey key{pool->intern("OBX"), pool->empty()};
        const e4x::XmlListRef first = e4x::XmlList::find(*pool, root, key);
        first->at(7)->removeChildren();
        const e4x::XmlListRef second = e4x::XmlList::create(*pool);
        QVERIFY(cache.find(*root, e4x::XmlAxis::Children, key, *second));
        QCOMPARE(second->at(199), first->at(199));
    }
};

MILLRACE_TEST(TestLazyXml)

} // namespace tst_lazy_xml

#include "tst_lazy_xml.moc"
