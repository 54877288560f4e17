// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/connectors/file/file_properties.h"

#include "engine/base/literals.h"
#include "engine/connectors/file/local_file.h"
#include "engine/connectors/shared_properties.h"

#include <QByteArrayList>

#include <limits>

namespace millrace {

std::vector<QByteArray> remoteSchemes()
{
    return {"FTP", "SFTP", "S3", "SMB", "WEBDAV"};
}

PropertySpec schemeSpec(const QString &label)
{
    return {.key = "scheme",
            .kind = PropertyKind::Choice,
            .defaultValue = "FILE",
            .label = label,
            .help = SpecText::tr("Only local files are supported."),
            .choices = {{"FILE", SpecText::tr("Local file")}}};
}

std::vector<PropertySpec> accountSpecs()
{
    return {
        {.key = "anonymous",
         .kind = PropertyKind::Flag,
         .defaultValue = "true",
         .label = SpecText::tr("Anonymous"),
         .help = SpecText::tr("Logs in to the server without an account."),
         .shownWhenKey = "scheme",
         .shownWhenValues = remoteSchemes()},
        {.key = "username",
         .defaultValue = "anonymous",
         .label = SpecText::tr("Username"),
         .help = SpecText::tr("The account on the server."),
         .use = PropertyUse::Template,
         .shownWhenKey = "scheme",
         .shownWhenValues = remoteSchemes(),
         .target = TemplateTarget::UserName},
        {.key = "password",
         .kind = PropertyKind::Password,
         .defaultValue = "anonymous",
         .label = SpecText::tr("Password"),
         .help = SpecText::tr("The account's password."),
         .use = PropertyUse::Template,
         .shownWhenKey = "scheme",
         .shownWhenValues = remoteSchemes()},
        {.key = "timeout",
         .kind = PropertyKind::Duration,
         .defaultValue = "10000",
         .label = SpecText::tr("Timeout"),
         .help = SpecText::tr("Milliseconds to wait for the server."),
         .shownWhenKey = "scheme",
         .shownWhenValues = remoteSchemes(),
         .validate = numberBetween(0, std::numeric_limits<qint32>::max())},
    };
}

std::vector<PropertySpec> protocolSpecs()
{
    return {
        {.key = "secure",
         .kind = PropertyKind::Flag,
         .defaultValue = "true",
         .label = SpecText::tr("Secure mode"),
         .help = SpecText::tr("Uses the encrypted form of the protocol."),
         .shownWhenKey = "scheme",
         .shownWhenValues = {"WEBDAV"}},
        {.key = "passive",
         .kind = PropertyKind::Flag,
         .defaultValue = "true",
         .label = SpecText::tr("Passive mode"),
         .help = SpecText::tr("The server chooses the port for the data connection."),
         .shownWhenKey = "scheme",
         .shownWhenValues = {"FTP"}},
        {.key = "validateConnection",
         .kind = PropertyKind::Flag,
         .defaultValue = "true",
         .label = SpecText::tr("Validate connection"),
         .help = SpecText::tr("Tests a connection before reusing it."),
         .shownWhenKey = "scheme",
         .shownWhenValues = {"FTP"}},
    };
}

Result<void> checkScheme(const PropertyTree &properties)
{
    const QString scheme = properties.trimmed("scheme", u"FILE"_s);
    if (scheme != QLatin1String("FILE"))
        return Error{ErrorCode::Invalid, u"scheme is %1, but only FILE is supported"_s.arg(scheme)};
    const auto moves = [&](const char *key) { return properties.value(key).trimmed() == "MOVE"; };
    QByteArrayList folderKeys = {"host"};
    if (moves("afterProcessingAction"))
        folderKeys.append("moveToDirectory");
    if (moves("errorReadingAction") || moves("errorResponseAction"))
        folderKeys.append("errorMoveToDirectory");
    for (const QByteArray &key : folderKeys) {
        if (looksLikeUrl(properties.value(key).trimmed()))
            return Error{ErrorCode::Invalid,
                         u"%1 is a URL, but it must be a path"_s.arg(QString::fromUtf8(key))};
    }
    return {};
}

QString pathSummary(const PropertyTree &properties, QByteArrayView nameKey)
{
    QString folder = properties.trimmed("host");
    const QString name = properties.trimmed(nameKey);
    if (!folder.isEmpty() && !name.isEmpty() && !folder.endsWith(u'/'))
        folder += u'/';
    return folder + name;
}

} // namespace millrace
