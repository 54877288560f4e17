// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/code_editor/line_shift.h"

#include <algorithm>

namespace millrace::ui {

LineShift::LineShift(const QString &before, const QString &after)
    : m_before(before.split(u'\n')), m_after(after.split(u'\n'))
{
    const int common = int(std::min(m_before.size(), m_after.size()));
    while (m_head < common && m_before[m_head] == m_after[m_head])
        ++m_head;
    while (m_head + m_tail < common
           && m_before[m_before.size() - 1 - m_tail] == m_after[m_after.size() - 1 - m_tail])
        ++m_tail;
}

int LineShift::operator()(int line) const
{
    if (line <= m_head)
        return line;
    if (line > m_before.size() - m_tail)
        return line + int(m_after.size() - m_before.size());
    // The line is in the changed part, where it may have been moved or indented.
    const int last = int(m_after.size()) - m_tail;
    const QStringView text = QStringView(m_before[line - 1]).trimmed();
    int nearest = 0;
    for (int at = m_head + 1; at <= last; ++at) {
        if (QStringView(m_after[at - 1]).trimmed() == text
            && (nearest == 0 || std::abs(at - line) < std::abs(nearest - line)))
            nearest = at;
    }
    if (nearest > 0)
        return nearest;
    return last > m_head ? std::min(line, last) : 0;
}

std::set<int> LineShift::operator()(const std::set<int> &lines) const
{
    std::set<int> shifted;
    for (const int line : lines)
        shifted.insert((*this)(line));
    shifted.erase(0);
    return shifted;
}

} // namespace millrace::ui
