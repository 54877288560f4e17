// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/config/channel_config.h"

#include <QString>
#include <QStringList>

#include <functional>
#include <vector>

namespace millrace::ui {

/// One completion for the message filter.
struct FilterChoice
{
    QString text; ///< Exactly as it is inserted.
    QString help;
};

/// The completions at a caret position.
struct FilterChoices
{
    int start = 0; ///< A completion replaces the text from this offset to the caret.
    std::vector<FilterChoice> choices;
};

/// Returns known values of a custom metadata column.
using ColumnValues = std::function<QStringList(const QString &column)>;

/// Returns the keywords, column names or values that can complete `before`, the filter text up to
/// the caret. Prefix matches come before substring matches. The list is empty if nothing fits.
/// Thread-safe if `valuesOf` is.
FilterChoices filterChoices(const QString &before, const ChannelConfig &channel,
                            const ColumnValues &valuesOf);

} // namespace millrace::ui
