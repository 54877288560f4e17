// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/workspace/certificate_store.h"

#include "engine/base/literals.h"
#include "engine/base/log.h"
#include "engine/base/stoppable_sleep.h"
#include "engine/base/thread_name.h"
#include "engine/model/secrets/damaged_certificate.h"
#include "engine/net/certificates.h"
#include "engine/net/key_store.h"
#include "engine/store/config/configuration_store.h"
#include "engine/store/config/separate_settings.h"
#include "engine/workspace/event_log.h"

#include <QJsonDocument>
#include <QJsonObject>
#include <QRegularExpression>

namespace millrace {

namespace {

const QString certificateCategory = u"certificates"_s;

QString bundleToSetting(const CertificateBundle &bundle)
{
    const QJsonObject object{{u"certificates"_s, QString::fromLatin1(bundle.certificates)},
                             {u"privateKey"_s, QString::fromLatin1(bundle.privateKey)},
                             {u"trusted"_s, QString::fromLatin1(bundle.trusted)}};
    return QString::fromUtf8(QJsonDocument(object).toJson(QJsonDocument::Compact));
}

CertificateBundle bundleFromSetting(const QString &setting)
{
    const QJsonObject object = QJsonDocument::fromJson(setting.toUtf8()).object();
    const auto pem = [&object](const QString &key) {
        return object.value(key).toString().toLatin1();
    };
    return {pem(u"certificates"_s), pem(u"privateKey"_s), pem(u"trusted"_s)};
}

QString expiryWarning(const CertificateInfo &certificate, const QDateTime &time)
{
    if (isDamaged(certificate))
        return u"Certificate damaged"_s;
    switch (certificate.validityAt(time)) {
    case CertificateInfo::Validity::ExpiresSoon: return u"Certificate expires soon"_s;
    case CertificateInfo::Validity::Expired: return u"Certificate expired"_s;
    case CertificateInfo::Validity::NotYetValid: return u"Certificate not yet valid"_s;
    case CertificateInfo::Validity::Valid: break;
    }
    return {};
}

} // namespace

Result<void> CertificateStore::load()
{
    ASSIGN_OR_RETURN(const auto stored, separateSettings(m_settings, certificateCategory));
    const std::lock_guard lock(m_mutex);
    for (const auto &[alias, setting] : stored) {
        const CertificateBundle bundle = setting ? bundleFromSetting(*setting)
                                                 : CertificateBundle();
        const Result<CertificateInfo> info = describeCertificates(alias, bundle);
        m_entries[alias] = info ? Entry{*info, bundle} : Entry{{.alias = alias}, {}};
    }
    return {};
}

void CertificateStore::startWatching()
{
    m_watcher = std::jthread([this](const std::stop_token &stop) {
        const ThreadName name(u"Certificate Expiry Thread"_s);
        do {
            for (const CertificateInfo &certificate : list())
                reportExpiry(certificate);
        } while (sleepUnlessStopped(std::chrono::hours(24), stop));
    });
}

void CertificateStore::reportExpiry(const CertificateInfo &certificate) const
{
    const QString warning = expiryWarning(certificate, QDateTime::currentDateTimeUtc());
    if (warning.isEmpty())
        return;
    const QString end = certificate.validUntil.toString(Qt::ISODate);
    Log::warning("engine", warning, {{"alias", certificate.alias}, {"validUntil", end}});
    ServerEvent event = auditEvent(warning, {},
                                   {{u"alias"_s, certificate.alias}, {u"validUntil"_s, end}});
    event.level = EventLevel::Warning;
    m_events.publish(std::move(event));
}

std::vector<CertificateInfo> CertificateStore::list() const
{
    const std::lock_guard lock(m_mutex);
    std::vector<CertificateInfo> certificates;
    for (const auto &[alias, entry] : m_entries)
        certificates.push_back(entry.info);
    return certificates;
}

Result<CertificateBundle> CertificateStore::find(const QString &alias) const
{
    ASSIGN_OR_RETURN(const CertificateBundle bundle, findEntry(alias));
    if (bundle.certificates.isEmpty())
        return Error{ErrorCode::Invalid,
                     u"\"%1\" is a private key without a certificate"_s.arg(alias)};
    return bundle;
}

Result<CertificateBundle> CertificateStore::findEntry(const QString &alias) const
{
    const std::lock_guard lock(m_mutex);
    const auto found = m_entries.find(alias);
    if (found == m_entries.end())
        return Error{ErrorCode::NotFound,
                     u"the workspace has no certificate with the alias \"%1\""_s.arg(alias)};
    if (isDamaged(found->second.info))
        return Error{ErrorCode::Corrupt,
                     u"the stored certificate \"%1\" is damaged; import it again"_s.arg(alias)};
    return found->second.bundle;
}

Result<void> CertificateStore::add(const CertificateImport &request)
{
    static const QRegularExpression oneLine(uR"(\A\P{C}{1,200}\z)"_s);
    const QString alias = request.alias.trimmed();
    if (!oneLine.match(alias).hasMatch())
        return Error{ErrorCode::Invalid, u"an alias must be one line of 1 to 200 characters"_s};

    for (const QByteArray &file : request.files) {
        if (request.files.size() > 1 && !file.contains("-----BEGIN "))
            return Error{ErrorCode::Invalid, u"only PEM files can be imported together"_s};
    }

    ASSIGN_OR_RETURN(const CertificateBundle bundle,
                     parseKeyStore(request.files.join('\n'), request.access));
    ASSIGN_OR_RETURN(const CertificateInfo info, describeCertificates(alias, bundle));
    if (const auto existing = findEntry(alias);
        existing || existing.error().code != ErrorCode::NotFound) {
        if (!request.replaces)
            return Error{ErrorCode::Invalid, u"the alias \"%1\" is already in use"_s.arg(alias)};
        if (existing && !existing->privateKey.isEmpty() && !info.hasPrivateKey)
            return Error{
                ErrorCode::Invalid,
                u"the file has no private key, so that of \"%1\" would be lost"_s.arg(alias)};
        if (existing && !existing->certificates.isEmpty() && isBareKey(info))
            return Error{
                ErrorCode::Invalid,
                u"the file has no certificate, so that of \"%1\" would be lost"_s.arg(alias)};
    }

    RETURN_IF_ERROR(m_settings.saveSetting(certificateCategory, alias, bundleToSetting(bundle)));
    reportExpiry(info);
    const std::lock_guard lock(m_mutex);
    m_entries[alias] = {info, bundle};
    ++m_version;
    return {};
}

Result<void> CertificateStore::createSelfSigned(const QString &alias, const QStringList &hosts)
{
    ASSIGN_OR_RETURN(const auto bundle,
                     createSelfSignedCertificate(hosts, QDateTime::currentDateTimeUtc()));
    return add({alias, {bundle.certificates, bundle.privateKey}});
}

Result<void> CertificateStore::remove(const QString &alias)
{
    if (const auto found = find(alias); !found && found.error().code == ErrorCode::NotFound)
        return found.error();
    RETURN_IF_ERROR(m_settings.removeSetting(certificateCategory, alias));
    const std::lock_guard lock(m_mutex);
    m_entries.erase(alias);
    ++m_version;
    return {};
}

} // namespace millrace
