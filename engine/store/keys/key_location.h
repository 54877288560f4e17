// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/keyring.h"

namespace millrace {

/// Says where the key of a workspace is kept, and reads or creates it. See docs/security.md.
struct KeyLocation
{
    /// The default key file in `folder`.
    static constexpr QLatin1String defaultFileName{"millrace.key"};
    /// A file in `folder` whose presence means that the key is in the keyring.
    static constexpr QLatin1String keyringMarkerName{"millrace.keyring"};

    QString folder = {}; ///< The workspace.
    QString file = {}; ///< If set, the only place to look.
    Keyring *keyring = nullptr; ///< Optional.

    /// Returns the path of the key file, which may not exist, or an empty string for the keyring.
    QString path() const;
    /// Returns the key with the given SecretKey::id(). Fails with Invalid, and advice for the user,
    /// if it is missing or another one is found. Writes nothing.
    Result<SecretKey> find(const QString &id) const;
    /// Returns the key for a database that has none yet: that of an existing key file, or a new one
    /// that has been stored durably. Fails with Invalid or Io.
    Result<SecretKey> findOrCreate() const;
    /// Stores a key that is missing where a new one would go, so that find() finds it. Another key
    /// in the key file is moved to a file beside it. Fails with Io.
    Result<void> install(const SecretKey &key) const;

    /// Stores `next` durably, so that find() finds both keys. Fails with Io.
    Result<void> add(const SecretKey &current, const SecretKey &next) const;
    /// Copies `key` to a file next to the key file, and returns its path. Returns an empty one for
    /// a keyring, which never forgets a key. Fails with Io.
    Result<QString> saveCopy(const SecretKey &key) const;
    /// Removes all other keys from the key file, if there is one. Fails with Io.
    Result<void> keepOnly(const SecretKey &key) const;
};

} // namespace millrace
