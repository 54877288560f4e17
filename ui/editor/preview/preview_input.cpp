// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/editor/preview/preview_input.h"

#include "engine/authoring/connector_forms.h"
#include "engine/authoring/documents.h"
#include "engine/authoring/message_file.h"
#include "engine/authoring/samples/case_runs.h"
#include "engine/base/regular_file.h"
#include "ui/common/channel_commands/channel_template.h"
#include "ui/common/core/message_text.h"
#include "ui/common/document/channel_edits.h"
#include "ui/common/document/table_edits.h"
#include "ui/common/viewer/stage_content.h"
#include "ui/common/viewer/text/display_text.h"
#include "ui/common/widgets/text.h"
#include "ui/editor/preview/sample_menu.h"
#include "ui/editor/preview/script_texts.h"

#include <QCoreApplication>
#include <QFileInfo>
#include <QRegularExpression>

#include <algorithm>

namespace millrace::ui {

namespace {

struct SampleNames
{
    Q_DECLARE_TR_FUNCTIONS(millrace::ui::SampleNames)
};

PreviewInput inputOf(const QString &name, const QByteArray &content)
{
    PreviewInput input{name, {}};
    input.message.content = content;
    return input;
}

std::optional<PreviewInput> templateInput(const ChannelConfig &channel, MetaDataId id)
{
    const ConnectorConfig *connector = channel.connector(id);
    if (!connector || connector->transformer.inboundTemplate.trimmed().isEmpty())
        return std::nullopt;
    PreviewInput input = inputOf(
        SampleNames::tr("Template of %1").arg(connectorLabel(id, connector->name)),
        connector->transformer.inboundTemplate);
    input.skipsSource = !connector->isSource();
    return input;
}

// A template often shows one row as the transformer gets it, and not the file around that row.
bool isSkippedAsHeader(const ConnectorConfig &source)
{
    const TransformerConfig &transformer = source.transformer;
    return transformer.inbound.name == u"DELIMITED"
        && editableText(transformer.inboundTemplate).trimmed().count(u'\n')
        < transformer.inbound.properties.number("batchProperties/batchSkipRecords", 0);
}

ReplyChoice replyOfTest(const ChannelTest &test, MetaDataId destination)
{
    const SimulatedReply reply = test.replies.contains(destination) ? test.replies.at(destination)
                                                                    : SimulatedReply();
    switch (reply.kind) {
    case SimulatedReply::Kind::Ack: break;
    case SimulatedReply::Kind::Nack: return {ReplyChoice::Kind::Nack};
    case SimulatedReply::Kind::Timeout: return {ReplyChoice::Kind::Timeout};
    case SimulatedReply::Kind::Text: return {ReplyChoice::Kind::Text, reply.text};
    }
    return {ReplyChoice::Kind::Ack};
}

} // namespace

bool PreviewSample::lacksAttachments() const
{
    return kind == Kind::Stored
        && findConnector(message, sourceMetaDataId)->raw->data.contains("${ATTACH:");
}

bool PreviewSample::isSameAs(const PreviewSample &other) const
{
    if (kind != other.kind || bool(original) != bool(other.original)
        || test.has_value() != other.test.has_value() || file != other.file)
        return false;
    if (kind == Kind::Template)
        return connector == other.connector;
    if (kind == Kind::Stored)
        return message.messageId == other.message.messageId
            && message.receivedDate == other.message.receivedDate;
    if (test && !original)
        return test->folder == other.test->folder;
    return !file.isEmpty() || content == other.content;
}

Result<PreviewSample> readSampleFile(const QString &path)
{
    constexpr qint64 maxBytes = qint64(1) << 30;
    ASSIGN_OR_RETURN(const QByteArray content, readRegularFile(path, maxBytes));
    return PreviewSample{.kind = PreviewSample::Kind::Content,
                         .name = QFileInfo(path).fileName(),
                         .content = content,
                         .file = path};
}

std::optional<PreviewInput> previewInput(const ChannelConfig &channel, const PreviewSample &sample,
                                         MetaDataId edited)
{
    const bool isCaseOfDestination = sample.original && sample.connector != sourceMetaDataId;
    if (isCaseOfDestination && sample.connector != edited)
        return previewInput(channel, *sample.original, edited);
    if (sample.kind == PreviewSample::Kind::Content) {
        const QByteArray content = sample.file.isEmpty()
            ? sample.content
            : authoring::decodeMessageFile(sample.content, channel.source);
        PreviewInput input = inputOf(sample.name, content);
        if (!isReadableText(startOfText(content, 4096)))
            input.message.form = ContentForm::Binary;
        input.message.sourceMap = sample.sourceMap;
        input.skipsSource = isCaseOfDestination;
        if (sample.isUnsplit)
            input.message.reprocessing = Reprocessing{1};
        // A case of a stored message gets its replies, which may acknowledge its ID.
        if (const Message &original = sample.message; original.messageId > 0)
            input.message.reprocessing = Reprocessing{
                original.importId.value_or(original.messageId)};
        if (sample.test && !sample.original)
            input.message.sourceMap = sample.test->sourceMap;
        if (!sample.file.isEmpty() && authoring::reportsFileNames(channel.source.transportName))
            input.message.sourceMap.insert(u"originalFilename"_s, Value(sample.name));
        return input;
    }

    if (sample.kind == PreviewSample::Kind::Stored) {
        const ConnectorMessage &source = *findConnector(sample.message, sourceMetaDataId);
        const QString name = sample.lacksAttachments()
            ? SampleNames::tr("Message %1 without attachments")
            : SampleNames::tr("Message %1");
        PreviewInput input = inputOf(name.arg(sample.message.messageId), source.raw->data);
        input.message.sourceMap = source.sourceMap;
        input.message.sourceMap.remove(MapKey::destinationSet); // The run decides that again.
        // The stored replies acknowledge its own ID. A batch that is yet to be split has none.
        const bool isUnsplit = !source.sourceMap.contains(MapKey::batchId)
            && channel.source.properties.flag("sourceConnectorProperties/processBatch", false);
        if (sample.message.importId || !isUnsplit)
            input.message.reprocessing = Reprocessing{
                sample.message.importId.value_or(sample.message.messageId)};
        return input;
    }

    for (const MetaDataId id :
         {sample.connector == edited ? edited : sourceMetaDataId, sourceMetaDataId, edited}) {
        std::optional<PreviewInput> input = templateInput(channel, id);
        if (!input)
            continue;
        // A preview does not split a message that is being reprocessed.
        if (!input->skipsSource && (sample.isUnsplit || isSkippedAsHeader(channel.source)))
            input->message.reprocessing = Reprocessing{1};
        return input;
    }

    const auto synthetic = syntheticSamples(channel.source.transformer.inbound.name);
    if (synthetic.empty())
        return std::nullopt;

    // Otherwise the first patient's values would be taken for the titles of the columns.
    const auto withHeader = std::ranges::find(synthetic, u"patients_with_header.csv"_s,
                                              &SampleMessage::name);
    const bool needsHeader = withHeader != synthetic.end()
        && formatsOf(channel.document, {}).inbound.hasHeader;
    const SampleMessage &builtIn = needsHeader ? *withHeader : synthetic.front();
    return inputOf(syntheticSampleLabel(builtIn.name), builtIn.content);
}

ReplyChoice resolvedReply(const ReplyChoice &choice, const ConnectorConfig &destination,
                          const PreviewSample &sample, const QByteArray &sampleReply)
{
    using enum ReplyChoice::Kind;
    if (choice.kind == Ack || choice.kind == Nack || choice.kind == Timeout || choice.kind == Text)
        return choice;
    if (choice.kind == Automatic && sample.test)
        return replyOfTest(*sample.test, destination.metaDataId);
    if (choice.kind == Automatic && connectorScript(destination))
        return {Ack};

    const ConnectorMessage *stored = findConnector(sample.message, destination.metaDataId);
    // A refusal is about the output that is being corrected, unless a script is there to read it.
    const bool isOutdated = choice.kind == Automatic && stored
        && stored->status == MessageStatus::Error
        && !(destination.responseTransformer && destination.responseTransformer->hasEnabledStep());
    if (isOutdated)
        return {Ack};

    const QByteArray reply = stored && stored->response ? stored->response->message : QByteArray();
    const QByteArray example = destination.responseTransformer
        ? destination.responseTransformer->inboundTemplate
        : QByteArray();
    const bool wantsTemplate = choice.kind == Template && !example.trimmed().isEmpty();
    if (!sampleReply.isEmpty() && !wantsTemplate && (choice.kind == Sample || reply.isEmpty()))
        return {Sample, sampleReply};
    if (wantsTemplate || (!example.trimmed().isEmpty() && reply.isEmpty()))
        return {Template, example};

    // That the real peer has replied with nothing is a sample too.
    const bool hasRepliedEmpty = stored && stored->response && stored->status == MessageStatus::Sent
        && destination.responseTransformer && destination.responseTransformer->hasEnabledStep();
    return {reply.isEmpty() && !hasRepliedEmpty ? Ack : Stored, reply};
}

SimulatedReply simulatedReply(const ReplyChoice &reply)
{
    switch (reply.kind) {
    case ReplyChoice::Kind::Automatic:
    case ReplyChoice::Kind::Ack: return {};
    case ReplyChoice::Kind::Nack: return {SimulatedReply::Kind::Nack};
    case ReplyChoice::Kind::Timeout: return {SimulatedReply::Kind::Timeout};
    default: return {SimulatedReply::Kind::Text, reply.text};
    }
}

void useSurroundings(PreviewSetup &setup, const ChannelTest &test)
{
    if (const auto clock = readTestClock(test.clock, test.timeZone))
        setup.clock = *clock;
    setup.timeZone = test.timeZone;
    setup.maps = PreviewMaps::Empty;
    setup.globalMap = test.globalMap;
    setup.globalChannelMap = test.globalChannelMap;
}

PreviewRequest previewRequest(PreviewSetup setup, const PreviewInput &input, MetaDataId edited)
{
    const ConnectorConfig *connector = setup.channel.connector(edited);
    if (connector && !connector->enabled) {
        PropertyTree document = setup.channel.document;
        connectorElement(document, edited)->set("enabled", "true");
        // This change cannot make the channel unreadable.
        setup.channel = authoring::readChannel(std::move(document)).value();
    }
    RawMessage message = input.message;
    if (input.skipsSource) {
        message.destinationIds = std::vector{edited};
        setup = authoring::withoutSourceSteps(std::move(setup));
    }
    return {std::move(setup), {std::move(message)}, PreviewRequest::Detail::Values};
}

QString editableText(const QByteArray &content)
{
    return QString::fromUtf8(content).replace(u"\r\n"_s, u"\n"_s).replace(u'\r', u'\n');
}

QByteArray editedContent(const QString &text, const QByteArray &original, const QString &dataType)
{
    QByteArray content = text.toUtf8();
    if (original.contains("\r\n"))
        content.replace("\n", "\r\n");
    else if (original.contains('\r') || (dataType == u"HL7V2" && !original.contains('\n')))
        content.replace('\n', '\r');
    return content;
}

// Editors and mail programs turn the carriage returns of HL7 into other line ends.
QByteArray pastedContent(const QString &text)
{
    const QByteArray content = text.toUtf8();
    return text.startsWith(u"MSH") ? editedContent(editableText(content), {}, u"HL7V2"_s) : content;
}

QByteArrayList messagesIn(const QByteArray &content)
{
    static const QRegularExpression gap(uR"((?<=[\r\n])\s*(?=MSH[^\w\s]{5}))"_s);
    const QString text = QString::fromUtf8(content);
    const QStringList pieces = text.split(gap, Qt::SkipEmptyParts);
    if (pieces.size() < 2 || !pieces.front().startsWith(u"MSH"))
        return {content};
    QByteArrayList messages;
    for (const QString &piece : pieces)
        messages << piece.toUtf8();
    return messages;
}

} // namespace millrace::ui
