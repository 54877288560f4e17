// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel/channel_inputs.h"

#include "engine/channel/compiled_channel.h"
#include "engine/model/retry_settings.h"
#include "engine/script/script_lookups.h"
#include "engine/script/step_generator.h"

#include <QMessageAuthenticationCode>

namespace millrace {

namespace {

// Returns whether a setting that all connectors have only says when a message is processed.
bool isSchedulingSetting(const PropertyTree &group, const PropertyTree &setting)
{
    constexpr QByteArrayView names[] = {
        "retryCount",  "retryIntervalMillis",      "queueEnabled",    "sendFirst",        "rotate",
        "threadCount", "threadAssignmentVariable", "queueBufferSize", "processingThreads"};
    if (group.name == "pluginProperties") {
        const QByteArray path = group.name + '/' + setting.name + '/';
        return QByteArrayView(RetrySettings::giveUpKey).startsWith(path)
            || QByteArrayView(RetrySettings::longestIntervalKey).startsWith(path);
    }
    return group.name.endsWith("ConnectorProperties")
        && std::ranges::count(names, QByteArrayView(setting.name)) > 0;
}

// Computes one digest of ChannelInputs.
class InputHash
{
public:
    explicit InputHash(const QByteArray &key) : m_code(QCryptographicHash::Sha256, key) {}

    QByteArray result() const
    {
        constexpr qsizetype keptBytes = 8;
        return m_code.result().first(keptBytes);
    }

    // The size keeps "ab", "c" apart from "a", "bc".
    void add(const QByteArray &part)
    {
        add(qint64(part.size()));
        m_code.addData(part);
    }
    void add(qint64 number) { m_code.addData(QByteArray::number(number).append(';')); }
    void add(const QString &text) { add(text.toUtf8()); }

    void add(const PropertyTree &tree)
    {
        add(tree.name);
        add(tree.text);
        for (const PropertyTree &child : tree.children) {
            if (!isSchedulingSetting(tree, child))
                add(child);
        }
        add(QByteArray());
    }

    void add(const std::vector<ScriptElement> &elements, const ScriptAccess &access)
    {
        for (const ScriptElement &element : elements) {
            add(element.properties);
            if (scriptFiles({element}).isEmpty())
                continue;
            // A file that cannot be read keeps the channel from being deployed.
            if (const Result<QByteArray> code = elementScript(element, access))
                add(*code);
        }
    }

    // The inbound template is only a sample for the editor.
    void add(const TransformerConfig &transformer, const ScriptAccess &access)
    {
        add(transformer.steps, access);
        for (const DataTypeConfig *type : {&transformer.inbound, &transformer.outbound}) {
            add(type->name);
            add(type->properties);
        }
        add(transformer.outboundTemplate);
    }

    void add(const ConnectorConfig &connector, const ScriptAccess &access)
    {
        add(connector.name);
        add(connector.transportName);
        add(connector.properties);
        add(connector.filter.rules, access);
        add(connector.transformer, access);
        if (connector.responseTransformer)
            add(*connector.responseTransformer, access);
    }

    void add(const ChannelScripts &scripts)
    {
        add(scripts.deploy);
        add(scripts.preprocessing);
        add(scripts.postprocessing);
        add(scripts.undeploy);
    }

private:
    QMessageAuthenticationCode m_code;
};

QByteArray digestOfSharedCode(const ChannelServices &services)
{
    InputHash hash(services.digestKey);
    hash.add(services.globalScripts);
    for (const CodeTemplate &codeTemplate : services.codeTemplates) {
        hash.add(codeTemplate.code);
        hash.add(qint64(codeTemplate.type));
        for (const CodeContext context : codeTemplate.contexts)
            hash.add(qint64(context));
    }
    return hash.result();
}

QByteArray digestOfSource(const ChannelConfig &config, const ChannelServices &services)
{
    InputHash hash(services.digestKey);
    hash.add(config.name);
    hash.add(config.source, services.scriptLimits.access);
    hash.add(config.scripts);
    hash.add(qint64(config.javaMode));
    hash.add(qint64(config.storeAttachments));
    if (const PropertyTree *resources = config.document.find("properties/resourceIds"))
        hash.add(*resources);

    const AttachmentHandlerConfig &handler = config.attachmentHandler;
    hash.add(handler.type);
    hash.add(handler.className);
    for (auto setting = handler.properties.begin(); setting != handler.properties.end();
         ++setting) {
        hash.add(setting.key());
        hash.add(setting.value());
    }
    return hash.result();
}

} // namespace

ChannelInputs::ChannelInputs(const ChannelConfig &config, const ChannelServices &services)
    : m_key(services.digestKey), m_sharedCode(digestOfSharedCode(services)),
      m_configuration(&services.configurationMap), m_lookups(services.scriptServices.lookups)
{
    m_connectors[sourceMetaDataId] = digestOfSource(config, services);

    for (const auto &chain : destinationChains(config)) {
        // A destination gets the maps of those before it, and can ask for a response by name.
        QString preceding;
        for (const ChainPosition &position : chain) {
            const ConnectorConfig &destination = *config.connector(position.metaDataId);
            InputHash hash(m_key);
            hash.add(destination, services.scriptLimits.access);
            hash.add(preceding);
            m_connectors[position.metaDataId] = hash.result();
            preceding += u"%1 %2\n"_s.arg(position.metaDataId).arg(destination.name);
        }
    }
}

QByteArray ChannelInputs::shared() const
{
    if (!m_configuration)
        return {};
    InputHash hash(m_key);
    hash.add(m_sharedCode);
    hash.add(m_configuration->digest());
    hash.add(m_lookups ? m_lookups->digest() : QByteArray());
    // The first half tells a rotated key from a change.
    return InputHash(m_key).result().append(hash.result());
}

QByteArray ChannelInputs::connector(MetaDataId id) const
{
    const auto found = m_connectors.find(id);
    return found == m_connectors.end() ? QByteArray() : found->second;
}

} // namespace millrace
