// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel_xml/secrets.h"

#include "engine/base/literals.h"
#include "engine/channel_xml/document_parts.h"
#include "engine/model/credentials.h"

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

// Returns whether `code` may set a variable in `settings`, with a Mapper or in a map. Any map
// counts, because a template prefers them all to the configuration map.
bool maySetVariableIn(const QByteArrayList &settings, const QByteArray &code)
{
    static const QRegularExpression variable(uR"(\$!?\{?([A-Za-z_][\w-]*))"_s);
    // The second form, as in $c('host', value), reads the variable if it has only one argument.
    static const QString setter =
        uR"((?m)^variable=%1$|(?:Map\s*\.\s*put\w*\s*\(|\$(?:c|co|g|gc|r|s)\s*\((?=[^()]*,))\s*+)"
        uR"((?:['"]%1['"]|(?!['"][^'"]*['"]\s*,)))"_s;
    const QString text = QString::fromUtf8(code);
    for (auto names = variable.globalMatch(QString::fromUtf8(settings.join('\n')));
         names.hasNext();) {
        const QString name = QRegularExpression::escape(names.next().captured(1));
        if (text.contains(QRegularExpression(setter.arg(name))))
            return true;
    }
    return false;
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
    for (const PropertyTree &child : masked.children) {
        if (child.name == "sourceConnector")
            add(child);
        else if (child.name == "destinationConnectors")
            std::ranges::for_each(child.children, add);
    }
    QByteArray code;
    addCode(masked, SecretFinder::Context::Setting, code);
    for (auto &[connector, settings] : servers) {
        if (maySetVariableIn(settings, code)) // Any other step may supply its value.
            settings += code;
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
