// SPDX-License-Identifier: GPL-3.0-or-later
// Only paths.cpp is compiled with these folders, so that the compiler cache can reuse the other
// sources of the tests in another checkout.
#pragma once

#include <QString>

namespace millrace::test {

/// Returns the absolute path of a file or folder of the repository, such as "docs/guide", or that
/// of the repository itself. It need not exist. Thread-safe.
QString sourcePath(const char *relative = nullptr);

/// Like sourcePath(), for the build folder, as in "app/millrace".
QString buildPath(const char *relative);

} // namespace millrace::test
