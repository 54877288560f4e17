// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/secret_key.h"

#include <map>

namespace millrace {

class ConfigurationStore;
class ContentCodec;
class SqlConnection;

/// The keys of the Data Pruner's archives: the current one, and those from before each rotation of
/// the workspace key. Immutable and thread-safe.
class ArchiveKeys
{
public:
    /// If the earlier keys cannot be read from `settings`, decryptText() reports that.
    ArchiveKeys(const SecretKey &workspaceKey, ConfigurationStore &settings);

    /// Stores the archive key of `oldWorkspaceKey` among the earlier ones.
    static Result<void> retire(SqlConnection &connection, const ContentCodec &codec,
                               const SecretKey &oldWorkspaceKey);

    /// Returns the key for new archives.
    const SecretKey &current() const { return m_current; }
    /// Like SecretKey::decryptText(), with whichever key fits.
    Result<QByteArray> decryptText(const QByteArray &text) const;

private:
    SecretKey m_current;
    Result<std::map<QString, QString>> m_retired; ///< As text, by ID.
};

} // namespace millrace
