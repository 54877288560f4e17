// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/store/keys/archive_keys.h"

#include "engine/store/config/sql_configuration_store.h"

namespace millrace {

namespace {

constexpr char archivePurpose[] = "archive";
constexpr QLatin1String retiredKeysCategory{"archive.keys"};

} // namespace

ArchiveKeys::ArchiveKeys(const SecretKey &workspaceKey, ConfigurationStore &settings)
    : m_current(workspaceKey.derive(archivePurpose)),
      m_retired(settings.settings(retiredKeysCategory))
{}

Result<void> ArchiveKeys::retire(SqlConnection &connection, const ContentCodec &codec,
                                 const SecretKey &oldWorkspaceKey)
{
    const SecretKey key = oldWorkspaceKey.derive(archivePurpose);
    return upsertSetting(connection, codec, retiredKeysCategory, key.id(),
                         QString::fromLatin1(key.toText()));
}

Result<QByteArray> ArchiveKeys::decryptText(const QByteArray &text) const
{
    Result<QByteArray> plain = m_current.decryptText(text);
    if (plain)
        return plain;
    if (!m_retired)
        return m_retired.error();
    for (auto each = m_retired->begin(); !plain && each != m_retired->end(); ++each) {
        const Result<SecretKey> key = SecretKey::fromText(each->second.toLatin1());
        plain = key ? key->decryptText(text) : key.error();
    }
    return plain;
}

} // namespace millrace
