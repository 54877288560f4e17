// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/connectors/connector_portability.h"

#include "engine/base/literals.h"
#include "engine/channel/spi/oauth_setting.h"
#include "engine/channel/spi/streamed_attachments.h"
#include "engine/connectors/http/http_request_builder.h"
#include "engine/connectors/jms/jms_provider.h"
#include "engine/connectors/tls_plugins.h"
#include "engine/model/config/retry_settings.h"
#include "engine/model/settings/property_values.h"

#include <algorithm>

namespace millrace {

namespace {

// Returns whether OIE resolves variables in a setting that is not a template here.
bool isResolvedByOie(const ConnectorType &type, const QByteArray &key)
{
    static const QByteArrayList keyStores{"keyPW", "keyStore", "keyStorePW", "trustStore",
                                          "trustStorePW"};
    static const QByteArrayList authentication{
        "credentials", "credentialsVariable", "locationKey", "opaque", "realm", "verificationURL"};
    static const QByteArrayList jms{"clientId",
                                    "connectionFactoryClass",
                                    "connectionProperties",
                                    "destinationName",
                                    "jndiConnectionFactoryName",
                                    "jndiInitialContextFactory",
                                    "jndiProviderUrl",
                                    "password",
                                    "username"};
    static const std::map<QString, QByteArrayList> namesByConnector{
        {u"Database Reader"_s,
         {"fetchSize", "password", "retryCount", "retryInterval", "url", "username"}},
        {u"DICOM Listener"_s, keyStores + QByteArrayList{"applicationEntity", "dest"}},
        {u"DICOM Sender"_s, keyStores},
        {u"File Reader"_s,
         {"configurationSettings", "customHeaders", "errorMoveToDirectory", "errorMoveToFileName",
          "fileFilter", "host", "keyFile", "knownHostsFile", "moveToDirectory", "moveToFileName",
          "passPhrase", "password", "region", "username"}},
        {u"File Writer"_s, {"configurationSettings"}},
        {u"HTTP Listener"_s,
         authentication
             + QByteArrayList{"binaryMimeTypes", "contextPath", "responseContentType",
                              "responseHeaders", "responseStatusCode", "staticResources",
                              "timeout"}},
        {u"JMS Listener"_s, jms + QByteArrayList{"reconnectIntervalMillis", "selector"}},
        {u"JMS Sender"_s, jms},
        {u"TCP Listener"_s, {"remoteAddress", "remotePort", "responseAddress", "responsePort"}},
        {u"Web Service Listener"_s, authentication + QByteArrayList{"className", "serviceName"}},
    };

    const auto names = namesByConnector.find(type.transportName);
    return key.startsWith("listenerConnectorProperties/")
        || (names != namesByConnector.end()
            && names->second.contains(key.mid(key.lastIndexOf('/') + 1)));
}

// A dollar sign without braces is more likely part of a password or pattern.
bool hasBracedVariable(const PropertyTree &element)
{
    return element.text.contains("${") || element.text.contains("$!{")
        || std::ranges::any_of(element.children, hasBracedVariable);
}

bool usesEmbeddedBroker(const ConnectorType &type, const PropertyTree &properties)
{
    return type.propertiesClass.contains(".jms.") && JmsProvider::isEmbedded(properties);
}

} // namespace

bool isMillraceOnly(const ConnectorType &type, const PropertyTree &properties)
{
    return type.transportName == u"Document Publisher" || type.transportName.startsWith(u"AS4 ")
        || type.transportName.startsWith(u"Kafka ") || usesEmbeddedBroker(type, properties);
}

std::vector<SettingProblem> connectorPortabilityProblems(const ConnectorType &type,
                                                         const PropertyTree &properties)
{
    std::vector<SettingProblem> problems;
    const auto warn = [&problems](const QByteArray &path, const Diagnostic &found) {
        problems.push_back({path, found});
    };

    if (type.transportName == u"Document Publisher") {
        warn("documentType", diagnostic("oie-no-connector/publisher"_code));
    }

    if (type.transportName.startsWith(u"AS4 ")) {
        warn(type.mode == ConnectorMode::Source ? "contextPath" : "exchangeProfile",
             diagnostic("oie-no-connector"_code, {type.transportName}));
        return problems;
    }

    if (type.transportName.startsWith(u"Kafka ")) {
        warn("servers", diagnostic("oie-no-connector"_code, {type.transportName}));
        return problems;
    }

    if (type.transportName == u"SMTP Sender"
        && properties.trimmed("authType", u"NONE"_s) != u"NONE") {
        warn("authType", diagnostic("oie-no-oauth/mail"_code));
    }

    if (type.transportName == u"HTTP Sender" && sendsContentAsForm(properties))
        warn("content", diagnostic("oie-form-body"_code));

    if (properties.flag(oAuthSwitchKey, false)) {
        warn(oAuthSwitchKey, diagnostic("oie-no-oauth"_code));
    }

    if (DestinationSettings::from(properties).queueEnabled) {
        const RetrySettings retries = RetrySettings::from(properties);
        if (retries.giveUpAfter > 0) {
            warn(RetrySettings::giveUpKey, diagnostic("oie-queue-setting/give-up"_code));
        }
        if (retries.longestIntervalMillis > 0) {
            warn(RetrySettings::longestIntervalKey,
                 diagnostic("oie-queue-setting/longest-interval"_code));
        }
    }

    const bool onlyFailsHere = RetrySettings::from(properties).failsOnNack
        && !DestinationSettings::from(properties).validateResponse;
    if (onlyFailsHere)
        warn(RetrySettings::failsOnNackKey, diagnostic("oie-queue-setting/nack"_code));

    if (properties.flag(streamingKey, false))
        warn(streamingKey, diagnostic("oie-no-streaming"_code));
    for (const TlsPlugin &plugin : tlsPlugins()) {
        if (properties.flag(plugin.path + '/' + plugin.switchKey, false)) {
            warn(plugin.path + '/' + plugin.switchKey, diagnostic("oie-no-tls"_code));
        }
    }

    if (usesEmbeddedBroker(type, properties)) {
        warn("connectionFactoryClass", diagnostic("oie-jms-provider/embedded"_code));
    } else if (type.propertiesClass.contains(".jms.")) {
        const Result<JmsProvider> provider = JmsProvider::from(properties);
        if (provider && !provider->plainListKey().isEmpty()) {
            warn(provider->plainListKey().toUtf8(), diagnostic("oie-jms-provider/list"_code));
        }
    }

    for (const PropertySpec &spec : type.properties) {
        const PropertyTree *element = properties.find(spec.key);
        const auto isOfPlugin = [&](const TlsPlugin &tls) { return spec.key.startsWith(tls.path); };
        const bool isIgnoredByOie = spec.key.startsWith("pluginProperties/millrace.")
            || std::ranges::any_of(tlsPlugins(), isOfPlugin);
        if (!element || isIgnoredByOie || !isInUse(spec, type, properties))
            continue;
        if (resolvesAtStart(spec) && hasBracedVariable(*element)
            && !isResolvedByOie(type, spec.key))
            warn(spec.key, diagnostic("oie-setting-variable"_code));
        else if (spec.key == "url" && element->text.trimmed().startsWith("jdbc:odbc:"))
            warn(spec.key, diagnostic("oie-no-driver/odbc"_code));
        else if (spec.key == "driver" && element->text.trimmed() == spec.defaultValue
                 && !properties.flag("useScript", false))
            warn(spec.key, diagnostic("oie-no-driver/unselected"_code));
    }
    return problems;
}

} // namespace millrace
