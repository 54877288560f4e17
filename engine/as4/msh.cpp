// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/as4/msh.h"

#include "engine/as4/joiner.h"
#include "engine/as4/outbox.h"
#include "engine/as4/pull_responder.h"
#include "engine/as4/pusher.h"
#include "engine/as4/splitter.h"
#include "engine/as4/upload.h"
#include "engine/base/literals.h"
#include "engine/base/log.h"
#include "engine/base/thread_name.h"
#include "engine/base/worker_pool.h"
#include "engine/store/spool/spool.h"

#include <variant>

namespace millrace::as4 {

struct Msh::Components
{
    explicit Components(MshOptions given) : options(std::move(given)) {}

    // Needs the lock.
    Jobs plan()
    {
        Jobs jobs;
        if (!isPurging && purgeDue <= options.now()) {
            isPurging = true;
            jobs.push_back(std::bind_front(&Components::purge, this));
        }
        outbound.plan(jobs);
        splitter.plan(jobs);
        pusher.plan(jobs);
        joiner.plan(jobs);
        deliverer.plan(jobs);
        outbox.plan(jobs);
        puller.plan(jobs);
        return jobs;
    }

    void schedule(const std::stop_token &stop)
    {
        const ThreadName name(u"AS4 Scheduler"_s);
        WorkerPool workers;
        TransferTable::Lock lock = table.lock();
        while (!stop.stop_requested()) {
            const Jobs jobs = plan();
            const bool hasTimers = !table.isEmpty() || !deliverer.consumers().empty();
            lock.unlock();
            for (const Job &job : jobs) {
                const auto work = [job, stop] {
                    const ThreadName workerName(u"AS4 Worker"_s);
                    job(stop);
                };
                if (!workers.run(work).valid())
                    job(stop);
            }
            lock.lock();
            table.waitForChange(lock, std::chrono::milliseconds(hasTimers ? 500 : 60'000), stop);
        }
    }

    // Deletes expired records, and the files that a crash or a backup has left behind.
    void purge(const std::stop_token &stop)
    {
        for (bool hasMore = true; hasMore && !stop.stop_requested();) {
            const auto expired = table.store().expired(options.now());
            hasMore = expired && !expired->empty();
            for (size_t i = 0; hasMore && i < expired->size(); ++i) {
                const TransferTable::Lock lock = table.lock();
                hasMore = !stop.stop_requested() && table.remove((*expired)[i]);
            }
        }
        for (const QString &id : options.spool.list(QLatin1String(transfersFolder))) {
            const TransferTable::Lock lock = table.lock();
            if (!stop.stop_requested())
                table.removeUnusedFiles(id.toLongLong());
        }
        const TransferTable::Lock lock = table.lock();
        isPurging = false;
        purgeDue = options.now() + 60'000 * options.configuration()->settings.purgeIntervalMinutes;
    }

    Result<std::unique_ptr<Incoming>, Fault> receive(const Request &request,
                                                     const Consumer &consumer, Upload &upload)
    {
        qint64 maxBytes = maxSignalBytes;
        for (const Agreement &agreement : pushProfilesOf(consumer))
            maxBytes = std::max(maxBytes, agreement.maxBodyBytes());
        const Result<Blob> body = upload.receive(
            request.body, maxBytes,
            [&](const QByteArray &start) { return isFromPartner(start, request, consumer); });
        if (!body)
            return Fault(body.error());
        return Incoming::parse({request.contentType, *body},
                               {options.spool, options.now(), request.stop});
    }

    bool isFromPartner(const QByteArray &start, const Request &request,
                       const Consumer &consumer) const
    {
        const std::unique_ptr<Incoming> incoming = Incoming::parseStart(
            request.contentType, start, {options.spool, options.now(), request.stop});
        if (!incoming || !incoming->header().user)
            return false;
        return std::ranges::any_of(pushProfilesOf(consumer), [&](const Agreement &each) {
            if (!each.hasPartiesOf(*incoming->header().user))
                return false;
            const auto demanded = each.protection(options, Agreement::Purpose::UserMessage);
            return demanded && incoming->hasSender(*demanded);
        });
    }

    std::vector<Agreement> pushProfilesOf(const Consumer &consumer) const
    {
        std::vector<Agreement> agreements = Agreement::all(options, Direction::Inbound);
        std::erase_if(agreements, [&](const Agreement &agreement) {
            return agreement.profile.binding != Binding::Push || !agreement.isServedBy(consumer);
        });
        return agreements;
    }

    // A test message lacks the service and action that tell a partner's profiles apart. Returns the
    // nearest one whose security it satisfies, and of several the strictest.
    std::optional<Agreement> testedProfile(Incoming &incoming,
                                           const std::vector<Agreement> &agreements) const
    {
        const UserMessage &message = *incoming.header().user;
        const auto rank = [&](const Agreement &each) {
            const Security &security = each.policy.security;
            return std::tuple(each.differences(message).size(), !security.signs,
                              !security.encrypts);
        };
        const Agreement *best = nullptr;
        for (const Agreement &each : agreements) {
            if (!each.matches(message) || (best && rank(*best) <= rank(each)))
                continue;
            const auto demanded = each.protection(options, Agreement::Purpose::UserMessage);
            if (demanded && incoming.verify(*demanded))
                best = &each;
        }
        return best ? std::optional(*best) : std::nullopt;
    }

    // Returns the matching profile if there is one, and otherwise that with the fewest differences.
    std::optional<Agreement> nearestProfile(Incoming &incoming, const Consumer &consumer) const
    {
        const UserMessage &message = *incoming.header().user;
        const std::vector<Agreement> agreements = pushProfilesOf(consumer);
        if (agreements.empty())
            return std::nullopt;
        if (message.isTest()) {
            if (std::optional<Agreement> tested = testedProfile(incoming, agreements))
                return tested;
        }
        return std::ranges::min(agreements, {},
                                [&](const Agreement &each) { return each.distanceTo(message); });
    }

    // Shows the user how a pushed message differs from the nearest profile of its sender, which may
    // have another direction or channel. A stranger's message is not recorded.
    void recordMismatch(Incoming &incoming, const Consumer &consumer, const Fault &fault)
    {
        const UserMessage &message = *incoming.header().user;
        std::vector<Agreement> agreements = Agreement::all(options, Direction::Inbound);
        std::ranges::move(Agreement::all(options, Direction::Outbound),
                          std::back_inserter(agreements));
        std::erase_if(agreements, [&](const Agreement &each) {
            const auto demanded = each.protection(options, Agreement::Purpose::UserMessage);
            // Without a signature, only the party ID tells the partner from a stranger.
            const bool isPartner = each.policy.security.signs
                || message.from.id == each.profile.partner.id;
            return !isPartner || !demanded || !incoming.verify(*demanded);
        });
        if (agreements.empty())
            return;

        const Agreement nearest = std::ranges::min(
            agreements, {}, [&](const Agreement &each) { return each.distanceTo(message); });
        QString explanation;
        if (nearest.profile.direction == Direction::Outbound)
            explanation = u"The partner has pushed a message, but the profile's direction is to "
                          "send. "_s;
        else if (nearest.profile.binding == Binding::Pull)
            explanation = u"The partner has pushed the message, but the profile's direction is to "
                          "receive by pull. "_s;
        else if (!nearest.isServedBy(consumer))
            explanation = u"The message came to the channel %1, which is not the profile's "
                          "listening channel. "_s.arg(consumer.channelName);
        const TransferTable::Lock lock = table.lock();
        inbound.recordRefusal(incoming, nearest, fault, Inbound::Reporting::Response,
                              explanation + nearest.explainDifferences(message));
    }

    // Responds, unless it returns a fault.
    Result<std::monostate, Fault> process(Incoming &incoming, const Consumer &consumer,
                                          const Request &request)
    {
        const Message &header = incoming.header();
        if (header.signal && header.signal->pull)
            return pullResponder.respond(incoming, consumer, request);

        Package response;
        if (header.signal) {
            RETURN_IF_ERROR(outbound.acceptSignal(incoming, consumer));
        } else {
            const std::optional<Agreement> agreement = nearestProfile(incoming, consumer);
            if (agreement && !agreement->matches(*header.user)) {
                Log::warning("as4", u"A message differs from the nearest exchange profile"_s,
                             {{"profile", agreement->profile.name},
                              {"settings", agreement->namesOfDifferences(*header.user)}});
            }
            if (!agreement || !agreement->matches(*header.user)) {
                const Fault fault(
                    EbmsCode::ProcessingModeMismatch,
                    u"No exchange profile receives such a message by push at this URL"_s);
                recordMismatch(incoming, consumer, fault);
                return fault;
            }
            ASSIGN_OR_RETURN(const auto accepted, inbound.accept(incoming, *agreement, consumer));
            response = accepted.response;
        }

        // If this fails, the partner repeats its request.
        (void)request.respond({response.body.size() > 0 ? 200 : 202, response});
        return std::monostate();
    }

    // Whoever obtains a signed error can push it to our partner and so fail a transfer. So only the
    // partner's own message gets one, and only if repeating it elsewhere or later cannot cause it.
    Reply userRefusal(Fault fault, Incoming &incoming, const Consumer &consumer)
    {
        const UserMessage &message = *incoming.header().user;
        const std::optional<Agreement> agreement = nearestProfile(incoming, consumer);
        const bool isMismatch = fault.ebms == EbmsCode::ProcessingModeMismatch;
        const auto matches = [&](const Agreement &each) { return each.matches(message); };
        if (fault.code != ErrorCode::Invalid || !agreement || !agreement->hasPartiesOf(message)
            || (isMismatch
                && std::ranges::any_of(Agreement::all(options, Direction::Inbound), matches)))
            return refusal(fault, message.id);
        const auto demanded = agreement->protection(options, Agreement::Purpose::UserMessage);
        const auto own = agreement->protection(options, Agreement::Purpose::Error);
        if (!demanded || !own || !own->security.signs || own->own.empty()
            || !incoming.verify(*demanded))
            return refusal(fault, message.id);
        if (isMismatch)
            fault.message += u". The nearest differs in "_s
                + agreement->namesOfDifferences(message);
        return refusal(fault, message.id, *own);
    }

    Reply refusal(const Fault &fault, const QString &refToMessageId,
                  const Protection &protection = {})
    {
        if (fault.ebms != EbmsCode::EmptyMessagePartitionChannel) {
            Log::warning("as4", u"A request was refused"_s,
                         {{"status", ErrorReport::of(fault.ebms, {}).text()}, Log::reason(fault)});
        }
        // Status 507 invites a retry, which cannot help a message that exceeds the agreed size.
        const bool isFull = fault.ebms == EbmsCode::OutOfStorageSpace
            && fault.code != ErrorCode::Invalid;
        if (fault.code != ErrorCode::Invalid && !isFull)
            return {503};
        const Result<Packed> packed = pack(
            {.signal = errorSignal(fault, refToMessageId, options.now())}, protection,
            PayloadCompression::None, {options.spool, options.now()});
        return packed ? Reply{isFull ? 507 : 200, packed->package} : Reply{400};
    }

    const MshOptions options;
    TransferTable table{options};
    Outbound outbound{options, table};
    Splitter splitter{options, table, outbound};
    Pusher pusher{options, table, outbound};
    PullResponder pullResponder{options, table, outbound};
    Inbound inbound{options, table};
    Joiner joiner{options, table, inbound};
    Deliverer deliverer{options, table, inbound};
    Puller puller{options, table, inbound, deliverer};
    Outbox outbox{options, table, puller};
    std::atomic<qint64> anonymousBytes = 0;
    Timestamp purgeDue = 0; // Guarded by the table's lock, like the next.
    bool isPurging = false;
    std::jthread scheduler;
};

Msh::Msh(MshOptions options) : d(std::make_unique<Components>(std::move(options))) {}

Msh::~Msh()
{
    stop();
}

Result<void> Msh::load()
{
    const TransferTable::Lock lock = d->table.lock();
    return d->table.load();
}

void Msh::start()
{
    d->scheduler = std::jthread([this](const std::stop_token &stop) { d->schedule(stop); });
}

void Msh::stop()
{
    d->scheduler = {};
}

void Msh::runDueWork()
{
    for (;;) {
        TransferTable::Lock lock = d->table.lock();
        const Jobs jobs = d->plan();
        lock.unlock();
        if (jobs.empty())
            return;
        for (const Job &job : jobs)
            job({});
    }
}

Result<TransferId> Msh::submit(const Submission &submission)
{
    return d->outbound.submit(submission);
}

Result<TransferId> Msh::submitTest(const QString &profile)
{
    return d->outbound.submit({.profile = profile, .messageId = newEbmsId(), .isTest = true});
}

void Msh::attach(Consumer consumer)
{
    d->deliverer.attach(std::move(consumer));
}

void Msh::detach(const ChannelId &channelId)
{
    d->deliverer.detach(channelId);
}

void Msh::handle(const Request &request)
{
    TransferTable::Lock lock = d->table.lock();
    const auto attached = d->deliverer.consumers().find(request.channelId);
    const bool isAttached = attached != d->deliverer.consumers().end();
    const Consumer consumer = isAttached ? attached->second : Consumer();
    lock.unlock();
    if (!isAttached)
        return void(request.respond({503}));
    Upload upload(d->options.spool, d->anonymousBytes);
    const Result<std::unique_ptr<Incoming>, Fault> incoming = d->receive(request, consumer, upload);
    if (!incoming)
        return void(request.respond(d->refusal(incoming.error(), {})));
    if (const auto processed = d->process(**incoming, consumer, request); !processed) {
        const Message &header = (*incoming)->header();
        (void)request.respond(header.user ? d->userRefusal(processed.error(), **incoming, consumer)
                                          : d->refusal(processed.error(), header.signal->id));
    }
}

Result<std::vector<Transfer>> Msh::transfers(const TransferQuery &query) const
{
    ASSIGN_OR_RETURN(std::vector<Transfer> found, d->table.store().transfers(query));
    const TransferTable::Lock lock = d->table.lock();
    for (Transfer &transfer : found)
        d->outbox.setDueOfReceipt(transfer);
    return found;
}

Result<TransferDetail> Msh::transfer(TransferId id) const
{
    TransferTable::Lock lock = d->table.lock();
    ASSIGN_OR_RETURN(Record record, d->table.get(id));
    d->outbox.setDueOfReceipt(record);
    const TransferTable::Active *active = d->table.active(id);
    const Result<Fragments> fragments = active ? active->fragments : d->table.store().fragments(id);
    lock.unlock();
    Result<std::vector<Event>> events = fragments ? d->table.store().events(id) : fragments.error();
    if (!events)
        return events.error();

    TransferDetail detail{.transfer = record,
                          .events = std::move(*events),
                          .sourceDigest = record.sourceDigest.toHex(),
                          .receiptEvent = record.receiptEvent,
                          .hasSourceMessage = !record.sourceType.isEmpty()};
    for (size_t i = 0; i < record.payloadSizes.size(); ++i) {
        const Payload &payload = record.header.payloads.at(i);
        detail.payloads.push_back({payload.contentId, payload.mimeType, record.payloadSizes[i]});
        for (const Property &property : payload.properties) {
            if (property.name.compare(u"FileName"_s, Qt::CaseInsensitive) == 0)
                detail.payloads.back().fileName = property.value;
        }
    }
    // The rows of a complete transfer have been deleted.
    const FragmentState usual = record.fragmentsDone < record.fragmentCount
            || record.fragmentCount == 0
        ? FragmentState::Missing
        : record.direction == Direction::Outbound ? FragmentState::Sent
                                                  : FragmentState::Received;
    detail.fragments.assign(
        size_t(std::max(record.fragmentCount, fragments->empty() ? 0 : fragments->rbegin()->first)),
        usual);
    for (const auto &[number, fragment] : *fragments) {
        detail.fragments[size_t(number - 1)] = fragment.claimedUntil > d->options.now()
            ? FragmentState::InTransit
            : fragment.state;
    }
    return detail;
}

Result<QByteArray> Msh::envelope(TransferId id, qint64 eventId) const
{
    return d->table.store().envelope(id, eventId);
}

Result<void> Msh::resubmit(TransferId id, Resubmission how)
{
    return d->outbound.resubmit(id, how);
}

Result<qint64> Msh::resubmitFailed(const QString &profile)
{
    return d->outbound.resubmitFailed(profile);
}

Result<void> Msh::cancel(TransferId id)
{
    return d->outbound.cancel(id);
}

Result<void> Msh::remove(TransferId id)
{
    return d->outbound.remove(id);
}

Result<void> Msh::resendFailedReceipts(const QString &profile)
{
    const TransferTable::Lock lock = d->table.lock();
    RETURN_IF_ERROR(d->outbox.queueFailedReceipts(profile));
    d->table.wake();
    return {};
}

Result<qint64> Msh::retryNow()
{
    RETURN_IF_ERROR(resendFailedReceipts({}));
    const TransferTable::Lock lock = d->table.lock();
    qint64 count = 0;
    for (const Direction direction : {Direction::Outbound, Direction::Inbound}) {
        for (const auto &[profile, lane] : d->table.lanes(direction)) {
            for (const auto &[id, transfer] : lane) {
                transfer->postponedUntil = 0;
                if (transfer->record.isTransmitting()
                    || transfer->record.state == TransferState::Submitted
                    || transfer->record.state == TransferState::WaitingForChannel) {
                    transfer->record.due = 0;
                    ++count;
                }
            }
        }
    }
    const std::shared_ptr<const Configuration> configuration = d->options.configuration();
    for (const Profile &profile : configuration->profiles) {
        d->puller.resume(profile.name);
        if (profile.direction == Direction::Inbound && profile.binding == Binding::Pull)
            ++count;
    }
    count += d->outbox.retryNow();
    d->table.wake();
    return count;
}

Result<Package> Msh::sourceMessage(TransferId id) const
{
    const TransferTable::Lock lock = d->table.lock();
    ASSIGN_OR_RETURN(const Record record, d->table.get(id));
    if (record.sourceType.isEmpty())
        return Error{ErrorCode::NotFound,
                     u"The source message of transfer %1 was not kept"_s.arg(id)};
    ASSIGN_OR_RETURN(const Blob body, d->options.spool.open(record.sourceName()));
    return Package{record.sourceType, body};
}

Result<void> Msh::checkIdle(const QString &profile) const
{
    const auto busy = [&profile](const QString &reason) {
        return Error{ErrorCode::Busy, u"The profile \"%1\" %2"_s.arg(profile, reason)};
    };
    const TransferTable::Lock lock = d->table.lock();
    if (d->table.lanes(Direction::Outbound).contains(profile))
        return busy(u"has unfinished outbound transfers. Wait for them, or cancel them"_s);
    if (d->table.lanes(Direction::Inbound).contains(profile))
        return busy(u"has unfinished inbound transfers. Start its channel and wait for them"_s);
    if (d->table.outbox().contains({OutboxItem::Kind::Receipt, profile}))
        return busy(u"still has receipts to send. Check the partner's URL, and retry them"_s);

    // The partner has a receipt for these, so they are the only copies.
    ASSIGN_OR_RETURN(const auto undelivered,
                     d->table.store().transfers({.direction = Direction::Inbound,
                                                 .state = TransferState::Failed,
                                                 .profile = profile,
                                                 .limit = 1}));
    if (!undelivered.empty())
        return busy(u"has failed inbound transfers. Resubmit or remove them"_s);
    return {};
}

} // namespace millrace::as4
