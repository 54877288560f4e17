// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/connectors/kafka/kafka_client.h"

#include "engine/base/literals.h"
#include "engine/base/side_thread.h"
#include "engine/connectors/tls_properties.h"

#include <QFile>
#include <QRegularExpression>
#include <QTemporaryFile>

#include <openssl/x509.h>

#include <span>

#include <netdb.h>
#include <sys/socket.h>

namespace millrace::kafka {

namespace {

// Earlier versions repeat a part of the nonce, which Kafka refuses since 3.8.1.
constexpr int firstVersionWithCorrectScram = 0x020601ff;

// librdkafka reads the issuers of the local certificate only from a file. That has no key.
Result<Properties> tlsProperties(const TlsConfig &config, QTemporaryFile &chain)
{
    RETURN_IF_ERROR(checkTlsSupport(config));
    Properties properties{
        {"ssl.endpoint.identification.algorithm", config.verifiesHostName ? "https" : "none"}};

    // Without this property, librdkafka trusts the system's authorities; with it, no others.
    if (!config.trustedCertificates.isEmpty())
        properties["ssl.ca.pem"] = trustedCertificatesOf(config);

    const QByteArray &certificates = config.identity.certificates;
    if (!certificates.isEmpty()) {
        if (!chain.open() || chain.write(certificates) != certificates.size() || !chain.flush())
            return Error{ErrorCode::Io, u"cannot write a temporary file: "_s + chain.errorString()};
        properties["ssl.certificate.location"] = QFile::encodeName(chain.fileName());
        properties["ssl.key.pem"] = config.identity.privateKey;
    }
    return properties;
}

Properties connectionProperties(const ClientSettings &settings)
{
    QStringList servers;
    for (const HostAndPort &server : settings.servers)
        servers << server.text();
    const bool logsIn = !settings.saslMechanism.isEmpty();
    Properties properties{
        {"bootstrap.servers", servers.join(u',').toUtf8()},
        {"client.id", "millrace"},
        {"security.protocol",
         QByteArray(logsIn ? "sasl_" : "") + (settings.tls ? "ssl" : "plaintext")},
        // A mistyped name would create a topic that nobody reads, by default with one replica.
        {"allow.auto.create.topics", "false"},
        {"socket.nagle.disable", "true"},
        {"socket.keepalive.enable", "true"},
        {"socket.timeout.ms", "10000"},
        {"reconnect.backoff.max.ms", "1000"},
        {"log.connection.close", "false"}};
    if (logsIn) {
        properties["sasl.mechanism"] = settings.saslMechanism;
        properties["sasl.username"] = settings.username;
        properties["sasl.password"] = settings.password;
    }
    return properties;
}

} // namespace

Owned<PartitionList> listOf(const Positions &positions)
{
    Owned<PartitionList> list(rd_kafka_topic_partition_list_new(1),
                              rd_kafka_topic_partition_list_destroy);
    for (const Position &each : positions) {
        rd_kafka_topic_partition_list_add(list.get(), qPrintable(each.topic), each.partition)
            ->offset = each.offset;
    }
    return list;
}

Positions positionsOf(const PartitionList &list)
{
    Positions positions;
    for (const rd_kafka_topic_partition_t &each : std::span(list.elems, size_t(list.cnt)))
        positions.push_back({QString::fromUtf8(each.topic), each.partition, each.offset});
    return positions;
}

struct Client::Callbacks
{
    // All names pass here, also those that the brokers advertise.
    static int resolve(const char *node, const char *service, const addrinfo *hints,
                       addrinfo **found, void *opaque)
    {
        if (!node && !service && !hints) {
            freeaddrinfo(*found);
            return 0;
        }

        Client &self = *static_cast<Client *>(opaque);
        const Result<HostAndPort> address = self.m_settings.gate.connectAddress(
            {QString::fromUtf8(node), QByteArray(service).toUShort()});
        if (address)
            return lookUp(*address, *hints, found, *self.m_watch);
        const std::lock_guard lock(self.m_mutex);
        self.m_refusalOfGate = address.error().message;
        return EAI_FAIL;
    }

    // close() waits for this thread, which must therefore not wait for a name server.
    static int lookUp(const HostAndPort &address, const addrinfo &hints, addrinfo **found,
                      const CallWatch &watch)
    {
        using Answer = std::pair<int, Owned<addrinfo>>;
        const auto ask = [address, hints]() -> Result<Answer> {
            addrinfo *list = nullptr;
            const int status = getaddrinfo(address.host.toUtf8().constData(),
                                           QByteArray::number(address.port).constData(), &hints,
                                           &list);
            return Answer(status, Owned<addrinfo>(list, freeaddrinfo));
        };
        Result<Answer> answer =
            SideThread(u"Resolver Thread"_s).call(ask, [&watch] { return watch.isShutDown(); });
        if (!answer)
            return EAI_AGAIN;
        *found = answer->second.release();
        return answer->first;
    }

    static int connect(int socket, const sockaddr *address, int size, const char *, void *opaque)
    {
        const CallWatch::Scope watched(*static_cast<Client *>(opaque)->m_watch);
        const bool hasBegun = ::connect(socket, address, socklen_t(size)) == 0
            || errno == EINPROGRESS;
        return hasBegun ? 0 : errno;
    }

    static int verify(rd_kafka_t *, const char *, int32_t, int *error, int, const char *, size_t,
                      char *text, size_t size, void *opaque)
    {
        const TlsConfig &config = static_cast<Client *>(opaque)->m_settings.tls->config();
        const bool isOtherHost = *error == X509_V_ERR_HOSTNAME_MISMATCH
            || *error == X509_V_ERR_IP_ADDRESS_MISMATCH;
        const bool isOutOfDate = *error == X509_V_ERR_CERT_HAS_EXPIRED
            || *error == X509_V_ERR_CERT_NOT_YET_VALID;
        if ((!config.verifiesPeer && !isOtherHost) || (config.allowsExpired && isOutOfDate))
            *error = X509_V_OK;
        qstrncpy(text, X509_verify_cert_error_string(*error), size);
        return *error == X509_V_OK;
    }

    static void noteError(rd_kafka_t *, int code, const char *reason, void *opaque)
    {
        // Without these durations and counts, a lasting failure keeps its text.
        static const QRegularExpression details(uR"( \(after \d+ms in state .*\z)"_s);
        Client &self = *static_cast<Client *>(opaque);
        QString text = QString::fromUtf8(reason).remove(details);
        const bool isRefused = code == RD_KAFKA_RESP_ERR__AUTHENTICATION;
        if (isRefused && self.m_settings.saslMechanism.startsWith("SCRAM")
            && rd_kafka_version() < firstVersionWithCorrectScram) {
            text += u". This system has librdkafka %1, but SCRAM with Kafka 3.8.1 or later needs "
                    "2.6.1, even if the password is right. Use PLAIN over TLS, or a client "
                    "certificate"_s.arg(QLatin1String(rd_kafka_version_str()));
        }

        const std::lock_guard lock(self.m_mutex);
        const bool areAllDown = code == RD_KAFKA_RESP_ERR__ALL_BROKERS_DOWN;
        self.m_isCutOff |= areAllDown || isRefused;
        if (!areAllDown || self.m_connectionError.isEmpty()) // That does not say why.
            self.m_connectionError = text;
    }
};

Result<void> Client::open(rd_kafka_type_t type, const ClientSettings &settings,
                          Properties properties, void *owner, const Configure &configure)
{
    m_settings = settings;
    m_owner = owner;
    CallWatch *const supervising = CallWatch::current();
    m_watch = supervising ? supervising->shared_from_this() : std::make_shared<CallWatch>();
    QTemporaryFile chain;
    Properties all = settings.tuning; // Merging keeps the values that are already there.
    all.merge(properties);
    all.merge(connectionProperties(settings));
    if (settings.tls) {
        ASSIGN_OR_RETURN(Properties ofTls, tlsProperties(settings.tls->config(), chain));
        all.merge(ofTls);
    }

    Owned<rd_kafka_conf_t> conf(rd_kafka_conf_new(), rd_kafka_conf_destroy);
    for (const auto &[name, value] : all) {
        if (rd_kafka_conf_set(conf.get(), name.constData(), value.constData(), nullptr, 0)
            != RD_KAFKA_CONF_OK) { // Its own text would quote the value.
            return Error{ErrorCode::Invalid,
                         u"librdkafka does not accept the value of "_s + QString::fromUtf8(name)};
        }
    }
    rd_kafka_conf_set_opaque(conf.get(), this);
    rd_kafka_conf_set_resolve_cb(conf.get(), &Callbacks::resolve);
    rd_kafka_conf_set_connect_cb(conf.get(), &Callbacks::connect);
    rd_kafka_conf_set_error_cb(conf.get(), &Callbacks::noteError);
    rd_kafka_conf_set_log_cb(conf.get(),
                             [](const rd_kafka_t *, int, const char *, const char *) {});
    if (settings.tls)
        rd_kafka_conf_set_ssl_cert_verify_cb(conf.get(), &Callbacks::verify);
    if (configure)
        configure(conf.get());

    char reason[512] = {};
    m_handle = rd_kafka_new(type, conf.get(), reason, sizeof reason);
    if (!m_handle)
        return Error{ErrorCode::Invalid, QString::fromUtf8(reason)};
    (void)conf.release(); // The handle owns it now.
    return {};
}

void Client::close()
{
    if (!m_handle)
        return;
    m_watch->shutDown();
    rd_kafka_destroy(std::exchange(m_handle, nullptr));
}

Result<Owned<const rd_kafka_metadata_t>> Client::metadata(const QString &topic,
                                                          std::chrono::milliseconds timeout)
{
    const Owned<rd_kafka_topic_t> only(
        topic.isEmpty() ? nullptr : rd_kafka_topic_new(m_handle, qPrintable(topic), nullptr),
        rd_kafka_topic_destroy);
    const rd_kafka_metadata_t *answer = nullptr;
    if (const auto code = rd_kafka_metadata(m_handle, 0, only.get(), &answer, int(timeout.count())))
        return error(code);

    Owned<const rd_kafka_metadata_t> owned(answer, rd_kafka_metadata_destroy);
    if (only && answer->topic_cnt == 1 && answer->topics[0].err) {
        return Error{
            ErrorCode::NotFound,
            u"Topic %1: %2"_s.arg(topic, QLatin1String(rd_kafka_err2str(answer->topics[0].err)))};
    }
    return owned;
}

Result<Positions> Client::partitionsOf(const QString &topic, std::chrono::milliseconds timeout)
{
    ASSIGN_OR_RETURN(const auto found, metadata(topic, timeout));
    if (found->topic_cnt != 1)
        return error(RD_KAFKA_RESP_ERR__BAD_MSG);
    Positions partitions;
    for (qint32 number = 0; number < found->topics[0].partition_cnt; ++number)
        partitions.push_back({topic, number, RD_KAFKA_OFFSET_INVALID});
    return partitions;
}

// rd_kafka_query_watermark_offsets() takes one partition, and can overrun its timeout by far.
Result<Positions> Client::offsetsAt(Edge edge, Positions partitions,
                                    std::chrono::milliseconds timeout)
{
    if (partitions.empty())
        return partitions;
    for (Position &each : partitions)
        each.offset = qint64(edge);
    const auto list = listOf(partitions);
    if (const auto code = rd_kafka_offsets_for_times(m_handle, list.get(), int(timeout.count())))
        return error(code);
    for (const rd_kafka_topic_partition_t &each : std::span(list->elems, size_t(list->cnt))) {
        if (each.err || each.offset < 0)
            return error(each.err ? each.err : RD_KAFKA_RESP_ERR_LEADER_NOT_AVAILABLE);
    }
    return positionsOf(*list);
}

bool Client::hasConnectionError() const
{
    const std::lock_guard lock(m_mutex);
    return !m_connectionError.isEmpty();
}

bool Client::isCutOff() const
{
    const std::lock_guard lock(m_mutex);
    return m_isCutOff;
}

void Client::forgetConnectionError()
{
    const std::lock_guard lock(m_mutex);
    m_connectionError.clear();
    m_refusalOfGate.clear();
    m_isCutOff = false;
}

Error Client::error(rd_kafka_resp_err_t code) const
{
    const QString text = QString::fromUtf8(rd_kafka_err2str(code));
    const std::lock_guard lock(m_mutex);
    const QString &cause = m_refusalOfGate.isEmpty() ? m_connectionError : m_refusalOfGate;
    const bool isFromBroker = code > RD_KAFKA_RESP_ERR__END;
    return {ErrorCode::Io, isFromBroker || cause.isEmpty() ? text : u"%1 (%2)"_s.arg(text, cause)};
}

Result<void> checkTlsSupport(const TlsConfig &config)
{
    QStringList lacking;
    if (config.checksRevocation())
        lacking << u"check revocation"_s;
    if (config.subjectMatch != SubjectMatch::Any)
        lacking << u"check the subject"_s;
    if (config.minimumVersion != TlsVersion::V1_2 || config.maximumVersion != TlsVersion::V1_3)
        lacking << u"restrict the protocol versions"_s;
    if (!config.cipherSuites.isEmpty())
        lacking << u"restrict the cipher suites"_s;
    if (lacking.isEmpty())
        return {};
    return Error{ErrorCode::Unsupported,
                 u"TLS settings: the Kafka connectors cannot "_s + lacking.join(" or "_L1)};
}

} // namespace millrace::kafka
