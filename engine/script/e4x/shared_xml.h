// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Lets the pools of several runtimes hold the same XML. A shared node belongs to no pool, and each
/// pool that uses it has a node that is linked to it. Reading first brings the pool's tree up to
/// date, and a change is published before the lock of the shared tree is released. XML that has
/// never been shared costs one comparison. See docs/internals/threading.md.
///
/// Use an XmlTarget only on the thread that owns its pool.

#include "engine/script/e4x/xml_list.h"

#include <mutex>

namespace millrace::e4x {

/// A shared node and the tree whose lock guards it.
struct SharedXmlItem
{
    std::shared_ptr<SharedXmlTree> tree;
    std::shared_ptr<SharedXmlNode> node;
};

/// A reference to XML or an XMLList that any pool can use. Thread-safe.
class SharedXml
{
public:
    /// Shares the node or the items of `target`, with their descendants but not their ancestors.
    explicit SharedXml(const XmlTarget &target);

    /// Returns the XML in `pool`, where it is built unless it is still there.
    XmlTarget in(XmlPool &pool) const;
    /// Returns whether the XML has changed since this object was made.
    bool hasChanged() const;
    /// Returns the approximate number of bytes of the shared nodes when this object was made.
    qint64 memoryUse() const { return m_bytes; }

private:
    std::shared_ptr<SharedXmlList> m_list; ///< Null for a single node.
    std::shared_ptr<const SharedXmlItems> m_items;
    uint64_t m_versions = 0; ///< The sum of the versions of the items.
    qint64 m_bytes = 0;
};

/// Which nodes of a list an operation reads.
enum class XmlReach { List, Items };
/// Applies the changes that other pools have made. Like a script, this may remove nodes.
void refreshXml(const XmlTarget &target, XmlReach reach = XmlReach::Items);

/// Makes the changes to one tree during its lifetime atomic, and visible to other pools. Create one
/// around every change to XML that a script can reach. While it exists, do not run a script or use
/// anything else in this file.
class XmlChange
{
public:
    /// Prepares to change the tree of `target`. For a list, that is the tree of the item `index` or
    /// else the one in which the list would create an item.
    explicit XmlChange(XmlTarget target, qsizetype index = 0);
    ~XmlChange();
    Q_DISABLE_COPY_MOVE(XmlChange)

private:
    XmlTarget m_target; ///< Empty if the pool shares nothing.
    XmlRef m_root;
    std::unique_lock<std::mutex> m_lock;
};

} // namespace millrace::e4x
