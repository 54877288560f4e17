// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/script/e4x/xml_node.h"

namespace millrace::e4x {

/// The items of a long list. Copying takes constant time, and changing a copy logarithmic time,
/// because they are in a B-tree whose unchanged blocks stay shared. So `delete msg.OBX[i]` can
/// leave earlier results of `msg.OBX` as they were. Use it only on the thread that owns the nodes'
/// pool.
class XmlSequence
{
public:
    qsizetype size() const { return m_root->size; }
    /// Takes constant time near the last result. `index` must be less than size().
    XmlNode *at(qsizetype index) const;
    void insert(qsizetype index, XmlNode *node);
    void remove(qsizetype index);

    /// Returns whether one is a copy of the other, and neither has changed since.
    bool isCopyOf(const XmlSequence &other) const { return m_root == other.m_root; }
    /// Returns whether a copy exists, even a changed one. If not, each item has one XmlRef here.
    bool hasCopies() const { return m_copies.use_count() > 1; }

private:
    /// Has either items or blocks.
    struct Block
    {
        qsizetype size = 0; ///< The number of items in and below it.
        std::vector<XmlRef> items = {};
        std::vector<std::shared_ptr<Block>> blocks = {};

        bool isFull() const;
        size_t find(qsizetype &index) const;
        void split(size_t at);
    };

    static Block &detach(std::shared_ptr<Block> &block);
    static void insertIn(Block &block, qsizetype index, XmlNode *node);
    static void removeIn(Block &block, qsizetype index);

    std::shared_ptr<Block> m_root = std::make_shared<Block>();
    std::shared_ptr<char> m_copies = std::make_shared<char>(); ///< Only its count is used.
    mutable const Block *m_lastRead = nullptr;
    mutable qsizetype m_lastReadStart = 0;
};

} // namespace millrace::e4x
