// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/monitoring/channel_state.h"

#include <QByteArrayList>

#include <optional>
#include <utility>

namespace millrace {

/// The bytes that delimit a message in a TCP stream. The default is MLLP. Either may be empty.
struct FrameFormat
{
    QByteArray start = QByteArrayLiteral("\x0b");
    QByteArray end = QByteArrayLiteral("\x1c\r");

    QByteArray frame(const QByteArray &content) const { return start + content + end; }
    /// Returns whether a receiver would read the frame of `content` as exactly that content.
    bool canCarry(const QByteArray &content) const;
};

/// Splits a byte stream into frames, without doing any I/O. Bytes outside a frame are dropped and
/// counted. The only failure is an oversized frame; see isTooLong(). Not thread-safe.
///
/// Start bytes inside a frame are content, unless an HL7 v2 header follows them: then the sender
/// has abandoned the frame and begun another. A byte order mark and white space may come between.
class FrameReader
{
public:
    FrameReader(FrameFormat format, qint64 maxContentBytes);

    /// Appends received bytes. Does nothing once isTooLong() is true.
    void feed(QByteArrayView bytes);
    /// Removes the next complete frame and returns its content, or nothing if there is none yet.
    std::optional<QByteArray> takeFrame();
    /// Skips to the start of a frame for takePart(). Returns whether one has begun.
    bool findFrame();
    /// A piece of a frame's content.
    struct Part
    {
        QByteArray content;
        bool isLast = false; ///< Whether the frame ends here.
        bool isAbandoned = false; ///< Whether another frame begins here instead.
    };
    /// Removes and returns the content received so far. The size limit does not apply.
    Part takePart();
    /// Returns the pending content if the format has no end bytes. Call at the end of the stream or
    /// on a timeout.
    std::optional<QByteArray> takeUnterminated();

    /// Returns whether the format has no end bytes.
    bool endsWithConnection() const { return m_format.end.isEmpty(); }
    /// Returns whether a frame has begun but not ended.
    bool isInFrame() const
    {
        return m_inFrame && (!m_format.start.isEmpty() || !m_buffer.isEmpty());
    }
    /// Returns whether a frame exceeded the limit. The rest of the stream cannot be read then.
    bool isTooLong() const { return m_tooLong; }
    /// Returns the size of the incomplete frame.
    qint64 pendingBytes() const { return m_inFrame ? m_buffer.size() : 0; }
    /// Returns the total number of bytes dropped outside frames.
    qint64 ignoredBytes() const { return m_ignoredBytes; }
    /// Returns how many abandoned frames takeFrame() has dropped since the last call.
    qint64 takeAbandonedCount() { return std::exchange(m_abandonedCount, 0); }
    /// Returns the bytes dropped outside frames since the last call. They are not returned while
    /// they are only white space, which many senders add between frames.
    ByteExcerpt takeIgnored();
    /// Returns the frames that takeFrame() has dropped since the last call.
    ByteExcerpt takeAbandoned() { return std::exchange(m_abandoned, {}); }
    /// Returns the frame that is incomplete or too long, with its start bytes. Empty if there is
    /// none.
    ByteExcerpt unfinishedFrame() const;

private:
    void beginFrame();
    qsizetype findRestart(qsizetype from, qsizetype end) const;
    qsizetype settledSize() const;
    bool awaitsHeaderAt(qsizetype offset) const;

    const FrameFormat m_format;
    const qint64 m_maxContentBytes;
    QByteArray m_buffer; ///< Frame content, or possibly a prefix of the start bytes.
    qsizetype m_scanned = 0; ///< No end or restart begins before this offset.
    /// Whether the buffer ends with start bytes and padding. More padding then needs no new scan.
    bool m_awaitsHeader = false;
    bool m_inFrame = false;
    bool m_tooLong = false;
    qint64 m_ignoredBytes = 0;
    qint64 m_abandonedCount = 0;
    ByteExcerpt m_ignored;
    ByteExcerpt m_abandoned;
    ByteExcerpt m_removed; ///< The part of the current frame that has left the buffer.
};

} // namespace millrace
