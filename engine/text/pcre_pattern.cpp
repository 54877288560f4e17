// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/text/pcre_pattern.h"

#include "engine/base/budget.h"
#include "engine/base/literals.h"

#include <algorithm>
#include <ctime>
#include <memory>

#define PCRE2_CODE_UNIT_WIDTH 16
#include <pcre2.h>

namespace millrace {

namespace {

// PCRE2 counts backtracking steps for each starting position, but not the characters that a step
// scans, so `\s+[xy]` takes quadratic time without reaching any limit. Only callouts can end that.
// A Quick pattern has this one, and a limit that bounds the work from one position. A Full pattern
// has one before every item.
constexpr auto pcrePrefix = "(*ANYCRLF)(?C)"_L1;
constexpr qsizetype quickCharacters = 1 << 30;
constexpr qsizetype fullSteps = 10'000'000;
constexpr size_t jitStackBytes = 512 << 10;

template<typename T>
using PcrePointer = std::unique_ptr<T, void (*)(T *)>;

// Reading this clock is much cheaper than asking the budget, and it ticks every few milliseconds.
long coarseNanoseconds()
{
    timespec now = {};
    clock_gettime(CLOCK_MONOTONIC_COARSE, &now);
    return now.tv_nsec;
}

int checkBudgetInMatch(pcre2_callout_block *, void *lastCheck)
try {
    const long now = coarseNanoseconds();
    if (std::exchange(*static_cast<long *>(lastCheck), now) != now)
        Budget::check();
    return 0;
} catch (const std::bad_alloc &) { // It must not unwind through PCRE2.
    return PCRE2_ERROR_CALLOUT;
}

PCRE2_SPTR unitsOf(const QString &text)
{
    return reinterpret_cast<PCRE2_SPTR>(text.constData());
}

} // namespace

PcrePattern::~PcrePattern()
{
    for (const Compiled &each : m_compiled)
        pcre2_code_free(each.code);
}

const PcrePattern::Compiled &PcrePattern::compiled(Effort effort) const
{
    Compiled &result = m_compiled[size_t(effort)];
    std::call_once(result.isKnown, [&] {
        const QString source = pcrePrefix + m_text;
        int error = 0;
        PCRE2_SIZE offset = 0;
        result.code = pcre2_compile(unitsOf(source), size_t(source.size()),
                                    PCRE2_UTF | (effort == Effort::Full ? PCRE2_AUTO_CALLOUT : 0),
                                    &error, &offset, nullptr);
        if (result.code) {
            pcre2_jit_compile(result.code, PCRE2_JIT_COMPLETE); // If it fails, PCRE2 interprets.
            return;
        }
        std::array<PCRE2_UCHAR, 256> text = {};
        pcre2_get_error_message(error, text.data(), text.size());
        result.mistake = {QString::fromUtf16(reinterpret_cast<const char16_t *>(text.data())),
                          qsizetype(offset) - pcrePrefix.size()};
    });
    return result;
}

std::optional<PcrePattern::Mistake> PcrePattern::mistake() const
{
    const Compiled &quick = compiled(Effort::Quick);
    return quick.code ? std::nullopt : std::optional(quick.mistake);
}

int PcrePattern::groupCount() const
{
    uint32_t count = 0;
    pcre2_pattern_info(compiled(Effort::Quick).code, PCRE2_INFO_CAPTURECOUNT, &count);
    return int(count);
}

int PcrePattern::groupNamed(const QString &name) const
{
    const pcre2_code *code = compiled(Effort::Quick).code;
    return code ? pcre2_substring_number_from_name(code, name.utf16()) : -1;
}

std::optional<std::vector<qsizetype>> PcrePattern::match(const QString &subject, qsizetype from,
                                                         Search search, Effort effort) const
{
    const bool hasBudget = Budget::current() != nullptr;
    // The callouts can make a pattern too large.
    const pcre2_code *code = hasBudget ? compiled(effort).code : nullptr;
    if (!code && !(code = compiled(Effort::Quick).code))
        return std::nullopt;
    const PcrePointer<pcre2_match_context> context(pcre2_match_context_create(nullptr),
                                                   pcre2_match_context_free);
    const PcrePointer<pcre2_match_data> data(pcre2_match_data_create_from_pattern(code, nullptr),
                                             pcre2_match_data_free);
    if (!context || !data)
        throw std::bad_alloc();
    const qsizetype quickSteps = std::min(quickCharacters / (subject.size() - from + 1), fullSteps);
    pcre2_set_match_limit(context.get(),
                          uint32_t(effort == Effort::Quick ? quickSteps : fullSteps));
    long lastCheck = coarseNanoseconds();
    if (hasBudget)
        pcre2_set_callout(context.get(), checkBudgetInMatch, &lastCheck);

    const uint32_t options = search == Search::Anchored ? PCRE2_ANCHORED
        : search == Search::Next                        ? PCRE2_NO_UTF_CHECK
                                                        : 0;
    const auto attempt = [&] {
        return pcre2_match(code, unitsOf(subject), size_t(subject.size()), size_t(from), options,
                           data.get(), context.get());
    };
    int status = attempt();
    if (status == PCRE2_ERROR_JIT_STACKLIMIT) {
        const PcrePointer<pcre2_jit_stack> stack(
            pcre2_jit_stack_create(jitStackBytes, jitStackBytes, nullptr), pcre2_jit_stack_free);
        pcre2_jit_stack_assign(context.get(), nullptr, stack.get());
        status = attempt();
    }
    if (status == PCRE2_ERROR_CALLOUT)
        throw std::bad_alloc();
    if (status == PCRE2_ERROR_NOMATCH)
        return std::vector<qsizetype>();
    if (status < 0)
        return std::nullopt;
    const PCRE2_SIZE *found = pcre2_get_ovector_pointer(data.get());
    std::vector<qsizetype> offsets(2 * size_t(pcre2_get_ovector_count(data.get())), -1);
    std::copy_n(found, 2 * status, offsets.begin()); // PCRE2_UNSET becomes -1.
    return offsets;
}

} // namespace millrace
