// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel/hl7_send_checks.h"

#include "engine/channel/attachment/attachment_tokens.h"
#include "engine/datatype/hl7v2/er7_check.h"
#include "engine/datatype/hl7v2/response_validator.h"

#include <QRegularExpression>

namespace millrace {

namespace {

// In "${result}<END>", the template's own text is a line if the value ends with a line break.
// Returns `content` without that line. In "NTE|1||${note} (lab)", the same would break a segment.
QByteArray withoutTrailer(const QByteArray &content, const QByteArray &contentTemplate)
{
    static const QRegularExpression lastLine(
        uR"((?:^|[\r\n])(?:\$!?\{[^}]*\})+([^$|^\r\n]+\s*)\z)"_s);
    const QByteArray trailer =
        lastLine.match(QString::fromUtf8(contentTemplate)).captured(1).toUtf8();
    const bool isOwnLine = content.endsWith('\r' + trailer) || content.endsWith('\n' + trailer);
    return isOwnLine ? content.chopped(trailer.size()) : content;
}

// Returns the first warning about a setting or its entries.
QString checkSegmentsIn(const PropertyTree &setting, const FilterTransformer &transformer)
{
    QString warning = transformer.checkSegments(setting.text);
    for (const PropertyTree &child : setting.children) {
        if (warning.isEmpty())
            warning = checkSegmentsIn(child, transformer);
    }
    return warning;
}

// Such a line, like a separator between the messages in a file, is there on purpose. It may
// follow the message directly, which ends with a line break.
bool hasLineOfOtherText(const QByteArray &contentTemplate)
{
    static const QRegularExpression line(
        uR"((?:[\r\n]|\{message\.\w+Data\})[ \t]*+(?![$#]|[A-Z][A-Z0-9]{2}\W)\S)"_s);
    return QString::fromUtf8(contentTemplate).contains(line);
}

// Returns whether the message has arrived with such a line, or a transformer has warned of one.
bool hadBrokenSegment(const CompiledChannel &compiled, const StorageSettings &storage,
                      const FilterTransformer &transformer, const ConnectorMessage &message)
{
    const auto wasWarnedOf = [&transformer](const ConnectorMessage &row) {
        return row.encoded && !transformer.checkSegments(row.encoded->data).isEmpty();
    };
    if ((message.raw && transformer.hasBrokenSegment(message.raw->data)) || wasWarnedOf(message))
        return true;

    // A queue does not load that content, and the line may have been moved into an attachment.
    const auto stored = compiled.store->openReader()->load(compiled.config.id, message.messageId);
    if (!stored)
        return false;
    for (const ConnectorMessage &row : stored->connectorMessages) {
        if ((row.isSource() || row.metaDataId == message.metaDataId) && wasWarnedOf(row))
            return true;
        if (row.isSource() && row.raw) {
            const auto received = Reattacher(compiled, storage, message)
                                      .replaceTokens(row.raw->data, Reattach::Contents);
            if (received && transformer.hasBrokenSegment(*received))
                return true;
        }
    }
    return false;
}

} // namespace

QString checkOutgoingSegments(const CompiledChannel &compiled, const StorageSettings &storage,
                              const Destination &destination, const ConnectorMessage &message,
                              const PropertyTree &properties)
{
    const FilterTransformer &transformer = destination.filterTransformer();
    for (const QByteArray &key : destination.properties().contentKeys()) {
        const PropertyTree *setting = properties.find(key);
        QString warning = setting ? checkSegmentsIn(*setting, transformer) : QString();
        if (warning.isEmpty())
            continue;

        const QByteArray contentTemplate = destination.config().properties.value(key);
        if (hasLineOfOtherText(contentTemplate))
            warning = strayComponentWarning(setting->text);
        else if (setting->children.empty())
            warning = transformer.checkSegments(withoutTrailer(setting->text, contentTemplate));
        if (!warning.isEmpty() && !hadBrokenSegment(compiled, storage, transformer, message))
            return warning;
    }
    return {};
}

std::optional<SendResult> resultOfIgnoredNack(const Destination &destination,
                                              const ConnectorMessage &message,
                                              const Response &response)
{
    const bool isValidated = response.check == ResponseCheck::Validate
        && destination.responseTransformer().inbound().name() == u"HL7V2";
    if (response.status != MessageStatus::Sent || isValidated)
        return std::nullopt;

    // This takes linear time. Interrupting it would make recovery send the message again.
    const Budget::Suspension suspension;
    if (!isNegativeAcknowledgement(response.message))
        return std::nullopt;

    // A late answer to another message says nothing about this one.
    const std::optional<Content> &content = message.encoded ? message.encoded : message.sent;
    const bool isForThis = content
        && content->data.contains(acknowledgedControlId(response.message));
    return isForThis ? SendResult::Refused : SendResult::MayHaveArrived;
}

QString ignoredNackWarning()
{
    return u"The receiver's NACK was ignored. Turn on Validate Response, with HL7 v2.x as the data "
           "type of the response."_s;
}

} // namespace millrace
