// SPDX-License-Identifier: GPL-3.0-or-later
// Tests that large blocks are allocated directly from the system, regardless of earlier frees.
#include "engine/base/large_blocks.h"
#include "tests/support/test_main.h"

#include <QTest>

#include <memory>

namespace tst_large_blocks {

using namespace millrace;

class tst_LargeBlocks : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void stayApart();
};

void tst_LargeBlocks::stayApart()
{
#if !defined(__GLIBC__) || defined(__SANITIZE_ADDRESS__) || defined(__SANITIZE_THREAD__)
    QSKIP("needs glibc's own allocator");
#else
    pinMmapThreshold();
    const std::unique_ptr<void, decltype(&std::free)> freed(std::malloc(24 << 20), &std::free);
    QVERIFY(freed);
    const size_t before = mallinfo2().hblks;
    for (int times = 0; times < 3; ++times) {
        std::free(
            std::malloc(24 << 20)); // had the size risen with these, the next would be of the heap
        const std::unique_ptr<void, decltype(&std::free)> large(std::malloc(8 << 20), &std::free);
        QVERIFY(large);
        QCOMPARE(mallinfo2().hblks, before + 1);
    }
#endif
}

MILLRACE_TEST(tst_LargeBlocks)

} // namespace tst_large_blocks

#include "tst_large_blocks.moc"
