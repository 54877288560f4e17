// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/authoring/connector_forms.h"

#include "engine/authoring/connector_types.h"
#include "engine/channel/spi/streamed_attachments.h"
#include "engine/connectors/tls_properties.h"
#include "engine/model/config/retry_settings.h"
#include "engine/model/config/storage_settings.h"
#include "engine/model/settings/connector_content.h"
#include "engine/model/settings/property_values.h"

#include <algorithm>

namespace millrace::authoring {

namespace {

// All destinations share these settings.
bool queueSettingApplies(const QByteArray &key, const PropertyTree &properties)
{
    const QByteArray parent = "destinationConnectorProperties/";
    const auto isOn = [&](const char *name) {
        return properties.flag(QByteArray(parent + name), false);
    };
    if (key == parent + "retryCount")
        return !isOn("queueEnabled") || isOn("sendFirst");
    if (key == parent + "threadAssignmentVariable")
        return properties.number(QByteArray(parent + "threadCount"), 1) != 1;
    return true;
}

// Returns whether `spec` decides if a setting with a field of its own is shown.
bool revealsField(const PropertySpec &spec, const std::vector<PropertySpec> &specs)
{
    return std::ranges::any_of(specs, [&spec](const PropertySpec &other) {
        return other.shownWhenKey == spec.key && other.rank == PropertyRank::Usual
            && (other.kind == PropertyKind::Text || other.kind == PropertyKind::Password);
    });
}

// A destination's switches and timeouts are among its options, unless they belong to another group.
bool isOption(const PropertySpec &spec, const ConnectorTypeInfo &type)
{
    if (type.mode == ConnectorMode::Source || spec.group == PropertyGroup::Authentication
        || spec.group == PropertyGroup::Tls)
        return false;
    if (spec.group == PropertyGroup::Content && spec.kind == PropertyKind::Flag)
        return false;
    if (spec.key == "topic") // It says what the name of the destination means.
        return false;
    if (spec.key == "keepConnectionOpen" || spec.shownWhenKey == "keepConnectionOpen")
        return false;
    return spec.kind == PropertyKind::Duration || spec.kind == PropertyKind::Encoding
        || (spec.kind == PropertyKind::Flag && !revealsField(spec, type.properties));
}

PropertyGroup groupOf(const PropertySpec &spec, ConnectorMode mode)
{
    if (spec.group != PropertyGroup::Automatic)
        return spec.group;
    static const QByteArrayList login{"anonymous", "passwordAuth", "keyAuth", "keyFile",
                                      "useDefaultCredentialProviderChain"};
    const QByteArray name = spec.key.mid(spec.key.lastIndexOf('/') + 1);
    if (targetOf(spec) == TemplateTarget::UserName || login.contains(name)
        || (spec.kind == PropertyKind::Password && !spec.protectsOutput))
        return PropertyGroup::Authentication;
    const bool isAboutResponse = mode == ConnectorMode::Destination
        ? name.toLower().contains("response") || spec.key == RetrySettings::failsOnNackKey
        : name.startsWith("response") || name == "respondOnNewConnection";
    if (isAboutResponse)
        return PropertyGroup::Response;

    static const QByteArrayList content{
        "updateMode", "aggregateResults",      "outputAppend",    "errorOnExists",
        "fileFilter", "afterProcessingAction", "moveToDirectory", "moveToFileName"};
    return content.contains(name) ? PropertyGroup::Content : PropertyGroup::Automatic;
}

bool beginsAddress(const PropertySpec &spec)
{
    using enum TemplateTarget;
    if (spec.rank == PropertyRank::Rare || spec.group != PropertyGroup::Automatic
        || spec.key.startsWith("schemeProperties/"))
        return false;
    const TemplateTarget target = targetOf(spec);
    return target == Url || target == Host || target == Folder || target == RemoteFolder
        || target == Channel || spec.key == "url";
}

QString listenerUrl(const PropertyTree &settings, const QString &path)
{
    QString host = settings.trimmed("listenerConnectorProperties/host");
    if (host.isEmpty() || host == u"0.0.0.0" || host == u"::")
        host = u"<server>"_s;
    return u"%1://%2:%3%4"_s.arg(isTlsEnabled(settings) ? u"https"_s : u"http"_s,
                                 host.contains(u':') ? u"[%1]"_s.arg(host) : host,
                                 settings.trimmed("listenerConnectorProperties/port"), path);
}

} // namespace

std::vector<PropertySpec> formSpecs(const ConnectorTypeInfo &type, const PropertyTree &properties)
{
    std::vector<PropertySpec> specs = editableSpecs(type, properties);
    for (PropertySpec &spec : specs) {
        spec.group = groupOf(spec, type.mode);
        if (isOption(spec, type))
            spec.rank = PropertyRank::Rare;
        if (spec.key == "streaming/enabled" && type.mode == ConnectorMode::Source) {
            spec.group = PropertyGroup::Content; // It hides the encoding.
            spec.rank = PropertyRank::Usual;
        }
        if (spec.target == TemplateTarget::RemoteFolder && !spec.protocolKey.isEmpty()) {
            spec.label = SpecText::tr("Server");
            spec.help = SpecText::tr("The server's name, optionally with :port, or the bucket for "
                                     "Amazon S3. You can also paste a URL.");
        }
        if (spec.kind != PropertyKind::Script || spec.scriptWhenKey.isEmpty())
            continue;
        // Only the post-process statement depends on another setting.
        const auto mode = std::ranges::find(specs, spec.shownWhenKey, &PropertySpec::key);
        if (mode == specs.end()) {
            spec.label = SpecText::tr("JavaScript");
        } else {
            spec.label = SpecText::tr("Post-process script");
            mode->label = SpecText::tr("Run post-process script");
        }
    }
    return specs;
}

std::vector<PropertySpec> addressSpecs(const std::vector<PropertySpec> &specs)
{
    const auto first = std::ranges::find_if(specs, beginsAddress);
    if (first == specs.end())
        return {};

    std::vector<PropertySpec> address;
    std::ranges::copy_if(specs, std::back_inserter(address), [&first](const PropertySpec &spec) {
        return spec.key == first->protocolKey || spec.key == "method" || spec.key == "driver";
    });
    address.push_back(*first);

    const auto next = first + 1;
    if (next != specs.end()
        && (next->kind == PropertyKind::Port || targetOf(*next) == TemplateTarget::FileName))
        address.push_back(*next);
    if (const auto path = std::ranges::find(specs, QByteArray("contextPath"), &PropertySpec::key);
        path != specs.end())
        address.push_back(*path);
    return address;
}

QString wsdlAddressOf(const ConnectorConfig &connector)
{
    if (connector.transportName != u"Web Service Listener")
        return {};
    return listenerUrl(connector.properties,
                       u"/services/%1?wsdl"_s.arg(connector.properties.trimmed(serviceNameKey)));
}

QString as4AddressOf(const ConnectorConfig &listener)
{
    const QString path = listener.properties.trimmed("contextPath", u"/as4"_s);
    return listenerUrl(listener.properties, path.startsWith(u'/') ? path : u"/"_s + path);
}

void updateDependentSettings(const ConnectorTypeInfo &type, const QByteArray &edited,
                             PropertyTree &properties)
{
    for (const SettingRule &rule : type.settingRules) {
        if (!rule.completesKeys.contains(edited))
            continue;
        const QByteArrayList values = rule.values(properties, {});
        const QByteArrayList present = ruleSettingValues(type, rule, properties);
        for (qsizetype at = 0; at < values.size(); ++at) {
            if (values[at] != present[at])
                applySettingChanges(type, properties, {{rule.keys[at], values[at]}});
        }
    }
}

std::optional<TestProtocol> testProtocolFor(const QString &transportName)
{
    if (transportName == u"TCP Listener")
        return TestProtocol::Mllp;
    return transportName == u"HTTP Listener" ? std::optional(TestProtocol::Http) : std::nullopt;
}

bool settingApplies(const ConnectorTypeInfo &type, const QByteArray &key,
                    const PropertyTree &properties)
{
    const auto spec = std::ranges::find(type.properties, key, &PropertySpec::key);
    if (spec != type.properties.end() && !isInUse(*spec, type, properties))
        return false;
    return queueSettingApplies(key, properties);
}

bool isUnnamedSwitch(const PropertySpec &spec)
{
    return spec.key == "serverMode" || spec.key == "tls"
        || spec.key.endsWith("/trustAllCertificates");
}

ValueMap sampleSourceMap(const ConnectorConfig &source)
{
    const ConnectorTypeInfo *type = findConnectorType(connectorTypes(), source.transportName,
                                                      ConnectorMode::Source);
    return type && type->sampleSourceMap ? type->sampleSourceMap(source.properties) : ValueMap();
}

bool cannotStreamIn(const ChannelConfig &channel, StorageMode mode)
{
    return channel.source.properties.flag(streamingKey, false)
        && !StorageSettings::forMode(mode).storeAttachments;
}

bool reportsFileNames(const QString &transportName)
{
    return transportName == u"File Reader";
}

} // namespace millrace::authoring
