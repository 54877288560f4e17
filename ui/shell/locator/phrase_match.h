// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Fuzzy text matching for the locator. Thread-safe.

#include <QList>
#include <QString>

#include <optional>

namespace millrace::ui {

/// The quality and position of a match.
struct PhraseMatch
{
    int score = 0; ///< Higher is better.
    QList<int> positions; ///< The distinct indexes of the matched characters, ascending.
};

/// Whether a word may match as a subsequence (Apart) or only as a substring (Together).
enum class PhraseLetters { Apart, Together };
/// Matches every word of `pattern` in `text`, ignoring case; "dp adt" matches "Deploy ADT in".
/// Returns nullopt if any word is not found.
std::optional<PhraseMatch> matchPhrase(const QString &pattern, const QString &text,
                                       PhraseLetters letters = PhraseLetters::Apart);

} // namespace millrace::ui
