// SPDX-License-Identifier: GPL-3.0-or-later
// The vector code follows Muła and Lemire, "Faster Base64 Encoding and Decoding using AVX2
// Instructions" (2018). Debian 12 has no library with it.
#include "engine/text/base64.h"

#include "engine/text/byte_search.h"

#include <algorithm>
#include <array>
#include <bit>

#ifdef __x86_64__
#include <immintrin.h>
#endif

namespace millrace {

namespace {

constexpr QByteArrayView base64Alphabet(
    "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/");
constexpr qsizetype base64Block = 32; // The characters in a vector.

// The value of each character, or -1.
constexpr std::array<qint8, 256> base64Values = [] {
    std::array<qint8, 256> values{};
    values.fill(-1);
    for (qsizetype i = 0; i < base64Alphabet.size(); ++i)
        values[uchar(base64Alphabet[i])] = qint8(i);
    return values;
}();

#ifdef __x86_64__

[[gnu::target("avx2")]] __m256i inBothHalves(__m128i half)
{
    return _mm256_broadcastsi128_si256(half);
}

[[gnu::target("avx2")]] qsizetype encodeWithAvx2(QByteArrayView bytes, char *out)
{
    const __m256i spread = inBothHalves(
        _mm_setr_epi8(1, 0, 2, 1, 4, 3, 5, 4, 7, 6, 8, 7, 10, 9, 11, 10));
    // What is added to a value in each range: A to Z, a to z, the ten digits, + and /.
    const __m256i offsets = inBothHalves(
        _mm_setr_epi8(65, 71, -4, -4, -4, -4, -4, -4, -4, -4, -4, -4, -19, -16, 0, 0));
    qsizetype groups = 0;
    for (; 3 * groups + 28 <= bytes.size(); groups += 8) { // Each half reads 16 bytes and uses 12.
        const char *const in = bytes.data() + 3 * groups;
        const __m256i triples = _mm256_shuffle_epi8(
            _mm256_loadu2_m128i(reinterpret_cast<const __m128i *>(in + 12),
                                reinterpret_cast<const __m128i *>(in)),
            spread);
        const __m256i values = _mm256_or_si256(
            _mm256_mulhi_epu16(_mm256_and_si256(triples, _mm256_set1_epi32(0x0fc0fc00)),
                               _mm256_set1_epi32(0x04000040)),
            _mm256_mullo_epi16(_mm256_and_si256(triples, _mm256_set1_epi32(0x003f03f0)),
                               _mm256_set1_epi32(0x01000010)));
        const __m256i ranges = _mm256_sub_epi8(_mm256_subs_epu8(values, _mm256_set1_epi8(51)),
                                               _mm256_cmpgt_epi8(values, _mm256_set1_epi8(25)));
        _mm256_storeu_si256(reinterpret_cast<__m256i *>(out + 4 * groups),
                            _mm256_add_epi8(values, _mm256_shuffle_epi8(offsets, ranges)));
    }
    return groups;
}

[[gnu::target("avx2")]] qsizetype decodeWithAvx2(QByteArrayView text, char *out)
{
    // A character is in the alphabet if the entries for its two halves have no bit in common.
    const __m256i byLowHalf = inBothHalves(_mm_setr_epi8(0x15, 0x11, 0x11, 0x11, 0x11, 0x11, 0x11,
                                                         0x11, 0x11, 0x11, 0x13, 0x1a, 0x1b, 0x1b,
                                                         0x1b, 0x1a));
    const __m256i byHighHalf = inBothHalves(_mm_setr_epi8(0x10, 0x10, 0x01, 0x02, 0x04, 0x08, 0x04,
                                                          0x08, 0x10, 0x10, 0x10, 0x10, 0x10, 0x10,
                                                          0x10, 0x10));
    const __m256i offsets = inBothHalves(
        _mm_setr_epi8(0, 16, 19, 4, -65, -65, -71, -71, 0, 0, 0, 0, 0, 0, 0, 0));
    const __m256i gather = inBothHalves(
        _mm_setr_epi8(2, 1, 0, 6, 5, 4, 10, 9, 8, 14, 13, 12, -1, -1, -1, -1));
    const __m256i half = _mm256_set1_epi8(0x0f);
    qsizetype groups = 0;
    for (; 4 * groups + base64Block <= text.size(); groups += 8) {
        const __m256i in = _mm256_loadu_si256(
            reinterpret_cast<const __m256i *>(text.data() + 4 * groups));
        const __m256i high = _mm256_and_si256(_mm256_srli_epi32(in, 4), half);
        const __m256i isSlash = _mm256_cmpeq_epi8(in, _mm256_set1_epi8('/'));
        const __m256i values = _mm256_add_epi8(
            in, _mm256_shuffle_epi8(offsets, _mm256_add_epi8(high, isSlash)));
        const __m256i triples = _mm256_madd_epi16(
            _mm256_maddubs_epi16(values, _mm256_set1_epi32(0x01400140)),
            _mm256_set1_epi32(0x00011000));
        _mm256_storeu_si256(reinterpret_cast<__m256i *>(out + 3 * groups),
                            _mm256_permutevar8x32_epi32(_mm256_shuffle_epi8(triples, gather),
                                                        _mm256_setr_epi32(0, 1, 2, 4, 5, 6, 3, 7)));

        const __m256i common = _mm256_and_si256(
            _mm256_shuffle_epi8(byLowHalf, _mm256_and_si256(in, half)),
            _mm256_shuffle_epi8(byHighHalf, high));
        const auto valid = quint32(
            _mm256_movemask_epi8(_mm256_cmpeq_epi8(common, _mm256_setzero_si256())));
        if (const int count = std::countr_one(valid); count < base64Block)
            return groups + count / 4;
    }
    return groups;
}

#endif

// These two convert leading groups of three bytes and four characters, and return how many. That
// may be none. Decoding stops before a character outside the alphabet, and writes up to a block
// more than it returns.
qsizetype encodeLeadingGroups([[maybe_unused]] QByteArrayView bytes, [[maybe_unused]] char *out)
{
#ifdef __x86_64__
    if (__builtin_cpu_supports("avx2"))
        return encodeWithAvx2(bytes, out);
#endif
    return 0;
}

qsizetype decodeLeadingGroups([[maybe_unused]] QByteArrayView text, [[maybe_unused]] char *out)
{
#ifdef __x86_64__
    if (__builtin_cpu_supports("avx2"))
        return decodeWithAvx2(text, out);
#endif
    return 0;
}

} // namespace

QByteArray encodeBase64(QByteArrayView bytes)
{
    QByteArray text((bytes.size() + 2) / 3 * 4, Qt::Uninitialized);
    const qsizetype groups = encodeLeadingGroups(bytes, text.data());
    char *out = text.data() + 4 * groups;
    for (qsizetype at = 3 * groups; at < bytes.size(); at += 3) {
        const qsizetype count = std::min<qsizetype>(3, bytes.size() - at);
        uint bits = 0;
        for (qsizetype i = 0; i < 3; ++i)
            bits = bits << 8U | (i < count ? uchar(bytes[at + i]) : 0U);
        for (qsizetype i = 0; i < 4; ++i)
            *out++ = i <= count ? base64Alphabet[bits >> (18 - 6 * i) & 0x3fU] : '=';
    }
    return text;
}

QByteArray decodeBase64(QByteArrayView text)
{
    QByteArray bytes(text.size() / 4 * 3 + base64Block, Qt::Uninitialized);
    char *out = bytes.data();
    for (qsizetype at = 0; at < text.size();) {
        while (at < text.size() && base64Values[uchar(text[at])] < 0)
            ++at;
        const qsizetype groups = decodeLeadingGroups(text.sliced(at), out);
        at += 4 * groups;
        out += 3 * groups;
        if (groups > 0)
            continue;

        uint bits = 0, count = 0;
        for (; at < text.size() && count < 4; ++at) {
            if (const qint8 value = base64Values[uchar(text[at])]; value >= 0)
                bits |= uint(value) << (18 - 6 * count++);
        }
        for (uint i = 1; i < count; ++i)
            *out++ = char(bits >> (24 - 8 * i));
    }
    bytes.truncate(out - bytes.constData());
    return bytes;
}

std::optional<QByteArray> decodeRegularBase64(QByteArrayView text)
{
    while (text.endsWith('\r') || text.endsWith('\n'))
        text.chop(1);
    qsizetype padding = 0;
    for (; text.endsWith('='); text.chop(1))
        ++padding;
    qsizetype digits = text.size();
    for (qsizetype at = 0; (at += findAnyByte<'\r', '\n'>(text.sliced(at))) < text.size(); ++at)
        --digits;
    if (padding > 2 || (digits + padding) % 4 != 0)
        return std::nullopt;

    // A character that is skipped makes the result shorter, since the last group has two or more.
    QByteArray bytes = decodeBase64(text);
    return bytes.size() == digits * 3 / 4 ? std::optional(std::move(bytes)) : std::nullopt;
}

QByteArray mimeBase64(const QByteArray &bytes)
{
    constexpr qsizetype lineLength = 76;
    const QByteArray encoded = encodeBase64(bytes);
    QByteArray out;
    out.reserve(encoded.size() + 2 * (encoded.size() / lineLength + 1));
    for (qsizetype at = 0; at < encoded.size(); at += lineLength) {
        out.append(encoded.constData() + at, std::min(lineLength, encoded.size() - at));
        out.append("\r\n");
    }
    return out;
}

} // namespace millrace
