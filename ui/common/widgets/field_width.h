// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/common/theme/fonts.h"

#include <QWidget>

namespace millrace::ui {

/// The three widths of a form's fields.
enum class FieldWidth {
    Short, ///< For a number, a port or a delimiter.
    Medium, ///< For a name, a host or a password.
    Full, ///< For a path, a URL or a sentence. It takes the rest of its row.
};

/// Returns the width in pixels for the font of `field`. UI thread only.
inline int pixelsOf(FieldWidth width, const QWidget *field)
{
    if (width == FieldWidth::Full)
        return QWIDGETSIZE_MAX;
    return scaled(width == FieldWidth::Short ? 112 : 280, field);
}

/// Gives `field` its width. Only a short one keeps it when the form is too narrow. UI thread only.
inline void setFieldWidth(QWidget *field, FieldWidth width)
{
    if (width == FieldWidth::Short)
        return field->setFixedWidth(pixelsOf(width, field));
    field->setMaximumWidth(pixelsOf(width, field));
}

} // namespace millrace::ui
