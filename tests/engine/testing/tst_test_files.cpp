// SPDX-License-Identifier: GPL-3.0-or-later
// Tests the files in which tests are kept.
#include "engine/testing/test_files.h"
#include "tests/support/test_main.h"

namespace tst_test_files {

using namespace millrace;

class TestFilesTest : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void contentSurvivesGit_data()
    {
        QTest::addColumn<QByteArray>("content");
        QTest::newRow("CR") << QByteArray("MSH|^~\\&|A\rPID|1\r");
        QTest::newRow("LF") << QByteArray("a\n\nb");
        QTest::newRow("CRLF") << QByteArray("a\r\nb\r\n");
        QTest::newRow("mixed") << QByteArray("a\r\nb\rc\n\r");
        QTest::newRow("mixed with the symbol") << QByteArray("a\r\n\u240d\rb");
        QTest::newRow("binary") << QByteArray("\0\xff\r\n", 4);
        QTest::newRow("byte order mark") << QByteArray("\xef\xbb\xbfx");
        QTest::newRow("empty") << QByteArray("");
    }

    void contentSurvivesGit()
    {
        QFETCH(QByteArray, content);
        const ChannelTest test{
            .name = u"Ädmit / A01"_s,
            .input = content,
            .sourceMap = {{u"n"_s, qint32(5)}, {u"s"_s, u"x"_s}},
            .replies = {{1, {SimulatedReply::Kind::Timeout}},
                        {2, {SimulatedReply::Kind::Text, content}}},
            .ignored = {u"MSH-7"_s},
            .expected = {{u"d1/channelMap/a b"_s, content}, {u"d1/channelMap/a-b"_s, "other\n"}}};
        TestFiles files;
        QCOMPARE(*writeTest(files, test), u"ädmit-a01"_s);
        for (const bool convertsLineEnds : {false, true}) {
            for (QByteArray &file : files) {
                QVERIFY(!file.contains('\r'));
                if (convertsLineEnds)
                    file.replace("\n", "\r\n");
            }
            const ChannelTest read = readTests(files).at(0);
            QCOMPARE(read.damage, QString());
            QCOMPARE(read.name, test.name);
            QCOMPARE(read.input, content);
            QCOMPARE(mapToStored(read.sourceMap), mapToStored(test.sourceMap));
            QVERIFY(read.replies == test.replies);
            QCOMPARE(read.maps, test.maps);
            QCOMPARE(read.ignored, test.ignored);
            QCOMPARE(read.expected, test.expected);
        }
    }

    void renamesAndRefusesTakenNames()
    {
        TestFiles files{{u"README.md"_s, "notes"}};
        QVERIFY(writeTest(files, {.name = u"A"_s, .input = "MSH|^~\\&\rPID|1\r"}));
        QVERIFY(writeTest(files, {.name = u"A b"_s}));
        QCOMPARE(files[u"a/input.hl7"_s], "MSH|^~\\&\nPID|1\n");
        QCOMPARE(writeTest(files, {.name = u"a!"_s}).error().message,
                 u"There is already a test named \"A\""_s);
        QVERIFY(!writeTest(files, {.name = u"../"_s}));
        QVERIFY(writeTest(files, {.folder = u"a"_s, .name = u"C"_s}));
        QCOMPARE(files.keys().join(u' '),
                 u"README.md a-b/input.txt a-b/test.json c/input.txt c/test.json"_s);
    }

    void namesWhatIsWrong_data()
    {
        QTest::addColumn<QByteArray>("members");
        const auto row = [](const char *damage, const QByteArray &members) {
            QTest::newRow(damage) << members;
        };
        row("line 2: ", "\n<<<<<<< HEAD");
        row("\"ignored\" is not known", R"("input":"a","ignored":[])");
        row("\"input\" is missing", R"("maps":[])");
        row("the file \"x\" is missing", R"("input":{"file":"x","form":"lf"})");
        row("the form of \"test.json\"", R"("input":{"file":"test.json","form":"dos"})");
        row("\"ignore\" must be a list", R"("input":"a","ignore":"MSH-7")");
        row("\"globalMap\" is not one of", R"("input":"a","maps":["globalMap"])");
        row("the reply of d1 must", R"("input":"a","replies":{"d1":"no"})");
        row("\"Lab\" is not a destination", R"("input":"a","replies":{"Lab":"ack"})");
    }

    void namesWhatIsWrong()
    {
        QFETCH(QByteArray, members);
        const QString damage =
            readTests({{u"t/test.json"_s, R"({"name":"T","expected":{},)" + members + '}'}})
                .at(0)
                .damage;
        QVERIFY2(damage.startsWith(u"t/test.json: "_s + QLatin1String(QTest::currentDataTag())),
                 qPrintable(damage));
    }
};

MILLRACE_TEST(TestFilesTest)

} // namespace tst_test_files

#include "tst_test_files.moc"
