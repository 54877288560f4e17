// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Reads the steps or rules of a transformer, filter or Iterator. The functions are reentrant and
/// cannot fail: a missing sequence number counts as zero, and elements are validated later, when
/// their script is generated.

#include "engine/model/config/channel_config.h"

namespace millrace {

/// Returns the indexes of the children of `list` in execution order (by sequence number).
std::vector<size_t> scriptElementOrder(const PropertyTree &list);

/// Returns the children of `list` in execution order, including disabled ones.
std::vector<ScriptElement> readScriptElements(const PropertyTree &list);

} // namespace millrace
