// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/keyring.h"

namespace millrace {

/// Keeps workspace keys in the Secret Service or KWallet, through QtKeychain.
///
/// Only the UI on an X11 or Wayland desktop stores new keys here; its commands can read them.
/// Calls run a local event loop while the user unlocks the keyring. Main thread only.
class DesktopKeyring final : public Keyring
{
public:
    bool acceptsNewKeys() const override;
    Result<void> store(const SecretKey &key) override;
    Result<SecretKey> find(const QString &id) override;
};

} // namespace millrace
