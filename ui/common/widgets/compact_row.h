// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QWidget>

#include <functional>
#include <vector>

class QAbstractButton;

namespace millrace::ui {

/// A row of controls whose buttons shrink to their icons when space is short, so that none is
/// pushed out of view. The caller provides the layout. No operation can fail. UI thread only.
class CompactRow : public QWidget
{
public:
    using QWidget::QWidget;

    enum class Turn { Before, After };
    /// Lets `button`, a tool or push button with an icon in this row's layout, drop its text.
    /// `turn` says whether it does so before or after those that have been added so far.
    void addCompactable(QAbstractButton *button, Turn turn = Turn::After);

    enum class Room { Enough, Short };
    /// Adds another way to save space, which takes its turn among the buttons.
    void addCompactStep(std::function<void(Room)> apply);

    QSize minimumSizeHint() const override;

protected:
    bool event(QEvent *event) override;

private:
    struct Entry
    {
        QAbstractButton *button = nullptr; ///< Null for addCompactStep().
        std::function<void(Room)> apply;
        int savedWidth = 0;
    };

    void fit();

    std::vector<Entry> m_entries;
    size_t m_compactCount = 0; ///< The number of leading entries that save space.
};

} // namespace millrace::ui
