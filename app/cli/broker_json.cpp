// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/broker_json.h"

#include "app/cli/message_json.h"
#include "engine/base/literals.h"

#include <QJsonArray>

namespace millrace {

namespace {

template<typename T, typename Convert>
QJsonArray brokerRows(const std::vector<T> &items, const Convert &convert)
{
    QJsonArray rows;
    for (const T &item : items)
        rows.append(convert(item));
    return rows;
}

QJsonValue amqpValueJson(const QVariant &value)
{
    return value.typeId() == QMetaType::QByteArray
        ? QString::fromLatin1(value.toByteArray().toHex())
        : QJsonValue::fromVariant(value);
}

QJsonObject brokerDestinationJson(const broker::DestinationStatus &each)
{
    const QStringList origins{u"ADMINISTRATOR"_s, u"AUTOMATIC"_s, u"TEMPORARY"_s, u"SYSTEM"_s};
    return {{u"address"_s, each.name.address()},
            {u"origin"_s, origins.value(int(each.origin))},
            {u"messages"_s, each.messages},
            {u"bytes"_s, each.bytes},
            {u"unacknowledged"_s, each.unacknowledged},
            {u"producers"_s, each.producers},
            {u"consumers"_s, each.consumers},
            {u"peakMessages"_s, each.peakMessages},
            {u"messagesIn"_s, each.messagesIn},
            {u"messagesOut"_s, each.messagesOut},
            {u"messagesDead"_s, each.messagesDead},
            {u"settings"_s, brokerJson(broker::toValues(each.settings))}};
}

QJsonObject brokerSubscriptionJson(const broker::SubscriptionStatus &each)
{
    return {{u"id"_s, each.id},
            {u"address"_s, each.destination.address()},
            {u"clientId"_s, each.clientId},
            {u"name"_s, each.name},
            {u"selector"_s, each.selector},
            {u"durable"_s, each.isDurable},
            {u"shared"_s, each.isShared},
            {u"messages"_s, each.messages},
            {u"unacknowledged"_s, each.unacknowledged},
            {u"consumers"_s, each.consumers}};
}

QJsonObject brokerConsumerJson(const broker::ConsumerStatus &each)
{
    return {{u"id"_s, each.id},
            {u"connection"_s, each.connection},
            {u"subscription"_s, each.subscription},
            {u"address"_s, each.destination.address()},
            {u"selector"_s, each.selector},
            {u"active"_s, each.isActive},
            {u"credit"_s, each.credit},
            {u"unacknowledged"_s, each.unacknowledged},
            {u"acknowledged"_s, each.acknowledged}};
}

QJsonObject brokerConnectionJson(const broker::ConnectionStatus &each)
{
    return {{u"id"_s, each.id},
            {u"clientId"_s, each.clientId},
            {u"address"_s, each.address},
            {u"user"_s, each.user},
            {u"since"_s, timestampToJson(each.since)},
            {u"producers"_s, each.producers},
            {u"consumers"_s, each.consumers}};
}

QJsonObject brokerTransactionJson(const broker::TransactionStatus &each)
{
    return {{u"id"_s, each.id},
            {u"connection"_s, each.connection},
            {u"since"_s, timestampToJson(each.since)},
            {u"sends"_s, each.sends},
            {u"acknowledgements"_s, each.acknowledgements}};
}

QJsonObject brokerHeadersJson(const broker::QueuedMessage &queued)
{
    const AmqpMessage &message = queued.message;
    QJsonObject properties;
    for (auto property = message.properties.begin(); property != message.properties.end();
         ++property)
        properties.insert(property.key(), amqpValueJson(*property));
    QJsonObject json{{u"number"_s, queued.sequence},
                     {u"address"_s, queued.destination.address()},
                     {u"size"_s, queued.size},
                     {u"expiry"_s, timestampToJson(queued.expiry)},
                     {u"delivered"_s, queued.isDelivered},
                     {u"persistent"_s, message.header.isDurable},
                     {u"priority"_s, message.header.priority},
                     {u"deliveryCount"_s, message.header.deliveryCount},
                     {u"messageId"_s, amqpValueJson(message.messageId)},
                     {u"correlationId"_s, amqpValueJson(message.correlationId)},
                     {u"properties"_s, properties}};
    if (!queued.damage.isEmpty())
        json.insert(u"damage"_s, queued.damage);
    return json;
}

QJsonObject brokerTraceJson(const broker::MessageTrace &trace)
{
    const auto stepJson = [](const broker::TraceEvent &event) {
        return QJsonObject{{u"step"_s, int(event.step)},
                           {u"microseconds"_s, event.microseconds},
                           {u"consumer"_s, event.consumer}};
    };
    return {{u"number"_s, trace.sequence},         {u"address"_s, trace.destination.address()},
            {u"producer"_s, trace.producer},       {u"arrival"_s, timestampToJson(trace.arrival)},
            {u"persistent"_s, trace.isPersistent}, {u"steps"_s, brokerRows(trace.events, stepJson)},
            {u"deathReason"_s, trace.deathReason}};
}

} // namespace

QJsonObject brokerJson(const broker::SettingValues &values)
{
    QJsonObject json;
    for (auto value = values.begin(); value != values.end(); ++value)
        json.insert(value.key(), *value);
    return json;
}

QJsonObject brokerJson(const broker::Status &status)
{
    const QStringList states{u"STOPPED"_s, u"ONLINE"_s, u"OFFLINE"_s};
    return {{u"state"_s, states.value(int(status.state))},
            {u"url"_s, status.url},
            {u"problem"_s, status.problem},
            {u"destinations"_s, brokerRows(status.destinations, brokerDestinationJson)},
            {u"subscriptions"_s, brokerRows(status.subscriptions, brokerSubscriptionJson)},
            {u"consumers"_s, brokerRows(status.consumers, brokerConsumerJson)},
            {u"connections"_s, brokerRows(status.connections, brokerConnectionJson)},
            {u"transactions"_s, brokerRows(status.transactions, brokerTransactionJson)}};
}

QJsonObject brokerJson(const broker::BrowsePage &page)
{
    return {{u"messages"_s, brokerRows(page.messages, brokerHeadersJson)},
            {u"next"_s, page.next ? QJsonValue(*page.next) : QJsonValue()}};
}

QJsonObject brokerJson(const broker::QueuedMessage &queued)
{
    QJsonObject json = brokerHeadersJson(queued);
    if (const QByteArray &body = queued.message.body;
        queued.message.bodyKind == AmqpMessage::BodyKind::Binary)
        json.insert(u"bodyBase64"_s, QString::fromLatin1(body.toBase64()));
    else
        json.insert(u"body"_s, QString::fromUtf8(body));
    return json;
}

QJsonObject brokerJson(const std::vector<broker::MessageTrace> &traces)
{
    return {{u"messages"_s, brokerRows(traces, brokerTraceJson)}};
}

} // namespace millrace
