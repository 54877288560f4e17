// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/authoring/sent_request.h"

#include <QStringList>

namespace millrace::ui {

class PreviewMask;

/// Returns the lines that precede the content of `request`: its address and its fields. If that
/// address is a channel's ID, a `channelName` that is not empty replaces it. Cannot fail.
QStringList requestHead(const authoring::SentRequest &request, const QString &channelName,
                        const PreviewMask &mask);

} // namespace millrace::ui
