// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "tests/rules/include_rules.h"

namespace millrace::rules {

/// Returns one line for each class, struct, union or enum with external linkage that is defined
/// again under the same qualified name. This violates the one-definition rule, but neither the
/// compiler nor the linker reports it: the linker silently keeps one copy of each inline member.
///
/// The check reads source text and does not expand macros. Template specializations are ignored.
QStringList duplicateTypes(const std::vector<SourceFile> &files);

} // namespace millrace::rules
