// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Reads private keys in the format of PuTTY (.ppk), versions 2 and 3, as appendix C of its manual
/// describes them. Thread-safe.

#include "engine/base/result.h"

#include <QByteArray>

namespace millrace {

/// Returns whether `file` is meant to be such a key.
bool isPuttyKey(const QByteArray &file);
/// Returns the key in OpenSSH's format, unencrypted. Fails with Invalid if the file is damaged or
/// the passphrase is wrong.
Result<QByteArray> puttyKeyToOpenSsh(const QByteArray &file, const QByteArray &passphrase);

} // namespace millrace
