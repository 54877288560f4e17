// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/store/content/content_codec.h"

#include <functional>
#include <mutex>
#include <vector>

namespace millrace {

/// Stores the content of one message once, although each stage has its own version of it.
///
/// The source's Raw and Encoded content can serve as a *base*, and other stages are then stored as
/// a *delta*. For small content, that is the content compressed against the base. For large
/// content, it is the position of one long run of the base, and the rest. A base is never a delta.
///
/// A delta must not outlive its base. Deleting and pruning remove the source's rows only with all
/// others. Reprocessing in place first expands the deltas that stay; see BatchApplier. Thread-safe.
class ContentSharing
{
public:
    /// Returns the value to store for a row. Call it in the order in which the rows are committed.
    CompressedValue prepare(MessageId message, MetaDataId connector, ContentType type,
                            const QByteArray &content);
    /// Keeps later rows from depending on earlier ones, which are or may be about to be deleted.
    void forgetBases();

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
        qsizetype storedSize = 0;
        std::optional<quint32> checksum = {}; // Computed for the first delta.
    };

    std::optional<QByteArray> deltaOf(MetaDataId connector, ContentType type,
                                      const QByteArray &content);
    static std::optional<QByteArray> smallDeltaOf(const QByteArray &content, Base &base);
    static std::optional<QByteArray> largeDeltaOf(const QByteArray &content, Base &base);

    std::mutex m_mutex;
    // Guarded by m_mutex:
    MessageId m_message = 0;
    std::vector<Base> m_bases; // Raw precedes Encoded.
};

} // namespace millrace
