// SPDX-License-Identifier: GPL-3.0-or-later
// Commands for the certificate store.
#include "app/cli/commands/commands.h"
#include "app/cli/commands/console.h"
#include "app/cli/commands/listing.h"
#include "app/cli/commands/open_workspace.h"
#include "app/cli/workspace_actions.h"
#include "engine/base/literals.h"

#include <QJsonArray>

namespace millrace::commands {

namespace {

ExitCode requestCertificateChange(const CommandLine &line, QJsonObject request)
{
    request.insert(u"command"_s, line.command);
    request.insert(u"alias"_s, line.value(u"--alias"_s));
    return changeWorkspace(line, request, [&request](Engine &engine) {
        return changeCertificates(engine.configuration(), request);
    });
}

QString validityName(CertificateInfo::Validity validity)
{
    switch (validity) {
    case CertificateInfo::Validity::ExpiresSoon: return u"EXPIRES_SOON"_s;
    case CertificateInfo::Validity::Expired: return u"EXPIRED"_s;
    case CertificateInfo::Validity::NotYetValid: return u"NOT_YET_VALID"_s;
    case CertificateInfo::Validity::Valid: break;
    }
    return u"VALID"_s;
}

} // namespace

ExitCode certificates(const CommandLine &line)
{
    const auto engine = openWorkspace(line, EngineOptions::Access::ReadOnly);
    if (!engine)
        return failed(engine.error());
    Listing listing(line);
    for (const CertificateInfo &each : (*engine)->configuration().certificates()) {
        listing.print(
            {{u"alias"_s, each.alias},
             {u"subject"_s, each.subject},
             {u"issuer"_s, each.issuer},
             {u"hosts"_s, QJsonArray::fromStringList(each.hosts)},
             {u"fingerprint"_s, QString::fromLatin1(each.fingerprint)},
             {u"validFrom"_s, each.validFrom.toString(Qt::ISODate)},
             {u"validUntil"_s, each.validUntil.toString(Qt::ISODate)},
             {u"status"_s, validityName(each.validityAt(QDateTime::currentDateTimeUtc()))},
             {u"hasPrivateKey"_s, each.hasPrivateKey}});
    }
    return ExitCode::Done;
}

ExitCode importCertificate(const CommandLine &line)
{
    QJsonArray files;
    for (const QString &name : line.files) {
        const Result<QByteArray> content = readInput(name);
        if (!content)
            return failed(content.error());
        files.append(QString::fromLatin1(content->toBase64()));
    }
    QStringList passwords;
    if (line.has(u"--password-file"_s)) {
        const Result<QByteArray> content = readInput(line.value(u"--password-file"_s));
        if (!content)
            return failed(content.error());
        passwords = QString::fromUtf8(*content).remove(u'\r').split(u'\n');
    }
    return requestCertificateChange(line,
                                    {{u"files"_s, files},
                                     {u"password"_s, passwords.value(0)},
                                     {u"keyPassword"_s, passwords.value(1)},
                                     {u"entry"_s, line.value(u"--key-name"_s)},
                                     {u"replace"_s, line.has(u"--replace"_s)}});
}

ExitCode createCertificate(const CommandLine &line)
{
    const QStringList hosts = line.has(u"--host"_s)
        ? line.values(u"--host"_s)
        : QStringList{u"localhost"_s, u"127.0.0.1"_s, u"::1"_s};
    return requestCertificateChange(line, {{u"hosts"_s, QJsonArray::fromStringList(hosts)}});
}

ExitCode exportCertificate(const CommandLine &line)
{
    const auto engine = openWorkspace(line, EngineOptions::Access::ReadOnly);
    if (!engine)
        return failed(engine.error());
    const QString alias = line.value(u"--alias"_s);
    for (const CertificateInfo &each : (*engine)->configuration().certificates()) {
        if (each.alias == alias) {
            printOut(each.pem.trimmed());
            return ExitCode::Done;
        }
    }
    return failed({ErrorCode::NotFound,
                   u"the workspace has no certificate with the alias \"%1\""_s.arg(alias)});
}

ExitCode removeCertificate(const CommandLine &line)
{
    return requestCertificateChange(line, {});
}

} // namespace millrace::commands
