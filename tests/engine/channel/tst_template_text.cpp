// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/base/literals.h"
#include "engine/channel/settings/outgoing_properties.h"
#include "engine/channel/spi/template_text.h"
#include "engine/model/values/script_array.h"
#include "tests/support/test_main.h"

#include "engine/model/message/response.h"

#include <QtTest>

namespace tst_template_text {

using namespace millrace;

namespace {

Value scriptValue(std::shared_ptr<const ScriptObject> object)
{
    return object;
}

} // namespace

class TestTemplateText : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void renders_data();
    void renders();
    void bytesPassUnchanged();
    void uuidAndCountDiffer();
    void uuidIsOneInATemplate();
    void reportsProblem();
    void warnsOfReferencesLeftAsText();
};

void TestTemplateText::renders_data()
{
    QTest::addColumn<QByteArray>("text");
    QTest::addColumn<QByteArray>("expected");
    const auto row = [](const char *text, const char *expected) {
        QTest::newRow(text) << QByteArray(text) << QByteArray(expected);
    };
    row("no reference", "no reference");
    row("${message.encodedData}", "ENC");
    row("$message.encodedData", "ENC");
    row("${message.rawData}|${message.messageId}", "RAW|42");
    row("${message.getMessageId()}", "42");
    row("${key}", "response"); // response before connector before channel
    row("${only_channel}", "c");
    row("$only_channel.", "c.");
    row("${number}", "5.0"); // a JavaScript number is a Double
    row("${integer}", "5");
    row("${nothing} $!{nothing}.", "${nothing} .");
    row("${missing}", "${missing}");
    row("$!{missing}", "");
    row("$!missing.", ".");
    row("${maps.get('with space')}", "spaced");
    row("${http-code}", "200");
    row("$5 and $$ and ${1first} $only_channel", "$5 and $$ and ${1first} c");
    row("${unclosed", "${unclosed");
    row("#if(1)y#end", "#if(1)y#end"); // without a '$' it is no template
    row("#if($only_channel)y#end#stop", "y");
    row("${array} ${array.length} ${array[1]} ${object} ${object.k}", "a,b 2 b [object Object] v");
    row("${javaList} ${javaMap} ${javaMap.k} ${javaDate}",
        "[x, 1.0] {k=v} v Thu Jan 01 00:00:00 UTC 1970");
    row("#foreach($x in $array)<$x>#end ${reply.status} ${reply.message} ${reply}",
        "<a><b> SENT done SENT");
    row("${maps.get('key')} ${maps.key} ${maps}x",
        "channel channel com.mirth.connect.util.ValueReplacer.MapToolx");
    row("${maps.maps} ${maps.get('nope')}", "a variable ${maps.get('nope')}");
    row("${message.source}/${message.type}/${message.id}",
        "${message.source}/${message.type}/${message.id}");
    row("${message.encodedData.length()} ${message.getEncodedData().toLowerCase()}", "3 enc");
    row("${HASH}", "0e2949889231a1675ea2ba36dc38c797f061931418fff197c0dde33f1db33329");
    row("${UUID.length()} ${SYSTIME.length()} ${originalFilename.endsWith('.dat')}", "36 13 true");
    row("${channelId}/${channelName}", "id/name");
    row("${message.status}", "QUEUED");
    row("${message.chainId}", "${message.chainId}");
    row("a$", "a$");
}

void TestTemplateText::renders()
{
    QFETCH(QByteArray, text);
    QFETCH(QByteArray, expected);
    ConnectorMessage m;
    m.messageId = 42;
    m.channelId = u"id"_s;
    m.channelName = u"name"_s;
    m.raw = Content{"RAW", {}};
    m.encoded = Content{"ENC", {}};
    m.connectorMap = {{u"mirth_source"_s, u"SENDFAC"_s}};
    m.channelMap = {
        {u"key"_s, u"channel"_s},
        {u"only_channel"_s, u"c"_s},
        {u"number"_s, 5.0},
        {u"integer"_s, qint32(5)},
        {u"with space"_s, u"spaced"_s},
        {u"http-code"_s, u"200"_s},
        {u"nothing"_s, Value()},
        {u"maps"_s, u"a variable"_s},
        {u"array"_s, scriptValue(std::make_shared<ScriptArray>(ValueList{u"a"_s, u"b"_s}))},
        {u"object"_s, scriptValue(std::make_shared<ScriptRecord>(ValueObject{{u"k"_s, u"v"_s}}))},
        {u"javaList"_s, ValueList{u"x"_s, 1.0}},
        {u"javaMap"_s, ValueObject{{u"k"_s, u"v"_s}}},
        {u"javaDate"_s, DateValue{0}},
        {u"reply"_s, Response{MessageStatus::Sent, "done", {}, {}, ResponseCheck::None}}};
    m.responseMap = {{u"key"_s, u"response"_s}};
    QCOMPARE(TemplateText(text).render({&m, {}}).value(), expected);
}

void TestTemplateText::bytesPassUnchanged()
{
    QByteArray every;
    for (int c = 0; c < 256; ++c)
        every += char(c);
    every.replace('$', '.');
    ConnectorMessage m;
    m.encoded = Content{every, {}};
    QCOMPARE(TemplateText(every).render({&m, {}}).value(), every);
    QCOMPARE(TemplateText("<${message.encodedData}>").render({&m, {}}).value(), '<' + every + '>');
}

void TestTemplateText::uuidAndCountDiffer()
{
    const TemplateText text("${UUID} ${COUNT}");
    QVERIFY(text.render({}).value() != text.render({}).value());
    QCOMPARE(TemplateText("${UUID}").render({}).value().size(), qsizetype(36));
}

void TestTemplateText::uuidIsOneInATemplate() // As in OIE, only COUNT changes on each use.
{
    const QByteArrayList parts =
        TemplateText("${UUID} ${UUID} ${COUNT} ${COUNT}").render({}).value().split(' ');
    QCOMPARE(parts[0], parts[1]);
    QCOMPARE(parts[3].toInt(), parts[2].toInt() + 1);
}

void TestTemplateText::reportsProblem()
{
    QVERIFY(TemplateText("#if(").problem().isEmpty()); // no '$', no template
    QVERIFY(TemplateText("$x").problem().isEmpty());
    const TemplateText broken("$x #if($x)");
    QVERIFY(!broken.problem().isEmpty());
    QVERIFY(!broken.hasReferences());
    QCOMPARE(broken.render({}).value(), QByteArray("$x #if($x)"));
    QVERIFY(!TemplateText("$x and ${with space}").render({}));
}

void TestTemplateText::warnsOfReferencesLeftAsText()
{
    ConnectorTypeInfo type;
    PropertyTree configured;
    const auto add = [&](const QByteArray &key, TemplateTarget target, const QByteArray &text) {
        PropertySpec &spec = type.properties.emplace_back();
        spec.key = key;
        spec.label = QString::fromUtf8(key);
        spec.use = PropertyUse::Template;
        spec.target = target;
        configured.set(key, text);
    };
    add("body", TemplateTarget::Content, "${a} ${a} $!{b} #if($c)#end ${DICOMMESSAGE} ${data}");
    add("url", TemplateTarget::Url, "http://host/Patient/$everything");
    add("password", TemplateTarget::Password, "pa$word");
    add("query", TemplateTarget::Sql, "CALL f(${d})");
    add("typo", TemplateTarget::Content, "${ data } ${a:b} ${ATTACH:1}");
    add("broken", TemplateTarget::Content, "US$x[");
    ConnectorMessage message;
    message.channelMap.insert(u"data"_s, u"${e}"_s);
    Diagnostics warnings;
    QStringList unsetCredentials;
    QVERIFY(
        OutgoingProperties(configured, type).render({&message, {}}, warnings, unsetCredentials));
    QCOMPARE(
        textsOf(warnings),
        (QStringList{u"${a} has no value and was left as text in the setting \"body\"."_s,
                     u"${d} has no value and was left as text in the setting \"query\"."_s,
                     u"${ data } has no value and was left as text in the setting \"typo\"."_s,
                     u"${a:b} has no value and was left as text in the setting \"typo\"."_s,
                     u"The setting \"broken\" is not a valid template and was used as text."_s}));
}

MILLRACE_TEST(TestTemplateText)

} // namespace tst_template_text

#include "tst_template_text.moc"
