// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/connectors/kafka/kafka_listener.h"

#include "engine/base/literals.h"
#include "engine/base/log.h"
#include "engine/base/stoppable_sleep.h"
#include "engine/base/thread_name.h"
#include "engine/channel/spi/retrying_source.h"
#include "engine/connectors/kafka/kafka_descriptor.h"
#include "engine/connectors/kafka/lanes.h"
#include "engine/connectors/shared_properties.h"

#include <QUuid>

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
         .help = SpecText::tr("Commits a record, and takes the next of its partition, only when it "
                              "has left this channel's queues. Another engine can then take over "
                              "in order.")}};
    return joinSpecs({own,
                      kafkaContentSpecs(SpecText::tr("Stores the value of each record as Base64.")),
                      sourceConnectorSpecs()});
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
        : RetryingSource(context), m_intake(context, std::move(encoding)),
          m_subscription(std::move(subscription))
    {}

    Result<void> start() override
    {
        ASSIGN_OR_RETURN(m_settings, loadKafkaSettings(context()));
        resetFailing();
        m_lastProblem.clear();
        m_subscription.limits = context().limits().message;
        if (context().splitting() != Splitting::Off) // The limit is for each of its messages.
            m_subscription.maxValueBytes = std::numeric_limits<qint64>::max();
        else
            m_subscription.maxValueBytes = m_subscription.limits.inputBytes;
        if (properties().trimmed("startAt") == u"NEWEST")
            m_lanes.distrustOffsets();
        RETURN_IF_ERROR(disownForeignInputs());
        m_thread = std::jthread([this](const std::stop_token &stop) { run(stop); });
        return {};
    }

    void stop() override { m_thread = {}; }
    QString endpoint() const override { return kafkaSummary(properties()); }
    bool isFailing() const override
    {
        return RetryingSource::isFailing() || m_intake.isHeldUpByStore();
    }
    // Also without Wait for delivery, which may have been on when they were read.
    bool awaitsDelivery() override { return true; }

private:
    using Clock = std::chrono::steady_clock;
    using Consumer = kafka::Consumer;
    static constexpr std::chrono::milliseconds commitInterval{40};
    static constexpr std::chrono::seconds shortPause{1};
    static constexpr std::chrono::seconds longPause{10};

    // They were read with other settings, so this group cannot tell what has become of them.
    Result<void> disownForeignInputs()
    {
        DeliveryWatch *const watch = context().deliveryWatch();
        if (!watch)
            return {};
        for (const AwaitedInput &input : watch->held()) {
            if (!m_intake.isResponsibleFor(input))
                RETURN_IF_ERROR(watch->disown(input));
        }
        return {};
    }

    void run(const std::stop_token &stop)
    {
        const ThreadName name(
            u"Kafka Receiver on %1 (%2)"_s.arg(context().channelName(), context().channelId()));
        while (!stop.stop_requested()) {
            const Result<void> consumed = unlessOutOfMemory([&] { return beMember(stop); });
            m_lanes.close();
            m_lanes.forget();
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
    Result<void> beMember(const std::stop_token &stop)
    {
        if (!isFailing())
            context().connectionChanged(ConnectionState::Connecting, endpoint());
        kafka::SupervisedConsumer consumer(m_subscription, context().haltToken());
        RETURN_IF_ERROR(consumer.open(m_settings));
        m_isOutageReported = false;

        const Result<Consumer::Gaps> gaps = consume(consumer, stop);
        m_lanes.close();
        if (!gaps && gaps.error().code == ErrorCode::Conflict)
            return gaps.error();
        const kafka::Positions finished = m_lanes.toCommit();
        const bool hadFailed = m_hasFailedSinceCommit;
        RETURN_IF_ERROR(commitForSure(consumer, finished, stop));
        if (gaps)
            return continueBehind(consumer, *gaps, finished, stop);
        m_hasFailedSinceCommit = hadFailed;
        return gaps.error();
    }

    // Returns no gaps at a stop.
    Result<Consumer::Gaps> consume(kafka::SupervisedConsumer &consumer, const std::stop_token &stop)
    {
        Clock::time_point nextCommit;
        while (!stop.stop_requested()) {
            ASSIGN_OR_RETURN(Consumer::Events events, consumer.poll(commitInterval));
            for (Consumer::Event &event : events) {
                if (auto *gaps = std::get_if<Consumer::Gaps>(&event))
                    return std::move(*gaps);
                RETURN_IF_ERROR(handle(consumer, std::move(event), stop));
            }
            RETURN_IF_ERROR(m_lanes.regulate(consumer));
            if (Clock::now() < nextCommit)
                continue;

            nextCommit = Clock::now() + commitInterval;
            const Result<void> committed = commit(consumer, m_lanes.toCommit());
            if (!committed && committed.error().code == ErrorCode::Conflict)
                return committed.error();
            if (!committed)
                nextCommit = Clock::now() + shortPause;
        }
        return Consumer::Gaps();
    }

    Result<void> handle(kafka::SupervisedConsumer &consumer, Consumer::Event event,
                        const std::stop_token &stop)
    {
        if (auto *record = std::get_if<kafka::Record>(&event)) {
            kafka::Lane &lane = m_lanes.at(record->position);
            return lane.add(std::move(*record));
        }
        // If the position stayed before offsets without records, their expiry would look like a
        // loss.
        if (const auto *end = std::get_if<Consumer::End>(&event))
            return m_lanes.at(end->next).addEnd(end->next.offset);

        if (std::holds_alternative<Consumer::Revoked>(event)) {
            m_lanes.close();
            RETURN_IF_ERROR(commitForSure(consumer, m_lanes.toCommit(), stop));
            m_lanes.forget();
            return consumer.handOver();
        }
        // While one leader is unreachable, records of other partitions still arrive.
        if (const auto *unreachable = std::get_if<Consumer::Unreachable>(&event)) {
            setFailing(true);
            if (!std::exchange(m_isOutageReported, true))
                report(u"Cannot reach Kafka"_s, {ErrorCode::Io, unreachable->reason});
            return {};
        }

        if (const auto *assigned = std::get_if<Consumer::Assigned>(&event))
            RETURN_IF_ERROR(m_lanes.open(consumer, assigned->partitions, context().haltToken()));
        m_isOutageReported = false;
        setWorking(ConnectionState::Connected, endpoint());
        return {};
    }

    // Each gap is stored as a failed message first, so that it stays visible until it is resolved.
    // The lanes may have `finished` some of its records from memory.
    Result<void> continueBehind(kafka::SupervisedConsumer &consumer, const Consumer::Gaps &gaps,
                                const kafka::Positions &finished, const std::stop_token &stop)
    {
        for (Consumer::Gap gap : gaps) {
            const auto reached = std::ranges::find(finished, gap.missing.place(),
                                                   &kafka::Position::place);
            if (reached != finished.end() && reached->offset >= gap.oldest)
                continue;
            if (reached != finished.end())
                gap.missing = *reached;
            RETURN_IF_ERROR(m_intake.storeGap(gap, stop));
            RETURN_IF_ERROR(commitForSure(
                consumer, {{gap.missing.topic, gap.missing.partition, gap.oldest}}, stop));
        }
        return {};
    }

    // Reports a failure, unless that is the loss of the partitions.
    Result<void> commit(kafka::SupervisedConsumer &consumer, const kafka::Positions &next)
    {
        if (next.empty())
            return {};
        const Result<void> committed = m_lanes.commit(consumer, next);
        if (committed) {
            m_hasFailedSinceCommit = false;
            setWorking(m_lanes.isBusy() ? ConnectionState::Receiving : ConnectionState::Idle, {});
        } else if (committed.error().code != ErrorCode::Conflict) {
            report(u"Cannot commit an offset"_s, committed.error());
        }
        return committed;
    }

    // Repeats the commit until it succeeds, the partitions are lost, or `stop` is requested.
    Result<void> commitForSure(kafka::SupervisedConsumer &consumer, const kafka::Positions &next,
                               const std::stop_token &stop)
    {
        for (;;) {
            const Result<void> committed = commit(consumer, next);
            if (committed || committed.error().code == ErrorCode::Conflict)
                return committed;
            if (!sleepUnlessStopped(shortPause, stop))
                return Error{ErrorCode::Stopped, {}};
        }
    }

    void setWorking(ConnectionState state, const QString &text)
    {
        setFailing(false);
        m_lastProblem.clear();
        if (!m_intake.isHeldUpByStore())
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

    kafka::RecordIntake m_intake;
    // While the thread runs, only it uses these.
    kafka::Subscription m_subscription;
    kafka::ClientSettings m_settings;
    kafka::Lanes m_lanes{m_intake};
    bool m_isOutageReported = false;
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
    type.sourceMapKeys = kafka::sourceMapOf({}).keys();
    type.sampleSourceMap = [](const PropertyTree &properties) {
        return kafka::sourceMapOf({{kafka::commaSeparated(properties, "topics").value(0)}});
    };
    type.channelProblems = kafkaOrderProblems;
    type.createSource = createKafkaListener;
    return type;
}

} // namespace millrace
