// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/common/theme/fonts.h"

#include <QStyledItemDelegate>

namespace millrace::ui {

/// An item delegate for compact rows, 24 pixels high at the default font size. It has no failure
/// modes. UI thread only.
class SmallRowDelegate : public QStyledItemDelegate
{
public:
    using QStyledItemDelegate::QStyledItemDelegate;
    QSize sizeHint(const QStyleOptionViewItem &option, const QModelIndex &index) const override
    {
        return {QStyledItemDelegate::sizeHint(option, index).width(), scaled(24, option.font)};
    }
};

} // namespace millrace::ui
