// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/datatype/hl7v2/response_validator.h"

#include "engine/base/literals.h"
#include "engine/datatype/delimiter.h"
#include "engine/datatype/hl7v2/hl7v2_header.h"
#include "engine/text/byte_order_mark.h"

#include <algorithm>
#include <array>

namespace millrace {

namespace {

struct Acknowledgement
{
    QByteArray code; // MSA-1
    QByteArray controlId; // MSA-2
    QByteArray text; // MSA-3
    QByteArray error; // ERR-1
};

Acknowledgement readXml(const QByteArray &message)
{
    return {xmlValue(message, "MSA.1"), xmlValue(message, "MSA.2"), xmlValue(message, "MSA.3"),
            xmlValue(message, "ERR.1")};
}

// Returns three fields after the segment name `id`, which may be at the very start of the response.
QList<QByteArray> segmentFields(const QByteArray &message, const QByteArray &delimiter,
                                const QByteArray &id)
{
    qsizetype begin = message.startsWith(id) ? 0 : message.indexOf(delimiter + id);
    if (begin < 0)
        return {};
    begin += message.startsWith(id) ? id.size() : delimiter.size() + id.size();
    const qsizetype end = delimiter.isEmpty() ? -1 : message.indexOf(delimiter, begin);
    const QByteArray rest = message.mid(begin, end < 0 ? -1 : end - begin);
    const QByteArrayView separator = characterAt(rest, 0);
    QList<QByteArray> fields;
    PieceReader pieces(QByteArrayView(rest).sliced(separator.size()), separator);
    for (QByteArrayView piece; !rest.isEmpty() && fields.size() < 3 && pieces.next(piece);)
        fields.append(piece.toByteArray());
    return fields;
}

Acknowledgement readEr7(const QByteArray &reply, const Er7ReadOptions &reading)
{
    const QByteArray message = reading.convertLineBreaks
        ? convertLineBreaks(reply, reading.segmentDelimiter)
        : reply;
    const QList<QByteArray> msa = segmentFields(message, reading.segmentDelimiter, "MSA");
    const QList<QByteArray> err = segmentFields(message, reading.segmentDelimiter, "ERR");
    return {msa.value(0), msa.value(1), msa.value(2), err.value(0)};
}

Acknowledgement readAcknowledgement(const QByteArray &reply, const Er7ReadOptions &reading)
{
    return looksLikeXml(reply) ? readXml(reply) : readEr7(withoutByteOrderMark(reply), reading);
}

// An empty list entry matches nothing.
bool matches(const QByteArray &code, const QString &codes, const TemplateReplacer &replace)
{
    const QStringList allowed = replace(codes).split(QLatin1Char(','), Qt::SkipEmptyParts);
    return std::any_of(allowed.begin(), allowed.end(),
                       [&](const QString &prefix) { return code.startsWith(prefix.toUtf8()); });
}

Response refused(Response response, MessageStatus status, const QString &statusMessage)
{
    response.status = status;
    response.statusMessage = statusMessage;
    response.error = statusMessage + u"\n\n"_s + QString::fromUtf8(response.message);
    return response;
}

} // namespace

Response validateHl7v2Response(Response response, const Er7ReadOptions &reading,
                               const Hl7v2ValidationProperties &properties,
                               const std::function<QString()> &controlId,
                               const TemplateReplacer &replace)
{
    if (trimmed(response.message).isEmpty())
        return refused(std::move(response), MessageStatus::Queued,
                       u"Empty or blank response received."_s);

    const Acknowledgement ack = readAcknowledgement(response.message, reading);
    const bool rejected = matches(ack.code, properties.rejectedCodes, replace);
    if (rejected || matches(ack.code, properties.errorCodes, replace)) {
        QString statusText = rejected ? u"NACK sent from receiver. (Rejected)"_s
                                      : u"NACK sent from receiver. (Error)"_s;
        for (const QByteArray &detail : {ack.text, ack.error}) {
            if (!detail.isEmpty())
                statusText += QLatin1Char('\n') + QString::fromUtf8(detail);
        }
        // A late answer to another message says nothing about this one.
        const bool isForAnother = properties.checksControlId && !ack.controlId.isEmpty()
            && QString::fromUtf8(ack.controlId) != controlId();
        response.failure = isForAnother ? SendResult::MayHaveArrived : SendResult::Refused;
        return refused(std::move(response), MessageStatus::Error, statusText);
    }
    if (!matches(ack.code, properties.successCodes, replace))
        return refused(std::move(response), MessageStatus::Queued,
                       u"Invalid HL7 v2.x acknowledgement received."_s);
    if (!properties.checksControlId)
        return response;
    const QString expected = controlId();
    const QString actual = QString::fromUtf8(ack.controlId);
    if (expected == actual)
        return response;
    return refused(
        std::move(response), MessageStatus::Error,
        u"Message control Ids do not match. Expected: %1 Actual: %2"_s.arg(expected, actual));
}

QByteArray acknowledgedControlId(const QByteArray &reply)
{
    return readAcknowledgement(reply, {}).controlId;
}

bool isNegativeAcknowledgement(const QByteArray &reply)
{
    return !negativeAcknowledgementCode(reply).isEmpty();
}

QByteArray negativeAcknowledgementCode(const QByteArray &reply)
{
    if (!reply.contains("MSA"))
        return {};
    const QByteArray found = readAcknowledgement(reply, {}).code;
    for (const char *code : {"AE", "AR", "CE", "CR"}) {
        if (found.startsWith(code) || reply.contains(QByteArray("MSA|").append(code)))
            return code;
    }
    return {};
}

QByteArray refusedControlId(const QByteArray &reply)
{
    const QByteArray start = "MSA|" + negativeAcknowledgementCode(reply) + '|';
    const qsizetype at = reply.indexOf(start);
    if (at < 0)
        return acknowledgedControlId(reply);

    // In XML or JSON, markup or an escaped line break can end the field.
    const auto begin = reply.begin() + at + start.size();
    const auto end = std::find_if(begin, reply.end(), [](char each) {
        return QByteArrayView("|\r\n<&]\\\"").contains(each);
    });
    return QByteArray(begin, end - begin);
}

} // namespace millrace
