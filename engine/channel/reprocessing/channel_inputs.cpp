// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel/reprocessing/channel_inputs.h"

#include "engine/channel/compiled_channel.h"
#include "engine/model/config/retry_settings.h"
#include "engine/model/queries/message_jobs.h"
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
            || QByteArrayView(RetrySettings::statusesKey).startsWith(path)
            || QByteArrayView(RetrySettings::longestIntervalKey).startsWith(path);
    }
    return group.name.endsWith("ConnectorProperties")
        && std::ranges::count(names, QByteArrayView(setting.name)) > 0;
}

constexpr qsizetype bytesPerInput = ChannelInputs::digestBytes;

// Computes one part of the digest of ChannelInputs.
class InputHash
{
public:
    explicit InputHash(const QByteArray &key) : m_code(QCryptographicHash::Sha256, key) {}

    QByteArray result() const { return m_code.result().first(bytesPerInput); }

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

QByteArray digestOfChannel(const ChannelConfig &config, const ChannelServices &services)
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

    for (const auto &chain : destinationChains(config)) {
        hash.add(qint64(chain.size()));
        for (const ChainPosition &position : chain) {
            hash.add(qint64(position.metaDataId));
            hash.add(*config.connector(position.metaDataId), services.scriptLimits.access);
        }
    }
    return hash.result();
}

} // namespace

// Each message asks for the digest, which rarely changes.
struct ChannelInputs::Cache
{
    std::mutex mutex;
    std::array<QByteArray, 2> unkeyed; // Of the configuration map and the lookup tables.
    QByteArray digest;
};

ChannelInputs::ChannelInputs(const ChannelConfig &config, const ChannelServices &services)
    : m_key(services.digestKey),
      m_deployed(InputHash(m_key).result() + digestOfChannel(config, services)
                 + digestOfSharedCode(services)),
      m_configuration(&services.configurationMap), m_lookups(services.scriptServices.lookups),
      m_cache(std::make_shared<Cache>())
{}

QByteArray ChannelInputs::digest() const
{
    if (!m_cache)
        return {};

    const std::array unkeyed{m_configuration->digest(),
                             m_lookups ? m_lookups->digest() : QByteArray()};
    const std::lock_guard lock(m_cache->mutex);
    if (!m_cache->digest.isEmpty() && m_cache->unkeyed == unkeyed)
        return m_cache->digest;

    QByteArray whole = m_deployed;
    for (const QByteArray &part : unkeyed) {
        InputHash hash(m_key);
        hash.add(part);
        whole += hash.result();
    }
    m_cache->unkeyed = unkeyed;
    m_cache->digest = whole;
    return whole;
}

QByteArray ChannelInputs::digestOf(QByteArrayList credentials) const
{
    std::ranges::sort(credentials);
    InputHash hash(m_key);
    for (const QByteArray &credential : std::as_const(credentials))
        hash.add(credential);
    return hash.result();
}

std::set<StoredContentConcern> ChannelInputs::editsSince(const QByteArray &recorded) const
{
    using enum StoredContentConcern;
    const QByteArray current = digest();
    const auto differsAt = [&](int part) {
        return recorded.mid(part * bytesPerInput, bytesPerInput)
            != current.mid(part * bytesPerInput, bytesPerInput);
    };
    // The first part depends on the key alone, and so tells a rotated key from an edit.
    if (recorded.size() != current.size() || differsAt(0))
        return {EditsUnknown};

    std::set<StoredContentConcern> edits;
    int part = 0;
    for (const auto edit : {ChannelEdited, CodeEdited, ConfigurationMapEdited, LookupTableEdited}) {
        if (differsAt(++part))
            edits.insert(edit);
    }
    return edits;
}

} // namespace millrace
