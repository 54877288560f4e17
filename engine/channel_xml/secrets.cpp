// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel_xml/secrets.h"

#include "engine/base/literals.h"
#include "engine/channel_xml/document_parts.h"
#include "engine/model/secrets/credentials.h"

#include <QRegularExpression>

#include <algorithm>
#include <map>

namespace millrace {

namespace {

// Returns whether `masked` hides nothing of `text` but variables, as in "Bearer ${token}".
bool hidesOnlyVariables(const QByteArray &text, const QByteArray &masked)
{
    static const QRegularExpression harmless(
        uR"(^\s*(?:Bearer|Basic)\s|\$!?\{[\w.-]+\}|\*{8}|[:\s])"_s);
    return text.contains("{")
        && QString::fromUtf8(text).remove(harmless) == QString::fromUtf8(masked).remove(harmless);
}

bool looksLikeUrl(const PropertyTree &element)
{
    static const QRegularExpression withScheme(uR"(^\s*(?:jdbc:|[a-zA-Z][\w+.-]*://))"_s);
    static const QRegularExpression addressName(u"(?:^host|url|uri)$"_s,
                                                QRegularExpression::CaseInsensitiveOption);
    static const QRegularExpression credentials(uR"(^[^/@]*:[^/]*@|\?)"_s);
    if (!element.text.contains('@') && !element.text.contains('='))
        return false;
    const QString text = QString::fromUtf8(element.text);
    return text.contains(withScheme)
        || (QString::fromUtf8(element.name).contains(addressName) && text.contains(credentials));
}

// Returns the parts of a URL that are masked, such as "token=********".
QStringList maskedParts(const QByteArray &masked)
{
    static const QRegularExpression part(uR"((?:[\w.-]+\s*=\s*)?\*{8}@?)"_s);
    QStringList parts;
    for (auto matches = part.globalMatch(QString::fromUtf8(masked)); matches.hasNext();)
        parts << matches.next().captured();
    return parts;
}

class SecretFinder
{
public:
    /// Step is anywhere in a rule or step, where a URL is part of an expression.
    enum class Context { Setting, Step, Credential };

    void visitChildren(const PropertyTree &parent, const QByteArray &path, Context context)
    {
        for (const PropertyTree &child : parent.children) {
            if (!isScriptElement(parent, child) && !isDataTypeElement(child)
                && child.name != "description")
                visit(child, path, isStepList(child) ? Context::Step : context);
        }
    }

    std::vector<ChannelSecret> found;

private:
    void visit(const PropertyTree &element, const QByteArray &parentPath, Context context)
    {
        const QByteArray path = parentPath + element.name;
        if (element.children.empty()) {
            visitText(element, path, context);
        } else if (path == "sourceConnector" || path == "destinationConnectors/connector") {
            m_connector = MetaDataId(element.number("metaDataId", sourceMetaDataId));
            visitChildren(element, {}, context);
            m_connector.reset();
        } else if (element.name == "entry" && element.children.size() == 2) {
            const QByteArray &name = element.children[0].text;
            const bool isCredential = isCredentialName(name)
                || parentPath.endsWith("/credentials/");
            if (!isScriptElement(element, element.children[1]))
                visit(element.children[1], path + '[' + name + "]/",
                      isCredential ? Context::Credential : context);
        } else {
            visitChildren(element, path + '/', context);
        }
    }

    void visitText(const PropertyTree &element, const QByteArray &path, Context context)
    {
        const QByteArray &text = element.text;
        if (text.isEmpty())
            return;
        // "anonymous" is the default password of the File connectors.
        const bool isFlag = (text == "true" || text == "false") && element.name != "password";
        QByteArray masked = text;
        if (context == Context::Credential
            || (!isFlag && text != "anonymous" && isCredentialName(element.name)))
            masked = credentialMask;
        else if (context == Context::Setting && looksLikeUrl(element))
            masked = maskedUrl(text);
        if (text.contains(secretPlaceholder))
            masked.replace(secretPlaceholder, credentialMask);
        else if (masked == text || hidesOnlyVariables(text, masked))
            return;
        found.push_back({&element, masked, m_connector, path});
    }

    std::optional<MetaDataId> m_connector;
};

// Collects the settings that decide who receives a connector's secrets.
void addServerSettings(const PropertyTree &parent, const QByteArray &path, QByteArrayList &settings)
{
    static const QRegularExpression serverName(
        uR"((?:host|hostname|url|uri|address|addresslist|port|server|scheme|region|endpoint)"
        uR"(|^driver|^secure|^encryption|^tls|^ssl\w*|^useSTARTTLS)$)"_s,
        QRegularExpression::CaseInsensitiveOption);

    // In other forms, such as JDBC and failover URLs, any part can name a server.
    static const QRegularExpression origin(
        uR"(^(?:https?://[^/?#$]+|[\w.@-]*(?::\d+)?)(?=[/?]))"_s);

    // Whoever may pose as the server receives them too.
    static const QRegularExpression trustName(
        u"trust|verif|tlsManager|hostKeyChecking|knownHosts|subjectDn|serverSslCert"_s,
        QRegularExpression::CaseInsensitiveOption);
    for (const PropertyTree &child : parent.children) {
        if (child.name == "listenerConnectorProperties" || child.name.startsWith("local"))
            continue;
        const bool isEntry = child.name == "entry" && child.children.size() == 2;
        const QByteArray &name = isEntry ? child.children[0].text : child.name;
        const QString text =
            QString::fromUtf8(isEntry ? child.children[1].text : child.text).trimmed();
        if (QString::fromUtf8(name).contains(serverName)) {
            const QRegularExpressionMatch match = origin.match(text);
            settings += path + name + '=' + (match.hasMatch() ? match.captured() : text).toUtf8();
        } else if (!text.isEmpty()
                   && QString::fromUtf8(QByteArray(path + name)).contains(trustName)) {
            settings += path + name + '=' + text.toUtf8();
        }
        addServerSettings(child, path + child.name + '/', settings);
    }
}

// Collects what a channel runs: its scripts, and the settings of its rules and steps.
void addCode(const PropertyTree &parent, SecretFinder::Context context, QByteArray &code)
{
    using enum SecretFinder::Context;
    for (const PropertyTree &child : parent.children) {
        const bool isStepSetting = context == Step && child.name != "sequenceNumber"
            && child.name != "name";
        if (child.children.empty() && (isStepSetting || isScriptElement(parent, child)))
            code += child.name + '=' + child.text.trimmed() + '\n';
        addCode(child, isStepList(child) ? Step : context, code);
    }
}

QStringList variablesIn(const QByteArrayList &settings)
{
    static const QRegularExpression variable(uR"(\$!?\{?([A-Za-z_][\w-]*))"_s);
    QStringList names;
    for (auto matches = variable.globalMatch(QString::fromUtf8(settings.join('\n')));
         matches.hasNext();)
        names << matches.next().captured(1);
    return names;
}

// The maps in which an entry with a computed name counts.
enum class ComputedNames { AnyMap, GlobalMap };

// Returns whether `code` may set a variable, with a Mapper or in a map. Any map counts, because a
// template prefers them all to the configuration map.
bool maySetVariable(const QByteArray &code, const QString &name, ComputedNames computed)
{
    // The second form, as in $c('host', value), reads the variable if it has only one argument.
    static const QString call = uR"((?:%1\s*\.\s*put\w*\s*\(|\$(?:%2)\s*\((?=[^()]*,))\s*+)"_s;
    static const QString anyMap = call.arg(u"Map"_s, u"c|co|g|gc|r|s"_s);
    static const QString globalMap = call.arg(u"globalMap"_s, u"g"_s);
    const QString setter = uR"((?m)^variable=%1$|%2['"]%1['"]|%3(?!['"][^'"]*['"]\s*,))"_s.arg(
        QRegularExpression::escape(name), anyMap,
        computed == ComputedNames::AnyMap ? anyMap : globalMap);
    return QString::fromUtf8(code).contains(QRegularExpression(setter));
}

// Collects the code of a document. Code templates are apart, because they change independently.
void addUnitsOfCode(const PropertyTree &element, QByteArrayList &units)
{
    if (element.name == "channel" || element.name == "globalScripts"
        || element.name == "codeTemplate")
        return addCode(element, SecretFinder::Context::Setting, units.emplace_back());
    for (const PropertyTree &child : element.children)
        addUnitsOfCode(child, units);
}

template<typename Visit>
void forEachConnectorIn(const PropertyTree &channel, const Visit &visit)
{
    for (const PropertyTree &child : channel.children) {
        if (child.name == "sourceConnector")
            visit(child);
        else if (child.name == "destinationConnectors")
            std::ranges::for_each(child.children, visit);
    }
}

std::map<std::optional<MetaDataId>, QByteArrayList> serversByConnector(const PropertyTree &document)
{
    std::map<std::optional<MetaDataId>, QByteArrayList> servers;
    const auto add = [&servers](const PropertyTree &connector) {
        QByteArrayList &settings =
            servers[MetaDataId(connector.number("metaDataId", sourceMetaDataId))];
        settings += connector.value("transportName");
        if (const PropertyTree *properties = connector.find("properties"))
            addServerSettings(*properties, {}, settings);
    };

    const PropertyTree masked = withoutSecrets(document);
    forEachConnectorIn(masked, add);
    QByteArray code;
    addCode(masked, SecretFinder::Context::Setting, code);
    for (auto &[connector, settings] : servers) {
        const auto isSet = [&code](const QString &name) {
            return maySetVariable(code, name, ComputedNames::AnyMap);
        };
        if (std::ranges::any_of(variablesIn(settings), isSet))
            settings += code; // Any other step may supply its value.
    }
    return servers;
}

// The caller owns the document that `secret` points into.
void replaceSecretText(const ChannelSecret &secret, const QByteArray &text)
{
    const_cast<PropertyTree *>(secret.element)->text = text;
}

} // namespace

std::vector<ChannelSecret> findSecrets(const PropertyTree &document)
{
    SecretFinder finder;
    if (document.name == "channel")
        finder.visitChildren(document, {}, SecretFinder::Context::Setting);
    return std::move(finder.found);
}

PropertyTree withoutSecrets(PropertyTree document)
{
    for (ChannelSecret &secret : findSecrets(document))
        replaceSecretText(secret, secret.masked.replace(credentialMask, secretPlaceholder));
    return document;
}

bool restoreSecrets(PropertyTree &document, const PropertyTree &source)
{
    // A header may have several values, which are matched by their order.
    std::map<std::pair<std::optional<MetaDataId>, QByteArray>, QList<ChannelSecret>> known;
    auto servers = serversByConnector(document);
    auto knownServers = serversByConnector(source);
    for (const ChannelSecret &secret : findSecrets(source)) {
        if (servers[secret.connector] == knownServers[secret.connector])
            known[{secret.connector, secret.path}].append(secret);
    }

    bool isComplete = true;
    for (const ChannelSecret &secret : findSecrets(document)) {
        QList<ChannelSecret> &candidates = known[{secret.connector, secret.path}];
        if (!candidates.isEmpty()) {
            const ChannelSecret candidate = candidates.takeFirst();
            // A URL with both a placeholder and a new secret is left for the user to complete.
            const bool hasOnlyPlaceholders = secret.masked
                == QByteArray(secret.element->text).replace(secretPlaceholder, credentialMask);
            if (const auto text = unmaskedText(secret.masked, candidate);
                text && hasOnlyPlaceholders)
                replaceSecretText(secret, *text);
        }
        isComplete = isComplete && !secret.isMissing();
    }
    return isComplete;
}

QStringList variablesInSecretAddresses(const PropertyTree &document)
{
    const std::vector<ChannelSecret> secrets = findSecrets(document);
    QByteArrayList settings;
    const auto add = [&](const PropertyTree &connector) {
        const auto isItsOwn = [&connector](const ChannelSecret &secret) {
            return !secret.isMissing()
                && secret.connector == MetaDataId(connector.number("metaDataId", sourceMetaDataId));
        };
        if (const PropertyTree *properties = connector.find("properties");
            properties && std::ranges::any_of(secrets, isItsOwn))
            addServerSettings(*properties, {}, settings);
    };
    // A secret in a URL may contain a dollar sign, and must not be returned in part.
    forEachConnectorIn(secrets.empty() ? PropertyTree() : withoutSecrets(document), add);
    return variablesIn(settings);
}

bool changeMaySet(const PropertyTree &before, const PropertyTree &after, const QString &variable)
{
    QByteArrayList known;
    QByteArrayList units;
    addUnitsOfCode(before, known);
    addUnitsOfCode(after, units);
    // A channel passes an entry of its other maps on only by naming it.
    const auto computed = after.name == "channel" ? ComputedNames::GlobalMap
                                                  : ComputedNames::AnyMap;
    return std::ranges::any_of(units, [&](const QByteArray &code) {
        return !known.contains(code) && maySetVariable(code, variable, computed);
    });
}

std::optional<QByteArray> unmaskedText(const QByteArray &masked, const ChannelSecret &source)
{
    if (masked == source.masked)
        return source.element->text;
    if (maskedParts(masked) != maskedParts(source.masked))
        return std::nullopt;
    const QByteArray text = unmaskedUrl(masked, source.element->text);
    // The second condition fails if the edit has moved a secret to where it would be readable.
    if (text.contains(credentialMask) || maskedUrl(text) != masked)
        return std::nullopt;
    return text;
}

} // namespace millrace
