// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/datatype/outline_builder.h"

#include "engine/base/literals.h"
#include "engine/datatype/delimiter.h"

namespace millrace {

OutlineBuilder::OutlineBuilder(QByteArrayView content, size_t maxNodes)
    : m_content(content), m_maxNodes(maxNodes)
{
    current().end = int(content.size());
}

void OutlineBuilder::open(QByteArrayView name, qsizetype start)
{
    constexpr size_t maxOpenNodes = 500; // Tree views recurse once per level.
    // Positional names repeat their segment's name, which can be as long as the content.
    constexpr qsizetype usualNameBytes = 64;
    m_nameBytes += name.size() - usualNameBytes;
    if (m_nameBytes > 16 * m_content.size() + 1024 || m_outline.nodes.size() >= m_maxNodes
        || m_open.size() > maxOpenNodes)
        m_outline.isTruncated = true;
    if (isFull())
        return;
    OutlineNode &node = m_outline.nodes.emplace_back();
    node.name = QString::fromUtf8(name);
    node.parent = int(m_open.back());
    node.start = int(start);
    node.end = int(m_content.size());
    m_open.push_back(m_outline.nodes.size() - 1);
}

void OutlineBuilder::close(qsizetype end)
{
    if (isFull() || m_open.size() == 1)
        return;
    current().end = int(end);
    m_open.pop_back();
}

void OutlineBuilder::addLeaf(QByteArrayView name, QByteArrayView value)
{
    open(name, offsetOf(value));
    current().value = QString::fromUtf8(value);
    close(offsetOf(value) + value.size());
}

OutlineNode &OutlineBuilder::current()
{
    return isFull() ? m_discarded : m_outline.nodes[m_open.back()];
}

void OutlineBuilder::reportError(qsizetype offset, const QString &reason)
{
    if (m_outline.error)
        return;
    const QByteArray before = convertLineBreaks(
        m_content.first(std::min(offset, m_content.size())).toByteArray(), "\n");
    const qsizetype line = before.count('\n') + 1;
    const qsizetype column = utf16Length(before.sliced(before.lastIndexOf('\n') + 1)) + 1;
    m_outline.error = Error{ErrorCode::Invalid,
                            u"Line %1, column %2: %3"_s.arg(line).arg(column).arg(reason)};
}

} // namespace millrace
