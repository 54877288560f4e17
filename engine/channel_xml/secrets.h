// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Finds the passwords, tokens and keys in the settings of a channel, including those in URLs and
/// headers. It goes by names, so it covers unknown connectors too. Scripts are not searched, and a
/// value that only refers to variables is no secret. The functions cannot fail and are reentrant.

#include "engine/base/ids.h"
#include "engine/model/config/property_tree.h"

#include <optional>

namespace millrace {

/// Stands for a secret in plain files, and in a channel for which the workspace does not have it.
inline constexpr char secretPlaceholder[] = "__SECRET__";

/// An element whose text is or contains a secret.
struct ChannelSecret
{
    const PropertyTree *element = nullptr; ///< Points into the document that was searched.
    QByteArray masked; ///< The text, with credentialMask in place of each secret.
    std::optional<MetaDataId> connector; ///< Unset outside connectors.
    /// The path from the connector or channel. A table entry appears as "entry[name]".
    QByteArray path;

    bool isMissing() const { return element->text.contains(secretPlaceholder); }
};

/// Returns the secrets of a `<channel>` in document order. Other documents have none.
std::vector<ChannelSecret> findSecrets(const PropertyTree &document);
/// Returns `document` with secretPlaceholder in place of each secret.
PropertyTree withoutSecrets(PropertyTree document);
/// Replaces placeholders with the secrets that `source` has in the same settings, in connectors
/// that still name and trust the same servers. If the channel's code may set the server, that code
/// must be the same too. Returns whether no placeholder is left.
bool restoreSecrets(PropertyTree &document, const PropertyTree &source);
/// Returns the variables in the addresses of those connectors of a `<channel>` that have a secret.
QStringList variablesInSecretAddresses(const PropertyTree &document);
/// Returns whether `after` has code that `before` lacks and that, by its text, may set `variable`
/// for another channel. Both are a `<channel>`, the global scripts or a list of libraries.
bool changeMaySet(const PropertyTree &before, const PropertyTree &after, const QString &variable);
/// Returns `masked`, which may have been edited, with the secrets of `source` in place of its
/// masks. Returns nothing unless both have their secrets in the same parts of a URL.
std::optional<QByteArray> unmaskedText(const QByteArray &masked, const ChannelSecret &source);

} // namespace millrace
