// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/model/errors/stack_frames.h"

#include "engine/base/literals.h"

#include <QRegularExpression>

namespace millrace {

std::vector<StackFrame> stackFrames(const QString &error, CodeContext context)
{
    // The part in parentheses is SourceLocation::toString().
    static const QRegularExpression frame(
        uR"(^ +at [^(\n]*\(((?:(?:(rule|step) (\d+)|(code template))(?: '(.*)')?, )?line (\d+))\)$)"_s,
        QRegularExpression::MultilineOption);
    std::vector<StackFrame> frames;
    for (auto matches = frame.globalMatch(error); matches.hasNext();) {
        const QRegularExpressionMatch match = matches.next();
        SourceLocation location{
            .context = context, .name = match.captured(5), .line = match.captured(6).toInt()};
        if (match.hasCaptured(2)) {
            location.kind = match.capturedView(2) == u"rule" ? SourceLocation::Kind::Rule
                                                             : SourceLocation::Kind::Step;
            location.index = match.captured(3).toInt() - 1;
        } else if (match.hasCaptured(4)) {
            location.kind = SourceLocation::Kind::CodeTemplate;
        }
        frames.push_back({match.capturedStart(1), match.capturedLength(1), location});
    }
    return frames;
}

} // namespace millrace
