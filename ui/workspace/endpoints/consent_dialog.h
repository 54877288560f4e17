// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/api/endpoint_service.h"

#include <functional>

class QWidget;

namespace millrace::ui {

/// Calls `deploy`. If any of the channels `ids`, or the global scripts, has code that cannot be
/// isolated and lacks consent, one dialog first asks for that, and the user can cancel. `saved` is
/// called when the answers have been stored.
///
/// Nothing is called after `parent` is destroyed, which `service` must outlive. UI thread only.
void whenConsentAsked(EndpointService &service, const std::vector<ChannelId> &ids, QWidget *parent,
                      const std::function<void()> &saved, const std::function<void()> &deploy);

} // namespace millrace::ui
