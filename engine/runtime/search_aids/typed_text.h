// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/queries/search_aids.h"

namespace millrace::search_aids {

/// How well a text fits what was typed. The best comes first.
enum class Fit { Whole, Start, WordStart, Inside, None };

/// What the user has typed, as words that a text must have in any order and case. Immutable.
class TypedText
{
public:
    /// Quotation marks around `typed`, or before it, are not part of it.
    explicit TypedText(const QString &typed);

    const QString &text() const { return m_text; }
    const QStringList &words() const { return m_words; }
    bool isEmpty() const { return m_words.isEmpty(); }
    /// If nothing was typed, any text has the Fit::Start.
    Fit fitOf(QStringView text) const;

private:
    QString m_text;
    QStringList m_words;
};

/// A completion with what decides its rank.
struct Offer
{
    SearchCompletion completion;
    Fit fit = Fit::None;
};

/// Returns whether a value or a name that has `fit` is found by the beginnings of its words.
constexpr bool beginsWords(Fit fit)
{
    return fit <= Fit::WordStart;
}

} // namespace millrace::search_aids
