// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/authoring/line_diff.h"

#include "engine/base/literals.h"

#include <QRegularExpression>

#include <dtl/dtl.hpp>

#include <utility>
#include <vector>

namespace millrace {

namespace {

// Splits at every JavaScript line terminator, so that no code can hide behind a comment.
std::vector<QString> codeLines(const QString &text)
{
    static const QRegularExpression lineEnd(uR"(\r\n|[\r\n\x{2028}\x{2029}])"_s);
    const QStringList lines = text.isEmpty() ? QStringList() : text.split(lineEnd);
    return {lines.begin(), lines.end()};
}

} // namespace

QStringList diffLines(const QString &before, const QString &after)
{
    dtl::Diff<QString> comparison(codeLines(before), codeLines(after));
    comparison.compose();
    QStringList diff;
    QStringList added; // Held back, so that each change shows its removed lines first.
    for (const auto &[line, edit] : comparison.getSes().getSequence()) {
        if (edit.type == dtl::SES_ADD)
            added << u"+ "_s + line;
        else if (edit.type == dtl::SES_DELETE)
            diff << u"- "_s + line;
        else
            diff << std::exchange(added, {}) << u"  "_s + line;
    }
    return diff + added;
}

} // namespace millrace
