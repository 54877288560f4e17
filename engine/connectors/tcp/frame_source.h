// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/byte_source.h"
#include "engine/connectors/tcp/frame_codec.h"
#include "engine/net/socket.h"

#include <functional>

namespace millrace {

/// Streams the content of one frame, so that a batch can be split while it is still arriving. If
/// the frame is abandoned, or the connection ends or times out inside it, read() fails with Io,
/// Timeout or Stopped, except that a close or timeout ends a frame whose format has no end bytes.
/// Not thread-safe.
class FrameSource final : public ByteSource
{
public:
    /// Waits for more bytes and feeds them to the reader.
    using Receive = std::function<SocketOutcome()>;

    /// `reader` must be inside a frame and outlive this object.
    FrameSource(FrameReader &reader, Receive receive)
        : m_reader(reader), m_receive(std::move(receive))
    {}

    Result<qsizetype> read(char *buffer, qsizetype size) override;

private:
    std::optional<Error> fill();

    FrameReader &m_reader;
    const Receive m_receive;
    QByteArray m_part;
    qsizetype m_at = 0;
    bool m_ended = false;
};

} // namespace millrace
