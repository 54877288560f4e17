// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/oie_server/server_records.h"

#include "engine/net/certificates.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QRegularExpression>

namespace millrace::oie {
namespace {

const QString serversCategory = u"oie.servers"_s;

template<typename T, typename Convert>
QJsonObject objectOf(const QMap<QString, T> &map, Convert convert)
{
    QJsonObject object;
    for (auto entry = map.begin(); entry != map.end(); ++entry)
        object.insert(entry.key(), convert(entry.value()));
    return object;
}

template<typename Convert>
auto mapOf(const QJsonValue &json, Convert convert)
{
    QMap<QString, std::invoke_result_t<Convert, QJsonValue>> map;
    const QJsonObject object = json.toObject();
    for (auto entry = object.begin(); entry != object.end(); ++entry)
        map.insert(entry.key(), convert(entry.value()));
    return map;
}

QJsonObject itemToJson(const PushedItem &item)
{
    return {{u"id"_s, item.id},
            {u"name"_s, item.name},
            {u"before"_s, QString::fromUtf8(item.before)},
            {u"after"_s, QString::fromUtf8(item.after)},
            {u"replaced"_s, item.replaced},
            {u"added"_s, item.added}};
}

PushedItem itemFromJson(const QJsonValue &json)
{
    return {json[u"id"].toString(),
            json[u"name"].toString(),
            json[u"before"].toString().toUtf8(),
            json[u"after"].toString().toUtf8(),
            json[u"replaced"].toString(),
            json[u"added"].toInteger()};
}

QJsonObject pushToJson(const PushRecord &push)
{
    QJsonArray templates;
    for (const PushedItem &item : push.templates)
        templates += itemToJson(item);
    QJsonArray libraries;
    for (const PushedLibrary &library : push.libraries)
        libraries += QJsonObject{
            {u"id"_s, library.id},
            {u"name"_s, library.name},
            {u"created"_s, library.isCreated},
            {u"enabled"_s, library.isEnabled},
            {u"templates"_s, QJsonArray::fromStringList(library.newTemplates)}};
    return {{u"stage"_s, int(push.stage)},
            {u"channel"_s, itemToJson(push.channel)},
            {u"templates"_s, templates},
            {u"deployedBefore"_s, push.deployedBefore},
            {u"stateToKeep"_s, int(push.stateToKeep)},
            {u"unverifiedRevision"_s, push.unverifiedRevision},
            {u"stamp"_s, push.stamp},
            {u"libraries"_s, libraries},
            {u"running"_s, push.running ? QJsonValue(pushToJson(*push.running)) : QJsonValue()},
            {u"ranOtherVersion"_s, push.ranOtherVersion}};
}

PushRecord pushFromJson(const QJsonValue &json)
{
    PushRecord push{PushStage(json[u"stage"].toInt()),
                    itemFromJson(json[u"channel"]),
                    {},
                    json[u"deployedBefore"].toInteger(),
                    ChannelState(json[u"stateToKeep"].toInt()),
                    json[u"unverifiedRevision"].toInteger(),
                    json[u"stamp"].toInteger(),
                    json[u"ranOtherVersion"].toBool()};
    for (const QJsonValue item : json[u"templates"].toArray())
        push.templates.push_back(itemFromJson(item));
    for (const QJsonValue library : json[u"libraries"].toArray())
        push.libraries.push_back({library[u"id"].toString(), library[u"name"].toString(),
                                  library[u"created"].toBool(), library[u"enabled"].toBool(),
                                  library[u"templates"].toVariant().toStringList()});
    if (json[u"running"].isObject())
        push.running = std::make_shared<PushRecord>(pushFromJson(json[u"running"]));
    return push;
}

QJsonObject recordToJson(const ServerRecord &record)
{
    const ServerProfile &profile = record.profile;
    const auto pulled = [](const PulledChannel &channel) {
        return QJsonArray{channel.ranOtherVersion,
                          channel.deployed,
                          channel.sharedCode,
                          channel.fingerprint,
                          QString::fromLatin1(channel.code.toBase64()),
                          channel.since};
    };

    const auto deployment = [](const KnownDeployment &known) {
        return QJsonArray{known.deployed, known.fingerprint};
    };

    const auto versions = [](const Versions &base) { return QJsonArray{base.here, base.there}; };
    return {{u"url"_s, profile.url},
            {u"user"_s, profile.user},
            {u"password"_s, profile.password},
            {u"certificate"_s, QString::fromLatin1(profile.certificate)},
            {u"writable"_s, profile.access == ServerProfile::Access::ReadWrite},
            {u"loginRefused"_s, profile.isLoginRefused},
            {u"version"_s, record.version},
            {u"bridgeLink"_s, record.product.isBridgeLink},
            {u"lookupTables"_s, record.product.hasLookupTables},
            {u"serverIds"_s, QJsonArray::fromStringList(record.serverIds)},
            {u"pulled"_s, objectOf(record.pulled, pulled)},
            {u"base"_s, objectOf(record.base, versions)},
            {u"pushes"_s, objectOf(record.pushes, pushToJson)},
            {u"deployments"_s, objectOf(record.deployments, deployment)},
            {u"reprocessed"_s,
             objectOf(record.reprocessed, [](MessageId id) { return QJsonValue(id); })}};
}

ServerRecord recordFromJson(const QString &name, const QJsonValue &json)
{
    const auto pulled = [](const QJsonValue &channel) {
        return PulledChannel{channel[0].toBool(),
                             channel[1].toInteger(),
                             channel[2].toString(),
                             channel[3].toString(),
                             QByteArray::fromBase64(channel[4].toString().toLatin1()),
                             channel[5].toInteger()};
    };

    const auto versions = [](const QJsonValue &base) {
        return Versions{base[0].toString(), base[1].toString()};
    };

    const auto deployment = [](const QJsonValue &known) {
        return KnownDeployment{known[0].toInteger(), known[1].toString()};
    };

    using enum ServerProfile::Access;
    return {{name, json[u"url"].toString(), json[u"user"].toString(), json[u"password"].toString(),
             json[u"certificate"].toString().toLatin1(),
             json[u"writable"].toBool() ? ReadWrite : ReadOnly, json[u"loginRefused"].toBool()},
            json[u"version"].toString(),
            json[u"serverIds"].toVariant().toStringList(),
            mapOf(json[u"pulled"], pulled),
            mapOf(json[u"base"], versions),
            mapOf(json[u"pushes"], pushFromJson),
            mapOf(json[u"deployments"], deployment),
            mapOf(json[u"reprocessed"], [](const QJsonValue &id) { return id.toInteger(); }),
            {json[u"bridgeLink"].toBool(), json[u"lookupTables"].toBool()}};
}

Result<void> checkProfile(const ServerProfile &profile)
{
    RETURN_IF_ERROR(apiUrl(profile.url));
    if (profile.name.trimmed().isEmpty() || profile.name.size() > 100)
        return Error{ErrorCode::Invalid, u"The server needs a name of up to 100 characters"_s};
    if (profile.user.isEmpty() || profile.password.isEmpty())
        return Error{ErrorCode::Invalid, u"The server needs a user name and a password"_s};
    if (!profile.certificate.isEmpty())
        RETURN_IF_ERROR(describeCertificates({}, {profile.certificate}));
    return {};
}

} // namespace

Result<QUrl> apiUrl(const QString &address)
{
    QUrl url(address.trimmed(), QUrl::StrictMode);
    const bool isLocal = QStringList{u"localhost"_s, u"127.0.0.1"_s, u"::1"_s}.contains(url.host());
    if (url.host().isEmpty() || !(url.scheme() == u"https" || (url.scheme() == u"http" && isLocal))
        || !url.userInfo().isEmpty() || url.hasQuery() || url.hasFragment())
        return Error{ErrorCode::Invalid, u"The address must look like https://host:8443"_s};
    static const QRegularExpression end(u"(/api)?/*$"_s);
    url.setPath(url.path().remove(end) + u"/api"_s);
    return url;
}

Result<std::vector<ServerProfile>> ServerRecords::list() const
{
    ASSIGN_OR_RETURN(QStringList names, m_store.settingNames(serversCategory));
    names.sort(Qt::CaseInsensitive);
    std::vector<ServerProfile> profiles;
    for (const QString &name : std::as_const(names)) {
        ASSIGN_OR_RETURN(ServerRecord record, read(name));
        record.profile.password.clear();
        record.profile.pulledChannels = record.pulled.keys();
        for (const PushRecord &push : std::as_const(record.pushes)) {
            if (isUnfinished(push.stage))
                record.profile.unfinishedPushes += push.channel.name;
        }
        profiles.push_back(std::move(record.profile));
    }
    return profiles;
}

bool ServerRecords::isEmpty() const
{
    const Result<QStringList> names = m_store.settingNames(serversCategory);
    return names && names->isEmpty();
}

Result<ServerRecord> ServerRecords::read(const QString &name) const
{
    ASSIGN_OR_RETURN(const std::optional<QString> stored, m_store.setting(serversCategory, name));
    if (!stored)
        return Error{ErrorCode::NotFound, u"There is no server named \"%1\""_s.arg(name)};
    return recordFromJson(name, QJsonDocument::fromJson(stored->toUtf8()).object());
}

Result<void> ServerRecords::write(const ServerRecord &record)
{
    const QByteArray json = QJsonDocument(recordToJson(record)).toJson(QJsonDocument::Compact);
    return m_store.saveSetting(serversCategory, record.profile.name, QString::fromUtf8(json));
}

Result<void> ServerRecords::add(const ServerProfile &profile)
{
    RETURN_IF_ERROR(checkProfile(profile));
    const std::lock_guard lock(m_mutex);
    ASSIGN_OR_RETURN(const QStringList names, m_store.settingNames(serversCategory));
    if (names.contains(profile.name))
        return Error{ErrorCode::Invalid,
                     u"There is already a server named \"%1\""_s.arg(profile.name)};
    ServerRecord record{profile};
    record.profile.isLoginRefused = false;
    return write(record);
}

Result<void> ServerRecords::change(const ServerProfile &profile)
{
    const std::lock_guard lock(m_mutex);
    ASSIGN_OR_RETURN(ServerRecord record, read(profile.name));
    const ServerProfile old = std::exchange(record.profile, profile);
    if (profile.password.isEmpty()) {
        if (profile.url != old.url || profile.user != old.user
            || profile.certificate != old.certificate)
            return Error{ErrorCode::Invalid,
                         u"Enter the password again for another address, user or certificate"_s};
        record.profile.password = old.password;
    }
    record.profile.isLoginRefused = old.isLoginRefused && profile.password.isEmpty();
    RETURN_IF_ERROR(checkProfile(record.profile));
    ASSIGN_OR_RETURN(const QUrl address, apiUrl(profile.url));
    if (const Result<QUrl> oldAddress = apiUrl(old.url); oldAddress && *oldAddress == address)
        return write(record);

    // It may be another server, where the same message IDs and versions mean something else.
    for (const PushRecord &push : std::as_const(record.pushes)) {
        if (isUnfinished(push.stage))
            return Error{
                ErrorCode::Invalid,
                u"The push of \"%1\" is unfinished. Finish it or roll it back before you change the address"_s
                    .arg(push.channel.name)};
    }
    return write(ServerRecord{record.profile});
}

Result<void> ServerRecords::remove(const QString &name)
{
    const std::lock_guard lock(m_mutex);
    if (const Result<ServerRecord> record = read(name);
        !record && record.error().code != ErrorCode::Corrupt)
        return record.error();
    return m_store.removeSetting(serversCategory, name);
}

Result<void> ServerRecords::update(const QString &name,
                                   const std::function<void(ServerRecord &)> &edit)
{
    const std::lock_guard lock(m_mutex);
    ASSIGN_OR_RETURN(ServerRecord record, read(name));
    edit(record);
    return write(record);
}

} // namespace millrace::oie
