// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/text/java/regex_program.h"

namespace millrace::regex {

namespace {

class ProgramWriter
{
public:
    ProgramWriter(Program &program, const Tree &tree) : m_program(program), m_tree(tree) {}

    void write()
    {
        add(m_tree.root, Place::Once);
        append({Code::AcceptPattern});
    }

private:
    using Code = Instruction::Code;
    using Kind = Construct::Kind;
    // Whether more than the position decides what can follow a construct.
    enum class Place { Once, RepeatedOrBehind };

    int end() const { return int(m_program.instructions.size()); }
    int append(Instruction instruction)
    {
        m_program.instructions.push_back(std::move(instruction));
        return end() - 1;
    }
    void targetEnd(int instruction) { m_program.instructions[size_t(instruction)].target = end(); }
    int newSlots(int count) { return (m_program.slotCount += count) - count; }

    void add(const Node &node, Place place)
    {
        switch (node.construct.kind) {
        case Kind::Sequence:
            for (const Node &part : node.parts)
                add(part, place);
            return;
        case Kind::Choice: return addChoice(node, place);
        case Kind::Group: return addGroup(node, place);
        case Kind::Loop: return addLoop(node, place);
        default: return addMatch(node, place);
        }
    }

    void addChoice(const Node &node, Place place)
    {
        std::vector<int> jumps;
        for (size_t i = 0; i + 1 < node.parts.size(); ++i) {
            const int branch = append({Code::Branch});
            add(node.parts[i], place);
            jumps.push_back(append({Code::Jump}));
            targetEnd(branch);
        }
        add(node.parts.back(), place);
        for (const int jump : jumps)
            targetEnd(jump);
    }

    void addGroup(const Node &node, Place place)
    {
        if (node.construct.group == 0)
            return add(node.parts.front(), place);
        const int slot = newSlots(1);
        append({.code = Code::Open, .slot = slot});
        add(node.parts.front(), place);
        append({.code = Code::Close, .construct = node.construct, .slot = slot});
        m_program.dependsOnCaptures |= m_partDepth > 0;
    }

    void addLoop(const Node &node, Place place)
    {
        const Construct &loop = node.construct;
        const int slot = newSlots(2);
        append({.code = Code::StartLoop, .slot = slot});
        const int test = append({.code = Code::TestLoop,
                                 .construct = loop,
                                 .slot = slot,
                                 .remembersFailures = place == Place::Once && !m_tree.hasReferences
                                     && loop.max == unbounded && loop.greed == Greed::Greedy});
        append({.code = Code::Iterate, .slot = slot});
        add(node.parts.front(), Place::RepeatedOrBehind);
        append({.code = Code::Jump, .target = test});
        targetEnd(test);
    }

    void addMatch(const Node &node, Place place)
    {
        const Kind kind = node.construct.kind;
        const int slot = kind == Kind::Lookbehind ? newSlots(1) : 0;
        const int match = append({.construct = node.construct, .slot = slot});
        m_program.dependsOnCaptures |= node.construct.group > 0 && m_partDepth > 0;
        if (!node.parts.empty()) {
            ++m_partDepth;
            const bool isOnce = kind == Kind::Atomic || kind == Kind::Lookahead;
            add(node.parts.front(), isOnce ? place : Place::RepeatedOrBehind);
            append(
                {.code = kind == Kind::Lookbehind ? Code::AcceptAt : Code::Accept, .slot = slot});
            --m_partDepth;
        }
        targetEnd(match);
    }

    Program &m_program;
    const Tree &m_tree;
    int m_partDepth = 0; // The number of Match instructions around the current one.
};

} // namespace

Program::Program(const Tree &tree)
    : groupCount(tree.groupCount), groupNumbers(tree.groupNumbers),
      slotCount(2 * (tree.groupCount + 1)), mayStartInsidePair(!tree.hasWideClass),
      dependsOnCaptures(tree.hasReferences)
{
    ProgramWriter(*this, tree).write();
}

} // namespace millrace::regex
