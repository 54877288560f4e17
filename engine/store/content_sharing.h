// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/store/content_codec.h"

#include <functional>
#include <mutex>
#include <vector>

namespace millrace {

/// Stores the large content of one message once, although each stage has its own version of it.
///
/// The source's Raw and Encoded content can serve as a *base*. Content that consists mostly of one
/// run of a base is stored as a *delta*: the position of that run, and the rest. A base is never a
/// delta. The source's rows are deleted only with the whole message, so a delta does not outlive
/// its base, except when a message is reprocessed in place; see BatchApplier. Thread-safe.
class ContentSharing
{
public:
    /// Returns the value to store for a row. Call it in the order in which the rows are committed.
    CompressedValue prepare(MetaDataId connector, ContentType type, const QByteArray &content);

    /// Returns the source's content of a type, or fails.
    using ReadBase = std::function<Result<QByteArray>(ContentType)>;
    /// Returns the content that `delta` stands for. Fails like `readBase`, or with Corrupt if the
    /// base is not the one that the delta was made from.
    static Result<QByteArray> expand(const QByteArray &delta, const ReadBase &readBase);

private:
    struct Base
    {
        ContentType type;
        QByteArray content;
        std::optional<quint32> checksum = {}; // Computed for the first delta.
    };

    static std::optional<QByteArray> deltaOf(const QByteArray &content, Base &base);

    std::mutex m_mutex;
    // Guarded by m_mutex:
    std::vector<Base> m_bases;
    CompressedValue m_last; // Small content often recurs too, and is then compressed only once.
};

} // namespace millrace
