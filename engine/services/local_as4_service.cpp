// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/services/local_as4_service.h"

#include "engine/base/durable_file.h"
#include "engine/runtime/messaging/workspace_as4.h"
#include "engine/services/request_runner.h"
#include "engine/workspace/reserved_files.h"

#include <QFileInfo>

namespace millrace {

namespace {

const QString as4ChangeKey = u"AS4"_s;

RequestRunner::Audit transferAudit(const QString &name, as4::TransferId id,
                                   QMap<QString, QString> attributes = {})
{
    attributes.insert(u"transfer"_s, QString::number(id));
    return {name, attributes};
}

template<typename T>
QString as4ItemNames(const std::vector<T> &items)
{
    QStringList names;
    for (const T &item : items)
        names.append(item.name);
    return names.join(u", "_s);
}

Result<void> writeMimeFile(const as4::Package &package, const QString &path,
                           const std::stop_token &stop)
{
    if (QFileInfo::exists(path))
        return Error{ErrorCode::Invalid, u"%1 already exists"_s.arg(path)};
    AtomicFile file(path, FileAccess::OwnerOnly);
    RETURN_IF_ERROR(file.open());
    Blob content("Content-Type: " + package.contentType + "\r\n\r\n");
    content += package.body;
    const Result<void> copied = content.copyTo([&](QByteArrayView bytes) -> Result<void> {
        if (stop.stop_requested())
            return Error{ErrorCode::Stopped, u"The export was canceled"_s};
        return file.write(bytes);
    });
    return copied ? file.commit() : copied;
}

// Compares only the policies or profiles, which `items` selects, that have these names.
template<typename T>
Result<void> checkAs4Originals(const Original<as4::Configuration> &seen,
                               const as4::Configuration &stored,
                               std::vector<T> as4::Configuration::*items,
                               const std::vector<T> &named)
{
    if (!seen.isRequired())
        return {};
    const as4::Configuration before = seen.item().value_or(as4::Configuration());
    for (const T &item : named) {
        const Original<T> original = findItemBy(before.*items, &T::name, item.name);
        RETURN_IF_ERROR(original.check(findItemBy(stored.*items, &T::name, item.name)));
    }
    return {};
}

} // namespace

QFuture<Result<as4::Configuration>> LocalAs4Service::configuration()
{
    return m_runner.run([this]() -> Result<as4::Configuration> { return shownConfiguration(); });
}

as4::Configuration LocalAs4Service::shownConfiguration() const
{
    as4::Configuration shown = *m_as4.configuration().current();
    for (as4::Profile &profile : shown.profiles) {
        profile.pullPassword.reset();
        profile.passwordVersion = m_passwords.of(profile.name);
    }
    return shown;
}

QFuture<Result<void>> LocalAs4Service::save(const std::vector<as4::Policy> &policies,
                                            const std::vector<as4::Profile> &profiles,
                                            const Original<as4::Configuration> &original)
{
    const auto work = [this, policies, profiles, original]() -> Result<void> {
        const auto before = m_as4.configuration().current();
        const as4::Configuration stored = shownConfiguration();
        RETURN_IF_ERROR(
            checkAs4Originals(original, stored, &as4::Configuration::policies, policies));
        RETURN_IF_ERROR(
            checkAs4Originals(original, stored, &as4::Configuration::profiles, profiles));
        for (const as4::Profile &old : before->profiles) {
            const auto next = std::ranges::find(profiles, old.name, &as4::Profile::name);
            if (next == profiles.end()
                || (next->direction == old.direction && next->binding == old.binding))
                continue;
            if (Result<void> idle = m_as4.msh().checkIdle(old.name); !idle)
                return Error{idle.error().code,
                             u"The direction cannot be changed yet. "_s + idle.error().message};
        }
        RETURN_IF_ERROR(m_as4.configuration().save(policies, profiles));
        for (const as4::Profile &profile : profiles) {
            const auto old = findItemBy(before->profiles, &as4::Profile::name, profile.name);
            if (old && profile.pullPassword
                && *profile.pullPassword != old->pullPassword.value_or(QString()))
                m_passwords.increment(profile.name);
            // The profile is saved in any case, and Retry now can report a failure.
            (void)m_as4.msh().resendFailedReceipts(profile.name);
        }
        return {};
    };

    return m_runner.change(
        as4ChangeKey,
        {u"Save AS4 configuration"_s,
         {{u"policies"_s, as4ItemNames(policies)}, {u"profiles"_s, as4ItemNames(profiles)}}},
        work);
}

QFuture<Result<void>> LocalAs4Service::saveSettings(const as4::Settings &settings,
                                                    const Original<as4::Settings> &original)
{
    const auto work = [this, settings, original]() -> Result<void> {
        RETURN_IF_ERROR(original.check(m_as4.configuration().current()->settings));
        return m_as4.configuration().saveSettings(settings);
    };
    return m_runner.change(as4ChangeKey, {u"Save AS4 settings"_s}, work);
}

QFuture<Result<void>> LocalAs4Service::removePolicy(const QString &name,
                                                    const Original<as4::Configuration> &original)
{
    return m_runner.change(as4ChangeKey, {u"Remove AS4 policy"_s, {{u"name"_s, name}}},
                           [this, name, original]() -> Result<void> {
                               std::vector<as4::Policy> named(1);
                               named.front().name = name;
                               RETURN_IF_ERROR(checkAs4Originals(original, shownConfiguration(),
                                                                 &as4::Configuration::policies,
                                                                 named));
                               return m_as4.configuration().removePolicy(name);
                           });
}

QFuture<Result<void>> LocalAs4Service::removeProfile(const QString &name,
                                                     const Original<as4::Configuration> &original)
{
    return m_runner.change(as4ChangeKey, {u"Remove AS4 profile"_s, {{u"name"_s, name}}},
                           [this, name, original]() -> Result<void> {
                               std::vector<as4::Profile> named(1);
                               named.front().name = name;
                               RETURN_IF_ERROR(checkAs4Originals(original, shownConfiguration(),
                                                                 &as4::Configuration::profiles,
                                                                 named));
                               const Result<void> idle = m_as4.msh().checkIdle(name);
                               return idle ? m_as4.configuration().removeProfile(name) : idle;
                           });
}

QFuture<Result<std::vector<as4::Transfer>>> LocalAs4Service::transfers(
    const as4::TransferQuery &query)
{
    return m_runner.run([this, query] { return m_as4.msh().transfers(query); });
}

QFuture<Result<as4::TransferDetail>> LocalAs4Service::transfer(as4::TransferId id)
{
    return m_runner.run([this, id] { return m_as4.msh().transfer(id); });
}

QFuture<Result<QByteArray>> LocalAs4Service::envelope(as4::TransferId id, qint64 eventId)
{
    return m_runner.runAudited(
        transferAudit(u"View AS4 envelope"_s, id, {{u"event"_s, QString::number(eventId)}}),
        [this, id, eventId] { return m_as4.msh().envelope(id, eventId); });
}

QFuture<Result<void>> LocalAs4Service::exportSourceMessage(as4::TransferId id, const QString &path)
{
    const auto work = [this, id, path](const std::stop_token &stop) -> Result<void> {
        RETURN_IF_ERROR(m_reservedFiles.checkTarget(path, ExistingFile::Keep));
        const Result<as4::Package> package = m_as4.msh().sourceMessage(id);
        return package ? writeMimeFile(*package, path, stop) : package.error();
    };
    return m_runner.runCancelable(
        transferAudit(u"Export AS4 source message"_s, id, {{u"file"_s, path}}), work);
}

QFuture<Result<as4::TransferId>> LocalAs4Service::sendTest(const QString &profile)
{
    return m_runner.change(as4ChangeKey, {u"Send AS4 test message"_s, {{u"profile"_s, profile}}},
                           [this, profile] { return m_as4.msh().submitTest(profile); });
}

QFuture<Result<void>> LocalAs4Service::resubmit(as4::TransferId id, as4::Resubmission how)
{
    const QString messageId = how == as4::Resubmission::NewMessageId ? u"new"_s : u"same"_s;
    return m_runner.change(
        as4ChangeKey, transferAudit(u"Resubmit AS4 transfer"_s, id, {{u"messageId"_s, messageId}}),
        [this, id, how] { return m_as4.msh().resubmit(id, how); });
}

QFuture<Result<qint64>> LocalAs4Service::resubmitFailed(const QString &profile)
{
    return m_runner.change(as4ChangeKey,
                           {u"Resubmit failed AS4 transfers"_s, {{u"profile"_s, profile}}},
                           [this, profile] { return m_as4.msh().resubmitFailed(profile); });
}

QFuture<Result<void>> LocalAs4Service::cancel(as4::TransferId id)
{
    return m_runner.change(as4ChangeKey, transferAudit(u"Cancel AS4 transfer"_s, id),
                           [this, id] { return m_as4.msh().cancel(id); });
}

QFuture<Result<void>> LocalAs4Service::remove(as4::TransferId id)
{
    return m_runner.change(as4ChangeKey, transferAudit(u"Remove AS4 transfer"_s, id),
                           [this, id] { return m_as4.msh().remove(id); });
}

QFuture<Result<qint64>> LocalAs4Service::retryNow()
{
    return m_runner.runAudited({u"Retry AS4 transfers"_s},
                               [this] { return m_as4.msh().retryNow(); });
}

} // namespace millrace
