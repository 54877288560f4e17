// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/text/java/collation.h"

#include <unicode/ucol.h>

#include <new>

namespace millrace {

Collation::Collation(const QByteArray &language, CaseOrder caseOrder)
{
    UErrorCode status = U_ZERO_ERROR;
    m_collator = ucol_open(language.constData(), &status);
    if (!m_collator) { // A malformed tag.
        status = U_ZERO_ERROR;
        m_collator = ucol_open("", &status);
    }
    if (!m_collator)
        throw std::bad_alloc();
    if (caseOrder == CaseOrder::UpperFirst)
        ucol_setAttribute(m_collator, UCOL_CASE_FIRST, UCOL_UPPER_FIRST, &status);
}

Collation::~Collation()
{
    ucol_close(m_collator);
}

QByteArray Collation::sortKey(const QString &text) const
{
    QString letters = text;
    letters.removeIf([](QChar c) { return c.isSpace() || c == u'-'; });
    const auto *units = reinterpret_cast<const UChar *>(letters.utf16());
    const auto length = int32_t(letters.size());
    QByteArray key(ucol_getSortKey(m_collator, units, length, nullptr, 0), 0);
    ucol_getSortKey(m_collator, units, length, reinterpret_cast<uint8_t *>(key.data()),
                    int32_t(key.size()));
    return key;
}

} // namespace millrace
