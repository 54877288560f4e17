// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/model/matching/credential_fields.h"

#include "engine/base/literals.h"
#include "engine/model/matching/field_search.h"
#include "engine/model/secrets/credentials.h"

namespace millrace {

bool isCredentialField(const QString &field)
{
    static const QRegularExpression security(
        uR"((?i)^(MSH(\[[\d*]+\])?-8|ISA(\[[\d*]+\])?-[24])(?!\d))"_s);
    static const QRegularExpression separator(uR"([/.:@]|\[[\d*]+\])"_s);
    QString path = slashedPath(normalizedPath(field).section(u" where "_s, 0, 0));
    if (constexpr QStringView ownValue = u"/@value"; path.endsWith(ownValue))
        path.chop(ownValue.size()); // As in FHIR, this attribute stands for its element.
    return security.match(path).hasMatch()
        || isCredentialName(path.section(separator, -1, -1, QString::SectionSkipEmpty).toUtf8());
}

} // namespace millrace
