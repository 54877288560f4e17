// SPDX-License-Identifier: GPL-3.0-or-later
// Fuzzes Java's regular expressions. The input is a pattern, a text and a replacement, separated by
// form feeds.
#include "engine/text/java/java_regex.h"
#include "tests/fuzz/fuzz_main.h"

using namespace millrace;

namespace {

using fuzz::require;

void tryMatching(const JavaRegex &pattern, const QString &text)
{
    if (const auto whole = pattern.match(text, JavaRegex::Anchor::Both); whole && whole->hasMatch())
        require(whole->capturedStart() == 0 && whole->capturedEnd() == text.size());
    qsizetype previousEnd = 0;
    for (auto found = pattern.match(text); found && found->hasMatch();
         found = pattern.next(text, *found)) {
        require(found->capturedStart() >= previousEnd);
        previousEnd = found->capturedEnd();
        Budget::spend(pattern.groupCount());
        for (int group = 0; group <= pattern.groupCount(); ++group) {
            const qsizetype start = found->capturedStart(group);
            const qsizetype end = found->capturedEnd(group);
            require((start == -1 && end == -1)
                    || (0 <= start && start <= end && end <= text.size()));
        }
    }
}

void tryReplacing(const JavaRegex &pattern, const QString &text, const QString &replacement)
{
    if (const Result<QString> same = pattern.replace(text, u"$0"_s, JavaRegex::Replace::All))
        require(*same == text);
    (void)pattern.replace(text, replacement, JavaRegex::Replace::All);
    if (const Result<QStringList> parts = pattern.split(text, 3))
        require(!parts->isEmpty() && parts->size() <= 3 && text.endsWith(parts->constLast()));
}

} // namespace

void millrace::fuzz::run(const QByteArray &input)
{
    const QStringList parts = QString::fromUtf8(input).split(u'\f');
    // A pattern can backtrack for seconds, so here the time limit is what is being tested.
    const BudgetLimits limits{.memoryBytes = 4 << 20,
                              .processorTime = std::chrono::milliseconds(100)};
    (void)withinBudget(limits, input.size(), {}, [&] {
        if (const Result<JavaRegex> pattern = JavaRegex::compile(parts.value(0))) {
            tryMatching(*pattern, parts.value(1));
            tryReplacing(*pattern, parts.value(1), parts.value(2));
        }
    });
}
