// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/shell/locator/phrase_match.h"

#include <QVarLengthArray>

#include <algorithm>
#include <numeric>

namespace millrace::ui {

namespace {

constexpr int wholeWord = 100; // The score for a substring match.
constexpr int atBeginning = 60;
constexpr int atWordStart = 30;
constexpr int letterAtWordStart = 8;
constexpr int letterBehindLast = 6;

bool startsWord(const QString &text, qsizetype at)
{
    return at == 0 || !text[at - 1].isLetterOrNumber()
        || (text[at].isUpper() && text[at - 1].isLower());
}

// Finds a substring, preferably at the start of a word. Returns the score, and writes one element
// of `positions` for each letter of `word`.
std::optional<int> findWhole(QStringView word, const QString &text, int *positions)
{
    const qsizetype first = text.indexOf(word, 0, Qt::CaseInsensitive);
    if (first < 0)
        return std::nullopt;
    qsizetype at = first;
    while (at >= 0 && !startsWord(text, at))
        at = text.indexOf(word, at + 1, Qt::CaseInsensitive);
    std::iota(positions, positions + word.size(), int(at < 0 ? first : at));
    const int bonus = at == 0 ? atBeginning : at > 0 ? atWordStart : 0;
    return wholeWord + int(word.size()) * letterBehindLast + bonus;
}

// Like findWhole(), for a subsequence. Prefers letters that start a word.
std::optional<int> findLetters(QStringView word, const QString &text, int *positions)
{
    int score = 0;
    qsizetype from = 0;
    for (const QChar letter : word) {
        qsizetype at = text.indexOf(letter, from, Qt::CaseInsensitive);
        if (at < 0)
            return std::nullopt;
        const bool follows = from > 0 && at == from;
        for (qsizetype later = at; later >= 0 && !follows;
             later = text.indexOf(letter, later + 1, Qt::CaseInsensitive)) {
            // Skip ahead by about two words at most, so the remaining letters can still match.
            if (startsWord(text, later) && later - at < 24) {
                at = later;
                break;
            }
        }
        score += startsWord(text, at) ? letterAtWordStart : follows ? letterBehindLast : 1;
        *positions++ = int(at);
        from = at + 1;
    }

    // Two separate letters match almost anything, so they must start words.
    if (word.size() < 3 && score < int(word.size()) * letterBehindLast)
        return std::nullopt;
    return score;
}

} // namespace

std::optional<PhraseMatch> matchPhrase(const QString &pattern, const QString &text,
                                       PhraseLetters letters)
{
    // This runs for thousands of texts on each key press, so only a match allocates.
    QVarLengthArray<int> positions(pattern.size());
    int *const begin = positions.data();
    int *end = begin;
    int total = -int(text.size()) / 8; // Prefer shorter texts.
    for (qsizetype from = 0, to = 0; from < pattern.size(); from = to + 1) {
        to = pattern.indexOf(u' ', from);
        if (to < 0)
            to = pattern.size();
        if (to == from)
            continue;
        const QStringView word(pattern.constData() + from, to - from);
        std::optional<int> score = findWhole(word, text, end);
        if (!score && letters == PhraseLetters::Apart)
            score = findLetters(word, text, end);
        if (!score)
            return std::nullopt;
        total += *score;
        end += word.size();
    }

    std::sort(begin, end);
    return PhraseMatch{total, QList<int>(begin, std::unique(begin, end))};
}

} // namespace millrace::ui
