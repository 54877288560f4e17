// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel/validation/bare_variables.h"

#include "engine/base/literals.h"
#include "engine/channel/channel_builder.h"
#include "engine/channel/validation/analysis_cache.h"
#include "engine/channel/validation/channel_scripts.h"
#include "engine/script/analysis/name_uses.h"

#include <QRegularExpression>

namespace millrace {

namespace {

// The names that occur as `$name` in settings.
struct BareNames
{
    std::set<QString> read;
    std::set<QString> assigned; // By #set.
};

void collectBareNames(const PropertyTree &setting, BareNames &names)
{
    static const QRegularExpression reference(uR"((#\{?set\}?\s*\(\s*)?\$([A-Za-z_][\w-]*))"_s);
    for (const PropertyTree &child : setting.children)
        collectBareNames(child, names);
    if (!setting.text.contains('$'))
        return;

    for (const QRegularExpressionMatch &match :
         reference.globalMatch(QString::fromUtf8(setting.text)))
        (match.hasCaptured(1) ? names.assigned : names.read).insert(match.captured(2));
}

std::set<QString> keysSetFor(const ChannelConfig &channel, const ChannelServices &services)
{
    NameUses names = namesIn(services.globalScripts.preprocessing.toUtf8());
    names.add(namesIn(services.globalScripts.deploy.toUtf8()));
    for (const CodeTemplate &each : services.codeTemplates)
        names.add(*AnalysisCache::get(services.analyses, each.code, namesIn));
    for (const ChannelScript &script :
         scriptsOfChannel(channel, services.connectors, services.scriptLimits.access))
        names.add(namesIn(script.text.value_or(QByteArray())));
    const ConnectorType *source = services.connectors.find(channel.source.transportName,
                                                           ConnectorMode::Source);
    if (source && source->sourceMapKeys)
        names.put.insert(source->sourceMapKeys->begin(), source->sourceMapKeys->end());
    return names.put;
}

} // namespace

QByteArrayList bareVariablesOf(const ConnectorConfig &destination, const ChannelConfig &channel,
                               const ChannelServices &services)
{
    BareNames names;
    collectBareNames(destination.properties, names);
    if (names.read.empty())
        return {};

    const std::set<QString> keys = keysSetFor(channel, services);
    QByteArrayList variables;
    for (const QString &name : names.read) {
        if (keys.contains(name) || names.assigned.contains(name))
            variables += name.toUtf8();
    }
    return variables;
}

} // namespace millrace
