// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Services that answer at once from public members, and record the changes that they are asked
/// for. UI thread only.

#include "engine/api/broker_service.h"
#include "engine/api/publisher_service.h"
#include "engine/base/literals.h"
#include "tests/ui/call_log.h"

namespace millrace::ui::test {

class FakeBroker : public BrokerService, public CallLog
{
public:
    broker::Status state;
    std::map<broker::SubscriptionId, std::vector<broker::QueuedMessage>> queues;
    std::vector<broker::MessageTrace> recent;
    broker::Settings savedSettings;
    broker::DestinationSettings savedDestination;
    broker::BrowseRequest browsed;
    AmqpMessage sent;
    int polls = 0;
    int loads = 0; ///< Reads that would load a stopped broker.

    Answer<broker::Status> status() override
    {
        ++polls;
        return answer(state);
    }
    Answer<void> goOnline(std::optional<int>) override { return note(u"online"_s); }
    Answer<void> goOffline() override { return note(u"offline"_s); }
    Answer<broker::Settings> settings() override { return answer(savedSettings); }
    Answer<void> setSettings(const broker::Settings &settings,
                             const Original<broker::Settings> &) override
    {
        savedSettings = settings;
        return note(u"settings"_s);
    }
    Answer<void> setUser(const QString &name, const std::optional<QString> &password) override
    {
        return note(u"user %1 %2"_s.arg(name, password.value_or(u"removed"_s)));
    }
    Answer<void> saveDestination(const broker::DestinationName &name,
                                 const broker::DestinationSettings &settings,
                                 const Original<broker::DestinationSettings> &original) override
    {
        const auto stored = findItemBy(state.destinations, &broker::DestinationStatus::name, name);
        const Result<void> checked = original.check(stored ? std::optional(stored->settings)
                                                           : std::nullopt);
        if (!checked)
            return readyFuture(Result<void>(checked.error()));
        savedDestination = settings;
        return note(u"save "_s + name.address());
    }
    Answer<void> pause(const broker::DestinationName &name, broker::Pause pause) override
    {
        return note(u"pause %1 %2"_s.arg(name.address()).arg(int(pause)));
    }
    Answer<qint64> purge(const broker::DestinationName &name, broker::Disposal disposal) override
    {
        return note(u"purge "_s + name.address() + text(disposal), qint64(7));
    }
    Answer<void> removeDestination(const broker::DestinationName &name, broker::Disposal disposal,
                                   const Original<broker::DestinationSettings> &) override
    {
        return note(u"remove "_s + name.address() + text(disposal));
    }
    Answer<qint64> purgeSubscription(broker::SubscriptionId id, broker::Disposal disposal) override
    {
        return note(u"purge %1"_s.arg(id) + text(disposal), qint64(1));
    }
    Answer<void> removeSubscription(broker::SubscriptionId id, broker::Disposal disposal) override
    {
        return note(u"remove %1"_s.arg(id) + text(disposal));
    }
    Answer<void> closeConnection(broker::ConnectionId id) override
    {
        return note(u"close %1"_s.arg(id));
    }
    Answer<void> rollBack(broker::TransactionId id) override
    {
        return note(u"roll back %1"_s.arg(id));
    }
    Answer<broker::BrowsePage> browse(const broker::BrowseRequest &request) override
    {
        ++loads;
        browsed = request;
        broker::BrowsePage page;
        for (const broker::QueuedMessage &each : queues[request.subscription]) {
            if (std::ssize(page.messages) == request.limit)
                page.next = page.messages.back().sequence;
            else if (each.sequence > request.after)
                page.messages.push_back(each);
        }
        return answer(page);
    }
    Answer<broker::QueuedMessage> message(broker::SubscriptionId subscription,
                                          broker::Sequence sequence) override
    {
        return note(
            u"view %1"_s.arg(sequence),
            *std::ranges::find(queues[subscription], sequence, &broker::QueuedMessage::sequence));
    }
    Answer<void> send(const broker::DestinationName &name, const AmqpMessage &message) override
    {
        sent = message;
        return note(u"send "_s + name.address());
    }
    Answer<qint64> removeMessages(broker::SubscriptionId subscription,
                                  const std::vector<broker::Sequence> &sequences,
                                  broker::Disposal disposal) override
    {
        return note(u"remove from %1"_s.arg(subscription) + text(sequences) + text(disposal),
                    qint64(sequences.size()));
    }
    Answer<void> resend(const std::vector<broker::Sequence> &sequences) override
    {
        return note(u"resend"_s + text(sequences));
    }
    Answer<std::vector<broker::MessageTrace>> traces() override
    {
        ++loads;
        return answer(recent);
    }

private:
    static QString text(broker::Disposal disposal)
    {
        return disposal == broker::Disposal::Discard ? u" discard"_s : u" keep"_s;
    }
    static QString text(const std::vector<broker::Sequence> &sequences)
    {
        QString all;
        for (const broker::Sequence sequence : sequences)
            all += u" #%1"_s.arg(sequence);
        return all;
    }
};

class FakePublisher : public PublisherService, public CallLog
{
public:
    std::vector<publisher::DocumentType> types;
    std::vector<publisher::Connection> savedConnections{{publisher::localConnection}};
    std::vector<publisher::ConnectionStatus> stores{{publisher::localConnection}};
    std::vector<publisher::StoredDocument> documents;
    std::vector<publisher::AuditEntry> entries;
    publisher::AuditQuery queried;

    Answer<publisher::Receipt> publish(const publisher::PublishRequest &request) override
    {
        return note(
            u"publish %1 %2"_s.arg(request.documentType, QString::fromUtf8(request.content)),
            publisher::Receipt{{}, 9, publisher::Receipt::Route::OutboundStore});
    }
    Answer<void> validate(const publisher::DocumentType &type, const QByteArray &content) override
    {
        return note(u"validate "_s + QString::fromUtf8(type.schema + ' ' + content));
    }
    Answer<std::vector<publisher::DocumentType>> documentTypes() override { return answer(types); }
    Answer<void> saveDocumentType(const publisher::DocumentType &type,
                                  const Original<publisher::DocumentType> &) override
    {
        types = {type};
        return note(u"save "_s + type.name);
    }
    Answer<void> removeDocumentType(const QString &name,
                                    const Original<publisher::DocumentType> &) override
    {
        return note(u"remove "_s + name);
    }
    Answer<std::vector<publisher::Connection>> connections() override
    {
        return answer(savedConnections);
    }
    Answer<void> saveConnection(const publisher::Connection &connection,
                                const Original<publisher::Connection> &) override
    {
        return note(u"save %1 %2"_s.arg(connection.name, connection.password.value_or(u"same"_s)));
    }
    Answer<void> removeConnection(const QString &name,
                                  const Original<publisher::Connection> &) override
    {
        return note(u"remove "_s + name);
    }
    Answer<std::vector<publisher::ConnectionStatus>> status() override { return answer(stores); }
    Answer<std::vector<publisher::StoredDocument>> storedDocuments(const QString &, qint64 after,
                                                                   int limit) override
    {
        std::vector<publisher::StoredDocument> page;
        for (const publisher::StoredDocument &each : documents) {
            if (each.number > after && std::ssize(page) < limit)
                page.push_back(each);
        }
        return answer(page);
    }
    Answer<QByteArray> storedContent(const QString &, qint64 number) override
    {
        return answer(u"<order id=\"%1\"/>"_s.arg(number).toUtf8());
    }
    Answer<std::vector<publisher::AuditEntry>> auditLog(const publisher::AuditQuery &query) override
    {
        queried = query;
        return answer(entries);
    }
    Answer<QByteArray> auditContent(qint64) override { return answer(QByteArray("<order/>")); }
    Answer<publisher::Receipt> resubmit(qint64 entryId) override
    {
        return note(u"resubmit %1"_s.arg(entryId), publisher::Receipt());
    }
    Answer<qint64> resubmitAll(const QString &documentType) override
    {
        return note(u"resubmit all of '%1'"_s.arg(documentType), qint64(1));
    }
    Answer<void> deleteAudited(qint64 entryId) override
    {
        return note(u"delete %1"_s.arg(entryId));
    }
};

} // namespace millrace::ui::test
