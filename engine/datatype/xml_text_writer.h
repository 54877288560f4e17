// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/byte_builder.h"

namespace millrace {

/// Writes the UTF-8 XML that data types pass to scripts, without building a tree. It adds no white
/// space and does not check names or nesting. The output is charged to the Budget. Not thread-safe.
class XmlTextWriter
{
public:
    explicit XmlTextWriter(qsizetype expectedSize) : m_out(expectedSize) {}

    /// Appends `bytes` without escaping.
    void raw(QByteArrayView bytes) { m_out.append(bytes); }
    /// Appends a start tag.
    void open(QByteArrayView name)
    {
        m_out.append('<');
        m_out.append(name);
        m_out.append('>');
    }
    /// Appends an end tag.
    void close(QByteArrayView name)
    {
        m_out.append("</");
        m_out.append(name);
        m_out.append('>');
    }
    /// Appends text, escaping markup, quotes, line breaks and non-ASCII characters. Kept bytes
    /// and other control characters are written unchanged.
    void text(QByteArrayView utf8);
    /// Appends text, escaping only markup and carriage returns.
    void plainText(QByteArrayView utf8);
    /// Returns the XML. The writer must not be used afterward.
    QByteArray take() { return m_out.take(); }

private:
    ByteBuilder m_out;
};

} // namespace millrace
