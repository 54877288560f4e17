// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// The painting routines of Style, one per control, using the colors of Tokens. `painter` and the
/// style option must not be null. None of the functions can fail. UI thread only.

#include <QStyle>

class QColor;
class QPainter;
class QRect;
class QStyleOption;
class QStyleOptionSlider;
class QStyleOptionSpinBox;
class QStyleOptionTab;
class QWidget;

namespace millrace::ui {

inline constexpr double controlRadius = 4;
inline constexpr double markRadius = 3;

bool hasState(const QStyleOption *option, QStyle::StateFlag state);
/// Returns whether `widget` has the boolean dynamic property set, such as "invalid".
bool isSet(const QWidget *widget, const char *property);

/// Paints a rounded box with a crisp 1 px border.
void paintBox(QPainter *painter, const QRect &rect, const QColor &fill, const QColor &border,
              double radius = controlRadius);
void paintPushButton(QPainter *painter, const QStyleOption *option, const QWidget *widget);
void paintToolButton(QPainter *painter, const QStyleOption *option);
/// Paints the frame of a line edit or combo box.
void paintField(QPainter *painter, const QStyleOption *option, const QWidget *widget);
/// Paints a field with arrows in the rectangles `up` and `down`.
void paintSpinBox(QPainter *painter, const QStyleOptionSpinBox *box, const QRect &up,
                  const QRect &down, const QWidget *widget);
void paintCheckBox(QPainter *painter, const QStyleOption *option);
void paintRadioButton(QPainter *painter, const QStyleOption *option);
void paintHeaderSection(QPainter *painter, const QStyleOption *option);
void paintTab(QPainter *painter, const QStyleOptionTab *tab, const QWidget *widget);
void paintScrollBar(QPainter *painter, const QStyleOptionSlider *bar, const QRect &handle);

} // namespace millrace::ui
