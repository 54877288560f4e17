// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/channel/spi/connector_registry.h"
#include "engine/model/errors/channel_problem.h"

namespace millrace {

/// Returns a warning for each setting that names an exchange profile or a document type that the
/// workspace lacks, unless it has a variable. Certificates are checked by loading them; see
/// ConnectorType::missingCertificates. Thread-safe.
std::vector<ChannelProblem> checkNamedItems(const ChannelConfig &config,
                                            const ConnectorRegistry &connectors);

} // namespace millrace
