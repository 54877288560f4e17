// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/literals.h"

#include <QTranslator>

namespace millrace::ui::test {

/// Pseudo-localizes every text: brackets it, accents its vowels and lengthens it by a third. This
/// reveals untranslated text and layouts that are too tight.
class PseudoTranslator : public QTranslator
{
public:
    using QTranslator::QTranslator;

    bool isEmpty() const override { return false; }

    QString translate(const char *, const char *source, const char *, int) const override
    {
        const QString text = QString::fromUtf8(source);
        QString accented;
        bool isTag = false;
        for (qsizetype at = 0; at < text.size(); ++at) {
            isTag = text[at] == QLatin1Char('<') || (isTag && text[at] != QLatin1Char('>'));
            // Keep placeholders and mnemonics.
            if ((text[at] == QLatin1Char('%') || text[at] == QLatin1Char('&'))
                && at + 1 < text.size()) {
                accented += text[at];
                accented += text[++at];
                continue;
            }
            const qsizetype vowel = isTag ? -1 : vowels.indexOf(text[at]);
            accented += vowel < 0 ? text[at] : accents[vowel];
        }
        return u"⟦%1%2⟧"_s.arg(accented, QString(text.size() / 3, QLatin1Char('~')));
    }

private:
    static inline const QString vowels = u"aeiouAEIOU"_s;
    static inline const QString accents = u"åéîøüÅÉÎØÜ"_s;
};

} // namespace millrace::ui::test
