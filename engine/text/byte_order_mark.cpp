// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/text/byte_order_mark.h"

namespace millrace {

Result<qsizetype> ByteOrderMarkFilter::read(char *buffer, qsizetype size)
{
    if (!m_head) {
        QByteArray head;
        while (!m_atEnd && byteOrderMark.startsWith(head)) {
            ASSIGN_OR_RETURN(const bool more, readMore(m_text, head));
            m_atEnd = !more;
        }
        m_head.emplace(withoutByteOrderMark(head));
    }
    const qsizetype length = m_head->read(buffer, size).value();
    if (length > 0 || m_atEnd)
        return length;
    return m_text.read(buffer, size);
}

} // namespace millrace
