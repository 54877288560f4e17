// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/authoring/export_secrets.h"

#include "engine/base/literals.h"
#include "engine/channel_xml/channel_writer.h"
#include "engine/channel_xml/secrets.h"
#include "engine/channel_xml/text_secrets.h"
#include "engine/channel_xml/xml_tree.h"
#include "engine/model/secrets/credentials.h"
#include "engine/model/secrets/quoted_credentials.h"

#include <QCoreApplication>

namespace millrace::authoring {

namespace {

struct ExportSecretsText
{
    Q_DECLARE_TR_FUNCTIONS(ExportSecrets)
};

bool quotesCredential(const QString &text)
{
    const QString literal = textBesideVariables(text);
    return withoutCredentials(literal) != literal;
}

bool isSecretMailSetting(const QByteArray &name, const PropertyTree &setting)
{
    return name.startsWith("smtp") && isCredentialName(name)
        && !textBesideVariables(QString::fromUtf8(setting.text)).isEmpty();
}

// Takes the secrets out of a document, and notes where they were.
class ExportSecretRemover
{
public:
    void removeFrom(PropertyTree &document)
    {
        if (document.name == "connector")
            clearLoneConnector(document);
        visit(document, {});
        for (const TextSecret &secret : findTextSecrets(document)) {
            found.inText << place(
                secret.owners,
                ExportSecretsText::tr("%1, line %2").arg(secret.part).arg(secret.line));
        }
    }

    ExportSecrets found;

private:
    void visit(PropertyTree &element, QStringList owners)
    {
        if (const QString name = element.trimmed("name"); !name.isEmpty())
            owners << name;
        if (element.name == "channel")
            clearChannel(element, owners);
        if (element.name == "serverConfiguration")
            clearServerConfiguration(element);

        for (PropertyTree &child : element.children)
            visit(child, owners);
    }

    void clearChannel(PropertyTree &channel, const QStringList &owners)
    {
        for (const ChannelSecret &secret : findSecrets(channel)) {
            QByteArray replaced = secret.masked;
            if (replaced.replace(credentialMask, secretPlaceholder) == secret.element->text)
                continue;
            const QByteArray setting = secret.path.mid(secret.path.indexOf('/') + 1);
            found.inSettings << place(owners + connectorName(channel, secret),
                                      QString::fromUtf8(setting));
        }
        channel = withoutSecrets(std::move(channel));
    }

    // findSecrets() searches only channels.
    void clearLoneConnector(PropertyTree &connector)
    {
        PropertyTree channel{"channel", {}, {}, {{"destinationConnectors", {}, {}, {connector}}}};
        clearChannel(channel, {});
        connector = channel.children.front().children.front();
    }

    // These get no placeholder, because nothing would keep it from being used as a value.
    void clearServerConfiguration(PropertyTree &root)
    {
        if (PropertyTree *map = root.child("configurationMap"); map && !map->children.empty()) {
            found.inSettings << ExportSecretsText::tr("The configuration map");
            map->children.clear();
        }
        if (PropertyTree *settings = root.child("serverSettings")) {
            std::erase_if(settings->children, [this](const PropertyTree &setting) {
                return noteIfSecret(setting.name, setting);
            });
        }
        if (PropertyTree *plugins = root.child("pluginProperties"))
            clearPluginProperties(*plugins);
    }

    // They have the settings of the mail server too, even if it has no host.
    void clearPluginProperties(PropertyTree &parent)
    {
        std::erase_if(parent.children, [this](const PropertyTree &property) {
            return noteIfSecret(property.attribute("name"), property);
        });
        for (PropertyTree &child : parent.children)
            clearPluginProperties(child);
    }

    bool noteIfSecret(const QByteArray &name, const PropertyTree &setting)
    {
        if (!isSecretMailSetting(name, setting))
            return false;
        found.inSettings << ExportSecretsText::tr("The settings of the mail server");
        return true;
    }

    static QStringList connectorName(const PropertyTree &channel, const ChannelSecret &secret)
    {
        if (const PropertyTree *destinations = channel.child("destinationConnectors")) {
            for (const PropertyTree &destination : destinations->children) {
                if (destination.number("metaDataId", sourceMetaDataId) == secret.connector)
                    return {destination.trimmed("name")};
            }
        }
        return secret.connector ? QStringList(ExportSecretsText::tr("Source")) : QStringList();
    }

    static QString place(const QStringList &owners, const QString &setting)
    {
        return owners.isEmpty() ? setting : owners.join(u" > "_s) + u": "_s + setting;
    }
};

} // namespace

QStringList ExportSecrets::summary() const
{
    constexpr qsizetype maxListed = 6;
    const QStringList all = inText + inSettings;
    QStringList lines = all.mid(0, maxListed);
    if (all.size() > maxListed)
        lines << ExportSecretsText::tr("and %1 more").arg(all.size() - maxListed);
    return lines;
}

Result<ExportSecrets> findExportSecrets(const QByteArrayList &files)
{
    ExportSecretRemover remover;
    for (const QByteArray &xml : files) {
        ASSIGN_OR_RETURN(PropertyTree document, readXml(xml));
        remover.removeFrom(document);
    }
    remover.found.inSettings.removeDuplicates();
    remover.found.inText.removeDuplicates();
    return remover.found;
}

Result<QByteArray> withoutExportSecrets(const QByteArray &xml)
{
    ASSIGN_OR_RETURN(PropertyTree document, readXml(xml));
    ExportSecretRemover remover;
    remover.removeFrom(document);
    if (!remover.found.inText.isEmpty()) {
        return Error{ErrorCode::Invalid,
                     u"A password cannot be left out of a script or a request (%1). Move it to the "
                     "configuration map"_s.arg(remover.found.inText.join(u"; "_s))};
    }
    return remover.found.isEmpty() ? xml : writeExport(document);
}

bool looksLikeSecret(const ConfigurationEntry &entry)
{
    const QByteArray key = entry.key.toUtf8();
    const bool isNamed = isCredentialName(key) || isCredentialName(QByteArray(key).replace(".", ""))
        || isCredentialName(key.mid(key.lastIndexOf('.') + 1));
    const QByteArray value = entry.value.toUtf8();
    return !value.isEmpty()
        && (isNamed || quotesCredential(entry.value)
            || (isJdbcUrl(value) && maskedUrl(value) != value));
}

} // namespace millrace::authoring
