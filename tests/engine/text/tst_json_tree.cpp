// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/base/literals.h"
#include "engine/text/json_tree.h"
#include "tests/support/test_main.h"

namespace tst_json_tree {

using namespace millrace;

class TestJsonTree : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void preservesOrderDuplicatesAndNumbers()
    {
        const QByteArray json = "{\"b\":1.50,\"a\":[{},[],null],\"b\":\"\\ud800\\n\\\\\"}";
        QCOMPARE(writeJson(parseJson(json).value(), JsonLayout::Compact).value(), json);
    }

    void rejectsMalformedInput()
    {
        for (const char *json : {"", "[1,]", "[1}", "{1:2}", "[", "01", "1 2", "\"", "\"\\\"",
                                 "\"\\x\"", "\"\\u12\"", "\"\n\""})
            QVERIFY2(!parseJson(json), json);
        QVERIFY(!parseJson(QByteArray(100'000, '[')));
        QCOMPARE(parseJson("[1 2]").error().message, u"The JSON is malformed at byte 3"_s);
    }
};

MILLRACE_TEST(TestJsonTree)

} // namespace tst_json_tree

#include "tst_json_tree.moc"
