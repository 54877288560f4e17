// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/datatype/hl7v2/er7_check.h"

#include <QStringList>

namespace millrace {

/// Returns the warnings to store about `utf8`, which a connector has decoded from `charset`.
inline QStringList decodingWarnings(const QByteArray &utf8, const Charset &charset)
{
    const QString warning = declaredCharsetWarning(utf8, charset);
    return warning.isEmpty() ? QStringList() : QStringList{warning};
}

} // namespace millrace
