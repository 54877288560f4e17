// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/common/theme/fonts.h"

#include <QAbstractItemModel>
#include <QHeaderView>

#include <algorithm>

namespace millrace::ui {

/// Returns a column's initial width in pixels: `designPixels` at the current scale, or more if its
/// translated title needs it. `header` must have a model. UI thread only.
inline int titledColumnWidth(double designPixels, const QHeaderView *header, int section)
{
    const QString title = header->model()->headerData(section, Qt::Horizontal).toString();
    return std::max(scaled(designPixels, header),
                    header->fontMetrics().horizontalAdvance(title) + scaled(22, header));
}

} // namespace millrace::ui
