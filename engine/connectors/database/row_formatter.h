// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/datatype/text_encoding.h"
#include "engine/model/values/value.h"

#include <QHash>

namespace millrace {

/// Writes database rows as OIE's `<result>` elements. Not thread-safe.
class RowFormatter
{
public:
    /// Binary values are decoded as text in `charset`.
    explicit RowFormatter(const TextEncoding &encoding) : m_encoding(encoding) {}

    /// Returns the element for `row`, with `indent` before each tag that starts a line. Fails with
    /// Invalid if two columns have the same name.
    Result<QByteArray> format(const ValueObject &row, const QByteArray &indent = {});

private:
    QByteArray elementName(const QString &column);

    const TextEncoding m_encoding;
    QHash<QString, QByteArray> m_names; ///< By column.
};

} // namespace millrace
