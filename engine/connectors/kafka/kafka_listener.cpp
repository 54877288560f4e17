// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/connectors/kafka/kafka_listener.h"

#include "engine/base/byte_source.h"
#include "engine/base/literals.h"
#include "engine/base/log.h"
#include "engine/base/stoppable_sleep.h"
#include "engine/base/thread_name.h"
#include "engine/channel/spi/decoded_text.h"
#include "engine/channel/spi/retrying_source.h"
#include "engine/connectors/kafka/kafka_descriptor.h"
#include "engine/connectors/kafka/supervised_consumer.h"
#include "engine/connectors/shared_properties.h"
#include "engine/model/values/multi_map.h"

#include <QCryptographicHash>
#include <QUuid>

#include <set>
#include <thread>

namespace millrace {

namespace {

std::vector<PropertySpec> kafkaListenerSpecs()
{
    const std::vector<PropertySpec> own{
        {.key = "topics",
         .kind = PropertyKind::Text,
         .defaultValue = "",
         .label = SpecText::tr("Topics"),
         .help = SpecText::tr("The topics to read, separated by commas. They must exist."),
         .requiredWhen = always},
        {.key = "groupId",
         .kind = PropertyKind::Text,
         .defaultValue = "",
         .label = SpecText::tr("Consumer group"),
         .help = SpecText::tr("Listeners of the same group share the records. Each group gets "
                              "all of them."),
         .requiredWhen = always},
        {.key = "startAt",
         .kind = PropertyKind::Choice,
         .defaultValue = "OLDEST",
         .label = SpecText::tr("A new group starts at"),
         .help = SpecText::tr("A group that has read the topic before continues where it was."),
         .choices = {{"OLDEST", SpecText::tr("The oldest record")},
                     {"NEWEST", SpecText::tr("The next new record")}}},
        {.key = "waitForDelivery",
         .kind = PropertyKind::Flag,
         .defaultValue = "true",
         .label = SpecText::tr("Wait for delivery"),
         .help = SpecText::tr("Commits a record, and takes the next, only when nothing waits in "
                              "this channel's queues. Another engine can then take over in "
                              "order.")}};
    return joinSpecs({own,
                      kafkaContentSpecs(SpecText::tr("Stores the value of each record as Base64.")),
                      sourceConnectorSpecs()});
}

ValueMap kafkaSourceMap(const kafka::Record &record)
{
    const QByteArray key = record.key.value_or(QByteArray());
    MultiMap::Pairs headers = record.headers;
    for (auto &[name, value] : headers) {
        if (!value.isValidUtf8())
            value = value.toBase64();
    }
    return {{u"topic"_s, record.position.topic},
            {u"partition"_s, record.position.partition},
            {u"offset"_s, record.position.offset},
            {u"recordKey"_s, key.isValidUtf8() ? Value(QString::fromUtf8(key)) : Value(key)},
            {u"headers"_s, MultiMap::fromPairs(MultiMap::Kind::Parameters, headers)}};
}

// A topic that is made anew has other records at the same offsets.
QString kafkaInputId(const kafka::Record &record)
{
    QCryptographicHash hash(QCryptographicHash::Sha256);
    hash.addData(record.position.text().toUtf8());
    hash.addData(record.value);
    return QString::fromLatin1(hash.result().toHex());
}

std::vector<SettingProblem> kafkaOrderProblems(const ChannelConfig &channel)
{
    if (!channel.source.properties.flag("waitForDelivery", true))
        return {};

    QStringList missing;
    if (channel.storageMode != StorageMode::Production
        && channel.storageMode != StorageMode::Development)
        missing << u"choose the storage mode Production or Development"_s;
    if (!SourceSettings::from(channel.source.properties).respondAfterProcessing)
        missing << u"turn off the source queue"_s;
    for (const ConnectorConfig &destination : channel.destinations) {
        const bool discards = destination.transportName == u"Channel Writer"
            && destination.properties.trimmed("channelId", u"none"_s) == u"none";
        if (destination.enabled && !discards
            && !DestinationSettings::from(destination.properties).queueEnabled)
            missing << u"turn on the queue of \"%1\""_s.arg(destination.name);
    }
    if (missing.isEmpty())
        return {};
    return {{"waitForDelivery", diagnostic("kafka-order"_code, {missing.join("; "_L1)})}};
}

class KafkaListener final : public RetryingSource
{
public:
    KafkaListener(ConnectorContext &context, kafka::Subscription subscription,
                  std::optional<TextEncoding> encoding)
        : RetryingSource(context), m_encoding(std::move(encoding)),
          m_waitsForDelivery(properties().flag("waitForDelivery", true)),
          m_subscription(std::move(subscription))
    {}

    Result<void> start() override
    {
        ASSIGN_OR_RETURN(m_settings, loadKafkaSettings(context()));
        resetFailing();
        m_lastProblem.clear();
        m_begun.clear();
        m_thread = std::jthread([this](const std::stop_token &stop) { run(stop); });
        return {};
    }

    void stop() override { m_thread = {}; }
    QString endpoint() const override { return kafkaSummary(properties()); }

private:
    using Clock = std::chrono::steady_clock;
    using Partition = std::pair<QString, qint32>;
    static constexpr std::chrono::seconds shortPause{1};
    static constexpr std::chrono::seconds longPause{10};

    void run(const std::stop_token &stop)
    {
        const ThreadName name(
            u"Kafka Receiver on %1 (%2)"_s.arg(context().channelName(), context().channelId()));
        // An engine that cannot deliver does not join, since it would only hold up partitions.
        while (waitForDelivery(Clock::time_point::max(), stop) && !stop.stop_requested()) {
            const Result<void> consumed = unlessOutOfMemory([&] { return consume(stop); });
            if (consumed)
                continue;
            // Each new attempt makes the whole group rebalance.
            const bool isLasting = std::exchange(m_hasFailedSinceCommit, true);
            report(u"Cannot read from Kafka"_s, consumed.error());
            if (consumed.error().code != ErrorCode::Conflict)
                sleepUnlessStopped(isLasting ? longPause : shortPause, stop);
        }
        context().connectionChanged(ConnectionState::Disconnected, endpoint());
    }

    // Is a member of the group until it returns.
    Result<void> consume(const std::stop_token &stop)
    {
        using kafka::Consumer;
        if (!isFailing())
            context().connectionChanged(ConnectionState::Connecting, endpoint());
        kafka::SupervisedConsumer consumer(m_subscription, context().haltToken());
        RETURN_IF_ERROR(consumer.open(m_settings));

        // While one leader is unreachable, records of other partitions still arrive.
        bool isOutageReported = false;
        const auto reportOutage = [&](const QString &reason) {
            if (std::exchange(isOutageReported, true))
                return setFailing(true);
            report(u"Cannot reach Kafka"_s, {ErrorCode::Io, reason});
        };

        // Other messages than records, such as reprocessed ones, can get stuck in a queue too.
        while (!stop.stop_requested() && waitForDelivery(Clock::now() + longPause, stop)) {
            ASSIGN_OR_RETURN(const Consumer::Event event, consumer.poll());
            if (const auto *record = std::get_if<kafka::Record>(&event))
                RETURN_IF_ERROR(take(consumer, *record, stop));
            else if (const auto *gaps = std::get_if<Consumer::Gaps>(&event))
                return continueBehind(consumer, *gaps, stop);
            else if (const auto *unreachable = std::get_if<Consumer::Unreachable>(&event))
                reportOutage(unreachable->reason);

            if (std::holds_alternative<Consumer::Connected>(event)) {
                isOutageReported = false;
                setWorking(ConnectionState::Connected, endpoint());
            }
        }
        context().connectionChanged(ConnectionState::Disconnected, endpoint());
        return {};
    }

    Result<void> take(kafka::SupervisedConsumer &consumer, const kafka::Record &record,
                      const std::stop_token &stop)
    {
        setWorking(ConnectionState::Receiving, {});
        // After an outage of Kafka, each listener gets back the record that it could not commit,
        // though maybe after those of other partitions.
        const Partition partition(record.position.topic, record.position.partition);
        const auto held = m_uncommitted.find(partition);
        ASSIGN_OR_RETURN(const bool isRemembered, waitedAtLastStop(partition, record));
        if (!isRemembered && (held == m_uncommitted.end() || held->second != record))
            RETURN_IF_ERROR(store(record, stop));
        m_uncommitted[partition] = record;

        // A stop gives a working queue the time to finish, which saves a repeat.
        const std::stop_token halted = context().haltToken();
        const bool isDelivered = waitForDelivery(Clock::time_point::max(), stop)
            || waitForDelivery(Clock::now() + 2 * shortPause, halted);
        if (halted.stop_requested()) // A halt leaves the message unfinished.
            return Error{ErrorCode::Stopped, {}};
        if (!isDelivered) {
            context().rememberInput(kafkaInputId(record));
            return Error{ErrorCode::Stopped, {}};
        }

        kafka::Position next = record.position;
        ++next.offset;
        if (const Result<void> committed = commit(consumer, {next}, stop); !committed) {
            if (m_waitsForDelivery && stop.stop_requested())
                context().rememberInput(kafkaInputId(record));
            return committed;
        }
        m_uncommitted.erase(partition);
        m_begun.insert(partition);
        if (isRemembered)
            context().forgetInput(kafkaInputId(record));
        setWorking(ConnectionState::Idle, {});
        return {};
    }

    // Only the first record of a partition can be the one that a queue has kept over a restart.
    Result<bool> waitedAtLastStop(const Partition &partition, const kafka::Record &record)
    {
        if (!m_waitsForDelivery || m_begun.contains(partition))
            return false;
        return context().remembersInput(kafkaInputId(record));
    }

    Result<void> store(const kafka::Record &record, const std::stop_token &stop)
    {
        const auto dispatched = outlastStore([&] { return dispatch(record); }, stop);
        if (dispatched || dispatched.error().code == ErrorCode::Stopped)
            return dispatched;

        RawMessage failed = envelopeOf(record);
        failed.content = m_encoding ? m_encoding->decode(record.value) : record.value;
        // Some storage modes keep neither the value nor the source map.
        failed.error = u"%1\nThe record has %2."_s.arg(dispatched.error().message,
                                                       record.position.text());
        return storeAsError(failed, record.position, stop);
    }

    Result<void> dispatch(const kafka::Record &record)
    {
        if (record.value.isEmpty())
            return Error{ErrorCode::Invalid, u"The record is empty."_s};
        if (record.hasUnreadableHeaders)
            return Error{ErrorCode::Invalid, u"The record's headers cannot be read."_s};

        RawMessage raw = envelopeOf(record);
        if (context().splitting() != Splitting::Off)
            return dispatchBatch(std::move(raw), record.value);

        raw.content = record.value;
        if (m_encoding)
            decodeMessage(raw, *m_encoding);
        ASSIGN_OR_RETURN(const DispatchResult result, context().dispatch(std::move(raw)));
        if (result.response && result.notDelivered)
            result.notDelivered(); // Store the response; there is no peer to send it to.
        return {};
    }

    Result<void> dispatchBatch(RawMessage envelope, const QByteArray &content)
    {
        MemorySource bytes(content);
        DecodedBatch text(bytes, m_encoding.value_or(TextEncoding()));
        const Result<DispatchResult> result = m_encoding
            ? context().dispatchStream(std::move(envelope), text, {.decoding = &text})
            : context().dispatchStream(std::move(envelope), bytes, {});
        if (!result) {
            return Error{
                result.error().code,
                u"%1\nAny messages of the record before this fault have been processed."_s.arg(
                    result.error().message)};
        }
        if (result->messageId == 0)
            return Error{ErrorCode::Invalid, u"The record is a batch without a message."_s};
        return {};
    }

    RawMessage envelopeOf(const kafka::Record &record) const
    {
        RawMessage raw;
        raw.form = m_encoding ? ContentForm::Text : ContentForm::Binary;
        raw.sourceMap = kafkaSourceMap(record);
        raw.outputDurability = Durability::Durable;
        raw.duringOutage = DuringOutage::Wait;
        return raw;
    }

    // Each gap is stored as a failed message first, so that it stays visible until it is resolved.
    Result<void> continueBehind(kafka::SupervisedConsumer &consumer,
                                const kafka::Consumer::Gaps &gaps, const std::stop_token &stop)
    {
        for (const auto &[missing, oldest] : gaps) {
            RawMessage failed = envelopeOf({missing});
            failed.error =
                u"Kafka no longer has %1, so records may have been lost unread. The listener "
                "continues at the oldest record, offset %2%3. Have the missing ones sent again, "
                "and then resolve this error."_s.arg(
                    missing.text(), QString::number(oldest),
                    oldest < missing.offset ? u", so others may be repeated"_s : QString());
            RETURN_IF_ERROR(storeAsError(failed, missing, stop));
            RETURN_IF_ERROR(commit(consumer, {{missing.topic, missing.partition, oldest}}, stop));
        }
        return {};
    }

    Result<void> storeAsError(const RawMessage &failed, const kafka::Position &position,
                              const std::stop_token &stop)
    {
        // If storage is disabled, nothing else remains of it.
        Log::error("connector", u"The Kafka Listener cannot process a record"_s,
                   {{"channel", context().channelName()},
                    {"record", position.text()},
                    Log::confidential("reason", failed.error)});
        return outlastStore([&] { return context().storeAsError(failed); }, stop);
    }

    // Repeats `attempt` while it fails through a fault of the store.
    Result<void> outlastStore(const std::function<Result<void>()> &attempt,
                              const std::stop_token &stop)
    {
        for (;;) {
            const Result<void> stored = attempt();
            if (stored
                || (stored.error().code != ErrorCode::Io && stored.error().code != ErrorCode::Busy))
                return stored;
            report(u"The channel cannot store a record, so Kafka keeps it"_s, stored.error());
            if (!sleepUnlessStopped(longPause, stop))
                return Error{ErrorCode::Stopped, {}};
        }
    }

    Result<void> commit(kafka::SupervisedConsumer &consumer, const kafka::Positions &next,
                        const std::stop_token &stop)
    {
        for (;;) {
            const Result<void> committed = consumer.commit(next);
            if (committed)
                m_hasFailedSinceCommit = false;
            if (committed || committed.error().code == ErrorCode::Conflict)
                return committed;
            report(u"Cannot commit an offset"_s, committed.error());
            if (!sleepUnlessStopped(shortPause, stop))
                return Error{ErrorCode::Stopped, {}};
        }
    }

    bool waitForDelivery(Clock::time_point deadline, const std::stop_token &stop)
    {
        return !m_waitsForDelivery || context().waitForQueues(deadline, stop);
    }

    void setWorking(ConnectionState state, const QString &text)
    {
        setFailing(false);
        m_lastProblem.clear();
        context().connectionChanged(state, text);
    }

    // An outage raises one error, although its text changes with the broker that was tried last.
    void report(const QString &problem, const Error &error)
    {
        if (error.code == ErrorCode::Stopped)
            return;
        setFailing(true);
        if (std::exchange(m_lastProblem, problem) == problem)
            return;
        const QString text = u"%1: %2"_s.arg(problem, error.message);
        context().connectionChanged(ConnectionState::Failure, text);
        Log::warning("connector", u"The Kafka Listener cannot receive"_s,
                     {{"channel", context().channelName()}, Log::reason({error.code, text})});
        context().reportSourceError(text);
    }

    const std::optional<TextEncoding> m_encoding; // Not set for binary values.
    const bool m_waitsForDelivery;
    // While the thread runs, only it uses these.
    kafka::Subscription m_subscription;
    kafka::ClientSettings m_settings;
    std::map<Partition, kafka::Record> m_uncommitted; // The channel has these already.
    std::set<Partition> m_begun; // Those with a commit since the start.
    bool m_hasFailedSinceCommit = false;
    QString m_lastProblem;
    std::jthread m_thread;
};

Result<std::unique_ptr<SourceConnector>> createKafkaListener(ConnectorContext &context)
{
    const PropertyTree &properties = context.config().properties;
    RETURN_IF_ERROR(kafka::ClientSettings::from(properties));

    kafka::Subscription subscription{kafka::commaSeparated(properties, "topics"),
                                     properties.trimmed("groupId")};
    if (subscription.topics.isEmpty())
        return Error{ErrorCode::Invalid, u"topics is empty."_s};
    for (const QString &topic : std::as_const(subscription.topics))
        RETURN_IF_ERROR(kafka::checkTopicName(u"topics"_s, topic));
    if (subscription.group.isEmpty())
        return Error{ErrorCode::Invalid, u"groupId is empty."_s};
    if (properties.trimmed("startAt") == u"NEWEST")
        subscription.start = kafka::Subscription::Start::Newest;
    subscription.memberName = "millrace-" + QUuid::createUuid().toByteArray(QUuid::Id128).left(8);

    std::optional<TextEncoding> encoding;
    if (!properties.flag("binary", false)) {
        ASSIGN_OR_RETURN(encoding, TextEncoding::from(properties));
    }
    return std::unique_ptr<SourceConnector>(
        std::make_unique<KafkaListener>(context, subscription, encoding));
}

} // namespace

ConnectorType kafkaListenerDescriptor()
{
    ConnectorType type = kafkaDescriptor(ConnectorMode::Source, kafkaListenerSpecs());
    type.transportName = u"Kafka Listener"_s;
    type.propertiesClass = "millrace.connectors.KafkaListenerProperties";
    type.sourceMapKeys = kafkaSourceMap({}).keys();
    type.sampleSourceMap = [](const PropertyTree &properties) {
        return kafkaSourceMap({{kafka::commaSeparated(properties, "topics").value(0)}});
    };
    type.channelProblems = kafkaOrderProblems;
    type.createSource = createKafkaListener;
    return type;
}

} // namespace millrace
