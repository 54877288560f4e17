// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/testing/kept_sample.h"

namespace millrace::authoring {

/// Returns text such as "PID-3 repeats", or nothing for the kind None. Thread-safe.
QString traitText(const SampleTrait &trait);

} // namespace millrace::authoring
