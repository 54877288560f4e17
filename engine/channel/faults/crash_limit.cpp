// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel/faults/crash_limit.h"

#include "engine/base/literals.h"
#include "engine/channel/faults/unfinished_message.h"

namespace millrace {

namespace {

Result<void> setAsideExhausted(const CompiledChannel &compiled, const ConnectorMessage &message)
{
    return failUnfinished(
        compiled, message,
        u"The message was set aside: processing began %1 times, and each time the engine ended or "
        "had to be halted. Remove the cause, then reprocess the message."_s.arg(
            CrashCounts::limit));
}

} // namespace

Result<void> runWithCrashLimit(
    const CompiledChannel &compiled, const ConnectorMessage &message, const std::stop_token &halted,
    const std::function<Result<void>(std::shared_ptr<CrashCount>)> &process)
{
    if (!compiled.crashCounts || !compiled.crashCounts->covers(message))
        return process(nullptr);
    const auto crashCount = std::make_shared<CrashCount>(*compiled.crashCounts, message, halted);
    Result<void> outcome;
    try {
        outcome = crashCount->isExhausted() ? setAsideExhausted(compiled, message)
                                            : process(crashCount);
    } catch (const std::bad_alloc &) {
        crashCount->end(Error{ErrorCode::Io, u"the system is out of memory"_s});
        throw;
    }
    crashCount->end(outcome);
    return outcome;
}

} // namespace millrace
