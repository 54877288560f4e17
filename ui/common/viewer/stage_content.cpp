// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/viewer/stage_content.h"

#include "engine/authoring/content/dicom_view.h"
#include "engine/authoring/content/outline.h"
#include "engine/base/literals.h"
#include "engine/model/config/retry_settings.h"
#include "engine/model/errors/error_text.h"
#include "ui/common/core/message_text.h"
#include "ui/common/theme/status_chip.h"
#include "ui/common/viewer/patient_mask.h"
#include "ui/common/viewer/text/x12_names.h"

#include <QCoreApplication>
#include <QStringList>

namespace millrace::ui {

namespace {

struct StageContentTr
{
    Q_DECLARE_TR_FUNCTIONS(StageContent)
};

std::optional<Content> contentOf(const ConnectorMessage &message, ContentType type)
{
    switch (type) {
    case ContentType::Raw: return message.raw;
    case ContentType::ProcessedRaw: return message.processedRaw;
    case ContentType::Transformed: return message.transformed;
    case ContentType::Encoded: return message.encoded;
    case ContentType::Sent: return message.sent;
    case ContentType::ResponseTransformed: return message.responseTransformed;
    default: return std::nullopt;
    }
}

bool comesAfterSending(ContentType type)
{
    return type == ContentType::Response || type == ContentType::ResponseTransformed
        || type == ContentType::ProcessedResponse;
}

QString firstLine(const QString &text)
{
    return text.trimmed().section(QLatin1Char('\n'), 0, 0).trimmed();
}

// "Not stored: mode RAW keeps only Raw. Production or Development would keep it." `mode` is not
// set if it is unknown.
QString notStoredReason(std::optional<StorageMode> mode, StageKey key)
{
    const auto label = [](StorageMode each) -> QString {
        const QString name = storageModeName(each);
        return name[0] + name.sliced(1).toLower();
    };

    const bool isSource = key.connector == sourceMetaDataId;
    QString kept;
    switch (mode.value_or(StorageMode::Development)) {
    case StorageMode::Disabled: kept = StageContentTr::tr("stores no messages"); break;
    case StorageMode::Metadata:
        kept = StageContentTr::tr("keeps statuses and columns, no content");
        break;
    case StorageMode::Raw: kept = StageContentTr::tr("keeps only Raw"); break;
    case StorageMode::Production:
        kept = StageContentTr::tr("keeps Raw, Encoded, Sent and Response");
        break;
    case StorageMode::Development: kept = StageContentTr::tr("keeps everything"); break;
    }

    QStringList better;
    for (auto candidate = allStorageModes.rbegin(); candidate != allStorageModes.rend();
         ++candidate) {
        if (StorageSettings::forMode(*candidate).stores(key.type, isSource)) {
            better += label(*candidate);
        }
    }

    const QString last = better.takeLast();
    const QString modes = better.isEmpty()
        ? last
        : StageContentTr::tr("%1 or %2").arg(better.join(QLatin1String(", ")), last);
    if (!mode)
        return StageContentTr::tr(
                   "Not stored: the channel had a different storage mode then. %1 would keep it.")
            .arg(modes);

    return StageContentTr::tr("Not stored: the storage mode %1 %2. %3 would keep it.")
        .arg(label(*mode), kept, modes);
}

// Returns whether `message` has content that `settings` do not keep, so that they were not in
// effect.
bool hasMoreThan(const StorageSettings &settings, const Message &message)
{
    const ConnectorMessage *source = findConnector(message, sourceMetaDataId);
    return source
        && ((source->raw && !settings.stores(ContentType::Raw, true))
            || (source->encoded && !settings.stores(ContentType::Encoded, true)));
}

// Returns whether `settings` may not have been in effect for `message`, and others would explain
// why it lacks `type`.
bool mayPredate(const StorageSettings &settings, const ChannelConfig &channel,
                const Message &message, ContentType type)
{
    const ConnectorMessage *source = findConnector(message, sourceMetaDataId);
    if (!source || source->revision == 0 || source->revision == channel.revision)
        return false;
    // The one mode that keeps Transformed also keeps Processed Raw.
    const bool hasTransformed = std::ranges::any_of(
        message.connectorMessages,
        [](const ConnectorMessage &each) { return each.transformed.has_value(); });
    return (!source->raw && settings.stores(ContentType::Raw, true))
        || (!source->encoded && source->status == MessageStatus::Transformed
            && settings.stores(ContentType::Encoded, true))
        || (type == ContentType::ProcessedRaw && !hasTransformed && settings.stores(type, true));
}

// Returns whether `connector` has made a stage after `type`, so that no error stopped it there.
bool hasGoneBeyond(const ConnectorMessage &connector, ContentType type)
{
    const std::array stages{ContentType::ProcessedRaw, ContentType::Transformed,
                            ContentType::Encoded, ContentType::Sent};
    return std::ranges::any_of(
        std::ranges::find(stages, type), stages.end(),
        [&connector](ContentType later) { return contentOf(connector, later).has_value(); });
}

QString notMadeReason(const Message &message, const ConnectorMessage &connector,
                      const ConnectorConfig *config, ContentType type)
{
    const bool isSource = connector.isSource();
    const bool processedBefore = !connector.processingError.isEmpty() && !comesAfterSending(type);
    if (processedBefore && connector.status == MessageStatus::Error
        && !hasGoneBeyond(connector, type))
        return StageContentTr::tr("Not available because of an earlier error. %1")
            .arg(firstLine(connector.processingError));
    if (connector.status == MessageStatus::Filtered && type != ContentType::Raw
        && !(isSource && comesAfterSending(type)))
        return StageContentTr::tr("Not available: the filter of %1 rejected the message.")
            .arg(connectorLabel(connector.metaDataId, connector.connectorName));
    if (connector.status == MessageStatus::Received)
        return StageContentTr::tr("Not available yet: the message is waiting or being processed.");
    if (type == ContentType::ProcessedRaw)
        return isSource
            ? StageContentTr::tr(
                  "The preprocessor did not change the message: Processed is the same as Raw.")
            : StageContentTr::tr("Destinations have no preprocessor.");
    if (type == ContentType::Sent && isSource)
        return StageContentTr::tr("The channel has no destinations.");
    if (type == ContentType::Transformed && config && !config->transformer.hasEnabledStep()
        && !config->filter.hasEnabledRule())
        return StageContentTr::tr("Nothing to transform: %1 has no filter rules or transformer "
                                  "steps, so Raw went straight to Encoded.")
            .arg(connectorLabel(connector.metaDataId, connector.connectorName));
    if (type == ContentType::Transformed && connector.encoded)
        return StageContentTr::tr("When this message passed, %1 had no filter rules or transformer "
                                  "steps, or the channel did not store this stage.")
            .arg(connectorLabel(connector.metaDataId, connector.connectorName));
    if (connector.status == MessageStatus::Queued && connector.sendAttempts == 0)
        return StageContentTr::tr("Not sent yet: the message is in the queue.");
    if (comesAfterSending(type) && !connector.responseError.isEmpty())
        return StageContentTr::tr("Not available: response processing failed. %1")
            .arg(errorReason(connector.responseError));
    if (comesAfterSending(type) && !connector.processingError.isEmpty())
        return StageContentTr::tr("No response: %1").arg(errorReason(connector.processingError));
    if (type == ContentType::Response)
        return isSource ? StageContentTr::tr("No response was returned to the sender.")
                        : StageContentTr::tr("No response was stored.");
    if (comesAfterSending(type) && connector.status == MessageStatus::Pending)
        return StageContentTr::tr("Not available yet: the response transformer has not run.");
    if (comesAfterSending(type) && config
        && (!config->responseTransformer || !config->responseTransformer->hasEnabledStep()))
        return StageContentTr::tr(
                   "%1 has no response transformer steps: the response was used unchanged.")
            .arg(connectorLabel(connector.metaDataId, connector.connectorName));

    return message.processed ? StageContentTr::tr("There is no such content for this message.")
                             : StageContentTr::tr("Not available yet.");
}

// A destination names HL7 v2 as its response's type by default, whatever the peer answers.
QString actualResponseType(const StageContent &stage)
{
    const Content &content = *stage.content;
    if (stage.httpHead && !stage.httpHead->dataType().isEmpty())
        return stage.httpHead->dataType();
    const TextKind kind = authoring::textKindOf(content.data, u"JSON"_s);
    if (content.dataType != u"HL7V2" || kind == TextKind::Hl7 || content.data.mid(3, 1) == "|")
        return content.dataType;
    return kind == TextKind::Json ? u"JSON"_s : kind == TextKind::Xml ? u"XML"_s : QString();
}

bool isSerialized(ContentType type)
{
    return type == ContentType::Transformed || type == ContentType::ResponseTransformed;
}

// After a script error, the transformed content still has the inbound data type.
std::optional<DataTypeConfig> dataTypeOf(const ConnectorMessage &message,
                                         const ConnectorConfig &config, ContentType type)
{
    const TransformerConfig &transformer = config.transformer;
    const std::optional<TransformerConfig> &response = config.responseTransformer;
    switch (type) {
    case ContentType::Raw:
    case ContentType::ProcessedRaw: return transformer.inbound;
    case ContentType::Transformed:
        return message.status == MessageStatus::Error && !message.encoded ? transformer.inbound
                                                                          : transformer.outbound;
    case ContentType::Encoded:
    case ContentType::Sent: return transformer.outbound;
    case ContentType::Response: return response ? std::optional(response->inbound) : std::nullopt;
    case ContentType::ResponseTransformed:
        return !response ? std::nullopt
                         : std::optional(message.responseError.isEmpty() ? response->outbound
                                                                         : response->inbound);
    case ContentType::ProcessedResponse:
        return response ? std::optional(response->outbound) : std::nullopt;
    default: return std::nullopt;
    }
}

} // namespace

QString StageContent::maskedReason(const PatientMask *mask) const
{
    return mask ? reason.chopped(quotedError.size()) + maskedError(quotedError) : reason;
}

std::vector<StageKey> stagesFollowing(const Message *message, const ChannelConfig &channel,
                                      MetaDataId destination)
{
    const ConnectorConfig *config = channel.connector(destination);
    const ConnectorMessage *stored = message ? findConnector(*message, destination) : nullptr;
    const bool isReached = stored || !message;
    const bool transforms = (stored && stored->transformed)
        || (isReached && config && config->transformer.hasEnabledStep());
    // After a failure at the source, the reply to the sender is the only response that there is.
    const ConnectorMessage *source = isReached ? nullptr
                                               : findConnector(*message, sourceMetaDataId);
    const bool showsReply = source && source->status == MessageStatus::Error && source->response;
    return {{sourceMetaDataId, ContentType::Raw},
            {transforms ? destination : sourceMetaDataId, ContentType::Transformed},
            {isReached ? destination : sourceMetaDataId, ContentType::Encoded},
            {destination, ContentType::Sent},
            {showsReply ? sourceMetaDataId : destination, ContentType::Response}};
}

TextFormat formatOf(const Content &content, const std::optional<DataTypeConfig> &configured,
                    ContentType stage)
{
    TextFormat format = authoring::textKindOf(content.data, content.dataType);
    format.dataType = configured && configured->name == content.dataType
        ? *configured
        : DataTypeConfig{content.dataType, {}};
    if (format.kind == TextKind::Plain && content.data.startsWith("ISA*")) { // Such as a 999 reply.
        format.kind = TextKind::Records;
        format.dataType = {ediTypeName, {}};
    }
    if (stage == ContentType::Encoded || stage == ContentType::Sent
        || stage == ContentType::ProcessedResponse)
        format.direction = ContentDirection::Outbound;
    return format;
}

Content sentMessage(const QByteArray &payload, const std::optional<Content> &encoded)
{
    const bool isRecords = encoded && !encoded->data.isEmpty()
        && payload.startsWith(encoded->data.left(16))
        && authoring::textKindOf(payload, encoded->dataType) == TextKind::Records;
    return {payload, isRecords ? encoded->dataType : QString()};
}

qsizetype contentSize(const Message &message)
{
    qsizetype bytes = 0;
    for (const ConnectorMessage &connector : message.connectorMessages) {
        for (const std::optional<Content> *content :
             {&connector.raw, &connector.processedRaw, &connector.transformed, &connector.encoded,
              &connector.sent})
            bytes += *content ? (*content)->data.size() : 0;
    }
    return bytes;
}

StageKey storedAs(StageKey stage)
{
    const bool isEncoded = stage.type == ContentType::Raw && stage.connector != sourceMetaDataId;
    return isEncoded ? StageKey{sourceMetaDataId, ContentType::Encoded} : stage;
}

std::vector<ContentType> stagesOf(MetaDataId connector)
{
    if (connector == sourceMetaDataId)
        return {ContentType::Raw, ContentType::ProcessedRaw, ContentType::Transformed,
                ContentType::Encoded, ContentType::Response};
    return {ContentType::Raw,
            ContentType::Transformed,
            ContentType::Encoded,
            ContentType::Sent,
            ContentType::Response,
            ContentType::ResponseTransformed,
            ContentType::ProcessedResponse};
}

int paneOf(ContentType type)
{
    switch (type) {
    case ContentType::Raw:
    case ContentType::ProcessedRaw: return 1;
    case ContentType::Transformed: return 2;
    case ContentType::Encoded: return 3;
    case ContentType::Sent: return 4;
    default: return 5;
    }
}

QString stageTitle(const ChannelConfig &channel, StageKey key)
{
    const ConnectorConfig *config = channel.connector(key.connector);
    const QString connector = connectorLabel(key.connector, config ? config->name : QString());
    return connector.trimmed() + u" · "_s + contentLabel(key.type);
}

bool holdsPixelData(const AttachmentInfo &attachment)
{
    return attachment.type == authoring::dicomTypeName && !attachment.isStreamed;
}

const ConnectorMessage *findConnector(const Message &message, MetaDataId id)
{
    for (const ConnectorMessage &connector : message.connectorMessages) {
        if (connector.metaDataId == id)
            return &connector;
    }
    return nullptr;
}

StageContent stageContent(const Message &message, const ChannelConfig &channel, StageKey key)
{
    StageContent stage;
    const ConnectorConfig *config = channel.connector(key.connector);
    const ConnectorMessage *connector = findConnector(message, key.connector);
    if (!connector) {
        const ConnectorMessage *source = findConnector(message, sourceMetaDataId);
        const QString name = connectorLabel(key.connector, config ? config->name : QString());
        if (source && source->status != MessageStatus::Transformed)
            stage.reason = StageContentTr::tr(
                               "%1 did not get this message: the source's status is %2.")
                               .arg(name, messageStatusLabel(source->status).toLower());
        else if (config && !config->enabled)
            stage.reason =
                StageContentTr::tr("%1 did not get this message: it is disabled.").arg(name);
        else
            stage.reason = StageContentTr::tr("%1 did not get this message.").arg(name);
        return stage;
    }

    stage.connectorName = connector->connectorName;
    if (key.type == ContentType::Response)
        stage.response = connector->response;
    else if (key.type == ContentType::ProcessedResponse)
        stage.response = connector->processedResponse;
    // The stored response is that of the last attempt, after which the message still waited.
    const bool hasLeftQueue = connector->status == MessageStatus::Error
        && (connector->processingError.contains(QString(takenOutNote).trimmed())
            || connector->processingError.contains(QString(givenUpLeadIn).trimmed()));
    if (stage.response && stage.response->status == MessageStatus::Queued && hasLeftQueue)
        stage.response->status = MessageStatus::Error;
    if (stage.response)
        stage.content = Content{stage.response->message,
                                key.type == ContentType::Response
                                    ? connector->responseDataType
                                    : connector->processedResponseDataType};
    else
        stage.content = contentOf(*connector, key.type);
    if (stage.content) {
        stage.httpHead = authoring::httpHeadOf(*connector, key.type);
        if (stage.response)
            stage.content->dataType = actualResponseType(stage);
        stage.hasPixelAttachments = std::ranges::any_of(message.attachments, holdsPixelData);
        stage.isSerialized = isSerialized(key.type);
        const ConnectorMessage *source = findConnector(message, sourceMetaDataId);
        if (key.type == ContentType::Sent)
            stage.earlier = connector->encoded;
        else if (key.type == ContentType::Encoded && source)
            stage.earlier = source->raw;
        const bool hasLeft = connector->status == MessageStatus::Sent
            || connector->sendResult != SendResult::NotSent;
        if (key.type == ContentType::Sent && hasLeft)
            stage.time = connector->sendDate;
        else if (key == StageKey())
            stage.time = message.receivedDate;
        if (config)
            stage.dataType = dataTypeOf(*connector, *config, key.type);
        return stage;
    }

    const bool followsFilter = key.type != ContentType::Raw && key.type != ContentType::ProcessedRaw
        && !(connector->isSource() && comesAfterSending(key.type));
    if (followsFilter && !connector->filteredBy.empty()) {
        stage.filteredBy = connector->filteredBy;
        stage.reason = StageContentTr::tr("Filtered by %1.").arg(rulesText(stage.filteredBy));
        return stage;
    }

    const bool isRemoved = message.processed
        && (channel.removeContentOnCompletion
            && (!channel.removeOnlyFilteredOnCompletion
                || connector->status == MessageStatus::Filtered));
    const auto settings = StorageSettings::forMode(channel.storageMode);

    // A destination's Raw is the source's Encoded, stored once.
    const bool isStored = key.type == ContentType::Raw && !connector->isSource()
        ? settings.storeSourceEncoded
        : settings.stores(key.type, connector->isSource());
    stage.isNotStored = !isStored && !(connector->isSource() && key.type == ContentType::Sent);
    if (!isRemoved && mayPredate(settings, channel, message, key.type))
        stage.reason = StageContentTr::tr("Not stored. The message is from another revision of the "
                                          "channel, whose storage mode may have been different.");
    else if (stage.isNotStored)
        stage.reason = notStoredReason(
            hasMoreThan(settings, message) ? std::nullopt : std::optional(channel.storageMode),
            key);
    else if (isRemoved)
        stage.reason = StageContentTr::tr(
            "Removed after processing because “remove content on completion” is enabled.");
    else
        stage.reason = notMadeReason(message, *connector, config, key.type);
    for (const QString &error : {connector->processingError, connector->responseError}) {
        for (const QString &quote : {firstLine(error), errorReason(error)}) {
            if (quote.size() > stage.quotedError.size() && stage.reason.endsWith(quote))
                stage.quotedError = quote;
        }
    }
    return stage;
}

} // namespace millrace::ui
