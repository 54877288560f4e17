// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/model/matching/base64_runs.h"

#include <algorithm>
#include <array>
#include <cstring>
#include <span>
#include <string_view>

namespace millrace {

namespace {

using namespace std::string_view_literals;

// Each run has this many characters in a row without an escape.
constexpr size_t base64SeedLength = 24;

constexpr std::array escapedBase64Letters{"\\/"sv,     "\\u002B"sv, "\\u002b"sv, "\\u002F"sv,
                                          "\\u002f"sv, "&#43;"sv,   "&#x2B;"sv,  "&#x2b;"sv,
                                          "%2B"sv,     "%2b"sv,     "%2F"sv,     "%2f"sv};
constexpr std::array base64LineBreaks{"\r"sv,      "\n"sv,        "\\r"sv,     "\\n"sv,
                                      "&#13;"sv,   "&#10;"sv,     "&#xd;"sv,   "&#xD;"sv,
                                      "&#xa;"sv,   "&#xA;"sv,     "\\.br\\"sv, "\\X0D\\"sv,
                                      "\\X0A\\"sv, "\\X0D0A\\"sv, "%0D"sv,     "%0A"sv};

// This has no branches, so that the compiler can test many bytes at once.
bool isBase64Letter(char c)
{
    const bool isLetter = uchar((c | 0x20) - 'a') < 26;
    const bool isSlashOrDigit = uchar(c - '/') < 11;
    return bool(int(isLetter) | int(isSlashOrDigit) | int(c == '+'));
}

size_t endOfBase64Letters(std::string_view text, size_t at)
{
    constexpr size_t stride = 64;
    for (; at + stride <= text.size(); at += stride) {
        uchar others = 0;
        for (size_t i = 0; i < stride; ++i)
            others |= uchar(!isBase64Letter(text.data()[at + i]));
        if (others)
            break;
    }
    while (at < text.size() && isBase64Letter(text[at]))
        ++at;
    return at;
}

size_t lengthOfTokenAt(std::string_view text, size_t at, std::span<const std::string_view> tokens)
{
    const auto found = std::ranges::find_if(
        tokens,
        [rest = text.substr(at)](std::string_view token) { return rest.starts_with(token); });
    return found == tokens.end() ? 0 : found->size();
}

// Returns the start of the next base64SeedLength letters. Testing the last one first skips most
// bytes of ordinary text.
size_t nextBase64Seed(std::string_view text, size_t at)
{
    while (at + base64SeedLength <= text.size()) {
        size_t start = at + base64SeedLength;
        while (start > at && isBase64Letter(text[start - 1]))
            --start;
        if (start == at)
            return at;
        at = start;
    }
    return text.npos;
}

size_t startOfBase64Line(std::string_view text, size_t at, size_t limit)
{
    while (at > limit) {
        const std::string_view before = text.substr(limit, at - limit);
        const auto escape = std::ranges::find_if(
            escapedBase64Letters,
            [before](std::string_view each) { return before.ends_with(each); });
        if (escape != escapedBase64Letters.end())
            at -= escape->size();
        else if (isBase64Letter(text[at - 1]))
            --at;
        else
            break;
    }

    // The n of "\n" belongs to the text before it.
    if (at > limit && text[at - 1] == '\\' && std::strchr("bfnrtu", text[at]))
        at += text[at] == 'u' ? 5 : 1;
    return at;
}

struct Base64Line
{
    size_t end = 0; // After any padding.
    qsizetype length = 0; // An escape counts as one character.
    bool isPadded = false;
};

Base64Line base64LineAt(std::string_view text, size_t at)
{
    Base64Line line{at};
    for (size_t escape = 1; escape > 0;) {
        const size_t end = endOfBase64Letters(text, line.end);
        escape = lengthOfTokenAt(text, end, escapedBase64Letters);
        line.length += qsizetype(end - line.end) + (escape > 0 ? 1 : 0);
        line.end = end + escape;
    }
    for (int i = 0; i < 2 && line.length > 0 && text.substr(line.end).starts_with('='); ++i) {
        ++line.end;
        ++line.length;
        line.isPadded = true;
    }
    return line;
}

// Returns `at` if there is no line break.
size_t startOfNextBase64Line(std::string_view text, size_t at)
{
    const size_t start = at;
    while (const size_t length = lengthOfTokenAt(text, at, base64LineBreaks))
        at += length;
    return at == start ? at : std::min(text.find_first_not_of(" \t", at), text.size());
}

// The name of the next segment, or the first word of the next paragraph, is no part of a run.
bool continuesBase64(const Base64Line &next, qsizetype width)
{
    constexpr qsizetype maxWidth = 1000;
    constexpr qsizetype longerThanNames = 24;
    if (width > maxWidth)
        return false;
    const bool canBeLast = next.length % 4 == 0
        && (next.isPadded || next.length >= longerThanNames);
    return next.length >= minBase64Line || canBeLast;
}

bool hasBothCases(std::string_view text)
{
    const auto has = [text](char first, char last) {
        return std::ranges::any_of(text, [=](char c) { return c >= first && c <= last; });
    };
    return has('a', 'z') && has('A', 'Z');
}

} // namespace

std::vector<Base64Run> base64Runs(QByteArrayView content, qsizetype minLength)
{
    const std::string_view text(content.data(), size_t(content.size()));
    std::vector<Base64Run> runs;
    for (size_t done = 0, seed = 0; (seed = nextBase64Seed(text, done)) != text.npos;) {
        const size_t start = startOfBase64Line(text, seed, done);
        Base64Line line = base64LineAt(text, start);
        qsizetype length = line.length;
        while (line.length >= minBase64Line && !line.isPadded) {
            const size_t nextStart = startOfNextBase64Line(text, line.end);
            const Base64Line next = base64LineAt(text, nextStart);
            if (nextStart == line.end || !continuesBase64(next, line.length))
                break;
            line = next;
            length += line.length;
        }

        done = line.end;
        if (length >= minLength && hasBothCases(text.substr(start, done - start)))
            runs.push_back({qsizetype(start), qsizetype(done), qsizetype(done - start) == length});
    }
    return runs;
}

QByteArray withoutBase64(const QByteArray &content)
{
    const std::vector<Base64Run> runs = base64Runs(content);
    if (runs.empty())
        return content;

    QByteArray text;
    qsizetype copied = 0;
    for (const Base64Run &run : runs) {
        text.append(QByteArrayView(content).sliced(copied, run.start - copied)).append("\u2026");
        copied = run.end;
    }
    return text.append(QByteArrayView(content).sliced(copied));
}

} // namespace millrace
