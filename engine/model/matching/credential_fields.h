// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>

namespace millrace {

/// Returns whether the path or name `field`, without a stage, is that of a password or token. Its
/// values are neither listed nor offered. Thread-safe.
bool isCredentialField(const QString &field);

} // namespace millrace
