// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Keeps the password of a WS-Security UsernameToken out of stored content. A password digest is
/// left alone, because it is valid only with its nonce. The functions are reentrant.

#include "engine/base/result.h"
#include "engine/model/property_tree.h"

namespace millrace {

/// Masks the password in the text of the setting `rendered`, if `configured`, its template, has
/// the token. One that came with the message could not be restored.
void maskUsernameToken(PropertyTree &rendered, const QByteArray &configured);
/// Returns whether maskUsernameToken() has changed the setting.
bool hasMaskedUsernameToken(const PropertyTree &stored);
/// Returns whether `part` occurs in the first UsernameToken of `text`.
bool isInUsernameToken(const QByteArray &text, const QByteArray &part);
/// Gives `stored` the token of `current`, which is the setting rendered again. Fails with Busy if
/// that has none.
Result<void> restoreUsernameToken(PropertyTree &stored, const QByteArray &current);

} // namespace millrace
