// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/datatype/hl7v2/hl7v2_data_type.h"

#include "engine/base/literals.h"
#include "engine/base/wall_clock.h"
#include "engine/datatype/delimiter.h"
#include "engine/datatype/hl7v2/acknowledgement.h"
#include "engine/datatype/hl7v2/er7_check.h"
#include "engine/datatype/hl7v2/er7_view.h"
#include "engine/datatype/hl7v2/hl7v2_batch.h"
#include "engine/datatype/hl7v2/hl7v2_header.h"
#include "engine/datatype/hl7v2/hl7v2_outline.h"
#include "engine/datatype/hl7v2/response_validator.h"

#include <chrono>

namespace millrace {

namespace {

// The piece of text before the first delimiter.
QByteArrayView firstPiece(QByteArrayView text, QByteArrayView delimiter)
{
    PieceReader(text, delimiter).next(text);
    return text;
}

// The strict parser takes only CR as the end of a segment.
QByteArray withStandardSegmentEnds(const QByteArray &content, const Er7ReadOptions &options)
{
    QByteArray message = options.convertLineBreaks ? convertLineBreaks(content, "\r") : content;
    if (!options.segmentDelimiter.isEmpty() && options.segmentDelimiter != "\r")
        message.replace(options.segmentDelimiter, "\r");
    return message;
}

// A message that is already XML is parsed only to validate it.
Result<QByteArray> strictXml(const QByteArray &content, const Er7ReadOptions &options,
                             Hl7Validation validation)
{
    if (!looksLikeXml(content))
        return er7ToV2Xml(withStandardSegmentEnds(content, options), validation);
    if (validation == Hl7Validation::On)
        RETURN_IF_ERROR(v2XmlToEr7(trimmed(content), validation));
    return trimmed(content).toByteArray();
}

} // namespace

DataTypeInfo Hl7v2DataType::info()
{
    DataTypeInfo info;
    info.name = u"HL7V2"_s;
    info.label = u"HL7 v2.x"_s;
    info.format = {TextKind::Hl7, SerializationKind::Xml};
    info.propertiesClass = "com.mirth.connect.plugins.datatypes.hl7v2.HL7v2DataTypeProperties";
    info.properties = Hl7v2Properties::specs();
    info.create = [](const PropertyTree &tree) -> Result<std::unique_ptr<DataType>> {
        Result<Hl7v2Properties> properties = Hl7v2Properties::from(tree);
        if (!properties)
            return properties.error();
        return std::unique_ptr<DataType>(std::make_unique<Hl7v2DataType>(*std::move(properties)));
    };
    info.batchFormat = hl7v2BatchFormat;
    return info;
}

Result<QByteArray> Hl7v2DataType::serialize(const QByteArray &content) const
{
    if (!m_properties.strictReading)
        return er7ToXml(content, m_properties.reading);
    Result<QByteArray> xml = strictXml(content, m_properties.reading, *m_properties.strictReading);
    if (xml && m_properties.namespaces == Namespaces::Strip)
        return stripNamespaces(*xml);
    return xml;
}

Result<QByteArray> Hl7v2DataType::deserialize(const QByteArray &serialized) const
{
    if (m_properties.strictWriting)
        return v2XmlToEr7(serialized, *m_properties.strictWriting);
    return xmlToEr7(serialized, m_properties.writtenDelimiter, m_properties.writtenLineFeeds);
}

std::optional<Diagnostic> Hl7v2DataType::warningInReading(const QByteArray &content) const
{
    const Er7ReadOptions &reading = m_properties.reading;
    if (reading.convertLineBreaks || reading.segmentDelimiter != "\r" || !content.contains('\n'))
        return receivedLineWarning(content, reading.segmentDelimiter);

    // Without the conversion, a line feed is an ordinary character of its value.
    return receivedLineWarning(QByteArray(content).replace("\r\n", "\r").replace('\n', ' '), "\r");
}

std::optional<Diagnostic> Hl7v2DataType::differenceInWriting(const QByteArray &serialized,
                                                             const QByteArray &written) const
{
    if (m_properties.strictWriting
        || er7AsInOie(serialized, m_properties.writtenDelimiter).value_or(written) == written)
        return {};
    return diagnostic("oie-hl7-structure/level"_code);
}

std::shared_ptr<const XmlView> Hl7v2DataType::view(const QByteArray &content) const
{
    if (m_properties.strictReading)
        return {};
    auto view = std::make_shared<const Er7View>(content, m_properties.reading);
    return view->isRegular() ? view : nullptr;
}

Result<QByteArray> Hl7v2DataType::deserializeLazy(const LazyXml &xml) const
{
    std::optional<QByteArray> er7 = m_properties.strictWriting
        ? std::nullopt
        : lazyXmlToEr7(xml, m_properties.writtenDelimiter, m_properties.writtenLineFeeds);
    return er7 ? *std::move(er7) : DataType::deserializeLazy(xml);
}

std::optional<QByteArray> Hl7v2DataType::adjustWithoutSerializing(const QByteArray &content,
                                                                  const DataType &outbound) const
{
    const auto *writer = dynamic_cast<const Hl7v2DataType *>(&outbound);
    const QByteArray &read = m_properties.reading.segmentDelimiter;
    const QByteArray &written = writer ? writer->m_properties.writtenDelimiter : read;
    const bool isLineBreak = read == "\r" || read == "\n" || read == "\r\n";
    if (m_properties.reading.convertLineBreaks && isLineBreak)
        return convertLineBreaks(content, written);
    if (!m_properties.reading.convertLineBreaks && read == written)
        return std::nullopt;
    QByteArray adjusted = m_properties.reading.convertLineBreaks ? convertLineBreaks(content, read)
                                                                 : content;
    if (read != written && !read.isEmpty())
        adjusted.replace(read, written);
    return adjusted;
}

MessageMetaData Hl7v2DataType::metaData(const QByteArray &content) const
{
    MessageMetaData meta;
    if (m_properties.strictReading) {
        const Result<MessageMetaData> checked = checkEr7(
            withStandardSegmentEnds(content, m_properties.reading), *m_properties.strictReading);
        return checked ? *checked : meta;
    }

    const Hl7v2Header header = readHeader(content, m_properties.reading);
    if (!isHeaderSegment(header.id))
        return meta;

    const auto first = [&](int number) {
        QByteArrayView text = header.field(number);
        if (m_properties.reading.handleRepetitions)
            text = firstPiece(text, header.delimiters.repetition);
        text = firstPiece(text, header.delimiters.component);
        if (m_properties.reading.handleSubcomponents)
            text = firstPiece(text, header.delimiters.subcomponent);
        return QString::fromUtf8(text);
    };

    if (header.has(4))
        meta.source = first(4);
    if (header.has(9)) {
        const QByteArrayView event = header.component(9, 2);
        meta.type = event.isEmpty() ? first(9)
                                    : first(9) + QLatin1Char('-') + QString::fromUtf8(event);
    }

    if (header.has(12) && header.id == "MSH")
        meta.version = first(12);
    return meta;
}

Result<std::optional<Response>> Hl7v2DataType::acknowledge(const QByteArray &content,
                                                           MessageStatus status,
                                                           const TemplateReplacer &replace) const
{
    const Hl7v2AckProperties &properties = m_properties.acknowledgement;
    const bool failed = status == MessageStatus::Error;
    const bool rejected = status == MessageStatus::Filtered;
    const Outcome outcome = failed || rejected ? Outcome::Failure : Outcome::Success;
    if (properties.obeysMsh15 && !wantsAcknowledgement(content, m_properties.reading, outcome))
        return std::optional<Response>();

    AcknowledgementContent ack;
    ack.code = replace(failed         ? properties.errorCode
                           : rejected ? properties.rejectedCode
                                      : properties.successCode);
    ack.text = replace(failed         ? properties.errorText
                           : rejected ? properties.rejectedText
                                      : properties.successText);
    ack.dateFormat = properties.dateFormat;
    ack.segmentDelimiter = properties.segmentDelimiter;
    Result<QByteArray> message = makeAcknowledgement(content, m_properties.reading, ack,
                                                     wallClockTime());
    if (!message)
        return message.error();
    Response response;
    response.status = status;
    response.message = *std::move(message);
    response.statusMessage = outcome == Outcome::Success ? u"HL7v2 ACK successfully generated."_s
                                                         : u"HL7v2 NACK successfully generated."_s;
    return std::optional(std::move(response));
}

QByteArray Hl7v2DataType::fallbackAcknowledgement(const QByteArray &content) const
{
    AcknowledgementContent ack;
    ack.code = u"AE"_s;
    ack.text = u"An Error Occurred Processing Message."_s;
    ack.segmentDelimiter = m_properties.acknowledgement.segmentDelimiter;
    if (const auto matching = makeAcknowledgement(content, m_properties.reading, ack,
                                                  wallClockTime()))
        return *matching;
    return makeAcknowledgement("MSH|^~\\&|", {}, ack, wallClockTime()).value();
}

Response Hl7v2DataType::validateResponse(Response response, const QByteArray &encoded,
                                         const std::function<Value(const QString &)> &mapValue,
                                         const TemplateReplacer &replace) const
{
    const Hl7v2ValidationProperties &properties = m_properties.validation;
    const auto controlId = [&]() -> QString {
        if (properties.controlIdOrigin == ControlIdOrigin::MapVariable) {
            const Value value = mapValue(properties.controlIdVariable);
            return value.isNull() ? QString() : value.toText();
        }
        return QString::fromUtf8(controlIdOf(encoded, m_properties.reading));
    };
    return validateHl7v2Response(std::move(response), m_properties.reading, properties, controlId,
                                 replace);
}

Outline Hl7v2DataType::outline(const QByteArray &content, ContentDirection direction,
                               size_t maxNodes) const
{
    const bool isInbound = direction == ContentDirection::Inbound;
    return er7Outline(
        content, isInbound ? m_properties.reading.segmentDelimiter : m_properties.writtenDelimiter,
        maxNodes);
}

} // namespace millrace
