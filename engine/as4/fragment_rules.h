// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// The rules for the fragments of one group (ebMS 3.0 Part 2, section 4). Thread-safe.

#include "engine/as4/record.h"

namespace millrace::as4 {

/// Returns what is known about a group once `added` has arrived, or the rule that it breaks.
/// `highestNumber` is that of the fragments so far.
Result<FragmentHeader, Fault> mergeFragmentHeader(FragmentHeader known, const FragmentHeader &added,
                                                  qint64 highestNumber, const Policy &policy);
/// Returns the warnings about a fragment with its content, given the group's first one.
std::vector<ErrorReport> fragmentWarnings(const UserMessage &fragment, const UserMessage &first,
                                          const Policy &policy);
/// Returns whether a joined message has the parties and collaboration of its fragments.
bool hasSameRouting(const UserMessage &source, const UserMessage &fragment);
/// Returns whether the fragments must be decompressed after the join.
bool isCompressed(const FragmentHeader &header);

} // namespace millrace::as4
