// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/publisher/catalog.h"

#include "engine/base/literals.h"
#include "engine/net/amqp/broker_list.h"
#include "engine/store/config/configuration_store.h"

#include <QJsonDocument>
#include <QJsonObject>
#include <QRegularExpression>

namespace millrace::publisher {

namespace {

const QString typeCategory = u"publisher.type"_s;
const QString connectionCategory = u"publisher.connection"_s;
const QStringList formatNames{u"text"_s, u"xml"_s, u"json"_s}; // In the order of Format.
// AMQP carries it in milliseconds, as a 32-bit number.
constexpr qint64 maxTimeToLive = 4'294'967;
constexpr int maxBatchSize = 1000;

QString settingText(const QJsonObject &object)
{
    return QString::fromUtf8(QJsonDocument(object).toJson(QJsonDocument::Compact));
}

QString settingText(const DocumentType &type)
{
    return settingText(QJsonObject{{u"format"_s, formatNames[int(type.format)]},
                                   {u"schema"_s, QString::fromLatin1(type.schema.toBase64())},
                                   {u"volatile"_s, type.storage == StorageType::Volatile},
                                   {u"timeToLive"_s, type.timeToLive},
                                   {u"connection"_s, type.connection},
                                   {u"version"_s, type.version}});
}

DocumentType typeFromSetting(const QString &name, const QString &text)
{
    const QJsonObject object = QJsonDocument::fromJson(text.toUtf8()).object();
    return {name,
            Format(std::max<qsizetype>(0, formatNames.indexOf(object[u"format"].toString()))),
            QByteArray::fromBase64(object[u"schema"].toString().toLatin1()),
            object[u"volatile"].toBool() ? StorageType::Volatile : StorageType::Guaranteed,
            object[u"timeToLive"].toInteger(),
            object[u"connection"].toString(),
            object[u"version"].toInt()};
}

QString settingText(const Connection &connection)
{
    return settingText(QJsonObject{{u"url"_s, connection.url},
                                   {u"user"_s, connection.user},
                                   {u"password"_s, connection.password.value_or(QString())},
                                   {u"trustedCertificate"_s, connection.trustedCertificate},
                                   {u"storeCapacity"_s, connection.storeCapacity},
                                   {u"batchSize"_s, connection.batchSize}});
}

Connection connectionFromSetting(const QString &name, const QString &text)
{
    const QJsonObject object = QJsonDocument::fromJson(text.toUtf8()).object();
    return {name,
            object[u"url"].toString(),
            object[u"user"].toString(),
            object[u"password"].toString(),
            object[u"trustedCertificate"].toString(),
            object[u"storeCapacity"].toInteger(),
            object[u"batchSize"].toInt()};
}

// Returns an empty string if there is none.
QString problemOf(const Connection &connection)
{
    if (connection.storeCapacity < 1)
        return u"The capacity of the outbound store must be at least 1"_s;
    if (connection.batchSize < 1 || connection.batchSize > maxBatchSize)
        return u"The batch size must be from 1 to %1"_s.arg(maxBatchSize);
    if (connection.name == localConnection) {
        const bool isPlain = connection.url.isEmpty() && connection.user.isEmpty()
            && connection.password.value_or(QString()).isEmpty()
            && connection.trustedCertificate.isEmpty();
        return isPlain ? QString() : u"The local connection has no URL, user or certificate"_s;
    }
    const auto list = amqp::BrokerList::parse(connection.url);
    if (!list)
        return list.error().message;
    if (!list->options.isEmpty())
        return u"The URL has an option that is not supported"_s;
    if (!connection.trustedCertificate.isEmpty() && !list->usesTls)
        return u"A trusted certificate requires an amqps:// URL"_s;
    return {};
}

} // namespace

Result<void> checkName(const QString &what, const QString &name)
{
    static const QRegularExpression pattern(uR"(\A[\w-]+(\.[\w-]+)*\z)"_s);
    if (name.size() <= 200 && pattern.match(name).hasMatch())
        return {};
    return Error{ErrorCode::Invalid,
                 u"%1 must have 1 to 200 letters, digits, hyphens and underscores, with single "
                 "dots between them"_s.arg(what)};
}

Result<void> Catalog::load()
{
    ASSIGN_OR_RETURN(const auto types, m_settings.settings(typeCategory));
    ASSIGN_OR_RETURN(const auto connections, m_settings.settings(connectionCategory));
    const std::lock_guard lock(m_mutex);
    for (const auto &[name, text] : connections)
        m_connections[name] = connectionFromSetting(name, text);
    for (const auto &[name, text] : types) {
        const DocumentType type = typeFromSetting(name, text);
        Result<DocumentValidator> validator = validatorFor(type);
        // A schema that a newer library refuses must not keep the workspace from opening.
        const auto refuse = [validator](const QByteArray &) { return validator.error(); };
        m_types[name] = std::make_shared<CompiledType>(
            CompiledType{type, validator ? *validator : DocumentValidator(refuse)});
    }
    return {};
}

std::vector<DocumentType> Catalog::types() const
{
    const std::lock_guard lock(m_mutex);
    std::vector<DocumentType> all;
    for (const auto &[name, compiled] : m_types)
        all.push_back(compiled->type);
    return all;
}

Result<std::shared_ptr<const Catalog::CompiledType>> Catalog::type(const QString &name) const
{
    const std::lock_guard lock(m_mutex);
    const auto found = m_types.find(name);
    if (found == m_types.end())
        return Error{ErrorCode::NotFound, u"There is no document type named %1"_s.arg(name)};
    return found->second;
}

Result<void> Catalog::saveType(DocumentType changed)
{
    RETURN_IF_ERROR(checkName(u"The name of a document type"_s, changed.name));
    if (changed.timeToLive < 0 || changed.timeToLive > maxTimeToLive) {
        return Error{ErrorCode::Invalid,
                     u"The time to live must be from 0 to %1 seconds"_s.arg(maxTimeToLive)};
    }
    if (!connection(changed.connection)) {
        return Error{ErrorCode::Invalid,
                     u"There is no connection named %1"_s.arg(changed.connection)};
    }

    ASSIGN_OR_RETURN(const DocumentValidator validator, validatorFor(changed));
    changed.version = 1;
    if (const auto earlier = type(changed.name)) {
        const DocumentType &old = (*earlier)->type;
        changed.version = old.version
            + (old.format != changed.format || old.schema != changed.schema);
    }

    RETURN_IF_ERROR(m_settings.saveSetting(typeCategory, changed.name, settingText(changed)));
    const std::lock_guard lock(m_mutex);
    m_types[changed.name] = std::make_shared<CompiledType>(CompiledType{changed, validator});
    return {};
}

Result<void> Catalog::removeType(const QString &name)
{
    RETURN_IF_ERROR(type(name));
    RETURN_IF_ERROR(m_settings.removeSetting(typeCategory, name));
    const std::lock_guard lock(m_mutex);
    m_types.erase(name);
    return {};
}

std::vector<Connection> Catalog::connections() const
{
    const std::lock_guard lock(m_mutex);
    std::vector<Connection> all;
    for (const auto &[name, each] : m_connections)
        all.insert(name == localConnection ? all.begin() : all.end(), each);
    return all;
}

std::optional<Connection> Catalog::connection(const QString &name) const
{
    const std::lock_guard lock(m_mutex);
    const auto found = m_connections.find(name);
    return found == m_connections.end() ? std::nullopt : std::optional(found->second);
}

Result<Connection> Catalog::saveConnection(Connection changed)
{
    RETURN_IF_ERROR(checkName(u"The name of a connection"_s, changed.name));
    if (const QString problem = problemOf(changed); !problem.isEmpty())
        return Error{ErrorCode::Invalid, problem};
    if (const auto old = connection(changed.name); old && !changed.password)
        changed.password = old->password;
    const auto saved = m_settings.saveSetting(connectionCategory, changed.name,
                                              settingText(changed));
    if (!saved)
        return saved.error();
    const std::lock_guard lock(m_mutex);
    return m_connections[changed.name] = changed;
}

Result<void> Catalog::checkRemovable(const QString &connectionName) const
{
    if (connectionName == localConnection)
        return Error{ErrorCode::Invalid, u"The local connection cannot be removed"_s};
    if (!connection(connectionName))
        return Error{ErrorCode::NotFound, u"There is no connection named %1"_s.arg(connectionName)};
    for (const DocumentType &each : types()) {
        if (each.connection == connectionName) {
            return Error{ErrorCode::Busy,
                         u"The document type %1 uses this connection"_s.arg(each.name)};
        }
    }
    return {};
}

Result<void> Catalog::removeConnection(const QString &name)
{
    RETURN_IF_ERROR(m_settings.removeSetting(connectionCategory, name));
    const std::lock_guard lock(m_mutex);
    m_connections.erase(name);
    return {};
}

} // namespace millrace::publisher
