// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Searches that test 32 bytes at once, for messages of megabytes. Nothing here can fail.
/// Reentrant.

#include <QByteArrayView>

#include <algorithm>
#include <array>
#include <bit>
#include <cstring>

namespace millrace {

/// Returns the first offset from `from` up to `end` at which `isWanted` holds, or `end`.
///
/// `isWanted(at)` gets a function, and `at(n)` is the byte that stands `n` after the offset. That
/// is a signed char or a vector of them, so only comparisons and | and & can be applied to it.
template<typename Predicate>
qsizetype findOffset(const char *text, qsizetype from, qsizetype end, Predicate isWanted)
{
    using Vector [[gnu::vector_size(16)]] = signed char;
    constexpr auto width = qsizetype(sizeof(Vector));
    const auto testOne = [&](qsizetype offset) {
        return isWanted([&](qsizetype n) { return static_cast<signed char>(text[offset + n]); });
    };
    const auto testVector = [&](qsizetype offset) {
        return isWanted([&](qsizetype n) {
            Vector bytes;
            std::memcpy(&bytes, text + offset + n, sizeof bytes);
            return bytes;
        });
    };

    constexpr qsizetype near = 8; // Most values are short.
    for (const qsizetype stop = std::min(end, from + near); from < stop; ++from) {
        if (testOne(from))
            return from;
    }
    for (; end - from >= 2 * width; from += 2 * width) {
        const auto halves = std::bit_cast<std::array<quint64, 2>>(testVector(from)
                                                                  | testVector(from + width));
        if ((halves[0] | halves[1]) != 0)
            break;
    }
    while (from < end && !testOne(from))
        ++from;
    return std::min(from, end);
}

/// Returns the offset of the first byte that equals one of `wanted`, or the size of `text`.
template<char... wanted>
qsizetype findAnyByte(QByteArrayView text)
{
    return findOffset(text.data(), 0, text.size(),
                      [](auto at) { return ((at(0) == static_cast<signed char>(wanted)) | ...); });
}

/// Returns whether all bytes are below 0x80.
inline bool hasOnlyAscii(QByteArrayView text)
{
    const auto isBeyond = [](auto at) { return at(0) < 0; };
    return findOffset(text.data(), 0, text.size(), isBeyond) == text.size();
}

/// Like QByteArrayView::indexOf(), for a short `wanted` that is not empty and `from` >= 0.
inline qsizetype findBytes(QByteArrayView text, QByteArrayView wanted, qsizetype from = 0)
{
    const auto first = static_cast<signed char>(wanted.front());
    const auto last = static_cast<signed char>(wanted.back());
    const auto hasBothEnds = [first, last, distance = wanted.size() - 1](auto at) {
        return (at(0) == first) & (at(distance) == last);
    };
    const qsizetype end = text.size() - wanted.size() + 1;
    for (; (from = findOffset(text.data(), from, end, hasBothEnds)) < end; ++from) {
        if (std::memcmp(text.data() + from, wanted.data(), size_t(wanted.size())) == 0)
            return from;
    }
    return -1;
}

} // namespace millrace
