// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Finds and removes the passwords, tokens and keys in what is about to be exported. It goes by
/// names and forms; see docs/security.md. The functions are thread-safe.

#include "engine/base/result.h"
#include "engine/model/workspace/workspace.h"

namespace millrace::authoring {

/// Where an export has secrets, as in `ADT > To the lab: password`. It never has their values.
struct ExportSecrets
{
    QStringList inSettings = {}; ///< withoutExportSecrets() removes these.
    QStringList inText = {}; ///< These are part of a script or a request, and cannot be removed.

    bool isEmpty() const { return inSettings.isEmpty() && inText.isEmpty(); }
    /// Returns the first few places, beginning with `inText`, and a line that counts the others.
    QStringList summary() const;
};

/// Searches exported XML files of any kind, from a filter to a whole workspace. Any entry of the
/// configuration map counts, because that is where passwords are kept. Fails with Invalid if a
/// file is malformed.
Result<ExportSecrets> findExportSecrets(const QByteArrayList &files);
/// Returns `xml` with placeholders for the secrets of connectors, without those of the mail server,
/// and with an empty configuration map. Fails with Invalid if it is malformed, or if a secret
/// would remain.
Result<QByteArray> withoutExportSecrets(const QByteArray &xml);

/// Returns whether the key of `entry` is named like a credential, or its value contains one.
bool looksLikeSecret(const ConfigurationEntry &entry);

} // namespace millrace::authoring
