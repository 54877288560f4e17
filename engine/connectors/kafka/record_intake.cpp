// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/connectors/kafka/record_intake.h"

#include "engine/base/byte_source.h"
#include "engine/base/literals.h"
#include "engine/base/log.h"
#include "engine/base/stoppable_sleep.h"
#include "engine/model/values/multi_map.h"

#include <QCryptographicHash>
#include <QScopeGuard>

namespace millrace::kafka {

namespace {

QString shortDigestOf(std::initializer_list<QByteArrayView> parts)
{
    QCryptographicHash hash(QCryptographicHash::Sha256);
    for (const QByteArrayView part : parts) {
        hash.addData(part);
        hash.addData("\n");
    }
    return QString::fromLatin1(hash.result().left(12).toHex());
}

// The offsets of another cluster or group say nothing about a record.
QString keyPrefixOf(const ConnectorContext &context)
{
    const PropertyTree &settings = context.config().properties;
    return shortDigestOf({context.channelId().toUtf8(), settings.value("servers"),
                          settings.value("groupId"), settings.value("topics")})
        + u'-';
}

void noteDispatched(const DispatchResult &result, AwaitedInput &input)
{
    input.messages.push_back(result.messageId);
    const bool isInSourceQueue = result.sourceStatus == MessageStatus::Received;
    input.mayBeUnfinished |= result.isLeftUnfinished || isInSourceQueue;
}

} // namespace

ValueMap sourceMapOf(const Record &record)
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
            {u"tombstone"_s, record.isValueNull},
            {u"headers"_s, MultiMap::fromPairs(MultiMap::Kind::Parameters, headers)}};
}

Position positionIn(const ValueMap &sourceMap)
{
    return {sourceMap.value(u"topic"_s).toText(), sourceMap.value(u"partition"_s).toText().toInt(),
            sourceMap.value(u"offset"_s).toText().toLongLong()};
}

RecordIntake::RecordIntake(ConnectorContext &context, std::optional<TextEncoding> encoding)
    : m_context(context), m_encoding(std::move(encoding)),
      m_waitsForDelivery(context.config().properties.flag("waitForDelivery", true)),
      m_keyPrefix(keyPrefixOf(context)),
      m_threads(SourceSettings::from(context.config().properties).processingThreads)
{}

DeliveryWatch *RecordIntake::watch() const
{
    return m_waitsForDelivery ? m_context.deliveryWatch() : nullptr;
}

// A topic that is made anew has other records at the same offsets.
QString RecordIntake::keyOf(const Record &record) const
{
    return m_keyPrefix
        + shortDigestOf(
               {record.position.text().toUtf8(), record.key.value_or(QByteArray()), record.value});
}

bool RecordIntake::isResponsibleFor(const AwaitedInput &input) const
{
    return m_waitsForDelivery && input.key().startsWith(m_keyPrefix);
}

Result<void> RecordIntake::store(const Record &record, const QString &key, AwaitedInput &input,
                                 const std::stop_token &stop)
{
    const std::optional<FairSemaphore::Permit> thread = m_threads.acquire(stop);
    if (!thread)
        return Error{ErrorCode::Stopped, {}};

    RawMessage envelope = envelopeOf(record);
    if (m_waitsForDelivery)
        envelope.sourceMap.insert(MapKey::awaitedInput, key);
    input.sourceMap = envelope.sourceMap;
    input.sourceMap.insert(MapKey::batchComplete, false);
    Result<void> stored = outlastStore([&] { return dispatch(envelope, record, input); }, stop);
    if (!stored && stored.error().code != ErrorCode::Stopped) {
        RawMessage failed = envelopeOf(record);
        failed.content = m_encoding ? m_encoding->decode(record.value) : record.value;
        // Some storage modes keep neither the value nor the source map.
        failed.error = u"%1\nThe record has %2."_s.arg(stored.error().message,
                                                       record.position.text());
        stored = storeAsError(failed, record.position, stop);
    }

    if (stored)
        input.sourceMap.remove(MapKey::batchComplete);
    return stored;
}

Result<void> RecordIntake::storeGap(const Consumer::Gap &gap, const std::stop_token &stop)
{
    const auto &[missing, oldest] = gap;
    RawMessage failed = envelopeOf({missing});
    failed.error = u"Kafka no longer has %1, so records may have been lost unread. The listener "
                   "continues at the oldest record, offset %2%3. Have the missing ones sent again, "
                   "and then resolve this error."_s.arg(
                       missing.text(), QString::number(oldest),
                       oldest < missing.offset ? u", so others may be repeated"_s : QString());
    return storeAsError(failed, missing, stop);
}

RawMessage RecordIntake::envelopeOf(const Record &record) const
{
    RawMessage raw;
    raw.form = m_encoding ? ContentForm::Text : ContentForm::Binary;
    raw.sourceMap = sourceMapOf(record);
    raw.outputDurability = Durability::Durable;
    raw.duringOutage = DuringOutage::Wait;
    return raw;
}

Result<void> RecordIntake::dispatch(RawMessage envelope, const Record &record, AwaitedInput &input)
{
    if (!record.damage.isEmpty())
        return Error{ErrorCode::Invalid, record.damage};
    if (m_context.splitting() != Splitting::Off && !record.value.isEmpty())
        return dispatchBatch(std::move(envelope), record.value, input);

    envelope.content = record.value;
    envelope.isWhole = true;
    if (m_encoding)
        decodeMessage(envelope, *m_encoding);
    ASSIGN_OR_RETURN(const DispatchResult result, m_context.dispatch(std::move(envelope)));
    noteDispatched(result, input);
    if (result.response && result.notDelivered)
        result.notDelivered(); // Store the response; there is no peer to send it to.
    return {};
}

Result<void> RecordIntake::dispatchBatch(RawMessage envelope, const QByteArray &content,
                                         AwaitedInput &input)
{
    MemorySource bytes(content);
    DecodedBatch text(bytes, m_encoding.value_or(TextEncoding()));
    StreamOptions options;
    options.onDispatched = [&input](const DispatchResult &each) { noteDispatched(each, input); };
    options.decoding = m_encoding ? &text : nullptr;
    const Result<DispatchResult> result = m_encoding
        ? m_context.dispatchStream(std::move(envelope), text, options)
        : m_context.dispatchStream(std::move(envelope), bytes, options);
    if (!result) {
        return Error{result.error().code,
                     u"%1\nAny messages of the record before this fault have been processed."_s.arg(
                         result.error().message)};
    }
    if (result->messageId == 0)
        return Error{ErrorCode::Invalid, u"The record is a batch without a message."_s};
    return {};
}

Result<void> RecordIntake::storeAsError(const RawMessage &failed, const Position &position,
                                        const std::stop_token &stop)
{
    // If storage is disabled, nothing else remains of it.
    Log::error("connector", u"The Kafka Listener cannot process a record"_s,
               {{"channel", m_context.channelName()},
                {"record", position.text()},
                Log::confidential("reason", failed.error)});
    return outlastStore([&] { return m_context.storeAsError(failed); }, stop);
}

// Repeats `attempt` while it fails through a fault of the store.
Result<void> RecordIntake::outlastStore(const std::function<Result<void>()> &attempt,
                                        const std::stop_token &stop)
{
    const auto isFaultOfStore = [](const Result<void> &result) {
        return !result
            && (result.error().code == ErrorCode::Io || result.error().code == ErrorCode::Busy);
    };
    Result<void> stored = attempt();
    if (!isFaultOfStore(stored))
        return stored;

    const auto goOn = qScopeGuard([this] { --m_heldUpCalls; });
    if (m_heldUpCalls++ == 0) {
        const QString text = u"The channel cannot store a record, so Kafka keeps it: "_s
            + stored.error().message;
        m_context.connectionChanged(ConnectionState::Failure, text);
        Log::warning(
            "connector", u"The Kafka Listener cannot receive"_s,
            {{"channel", m_context.channelName()}, Log::reason({stored.error().code, text})});
        m_context.reportSourceError(text);
    }
    while (isFaultOfStore(stored)) {
        if (!sleepUnlessStopped(std::chrono::seconds(10), stop))
            return Error{ErrorCode::Stopped, {}};
        stored = attempt();
    }
    return stored;
}

} // namespace millrace::kafka
