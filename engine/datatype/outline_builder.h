// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/message/outline.h"

namespace millrace {

/// Builds the tree of an Outline within limits on its size and depth.
///
/// Once a limit is exceeded, further nodes are discarded and isFull() tells the caller to stop.
/// Offsets are bytes of the content, which must outlive the builder. Not thread-safe.
class OutlineBuilder
{
public:
    /// Creates a builder whose root is open. `maxNodes` includes the root. The depth is limited to
    /// 500 levels.
    OutlineBuilder(QByteArrayView content, size_t maxNodes);

    /// Adds a child to current() and makes it current.
    void open(QByteArrayView name, qsizetype start);
    /// Ends current() and returns to its parent. Does nothing at the root.
    void close(qsizetype end);
    /// Adds a leaf to current(). `value` must be a view into the content.
    void addLeaf(QByteArrayView name, QByteArrayView value);
    /// Returns the innermost open node. The reference is valid until a node is added.
    OutlineNode &current();

    /// Returns the offset of a view into the content.
    qsizetype offsetOf(QByteArrayView part) const { return part.data() - m_content.data(); }
    bool isFull() const { return m_outline.isTruncated; }
    /// Records a syntax error with its line and column, unless there already is one.
    void reportError(qsizetype offset, const QString &reason);
    /// Returns the outline. Nodes that are still open extend to the end of the content.
    Outline take() { return std::move(m_outline); }

private:
    QByteArrayView m_content;
    size_t m_maxNodes;
    qsizetype m_nameBytes = 0;
    Outline m_outline;
    std::vector<size_t> m_open{0};
    OutlineNode m_discarded;
};

} // namespace millrace
