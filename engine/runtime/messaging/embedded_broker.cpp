// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/runtime/messaging/embedded_broker.h"

#include "engine/base/literals.h"
#include "engine/base/log.h"
#include "engine/broker/administration.h"
#include "engine/db/writer_pool.h"
#include "engine/model/settings/broker_settings.h"
#include "engine/store/backup/restore_hold.h"
#include "engine/store/sql_message_store.h"
#include "engine/workspace/certificate_store.h"

#include <QUuid>

#include <openssl/crypto.h>
#include <openssl/evp.h>

#include <future>

namespace millrace {

namespace {

const QString brokerCategory = u"broker"_s;
const QString brokerUserCategory = u"broker.user"_s;
const QString brokerStateCategory = u"broker.state"_s;
const QString brokerOnlineName = u"online"_s;
const QString brokerPortName = u"port"_s; // Set if it overrides the setting.
// Set if the user knows whether the settings open a port.
const QString brokerAccessKnownName = u"accessKnown"_s;

StoredSetting brokerAccessIsKnown()
{
    return {brokerStateCategory, brokerAccessKnownName, u"true"_s};
}

// Returns the salt and a PBKDF2 hash (RFC 8018), or an empty string on failure. The settings are
// encrypted too, so the iterations need not be so many that they slow down reconnecting clients.
QString brokerPasswordHash(const QString &password, const QString &salt)
{
    constexpr int iterations = 100'000;
    const QByteArray text = password.toUtf8();
    const QByteArray saltBytes = salt.toLatin1();
    QByteArray hash(32, '\0');
    const int done = PKCS5_PBKDF2_HMAC(text.constData(), int(text.size()),
                                       reinterpret_cast<const uchar *>(saltBytes.constData()),
                                       int(saltBytes.size()), iterations, EVP_sha256(),
                                       int(hash.size()), reinterpret_cast<uchar *>(hash.data()));
    return done == 1 ? salt + u':' + QString::fromLatin1(hash.toHex()) : QString();
}

bool isBrokerPassword(ConfigurationStore &settings, const QString &user, const QString &password)
{
    const auto found = settings.setting(brokerUserCategory, user);
    const QString stored = found ? found->value_or(QString()) : QString();
    // An unknown user takes as long as a known one.
    const QByteArray given = brokerPasswordHash(password, stored.section(u':', 0, 0)).toLatin1();
    return !stored.isEmpty() && given.size() == stored.size()
        && CRYPTO_memcmp(given.constData(), stored.toLatin1().constData(), size_t(given.size()))
        == 0;
}

} // namespace

Result<void> EmbeddedBroker::restore()
{
    {
        const std::lock_guard lock(m_mutex);
        m_recordsState = true;
    }

    ASSIGN_OR_RETURN(const auto recorded, m_store.configuration().settings(brokerStateCategory));
    if (!recorded.contains(brokerOnlineName))
        return {};
    RETURN_IF_ERROR(m_hold.check());

    const std::lock_guard lock(m_mutex);
    m_expectsPort = !recorded.contains(brokerAccessKnownName);
    if (const auto port = recorded.find(brokerPortName); port != recorded.end())
        m_port = port->second.toInt();
    return startListening();
}

StoredSettings EmbeddedBroker::resetChanges()
{
    return {{brokerStateCategory, brokerOnlineName, std::nullopt},
            {brokerStateCategory, brokerPortName, std::nullopt}};
}

void EmbeddedBroker::setState(broker::State state)
{
    m_state = state;
    if (!m_recordsState)
        return;

    StoredSettings changes = resetChanges();
    if (state == broker::State::Online) {
        const auto port = m_port ? std::optional(QString::number(*m_port)) : std::nullopt;
        changes = {{brokerStateCategory, brokerOnlineName, u"true"_s},
                   {brokerStateCategory, brokerPortName, port},
                   brokerAccessIsKnown()};
        if (m_expectsPort)
            changes.back().value.reset();
    }
    // A full disk must not keep consumers from emptying the queues.
    if (const Result<void> saved = m_store.configuration().saveSettings(changes); !saved)
        Log::error("broker", u"The broker's state was not saved, so a restart will undo it"_s,
                   {Log::reason(saved.error())});
}

Result<void> EmbeddedBroker::load()
{
    if (m_server)
        return {};
    RETURN_IF_ERROR(m_store.writers().checkWritable());
    ASSIGN_OR_RETURN(const broker::Settings saved, settings());
    ASSIGN_OR_RETURN(auto started,
                     broker::Server::start({.database = m_store.database(),
                                            .writers = m_store.writers(),
                                            .codec = m_store.codec(),
                                            .limits = saved.limits,
                                            .onFailure = m_onFailure,
                                            .onNoSubscriber = m_onNoSubscriber}));
    m_server = std::move(started);
    postRequiredTopics();
    return {};
}

void EmbeddedBroker::createRequiredTopics()
{
    const std::lock_guard lock(m_mutex);
    if (m_server)
        postRequiredTopics();
}

// Otherwise a client that subscribes to a bare name before the first message would create a queue.
void EmbeddedBroker::postRequiredTopics()
{
    m_server->post([topics = m_requiredTopics()](broker::Broker &target) {
        broker::Administration &administration = target.administration();
        const broker::Status status = administration.status();
        for (const QString &topic : topics) {
            const broker::DestinationName name{broker::DestinationKind::Topic, topic};
            if (std::ranges::count(status.destinations, name, &broker::DestinationStatus::name)
                == 0)
                administration.saveDestination(name, {}, [](const Result<void> &) {});
        }
    });
}

Result<broker::Server *> EmbeddedBroker::server()
{
    const std::lock_guard lock(m_mutex);
    RETURN_IF_ERROR(load());
    return m_server.get();
}

bool EmbeddedBroker::isLoaded() const
{
    const std::lock_guard lock(m_mutex);
    return m_server != nullptr;
}

Result<broker::ListenOptions> EmbeddedBroker::listenOptions(const broker::Settings &settings) const
{
    // The server checks the address that it has bound. This check tells the user on saving.
    const bool isLoopback = settings.host.startsWith(u"127.") || settings.host == u"::1"
        || settings.host == u"localhost";
    if (!isLoopback && (settings.certificate.isEmpty() || settings.users.isEmpty()))
        return Error{ErrorCode::Invalid,
                     u"host: any address other than loopback requires a certificate and a user"_s};
    broker::ListenOptions options{settings.host, quint16(m_port.value_or(settings.port))};
    if (!settings.certificate.isEmpty()) {
        const Result<CertificateBundle> identity = m_certificates.find(settings.certificate);
        const Result<SharedTls> tls = identity
            ? TlsContext::create({.identity = *identity}, TlsRole::Server)
            : identity.error();
        if (!tls)
            return Error{ErrorCode::Invalid, u"certificate: "_s + tls.error().message};
        options.tls = *tls;
    }
    if (!settings.users.isEmpty())
        options.authenticate = std::bind_front(isBrokerPassword, std::ref(m_store.configuration()));
    return options;
}

void EmbeddedBroker::serveWithoutPort()
{
    m_server->goOnline();
    m_url.clear();
    m_problem.clear();
    if (!m_expectsPort)
        return;
    m_problem = u"The broker opens no port, because it has no user. If other programs use it, add "
                "a user or allow anonymous clients. Otherwise keep the port closed in its "
                "settings, or with \"millrace broker settings allowsAnonymous=false\"."_s;
    Log::warning("broker", m_problem);
}

// A failure leaves no port open, since the old one may lack the protection that was asked for.
Result<void> EmbeddedBroker::listen(const broker::Settings &settings)
{
    if (!settings.opensPort()) {
        serveWithoutPort();
        return {};
    }

    const Result<broker::ListenOptions> options = listenOptions(settings);
    const Result<SocketAddress> address = options ? m_server->listen(*options) : options.error();
    m_url.clear();
    m_problem = address ? QString() : address.error().message;
    if (!address) {
        m_server->goOffline();
        if (m_state == broker::State::Online)
            m_server->goOnline();
        return address.error();
    }
    const QString host = address->host.contains(u':') ? u'[' + address->host + u']' : address->host;
    m_url = u"%1://%2:%3"_s.arg(options->tls ? u"amqps"_s : u"amqp"_s, host).arg(address->port);
    return {};
}

Result<Socket> EmbeddedBroker::connectLocally()
{
    RETURN_IF_ERROR(m_hold.check());
    const std::lock_guard lock(m_mutex);
    if (m_state == broker::State::Stopped) {
        const Result<void> loaded = load();
        const Result<broker::Settings> saved = loaded ? settings() : loaded.error();
        if (!saved)
            return Error{ErrorCode::Io,
                         u"The embedded broker cannot start: "_s + saved.error().message};
        setState(broker::State::Online);
        if (const Result<void> listening = listen(*saved); !listening)
            Log::warning("broker", u"Only this workspace's channels can reach the broker"_s,
                         {{"reason", listening.error().message}});
    }
    return m_server->connectLocally();
}

void EmbeddedBroker::describe(broker::Status &status) const
{
    const std::lock_guard lock(m_mutex);
    status.state = m_state;
    status.url = m_url;
    if (status.problem.isEmpty())
        status.problem = m_problem;
}

Result<void> EmbeddedBroker::goOnline(std::optional<int> port)
{
    RETURN_IF_ERROR(m_hold.check());
    const std::lock_guard lock(m_mutex);
    if (port && (*port < 0 || *port > 65535))
        return Error{ErrorCode::Invalid, u"port takes a number from 0 to 65535"_s};
    if (!m_url.isEmpty() && !port)
        return {};
    if (port) {
        m_port = port;
        m_expectsPort = true;
    }
    return startListening();
}

Result<void> EmbeddedBroker::startListening()
{
    RETURN_IF_ERROR(load());
    ASSIGN_OR_RETURN(const broker::Settings saved, settings());
    if (saved.opensPort())
        m_expectsPort = false;
    setState(broker::State::Online);
    return listen(saved);
}

Result<void> EmbeddedBroker::goOffline()
{
    RETURN_IF_ERROR(m_hold.check()); // The release would undo it.
    const std::lock_guard lock(m_mutex);
    RETURN_IF_ERROR(load());
    m_server->goOffline();
    setState(broker::State::Offline);
    m_url.clear();
    m_problem.clear();
    return {};
}

Result<broker::Settings> EmbeddedBroker::settings() const
{
    const auto values = m_store.configuration().settings(brokerCategory);
    const auto users = values ? m_store.configuration().settingNames(brokerUserCategory)
                              : values.error();
    if (!users)
        return users.error();
    broker::Settings defaults{.users = *users};
    defaults.users.sort();
    return broker::withValues(defaults, broker::SettingValues(*values));
}

Result<void> EmbeddedBroker::setSettings(const broker::Settings &changed)
{
    const std::lock_guard lock(m_mutex);
    const Result<broker::Settings> before = settings();
    const broker::SettingValues values = broker::toValues(changed);
    const Result<broker::Settings> after = before ? broker::withValues(*before, values) : before;
    if (!after)
        return after.error();
    RETURN_IF_ERROR(listenOptions(*after));
    StoredSettings stored{brokerAccessIsKnown()};
    for (auto value = values.begin(); value != values.end(); ++value)
        stored.push_back({brokerCategory, value.key(), *value});
    if (after->port != before->port)
        stored.push_back({brokerStateCategory, brokerPortName, std::nullopt});
    RETURN_IF_ERROR(m_store.configuration().saveSettings(stored));
    m_expectsPort = false;
    if (!after->opensPort())
        m_problem.clear();
    if (after->port != before->port)
        m_port.reset();
    if (m_server)
        m_server->post([limits = after->limits](broker::Broker &running) {
            running.administration().setLimits(limits);
        });
    const bool hasMoved = after->host != before->host || after->port != before->port
        || after->certificate != before->certificate;
    const bool changesPort = after->opensPort() != before->opensPort()
        || (after->opensPort() && hasMoved);
    if (m_state != broker::State::Online || !changesPort)
        return {};

    m_server->goOffline(); // Clients must not stay connected under the old rules.
    return listen(*after);
}

Result<void> EmbeddedBroker::setUser(const QString &name, const std::optional<QString> &password)
{
    const std::lock_guard lock(m_mutex);
    Result<broker::Settings> saved = settings();
    if (!saved)
        return saved.error();
    if (name.trimmed().isEmpty() || name.size() > 255 || (password && password->isEmpty()))
        return Error{ErrorCode::Invalid,
                     u"A user needs a name of up to 255 characters, and a password"_s};
    if (!password && !saved->users.contains(name))
        return Error{ErrorCode::NotFound, u"There is no user \"%1\""_s.arg(name)};

    std::optional<QString> hash;
    if (password)
        hash = brokerPasswordHash(*password, QUuid::createUuid().toString(QUuid::Id128));
    if (hash && hash->isEmpty())
        return Error{ErrorCode::Io, u"The password could not be hashed"_s};
    RETURN_IF_ERROR(m_store.configuration().saveSettings(
        {{brokerUserCategory, name, hash}, brokerAccessIsKnown()}));
    m_expectsPort = false;
    if (!password && saved->users.size() == 1) {
        Log::warning("broker",
                     saved->allowsAnonymous
                         ? u"The last user was removed: on loopback, no login is needed now"_s
                         : u"The last user was removed, so the broker opens no port"_s);
    }
    const bool onlyAdds = password && !saved->users.isEmpty() && !saved->users.contains(name);
    if (m_state != broker::State::Online || onlyAdds)
        return {};

    m_server->goOffline(); // Clients must not stay connected under the old rules.
    saved = settings();
    if (saved)
        return listen(*saved);

    m_server->goOnline();
    m_url.clear();
    return saved.error();
}

} // namespace millrace
