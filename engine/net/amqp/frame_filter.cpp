// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/net/amqp/frame_filter.h"

#include "engine/base/literals.h"
#include "engine/net/amqp/frames.h"

#include <QtEndian>

namespace millrace::amqp {

namespace {

// The types of each performative's leading fields: ubyte (y), ushort (h), uint (i), ulong (l),
// boolean (b), string (s), binary (z), described list (d) or any (-). Capitals are mandatory.
constexpr const char *performativeFields[] = {
    "Ssihi", "hIIIi", "SIByydd-bil", "iIIIiiiibb", "Iizibbydbbb", "BIibdb", "Ibd", "d", "d"};

Error frameError(const QString &problem)
{
    return {ErrorCode::Invalid, problem};
}

bool hasFieldType(const EncodedValue &value, char type)
{
    const bool isMandatory = type >= 'A' && type <= 'Z';
    if (value.isNull() && value.descriptor.isEmpty())
        return !isMandatory;
    if (type == '-' || type == 'd') {
        return decodeValue(value)
            && (type == '-' || (value.isList() && !value.descriptor.isEmpty()));
    }
    if (!value.descriptor.isEmpty())
        return false;
    const quint8 code = value.code;
    switch (isMandatory ? type - 'A' + 'a' : type) {
    case 'y': return code == 0x50;
    case 'h': return code == 0x60;
    case 'i': return code == 0x43 || code == 0x52 || code == 0x70;
    case 'l': return code == 0x44 || code == 0x53 || code == 0x80;
    case 'b': return code == 0x41 || code == 0x42 || code == 0x56;
    case 's': return value.isString();
    default: return value.isBinary();
    }
}

} // namespace

Result<QByteArrayView> FrameFilter::next(QByteArrayView &input, quint32 maxFrameBytes)
{
    if (std::exchange(m_isFrameComplete, false))
        m_frame.resize(0);
    if (!fill(input, frameHeaderBytes))
        return QByteArrayView();
    // Proton itself answers a wrong or misplaced protocol header.
    if (std::exchange(m_hasHeader, true) && !m_frame.startsWith("AMQP")) {
        const auto size = qFromBigEndian<quint32>(m_frame.constData());
        if (size < frameHeaderBytes || size > maxFrameBytes)
            return frameError(u"A frame has an invalid size of %1 bytes"_s.arg(size));
        if (!fill(input, size))
            return QByteArrayView();
        RETURN_IF_ERROR(check(m_frame));
    }
    m_isFrameComplete = true;
    return QByteArrayView(m_frame);
}

bool FrameFilter::fill(QByteArrayView &input, qsizetype size)
{
    const qsizetype count = std::clamp<qsizetype>(size - m_frame.size(), 0, input.size());
    m_frame.append(input.first(count));
    input = input.sliced(count);
    return m_frame.size() >= size;
}

Result<void> FrameFilter::check(QByteArrayView frame)
{
    const qsizetype offset = 4 * qsizetype(quint8(frame[4]));
    if (offset < frameHeaderBytes || offset > frame.size())
        return frameError(u"A frame has an invalid data offset"_s);
    QByteArrayView body = frame.sliced(offset);
    if (body.isEmpty()) // A heartbeat.
        return {};
    const std::optional<EncodedValue> performative = takeValue(body);
    std::optional<Fields> fields;
    std::optional<EncodedValue> descriptor;
    if (performative && performative->isList()) {
        QByteArrayView encodedDescriptor = performative->descriptor;
        descriptor = takeValue(encodedDescriptor);
        fields = itemsOf(*performative);
    }
    if (!fields || !descriptor || !hasFieldType(*descriptor, 'L'))
        return frameError(u"A frame is malformed"_s);
    const quint64 code = unsignedOf(*descriptor);
    const bool isSasl = frame[5] == saslFrameType;
    if (isSasl == (code >= OpenFrame && code <= CloseFrame))
        return frameError(u"A frame has an unknown type"_s);
    if (isSasl)
        return {};

    const QByteArrayView types = performativeFields[code - OpenFrame];
    fields->resize(std::max(fields->size(), size_t(types.size())));
    for (qsizetype i = 0; i < std::ssize(*fields); ++i) {
        if (!hasFieldType((*fields)[size_t(i)], i < types.size() ? types[i] : '-'))
            return frameError(u"Field %1 of a frame is missing or malformed"_s.arg(i + 1));
    }
    if (std::exchange(m_isOpen, true) == (code == OpenFrame))
        return frameError(u"A connection must begin with exactly one open frame"_s);
    if (code == OpenFrame || code == CloseFrame)
        return {};
    const auto channel = qFromBigEndian<quint16>(frame.data() + 6);
    if (code == BeginFrame)
        return begin(channel, *fields);
    const auto session = m_sessions.find(channel);
    if (session == m_sessions.end())
        return frameError(u"Channel %1 has no session"_s.arg(channel));
    if (code == AttachFrame)
        return attach(session->second, *fields);
    if (code == TransferFrame)
        return transfer(session->second, *fields);
    if (code == DetachFrame)
        session->second.links.erase(quint32(unsignedOf(fields->front())));
    else if (code == EndFrame)
        m_sessions.erase(session);
    return {};
}

Result<void> FrameFilter::begin(quint16 channel, const Fields &fields)
{
    Session added;
    if (!fields[0].isNull()) {
        added.answeredChannel = quint32(unsignedOf(fields[0]));
        for (const auto &[number, session] : m_sessions) {
            if (session.answeredChannel == added.answeredChannel)
                return frameError(u"A session was answered twice"_s);
        }
    }
    if (!m_sessions.emplace(channel, added).second)
        return frameError(u"Channel %1 is already in use"_s.arg(channel));
    return {};
}

Result<void> FrameFilter::attach(Session &session, const Fields &fields)
{
    // Proton uses negative handles as markers.
    const quint64 handle = unsignedOf(fields[1]);
    const Link link = isTrue(fields[2]) ? Link::PeerReceives : Link::PeerSends;
    if (handle > quint64(std::numeric_limits<qint32>::max())
        || !session.links.emplace(quint32(handle), link).second)
        return frameError(u"Handle %1 is too large or already in use"_s.arg(handle));
    return {};
}

Result<void> FrameFilter::transfer(Session &session, const Fields &fields)
{
    const auto link = session.links.find(quint32(unsignedOf(fields[0])));
    if (link == session.links.end() || link->second == Link::PeerReceives)
        return frameError(u"A transfer names no sending link"_s);
    if (link->second == Link::PeerSends && fields[1].isNull())
        return frameError(u"The first transfer of a delivery has no delivery-id"_s);
    const bool hasMore = isTrue(fields[5]);
    const bool isAborted = isTrue(fields[9]);
    link->second = hasMore && !isAborted ? Link::PeerIsSending : Link::PeerSends;
    return {};
}

} // namespace millrace::amqp
