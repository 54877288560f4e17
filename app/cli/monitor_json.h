// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Converts queues, traces and waits to the output of their commands. The functions cannot fail and
/// are thread-safe.

#include "engine/api/endpoint_service.h"
#include "engine/model/monitoring/attention.h"
#include "engine/model/monitoring/channel_state.h"
#include "engine/model/monitoring/engine_state.h"
#include "engine/model/monitoring/thread_activity.h"
#include "engine/model/queries/message_trace.h"

#include <QJsonArray>
#include <QJsonObject>

namespace millrace {

/// Returns the part of `millrace status` that describes the channels.
QJsonObject statusJson(const std::vector<ChannelSnapshot> &channels, const Attention &attention);
/// Returns the output of `millrace queues`. `channels` supplies names and states.
QJsonObject queuesJson(const std::vector<QueueState> &queues,
                       const std::vector<ChannelSnapshot> &channels);
/// Returns the output of `millrace timings`. `channels` supplies names.
QJsonObject timingsJson(const std::vector<ChannelTiming> &timings,
                        const std::vector<ChannelSnapshot> &channels);
/// Returns the member `activities` of `millrace status --threads`. `channels` supplies names.
QJsonArray activitiesJson(const std::vector<ThreadActivity> &activities,
                          const std::vector<ChannelSnapshot> &channels);
/// Returns the member `undelivered` of `millrace status`.
QJsonObject undeliveredJson(const UndeliveredWork &work);
/// Scripts may compare the reasons, so only a reader gets those of sources in more detail.
enum class Audience { Script, Reader };
/// Returns what needs attention, and the failures and warnings in all and by channel.
QJsonObject attentionJson(const Attention &attention, const std::vector<ChannelSnapshot> &channels,
                          Audience audience);
/// Returns the output of `millrace trace`.
QJsonObject traceJson(const MessageTrace &trace);
/// Returns a phrase for each item of ChannelSnapshot::waitingFor.
QJsonArray waitingForJson(const ChannelSnapshot &channel);

/// Names the channels that use a former folder `out`, and the command that maps it.
QString formerOutputText(const FormerOutput &output);

} // namespace millrace
