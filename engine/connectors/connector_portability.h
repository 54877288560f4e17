// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/channel/spi/connector_type.h"

namespace millrace {

/// Returns a warning for each setting of a connector that works here but not in OIE 4.5.2.
/// Thread-safe.
std::vector<SettingProblem> connectorPortabilityProblems(const ConnectorType &type,
                                                         const PropertyTree &properties);

} // namespace millrace
