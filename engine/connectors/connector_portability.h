// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/channel/spi/connector_type.h"

namespace millrace {

/// Returns whether a connector uses AS4, the publisher or the embedded broker, which OIE lacks.
/// Thread-safe.
bool isMillraceOnly(const ConnectorType &type, const PropertyTree &properties);

/// Returns a warning for each setting of a connector that works here but not in OIE 4.5.2.
/// Thread-safe.
std::vector<SettingProblem> connectorPortabilityProblems(const ConnectorType &type,
                                                         const PropertyTree &properties);

} // namespace millrace
