// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/services/damaged_items.h"

#include "engine/base/durable_file.h"
#include "engine/base/literals.h"
#include "engine/db/sql_connection.h"
#include "engine/db/writer_pool.h"
#include "engine/runtime/deployment_record.h"
#include "engine/runtime/messaging/embedded_broker.h"
#include "engine/store/sql_message_store.h"
#include "engine/workspace/endpoint_repository.h"
#include "engine/workspace/event_log.h"
#include "engine/workspace_files/folder_sync.h"

#include <QDateTime>
#include <QDir>

namespace millrace {

namespace {

// Without these, content would be encrypted with a new key, unreviewed code would run, or an
// isolated workspace would reach the site.
bool mustStay(const QString &category, const QString &name)
{
    return category == u"archive.keys" || (category == u"core" && name == u"encryption.key")
        || category.startsWith(u"unreviewed") || category == EndpointRepository::markCategory;
}

} // namespace

Result<DamagedItems> DamagedItems::find(SqlMessageStore &store)
{
    DamagedItems found(store);
    const ContentCodec codec(store.key());
    const auto isDamaged = [&codec](const QByteArray &stored, const RowIdentity &row) {
        const Result<QByteArray> value = codec.decode(stored, row);
        return !value && value.error().code == ErrorCode::Corrupt;
    };
    RETURN_IF_ERROR(store.writers().read([&](SqlConnection &connection) -> Result<void> {
        ASSIGN_OR_RETURN(QSqlQuery channels,
                         connection.query(u"SELECT id, name, channel FROM channel"_s));
        while (channels.next()) {
            const QString id = channels.value(0).toString();
            const QByteArray stored = channels.value(2).toByteArray();
            if (isDamaged(stored, RowIdentity::channelDefinition(id))) {
                found.m_items.push_back({{},
                                         id,
                                         u"channel \"%1\""_s.arg(channels.value(1).toString()),
                                         stored.toBase64()});
            }
        }
        ASSIGN_OR_RETURN(QSqlQuery settings,
                         connection.query(u"SELECT category, name, value FROM configuration"_s));
        while (settings.next()) {
            const QString category = settings.value(0).toString();
            const QString name = settings.value(1).toString();
            const QByteArray base64 = settings.value(2).toByteArray();
            if (!mustStay(category, name)
                && isDamaged(QByteArray::fromBase64(base64), RowIdentity::setting(category, name)))
                found.m_items.push_back(
                    {category, name, u"setting %1/%2"_s.arg(category, name), base64});
        }
        return {};
    }));
    return found;
}

QStringList DamagedItems::names() const
{
    QStringList names;
    for (const Item &item : m_items)
        names += item.name;
    return names;
}

Result<void> DamagedItems::protectLinkedFolder() const
{
    if (m_items.empty())
        return {};
    ConfigurationStore &configuration = m_store->configuration();
    ASSIGN_OR_RETURN(const StoredSettings changes, FolderSync::resetChanges(configuration));
    return changes.empty() ? Result<void>() : configuration.saveSettings(changes);
}

Result<void> DamagedItems::setAside(const QString &folder) const
{
    if (m_items.empty())
        return {};
    QByteArray copy;
    for (const Item &item : m_items)
        copy += item.name.toUtf8() + '\t' + item.base64 + '\n';
    const QString time = QDateTime::currentDateTimeUtc().toString(u"yyyyMMdd-hhmmss"_s);
    const QString file = QDir(folder).filePath(u"millrace.damaged-"_s + time);
    RETURN_IF_ERROR(writeFileAtomically(file, copy, FileAccess::OwnerOnly));
    RETURN_IF_ERROR(protectLinkedFolder());

    ConfigurationStore &configuration = m_store->configuration();
    StoredSettings changes;
    for (const Item &item : m_items) {
        if (!item.category.isEmpty())
            changes.push_back({item.category, item.key, std::nullopt});
        if (item.category == u"pruner") // With a default, it might delete without archiving.
            changes.push_back({item.category, u"enabled"_s, std::nullopt});
    }
    ASSIGN_OR_RETURN(const StoredSettings reset, DeploymentRecord::resetChanges(configuration));
    changes.insert(changes.end(), reset.begin(), reset.end());
    // Without a damaged user, the broker might admit anyone.
    std::ranges::copy(EmbeddedBroker::resetChanges(), std::back_inserter(changes));
    RETURN_IF_ERROR(configuration.saveSettings(changes));
    for (const Item &item : m_items) {
        if (item.category.isEmpty())
            RETURN_IF_ERROR(configuration.removeStoredChannel(item.key));
    }
    const auto recorded = m_store->eventStore().appendEvents(
        {auditEvent(u"Set aside damaged items"_s, {},
                    {{u"items"_s, names().join(u", "_s)}, {u"file"_s, file}})});
    if (recorded)
        return {};
    return Error{recorded.error().code,
                 u"The items were moved to %1, but no event records that: %2"_s.arg(
                     file, recorded.error().message)};
}

} // namespace millrace
