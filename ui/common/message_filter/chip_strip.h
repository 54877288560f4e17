// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QObject>
#include <QPoint>
#include <QRect>

class QWidget;

namespace millrace::ui {

class SearchChipButton;

/// Shows chips as buttons inside a field, in one or two rows. The first ones give way to a button
/// with their number if they do not all fit. On a chip, Left and Right move the focus, Enter edits
/// it, and Delete removes it. No operation can fail. UI thread only.
class ChipStrip : public QObject
{
    Q_OBJECT

public:
    /// How one chip looks.
    struct Chip
    {
        enum class Look { Normal, Selected, Invalid };

        QString text;
        Look look = Look::Normal;
    };

    /// `field` owns this object and the buttons.
    explicit ChipStrip(QWidget *field);

    /// Call arrange() afterward.
    void setChips(const std::vector<Chip> &chips);
    /// Places the chips in rows like `firstRow`, and leaves `reserve` pixels after the last one.
    /// Returns where the next one would be, relative to `firstRow`.
    QPoint arrange(const QRect &firstRow, int reserve);
    /// Returns the button that shows or stands for a chip.
    QWidget *buttonOf(int index) const;
    /// Moves the focus to a chip, or to the field if `index` is past the last one.
    void focusChip(int index);

Q_SIGNALS:
    void editRequested(int index);
    void removalRequested(int index);
    void menuRequested(int index, const QPoint &globalPosition);

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    void showHiddenChips();

    QWidget *m_field;
    QList<SearchChipButton *> m_buttons;
    SearchChipButton *m_more;
    int m_hiddenCount = 0;
};

} // namespace millrace::ui
