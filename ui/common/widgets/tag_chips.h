// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Paints channel tags as outlined chips with a colored dot and a name. No operation can fail. UI
/// thread only.

#include "engine/model/workspace/workspace.h"
#include "ui/common/theme/tokens.h"

#include <QRect>

#include <vector>

class QPainter;

namespace millrace::ui {

/// A predefined tag color with its translated name.
struct NamedTagColor
{
    QString name;
    TagColor color;
};
/// Returns the predefined colors, which are distinguishable in light and dark themes.
std::vector<NamedTagColor> tagColors();
/// Returns the color to suggest for a new tag when `tagCount` tags exist.
TagColor nextTagColor(size_t tagCount);

QColor tagColor(const ChannelTag &tag);
void paintTagDot(QPainter *painter, const QRectF &rect, const TagColor &color,
                 const Tokens &tokens);
/// Paints the chips from the left, as dots only if the names do not fit. Chips that still do not
/// fit are omitted.
void paintTagChips(QPainter *painter, const QRect &rect, const std::vector<ChannelTag> &tags,
                   const QFont &font, const Tokens &tokens);
/// Returns the width in pixels that the chips need with their names.
int tagChipsWidth(const std::vector<ChannelTag> &tags, const QFont &font);
/// Returns the element of `tags` painted at `position`, or null.
const ChannelTag *tagChipAt(const QPoint &position, const QRect &rect,
                            const std::vector<ChannelTag> &tags, const QFont &font);

} // namespace millrace::ui
