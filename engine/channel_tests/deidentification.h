// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/channel_test.h"

namespace millrace {

/// Replaces the values that identify a patient in the input, maps, replies and calls of a test, and
/// moves all dates back by the same number of days. docs/reference/testing.md says what it cannot
/// find.
///
/// Equal words get equal replacements of the same form. These depend on `seed`, which must be
/// random and is not kept. Fails with Invalid unless the input is HL7 v2 in ER7 or XML.
/// Thread-safe.
Result<Deidentified> deidentify(const TestDraft &draft, quint64 seed);

} // namespace millrace
