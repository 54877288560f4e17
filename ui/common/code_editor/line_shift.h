// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QStringList>

#include <set>

namespace millrace::ui {

/// Tells where the lines of a text are after an edit, so that marks can follow them. Lines count
/// from 1. It cannot fail. Immutable, and usable from any thread.
class LineShift
{
public:
    LineShift(const QString &before, const QString &after);

    /// Returns the new number of `line`, or 0 if it was deleted.
    int operator()(int line) const;
    /// Returns the new numbers of those `lines` that remain.
    std::set<int> operator()(const std::set<int> &lines) const;

private:
    QStringList m_before;
    QStringList m_after;
    int m_head = 0; ///< The number of unchanged lines at the start.
    int m_tail = 0; ///< The number of unchanged lines at the end.
};

} // namespace millrace::ui
