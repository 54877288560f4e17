// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/ids.h"
#include "engine/model/config/property_tree.h"

namespace millrace {

/// Returns a channel's `<sourceConnector>` or a destination's `<connector>`, or null if there is
/// none with this ID. Reentrant.
PropertyTree *connectorElement(PropertyTree &document, MetaDataId metaDataId);

} // namespace millrace
