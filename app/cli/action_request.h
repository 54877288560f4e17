// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/api/channel_service.h"

#include <QJsonObject>

#include <functional>

namespace millrace {

/// Receives the text that `millrace connector-action` prints. An open question is an Invalid error
/// that lists the possible answers.
using ActionReply = std::function<void(const Result<QString> &)>;

/// Handles a "connector-action" control request without blocking. Calls `reply` now or from the
/// event loop, unless `context` is destroyed first. Main thread only.
void answerActionRequest(QObject *context, ChannelService &channels, const QJsonObject &request,
                         const ActionReply &reply);

} // namespace millrace
