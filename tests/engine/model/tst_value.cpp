// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/base/literals.h"
#include "engine/model/message/response.h"
#include "engine/model/values/value.h"
#include "tests/support/test_main.h"

#include <QJsonArray>
#include <QJsonObject>
#include <QTest>

#include <cmath>
#include <limits>

namespace tst_value {

using namespace millrace;

namespace {

class MarkUp : public ScriptObject
{
public:
    QString text() const override { return u"<a/>"_s; }
};

Response reply(const QByteArray &message)
{
    Response response;
    response.status = MessageStatus::Error;
    response.message = message;
    response.statusMessage = u"why"_s;
    response.error = u"all of it"_s;
    return response;
}

Value list()
{
    return ValueList{qint32(1), 2.5, u"a\"b"_s, Value(), true};
}

Value object() // not in the order of its names
{
    return ValueObject{{u"z"_s, 1.0}, {u"a"_s, ValueList{u"x"_s}}, {u"n"_s, std::nan("")}};
}

} // namespace

class TestValue : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void text_data();
    void text();
    void plainJson();
    void survivesStoring_data();
    void survivesStoring();
    void storedResponseKeepsByteOrderMark();
    void responseSurvivesStoring();
    void scriptObjectsAreStoredAsTheirText();
    void rejectsUnreadableInput();
    void preservesUnknownValues();
};

void TestValue::text_data()
{
    QTest::addColumn<Value>("value");
    QTest::addColumn<QString>("text");
    const auto row = [](const char *title, Value value, const char *text) {
        QTest::newRow(title) << std::move(value) << QString::fromUtf8(text);
    };
    row("null", {}, "null");
    row("true", true, "true");
    row("Integer", qint32(5), "5");
    row("Long", qint64(1) << 40, "1099511627776");
    row("Double", 5.0, "5.0");
    row("fraction", 0.1, "0.1");
    row("negative", -2.5, "-2.5");
    row("negative zero", -0.0, "-0.0");
    row("below ten million", 9999999.0, "9999999.0");
    row("ten million", 1e7, "1.0E7");
    row("large", 1.2345e21, "1.2345E21");
    row("small", 0.001, "0.001");
    row("smaller", 0.00012, "1.2E-4");
    row("not a number", std::nan(""), "NaN");
    row("infinite", -HUGE_VAL, "-Infinity");
    row("text", u"é"_s, "é");
    row("bytes", QByteArray("\0\xff", 2), "AP8=");
    row("date", DateValue{0}, "1970-01-01 00:00:00.0 UTC");
    row("date with hundredths", DateValue{70}, "1970-01-01 00:00:00.70 UTC");
    row("response", reply("the reply"), "the reply");
    row("list", list(), "[1,2.5,\"a\\\"b\",null,true]");
    row("object", object(), "{\"z\":1,\"a\":[\"x\"],\"n\":null}");
    row("script object", std::shared_ptr<const ScriptObject>(std::make_shared<MarkUp>()), "<a/>");
}

void TestValue::text()
{
    QFETCH(const Value, value);
    QFETCH(const QString, text);
    QCOMPARE(value.toText(), text);
}

void TestValue::plainJson()
{
    QCOMPARE(valueToPlainJson(5.0), QJsonValue(5));
    QCOMPARE(valueToPlainJson({}), QJsonValue(QJsonValue::Null));
    QCOMPARE(valueToPlainJson(std::nan("")), QJsonValue(u"NaN"_s));
    QCOMPARE(valueToPlainJson(DateValue{0}), QJsonValue(u"1970-01-01 00:00:00.0 UTC"_s));
    QCOMPARE(valueToPlainJson(QByteArray("ab")), QJsonValue(u"YWI="_s));
    QCOMPARE(valueToPlainJson(list()).toArray().size(), 5);
    QCOMPARE(valueToPlainJson(object()).toObject().value(QLatin1String("z")), QJsonValue(1));
    QCOMPARE(valueToPlainJson(reply("r")).toObject().value(QLatin1String("status")),
             QJsonValue(u"ERROR"_s));
}

void TestValue::survivesStoring_data()
{
    QTest::addColumn<Value>("value");
    QTest::newRow("null") << Value();
    QTest::newRow("false") << Value(false);
    QTest::newRow("Integer") << Value(std::numeric_limits<qint32>::min());
    QTest::newRow("Long") << Value(std::numeric_limits<qint64>::max());
    QTest::newRow("Double") << Value(0.1);
    QTest::newRow("whole Double") << Value(3.0);
    QTest::newRow("large Double") << Value(1e300);
    QTest::newRow("infinite") << Value(HUGE_VAL);
    QTest::newRow("text") << Value(u"a\"\\\u0001\u00e9\U0001f600"_s);
    QTest::newRow("empty text") << Value(QString());
    QTest::newRow("byte order mark") << Value(u"\ufeffa"_s);
    QTest::newRow("text like a tag") << Value(u"{\"i\":5}"_s);
    QTest::newRow("bytes") << Value(QByteArray("\0\xff", 2));
    QTest::newRow("date") << Value(DateValue{1704206045067});
    QTest::newRow("list") << list();
    QTest::newRow("object") << Value(ValueObject{{u"a"_s, ValueList{u"x"_s}}, {u"b"_s, qint32(1)}});
}

void TestValue::storedResponseKeepsByteOrderMark()
{
    Response response;
    response.message = "\xef\xbb\xbf<ok/>";
    const Result<ValueMap> map = mapFromStored(mapToStored({{u"\ufeffkey"_s, response}}));
    QVERIFY(map && map->contains(u"\ufeffkey"_s));
    QCOMPARE(map->first().response()->message, response.message);
}

void TestValue::survivesStoring()
{
    QFETCH(const Value, value);
    const Result<ValueMap> map = mapFromStored(mapToStored({{u"key"_s, value}}));
    QVERIFY(map.ok());
    const Value read = map->value(u"key"_s);
    QCOMPARE(read.variant().index(), value.variant().index());
    QCOMPARE(read.toText(), value.toText());
    if (const ValueList *items = value.list()) {
        for (size_t i = 0; i < items->size(); ++i)
            QCOMPARE((*read.list())[i].variant().index(), (*items)[i].variant().index());
    }
}

void TestValue::responseSurvivesStoring()
{
    for (const QByteArray &message :
         {QByteArray("MSH|\xc3\xa9\r"), QByteArray("\xff\0", 2), QByteArray()}) {
        const Response response = reply(message);
        const Result<ValueMap> map = mapFromStored(mapToStored({{u"d1"_s, response}}));
        const Response *read = map->value(u"d1"_s).response();
        QVERIFY(read);
        QCOMPARE(read->status, response.status);
        QCOMPARE(read->message, response.message);
        QCOMPARE(read->statusMessage, response.statusMessage);
        QCOMPARE(read->error, response.error);
    }
    QVERIFY(!Response::fromStored("{\"status\":\"GONE\"}").ok());
    QVERIFY(!Response::fromStored("junk").ok());
    QCOMPARE(Response::fromStored("junk").error().code, ErrorCode::Corrupt);
}

void TestValue::scriptObjectsAreStoredAsTheirText()
{
    const Result<ValueMap> map = mapFromStored(
        mapToStored({{u"x"_s, std::shared_ptr<const ScriptObject>(std::make_shared<MarkUp>())}}));
    QCOMPARE(*map->value(u"x"_s).get<QString>(), u"<a/>"_s);
}

void TestValue::rejectsUnreadableInput()
{
    for (const char *stored : {"", "[1]", "{\"a\":", "\xff"}) {
        const Result<ValueMap> map = mapFromStored(stored);
        QVERIFY2(!map.ok(), stored);
        QCOMPARE(map.error().code, ErrorCode::Corrupt);
    }
    QVERIFY(mapFromStored("{}")->isEmpty());
}

void TestValue::preservesUnknownValues()
{
    const Result<ValueMap> map = mapFromStored("{\"k\":{\"newer\":[1]}}");
    QVERIFY(map.ok());
    QCOMPARE(map->value(u"k"_s).toText(), u"{\"newer\":[1]}"_s);
}

MILLRACE_TEST(TestValue)

} // namespace tst_value

#include "tst_value.moc"
