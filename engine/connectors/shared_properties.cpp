// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/connectors/shared_properties.h"

#include "engine/base/literals.h"

#include <limits>

namespace millrace {

namespace {

constexpr qint64 maxInt = std::numeric_limits<qint32>::max();

QString rangeSentence(qint64 minimum, qint64 maximum)
{
    if (maximum == maxInt)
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
    return u"This must not be empty."_s;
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
    const Result<qint64> number = readNumber(properties, key, 0, 1, 65535);
    if (!number)
        return number.error();
    if (*number == 0)
        return Error{
            ErrorCode::Invalid,
            u"%1 is empty, but it %2"_s.arg(QString::fromUtf8(key), rangeSentence(1, 65535))};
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
            .label = u"Encoding"_s,
            .help = u"The character set of the external data. DEFAULT_ENCODING is UTF-8."_s};
}

std::vector<PropertySpec> sourceConnectorSpecs(const SourceDefaults &defaults)
{
    return {
        {.key = "sourceConnectorProperties/responseVariable",
         .defaultValue = defaults.responseVariable,
         .label = u"Response"_s,
         .help = u"The response returned to the sender: a predefined choice, a "
                 "destination (d1, d2 …), or any response map key."_s,
         .choices = {{"None", u"None"_s},
                     {"Auto-generate (Before processing)", u"Auto-generate (before processing)"_s},
                     {"Auto-generate (After source transformer)",
                      u"Auto-generate (after source transformer)"_s},
                     {"Auto-generate (Destinations completed)",
                      u"Auto-generate (destinations completed)"_s},
                     {"Postprocessor", u"Postprocessor"_s}}},
        {.key = "sourceConnectorProperties/respondAfterProcessing",
         .kind = PropertyKind::Flag,
         .defaultValue = "true",
         .label = u"Source queue off"_s,
         .help = u"Responds after processing. Clear this to turn the source queue "
                 "on: messages are then stored, acknowledged and processed later."_s},
        {.key = "sourceConnectorProperties/processBatch",
         .kind = PropertyKind::Flag,
         .defaultValue = "false",
         .label = u"Process batch"_s,
         .help = u"Splits the input into messages according to the batch settings of "
                 "the inbound data type."_s},
        {.key = "sourceConnectorProperties/firstResponse",
         .kind = PropertyKind::Flag,
         .defaultValue = defaults.firstResponse,
         .label = u"Use first response of a batch"_s,
         .help = u"If off, the response to the last message is returned."_s,
         .shownWhenKey = "sourceConnectorProperties/processBatch",
         .shownWhenValues = {"true"}},
        {.key = "sourceConnectorProperties/processingThreads",
         .kind = PropertyKind::Number,
         .defaultValue = "1",
         .label = u"Max processing threads"_s,
         .help = u"The number of messages processed concurrently. Above 1, message "
                 "order is not guaranteed."_s,
         .validate = numberBetween(1, maxInt)},
        {.key = "sourceConnectorProperties/queueBufferSize",
         .kind = PropertyKind::Number,
         .defaultValue = "0",
         .label = u"Queue buffer size"_s,
         .help = u"The number of queued messages held in memory. 0 uses the default."_s,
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
         .label = u"Schedule type"_s,
         .help = u"When to poll for messages. Polls never overlap."_s,
         .choices = {{"INTERVAL", u"Interval"_s}, {"TIME", u"Once a day"_s}, {"CRON", u"Cron"_s}}},
        {.key = poll + "pollOnStart",
         .kind = PropertyKind::Flag,
         .defaultValue = "false",
         .label = u"Poll once on start"_s,
         .help = u"Polls as soon as the channel starts, then follows the schedule."_s},
        {.key = poll + "pollingFrequency",
         .kind = PropertyKind::Duration,
         .defaultValue = "5000",
         .label = u"Interval"_s,
         .help = u"Milliseconds from the beginning of one poll to the next."_s,
         .shownWhenKey = type,
         .shownWhenValues = {"INTERVAL"},
         .validate = numberBetween(1, maxInt)},
        {.key = poll + "pollingHour",
         .kind = PropertyKind::Number,
         .defaultValue = "0",
         .label = u"Hour"_s,
         .help = u"The hour of the daily poll, in local time."_s,
         .shownWhenKey = type,
         .shownWhenValues = {"TIME"},
         .validate = hours},
        {.key = poll + "pollingMinute",
         .kind = PropertyKind::Number,
         .defaultValue = "0",
         .label = u"Minute"_s,
         .help = u"The minute of the daily poll."_s,
         .shownWhenKey = type,
         .shownWhenValues = {"TIME"},
         .validate = minutes},
        {.key = poll + "cronJobs",
         .kind = PropertyKind::CronJobs,
         .defaultValue = "",
         .label = u"Cron expressions"_s,
         .help =
             u"Seconds, minutes, hours, day of month, month, day of week and an optional year."_s,
         .shownWhenKey = type,
         .shownWhenValues = {"CRON"}},
        {.key = advanced + "weekly",
         .kind = PropertyKind::Choice,
         .defaultValue = "true",
         .label = u"Active days"_s,
         .help = u"Polling is skipped on other days."_s,
         .choices = {{"true", u"Weekly"_s}, {"false", u"Monthly"_s}},
         .shownWhenKey = type,
         .shownWhenValues = {"INTERVAL", "TIME"}},
        {.key = advanced + "inactiveDays",
         .kind = PropertyKind::WeekDays,
         .defaultValue = "",
         .label = u"Inactive days"_s,
         .help = u"Days of the week on which polling is skipped."_s,
         .shownWhenKey = advanced + "weekly",
         .shownWhenValues = {"true"}},
        {.key = advanced + "dayOfMonth",
         .kind = PropertyKind::Number,
         .defaultValue = "1",
         .label = u"Day of the month"_s,
         .help = u"The day of the month on which to poll. Months without this day are skipped."_s,
         .shownWhenKey = advanced + "weekly",
         .shownWhenValues = {"false"},
         .validate = numberBetween(1, 31)},
        {.key = advanced + "allDay",
         .kind = PropertyKind::Flag,
         .defaultValue = "true",
         .label = u"All day"_s,
         .help = u"If off, polls only during the active hours. A range that crosses "
                 "midnight belongs to the day on which it starts."_s,
         .shownWhenKey = type,
         .shownWhenValues = {"INTERVAL"}},
        timeOfActiveHours("startingHour", "8", u"Start hour"_s,
                          u"When the active hours begin, in local time."_s, hours),
        timeOfActiveHours("startingMinute", "0", u"Start minute"_s,
                          u"When the active hours begin."_s, minutes),
        timeOfActiveHours("endingHour", "17", u"End hour"_s, u"When the active hours end."_s,
                          hours),
        timeOfActiveHours("endingMinute", "0", u"End minute"_s, u"When the active hours end."_s,
                          minutes),
    };
}

std::vector<PropertySpec> destinationConnectorSpecs(const DestinationDefaults &defaults)
{
    const QByteArray queueKey = "destinationConnectorProperties/queueEnabled";
    return {
        {.key = queueKey,
         .kind = PropertyKind::Flag,
         .defaultValue = "false",
         .label = u"Queue messages"_s,
         .help = u"Queues messages that are not sent immediately and retries them "
                 "until they are sent."_s},
        {.key = "destinationConnectorProperties/sendFirst",
         .kind = PropertyKind::Flag,
         .defaultValue = "false",
         .label = u"Queue only on failure"_s,
         .help = u"If on, only failed messages are queued. If off, all messages are queued."_s,
         .shownWhenKey = queueKey,
         .shownWhenValues = {"true"}},
        {.key = "destinationConnectorProperties/retryIntervalMillis",
         .kind = PropertyKind::Duration,
         .defaultValue = "10000",
         .label = u"Retry interval"_s,
         .help = u"Milliseconds to wait before retrying a failed message."_s,
         .validate = numberBetween(0, maxInt)},
        {.key = "destinationConnectorProperties/regenerateTemplate",
         .kind = PropertyKind::Flag,
         .defaultValue = "false",
         .label = u"Regenerate template"_s,
         .help =
             u"If off, a queued message keeps the content and settings it had when it was queued."_s,
         .shownWhenKey = queueKey,
         .shownWhenValues = {"true"},
         .rank = PropertyRank::Rare},
        {.key = "destinationConnectorProperties/retryCount",
         .kind = PropertyKind::Number,
         .defaultValue = "0",
         .label = u"Retry count"_s,
         .help = u"The number of times a failed send is retried before the message "
                 "is queued or marked as an error."_s,
         .validate = numberBetween(0, maxInt)},
        {.key = "destinationConnectorProperties/rotate",
         .kind = PropertyKind::Flag,
         .defaultValue = "false",
         .label = u"Rotate queue"_s,
         .help = u"Moves a failed message to the end of the queue so that it does "
                 "not block the others."_s,
         .shownWhenKey = queueKey,
         .shownWhenValues = {"true"},
         .rank = PropertyRank::Rare},
        {.key = "destinationConnectorProperties/includeFilterTransformer",
         .kind = PropertyKind::Flag,
         .defaultValue = "false",
         .label = u"Include filter/transformer"_s,
         .help =
             u"Runs the destination's filter and transformer in the queue before each attempt."_s,
         .shownWhenKey = "destinationConnectorProperties/regenerateTemplate",
         .shownWhenValues = {"true"},
         .rank = PropertyRank::Rare},
        {.key = "destinationConnectorProperties/threadCount",
         .kind = PropertyKind::Number,
         .defaultValue = "1",
         .label = u"Queue threads"_s,
         .help = u"The number of queued messages sent concurrently."_s,
         .shownWhenKey = queueKey,
         .shownWhenValues = {"true"},
         .validate = numberBetween(1, maxInt),
         .rank = PropertyRank::Rare},
        {.key = "destinationConnectorProperties/threadAssignmentVariable",
         .defaultValue = "",
         .label = u"Thread assignment variable"_s,
         .help = u"A map variable: messages with the same value are sent by the same "
                 "queue thread, in order."_s,
         .shownWhenKey = queueKey,
         .shownWhenValues = {"true"},
         .rank = PropertyRank::Rare},
        {.key = "destinationConnectorProperties/validateResponse",
         .kind = PropertyKind::Flag,
         .defaultValue = defaults.validateResponse,
         .label = u"Validate response"_s,
         .help = u"The response transformer's inbound data type decides whether the "
                 "peer accepted the message."_s},
        {.key = "destinationConnectorProperties/queueBufferSize",
         .kind = PropertyKind::Number,
         .defaultValue = "0",
         .label = u"Queue buffer size"_s,
         .help = u"The number of queued messages held in memory. 0 uses the default."_s,
         .shownWhenKey = queueKey,
         .shownWhenValues = {"true"},
         .validate = numberBetween(0, maxInt),
         .rank = PropertyRank::Rare},
        {.key = "destinationConnectorProperties/reattachAttachments",
         .kind = PropertyKind::Flag,
         .defaultValue = "true",
         .label = u"Reattach attachments"_s,
         .help =
             u"Attachment tokens in the outgoing message are replaced by the attachments' content."_s,
         .rank = PropertyRank::Rare},
    };
}

} // namespace millrace
