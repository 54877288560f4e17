// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/text/deflate.h"
#include "tests/support/test_main.h"

#include <QRandomGenerator>

namespace tst_deflate {

using namespace millrace;

class TestDeflate : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void reportsEachOutcome()
    {
        using Status = InflateResult::Status;
        QByteArray data;
        for (QRandomGenerator random(1); data.size() < 500'000;)
            data += QByteArray::number(random.generate());
        for (const auto format : {DeflateFormat::Raw, DeflateFormat::Zlib, DeflateFormat::Gzip}) {
            const QByteArray packed = deflateBytes(data, format);
            const InflateResult result = inflateBytes(QByteArray(packed + "trailer"), format,
                                                      data.size());
            QCOMPARE(result.status, Status::Complete);
            QCOMPARE(result.consumed, packed.size());
            QVERIFY(result.data == data);
            QCOMPARE(inflateBytes(packed.chopped(1), format, data.size()).status,
                     Status::Truncated);
            QCOMPARE(inflateBytes(packed, format, data.size() - 1).status, Status::TooLarge);
            QCOMPARE(inflateBytes("\xff\xff\xff", format, 10).status, Status::Corrupt);
            const auto stop = [](auto...) { return true; };
            QCOMPARE(inflateBytes(packed, format, data.size(), stop).status, Status::Stopped);
            QVERIFY(deflateBytes(data, format, stop).isEmpty());
        }
    }
};

MILLRACE_TEST(TestDeflate)

} // namespace tst_deflate

#include "tst_deflate.moc"
