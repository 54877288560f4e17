// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/secret_key.h"

namespace millrace {

/// Keeps keys outside the file system of a workspace, for example in the desktop's password store.
/// It is used only while a workspace is being opened, on the opening thread. Calls may block.
class Keyring
{
public:
    virtual ~Keyring() = default;

    /// Returns whether the key of a new workspace should be kept here instead of in a file.
    virtual bool acceptsNewKeys() const = 0;
    /// Stores the key under its ID. Fails with Io.
    virtual Result<void> store(const SecretKey &key) = 0;
    /// Returns the key with this SecretKey::id(), or an error if it is missing or inaccessible.
    virtual Result<SecretKey> find(const QString &id) = 0;
};

} // namespace millrace
