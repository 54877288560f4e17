// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/text/base64.h"
#include "tests/support/test_main.h"

#include <QRandomGenerator>

namespace tst_base64 {

using namespace millrace;

// Compares with Qt's functions, on texts that are several vectors long.
class TestBase64 : public QObject
{
    Q_OBJECT

    static QByteArray randomBytes(int size)
    {
        QRandomGenerator generator{quint32(size)};
        QByteArray bytes;
        while (bytes.size() < size)
            bytes += char(generator.generate());
        return bytes;
    }

private Q_SLOTS:
    void convertsEachSize()
    {
        constexpr int largest = 300;
        for (int size = 0; size <= largest; ++size) {
            const QByteArray bytes = randomBytes(size);
            QCOMPARE(encodeBase64(bytes), bytes.toBase64());
            for (const QByteArray &text : {bytes.toBase64(), mimeBase64(bytes)}) {
                QCOMPARE(decodeBase64(text), bytes);
                QVERIFY(decodeRegularBase64(text) == bytes);
            }
        }
    }

    void treatsEachByteAtEachOffsetAsQtDoes()
    {
        constexpr int byteValues = 256;
        for (const int size : {57, 58, 59}) {
            const QByteArray valid = randomBytes(size).toBase64();
            for (qsizetype at = 0; at < valid.size(); ++at) {
                for (int byte = 0; byte < byteValues; ++byte) {
                    QByteArray text = valid;
                    text[at] = char(byte);
                    QCOMPARE(decodeBase64(text), QByteArray::fromBase64(text));
                    const std::optional<QByteArray> regular = decodeRegularBase64(text);
                    const auto strict = QByteArray::fromBase64Encoding(
                        text.replace('\r', "").replace('\n', ""),
                        QByteArray::AbortOnBase64DecodingErrors);
                    QVERIFY2(!regular || (strict && *strict == *regular), text.constData());
                }
            }
        }
    }
};

MILLRACE_TEST(TestBase64)

} // namespace tst_base64

#include "tst_base64.moc"
