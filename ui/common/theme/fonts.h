// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// The application's fonts and font-relative lengths. Sizes are specified for a 13 px base font and
/// grow with the user's font. A missing font falls back to another; nothing fails. UI thread only.

#include <QFont>

class QWidget;

namespace millrace::ui {

/// Returns the desktop's font if one is configured, otherwise Inter or DejaVu Sans.
QFont uiFont();
/// Returns JetBrains Mono or the system's fixed-width font, with ligatures disabled.
QFont editorFont();

QFont secondaryFont(const QFont &base); ///< 12 px.
QFont counterFont(const QFont &base); ///< 11 px.
QFont semibold(const QFont &base);
QFont titleFont(const QFont &base); ///< 15 px, semibold.
QFont startTitleFont(const QFont &base); ///< 22 px, semibold.

/// Converts a length at the 13 px base font to pixels at `font`.
int scaled(double designPixels, const QFont &font);
int scaled(double designPixels, const QWidget *widget);

} // namespace millrace::ui
