// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Reads the tests in the rules and rows that version 1.6 has saved. Reentrant.

#include "engine/authoring/mapping/condition_code.h"

namespace millrace::authoring::mapping {

/// These read the arguments of `holds()` and `valuesOf()`. They only guess, so write the result
/// again with the functions below, and compare the two.
TestCode readTestCode(TextCursor &text);
std::vector<TestCode> readSelectionsCode(TextCursor &text, const Path &field);
/// Reads keys such as `'OBX', 0, 'OBX.5'` and the bracket after them.
Path readPathKeys(TextCursor &text);

/// These return what version 1.6 wrote, and so must never change.
QString earlierTestCode(const TestCode &test);
QString earlierSelectionsCode(const Path &field, const std::vector<TestCode> &selections);
QString earlierPathKeys(const Path &path);

/// Returns the comparison of `test` with its constants, and the place of a selection.
Qualifier qualifierOf(const TestCode &test);

} // namespace millrace::authoring::mapping
