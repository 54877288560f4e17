// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/text/byte_search.h"
#include "tests/support/test_main.h"

namespace tst_byte_search {

using namespace millrace;

// Each test puts something at every offset of texts that are several vectors long.
class TestByteSearch : public QObject
{
    Q_OBJECT

    static constexpr qsizetype longest = 120;

private Q_SLOTS:
    void findsTheFirstOfSeveralBytes()
    {
        for (qsizetype size = 0; size <= longest; ++size) {
            QByteArray text(size, 'x');
            QCOMPARE((findAnyByte<'&', '\xe9'>(text)), size);
            QVERIFY(hasOnlyAscii(text));
            for (qsizetype at = size; at-- > 0;) {
                text[at] = at % 2 == 0 ? '&' : '\xe9';
                QCOMPARE((findAnyByte<'&', '\xe9'>(text)), at);
            }
        }
    }

    void seesOneByteBeyondAscii()
    {
        for (qsizetype at = 0; at < longest; ++at) {
            QByteArray text(longest, '\x7f');
            text[at] = '\x80';
            QVERIFY(!hasOnlyAscii(text));
            QVERIFY(hasOnlyAscii(QByteArrayView(text).first(at)));
        }
    }

    void findsBytesAsQtDoes()
    {
        for (const QByteArrayView wanted : {"<", "NaN", "N\xff\xffN"}) {
            for (qsizetype at = 0; at < longest; ++at) {
                const QByteArray text = QByteArray(longest, 'N').insert(at, wanted);
                for (const qsizetype from : {qsizetype(0), at, at + 1, 2 * longest})
                    QCOMPARE(findBytes(text, wanted, from), text.indexOf(wanted, from));
                QCOMPARE(findBytes(text.first(at + wanted.size() - 1), wanted), -1);
            }
        }
    }
};

MILLRACE_TEST(TestByteSearch)

} // namespace tst_byte_search

#include "tst_byte_search.moc"
