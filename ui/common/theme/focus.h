// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// When and how the keyboard focus is drawn. Someone who works with the mouse does not need to see
/// it, so it appears with the first key and goes with the next click. Text fields always show it.
/// No operation can fail. UI thread only.

#include <QObject>

class QAbstractItemView;
class QPaintEvent;
class QStyleOption;

namespace millrace::ui {

/// Returns whether `widget` has the focus, and should draw it.
bool showsFocus(const QWidget *widget);
/// Returns the same for a control that a style draws.
bool showsFocus(const QStyleOption *option);

/// Returns whether `key` only modifies another key or a click, as Shift does.
bool isModifierKey(int key);

/// Watches the input of the application for showsFocus(), and draws the frame around the current
/// row of each list, tree and table. So delegates draw no focus. Style creates the only instance.
class FocusPainter : public QObject
{
public:
    explicit FocusPainter(QObject *parent);

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    void paintWithFrame(QAbstractItemView &view, QPaintEvent &event);

    bool m_isPainting = false;
};

} // namespace millrace::ui
