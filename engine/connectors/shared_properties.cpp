// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/connectors/shared_properties.h"

#include <limits>

namespace millrace {

namespace {

constexpr qint64 maxInt = std::numeric_limits<qint32>::max();

QString rangeSentence(qint64 minimum, qint64 maximum)
{
    if (maximum == maxInt)
        return QStringLiteral("must be a whole number, %1 or more").arg(minimum);
    return QStringLiteral("must be a whole number from %1 to %2").arg(minimum).arg(maximum);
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

std::function<std::optional<QString>(const QByteArray &)> numberBetween(qint64 minimum, qint64 maximum)
{
    return [minimum, maximum](const QByteArray &text) -> std::optional<QString> {
        if (numberIn(text, minimum, maximum))
            return std::nullopt;
        return QStringLiteral("This %1.").arg(rangeSentence(minimum, maximum));
    };
}

std::optional<QString> portOrTemplate(const QByteArray &text)
{
    if (text.contains('$') || numberIn(text, 1, 65535))
        return std::nullopt;
    return QStringLiteral("This must be a port from 1 to 65535, or a ${variable}.");
}

std::optional<QString> notEmpty(const QByteArray &text)
{
    if (!text.trimmed().isEmpty())
        return std::nullopt;
    return QStringLiteral("This must not be empty.");
}

Result<qint64> readNumber(const PropertyTree &properties, QByteArrayView key, qint64 defaultValue, qint64 minimum, qint64 maximum)
{
    const QByteArray text = properties.value(key).trimmed();
    if (text.isEmpty())
        return defaultValue;
    if (const std::optional<qint64> number = numberIn(text, minimum, maximum))
        return *number;
    return Error{ErrorCode::Invalid, QStringLiteral("%1 is \"%2\", but it %3")
                                         .arg(QString::fromUtf8(key), QString::fromUtf8(text), rangeSentence(minimum, maximum))};
}

Result<quint16> readPort(const PropertyTree &properties, QByteArrayView key)
{
    const Result<qint64> number = readNumber(properties, key, 0, 1, 65535);
    if (!number)
        return number.error();
    if (*number == 0)
        return Error{ErrorCode::Invalid, QStringLiteral("%1 is empty, but it %2").arg(QString::fromUtf8(key), rangeSentence(1, 65535))};
    return quint16(*number);
}

QString fixedText(const PropertyTree &properties, QByteArrayView key, const QString &defaultValue)
{
    const QString text = properties.trimmed(key, defaultValue);
    return text.contains(QLatin1Char('$')) ? QString() : text;
}

quint16 fixedPort(const PropertyTree &properties, QByteArrayView key)
{
    return quint16(numberIn(properties.value(key), 1, 65535).value_or(0));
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
            .label = QStringLiteral("Encoding"),
            .help = QStringLiteral("The character set of the external data. DEFAULT_ENCODING is UTF-8.")};
}

std::vector<PropertySpec> sourceConnectorSpecs(const SourceDefaults &defaults)
{
    return {
        {.key = "sourceConnectorProperties/responseVariable",
         .defaultValue = defaults.responseVariable,
         .label = QStringLiteral("Response"),
         .help = QStringLiteral("The response returned to the sender: a predefined choice, a destination (d1, d2 …), or any response map key."),
         .choices = {{"None", QStringLiteral("None")},
                     {"Auto-generate (Before processing)", QStringLiteral("Auto-generate (before processing)")},
                     {"Auto-generate (After source transformer)", QStringLiteral("Auto-generate (after source transformer)")},
                     {"Auto-generate (Destinations completed)", QStringLiteral("Auto-generate (destinations completed)")},
                     {"Postprocessor", QStringLiteral("Postprocessor")}}},
        {.key = "sourceConnectorProperties/respondAfterProcessing",
         .kind = PropertyKind::Flag,
         .defaultValue = "true",
         .label = QStringLiteral("Source queue off"),
         .help = QStringLiteral("Responds after processing. Clear this to turn the source queue on: messages are then stored, acknowledged and processed later.")},
        {.key = "sourceConnectorProperties/processBatch",
         .kind = PropertyKind::Flag,
         .defaultValue = "false",
         .label = QStringLiteral("Process batch"),
         .help = QStringLiteral("Splits the input into messages according to the batch settings of the inbound data type.")},
        {.key = "sourceConnectorProperties/firstResponse",
         .kind = PropertyKind::Flag,
         .defaultValue = defaults.firstResponse,
         .label = QStringLiteral("Use first response of a batch"),
         .help = QStringLiteral("If off, the response to the last message is returned."),
         .shownWhenKey = "sourceConnectorProperties/processBatch",
         .shownWhenValues = {"true"}},
        {.key = "sourceConnectorProperties/processingThreads",
         .kind = PropertyKind::Number,
         .defaultValue = "1",
         .label = QStringLiteral("Max processing threads"),
         .help = QStringLiteral("The number of messages processed concurrently. Above 1, message order is not guaranteed."),
         .validate = numberBetween(1, maxInt)},
        {.key = "sourceConnectorProperties/queueBufferSize",
         .kind = PropertyKind::Number,
         .defaultValue = "0",
         .label = QStringLiteral("Queue buffer size"),
         .help = QStringLiteral("The number of queued messages held in memory. 0 uses the default."),
         .shownWhenKey = "sourceConnectorProperties/respondAfterProcessing",
         .shownWhenValues = {"false"},
         .validate = numberBetween(0, maxInt),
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
    const auto timeOfActiveHours = [&advanced](const char *key, const char *defaultValue, const QString &label, const QString &help, const auto &validate) {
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
         .label = QStringLiteral("Schedule type"),
         .help = QStringLiteral("When to poll for messages. Polls never overlap."),
         .choices = {{"INTERVAL", QStringLiteral("Interval")}, {"TIME", QStringLiteral("Once a day")}, {"CRON", QStringLiteral("Cron")}}},
        {.key = poll + "pollOnStart",
         .kind = PropertyKind::Flag,
         .defaultValue = "false",
         .label = QStringLiteral("Poll once on start"),
         .help = QStringLiteral("Polls as soon as the channel starts, then follows the schedule.")},
        {.key = poll + "pollingFrequency",
         .kind = PropertyKind::Duration,
         .defaultValue = "5000",
         .label = QStringLiteral("Interval"),
         .help = QStringLiteral("Milliseconds from the beginning of one poll to the next."),
         .shownWhenKey = type,
         .shownWhenValues = {"INTERVAL"},
         .validate = numberBetween(1, maxInt)},
        {.key = poll + "pollingHour",
         .kind = PropertyKind::Number,
         .defaultValue = "0",
         .label = QStringLiteral("Hour"),
         .help = QStringLiteral("The hour of the daily poll, in local time."),
         .shownWhenKey = type,
         .shownWhenValues = {"TIME"},
         .validate = hours},
        {.key = poll + "pollingMinute",
         .kind = PropertyKind::Number,
         .defaultValue = "0",
         .label = QStringLiteral("Minute"),
         .help = QStringLiteral("The minute of the daily poll."),
         .shownWhenKey = type,
         .shownWhenValues = {"TIME"},
         .validate = minutes},
        {.key = poll + "cronJobs",
         .kind = PropertyKind::CronJobs,
         .defaultValue = "",
         .label = QStringLiteral("Cron expressions"),
         .help = QStringLiteral("Seconds, minutes, hours, day of month, month, day of week and an optional year."),
         .shownWhenKey = type,
         .shownWhenValues = {"CRON"}},
        {.key = advanced + "weekly",
         .kind = PropertyKind::Choice,
         .defaultValue = "true",
         .label = QStringLiteral("Active days"),
         .help = QStringLiteral("Polling is skipped on other days."),
         .choices = {{"true", QStringLiteral("Weekly")}, {"false", QStringLiteral("Monthly")}},
         .shownWhenKey = type,
         .shownWhenValues = {"INTERVAL", "TIME"}},
        {.key = advanced + "inactiveDays",
         .kind = PropertyKind::WeekDays,
         .defaultValue = "",
         .label = QStringLiteral("Inactive days"),
         .help = QStringLiteral("Days of the week on which polling is skipped."),
         .shownWhenKey = advanced + "weekly",
         .shownWhenValues = {"true"}},
        {.key = advanced + "dayOfMonth",
         .kind = PropertyKind::Number,
         .defaultValue = "1",
         .label = QStringLiteral("Day of the month"),
         .help = QStringLiteral("The day of the month on which to poll. Months without this day are skipped."),
         .shownWhenKey = advanced + "weekly",
         .shownWhenValues = {"false"},
         .validate = numberBetween(1, 31)},
        {.key = advanced + "allDay",
         .kind = PropertyKind::Flag,
         .defaultValue = "true",
         .label = QStringLiteral("All day"),
         .help = QStringLiteral("If off, polls only during the active hours. A range that crosses midnight belongs to the day on which it starts."),
         .shownWhenKey = type,
         .shownWhenValues = {"INTERVAL"}},
        timeOfActiveHours("startingHour", "8", QStringLiteral("Start hour"), QStringLiteral("When the active hours begin, in local time."), hours),
        timeOfActiveHours("startingMinute", "0", QStringLiteral("Start minute"), QStringLiteral("When the active hours begin."), minutes),
        timeOfActiveHours("endingHour", "17", QStringLiteral("End hour"), QStringLiteral("When the active hours end."), hours),
        timeOfActiveHours("endingMinute", "0", QStringLiteral("End minute"), QStringLiteral("When the active hours end."), minutes),
    };
}

std::vector<PropertySpec> destinationConnectorSpecs(const DestinationDefaults &defaults)
{
    const QByteArray queueKey = "destinationConnectorProperties/queueEnabled";
    return {
        {.key = queueKey,
         .kind = PropertyKind::Flag,
         .defaultValue = "false",
         .label = QStringLiteral("Queue messages"),
         .help = QStringLiteral("Queues messages that are not sent immediately and retries them until they are sent.")},
        {.key = "destinationConnectorProperties/sendFirst",
         .kind = PropertyKind::Flag,
         .defaultValue = "false",
         .label = QStringLiteral("Queue only on failure"),
         .help = QStringLiteral("If on, only failed messages are queued. If off, all messages are queued."),
         .shownWhenKey = queueKey,
         .shownWhenValues = {"true"}},
        {.key = "destinationConnectorProperties/retryIntervalMillis",
         .kind = PropertyKind::Duration,
         .defaultValue = "10000",
         .label = QStringLiteral("Retry interval"),
         .help = QStringLiteral("Milliseconds to wait before retrying a failed message."),
         .validate = numberBetween(0, maxInt)},
        {.key = "destinationConnectorProperties/regenerateTemplate",
         .kind = PropertyKind::Flag,
         .defaultValue = "false",
         .label = QStringLiteral("Regenerate template"),
         .help = QStringLiteral("If off, a queued message keeps the content and settings it had when it was queued."),
         .shownWhenKey = queueKey,
         .shownWhenValues = {"true"},
         .rank = PropertyRank::Rare},
        {.key = "destinationConnectorProperties/retryCount",
         .kind = PropertyKind::Number,
         .defaultValue = "0",
         .label = QStringLiteral("Retry count"),
         .help = QStringLiteral("The number of times a failed send is retried before the message is queued or marked as an error."),
         .validate = numberBetween(0, maxInt)},
        {.key = "destinationConnectorProperties/rotate",
         .kind = PropertyKind::Flag,
         .defaultValue = "false",
         .label = QStringLiteral("Rotate queue"),
         .help = QStringLiteral("Moves a failed message to the end of the queue so that it does not block the others."),
         .shownWhenKey = queueKey,
         .shownWhenValues = {"true"},
         .rank = PropertyRank::Rare},
        {.key = "destinationConnectorProperties/includeFilterTransformer",
         .kind = PropertyKind::Flag,
         .defaultValue = "false",
         .label = QStringLiteral("Include filter/transformer"),
         .help = QStringLiteral("Runs the destination's filter and transformer in the queue before each attempt."),
         .shownWhenKey = "destinationConnectorProperties/regenerateTemplate",
         .shownWhenValues = {"true"},
         .rank = PropertyRank::Rare},
        {.key = "destinationConnectorProperties/threadCount",
         .kind = PropertyKind::Number,
         .defaultValue = "1",
         .label = QStringLiteral("Queue threads"),
         .help = QStringLiteral("The number of queued messages sent concurrently."),
         .shownWhenKey = queueKey,
         .shownWhenValues = {"true"},
         .validate = numberBetween(1, maxInt),
         .rank = PropertyRank::Rare},
        {.key = "destinationConnectorProperties/threadAssignmentVariable",
         .defaultValue = "",
         .label = QStringLiteral("Thread assignment variable"),
         .help = QStringLiteral("A map variable: messages with the same value are sent by the same queue thread, in order."),
         .shownWhenKey = queueKey,
         .shownWhenValues = {"true"},
         .rank = PropertyRank::Rare},
        {.key = "destinationConnectorProperties/validateResponse",
         .kind = PropertyKind::Flag,
         .defaultValue = defaults.validateResponse,
         .label = QStringLiteral("Validate response"),
         .help = QStringLiteral("The response transformer's inbound data type decides whether the peer accepted the message.")},
        {.key = "destinationConnectorProperties/queueBufferSize",
         .kind = PropertyKind::Number,
         .defaultValue = "0",
         .label = QStringLiteral("Queue buffer size"),
         .help = QStringLiteral("The number of queued messages held in memory. 0 uses the default."),
         .shownWhenKey = queueKey,
         .shownWhenValues = {"true"},
         .validate = numberBetween(0, maxInt),
         .rank = PropertyRank::Rare},
        {.key = "destinationConnectorProperties/reattachAttachments",
         .kind = PropertyKind::Flag,
         .defaultValue = "true",
         .label = QStringLiteral("Reattach attachments"),
         .help = QStringLiteral("Attachment tokens in the outgoing message are replaced by the attachments' content."),
         .rank = PropertyRank::Rare},
    };
}

} // namespace millrace
