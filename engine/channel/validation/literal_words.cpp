// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel/validation/literal_words.h"

#include "engine/base/literals.h"
#include "engine/channel/channel_builder.h"
#include "engine/channel/spi/template_text.h"
#include "engine/channel/validation/analysis_cache.h"
#include "engine/channel/validation/channel_scripts.h"
#include "engine/model/settings/property_values.h"
#include "engine/script/analysis/name_uses.h"

namespace millrace {

namespace {

void collectBareWords(const PropertyTree &setting, std::set<QByteArray> &words)
{
    for (const PropertyTree &child : setting.children)
        collectBareWords(child, words);
    const Result<VelocityTemplate> parsed = VelocityTemplate::parse(setting.text);
    for (const QByteArray &word : parsed ? parsed->bareWords() : QByteArrayList()) {
        const bool isBuiltIn = TemplateText("${" + word + '}').variables().isEmpty();
        if (!isBuiltIn)
            words.insert(word);
    }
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

QByteArrayList reportLiteralWords(const ConnectorConfig &destination, const ConnectorType &type,
                                  const ChannelConfig &channel, const ChannelServices &services,
                                  ProblemReport &report)
{
    QByteArrayList literal;
    for (const PropertySpec &spec : effectiveSpecs(type.properties, destination.properties)) {
        const PropertyTree *setting = destination.properties.find(spec.key);
        std::set<QByteArray> words;
        if (setting && spec.use == PropertyUse::Template
            && targetOf(spec) == TemplateTarget::Content
            && isInUse(spec, type, destination.properties))
            collectBareWords(*setting, words);
        if (words.empty())
            continue;
        const std::set<QString> keys = keysSetFor(channel, services);
        for (const QByteArray &word : words) {
            const QString name = QString::fromUtf8(word);
            if (keys.contains(name) || services.configurationMap.current()->contains(name))
                continue;
            literal += QByteArray('$' + word);
            report.add(
                diagnostic("literal-dollar"_code, {name}),
                {destination.metaDataId, ProblemPart::Properties, QString::fromUtf8(spec.key)},
                u"%1 (%2), %3"_s.arg(describeConnector(destination), destination.transportName,
                                     spec.label));
        }
    }
    return literal;
}

} // namespace millrace
