// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/result.h"
#include "engine/net/amqp/value_codec.h"

#include <map>

namespace millrace::amqp {

/// Checks the frames of a peer before Proton sees them (AMQP 1.0, sections 2.3 to 2.7).
///
/// Proton takes a malformed field for a missing one and trusts the peer's use of channels and
/// handles. Debian builds it with assertions, so one bad frame could otherwise end the process.
/// Not thread-safe.
class FrameFilter
{
public:
    /// Removes bytes from the start of `input`, and returns the next protocol header or frame once
    /// it is complete, or else an empty view. The view is valid until the next call. Fails with
    /// Invalid, after which the connection must be closed.
    Result<QByteArrayView> next(QByteArrayView &input, quint32 maxFrameBytes);

private:
    using Fields = std::vector<EncodedValue>;
    enum class Link { PeerReceives, PeerSends, PeerIsSending };
    struct Session
    {
        std::optional<quint32> answeredChannel;
        std::map<quint32, Link> links = {};
    };

    bool fill(QByteArrayView &input, qsizetype size);
    Result<void> check(QByteArrayView frame);
    Result<void> begin(quint16 channel, const Fields &fields);
    static Result<void> attach(Session &session, const Fields &fields);
    static Result<void> transfer(Session &session, const Fields &fields);

    QByteArray m_frame;
    bool m_isFrameComplete = false;
    bool m_hasHeader = false;
    bool m_isOpen = false;
    std::map<quint16, Session> m_sessions;
};

} // namespace millrace::amqp
