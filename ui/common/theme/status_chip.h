// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Labels and painters for message statuses, channel states and tags. A status chip encodes a
/// status by letter, shape and color; it is filled if the status is final and outlined otherwise.
/// None of the functions can fail. UI thread only.

#include "engine/model/message/message_status.h"
#include "engine/model/monitoring/channel_state.h"
#include "ui/common/theme/tokens.h"

#include <QFont>
#include <QRect>
#include <QString>

#include <optional>
#include <vector>

class QPainter;

namespace millrace::ui {

/// Returns the translated name of `status`, such as "Sent".
QString messageStatusLabel(MessageStatus status);

QSize statusChipSize(const QFont &font); ///< 20 by 16 pixels at the base font.
void paintStatusChip(QPainter *painter, const QPoint &topLeft, MessageStatus status,
                     const QFont &font, const Tokens &tokens);

/// The statuses of one message, grouped by destination chain: [S E] [S] [F].
/// A destination without a status keeps its place empty.
using ChainChips = std::vector<std::vector<std::optional<MessageStatus>>>;
int chainChipsWidth(const ChainChips &chains, const QFont &font);
/// Paints the chips with a bracket around each chain, left-aligned and vertically centered in
/// `rect`.
void paintChainChips(QPainter *painter, const QRect &rect, const ChainChips &chains,
                     const QFont &font, const Tokens &tokens);
/// Returns the chain and the index within it of the chip at `position`, or (-1, -1).
std::pair<int, int> chainChipAt(const QPoint &position, const QRect &rect, const ChainChips &chains,
                                const QFont &font);

/// Returns the translated name of `state`, such as "Started".
QString channelStateLabel(ChannelState state);
Token channelStateToken(ChannelState state);
/// Returns the translated name of `state`, such as "Idle".
QString connectionStateLabel(ConnectionState state);
/// Paints the symbol for `state`, such as play or pause, centered in `rect`.
void paintChannelStateGlyph(QPainter *painter, const QRect &rect, ChannelState state,
                            const QFont &font, const Tokens &tokens);

/// Returns the size of a tag: a short text outlined in the accent color.
QSize tagSize(const QString &text, const QFont &font);
void paintTag(QPainter *painter, const QRect &rect, const QString &text, const QFont &font,
              const Tokens &tokens);

} // namespace millrace::ui
