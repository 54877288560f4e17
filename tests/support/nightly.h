// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QtGlobal>

namespace millrace::test {

/// Returns whether MILLRACE_NIGHTLY is 1, which asks for the further seeds, themes, sizes and
/// languages that take too long for CI.
inline bool isNightly()
{
    return qEnvironmentVariableIntValue("MILLRACE_NIGHTLY") == 1;
}

} // namespace millrace::test
