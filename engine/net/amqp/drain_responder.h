// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/net/amqp/value_codec.h"

#include <map>

namespace millrace::amqp {

/// Answers a receiver that asks to drain its link and grants no credit, as go-amqp does. The
/// receiver waits for the sender's flow frame (AMQP 1.0, section 2.6.7), but Proton sends one only
/// if it has credit to give up, and has no function to send one otherwise.
///
/// Such a frame has counters that Proton does not reveal either. So this class follows the frames
/// in both directions. Not thread-safe.
class DrainResponder
{
public:
    /// Takes one whole frame of the peer that has passed the FrameFilter.
    void noteReceived(QByteArrayView frame);
    /// Takes the next bytes of Proton's output.
    void noteSent(QByteArrayView bytes);
    /// Returns the frames that are due. Call it when Proton has no more output.
    QByteArray takeAnswers();

private:
    /// A link on which this end sends.
    struct Link
    {
        QByteArray name;
        quint32 deliveryCount = 0;
    };
    struct OwnSession
    {
        quint16 peerChannel = 0;
        quint32 nextOutgoingId = 0;
        quint32 incomingWindow = 0;
        quint32 outgoingWindow = 0;
        std::map<quint32, Link> links = {}; ///< By this end's handle.
    };
    struct PeerSession
    {
        std::map<quint32, QByteArray> receivers = {}; ///< Their names, by the peer's handle.
        quint32 nextOutgoingId = 0; ///< As of its latest flow frame.
    };

    void noteSentFrame(QByteArrayView frame);

    std::map<quint16, OwnSession> m_own; ///< By this end's channel.
    std::map<quint16, PeerSession> m_peer; ///< By the peer's channel.
    std::map<std::pair<quint16, quint32>, QByteArray> m_due; ///< Names, by its channel and handle.
    QByteArray m_partial; ///< The start of a frame that has not been sent completely.
};

} // namespace millrace::amqp
