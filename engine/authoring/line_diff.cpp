// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/authoring/line_diff.h"

#include "engine/base/literals.h"

#include <QRegularExpression>

#include <algorithm>
#include <vector>

namespace millrace {

namespace {

// Splits at every JavaScript line terminator, so that no code can hide behind a comment.
QStringList codeLines(const QString &text)
{
    static const QRegularExpression lineEnd(uR"(\r\n|[\r\n\x{2028}\x{2029}])"_s);
    return text.isEmpty() ? QStringList() : text.split(lineEnd);
}

// Moves lines from `before` and `after` to `diff` along their longest common subsequence, until
// one of them is empty.
void alignLines(QStringList &before, QStringList &after, QStringList &diff)
{
    const qsizetype width = after.size() + 1;
    std::vector<int> table(size_t((before.size() + 1) * width));
    // The number of lines that the last i of `before` have in common with the last j of `after`.
    const auto common = [&](qsizetype i, qsizetype j) -> int & {
        return table[size_t(i * width + j)];
    };
    for (qsizetype i = 1; i <= before.size(); ++i) {
        for (qsizetype j = 1; j <= after.size(); ++j) {
            common(i, j) = before.at(before.size() - i) == after.at(after.size() - j)
                ? common(i - 1, j - 1) + 1
                : std::max(common(i - 1, j), common(i, j - 1));
        }
    }
    while (!before.isEmpty() && !after.isEmpty()) {
        if (before.first() == after.first()) {
            diff << u"  "_s + before.takeFirst();
            after.removeFirst();
        } else if (common(before.size() - 1, after.size())
                   >= common(before.size(), after.size() - 1)) {
            diff << u"- "_s + before.takeFirst();
        } else {
            diff << u"+ "_s + after.takeFirst();
        }
    }
}

} // namespace

QStringList diffLines(const QString &before, const QString &after)
{
    constexpr qsizetype maxComparisons = 4'000'000;
    QStringList removed = codeLines(before);
    QStringList added = codeLines(after);
    QStringList diff;
    QStringList tail;
    while (!removed.isEmpty() && !added.isEmpty() && removed.first() == added.first()) {
        diff << u"  "_s + removed.takeFirst();
        added.removeFirst();
    }
    while (!removed.isEmpty() && !added.isEmpty() && removed.last() == added.last()) {
        tail.prepend(u"  "_s + removed.takeLast());
        added.removeLast();
    }
    if (removed.size() * added.size() <= maxComparisons)
        alignLines(removed, added, diff);
    for (const QString &line : std::as_const(removed))
        diff << u"- "_s + line;
    for (const QString &line : std::as_const(added))
        diff << u"+ "_s + line;
    return diff + tail;
}

} // namespace millrace
