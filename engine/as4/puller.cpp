// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/as4/puller.h"

#include "engine/as4/receipts.h"
#include "engine/base/literals.h"
#include "engine/base/log.h"

namespace millrace::as4 {

void Puller::plan(Jobs &jobs)
{
    const Timestamp now = m_options.now();
    for (const Agreement &agreement : Agreement::all(m_options, Direction::Inbound)) {
        const Profile &profile = agreement.profile;
        if (profile.binding != Binding::Pull || !m_deliverer.consumerOf(agreement))
            continue;
        Progress &progress = m_progress[profile.name];
        if (progress.isBusy || progress.due > now || progress.held == profile)
            continue;
        progress.isBusy = true;
        progress.due = now + 1000 * profile.pullIntervalSeconds;
        if (std::exchange(progress.isRoundOver, false))
            progress.group = nextIncompleteGroup(profile.name, 0);
        jobs.push_back(
            std::bind_front(&Puller::run, this, agreement, requestFor(profile, progress.group)));
    }
}

void Puller::pullNow(const QString &profile)
{
    m_progress[profile].due = 0;
    m_table.wake();
}

void Puller::resume(const QString &profile)
{
    m_progress[profile].held.reset();
    pullNow(profile);
}

Transfer Puller::nextIncompleteGroup(const QString &profile, TransferId after)
{
    const auto &lanes = m_table.lanes(Direction::Inbound);
    if (const auto lane = lanes.find(profile); lane != lanes.end()) {
        for (const auto &[id, transfer] : lane->second) {
            if (id > after && transfer->record.state == TransferState::Receiving)
                return transfer->record;
        }
    }
    return {};
}

PullRequest Puller::requestFor(const Profile &profile, const Transfer &group)
{
    PullRequest request{.mpc = profile.mpc};
    if (group.id == 0)
        return request;

    request.conversationId = group.conversationId;
    if (!profile.selectsFragments) {
        request.service = profile.service;
        request.action = profile.action;
        return request;
    }

    request.groupId = group.groupId;
    request.fragment = group.fragmentCount + 1;
    const TransferTable::Active *transfer = m_table.active(group.id);
    if (transfer && transfer->record.state == TransferState::Receiving) {
        request.fragment = 1;
        while (transfer->fragments.contains(request.fragment))
            ++request.fragment;
    } else if (group.fragmentsDone != group.fragmentCount) { // It has just been rejected.
        request.fragment = 0;
    }
    return request;
}

void Puller::run(const Agreement &agreement, const PullRequest &request,
                 const std::stop_token &stop)
{
    const Result<Pulled> pulled = pull(agreement, request, stop);
    const TransferTable::Lock lock = m_table.lock();
    const QString &profile = agreement.profile.name;
    Progress &progress = m_progress[profile];
    progress.isBusy = false;
    m_table.wake();
    const QString problem = pulled ? pulled->refusal : pulled.error().message;
    if (std::exchange(progress.problem, problem) != problem && !problem.isEmpty()
        && !stop.stop_requested()) {
        Log::warning("as4", u"A pull request has failed"_s,
                     {{"profile", profile}, Log::confidential("reason", problem)});
    }

    const bool isRefused = pulled && !pulled->refusal.isEmpty();
    if (pulled && !std::exchange(progress.isRefused, isRefused) && isRefused)
        recordRefusal(agreement, problem);
    if (pulled && pulled->isEmpty && progress.group.id != 0) {
        progress.group = nextIncompleteGroup(profile, progress.group.id);
        progress.due = 0;
    } else if (pulled && pulled->accepted.isNew) {
        const Result<Record> record = m_table.get(pulled->accepted.transfer);
        progress.group = record && !record->groupId.isEmpty() ? Transfer(*record) : Transfer();
        progress.due = 0;
    } else {
        progress.isRoundOver = true;
    }
}

// Waiting does not end a refusal, so the user must see it among the transfers.
void Puller::recordRefusal(const Agreement &agreement, const QString &reason)
{
    Change change{m_table.newRecord(Direction::Inbound, agreement.profile.name)};
    change.noteError("PULL_REQUEST_REFUSED", reason);
    change.notify(agreement, &Policy::Notify::errors);
    change.finish(TransferState::Rejected, agreement, m_options);
    (void)m_table.commit(std::move(change)); // The log has it too.
}

// Records one transfer for each outage. A single lost response is none, unless the URL is new and
// so may be wrong. An empty `problem` ends the outage.
void Puller::countFailure(const Agreement &agreement, const QString &problem)
{
    const TransferTable::Lock lock = m_table.lock();
    Progress &progress = m_progress[agreement.profile.name];
    if (std::exchange(progress.url, agreement.profile.url) != agreement.profile.url)
        progress.failures = 1;
    progress.failures = problem.isEmpty() ? 0 : progress.failures + 1;
    if (progress.failures != 2)
        return;

    Change change{m_table.newRecord(Direction::Inbound, agreement.profile.name)};
    change.noteError("PULL_REQUEST_FAILED", problem);
    change.finish(TransferState::Rejected, agreement, m_options);
    change.record.expires = m_options.now() + refusalRetention;
    (void)m_table.commit(std::move(change)); // The log has it too.
}

// The partner is sent no error. That would fail its transfer and release the next one, so that one
// wrong setting would fail all that wait. Instead it offers the message again, when its receipt is
// overdue. Without receipts it cannot, so each further request would lose another message.
Error Puller::rejectMismatch(const Incoming &incoming, const Agreement &puller,
                             const Agreement &nearest)
{
    const UserMessage &message = *incoming.header().user;
    const Fault fault(EbmsCode::ProcessingModeMismatch,
                      u"No exchange profile matches the pulled message. The nearest differs in "_s
                          + nearest.namesOfDifferences(message));
    QString explanation = nearest.explainDifferences(message);

    const TransferTable::Lock lock = m_table.lock();
    if (!nearest.policy.receipts.enabled) {
        m_progress[puller.profile.name].held = puller.profile;
        explanation +=
            u" The profile \"%1\" pulls nothing more until you change it or click Retry now."_s.arg(
                puller.profile.name);
    }
    m_inbound.recordRefusal(incoming, nearest, fault, Inbound::Reporting::Response, explanation);
    return {ErrorCode::Invalid, faultText(fault)};
}

Result<Puller::Pulled> Puller::pull(const Agreement &agreement, const PullRequest &request,
                                    const std::stop_token &stop)
{
    const Result<Packed> packed = packSignal(
        {.id = newEbmsId(), .timestamp = m_options.now(), .pull = request}, agreement, m_options);
    const Result<Answer> answer = packed
        ? Answer::to(packed->package, agreement.maxBodyBytes(), agreement, m_options, stop)
        : packed.error();
    const bool isRefused = answer && answer->kind == Answer::Kind::Refused;
    if (!isRefused && !stop.stop_requested())
        countFailure(agreement, answer ? answer->problem : answer.error().message);
    if (!answer)
        return answer.error();
    if (isRefused)
        return Pulled{.refusal = answer->problem};

    if (answer->kind == Answer::Kind::Unavailable) {
        const TransferTable::Lock lock = m_table.lock();
        Timestamp &due = m_progress[agreement.profile.name].due;
        due = std::max(due, answer->notBefore);
    }

    if (!answer->problem.isEmpty())
        return Error{ErrorCode::Io, answer->problem};
    if (!answer->message || !answer->message->header().user)
        return Pulled{.isEmpty = true};

    // One partition channel can carry the messages of several profiles.
    const UserMessage &message = *answer->message->header().user;
    Agreement nearest = agreement;
    for (const Agreement &candidate : Agreement::all(m_options, Direction::Inbound)) {
        if (candidate.profile.binding != Binding::Pull
            || candidate.profile.url != agreement.profile.url)
            continue;
        if (candidate.distanceTo(message) < nearest.distanceTo(message))
            nearest = candidate;
        if (!candidate.matches(message))
            continue;
        TransferTable::Lock lock = m_table.lock();
        const Consumer *attached = m_deliverer.consumerOf(candidate);
        const Consumer consumer = attached ? *attached : Consumer();
        lock.unlock();
        const Result<Inbound::Accepted, Fault> accepted = m_inbound.accept(*answer->message,
                                                                           candidate, consumer);
        if (!accepted)
            return Error{accepted.error().code, faultText(accepted.error())};
        return Pulled{.accepted = *accepted};
    }

    // The profile has been changed during the request, so the message is left to be pulled again.
    if (nearest.matches(message))
        return Error{ErrorCode::Stopped, u"The exchange profile has been changed"_s};
    return rejectMismatch(*answer->message, agreement, nearest);
}

} // namespace millrace::as4
