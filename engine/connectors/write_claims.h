// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/blob.h"
#include "engine/connectors/local_file.h"
#include "engine/model/message/message.h"

#include <array>
#include <mutex>
#include <optional>

namespace millrace {

/// Remembers, across restarts, which message a destination last began to write to each of its
/// recent files. Equal content alone would not show that a file is a message's own.
///
/// The claims are hashes in a small file that is never synced. Without its claim, a message takes
/// its earlier write for somebody else's. Thread-safe.
class WriteClaims
{
public:
    using Digest = std::array<char, 16>;
    /// How much of a message a file has.
    enum class Progress { Foreign, Partial, Complete };

    /// The range of a file that a message was about to fill.
    struct Claim
    {
        qint64 offset = 0;
        qint64 size = 0;
        /// Recognizes content that is rendered differently each time. Zero for large content.
        Digest digest = {};

        /// Judges `found`, the `foundSize` bytes from `offset` on. Partial means that they are the
        /// start of `content`, and bytes that cannot be read are Foreign.
        Progress progress(ByteSource &found, qint64 foundSize, const Blob &content) const;
    };

    /// `stem` is the file's path without a suffix. If it is empty, claims end with this object.
    explicit WriteClaims(QString stem) : m_stem(std::move(stem)) {}

    /// Records that `message` is about to write `content`, replacing any other claim to `target`.
    void add(const QByteArray &target, const ConnectorMessage &message, qint64 offset,
             const Blob &content);
    /// Returns the claim to `target` if it is that of `message`.
    std::optional<Claim> find(const QByteArray &target, const ConnectorMessage &message);
    /// Like find(), but ignores the message's date, which a repair renews. IDs are used again, so
    /// the claim may be that of a deleted message, and never proves that this one was delivered.
    std::optional<Claim> findById(const QByteArray &target, MessageId id);
    /// Withdraws the claim to `target` and returns it, whichever message had it.
    std::optional<Claim> remove(const QByteArray &target);

private:
    struct Slot
    {
        Digest target = {};
        quint64 message = 0; ///< A hash of the ID and the date.
        MessageId messageId = 0;
        Claim claim = {};
        qint64 sequence = 0; ///< The slot with the lowest is reused. Zero if it is free.
    };

    // These require m_mutex.
    Slot *slotOf(const QByteArray &target);
    void save(const Slot &slot);

    const QString m_stem;
    std::mutex m_mutex; ///< Guards the members below, which are loaded on first use.
    std::optional<File> m_file;
    std::vector<Slot> m_slots;
};

/// Returns the tag for temporaryPathOf() that is the same for each attempt at `message`, so that a
/// retry replaces its own fragment, but not that of another message. Thread-safe.
QByteArray temporaryTagOf(const ConnectorMessage &message);

} // namespace millrace
