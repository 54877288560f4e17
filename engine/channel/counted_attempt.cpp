// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel/counted_attempt.h"

#include "engine/base/literals.h"
#include "engine/channel/unfinished_message.h"

namespace millrace {

namespace {

Result<void> setAsideExhausted(const CompiledChannel &compiled, const ConnectorMessage &message)
{
    return failUnfinished(
        compiled, message,
        u"The message was set aside: processing began %1 times, and each time the engine ended or "
        "had to be halted. Remove the cause, then reprocess the message."_s.arg(
            AttemptCounts::limit));
}

} // namespace

Result<void> runCountedAttempt(const CompiledChannel &compiled, const ConnectorMessage &message,
                               const std::stop_token &halted,
                               const std::function<Result<void>(std::shared_ptr<Attempt>)> &process)
{
    if (!compiled.attempts || !compiled.attempts->covers(message))
        return process(nullptr);
    const auto attempt = std::make_shared<Attempt>(*compiled.attempts, message, halted);
    Result<void> outcome;
    try {
        outcome = attempt->isExhausted() ? setAsideExhausted(compiled, message) : process(attempt);
    } catch (const std::bad_alloc &) {
        attempt->end(Error{ErrorCode::Io, u"the system is out of memory"_s});
        throw;
    }
    attempt->end(outcome);
    return outcome;
}

} // namespace millrace
