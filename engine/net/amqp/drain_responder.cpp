// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/net/amqp/drain_responder.h"

#include "engine/net/amqp/frames.h"

#include <QtEndian>

#include <algorithm>

namespace millrace::amqp {

namespace {

struct ParsedFrame
{
    quint16 channel = 0;
    quint64 code = 0; // 0 for a heartbeat or a protocol header.
    std::vector<EncodedValue> fields = {};

    EncodedValue field(size_t index) const
    {
        return index < fields.size() ? fields[index] : EncodedValue();
    }
    quint32 number(size_t index) const { return quint32(unsignedOf(field(index))); }
};

ParsedFrame parseFrame(QByteArrayView frame)
{
    // Proton refuses a frame whose body would start behind its end.
    if (frame.size() < frameHeaderBytes || frame.startsWith("AMQP")
        || 4 * qsizetype(quint8(frame[4])) > frame.size())
        return {};
    QByteArrayView body = frame.sliced(4 * qsizetype(quint8(frame[4])));
    const EncodedValue performative = takeValue(body).value_or(EncodedValue());
    QByteArrayView descriptor = performative.descriptor;
    return {qFromBigEndian<quint16>(frame.data() + 6),
            unsignedOf(takeValue(descriptor).value_or(EncodedValue())),
            itemsOf(performative).value_or(std::vector<EncodedValue>())};
}

QByteArray flowFrame(quint16 channel, const QByteArrayList &fields)
{
    QByteArray frame("....\x02\0..\0\x53\x13", 11); // With space for the size and the channel.
    frame += encodeList(fields);
    qToBigEndian(quint32(frame.size()), frame.data());
    qToBigEndian(channel, frame.data() + 6);
    return frame;
}

} // namespace

void DrainResponder::noteReceived(QByteArrayView bytes)
{
    const ParsedFrame frame = parseFrame(bytes);
    if (frame.code == AttachFrame && isTrue(frame.field(2))) {
        m_peer[frame.channel].receivers[frame.number(1)] = frame.field(0).content.toByteArray();
    } else if (frame.code == DetachFrame) {
        m_peer[frame.channel].receivers.erase(frame.number(0));
        m_due.erase({frame.channel, frame.number(0)});
    } else if (frame.code == EndFrame) {
        m_peer.erase(frame.channel);
        std::erase_if(m_due,
                      [&frame](const auto &due) { return due.first.first == frame.channel; });
    } else if (frame.code == FlowFrame && !frame.field(4).isNull()) {
        PeerSession &session = m_peer[frame.channel];
        session.nextOutgoingId = frame.number(2);
        const auto link = session.receivers.find(frame.number(4));
        if (link != session.receivers.end() && isTrue(frame.field(8)) && frame.number(6) == 0)
            m_due[{frame.channel, link->first}] = link->second;
        else
            m_due.erase({frame.channel, frame.number(4)});
    }
}

void DrainResponder::noteSent(QByteArrayView bytes)
{
    QByteArrayView rest = m_partial.isEmpty() ? bytes : QByteArrayView(m_partial.append(bytes));
    while (rest.size() >= frameHeaderBytes) {
        const qsizetype size = rest.startsWith("AMQP") ? frameHeaderBytes
                                                       : qFromBigEndian<quint32>(rest.data());
        if (size > rest.size())
            break;
        noteSentFrame(rest.first(size));
        rest = rest.sliced(size);
    }
    if (rest.data() != m_partial.constData())
        m_partial = rest.toByteArray();
}

void DrainResponder::noteSentFrame(QByteArrayView bytes)
{
    const ParsedFrame frame = parseFrame(bytes);
    if (frame.code == BeginFrame) {
        m_own[frame.channel] = {quint16(frame.number(0)), frame.number(1), frame.number(2),
                                frame.number(3)};
    } else if (frame.code == EndFrame) {
        m_own.erase(frame.channel);
    } else if (frame.code == CloseFrame) {
        m_own.clear();
    }

    const auto session = m_own.find(frame.channel);
    if (session == m_own.end())
        return;

    std::map<quint32, Link> &links = session->second.links;
    if (frame.code == AttachFrame && !isTrue(frame.field(2))) {
        links[frame.number(1)] = {frame.field(0).content.toByteArray(), frame.number(9)};
    } else if (frame.code == DetachFrame) {
        links.erase(frame.number(0));
    } else if (frame.code == TransferFrame) {
        ++session->second.nextOutgoingId;
        if (!isTrue(frame.field(5))) // No more frames follow.
            ++links[frame.number(0)].deliveryCount;
    } else if (frame.code == FlowFrame && !frame.field(4).isNull()
               && links.contains(frame.number(4))) {
        links[frame.number(4)].deliveryCount = frame.number(5);
    }
}

// A request stays due until this end has attached its link.
QByteArray DrainResponder::takeAnswers()
{
    QByteArray answers;
    std::erase_if(m_due, [&](const auto &due) {
        for (const auto &[channel, session] : m_own) {
            if (session.peerChannel != due.first.first)
                continue;
            for (const auto &[handle, link] : session.links) {
                if (link.name != due.second)
                    continue;
                QByteArrayList fields;
                for (const quint32 number :
                     {m_peer[session.peerChannel].nextOutgoingId, session.incomingWindow,
                      session.nextOutgoingId, session.outgoingWindow, handle, link.deliveryCount,
                      quint32(0)})
                    fields << encodeUnsignedInt(number);
                answers += flowFrame(channel, fields << encodeNull() << encodeBool(true));
                return true;
            }
        }
        return false;
    });
    return answers;
}

} // namespace millrace::amqp
