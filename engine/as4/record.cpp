// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/as4/record.h"

#include "engine/base/literals.h"
#include "engine/model/messaging/as4_summary.h"
#include "engine/store/spool/spool.h"

#include <QCryptographicHash>
#include <QDataStream>
#include <QJsonDocument>
#include <QJsonObject>
#include <QUuid>

namespace millrace::as4 {

namespace {

constexpr qint64 hourMilliseconds = 3'600'000;

// These follow the summary in the stored format.
template<typename T>
auto detailFields(T &t)
{
    return std::tie(t.messageKey, t.groupKey, t.token, t.sourceDigest, t.sourceType,
                    t.missingReceipts, t.failures, t.duplicates, t.receivedBytes, t.position,
                    t.receiptEvent, t.expires);
}

Error damagedRecord()
{
    return {ErrorCode::Corrupt, u"The record of an AS4 transfer is damaged"_s};
}

QString hashOf(const QStringList &parts)
{
    QCryptographicHash hash(QCryptographicHash::Sha256);
    for (const QString &part : parts)
        hash.addData(QByteArray(part.toUtf8() + '\0'));
    return QString::fromLatin1(hash.result().toHex());
}

} // namespace

Result<QByteArray> Record::encode() const
{
    const Result<QByteArray> message = header.id.isEmpty() ? QByteArray()
                                                           : writeEnvelope({.user = header});
    const Result<QByteArray> fragment = group ? writeEnvelope(*group) : QByteArray();
    if (!message || !fragment)
        return message ? fragment.error() : message.error();
    QByteArray encoded;
    QDataStream stream(&encoded, QDataStream::WriteOnly);
    writeSummary(stream, *this);
    std::apply([&](const auto &...fields) { (stream << ... << fields); }, detailFields(*this));
    stream << *message << *fragment << QList<qint64>(payloadSizes.begin(), payloadSizes.end())
           << qint64(references.size());
    for (const std::vector<Reference> &attempt : references) {
        stream << qint64(attempt.size());
        for (const Reference &each : attempt)
            stream << each.uri << each.digest << each.algorithm << each.transforms
                   << each.inclusivePrefixes;
    }
    return encoded;
}

Result<Record> Record::decode(const QByteArray &encoded)
{
    Record record;
    QDataStream stream(encoded);
    if (!readSummary(stream, record))
        return damagedRecord();

    std::apply([&](auto &...fields) { (stream >> ... >> fields); }, detailFields(record));
    QByteArray message;
    QByteArray fragment;
    QList<qint64> sizes;
    qint64 count = 0;
    stream >> message >> fragment >> sizes >> count;
    record.payloadSizes.assign(sizes.begin(), sizes.end());
    record.references.resize(size_t(count));
    for (std::vector<Reference> &attempt : record.references) {
        stream >> count;
        attempt.resize(size_t(count));
        for (Reference &each : attempt)
            stream >> each.uri >> each.digest >> each.algorithm >> each.transforms
                >> each.inclusivePrefixes;
    }

    if (stream.status() != QDataStream::Ok)
        return damagedRecord();
    if (!message.isEmpty()) {
        const Result<Message, Fault> read = readEnvelope(message);
        if (!read || !read->user)
            return damagedRecord();
        record.header = *read->user;
    }

    if (!fragment.isEmpty()) {
        const Result<Message, Fault> read = readEnvelope(fragment);
        if (!read || !read->user || !read->fragment)
            return damagedRecord();
        record.group = *read;
    }
    return record;
}

Result<Transfer> Record::decodeSummary(const QByteArray &encoded)
{
    Transfer transfer;
    QDataStream stream(encoded);
    if (!readSummary(stream, transfer))
        return damagedRecord();
    return transfer;
}

bool Record::isFinished() const
{
    return expires != 0;
}

bool Record::isTransmitting() const
{
    return state == TransferState::Sending || state == TransferState::WaitingForPull;
}

QString Record::folder() const
{
    return u"%1/%2"_s.arg(QLatin1String(transfersFolder)).arg(id);
}

QString Record::payloadName(size_t index) const
{
    return folder() + u"/payload-%1"_s.arg(index);
}

QString Record::groupFolder() const
{
    return folder() + u"/group-"_s + groupKey.left(16);
}

QString Record::fragmentName(qint64 number) const
{
    return groupFolder() + u'/' + QString::number(number);
}

QString Record::sourceName() const
{
    return folder() + u"/source"_s;
}

Result<void> Record::keepMessage(Spool &spool, UserMessage message)
{
    payloadSizes.clear();
    size = 0;
    for (Payload &payload : message.payloads) {
        const Blob content = std::exchange(payload.content, {});
        RETURN_IF_ERROR(spool.keep(payloadName(payloadSizes.size()), content));
        payloadSizes.push_back(content.size());
        size += content.size();
    }
    messageId = message.id;
    conversationId = message.conversationId;
    header = std::move(message);
    return {};
}

Result<UserMessage> Record::openMessage(const Spool &spool) const
{
    UserMessage message = header;
    for (size_t i = 0; i < message.payloads.size(); ++i) {
        Result<Blob> content = spool.open(payloadName(i));
        if (!content && content.error().code == ErrorCode::NotFound)
            return Error{ErrorCode::Corrupt, content.error().message};
        if (!content)
            return content.error();
        message.payloads[i].content = std::move(*content);
    }
    return message;
}

Change::NewEvent &Change::note(const char *name, const QString &detail, qint64 fragment)
{
    events.push_back({{.name = QString::fromLatin1(name), .fragment = fragment, .detail = detail}});
    return events.back();
}

Change::NewEvent &Change::noteError(const char *name, const QString &detail, qint64 fragment)
{
    constexpr qsizetype maxErrorLength = 2000; // Partners choose some of these texts.
    record.error = detail.left(maxErrorLength);
    NewEvent &event = note(name, record.error, fragment);
    event.isError = true;
    return event;
}

void Change::notify(const Agreement &agreement, bool Policy::Notify::*setting)
{
    const QString &target = agreement.profile.notificationTarget;
    if (target.isEmpty() || !(agreement.policy.notify.*setting))
        return;
    const QJsonObject notification{
        {u"event"_s, events.back().name},
        {u"detail"_s, events.back().detail},
        {u"transfer"_s, record.id},
        {u"direction"_s, record.direction == Direction::Outbound ? u"outbound"_s : u"inbound"_s},
        {u"profile"_s, record.profile},
        {u"messageId"_s, record.messageId},
        {u"conversationId"_s, record.conversationId},
        {u"groupId"_s, record.groupId},
        {u"channelId"_s, record.channelId},
        {u"channelMessageId"_s, record.channelMessageId}};
    outbox.push_back({OutboxItem::Kind::Notification, target,
                      QJsonDocument(notification).toJson(QJsonDocument::Compact)});
}

void Change::finish(TransferState state, const Agreement &agreement, const MshOptions &options)
{
    record.state = state;
    record.due = 0;
    record.group.reset();
    // Duplicates and late fragments are recognized only as long as the record exists.
    const qint64 retention = std::max(
        {options.configuration()->settings.retentionDays * 24 * hourMilliseconds,
         agreement.policy.duplicateWindowHours * hourMilliseconds, 2 * agreement.joinTimeout(),
         24 * hourMilliseconds});
    record.expires = state == TransferState::Failed ? neverExpires : options.now() + retention;
    if (state != TransferState::Failed && state != TransferState::Expired
        && state != TransferState::Rejected) {
        record.error.clear();
        record.fragmentsDone = record.fragmentCount;
        // Those of an inbound group are needed to recognize retransmissions.
        dropsFragments = record.direction == Direction::Outbound;
        fragments.clear();
    }
}

QString outboundKey(const QString &id)
{
    return hashOf({id});
}

QString inboundKey(const Profile &profile, const QString &id)
{
    return hashOf({profile.partner.type, profile.partner.id, profile.own.type, profile.own.id,
                   profile.agreement, profile.pmodeId, profile.serviceType, profile.service,
                   profile.action, profile.mpc, id});
}

QString newEbmsId()
{
    return QUuid::createUuid().toString(QUuid::WithoutBraces) + u"@millrace"_s;
}

} // namespace millrace::as4
