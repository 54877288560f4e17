// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel_xml/millrace_settings.h"

#include "engine/base/literals.h"
#include "engine/channel_xml/elements.h"
#include "engine/channel_xml/migration/earlier_settings.h"

namespace millrace {

namespace {

constexpr char productName[] = "Millrace";
constexpr char lookupEntryName[] = "Millrace lookup tables";
constexpr char prunerPrefix[] = "pruner.";

// A value that was understood is written back unchanged.
bool wereAllRead(const std::map<QString, QString> &values, const MillraceSettings &settings,
                 QStringList &warnings)
{
    const PropertyTree written = writeMillraceSettings(settings);
    std::map<QByteArray, QByteArray> understood;
    for (const PropertyTree &property : written.find("entry/properties")->children)
        understood.emplace(property.attribute("name"), property.text);
    for (const auto &[name, value] : values) {
        const auto found = understood.find(name.toUtf8());
        if (found == understood.end()) {
            warnings << u"The unknown workspace setting %1 was skipped"_s.arg(name);
        } else if (found->second != value.toUtf8()) {
            warnings << u"The workspace settings were skipped, because %1 is invalid"_s.arg(name);
            return false;
        }
    }
    return true;
}

} // namespace

std::optional<MillraceSettings> readMillraceSettings(const PropertyTree &pluginProperties,
                                                     QStringList &warnings)
{
    for (const PropertyTree &plugin : pluginProperties.children) {
        if (plugin.children.size() != 2 || plugin.children[0].text.trimmed() != productName)
            continue;
        std::map<QString, QString> values;
        for (const PropertyTree &property : plugin.children[1].children)
            values.emplace(QString::fromUtf8(property.attribute("name")),
                           QString::fromUtf8(property.text));
        values = upgradedSettings(std::move(values));
        const auto pruner = [&values](const char *name) {
            const auto found = values.find(QLatin1String(prunerPrefix) + QLatin1String(name));
            return found == values.end() ? QString() : found->second;
        };
        MillraceSettings settings;
        settings.workspace = settingsFrom(values);
        settings.pruner.enabled = pruner("enabled") == QLatin1String("true");
        if (const QString schedule = pruner("schedule"); !schedule.isEmpty())
            settings.pruner.schedule = schedule;
        if (const int size = pruner("blockSize").toInt(); size > 0)
            settings.pruner.blockSize = size;
        settings.pruner.archives = pruner("archives") == QLatin1String("true");
        settings.pruner.archiveFolder = pruner("archiveFolder");
        if (const QString days = pruner("eventDays"); !days.isEmpty())
            settings.pruner.eventDays = days.toInt();
        if (!wereAllRead(values, settings, warnings))
            return std::nullopt;
        return settings;
    }
    return std::nullopt;
}

PropertyTree writeMillraceSettings(const MillraceSettings &settings)
{
    PropertyTree properties = element("properties");
    const auto add = [&properties](const QString &name, const QByteArray &value) {
        properties.children.push_back({"property", {{"name", name.toUtf8()}}, value, {}});
    };

    for (const auto &[name, value] : settingValues(settings.workspace))
        add(name, value.toUtf8());
    const PrunerSettings &pruner = settings.pruner;
    const std::pair<const char *, QByteArray> values[] = {
        {"enabled", flagText(pruner.enabled)},
        {"schedule", pruner.schedule.toUtf8()},
        {"blockSize", QByteArray::number(pruner.blockSize)},
        {"archives", flagText(pruner.archives)},
        {"archiveFolder", pruner.archiveFolder.toUtf8()},
        {"eventDays", pruner.eventDays ? QByteArray::number(*pruner.eventDays) : QByteArray()},
    };

    for (const auto &[name, value] : values)
        add(QLatin1String(prunerPrefix) + QLatin1String(name), value);
    PropertyTree plugins = element("pluginProperties");
    plugins.children.push_back(
        {"entry", {}, {}, {element("string", productName), std::move(properties)}});
    return plugins;
}

LookupTables readLookupTables(const PropertyTree &pluginProperties, QStringList &warnings)
{
    LookupTables tables;
    for (const PropertyTree &plugin : pluginProperties.children) {
        if (plugin.children.size() != 2 || plugin.children[0].text.trimmed() != lookupEntryName)
            continue;
        for (const PropertyTree &property : plugin.children[1].children) {
            if (const Result<LookupTable> table = readLookupJson(property.text))
                putLookupTable(tables, *table);
            else
                warnings << u"A lookup table was skipped: "_s + table.error().message;
        }
    }
    return tables;
}

// The properties are numbered, because a table's name may have characters that XML cannot hold.
PropertyTree writeLookupTables(const LookupTables &tables)
{
    PropertyTree properties = element("properties");
    for (const LookupTable &table : tables) {
        const QByteArray name = "table"
            + QByteArray::number(qint64(properties.children.size() + 1));
        properties.children.push_back({"property", {{"name", name}}, writeLookupJson(table), {}});
    }
    return {"entry", {}, {}, {element("string", lookupEntryName), std::move(properties)}};
}

std::map<QString, QString> readSmtpSettings(const PropertyTree &serverSettings)
{
    std::map<QString, QString> values;
    for (const WorkspaceSetting &setting : workspaceSettingList()) {
        if (setting.isSmtp()
            && (!setting.isSmtpOAuth() || serverSettings.find(setting.name.toUtf8())))
            values[setting.name] = serverSettings.string(setting.name.toUtf8(), setting.text({}));
    }
    QString &secure = values[u"smtpSecure"_s];
    // A new OIE server has "0".
    secure = secure.isEmpty() || secure == "0"_L1 ? u"none"_s : secure.toLower();
    // BridgeLink also has NONE and BASIC here, which override smtpAuth.
    if (QString &type = values[u"smtpAuthType"_s]; type == "NONE"_L1 || type == "BASIC"_L1)
        values[u"smtpAuth"_s] = std::exchange(type, {}) == "BASIC"_L1 ? u"true"_s : u"false"_s;
    return values;
}

} // namespace millrace
