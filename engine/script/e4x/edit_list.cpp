// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/script/e4x/edit_list.h"

#include "engine/script/e4x/lexer.h"

#include <algorithm>

namespace millrace::e4x {

namespace {

// Returns whether two adjacent bytes might be read as parts of one token.
bool mayJoin(char left, char right)
{
    constexpr std::string_view separators = " \t\r\n()[]{},;'\"`";
    return separators.find(left) == separators.npos && separators.find(right) == separators.npos
        && !(left == '.' && isNameStart(right));
}

} // namespace

void EditList::replace(qsizetype start, qsizetype end, QByteArray text)
{
    const auto replaced = m_source.sliced(start, end - start);
    const auto lost = std::count(replaced.begin(), replaced.end(), '\n') - text.count('\n');
    // After a complete operand, a line break would detach a following ++.
    const bool endsOperand = text.endsWith(')') || text.endsWith(']');
    if (lost > 0)
        text.insert(text.size() - (endsOperand ? 1 : 0), lost, '\n');
    add(start, end, Kind::Replace, std::move(text));
}

QByteArray EditList::cut(qsizetype start, qsizetype end, size_t first)
{
    const QByteArray text = render(start, end, first);
    drop(start, end, first);
    add(start, end, Kind::Replace, {});
    return text;
}

void EditList::setText(int number, const QByteArray &text)
{
    const auto edit = std::lower_bound(m_edits.begin(), m_edits.end(), number,
                                       [](const Edit &e, int n) { return e.number < n; });
    if (edit != m_edits.end() && edit->number == number)
        edit->text = text;
}

void EditList::drop(qsizetype start, qsizetype end, size_t first)
{
    const auto within = [&](const Edit &edit) { return edit.start >= start && edit.end <= end; };
    m_edits.erase(std::remove_if(m_edits.begin() + qsizetype(first), m_edits.end(), within),
                  m_edits.end());
}

void EditList::dropReplacements(qsizetype start, qsizetype end, size_t first)
{
    const auto within = [&](const Edit &edit) {
        return edit.kind == Kind::Replace && edit.start >= start && edit.end <= end;
    };
    m_edits.erase(std::remove_if(m_edits.begin() + qsizetype(first), m_edits.end(), within),
                  m_edits.end());
}

QByteArray EditList::render(qsizetype start, qsizetype end, size_t first,
                            std::vector<SourceMap::Piece> *pieces) const
{
    std::vector<const Edit *> edits;
    for (size_t i = first; i < m_edits.size(); ++i) {
        if (m_edits[i].start >= start && m_edits[i].end <= end)
            edits.push_back(&m_edits[i]);
    }

    // A merge sort needs fewer comparisons, because the edits are almost in order.
    std::stable_sort(edits.begin(), edits.end(), [](const Edit *a, const Edit *b) {
        if (a->start != b->start)
            return a->start < b->start;
        if (a->kind != b->kind)
            return a->kind < b->kind;
        return a->kind == Kind::Open ? a->number > b->number : a->number < b->number;
    });

    QByteArray result;
    const auto append = [&](QByteArrayView text, qsizetype original, bool isCopied) {
        if (text.isEmpty())
            return;
        if (!result.isEmpty() && mayJoin(result.back(), text.front()))
            result += ' ';
        if (pieces)
            pieces->push_back({result.size(), original, isCopied});
        result.append(text);
    };

    qsizetype done = start;
    for (size_t i = 0; i < edits.size(); ++i) {
        const Edit &edit = *edits[i];
        if (edit.kind == Kind::Semicolon && !(i > 0 && edits[i - 1]->end == edit.start)
            && !(i + 1 < edits.size() && edits[i + 1]->start == edit.next))
            continue;
        append(m_source.sliced(done, edit.start - done), done, true);
        append(edit.text, edit.start, false);
        done = edit.end;
    }

    append(m_source.sliced(done, end - done), done, true);
    return result;
}

} // namespace millrace::e4x
