// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/connectors/attachment_entries.h"

#include "engine/base/literals.h"
#include "engine/base/log.h"

#include <QJsonArray>
#include <QJsonDocument>

namespace millrace {

Result<std::vector<AttachmentEntry>> attachmentEntriesOf(const ConnectorContext &context,
                                                         const OutgoingMessage &message)
{
    std::vector<AttachmentEntry> entries;
    const Value variable = context.variable(*message.message,
                                            message.properties->trimmed("attachmentsVariable"));
    if (variable.isNull()) {
        Log::warning("connector", u"The attachments variable is not set"_s,
                     {{"channel", context.channelName()},
                      {"connector", QString::number(context.config().metaDataId)},
                      {"message", QString::number(message.message->messageId)}});
        return entries;
    }

    // Lists and arrays have JSON as their text, which is all that a queued message keeps of an
    // array.
    const QJsonDocument list = QJsonDocument::fromJson(variable.toText().toUtf8());
    const Error malformed{ErrorCode::Invalid,
                          u"the attachments variable is not a list of AttachmentEntry objects"_s};
    if (!list.isArray())
        return malformed;

    for (const QJsonValue &item : list.array()) {
        if (!item["content"_L1].isString())
            return malformed;
        ASSIGN_OR_RETURN(const QByteArray content,
                         message.reattach(item["content"_L1].toString().toUtf8()));
        entries.push_back({item["name"_L1].toString().toUtf8(), content,
                           item["mimeType"_L1].toString().toUtf8()});
    }
    return entries;
}

} // namespace millrace
