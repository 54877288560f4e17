// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/store/keys/key_location.h"

namespace millrace {

/// The outcome of rotateKey().
struct RotatedKey
{
    QString id; ///< The SecretKey::id() of the new key.
    QString oldKeyFile; ///< Has the key of earlier backups. Empty if that is in the keyring.
};

/// Gives the existing workspace in `location.folder` a new key, and encrypts everything again. See
/// docs/security.md. One commit changes the key, so after an interruption the workspace opens with
/// either the old or the new one. Blocks until done.
///
/// Fails like SqlMessageStore::open(), in particular with Busy while an engine runs, and with
/// Corrupt if something encrypted is damaged.
Result<RotatedKey> rotateKey(const QString &database, const KeyLocation &location);

/// Returns the paths of the keys that rotations have saved beside the key file. Thread-safe.
QStringList savedKeyFiles(const KeyLocation &location);

} // namespace millrace
