// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/connectors/file/file_properties.h"

#include "engine/base/literals.h"
#include "engine/connectors/shared_properties.h"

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
            .help = u"Only local files are supported."_s,
            .choices = {{"FILE", u"Local file"_s}}};
}

std::vector<PropertySpec> accountSpecs()
{
    return {
        {.key = "anonymous",
         .kind = PropertyKind::Flag,
         .defaultValue = "true",
         .label = u"Anonymous"_s,
         .help = u"Logs in to the server without an account."_s,
         .shownWhenKey = "scheme",
         .shownWhenValues = remoteSchemes()},
        {.key = "username",
         .defaultValue = "anonymous",
         .label = u"Username"_s,
         .help = u"The account on the server."_s,
         .use = PropertyUse::Template,
         .shownWhenKey = "scheme",
         .shownWhenValues = remoteSchemes()},
        {.key = "password",
         .kind = PropertyKind::Password,
         .defaultValue = "anonymous",
         .label = u"Password"_s,
         .help = u"The account's password."_s,
         .use = PropertyUse::Template,
         .shownWhenKey = "scheme",
         .shownWhenValues = remoteSchemes()},
        {.key = "timeout",
         .kind = PropertyKind::Duration,
         .defaultValue = "10000",
         .label = u"Timeout"_s,
         .help = u"Milliseconds to wait for the server."_s,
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
         .label = u"Secure mode"_s,
         .help = u"Uses the encrypted form of the protocol."_s,
         .shownWhenKey = "scheme",
         .shownWhenValues = {"WEBDAV"}},
        {.key = "passive",
         .kind = PropertyKind::Flag,
         .defaultValue = "true",
         .label = u"Passive mode"_s,
         .help = u"The server chooses the port for the data connection."_s,
         .shownWhenKey = "scheme",
         .shownWhenValues = {"FTP"}},
        {.key = "validateConnection",
         .kind = PropertyKind::Flag,
         .defaultValue = "true",
         .label = u"Validate connection"_s,
         .help = u"Tests a connection before reusing it."_s,
         .shownWhenKey = "scheme",
         .shownWhenValues = {"FTP"}},
    };
}

Result<void> checkScheme(const PropertyTree &properties)
{
    const QString scheme = properties.trimmed("scheme", u"FILE"_s);
    if (scheme == QLatin1String("FILE"))
        return {};
    return Error{ErrorCode::Invalid, u"scheme is %1, but only FILE is supported"_s.arg(scheme)};
}

} // namespace millrace
