// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/connectors/shared_properties.h"

#include "engine/base/literals.h"
#include "engine/channel/spi/connector_context.h"
#include "engine/model/config/channel_config.h"

#include <QUrl>

#include <limits>

#include <QRegularExpression>

namespace millrace {

namespace {

constexpr qint64 maxSetting = std::numeric_limits<qint32>::max();

QString rangeSentence(qint64 minimum, qint64 maximum)
{
    if (maximum == maxSetting)
        return u"must be a whole number, %1 or more"_s.arg(minimum);
    return u"must be a whole number from %1 to %2"_s.arg(minimum).arg(maximum);
}

std::optional<qint64> numberIn(const QByteArray &text, qint64 minimum, qint64 maximum)
{
    bool isNumber = false;
    const qint64 number = text.trimmed().toLongLong(&isNumber);
    if (!isNumber || number < minimum || number > maximum)
        return std::nullopt;
    return number;
}

} // namespace

std::function<std::optional<QString>(const QByteArray &)> numberBetween(qint64 minimum,
                                                                        qint64 maximum)
{
    return [minimum, maximum](const QByteArray &text) -> std::optional<QString> {
        if (numberIn(text, minimum, maximum))
            return std::nullopt;
        return u"This %1."_s.arg(rangeSentence(minimum, maximum));
    };
}

std::optional<QString> portOrTemplate(const QByteArray &text)
{
    if (text.contains('$') || numberIn(text, 1, 65535))
        return std::nullopt;
    return u"This must be a port from 1 to 65535, or a ${variable}."_s;
}

std::optional<QString> notEmpty(const QByteArray &text)
{
    if (!text.trimmed().isEmpty())
        return std::nullopt;
    return u"This setting is required, but it is empty."_s;
}

bool always(const PropertyTree &)
{
    return true;
}

bool isLoopbackHost(const QString &host)
{
    static const QRegularExpression loopback(
        uR"(\A(?:localhost|127(?:\.\d{1,3}){3}|::1|\[::1\])\z)"_s);
    return host.toLower().contains(loopback);
}

bool isPlainHttpOverNetwork(const PropertyTree &properties, const QByteArray &key)
{
    const QString url = properties.trimmed(key);
    if (!url.startsWith("http:"_L1, Qt::CaseInsensitive))
        return false;

    // Unlike QUrl, this accepts a variable as the port.
    static const QRegularExpression authority(
        uR"(\A\w+://(\[::1\]|[\w.]+)(?::[^/?#@]*)?(?:[/?#]|\z))"_s);
    return properties.flag("useProxyServer", false)
        || !isLoopbackHost(authority.match(url).captured(1));
}

Result<qint64> readNumber(const PropertyTree &properties, QByteArrayView key, qint64 defaultValue,
                          qint64 minimum, qint64 maximum)
{
    const QByteArray text = properties.value(key).trimmed();
    if (text.isEmpty())
        return defaultValue;
    if (const std::optional<qint64> number = numberIn(text, minimum, maximum))
        return *number;
    return Error{ErrorCode::Invalid,
                 u"%1 is \"%2\", but it %3"_s.arg(QString::fromUtf8(key), QString::fromUtf8(text),
                                                  rangeSentence(minimum, maximum))};
}

Result<quint16> readPort(const PropertyTree &properties, QByteArrayView key)
{
    ASSIGN_OR_RETURN(const qint64 number, readNumber(properties, key, 0, 1, 65535));
    if (number == 0)
        return Error{
            ErrorCode::Invalid,
            u"%1 is empty, but it %2"_s.arg(QString::fromUtf8(key), rangeSentence(1, 65535))};
    return quint16(number);
}

QString fixedText(const PropertyTree &properties, QByteArrayView key, const QString &defaultValue)
{
    const QString text = properties.trimmed(key, defaultValue);
    return text.contains(QLatin1Char('$')) ? QString() : text;
}

QString reportedPath(const ConnectorLimits &limits, const QString &path)
{
    if (!limits.gate.isIsolated())
        return path;
    const Result<QString> local = limits.pathMap().toLocal(path);
    return local ? *local : path;
}

quint16 fixedPort(const PropertyTree &properties, QByteArrayView key)
{
    return quint16(numberIn(properties.value(key), 1, 65535).value_or(0));
}

ExternalResource urlResource(const PropertyTree &properties, const QByteArray &key)
{
    const QUrl url(properties.trimmed(key));
    if (url.authority().contains(QLatin1Char('$')))
        return {ExternalResource::Kind::Connects, key};
    const int port = url.port(url.scheme() == QLatin1String("https") ? 443 : 80);
    return {ExternalResource::Kind::Connects, key, url.host(), quint16(port)};
}

std::vector<PropertySpec> joinSpecs(std::initializer_list<std::vector<PropertySpec>> lists)
{
    std::vector<PropertySpec> all;
    for (const std::vector<PropertySpec> &list : lists)
        all.insert(all.end(), list.begin(), list.end());
    return all;
}

PropertySpec charsetSpec()
{
    return {.key = "charsetEncoding",
            .kind = PropertyKind::Encoding,
            .defaultValue = "DEFAULT_ENCODING",
            .label = SpecText::tr("Encoding"),
            .help = SpecText::tr("The character set of the external data.")};
}

PropertySpec usernameSpec(const QByteArray &flagKey)
{
    return {.key = "username",
            .kind = PropertyKind::Text,
            .defaultValue = "",
            .label = SpecText::tr("Username"),
            .help = SpecText::tr("The username for authentication."),
            .use = PropertyUse::Template,
            .shownWhenKey = flagKey,
            .shownWhenValues = {"true"},
            .group = PropertyGroup::Authentication,
            .target = TemplateTarget::UserName};
}

PropertySpec passwordSpec(const QByteArray &flagKey)
{
    return {.key = "password",
            .kind = PropertyKind::Password,
            .defaultValue = "",
            .label = SpecText::tr("Password"),
            .help = SpecText::tr("The password for authentication."),
            .use = PropertyUse::Template,
            .shownWhenKey = flagKey,
            .shownWhenValues = {"true"},
            .group = PropertyGroup::Authentication};
}

ConnectorActionInfo testConnectionAction(const QByteArray &afterKey)
{
    return {.id = "test-connection",
            .label = SpecText::tr("Test connection"),
            .help = SpecText::tr("Connects with these settings, without sending a message."),
            .afterKey = afterKey};
}

std::vector<PropertySpec> listenerConnectorSpecs(const QByteArray &defaultPort)
{
    return {
        {.key = "listenerConnectorProperties/host",
         .kind = PropertyKind::HostName,
         .defaultValue = "0.0.0.0",
         .label = SpecText::tr("Local address"),
         .help = SpecText::tr("The address to listen on. 0.0.0.0 accepts connections on all "
                              "interfaces, 127.0.0.1 only from this computer."),
         .requiredWhen = always},
        {.key = "listenerConnectorProperties/port",
         .kind = PropertyKind::Port,
         .defaultValue = defaultPort,
         .label = SpecText::tr("Local port"),
         .help = SpecText::tr("The port senders connect to."),
         .validate = numberBetween(1, 65535),
         .requiredWhen = always},
    };
}

std::vector<PropertySpec> sourceConnectorSpecs(const SourceDefaults &defaults)
{
    return {
        {.key = "sourceConnectorProperties/responseVariable",
         .defaultValue = defaults.responseVariable,
         .label = SpecText::tr("Response"),
         .help = SpecText::tr("The response returned to the sender: a predefined choice, a "
                              "destination (d1, d2 …), or any response map key."),
         .choices = {{"None", SpecText::tr("None")},
                     {"Auto-generate (Before processing)",
                      SpecText::tr("Auto-generate (before processing)")},
                     {"Auto-generate (After source transformer)",
                      SpecText::tr("Auto-generate (after source transformer)")},
                     {"Auto-generate (Destinations completed)",
                      SpecText::tr("Auto-generate (destinations completed)")},
                     {"Postprocessor", SpecText::tr("Postprocessor")}}},
        {.key = "sourceConnectorProperties/respondAfterProcessing",
         .kind = PropertyKind::Flag,
         .defaultValue = "true",
         .label = SpecText::tr("Source queue"),
         .help = SpecText::tr("If off, the response is sent after processing. If on, messages are "
                              "stored, acknowledged and processed later. A generated "
                              "acknowledgment then no longer reports errors, and no other "
                              "response is sent."),
         .choices = {{"true", SpecText::tr("Off")}, {"false", SpecText::tr("On")}}},
        {.key = "sourceConnectorProperties/processBatch",
         .kind = PropertyKind::Flag,
         .defaultValue = "false",
         .label = SpecText::tr("Process batch"),
         .help = SpecText::tr("Splits the input into messages according to the batch settings of "
                              "the inbound data type.")},
        {.key = "sourceConnectorProperties/firstResponse",
         .kind = PropertyKind::Flag,
         .defaultValue = defaults.firstResponse,
         .label = SpecText::tr("Use first response of a batch"),
         .help = SpecText::tr("If off, the response to the last message is returned."),
         .shownWhenKey = "sourceConnectorProperties/processBatch",
         .shownWhenValues = {"true"}},
        {.key = "sourceConnectorProperties/processingThreads",
         .kind = PropertyKind::Number,
         .defaultValue = "1",
         .label = SpecText::tr("Max processing threads"),
         .help = SpecText::tr("The number of messages processed concurrently. Above 1, message "
                              "order is not guaranteed."),
         .validate = numberBetween(1, maxConnectorThreads)},
        {.key = "sourceConnectorProperties/queueBufferSize",
         .kind = PropertyKind::Number,
         .defaultValue = "0",
         .label = SpecText::tr("Queue buffer size"),
         .help = SpecText::tr("The number of queued messages held in memory. 0 uses the default."),
         .choices = {{"0", SpecText::tr("the default")}},
         .shownWhenKey = "sourceConnectorProperties/respondAfterProcessing",
         .shownWhenValues = {"false"},
         .validate = numberBetween(0, maxSetting),
         .rank = PropertyRank::Rare},
    };
}

std::vector<PropertySpec> pollConnectorSpecs()
{
    const QByteArray poll = "pollConnectorProperties/";
    const QByteArray advanced = poll + "pollConnectorPropertiesAdvanced/";
    const QByteArray type = poll + "pollingType";
    const auto minutes = numberBetween(0, 59);
    const auto hours = numberBetween(0, 23);
    const auto timeOfActiveHours = [&advanced](const char *key, const char *defaultValue,
                                               const QString &label, const QString &help,
                                               const auto &validate) {
        return PropertySpec{.key = advanced + key,
                            .kind = PropertyKind::Number,
                            .defaultValue = defaultValue,
                            .label = label,
                            .help = help,
                            .shownWhenKey = advanced + "allDay",
                            .shownWhenValues = {"false"},
                            .validate = validate};
    };

    return {
        {.key = type,
         .kind = PropertyKind::Choice,
         .defaultValue = "INTERVAL",
         .label = SpecText::tr("Schedule type"),
         .help = SpecText::tr("When to poll for messages. Polls never overlap."),
         .choices = {{"INTERVAL", SpecText::tr("Interval")},
                     {"TIME", SpecText::tr("Once a day")},
                     {"CRON", SpecText::tr("Cron")}},
         .choiceCase = Qt::CaseInsensitive},
        {.key = poll + "pollOnStart",
         .kind = PropertyKind::Flag,
         .defaultValue = "false",
         .label = SpecText::tr("Poll once on start"),
         .help = SpecText::tr("Polls as soon as the channel starts, then follows the schedule.")},
        {.key = poll + "pollingFrequency",
         .kind = PropertyKind::Duration,
         .defaultValue = "5000",
         .label = SpecText::tr("Interval"),
         .help = SpecText::tr("Milliseconds from the beginning of one poll to the next."),
         .shownWhenKey = type,
         .shownWhenValues = {"INTERVAL"},
         .validate = numberBetween(1, maxSetting)},
        {.key = poll + "pollingHour",
         .kind = PropertyKind::Number,
         .defaultValue = "0",
         .label = SpecText::tr("Hour"),
         .help = SpecText::tr("The hour of the daily poll, in local time."),
         .shownWhenKey = type,
         .shownWhenValues = {"TIME"},
         .validate = hours},
        {.key = poll + "pollingMinute",
         .kind = PropertyKind::Number,
         .defaultValue = "0",
         .label = SpecText::tr("Minute"),
         .help = SpecText::tr("The minute of the daily poll."),
         .shownWhenKey = type,
         .shownWhenValues = {"TIME"},
         .validate = minutes},
        {.key = poll + "cronJobs",
         .kind = PropertyKind::CronJobs,
         .defaultValue = "",
         .label = SpecText::tr("Cron expressions"),
         .help = SpecText::tr(
             "Seconds, minutes, hours, day of month, month, day of week and an optional year."),
         .shownWhenKey = type,
         .shownWhenValues = {"CRON"}},
        {.key = advanced + "weekly",
         .kind = PropertyKind::Choice,
         .defaultValue = "true",
         .label = SpecText::tr("Active days"),
         .help = SpecText::tr("Polling is skipped on other days."),
         .choices = {{"true", SpecText::tr("Weekly")}, {"false", SpecText::tr("Monthly")}},
         .shownWhenKey = type,
         .shownWhenValues = {"INTERVAL", "TIME"}},
        {.key = advanced + "inactiveDays",
         .kind = PropertyKind::WeekDays,
         .defaultValue = "",
         .label = SpecText::tr("Days of the week"),
         .help = SpecText::tr("The days on which to poll."),
         .shownWhenKey = advanced + "weekly",
         .shownWhenValues = {"true"}},
        {.key = advanced + "dayOfMonth",
         .kind = PropertyKind::Number,
         .defaultValue = "1",
         .label = SpecText::tr("Day of the month"),
         .help = SpecText::tr(
             "The day of the month on which to poll. Months without this day are skipped."),
         .shownWhenKey = advanced + "weekly",
         .shownWhenValues = {"false"},
         .validate = numberBetween(1, 31)},
        {.key = advanced + "allDay",
         .kind = PropertyKind::Flag,
         .defaultValue = "true",
         .label = SpecText::tr("All day"),
         .help = SpecText::tr("If off, polls only during the active hours. A range that crosses "
                              "midnight belongs to the day on which it starts."),
         .shownWhenKey = type,
         .shownWhenValues = {"INTERVAL"}},
        timeOfActiveHours("startingHour", "8", SpecText::tr("Start hour"),
                          SpecText::tr("When the active hours begin, in local time."), hours),
        timeOfActiveHours("startingMinute", "0", SpecText::tr("Start minute"),
                          SpecText::tr("When the active hours begin."), minutes),
        timeOfActiveHours("endingHour", "17", SpecText::tr("End hour"),
                          SpecText::tr("When the active hours end."), hours),
        timeOfActiveHours("endingMinute", "0", SpecText::tr("End minute"),
                          SpecText::tr("When the active hours end."), minutes),
    };
}

std::vector<PropertySpec> destinationConnectorSpecs(const DestinationDefaults &defaults)
{
    const QByteArray queueKey = "destinationConnectorProperties/queueEnabled";
    return {
        {.key = queueKey,
         .kind = PropertyKind::Flag,
         .defaultValue = "false",
         .label = SpecText::tr("Queue messages"),
         .help = SpecText::tr("Queues messages that are not sent immediately and retries them "
                              "until they are sent.")},
        {.key = "destinationConnectorProperties/sendFirst",
         .kind = PropertyKind::Flag,
         .defaultValue = "false",
         .label = SpecText::tr("Queue only on failure"),
         .help = SpecText::tr(
             "If on, only failed messages are queued. If off, all messages are queued."),
         .shownWhenKey = queueKey,
         .shownWhenValues = {"true"}},
        {.key = "destinationConnectorProperties/retryIntervalMillis",
         .kind = PropertyKind::Duration,
         .defaultValue = "10000",
         .label = SpecText::tr("Retry interval"),
         .help = SpecText::tr("Milliseconds to wait before retrying a failed message."),
         .validate = numberBetween(0, maxSetting)},
        {.key = "destinationConnectorProperties/regenerateTemplate",
         .kind = PropertyKind::Flag,
         .defaultValue = "false",
         .label = SpecText::tr("Regenerate template"),
         .help = SpecText::tr(
             "If off, a queued message keeps the content and settings it had when it was queued."),
         .shownWhenKey = queueKey,
         .shownWhenValues = {"true"},
         .rank = PropertyRank::Rare},
        {.key = "destinationConnectorProperties/retryCount",
         .kind = PropertyKind::Number,
         .defaultValue = "0",
         .label = SpecText::tr("Retry count"),
         .help = SpecText::tr("The number of times a failed send is retried before the message "
                              "is queued or marked as an error."),
         .validate = numberBetween(0, maxSetting)},
        {.key = "destinationConnectorProperties/rotate",
         .kind = PropertyKind::Flag,
         .defaultValue = "false",
         .label = SpecText::tr("Rotate queue"),
         .help = SpecText::tr("Moves a failed message to the end of the queue so that it does "
                              "not block the others."),
         .shownWhenKey = queueKey,
         .shownWhenValues = {"true"},
         .rank = PropertyRank::Rare},
        {.key = "destinationConnectorProperties/includeFilterTransformer",
         .kind = PropertyKind::Flag,
         .defaultValue = "false",
         .label = SpecText::tr("Include filter/transformer"),
         .help = SpecText::tr(
             "Runs the destination's filter and transformer in the queue before each attempt."),
         .shownWhenKey = "destinationConnectorProperties/regenerateTemplate",
         .shownWhenValues = {"true"},
         .rank = PropertyRank::Rare},
        {.key = "destinationConnectorProperties/threadCount",
         .kind = PropertyKind::Number,
         .defaultValue = "1",
         .label = SpecText::tr("Queue threads"),
         .help = SpecText::tr("The number of queued messages sent concurrently. Above 1, message "
                              "order is not guaranteed."),
         .shownWhenKey = queueKey,
         .shownWhenValues = {"true"},
         .validate = numberBetween(1, maxConnectorThreads),
         .rank = PropertyRank::Rare},
        {.key = "destinationConnectorProperties/threadAssignmentVariable",
         .defaultValue = "",
         .label = SpecText::tr("Thread assignment variable"),
         .help = SpecText::tr("A map variable: messages with the same value are sent by the same "
                              "queue thread, in order."),
         .choices = {{"", SpecText::tr("None: order is not kept")}},
         .shownWhenKey = queueKey,
         .shownWhenValues = {"true"},
         .rank = PropertyRank::Rare},
        {.key = "destinationConnectorProperties/validateResponse",
         .kind = PropertyKind::Flag,
         .defaultValue = defaults.validateResponse,
         .label = SpecText::tr("Validate response"),
         .help = SpecText::tr("The response transformer's inbound data type decides whether the "
                              "peer accepted the message.")},
        {.key = "destinationConnectorProperties/queueBufferSize",
         .kind = PropertyKind::Number,
         .defaultValue = "0",
         .label = SpecText::tr("Queue buffer size"),
         .help = SpecText::tr("The number of queued messages held in memory. 0 uses the default."),
         .choices = {{"0", SpecText::tr("the default")}},
         .shownWhenKey = queueKey,
         .shownWhenValues = {"true"},
         .validate = numberBetween(0, maxSetting),
         .rank = PropertyRank::Rare},
        {.key = "destinationConnectorProperties/reattachAttachments",
         .kind = PropertyKind::Flag,
         .defaultValue = "true",
         .label = SpecText::tr("Reattach attachments"),
         .help = SpecText::tr(
             "Attachment tokens in the outgoing message are replaced by the attachments' content."),
         .rank = PropertyRank::Rare},
    };
}

QString hostAndPort(const PropertyTree &properties, QByteArrayView hostKey, QByteArrayView portKey)
{
    return u"%1:%2"_s.arg(properties.trimmed(hostKey), properties.trimmed(portKey));
}

} // namespace millrace
