// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/text/java/regex_matcher.h"

#include "engine/base/budget.h"
#include "engine/text/java/regex_boundaries.h"
#include "engine/text/java/regex_program.h"

#include <QVarLengthArray>

#include <unordered_set>

namespace millrace::regex {

namespace {

// From one starting position. The allowance per character lets `.*?` cross a large attachment.
constexpr qint64 maxBacktracks = 10'000'000;
constexpr qint64 backtracksPerCharacter = 16;
constexpr qsizetype maxStackEntries = 1 << 20;
constexpr int noMatch = -1;

// A backtracking matcher. It follows the instructions, and pushes each way that it has not taken
// on a stack, together with what must be undone to get back there. When an instruction fails, it
// pops entries until one offers another way.
//
// The part of a lookaround, atomic group or Repeat is matched by a nested call of run(), whose
// entries are dropped when it succeeds. As in Java, its captures are therefore never undone:
// `(?=(a))b|a` matches "a" with group 1 set.
class Backtracker
{
public:
    Backtracker(const Program &program, QStringView text, JavaRegex::Anchor anchor, int previousEnd)
        : m_program(program), m_code(program.instructions.data()), m_text(text),
          m_size(int(text.size())), m_anchor(anchor), m_previousEnd(previousEnd),
          m_slots(program.slotCount, -1)
    {}

    std::optional<std::vector<qsizetype>> search(int from)
    {
        const Construct &first = firstConstruct(0);
        const bool isAnchored = m_anchor != JavaRegex::Anchor::None
            || (first.kind == Kind::Position && first.boundary == Boundary::TextStart);
        const CharacterSet *initial = requiredSet(0);
        for (int start = from; start <= m_size; start = nextStart(first, start)) {
            if (!initial || after(*initial, start) != noMatch) {
                m_backtracksLeft = maxBacktracks + backtracksPerCharacter * (m_size - start);
                const int end = run(0, start);
                if (hasGivenUp())
                    return std::nullopt;
                if (end != noMatch) {
                    capture(0, start, end);
                    return std::vector<qsizetype>(m_slots.begin(),
                                                  m_slots.begin() + 2 * (m_program.groupCount + 1));
                }
            }
            if (isAnchored)
                break;
            spend(1);
        }
        return std::vector<qsizetype>();
    }

private:
    using Code = Instruction::Code;
    using Kind = Construct::Kind;

    // Where a match is. An instruction that fails sets `position` to noMatch.
    struct State
    {
        int instruction = 0;
        int position = noMatch;
    };

    struct Entry
    {
        enum class Action {
            Resume, // Goes on at `index`.
            Restore, // Puts `value` back into the slot `index`.
            LeaveLoop, // Notes that an iteration has failed, and goes on after the loop.
            ShortenRun, // Gives back a character, down to the position `value`.
            LengthenRun, // Takes another character. `value` is the count so far.
            // Goes on after the iteration of `length` that ends at `position`. Those of the same
            // length before it start at `value`.
            ShortenRepeat,
            LengthenRepeat, // Takes another iteration. `value` is the count so far.
            // On success, the group `index` gets the text from `value` to `position` back. That is
            // why `(?:(\w)+,)+` leaves "b" of "ab,cd," in group 1, as it does in Java.
            KeepCapture,
        };

        Action action = Action::Resume;
        int index = 0; // Of an instruction, unless the action says otherwise.
        int position = 0;
        int value = 0;
        int length = 0;
    };
    using Action = Entry::Action;

    bool hasGivenUp() const { return m_backtracksLeft < 0; }
    void spend(int steps)
    {
        constexpr int stepsPerReport = 1 << 12;
        if ((m_steps += steps) > stepsPerReport)
            Budget::spend(std::exchange(m_steps, 0) / 16);
    }
    void push(const Entry &entry)
    {
        if (m_stack.size() < maxStackEntries)
            m_stack.push_back(entry);
        else
            m_backtracksLeft = -1;
    }

    int &slot(int index) { return m_slots[index]; }
    void save(int index) { push({Action::Restore, index, 0, slot(index)}); }
    void assign(int index, int value)
    {
        save(index);
        slot(index) = value;
    }
    void saveGroup(int group)
    {
        if (group > 0) {
            save(2 * group);
            save(2 * group + 1);
        }
    }
    // Group 0 stands for none while matching, because it is overwritten at the end.
    void capture(int group, int start, int end)
    {
        slot(2 * group) = start;
        slot(2 * group + 1) = end;
    }

    // Returns the position after the next character if that is in `set`.
    int after(const CharacterSet &set, int position) const
    {
        return position < m_size && set.contains(takeCharacter(m_text, position)) ? position
                                                                                  : noMatch;
    }
    int before(int position) const { return position - (splitsPair(m_text, position - 1) ? 2 : 1); }

    // Returns what is matched first from an instruction on, or a Sequence if that is not certain.
    const Construct &firstConstruct(int index) const
    {
        static const Construct unknown;
        while (m_code[index].code == Code::Open || m_code[index].code == Code::Close)
            ++index;
        return m_code[index].code == Code::Match ? m_code[index].construct : unknown;
    }
    // Returns the set in which the next character must be, or null. It saves hopeless attempts.
    const CharacterSet *requiredSet(int index) const
    {
        const Construct &first = firstConstruct(index);
        const bool isRequired = first.kind == Kind::Character
            || (first.kind == Kind::Run && first.min > 0);
        return isRequired ? &first.set : nullptr;
    }

    int nextStart(const Construct &first, int failed) const
    {
        // If `.*x` or `.+x` has failed, it would also fail from every other character of the line.
        const int start = failed;
        if (first.kind == Kind::Run && first.max == unbounded && !m_program.dependsOnCaptures) {
            while (after(first.set, failed) == failed + 1 && !m_text[failed].isSurrogate())
                ++failed;
        }
        if (failed > start)
            return failed;
        return failed + (!m_program.mayStartInsidePair && splitsPair(m_text, failed + 1) ? 2 : 1);
    }

    // Matches from an instruction to its Accept, and returns the end or noMatch.
    int run(int instruction, int position)
    {
        const qsizetype base = m_stack.size();
        for (State state{instruction, position}; !hasGivenUp();) {
            spend(1);
            if (state.position == noMatch) {
                if (m_stack.size() == base)
                    break;
                const Entry entry = m_stack.back();
                m_stack.pop_back();
                state = backtrack(entry);
            } else if (accepts(m_code[state.instruction], state.position)) {
                for (; m_stack.size() > base; m_stack.pop_back()) {
                    if (const Entry &entry = m_stack.back(); entry.action == Action::KeepCapture)
                        capture(entry.index, entry.value, entry.position);
                }
                return state.position;
            } else {
                state = step(state.instruction, state.position);
            }
        }
        return noMatch;
    }

    bool accepts(const Instruction &instruction, int position)
    {
        return instruction.code == Code::Accept
            || (instruction.code == Code::AcceptAt && position == slot(instruction.slot))
            || (instruction.code == Code::AcceptPattern
                && (m_anchor != JavaRegex::Anchor::Both || position == m_size));
    }

    State step(int index, int position)
    {
        const Instruction &instruction = m_code[index];
        switch (instruction.code) {
        case Code::Match: return {instruction.target, match(index, position)};
        case Code::Jump: return {instruction.target, position};
        case Code::TestLoop: return testLoop(index, position);
        case Code::Branch: push({Action::Resume, instruction.target, position}); break;
        case Code::Open: assign(instruction.slot, position); break;
        case Code::Close:
            saveGroup(instruction.construct.group);
            capture(instruction.construct.group, slot(instruction.slot), position);
            break;
        case Code::StartLoop:
            assign(instruction.slot, 0);
            assign(instruction.slot + 1, -1);
            break;
        case Code::Iterate:
            assign(instruction.slot, slot(instruction.slot) + 1);
            assign(instruction.slot + 1, position);
            break;
        case Code::Accept:
        case Code::AcceptAt:
        case Code::AcceptPattern: return {};
        }
        return {index + 1, position};
    }

    static qint64 failureKey(int index, int position) { return qint64(index) << 32 | position; }

    State testLoop(int index, int position)
    {
        const Instruction &test = m_code[index];
        const int count = slot(test.slot);
        const State iterate{index + 1, position}, leave{test.target, position};
        // An empty iteration ends the loop, even before its minimum.
        if (position == slot(test.slot + 1) || count == test.construct.max)
            return leave;
        if (count < test.construct.min)
            return iterate;
        if (test.construct.greed == Greed::Lazy) {
            push({Action::Resume, iterate.instruction, position});
            return leave;
        }
        if (!test.remembersFailures || count == 0)
            push({Action::Resume, leave.instruction, position});
        else if (m_failures.contains(failureKey(index, position)))
            return leave;
        else
            push({Action::LeaveLoop, index, position});
        return iterate;
    }

    // Matches the construct of an instruction in the first way, and returns its end or noMatch.
    int match(int index, int position)
    {
        const Construct &construct = m_code[index].construct;
        const auto stayIf = [&](bool holds) {
            return holds != construct.isNegated ? position : noMatch;
        };

        switch (construct.kind) {
        case Kind::Character: return after(construct.set, position);
        case Kind::Run: return matchRun(index, position);
        case Kind::Repeat: return matchRepeat(index, position);
        case Kind::Reference: return matchReference(construct, position);
        case Kind::Atomic: return run(index + 1, position);
        case Kind::Lookahead: return stayIf(run(index + 1, position) != noMatch);
        case Kind::Lookbehind: return stayIf(matchesBehind(index, position));
        case Kind::Grapheme: return position < m_size ? graphemeEnd(m_text, position) : noMatch;
        case Kind::Position:
            return stayIf(construct.boundary == Boundary::PreviousMatchEnd
                              ? position == m_previousEnd
                              : isAtBoundary(m_text, position, construct.boundary));
        case Kind::LineBreak:
            if (!m_text.sliced(position).startsWith(u"\r\n"))
                return position < m_size && isLineBreak(m_text[position].unicode()) ? position + 1
                                                                                    : noMatch;
            push({Action::Resume, index + 1, position + 1});
            return position + 2;
        default: return noMatch; // The others have instructions of their own.
        }
    }

    int matchRun(int index, int position)
    {
        const Construct &construct = m_code[index].construct;
        const int most = construct.greed == Greed::Lazy ? construct.min : construct.max;
        int count = 0, shortest = position;
        for (int next; count < most && (next = after(construct.set, position)) != noMatch;) {
            position = next;
            if (++count == construct.min)
                shortest = position;
        }
        spend(count);
        if (count < construct.min)
            return noMatch;
        if (construct.greed == Greed::Lazy)
            push({Action::LengthenRun, index, position, count});
        else if (construct.greed == Greed::Greedy && position > shortest)
            push({Action::ShortenRun, index, position, shortest});
        return position;
    }

    int shortenRun(Entry entry)
    {
        const CharacterSet *required = requiredSet(entry.index + 1);
        do {
            spend(1);
            entry.position = std::max(before(entry.position), entry.value);
        } while (entry.position > entry.value && required
                 && after(*required, entry.position) == noMatch);
        if (entry.position > entry.value)
            push(entry);
        return entry.position;
    }

    int lengthenRun(Entry entry)
    {
        const Construct &construct = m_code[entry.index].construct;
        const CharacterSet *required = requiredSet(entry.index + 1);
        do {
            spend(1);
            entry.position = after(construct.set, entry.position);
            if (entry.position == noMatch || entry.value++ == construct.max)
                return noMatch;
        } while (required && after(*required, entry.position) == noMatch);
        push(entry);
        return entry.position;
    }

    // Matches an optional iteration of a Repeat. An empty one counts only for the quantifier `?`.
    int iterate(int index, int position)
    {
        const Construct &construct = m_code[index].construct;
        const int end = run(index + 1, position);
        if (end == noMatch || (end == position && (construct.min > 0 || construct.max > 1)))
            return noMatch;
        capture(construct.group, position, end);
        return end;
    }

    int matchRepeat(int index, int position)
    {
        const Construct &construct = m_code[index].construct;
        saveGroup(construct.group);
        int count = 0;
        for (; count < construct.min; ++count) {
            const int start = std::exchange(position, run(index + 1, position));
            if (position == noMatch)
                return noMatch;
            capture(construct.group, start, position);
        }

        if (construct.greed == Greed::Lazy) {
            push({Action::LengthenRepeat, index, position, count});
            return position;
        }

        const bool isGreedy = construct.greed == Greed::Greedy;
        if (isGreedy) {
            push({Action::Resume, m_code[index].target, position});
            saveGroup(construct.group);
        }

        // One entry stands for all neighbors of equal length, so that `(?:.{4})*` needs no memory.
        for (int end, length = -1;
             count < construct.max && (end = iterate(index, position)) != noMatch; ++count) {
            if (isGreedy && std::exchange(length, end - position) == end - position)
                m_stack.back().position = end;
            else if (isGreedy)
                push({Action::ShortenRepeat, index, end, position, length});
            position = end;
        }
        return isGreedy ? noMatch : position; // Backtracking starts with the last iteration.
    }

    int shortenRepeat(const Entry &entry)
    {
        const int start = entry.position - entry.length;
        if (start > entry.value)
            push({entry.action, entry.index, start, entry.value, entry.length});
        if (const int group = m_code[entry.index].construct.group; group > 0) {
            capture(group, start, entry.position);
            push({Action::KeepCapture, group, entry.position, start});
        }
        return entry.position;
    }

    int lengthenRepeat(const Entry &entry)
    {
        const bool mayGrow = entry.value < m_code[entry.index].construct.max;
        const int end = mayGrow ? iterate(entry.index, entry.position) : noMatch;
        if (end != noMatch)
            push({entry.action, entry.index, end, entry.value + 1});
        return end;
    }

    int matchReference(const Construct &reference, int position)
    {
        if (reference.group > m_program.groupCount || slot(2 * reference.group) < 0)
            return noMatch;
        const QStringView captured =
            m_text.first(slot(2 * reference.group + 1)).sliced(slot(2 * reference.group));
        const QStringView found = m_text.mid(position, captured.size());
        if (found.size() < captured.size())
            return noMatch;
        for (int i = 0, j = 0; i < captured.size();) {
            spend(1);
            if (folded(takeCharacter(captured, i), reference.folding)
                != folded(takeCharacter(found, j), reference.folding))
                return noMatch;
        }
        return position + int(found.size());
    }

    // Returns the position `length` before `position`. A length that has overflowed can be
    // negative. Java then subtracts it, or counts that many code points forward.
    int behind(const Construct &lookbehind, int position, int length)
    {
        if (!lookbehind.countsCodePoints)
            return int(quint32(position) - quint32(length));
        int moved = position;
        for (; length > 0 && moved > 0; --length)
            moved = before(moved);
        for (; length < 0 && length != INT_MIN && moved < m_size; ++length)
            takeCharacter(m_text, moved);
        spend(std::abs(moved - position));
        return position - std::abs(moved - position);
    }

    // Tries the nearest start first.
    bool matchesBehind(int index, int position)
    {
        const Construct &lookbehind = m_code[index].construct;
        slot(m_code[index].slot) = position;
        const int farthest = std::max(0, behind(lookbehind, position, lookbehind.max));
        for (int start = behind(lookbehind, position, lookbehind.min);
             start >= farthest && !hasGivenUp();
             start = lookbehind.countsCodePoints ? before(start) : start - 1) {
            if (run(index + 1, start) != noMatch)
                return true;
        }
        return false;
    }

    State backtrack(const Entry &entry)
    {
        if (entry.action == Action::Restore)
            slot(entry.index) = entry.value;
        if (entry.action == Action::Restore || entry.action == Action::KeepCapture)
            return {};
        --m_backtracksLeft;
        const int next = m_code[entry.index].target;
        switch (entry.action) {
        case Action::ShortenRun: return {next, shortenRun(entry)};
        case Action::LengthenRun: return {next, lengthenRun(entry)};
        case Action::ShortenRepeat: return {next, shortenRepeat(entry)};
        case Action::LengthenRepeat: return {next, lengthenRepeat(entry)};
        case Action::LeaveLoop:
            if (m_failures.size() == maxStackEntries)
                m_failures.clear();
            m_failures.insert(failureKey(entry.index, entry.position));
            return {next, entry.position};
        default: return {entry.index, entry.position};
        }
    }

    const Program &m_program;
    const Instruction *const m_code;
    const QStringView m_text;
    const int m_size;
    const JavaRegex::Anchor m_anchor;
    const int m_previousEnd;
    // Most patterns need no allocation, which would take longer than a short match.
    QVarLengthArray<int, 32> m_slots;
    QVarLengthArray<Entry, 16> m_stack;
    std::unordered_set<qint64> m_failures; // See Instruction::remembersFailures.
    qint64 m_backtracksLeft = 0;
    qint64 m_steps = 0; // Those that the Budget has not been told of.
};

} // namespace

std::optional<std::vector<qsizetype>> search(const Program &program, QStringView text,
                                             JavaRegex::Anchor anchor, qsizetype from,
                                             qsizetype previousEnd)
{
    if (text.size() >= INT_MAX - 2) // Nor can a Java string be longer.
        return std::nullopt;
    Budget::check();
    return Backtracker(program, text, anchor, int(previousEnd)).search(int(from));
}

} // namespace millrace::regex
