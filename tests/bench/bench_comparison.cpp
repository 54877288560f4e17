// SPDX-License-Identifier: GPL-3.0-or-later
// Prints the CPU time of comparing messages of 1,000 and 10,000 segments, after several kinds of
// edit. The larger should cost at most 15 times as much.
#include "engine/authoring/content/field_comparison.h"
#include "engine/base/large_blocks.h"

#include <algorithm>
#include <cstdio>
#include <ctime>
#include <random>

namespace {

using Edit = void (*)(QByteArrayList &);

double millisecondsFor(int count, Edit edit)
{
    QByteArrayList segments;
    for (int at = 1; at <= count; ++at)
        segments +=
            QString::asprintf("OBX|%d|NM|%d^Test %d^LN||%d|mg|||||F", at, at, at, at % 97).toUtf8();
    const QByteArray before = "MSH|^~\\&|LAB\r" + segments.join('\r');
    edit(segments);
    const QByteArray after = "MSH|^~\\&|LAB\r" + segments.join('\r');

    std::vector<std::clock_t> times;
    for (int run = 0; run < 7; ++run) {
        const std::clock_t start = std::clock();
        millrace::authoring::compareContents(before, after, {});
        times.push_back(std::clock() - start);
    }
    // Other processes only ever add time.
    return 1000.0 * double(std::ranges::min(times)) / CLOCKS_PER_SEC;
}

void report(const char *name, Edit edit)
{
    const double small = millisecondsFor(1000, edit);
    const double large = millisecondsFor(10000, edit);
    std::printf("%-28s %7.1f ms %7.1f ms %5.1f times\n", name, small, large, large / small);
}

} // namespace

int main()
{
    millrace::pinMmapThreshold(); // As in the program.
    report("one removed", [](QByteArrayList &all) { all.removeAt(1); });
    report("tenth removed, rest changed", [](QByteArrayList &all) {
        all.removeIf([](const QByteArray &each) { return each.contains("0^LN"); });
        for (QByteArray &each : all)
            each.replace("mg", "g");
    });
    report("all codes replaced", [](QByteArrayList &all) {
        for (QByteArray &each : all)
            each.replace("^", "x^");
    });
    report("shuffled",
           [](QByteArrayList &all) { std::shuffle(all.begin(), all.end(), std::mt19937()); });
}
