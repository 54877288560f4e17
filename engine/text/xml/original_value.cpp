// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/text/xml/original_value.h"

#include "engine/base/budget.h"
#include "engine/base/literals.h"

#include <QRegularExpression>

namespace millrace {

QByteArray withoutOriginalValues(const QByteArray &xml)
{
    if (!xml.contains(originalValueAttribute))
        return xml;
    const Budget::Scope temporary;
    Budget::charge(3 * xml.size());
    static const QRegularExpression attribute(
        uR"((<[^<>]*?) %1="[^"]*")"_s.arg(QString::fromLatin1(originalValueAttribute)));
    return QString::fromLatin1(xml).replace(attribute, u"\\1"_s).toLatin1();
}

} // namespace millrace
