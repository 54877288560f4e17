// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel/reprocessing/predecessors.h"

#include "engine/channel/attachment/token_text.h"
#include "engine/store/outcomes/message_relatives.h"

#include <QCryptographicHash>

namespace millrace {

namespace {

using EarlierPart = EarlierRoutes::Part;

QByteArray digestOfContent(const QByteArray &raw, const std::vector<Attachment> &attachments)
{
    if (std::ranges::any_of(attachments,
                            [](const Attachment &each) { return each.streamed.has_value(); }))
        return {};

    QCryptographicHash hash(QCryptographicHash::Sha256);
    QSet<QString> named;
    qsizetype from = 0;
    for (const AttachmentToken &token : tokensIn(raw)) {
        const auto attachment = std::ranges::find(attachments, token.id, &Attachment::id);
        if (!token.isLocal() || attachment == attachments.end())
            continue;
        hash.addData(QByteArrayView(raw).sliced(from, token.start - from));
        hash.addData(attachment->content);
        named.insert(token.id);
        from = token.start + token.size;
    }
    hash.addData(QByteArrayView(raw).sliced(from));

    // The pixel data of DICOM have no tokens.
    for (const Attachment &attachment : attachments) {
        if (!named.contains(attachment.id))
            hash.addData(QCryptographicHash::hash(attachment.content, QCryptographicHash::Sha256));
    }
    return hash.result();
}

QByteArray digestOfPart(QByteArray contentDigest, const ConnectorMessage &source)
{
    if (contentDigest.isEmpty())
        return {};
    return QCryptographicHash::hash(contentDigest.append(passedVariables(source.sourceMap)),
                                    QCryptographicHash::Sha256);
}

bool isWholeMessageOfWriter(const ConnectorMessage &source)
{
    return source.sourceMap.contains(MapKey::sourceMessageId)
        && !runOf(source).imitatesChannelWriter && !source.sourceMap.contains(MapKey::batchId);
}

// Metadata mode stores no source map. There, the origin shows that the Channel Writer has sent the
// messages `routed`, unless a script of that connector or a batch may have made some of them.
bool areAllFromWriter(const std::vector<MessageSummary> &routed, const MessageSummary &sender,
                      MetaDataId writer)
{
    const auto row = std::ranges::find(sender.connectors, writer, &ConnectorSummary::metaDataId);
    if (row == sender.connectors.end() || row->routes > 0)
        return false;

    const auto hasNoSuccessor = [](const MessageSummary &message) {
        return std::ranges::none_of(message.connectors, [](const ConnectorSummary &each) {
            return isTakenOver(each.resolvedBy);
        });
    };
    return std::ranges::count_if(routed, hasNoSuccessor) <= std::max(1, row->sendAttempts);
}

Result<std::vector<EarlierPart>> readFailedParts(MessageReader &reader, const EarlierRoutes &routes,
                                                 MessageOrigin sender, const ChannelId &target)
{
    std::vector<EarlierPart> parts;
    for (const MessageId run : routes.runs) {
        // Its date is needed because a channel that is removed and imported again reuses its IDs.
        sender.messageId = run;
        ASSIGN_OR_RETURN(const auto stored, Relatives::summaryOf(reader, sender.channelId, run));
        if (!stored)
            continue;

        ASSIGN_OR_RETURN(const auto routed,
                         Relatives::routedBy(reader, sender, target, stored->receivedDate));
        const bool isFromWriter = areAllFromWriter(routed, *stored, sender.metaDataId);
        for (const MessageSummary &each : routed) {
            if (each.receivedDate >= routes.before || each.outcome() != MessageOutcome::Failed)
                continue;
            const Result<Message> message = reader.load(target, each.messageId);
            const Result<QByteArray> content = message ? digestOfInput(reader, *message)
                                                       : message.error();
            if (!content && content.error().code == ErrorCode::NotFound)
                continue; // It has been deleted since it was listed.
            RETURN_IF_ERROR(content);
            const ConnectorMessage *source = connectorAt(*message, sourceMetaDataId);
            if (!source)
                continue;
            const bool isWhole = source->sourceMap.isEmpty() ? isFromWriter
                                                             : isWholeMessageOfWriter(*source);
            parts.push_back({each.messageId, isWhole, digestOfPart(*content, *source)});
        }
    }
    std::ranges::sort(parts, {}, &EarlierPart::id);
    return parts;
}

// Returns the messages `pending`, those that they have replaced, and their unedited copies. Any of
// these may hold the failure by now.
Result<std::vector<Message>> loadWithOtherRuns(MessageReader &reader, const ChannelId &channel,
                                               std::vector<MessageId> pending)
{
    std::vector<Message> runs;
    std::set<MessageId> seen;
    while (!pending.empty()) {
        const MessageId id = pending.back();
        pending.pop_back();
        if (!seen.insert(id).second)
            continue;
        Result<Message> message = reader.load(channel, id);
        if (!message && message.error().code != ErrorCode::NotFound)
            return message.error();
        if (!message || message->connectorMessages.empty())
            continue;

        const RunRecord &run = runOf(message->connectorMessages.front());
        pending.insert(pending.end(), run.replaces.begin(), run.replaces.end());
        ASSIGN_OR_RETURN(const auto copies, Relatives::copiesOf(reader, channel, id));
        for (const MessageSummary &copy : copies) {
            if (!copy.isEdited)
                pending.push_back(copy.messageId);
        }
        runs.push_back(std::move(*message));
    }
    return runs;
}

} // namespace

Result<QByteArray> digestOfInput(MessageReader &reader, const Message &message)
{
    const ConnectorMessage *source = connectorAt(message, sourceMetaDataId);
    if (!source || !source->raw || !source->damage.isEmpty())
        return QByteArray();

    QStringList addedByScripts = runOf(*source).replacedAttachments;
    for (const ConnectorMessage &row : message.connectorMessages)
        addedByScripts += runOf(row).addedAttachments;

    std::vector<Attachment> attachments;
    for (const AttachmentInfo &info : message.attachments) {
        if (addedByScripts.contains(info.id))
            continue;
        Result<Attachment> attachment = reader.attachment(message.channelId, message.messageId,
                                                          info.id);
        if (!attachment && attachment.error().code == ErrorCode::Corrupt)
            return QByteArray();
        RETURN_IF_ERROR(attachment);
        attachments.push_back(std::move(*attachment));
    }
    return digestOfContent(source->raw->data, attachments);
}

Result<std::vector<Message>> claimPredecessors(MessageReader &reader, EarlierRoutes &routes,
                                               const MessageOrigin &sender,
                                               const ConnectorMessage &routed,
                                               const std::vector<Attachment> &attachments)
{
    const ChannelId &target = routed.channelId;
    if (!routes.unclaimed.contains(target)) {
        ASSIGN_OR_RETURN(routes.unclaimed[target], readFailedParts(reader, routes, sender, target));
    }
    std::vector<EarlierPart> &parts = routes.unclaimed[target];

    std::vector<MessageId> claimed;
    if (routes.sender == EarlierRoutes::Sender::ChannelWriter && isWholeMessageOfWriter(routed)) {
        for (const EarlierPart &part : parts) {
            if (part.isWhole)
                claimed.push_back(part.id);
        }
    } else if (!parts.empty()) {
        // The newest comes first, because it may have taken over from an older one.
        const QByteArray digest = digestOfPart(digestOfContent(routed.raw->data, attachments),
                                               routed);
        const auto equal = std::ranges::find(parts.rbegin(), parts.rend(), digest,
                                             &EarlierPart::digest);
        if (!digest.isEmpty() && equal != parts.rend())
            claimed.push_back(equal->id);
    }

    ASSIGN_OR_RETURN(std::vector<Message> predecessors, loadWithOtherRuns(reader, target, claimed));
    std::erase_if(parts, [&predecessors](const EarlierPart &part) {
        return std::ranges::count(predecessors, part.id, &Message::messageId) > 0;
    });
    return predecessors;
}

void recordSuccession(RunRecord &run, const Message &predecessor,
                      const std::vector<MetaDataId> &chosen, const std::vector<MetaDataId> &enabled)
{
    run.replaces.insert(predecessor.messageId);
    if (hasFailureToTakeOver(predecessor, sourceMetaDataId))
        run.takenOver.insert(sourceMetaDataId);
    for (const MetaDataId id : chosen) {
        if (hasFailureToTakeOver(predecessor, id))
            run.takenOver.insert(id);
    }
    if (run.takenOver.empty())
        return;

    for (const MetaDataId id : enabled) {
        // The failure that has kept the message from this destination may be among those closed.
        if (std::ranges::count(chosen, id) == 0 && isBlockedByFailure(predecessor, id))
            run.takenOver.insert(id);
        if (resultOfFailures(predecessor, id) >= SendResult::MayHaveArrived)
            run.mayHaveArrivedAt.insert(id);
    }
}

} // namespace millrace
