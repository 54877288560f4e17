// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// The connectors' part in RetrySettings. The functions can be called from any thread.

#include "engine/channel/spi/connector_type.h"
#include "engine/net/http_client.h"

namespace millrace {

/// Offers "Give up after refusals", for a destination that reports RetryAdvice::refusesMessage.
void addGiveUpSetting(ConnectorType &type);
/// Like addGiveUpSetting(), and also offers the list of statuses that retryAdviceOf() uses.
void addHttpGiveUpSettings(ConnectorType &type);
/// Offers "Fail on a NACK", for a destination whose receiver can answer with HL7.
void addNackSetting(ConnectorType &type);
/// Offers "Longest retry interval", which any destination can have.
void addLongestIntervalSetting(ConnectorType &type);

/// Returns what the status and the headers of `response` say about repeating its request.
/// `properties` are those of the deployed connector, so an edit also applies to queued messages.
RetryAdvice retryAdviceOf(const HttpResponse &response, const PropertyTree &properties);

} // namespace millrace
