// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Monochrome SVG icons from resources/icons, tinted at paint time so that they follow the theme.
/// An unknown name asserts in debug builds and paints nothing otherwise. UI thread only.

#include "ui/common/theme/tokens.h"

#include <QIcon>

class QPainter;

namespace millrace::ui {

/// Registers the embedded resources. Call before opening a ":/" path; repeated calls are cheap.
void useResources();

/// Returns the icon with the base file name `name`, such as "deploy". `ink` is its color when
/// enabled.
QIcon icon(const QString &name, Token ink = Token::Text);
/// Returns the icon of the program, which has colors of its own.
QIcon programIcon();
/// Paints the icon as a square centered in `rect`, which is in logical pixels.
void paintIcon(QPainter *painter, const QRect &rect, const QString &name, const QColor &color);

} // namespace millrace::ui
