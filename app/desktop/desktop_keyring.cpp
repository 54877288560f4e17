// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/desktop/desktop_keyring.h"

#include "engine/base/literals.h"

#include <QCoreApplication>
#include <QEventLoop>
#include <QFileInfo>
#include <QTimer>

#include <qt6keychain/keychain.h>

#include <chrono>

namespace millrace {

namespace {

constexpr std::chrono::minutes keyringTimeout{2};
constexpr QLatin1String keyringService{"Millrace"};

// Without this check, D-Bus would launch a session of its own, whose keyring may not persist.
bool hasSessionBus()
{
    return !qEnvironmentVariableIsEmpty("DBUS_SESSION_BUS_ADDRESS")
        || QFileInfo::exists(qEnvironmentVariable("XDG_RUNTIME_DIR") + u"/bus"_s);
}

// Returns the text that `job` has read, if any. The job deletes itself when it finishes, which can
// be after the timeout.
Result<QString> runKeyringJob(QKeychain::Job *job, const QString &keyId)
{
    Result<QString> outcome = Error{ErrorCode::Io, u"the keyring does not respond"_s};
    QEventLoop loop;
    QObject::connect(job, &QKeychain::Job::finished, &loop, [&] {
        const auto *reader = qobject_cast<QKeychain::ReadPasswordJob *>(job);
        if (job->error() == QKeychain::NoError)
            outcome = reader ? reader->textData() : QString();
        else
            outcome = Error{ErrorCode::Io, u"keyring: "_s + job->errorString()};
        loop.quit();
    });
    QTimer::singleShot(keyringTimeout, &loop, &QEventLoop::quit);
    job->setKey(u"workspace-"_s + keyId);
    job->start();
    loop.exec(QEventLoop::ExcludeUserInputEvents);
    return outcome;
}

} // namespace

bool DesktopKeyring::acceptsNewKeys() const
{
    // Only QGuiApplication has this property, and commands run without one.
    const QString platform = QCoreApplication::instance()->property("platformName").toString();
    return (platform == u"xcb" || platform.startsWith(u"wayland")) && hasSessionBus();
}

Result<void> DesktopKeyring::store(const SecretKey &key)
{
    auto *job = new QKeychain::WritePasswordJob(keyringService);
    job->setTextData(QString::fromLatin1(key.toText().trimmed()));
    const Result<QString> written = runKeyringJob(job, key.id());
    return written ? Result<void>() : written.error();
}

Result<SecretKey> DesktopKeyring::find(const QString &id)
{
    if (!hasSessionBus())
        return Error{ErrorCode::Io, u"it is in a keyring, which needs a desktop session"_s};
    ASSIGN_OR_RETURN(const QString text,
                     runKeyringJob(new QKeychain::ReadPasswordJob(keyringService), id));
    return SecretKey::fromText(text.toLatin1());
}

} // namespace millrace
