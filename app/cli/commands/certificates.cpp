// SPDX-License-Identifier: GPL-3.0-or-later
// Commands for the certificate store.
#include "app/cli/commands/commands.h"
#include "app/cli/output/console.h"
#include "app/cli/output/listing.h"
#include "engine/base/literals.h"
#include "engine/model/secrets/damaged_certificate.h"

#include <QJsonArray>

namespace millrace::commands {

namespace {

QString certificateStatusName(const CertificateInfo &certificate)
{
    if (isDamaged(certificate))
        return u"DAMAGED"_s;
    switch (certificate.validityAt(QDateTime::currentDateTimeUtc())) {
    case CertificateInfo::Validity::ExpiresSoon: return u"EXPIRES_SOON"_s;
    case CertificateInfo::Validity::Expired: return u"EXPIRED"_s;
    case CertificateInfo::Validity::NotYetValid: return u"NOT_YET_VALID"_s;
    case CertificateInfo::Validity::Valid: break;
    }
    return u"VALID"_s;
}

Result<ExitCode> certificates(const CommandLine &line, EngineAccess &engine)
{
    ASSIGN_OR_RETURN(const EngineServices services, engine.open(Need::Read));
    Listing listing(line);
    for (const CertificateInfo &each : services.configuration.certificates()) {
        listing.print({{u"alias"_s, each.alias},
                       {u"subject"_s, each.subject},
                       {u"issuer"_s, each.issuer},
                       {u"hosts"_s, QJsonArray::fromStringList(each.hosts)},
                       {u"fingerprint"_s, QString::fromLatin1(each.fingerprint)},
                       {u"validFrom"_s, each.validFrom.toString(Qt::ISODate)},
                       {u"validUntil"_s, each.validUntil.toString(Qt::ISODate)},
                       {u"status"_s, certificateStatusName(each)},
                       {u"hasPrivateKey"_s, each.hasPrivateKey}});
    }
    return ExitCode::Done;
}

Result<ExitCode> importCertificate(const CommandLine &line, EngineAccess &engine)
{
    QByteArrayList files;
    for (const QString &name : line.files) {
        const Result<QByteArray> content = readInput(name);
        if (!content)
            return failed(content.error());
        files.append(*content);
    }

    QStringList passwords;
    if (line.has(u"--password-file"_s)) {
        const Result<QByteArray> content = readInput(line.value(u"--password-file"_s));
        if (!content)
            return failed(content.error());
        passwords = QString::fromUtf8(*content).remove(u'\r').split(u'\n');
    }

    ASSIGN_OR_RETURN(const EngineServices services,
                     engine.open(Need::Create, rpc::Subscription::Status));
    return exitCodeOf(awaitResult(services.configuration.importCertificate(
        {.alias = line.value(u"--alias"_s),
         .files = files,
         .access = {passwords.value(0), passwords.value(1), line.value(u"--key-name"_s)},
         .replaces = line.has(u"--replace"_s)})));
}

Result<ExitCode> createCertificate(const CommandLine &line, EngineAccess &engine)
{
    const QStringList hosts = line.has(u"--host"_s)
        ? line.values(u"--host"_s)
        : QStringList{u"localhost"_s, u"127.0.0.1"_s, u"::1"_s};
    ASSIGN_OR_RETURN(const EngineServices services,
                     engine.open(Need::Create, rpc::Subscription::Status));
    return exitCodeOf(
        awaitResult(services.configuration.createCertificate(line.value(u"--alias"_s), hosts)));
}

Result<ExitCode> exportCertificate(const CommandLine &line, EngineAccess &engine)
{
    ASSIGN_OR_RETURN(const EngineServices services, engine.open(Need::Read));
    const QString alias = line.value(u"--alias"_s);
    for (const CertificateInfo &each : services.configuration.certificates()) {
        if (each.alias == alias) {
            if (isDamaged(each))
                return failed(
                    {ErrorCode::Corrupt, u"the stored certificate \"%1\" is damaged"_s.arg(alias)});
            printOut(each.pem.trimmed());
            return ExitCode::Done;
        }
    }
    return failed({ErrorCode::NotFound,
                   u"the workspace has no certificate with the alias \"%1\""_s.arg(alias)});
}

Result<ExitCode> removeCertificate(const CommandLine &line, EngineAccess &engine)
{
    ASSIGN_OR_RETURN(const EngineServices services,
                     engine.open(Need::Write, rpc::Subscription::Status));
    return exitCodeOf(
        awaitResult(services.configuration.removeCertificate(line.value(u"--alias"_s))));
}

} // namespace

void addCertificateCommands(CommandList &list)
{
    list.add(Topic::Certificate, "certificates", certificates, "Print the certificate store")
        .example("certificates");
    list.add(Topic::Certificate, "import-certificate", importCertificate,
             "Import PEM files, or a DER, PKCS #12 or JKS file", fileList)
        .alias()
        .option("--password-file", "FILE", "The password, then any key password on a second line")
        .option("--key-name", "NAME", "The private key to import, if there are several")
        .flag("--replace", "Replace the certificate that has this alias")
        .success("Imported the certificate")
        .example("import-certificate --alias lab certificate.pem key.pem");
    list.add(Topic::Certificate, "create-certificate", createCertificate,
             "Create a self-signed certificate for development")
        .alias()
        .option("--host", "NAME", "A host name or address instead of localhost (repeatable)")
        .success("Created the certificate")
        .example("create-certificate --alias development --host localhost");
    list.add(Topic::Certificate, "export-certificate", exportCertificate,
             "Print a certificate as PEM, without its key")
        .alias()
        .example("export-certificate --alias lab > lab.pem");
    list.add(Topic::Certificate, "remove-certificate", removeCertificate,
             "Remove a certificate and its key")
        .alias()
        .success("Removed the certificate")
        .example("remove-certificate --alias lab");
}

} // namespace millrace::commands
