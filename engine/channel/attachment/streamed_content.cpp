// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel/attachment/streamed_content.h"

#include "engine/text/base64.h"

namespace millrace {

Result<Attachment> loadIntoMemory(Result<Attachment> attachment, const BudgetLimits &limits)
{
    if (!attachment || !attachment->streamed)
        return attachment;
    const Blob &content = *attachment->streamed;
    if (content.size() > limits.memoryBytes) {
        return Error{ErrorCode::Exhausted,
                     u"The streamed attachment %1 has %2 bytes, but only %3 can be loaded into "
                     "memory"_s.arg(attachment->id, QString::number(content.size()),
                                    QString::number(limits.memoryBytes))};
    }
    ASSIGN_OR_RETURN(const QByteArray bytes, content.read(limits.memoryBytes));
    return Attachment{attachment->id, attachment->type, encodeBase64(bytes)};
}

} // namespace millrace
