// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/workspace/workspace_keys.h"

#include "engine/base/literals.h"
#include "engine/base/secret_key.h"
#include "engine/store/config/configuration_store.h"

namespace millrace {

namespace {

constexpr qsizetype keyBytes = 32; // AES-256
const QString category = u"core"_s;
const QString keyName = u"encryption.key"_s;

QByteArray newEncryptionKey()
{
    return QByteArray::fromHex(SecretKey::generate().toText());
}

} // namespace

Result<QByteArray> WorkspaceKeys::existingKey() const
{
    ASSIGN_OR_RETURN(const std::optional<QString> saved, m_settings.setting(category, keyName));
    QByteArray key = QByteArray::fromBase64(saved.value_or(QString()).toLatin1());
    if (saved && key.size() != keyBytes) // A new key could not decrypt existing data.
        return Error{ErrorCode::Corrupt,
                     u"The workspace's encryption key is damaged: the setting %1 of %2"_s.arg(
                         keyName, category)};
    return key;
}

Result<QByteArray> WorkspaceKeys::encryptionKey()
{
    const std::lock_guard lock(m_mutex);
    if (!m_key.isEmpty())
        return m_key;
    Result<QByteArray> key = existingKey();
    if (!key)
        return key;
    if (key->isEmpty()) {
        key = newEncryptionKey();
        RETURN_IF_ERROR(
            m_settings.saveSetting(category, keyName, QString::fromLatin1(key->toBase64())));
    }
    m_key = *key;
    return key;
}

PreviewKeys::PreviewKeys(const WorkspaceKeys &workspace)
    : m_workspace(workspace), m_temporary(newEncryptionKey())
{}

Result<QByteArray> PreviewKeys::encryptionKey()
{
    Result<QByteArray> key = m_workspace.existingKey();
    return key && key->isEmpty() ? m_temporary : key;
}

} // namespace millrace
