// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Converts tests to and from the files that docs/reference/testing.md describes. The functions are
/// thread-safe.

#include "engine/model/testing/channel_test.h"

namespace millrace {

/// The files of a channel's tests, by relative path.
using TestFiles = QMap<QString, QByteArray>;

/// Returns one test for each folder, sorted by folder. One that cannot be read has a
/// ChannelTest::damage that names the file. Files outside the folders are not tests.
std::vector<ChannelTest> readTests(const TestFiles &files);

/// Adds `test` to `files` in a folder named after it, removes its former folder, and returns the
/// new one. Fails with Invalid if the test has no name or is damaged, or the folder is taken.
Result<QString> writeTest(TestFiles &files, const ChannelTest &test);

/// Removes the folder of a test.
void removeTestFolder(TestFiles &files, const QString &folder);

} // namespace millrace
