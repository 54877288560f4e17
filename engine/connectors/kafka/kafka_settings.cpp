// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/connectors/kafka/kafka_settings.h"

#include "engine/base/literals.h"
#include "engine/connectors/name_values.h"
#include "engine/model/secrets/credentials.h"

#include <QRegularExpression>

#include <librdkafka/rdkafka.h>

namespace millrace::kafka {

namespace {

// Other properties load libraries, run commands, or would break what the connectors promise.
const QByteArrayList &tuningNames()
{
    static const QByteArrayList names{"broker.address.family", "client.id",
                                      "compression.type",      "connections.max.idle.ms",
                                      "fetch.max.bytes",       "fetch.wait.max.ms",
                                      "heartbeat.interval.ms", "max.partition.fetch.bytes",
                                      "metadata.max.age.ms",   "queued.max.messages.kbytes",
                                      "session.timeout.ms",    "socket.timeout.ms"};
    return names;
}

bool acceptsValue(const QByteArray &name, const QByteArray &value)
{
    rd_kafka_conf_t *trial = rd_kafka_conf_new();
    const auto result = rd_kafka_conf_set(trial, name.constData(), value.constData(), nullptr, 0);
    rd_kafka_conf_destroy(trial);
    return result == RD_KAFKA_CONF_OK;
}

Result<Properties> readTuning(const PropertyTree &properties)
{
    const auto invalid = [](const QString &problem) {
        return Error{ErrorCode::Invalid, u"tuning "_s + problem};
    };

    Properties tuning;
    for (const auto &[writtenName, writtenValue] : nameValues(properties.find("tuning"))) {
        const QByteArray name = writtenName.trimmed();
        const QByteArray value = writtenValue.trimmed();
        if (isCredentialName(name))
            return invalid(u"must not contain credentials. Enter them under Authentication."_s);
        if (!tuningNames().contains(name)) {
            return invalid(
                u"has the property \"%1\", which is not supported. Choose from %2."_s.arg(
                    QString::fromUtf8(name), QString::fromLatin1(tuningNames().join(", "))));
        }
        if (value.isEmpty() || !acceptsValue(name, value))
            return invalid(u"has an invalid value for \"%1\"."_s.arg(QString::fromUtf8(name)));
        tuning[name] = value;
    }
    return tuning;
}

} // namespace

Result<ClientSettings> ClientSettings::from(const PropertyTree &properties)
{
    ClientSettings settings;
    for (const QString &text : commaSeparated(properties, "servers")) {
        const std::optional<HostAndPort> server = HostAndPort::parse(text);
        if (!server) {
            return Error{ErrorCode::Invalid,
                         u"servers must list hosts with their ports, as in a:9092, b:9092."_s};
        }
        settings.servers.push_back(*server);
    }
    if (settings.servers.empty())
        return Error{ErrorCode::Invalid, u"servers is empty."_s};

    if (const QByteArray mechanism = properties.value("saslMechanism", "NONE").trimmed();
        mechanism != "NONE") {
        // librdkafka's default mechanism, Kerberos, runs a command.
        if (!QByteArrayList{"PLAIN", "SCRAM-SHA-256", "SCRAM-SHA-512"}.contains(mechanism))
            return Error{ErrorCode::Invalid, u"saslMechanism is not supported."_s};
        settings.saslMechanism = mechanism;
        settings.username = properties.value("username");
        settings.password = properties.value("password");
    }

    ASSIGN_OR_RETURN(settings.tuning, readTuning(properties));
    return settings;
}

QStringList commaSeparated(const PropertyTree &properties, QByteArrayView key)
{
    QStringList items;
    for (const QString &item : properties.string(key).split(u',')) {
        if (!item.trimmed().isEmpty())
            items << item.trimmed();
    }
    items.removeDuplicates();
    return items;
}

Result<void> checkTopicName(const QString &key, const QString &name)
{
    static const QRegularExpression allowed(uR"(\A(?!\.\.?\z)[A-Za-z0-9._-]{1,249}\z)"_s);
    if (name.isEmpty())
        return Error{ErrorCode::Invalid, key + u" is empty."_s};
    if (name.contains(allowed))
        return {};
    return Error{ErrorCode::Invalid,
                 key
                     + u" needs a name of up to 249 letters, digits, periods, hyphens and "
                       "underscores."_s};
}

} // namespace millrace::kafka
