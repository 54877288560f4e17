// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/workspace_actions.h"

#include "engine/authoring/documents.h"
#include "engine/base/literals.h"

#include <QDateTime>
#include <QJsonArray>
#include <QUuid>

#include <algorithm>

namespace millrace {

namespace {

QFuture<Result<void>> refused(const Error &error)
{
    return QtFuture::makeReadyFuture(Result<void>(error));
}

Error noSuchResource(const QString &name)
{
    return {ErrorCode::NotFound, u"there is no resource named \"%1\""_s.arg(name)};
}

// The channel may know a resource by an earlier name, or use one that the workspace lacks.
Result<void> removeResourceByName(ChannelConfig &channel, const QString &name,
                                  const std::vector<LibraryResource> &resources)
{
    std::vector<QString> ids = channel.resourceIds;
    std::erase_if(ids, [&](const QString &id) {
        const LibraryResource *resource = findResource(resources, id, resourceName(channel, id));
        return resourceName(channel, id) != name && (!resource || resource->name != name);
    });
    if (ids.empty())
        return Error{ErrorCode::NotFound, u"the channel has no resource named \"%1\""_s.arg(name)};
    for (const QString &id : ids)
        removeResource(channel.document, id);
    return {};
}

} // namespace

QFuture<Result<void>> changeAlert(ConfigurationService &configurationService,
                                  const QString &actionName, const QString &name)
{
    for (const Alert &alert : configurationService.alerts()) {
        if (alert.name == name)
            return actionName == QLatin1String("remove")
                ? configurationService.removeAlert(alert.id)
                : configurationService.setAlertEnabled(alert.id,
                                                       actionName == QLatin1String("enable"));
    }
    return refused({ErrorCode::NotFound, u"there is no alert named \"%1\""_s.arg(name)});
}

QFuture<Result<void>> changeSettings(ConfigurationService &configurationService,
                                     const QJsonObject &values)
{
    WorkspaceSettings settings = configurationService.workspaceSettings();
    const std::vector<WorkspaceSetting> &all = workspaceSettingList();
    for (auto it = values.begin(); it != values.end(); ++it) {
        const auto setting = std::find_if(
            all.begin(), all.end(),
            [&it](const WorkspaceSetting &one) { return one.name == it.key(); });
        if (setting == all.end()) {
            return refused({ErrorCode::Invalid,
                            u"there is no setting \"%1\"; there are: %2"_s.arg(
                                it.key(), settingsJson(settings).keys().join(u", "_s))});
        }
        const QString text = it.value().toString();
        if (!setting->set(settings, text)) {
            const QString form = setting->isFlag() ? u"%1 is true or false, not \"%2\""_s
                : setting->isNumber()              ? u"%1 is a number, not \"%2\""_s
                                                   : u"%1 is a list as "
                                        "[{\"name\":\"TYPE\",\"type\":\"STRING\","
                                        "\"mapping\":\"mirth_type\"}], not \"%2\""_s;
            return refused({ErrorCode::Invalid, form.arg(it.key(), text)});
        }
    }
    return configurationService.saveWorkspaceSettings(settings);
}

QFuture<Result<void>> changeCertificates(ConfigurationService &configurationService,
                                         const QJsonObject &request)
{
    const auto text = [&request](const char *key) {
        return request.value(QLatin1String(key)).toString();
    };
    if (text("command") == u"remove-certificate")
        return configurationService.removeCertificate(text("alias"));
    if (text("command") == u"create-certificate")
        return configurationService.createCertificate(
            text("alias"), request.value("hosts"_L1).toVariant().toStringList());
    QByteArrayList files;
    for (const QString &file : request.value("files"_L1).toVariant().toStringList())
        files << QByteArray::fromBase64(file.toLatin1());
    return configurationService.importCertificate(
        {.alias = text("alias"),
         .files = files,
         .access = {text("password"), text("keyPassword"), text("entry")},
         .replaces = request.value("replace"_L1).toBool()});
}

QFuture<Result<void>> changeResources(ConfigurationService &configurationService,
                                      const QJsonObject &request)
{
    std::vector<LibraryResource> resources = configurationService.resources();
    const QString name = request["name"_L1].toString();
    const auto known = std::ranges::find(resources, name, &LibraryResource::name);
    if (request["command"_L1].toString() == u"remove-resource") {
        if (known == resources.end())
            return refused(noSuchResource(name));
        resources.erase(known);
        return configurationService.saveResources(resources);
    }
    const bool replaces = known != resources.end() && request["replace"_L1].toBool();
    return configurationService.saveResources(withResource(
        resources,
        {.id = replaces ? known->id : QUuid::createUuid().toString(QUuid::WithoutBraces),
         .name = name,
         .description = request["description"_L1].toString(),
         .directory = request["directory"_L1].toString(),
         .includesSubdirectories = request["subdirectories"_L1].toBool(true),
         .isIncludedWithGlobalScripts = request["globalScripts"_L1].toBool(),
         .loadsParentFirst = request["parentFirst"_L1].toBool()}));
}

QFuture<Result<void>> changeChannelJava(ChannelService &channelService,
                                        const ConfigurationService &configurationService,
                                        const QJsonObject &request)
{
    const QString channelName = request["channel"_L1].toString();
    Result<ChannelConfig> channel = channelService.channelConfig(
        channelService.channelIdByName(channelName));
    if (!channel)
        return refused(
            {ErrorCode::NotFound, u"there is no channel named \"%1\""_s.arg(channelName)});
    const std::vector<LibraryResource> resources = configurationService.resources();
    const QStringList added = request["add"_L1].toVariant().toStringList();
    for (const QString &name : request["remove"_L1].toVariant().toStringList()) {
        if (added.contains(name))
            return refused({ErrorCode::Invalid, u"\"%1\" is both added and removed"_s.arg(name)});
        if (const Result<void> removed = removeResourceByName(*channel, name, resources); !removed)
            return refused(removed.error());
    }
    for (const QString &name : added) {
        const LibraryResource *resource = findResource(resources, {}, name);
        if (!resource)
            return refused(noSuchResource(name));
        addResource(channel->document, *resource);
    }
    if (const qsizetype mode = javaModeNames().indexOf(request["mode"_L1].toString()); mode >= 0)
        setJavaMode(channel->document, JavaMode(mode));
    const Result<ChannelConfig> changed = authoring::readChannel(channel->document);
    return changed ? channelService.saveChannel(*changed) : refused(changed.error());
}

QStringList javaModeNames()
{
    return {u"automatic"_s, u"built-in"_s, u"jvm"_s};
}

QJsonObject settingsJson(const WorkspaceSettings &settings)
{
    QJsonObject values;
    for (const WorkspaceSetting &setting : workspaceSettingList()) {
        const QString text = setting.shownText(settings);
        values.insert(setting.name,
                      setting.isFlag()         ? QJsonValue(text == QLatin1String("true"))
                          : setting.isNumber() ? QJsonValue(text.toInt())
                                               : QJsonValue(text));
    }
    return values;
}

QJsonObject alertJson(const Alert &alert)
{
    return {{u"id"_s, alert.id},
            {u"name"_s, alert.name},
            {u"enabled"_s, alert.enabled},
            {u"problems"_s, QJsonArray::fromStringList(alertProblems(alert))}};
}

QJsonObject serverEventJson(const ServerEvent &event)
{
    QJsonObject attributes;
    for (auto it = event.attributes.begin(); it != event.attributes.end(); ++it)
        attributes.insert(it.key(), it.value());
    return {{u"id"_s, event.id},
            {u"time"_s,
             QDateTime::fromMSecsSinceEpoch(event.time, Qt::UTC).toString(Qt::ISODateWithMs)},
            {u"name"_s, event.name},
            {u"level"_s, eventLevelName(event.level)},
            {u"outcome"_s, eventOutcomeName(event.outcome)},
            {u"attributes"_s, attributes},
            {u"userId"_s, event.userId},
            {u"ipAddress"_s, event.ipAddress},
            {u"serverId"_s, event.serverId}};
}

QStringList importWarnings(const ImportOutcome &outcome)
{
    QStringList warnings = outcome.migration + outcome.warnings;
    const QString command = outcome.channels.empty() ? u"import"_s : u"import --replace"_s;
    for (const HeldChange &change : outcome.held) {
        warnings << u"held back %1 \"%2\", which can affect other channels. "
                    "To apply it, use: %3 --accept %1"_s.arg(importPartName(change.part),
                                                             change.name.simplified(), command);
    }
    warnings.removeDuplicates();
    return warnings;
}

} // namespace millrace
