// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Keeps the password of a WS-Security UsernameToken, or its digest, out of stored content. The
/// functions are reentrant.

#include "engine/base/result.h"
#include "engine/channel/spi/rendered_text.h"
#include "engine/model/config/property_tree.h"

namespace millrace {

struct ScriptMaps;

/// Notes in the setting `rendered` which of its tokens come from its template
/// `configured`, or from the configuration map or a global map of `maps`. `data` has the parts
/// of its text that variables have inserted.
void markSuppliedUsernameTokens(PropertyTree &rendered, const QByteArray &configured,
                                const ScriptMaps &maps,
                                const std::vector<RenderedText::Span> &data);
/// Masks the passwords in the text of the setting `rendered`, for the tokens that `configured`, its
/// template, has or that were marked. Any other is a part of the message, which is never changed.
void maskUsernameToken(PropertyTree &rendered, const QByteArray &configured);
/// Returns whether maskUsernameToken() has changed the setting.
bool hasMaskedUsernameToken(const PropertyTree &stored);
/// Returns whether `part` occurs in the first UsernameToken of `text`.
bool isInUsernameToken(const QByteArray &text, const QByteArray &part);
/// Gives `stored` the token of `current`, which is the setting rendered again from `configured`.
/// Fails with Busy if that has none but those of the message.
Result<void> restoreUsernameToken(PropertyTree &stored, const PropertyTree &current,
                                  const QByteArray &configured);

} // namespace millrace
