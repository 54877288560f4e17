// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// The output of `millrace broker`. The functions are thread-safe and cannot fail.

#include "engine/model/settings/broker_settings.h"

#include <QJsonObject>

namespace millrace {

QJsonObject brokerJson(const broker::SettingValues &values);
QJsonObject brokerJson(const broker::Status &status);
QJsonObject brokerJson(const broker::BrowsePage &page);
/// A binary body is Base64.
QJsonObject brokerJson(const broker::QueuedMessage &queued);
QJsonObject brokerJson(const std::vector<broker::MessageTrace> &traces);

} // namespace millrace
