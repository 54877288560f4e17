// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/common/message_filter/filter_completion.h"

#include <QListWidget>

#include <array>

namespace millrace::ui {

/// The popup of a SearchCompleter. It shows choices in columns: the value, its place, its meaning
/// and the number of messages. No operation can fail. UI thread only.
class ChoiceList : public QListWidget
{
public:
    /// `field` owns the list, and keeps the focus.
    explicit ChoiceList(QWidget *field);

    const std::vector<FilterChoice> &choices() const { return m_choices; }
    /// The current row stays current if it is still there.
    void setChoices(std::vector<FilterChoice> choices);
    /// Moves by `step` rows, past headings and around the ends.
    void moveCurrent(int step);
    /// Shows the list with its values at `x`, in the field's coordinates.
    void showBelowField(int x);

private:
    class Delegate;

    std::vector<FilterChoice> m_choices;
    std::array<int, 4> m_widths = {}; ///< Of the columns, with the space after each.
};

} // namespace millrace::ui
