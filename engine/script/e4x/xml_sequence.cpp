// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/script/e4x/xml_sequence.h"

namespace millrace::e4x {

bool XmlSequence::Block::isFull() const
{
    constexpr size_t capacity = 32;
    return items.size() + blocks.size() >= capacity;
}

// Returns the position of the block that has the item `index`, and makes `index` relative to it.
size_t XmlSequence::Block::find(qsizetype &index) const
{
    if (const qsizetype lastStart = size - blocks.back()->size; index >= lastStart) {
        index -= lastStart;
        return blocks.size() - 1;
    }

    size_t at = 0;
    for (; index >= blocks[at]->size; ++at)
        index -= blocks[at]->size;
    return at;
}

// Moves the second half of blocks[at] into a new block. All allocations precede the first change.
void XmlSequence::Block::split(size_t at)
{
    Block &first = detach(blocks[at]);
    const auto second = std::make_shared<Block>();
    second->items.assign(first.items.begin() + std::ssize(first.items) / 2, first.items.end());
    second->blocks.assign(first.blocks.begin() + std::ssize(first.blocks) / 2, first.blocks.end());
    second->size = std::ssize(second->items);
    for (const std::shared_ptr<Block> &inner : second->blocks)
        second->size += inner->size;
    blocks.insert(blocks.begin() + qsizetype(at) + 1, second);

    first.items.resize(first.items.size() / 2);
    first.blocks.resize(first.blocks.size() / 2);
    first.size -= second->size;
}

XmlSequence::Block &XmlSequence::detach(std::shared_ptr<Block> &block)
{
    if (block.use_count() > 1)
        block = std::make_shared<Block>(*block);
    return *block;
}

XmlNode *XmlSequence::at(qsizetype index) const
{
    qsizetype inBlock = index - m_lastReadStart;
    if (!m_lastRead || inBlock < 0 || inBlock >= m_lastRead->size) {
        inBlock = index;
        m_lastRead = m_root.get();
        while (!m_lastRead->blocks.empty())
            m_lastRead = m_lastRead->blocks[m_lastRead->find(inBlock)].get();
        m_lastReadStart = index - inBlock;
    }
    return m_lastRead->items[size_t(inBlock)].get();
}

void XmlSequence::insert(qsizetype index, XmlNode *node)
{
    m_lastRead = nullptr;
    if (m_root->isFull())
        m_root = std::make_shared<Block>(Block{size(), {}, {m_root}});
    insertIn(detach(m_root), index, node);
}

void XmlSequence::insertIn(Block &block, qsizetype index, XmlNode *node)
{
    if (block.blocks.empty()) {
        block.items.emplace(block.items.begin() + index, node);
    } else {
        size_t at = block.find(index);
        if (block.blocks[at]->isFull())
            block.split(at);
        if (index > block.blocks[at]->size)
            index -= block.blocks[at++]->size;
        insertIn(detach(block.blocks[at]), index, node);
    }
    ++block.size;
}

void XmlSequence::remove(qsizetype index)
{
    m_lastRead = nullptr;
    removeIn(detach(m_root), index);
}

void XmlSequence::removeIn(Block &block, qsizetype index)
{
    if (block.blocks.empty()) {
        block.items.erase(block.items.begin() + index);
    } else if (const size_t at = block.find(index); block.blocks[at]->size == 1) {
        block.blocks.erase(block.blocks.begin() + qsizetype(at));
    } else {
        removeIn(detach(block.blocks[at]), index);
    }
    --block.size;
}

} // namespace millrace::e4x
