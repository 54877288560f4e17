// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/model/workspace/workspace.h"

#include "engine/base/literals.h"
#include "engine/base/path_map.h"
#include "engine/model/errors/warning_levels.h"
#include "engine/model/secrets/credentials.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QRegularExpression>

#include <algorithm>

namespace millrace {

namespace {

constexpr int minScriptMegabytes = 16; // Includes the runtime's own memory.

Error invalid(const QString &text)
{
    return Error{ErrorCode::Invalid, text};
}

template<typename T>
T *sameAs(std::vector<T> &items, const T &wanted)
{
    const auto byId = std::find_if(items.begin(), items.end(),
                                   [&](const T &item) { return item.id == wanted.id; });
    if (byId != items.end())
        return &*byId;
    const auto byName = std::find_if(items.begin(), items.end(), [&](const T &item) {
        return item.name.compare(wanted.name, Qt::CaseInsensitive) == 0;
    });
    return byName == items.end() ? nullptr : &*byName;
}

// Adopts the imported name unless another item has it.
template<typename T>
void takeName(T &known, const QString &name, const std::vector<T> &items)
{
    const bool isUsedByOther = std::any_of(items.begin(), items.end(), [&](const T &item) {
        return &item != &known && item.name.toCaseFolded() == name.toCaseFolded();
    });
    if (!isUsedByOther)
        known.name = name;
}

template<typename T>
Result<void> checkNames(const std::vector<T> &items, const QString &what)
{
    std::set<QString> names;
    for (const T &item : items) {
        if (item.id.isEmpty() || item.name.trimmed().isEmpty())
            return invalid(u"A %1 needs a name"_s.arg(what));
        if (!names.insert(item.name.toCaseFolded()).second)
            return invalid(u"There is already a %1 named \"%2\""_s.arg(what, item.name));
    }
    return {};
}

QString columnsText(const std::vector<MetaDataColumn> &columns)
{
    QJsonArray list;
    for (const MetaDataColumn &column : columns) {
        list.append(
            QJsonObject{{u"name"_s, column.name},
                        {u"mapping"_s, column.mappingName},
                        {u"type"_s, QString::fromLatin1(metaDataColumnTypeName(column.type))}});
    }
    return QString::fromUtf8(QJsonDocument(list).toJson(QJsonDocument::Compact));
}

std::optional<std::vector<MetaDataColumn>> columnsFrom(const QString &text)
{
    const QJsonDocument document = QJsonDocument::fromJson(text.toUtf8());
    if (!document.isArray())
        return std::nullopt;
    std::vector<MetaDataColumn> columns;
    for (const QJsonValue &value : document.array()) {
        const auto type = metaDataColumnTypeFromName(
            value[QLatin1String("type")].toString(u"STRING"_s).toLatin1());
        if (!value.isObject() || !type)
            return std::nullopt;
        for (const QString &key : value.toObject().keys()) {
            if (!value[key].isString()
                || (key != "name"_L1 && key != "type"_L1 && key != "mapping"_L1))
                return std::nullopt;
        }
        columns.push_back({value[QLatin1String("name")].toString().toUpper(), *type,
                           value[QLatin1String("mapping")].toString()});
    }
    return columns;
}

Result<void> checkSmtpSettings(const WorkspaceSettings &settings)
{
    const auto isFixed = [](const QString &text) {
        return !text.isEmpty() && !text.contains(u'$');
    };
    if (isFixed(settings.smtpPort) && settings.smtpPort.toUShort() == 0)
        return invalid(u"The SMTP port must be from 1 to 65535"_s);
    if (isFixed(settings.smtpTimeout) && settings.smtpTimeout != "0"_L1
        && settings.smtpTimeout.toInt() <= 0)
        return invalid(u"The SMTP timeout must be a number of milliseconds"_s);
    if (!QStringList{u"none"_s, u"tls"_s, u"ssl"_s}.contains(settings.smtpSecure))
        return invalid(u"smtpSecure is none, tls or ssl, not \"%1\""_s.arg(settings.smtpSecure));
    if (!settings.smtpAuthType.isEmpty() && !settings.usesSmtpOAuth())
        return invalid(u"smtpAuthType is OAUTH or empty. For a password, set smtpAuth."_s);
    return {};
}

} // namespace

DiagnosticLevels WorkspaceSettings::levelsFor(const ChannelId &channel) const
{
    DiagnosticLevels levels;
    for (const ChosenLevel &each : chosenLevels(warningLevels)) {
        if (each.channelId == channel)
            levels.chosen.insert_or_assign(each.code, each.level);
        else if (each.channelId.isEmpty())
            levels.chosen.try_emplace(each.code, each.level);
    }
    return levels;
}

const std::vector<WorkspaceSetting> &workspaceSettingList()
{
    static const std::vector<WorkspaceSetting> all{
        {u"deployAtStart"_s, u"server.startupdeploy"_s, &WorkspaceSettings::deployAtStart},
        {u"clearGlobalMapAtRedeploy"_s, u"server.clearglobalmap"_s,
         &WorkspaceSettings::clearGlobalMapAtRedeploy},
        {u"portabilityWarnings"_s, u"portability.warnings"_s,
         &WorkspaceSettings::portabilityWarnings},
        {u"scriptsMayUseFiles"_s, u"script.files"_s, &WorkspaceSettings::scriptsMayUseFiles},
        {u"scriptsMayUseNetwork"_s, u"script.network"_s, &WorkspaceSettings::scriptsMayUseNetwork},
        {u"scriptsMayRunPrograms"_s, u"script.programs"_s,
         &WorkspaceSettings::scriptsMayRunPrograms},
        {u"scriptSeconds"_s, u"script.seconds"_s, &WorkspaceSettings::scriptSeconds},
        {u"scriptMegabytes"_s, u"script.megabytes"_s, &WorkspaceSettings::scriptMegabytes},
        {u"messageSeconds"_s, u"message.seconds"_s, &WorkspaceSettings::messageSeconds},
        {u"messageMegabytes"_s, u"message.megabytes"_s, &WorkspaceSettings::messageMegabytes},
        {u"messageSizeMegabytes"_s, u"message.size.megabytes"_s,
         &WorkspaceSettings::messageSizeMegabytes},
        {u"inFlightMegabytes"_s, u"inflight.megabytes"_s, &WorkspaceSettings::inFlightMegabytes},
        {u"warningLevels"_s, u"warning.levels"_s, &WorkspaceSettings::warningLevels},
        {u"newChannelColumns"_s, u"server.defaultmetadatacolumns"_s,
         &WorkspaceSettings::newChannelColumns},
        {u"smtpHost"_s, u"smtp.host"_s, &WorkspaceSettings::smtpHost},
        {u"smtpPort"_s, u"smtp.port"_s, &WorkspaceSettings::smtpPort},
        {u"smtpTimeout"_s, u"smtp.timeout"_s, &WorkspaceSettings::smtpTimeout},
        {u"smtpFrom"_s, u"smtp.from"_s, &WorkspaceSettings::smtpFrom},
        {u"smtpSecure"_s, u"smtp.secure"_s, &WorkspaceSettings::smtpSecure},
        {u"smtpAuth"_s, u"smtp.auth"_s, &WorkspaceSettings::smtpAuth},
        {u"smtpUsername"_s, u"smtp.username"_s, &WorkspaceSettings::smtpUsername},
        {u"smtpPassword"_s, u"smtp.password"_s, &WorkspaceSettings::smtpPassword},
        {u"smtpAuthType"_s, u"smtp.auth.type"_s, &WorkspaceSettings::smtpAuthType},
        {u"smtpOAuthTokenEndpointUrl"_s, u"smtp.oauth.token.endpoint.url"_s,
         &WorkspaceSettings::smtpOAuthTokenEndpointUrl},
        {u"smtpOAuthClientId"_s, u"smtp.oauth.client.id"_s, &WorkspaceSettings::smtpOAuthClientId},
        {u"smtpOAuthClientSecret"_s, u"smtp.oauth.client.secret"_s,
         &WorkspaceSettings::smtpOAuthClientSecret},
        {u"smtpOAuthScope"_s, u"smtp.oauth.scope"_s, &WorkspaceSettings::smtpOAuthScope},
        {u"environmentName"_s, u"environment.name"_s, &WorkspaceSettings::environmentName},
        {u"environmentColor"_s, u"environment.color"_s, &WorkspaceSettings::environmentColor},
        {u"pathMappings"_s, u"path.mappings"_s, &WorkspaceSettings::pathMappings},
    };
    return all;
}

QString WorkspaceSetting::text(const WorkspaceSettings &settings) const
{
    if (const auto *const flag = std::get_if<Flag>(&value))
        return settings.*(*flag) ? u"true"_s : u"false"_s;
    if (const auto *const columns = std::get_if<Columns>(&value))
        return columnsText(settings.*(*columns));
    if (const auto *const string = std::get_if<Text>(&value))
        return settings.*(*string);
    return QString::number(settings.*std::get<Number>(value));
}

QString WorkspaceSetting::shownText(const WorkspaceSettings &settings) const
{
    const QString plain = text(settings);
    return isCredentialName(name.toUtf8()) && !plain.isEmpty() ? QString::fromLatin1(credentialMask)
                                                               : plain;
}

bool WorkspaceSetting::set(WorkspaceSettings &settings, const QString &text) const
{
    if (const auto *const flag = std::get_if<Flag>(&value)) {
        const bool isTrue = text == QLatin1String("true");
        if (!isTrue && text != QLatin1String("false"))
            return false;
        settings.*(*flag) = isTrue;
        return true;
    }

    if (const auto *const columns = std::get_if<Columns>(&value)) {
        auto read = columnsFrom(text);
        if (read)
            settings.*(*columns) = std::move(*read);
        return read.has_value();
    }
    if (const auto *const string = std::get_if<Text>(&value)) {
        settings.*(*string) = text;
        return true;
    }

    bool ok = false;
    const int number = text.toInt(&ok);
    if (ok)
        settings.*std::get<Number>(value) = number;
    return ok;
}

std::map<QString, QString> settingValues(const WorkspaceSettings &settings)
{
    std::map<QString, QString> values;
    for (const WorkspaceSetting &setting : workspaceSettingList())
        values.emplace(setting.storedName, setting.text(settings));
    return values;
}

WorkspaceSettings settingsFrom(const std::map<QString, QString> &values, WorkspaceSettings known)
{
    for (const WorkspaceSetting &setting : workspaceSettingList()) {
        const auto found = values.find(setting.storedName);
        WorkspaceSettings changed = known;
        if (found != values.end() && setting.set(changed, found->second) && checkSettings(changed))
            known = changed;
    }
    return known;
}

Result<void> checkSettings(const WorkspaceSettings &settings)
{
    RETURN_IF_ERROR(PathMap::parse(settings.pathMappings));
    if (settings.messageSeconds < 0)
        return invalid(u"Messages can't be limited to %1 seconds"_s.arg(settings.messageSeconds));
    if (settings.messageMegabytes < 1)
        return invalid(u"Messages need at least 1 MB of memory"_s);
    if (settings.messageSizeMegabytes < 1 || settings.messageSizeMegabytes > 2000)
        return invalid(u"The message size limit must be between 1 and 2000 MB"_s);
    if (settings.inFlightMegabytes < 0)
        return invalid(
            u"Incoming messages can't be limited to %1 MB"_s.arg(settings.inFlightMegabytes));
    if (settings.scriptSeconds < 0)
        return invalid(u"Scripts can't be limited to %1 seconds"_s.arg(settings.scriptSeconds));
    if (settings.scriptMegabytes < minScriptMegabytes)
        return invalid(u"Scripts need at least %1 MB of memory"_s.arg(minScriptMegabytes));

    std::set<QString> names;
    for (const MetaDataColumn &column : settings.newChannelColumns) {
        if (column.name.isEmpty() || !names.insert(column.name.toUpper()).second)
            return invalid(
                u"A default metadata column needs a unique name, not \"%1\""_s.arg(column.name));
        if (!isColumnIdentifier(column.name) || isReservedColumnName(column.name))
            return invalid(u"\"%1\" is reserved or not a valid column name. "
                           "Use letters, digits and _, beginning with a letter"_s.arg(column.name));
    }

    static const QRegularExpression color(uR"(\A(#[0-9a-fA-F]{6})?\z)"_s);
    if (!color.match(settings.environmentColor).hasMatch())
        return invalid(u"environmentColor is empty or has the form #rrggbb, not \"%1\""_s.arg(
            settings.environmentColor));
    return checkSmtpSettings(settings);
}

const ChannelGroup *groupOf(const std::vector<ChannelGroup> &groups, const ChannelId &channel)
{
    const auto found = std::find_if(groups.begin(), groups.end(), [&](const ChannelGroup &group) {
        return std::find(group.channels.begin(), group.channels.end(), channel)
            != group.channels.end();
    });
    return found == groups.end() ? nullptr : &*found;
}

void moveToGroup(std::vector<ChannelGroup> &groups, const std::vector<ChannelId> &channels,
                 const QString &groupId)
{
    for (ChannelGroup &group : groups) {
        if (group.id != groupId)
            std::erase_if(group.channels, [&](const ChannelId &id) {
                return std::find(channels.begin(), channels.end(), id) != channels.end();
            });
    }
    const auto target = std::find_if(groups.begin(), groups.end(), [&](const ChannelGroup &group) {
        return group.id == groupId;
    });
    if (target == groups.end())
        return;
    for (const ChannelId &id : channels) {
        if (std::find(target->channels.begin(), target->channels.end(), id)
            == target->channels.end())
            target->channels.push_back(id);
    }
}

void mergeGroups(std::vector<ChannelGroup> &groups, const std::vector<ChannelGroup> &others)
{
    for (const ChannelGroup &other : others) {
        QString id = other.id;
        if (ChannelGroup *known = sameAs(groups, other)) {
            id = known->id;
            takeName(*known, other.name, groups);
            known->description = other.description;
        } else {
            groups.push_back(other);
            groups.back().channels.clear();
        }
        moveToGroup(groups, other.channels, id);
    }
}

std::vector<ChannelTag> tagsOf(const std::vector<ChannelTag> &tags, const ChannelId &channel)
{
    std::vector<ChannelTag> found;
    std::copy_if(tags.begin(), tags.end(), std::back_inserter(found),
                 [&](const ChannelTag &tag) { return tag.channels.contains(channel); });
    return found;
}

void mergeTags(std::vector<ChannelTag> &tags, const std::vector<ChannelTag> &others)
{
    for (const ChannelTag &other : others) {
        if (ChannelTag *known = sameAs(tags, other)) {
            takeName(*known, other.name, tags);
            known->color = other.color;
            known->channels.insert(other.channels.begin(), other.channels.end());
        } else {
            tags.push_back(other);
        }
    }
}

void mergeConfiguration(ConfigurationMap &map, const ConfigurationMap &others)
{
    for (const ConfigurationEntry &other : others) {
        const auto known = std::find_if(
            map.begin(), map.end(),
            [&](const ConfigurationEntry &entry) { return entry.key == other.key; });
        if (known == map.end())
            map.push_back(other);
        else
            *known = other;
    }
}

Result<void> checkGroups(const std::vector<ChannelGroup> &groups)
{
    std::set<ChannelId> seen;
    for (const ChannelGroup &group : groups) {
        for (const ChannelId &id : group.channels) {
            if (!seen.insert(id).second)
                return invalid(u"The channel with the id %1 is in two groups"_s.arg(id));
        }
    }
    return checkNames(groups, u"group"_s);
}

Result<void> checkTags(const std::vector<ChannelTag> &tags)
{
    return checkNames(tags, u"tag"_s);
}

Result<void> checkConfiguration(const ConfigurationMap &map)
{
    std::set<QString> keys;
    for (const ConfigurationEntry &entry : map) {
        if (entry.key.trimmed().isEmpty())
            return invalid(u"A value of the configuration map needs a key"_s);
        if (!keys.insert(entry.key).second)
            return invalid(u"The configuration map has the key \"%1\" twice"_s.arg(entry.key));
    }
    return {};
}

} // namespace millrace
