// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Carries destinations from one channel to another. UI thread only.

#include "engine/base/result.h"
#include "engine/model/config/channel_config.h"

#include <QMimeData>

namespace millrace::ui {

/// Returns the destinations `ids` for the clipboard. Its plain text has only their names, so that
/// pasting into a mail or a ticket reveals no password.
std::unique_ptr<QMimeData> destinationsMimeData(PropertyTree document,
                                                const std::vector<MetaDataId> &ids);

/// The result of withPastedDestinations().
struct PastedDestinations
{
    ChannelConfig channel;
    std::vector<MetaDataId> ids = {}; ///< Never empty.
    QStringList notes = {}; ///< What was adjusted, or needs the user's attention.
};

/// Appends what destinationsMimeData() has made, or the text of an exported destination, under
/// unused names and IDs. Fails with Invalid if `data` is null or has anything else.
Result<PastedDestinations> withPastedDestinations(const ChannelConfig &channel,
                                                  const QMimeData *data);

} // namespace millrace::ui
