// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/runtime/search_aids/typed_text.h"

namespace millrace::search_aids {

namespace {

// A word also begins at the capital in "birthDate".
bool beginsWordAt(QStringView text, qsizetype at)
{
    return at == 0 || !text[at - 1].isLetterOrNumber()
        || (text[at - 1].isLower() && text[at].isUpper());
}

Fit fitOfWord(QStringView text, const QString &word)
{
    Fit fit = Fit::None;
    for (qsizetype at = 0; (at = text.indexOf(word, at, Qt::CaseInsensitive)) >= 0; ++at) {
        if (beginsWordAt(text, at))
            return Fit::WordStart;
        fit = Fit::Inside;
    }
    return fit;
}

} // namespace

TypedText::TypedText(const QString &typed) : m_text(typed.simplified())
{
    if (m_text.startsWith(u'"')) {
        m_text.remove(0, 1);
        if (m_text.endsWith(u'"'))
            m_text.chop(1);
    }
    m_words = m_text.split(u' ', Qt::SkipEmptyParts);
}

Fit TypedText::fitOf(QStringView text) const
{
    if (text.startsWith(m_text, Qt::CaseInsensitive))
        return text.size() == m_text.size() ? Fit::Whole : Fit::Start;

    Fit worst = Fit::WordStart;
    for (const QString &word : m_words) {
        worst = std::max(worst, fitOfWord(text, word));
        if (worst == Fit::None)
            break;
    }
    return worst;
}

} // namespace millrace::search_aids
