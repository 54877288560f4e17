// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/base/literals.h"
#include "engine/text/charset.h"
#include "engine/text/kept_bytes.h"
#include "tests/support/test_main.h"

namespace tst_charset {

using namespace millrace;

// The expected values in the tables were recorded from OpenJDK 17.
class TestCharset : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void keepsControlCharacters()
    {
        const QByteArray controls = "\x0b\x1a\x1c\x7f\r";
        for (const QString &name :
             {u"Cp437"_s, u"Cp850"_s, u"Shift_JIS"_s, u"GBK"_s, u"Cp1252"_s}) {
            const Charset charset = Charset::named(name).value();
            QCOMPARE(charset.toUtf8(controls), controls);
            QCOMPARE(charset.fromUtf8(controls), controls);
        }
    }

    void encodesLikeJava()
    {
        const auto row = [](const char *name, const char *text, const char *hex) {
            const Charset charset = Charset::find(QString::fromUtf8(name)).value();
            QCOMPARE(charset.fromUtf8(text).toHex(), hex);
        };
        row("US-ASCII", "a\u00e9\u20ac\u65e5\U0001f600", "613f3f3f3f");
        row("latin1", "a\u00e9\u20ac\u65e5\U0001f600", "61e93f3f3f");
        row("ISO8859_1", "a\u00e9\u20ac\u65e5\U0001f600", "61e93f3f3f");
        row("ISO-8859-15", "a\u00e9\u20ac\u65e5\U0001f600", "61e9a43f3f");
        row("Cp1252", "a\u00e9\u20ac\u65e5\U0001f600", "61e9803f3f");
        row("IBM037", "a\u00e9\u20ac\u65e5\U0001f600", "81513f3f3f");
        row("Shift_JIS", "a\u65e5\U0001f600", "6193fa3f");
        row("EUC-KR", "a\u00e9\u65e5\U0001f600", "613feced3f");
        row("ISO-2022-JP", "a\u65e5", "611b2442467c1b2842");
        row("UTF8", "a\u00e9\u20ac\u65e5\U0001f600", "61c3a9e282ace697a5f09f9880");
        row("UTF-16", "a\u00e9\u20ac\u65e5\U0001f600", "feff006100e920ac65e5d83dde00");
        row("UnicodeLittle", "a\u00e9\u20ac\u65e5\U0001f600", "fffe6100e900ac20e5653dd800de");
        row("UTF-16LE", "a\u00e9\u20ac\u65e5\U0001f600", "6100e900ac20e5653dd800de");
        row("UTF-16BE", "a\u00e9\u20ac\u65e5\U0001f600", "006100e920ac65e5d83dde00");
        row("UTF-32", "a\u00e9\u20ac\u65e5\U0001f600", "00000061000000e9000020ac000065e50001f600");
        row("Cp1252", "\032\u65e5\u200b", "1a3f3f");
        row("UTF-16", "", "");
        row("UTF-16LE", "\ufeffa", "fffe6100");
    }

    void keepsContradictingBytes()
    {
        const auto row = [](const char *name, const char *hex, const char *start) {
            const Charset charset = Charset::find(QString::fromUtf8(name)).value();
            const QByteArray bytes = QByteArray::fromHex(hex);
            QVERIFY(!charset.decode(bytes));
            const QByteArray text = charset.keep(bytes);
            QVERIFY(hasKeptBytes(text));
            const TextRun first = textRunsOf(text).first();
            QCOMPARE(first.isKept ? QByteArray() : first.content, start);
            QCOMPARE(withRestoredBytes(text), bytes);
            QCOMPARE(withRestoredBytes(withEscapedBytes(text)), bytes);
            QCOMPARE(charset.fromUtf8(text), bytes);
        };
        row("UTF-8", "61b567", "a");
        row("UTF-8", "61edb280", "a"); // It looks like an escape.
        row("UTF-8", "61edb280ff", "a");
        row("ISO-8859-1", "61c3bc", "a");
        row("US-ASCII", "61e9", "a");
        row("Shift_JIS", "61837cff", "a"); // 7c is the second byte of a character.
        row("UTF-16BE", "006100", "");
    }

    void decodesLikeJava()
    {
        const auto row = [](const char *name, const char *hex, const char *text) {
            const Charset charset = Charset::find(QString::fromUtf8(name)).value();
            const QByteArray bytes = QByteArray::fromHex(hex);
            QCOMPARE(charset.toUtf8(bytes), text);

            MemorySource memory(bytes);
            Utf8Source source(memory, charset);
            const QByteArray streamed = readAll(source).value();
            const bool isMalformed = QByteArrayView(text).contains("\ufffd");
            QCOMPARE(isMalformed ? charset.fromUtf8(streamed) : streamed,
                     isMalformed ? bytes : QByteArray(text));

            CharsetDecoder decoder(charset);
            QByteArray byteByByte;
            for (const char byte : bytes)
                byteByByte += decoder.decode({&byte, 1}, CharsetDecoder::Chunk::More);
            byteByByte += decoder.decode({}, CharsetDecoder::Chunk::Last);
            QCOMPARE(byteByByte, text);
        };
        row("US-ASCII", "61e9", "a\ufffd");
        row("Cp1252", "80e9", "\u20ac\u00e9");
        row("UTF-16", "006100e9", "a\u00e9");
        row("UTF-16", "fffe6100e900", "a\u00e9");
        row("UTF-16", "feffd83dde00", "\U0001f600");
        row("UTF-16BE", "006100", "a\ufffd");
        row("UTF-16LE", "fffe6100", "\ufeffa");
        row("UTF-32", "00000061", "a");
        row("UTF-32", "fffe000061000000", "a");
        row("UTF-32LE", "fffe000061000000", "a");
        row("Shift_JIS", "93fa93", "\u65e5\ufffd");
        row("Shift_JIS", "61ff62", "a\ufffdb");
        row("ISO-2022-JP", "1b2442467c1b284261", "\u65e5a");
    }

    void convertsLargeTexts()
    {
        const QByteArray text = QByteArray("a\U0001f600").repeated(800'000);
        const Charset utf16 = Charset::find(u"UTF-16"_s).value();
        QVERIFY(utf16.toUtf8(utf16.fromUtf8(text)) == text);
        QVERIFY(Charset::find(u"Cp1252"_s)->fromUtf8(text) == QByteArray("a?").repeated(800'000));
    }

    void replacesInStatefulCharsets()
    {
        const Charset charset = Charset::find(u"ISO-2022-JP"_s).value();
        QCOMPARE(charset.toUtf8(charset.fromUtf8("\u65e5\U0001f600\u65e5")), "\u65e5?\u65e5");
    }

    void resolvesNames()
    {
        QCOMPARE(Charset::find(u"latin1"_s)->name(), "ISO-8859-1");
        QCOMPARE(Charset::find(u"ascii"_s)->name(), "US-ASCII");
        QCOMPARE(Charset::named(u"UTF-16LE"_s)->toUtf8(QByteArray::fromHex("fffe6100")), "a");
        QCOMPARE(Charset::named(u"DEFAULT_ENCODING"_s)->name(), "UTF-8");
        QCOMPARE(Charset::find(u"utf8"_s)->toUtf8("\xff"), "\xff");
        for (const QString &name : {u""_s, u"KLINGON"_s, u"../UTF-8"_s, u"UTF-16,version=1"_s})
            QVERIFY(!Charset::find(name));
    }
};

MILLRACE_TEST(TestCharset)

} // namespace tst_charset

#include "tst_charset.moc"
