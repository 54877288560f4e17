// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/byte_source.h"
#include "engine/base/literals.h"
#include "engine/model/config/property_tree.h"
#include "engine/model/diagnostics/diagnostic.h"
#include "engine/model/values/value.h"

#include <functional>
#include <memory>
#include <optional>

namespace millrace {

struct RawMessage;

/// The number of bytes that a failure keeps of input that has not become messages.
inline constexpr qsizetype maxKeptInputBytes = 32 << 20;

/// A part of a batch that seems to hold data, and is in none of its messages.
struct DroppedInput
{
    Diagnostic cause;
    QByteArray content;
};

/// Splits one batch payload into messages, one at a time. Created by BatchFormat::createSplitter
/// and used only on the creating thread.
class BatchSplitter
{
public:
    virtual ~BatchSplitter() = default;

    /// Returns the next message as UTF-8, or nullopt at the end of the payload. May block on the
    /// source. Fails with Invalid if the rest cannot be split, or with the source's error; the
    /// batch then fails. Must not be called again after the end or an error.
    virtual Result<std::optional<QByteArray>> next() = 0;
    /// Adds the errors, warnings and source map entries that follow from the rest of the batch,
    /// such as its header, to the message that next() has returned last.
    virtual void annotate(RawMessage & /*message*/) const {}
    /// Returns what has been dropped so far, if anything.
    virtual std::optional<DroppedInput> dropped() const { return {}; }
    /// Returns how many lines have been skipped as headers, or nothing if that is unknown.
    virtual std::optional<qint64> headerLines() const { return 0; }
};

/// Identifies where a batch comes from. Messages from a Connection keep their line endings. For a
/// Payload (a file or complete content), the data type may normalize them.
enum class BatchOrigin { Payload, Connection };

/// The input of a BatchSplitter.
struct SplitterInput
{
    ByteSource &payload; ///< UTF-8. Must outlive the splitter.
    BatchOrigin origin = BatchOrigin::Payload;
    /// Splitters fail on a longer message, so that a sender cannot exhaust memory. With an XPath
    /// query, the limit applies to the whole document. 0 means no limit.
    qint64 maxMessageBytes = 0;

    /// Returns whether a message of `bytes` exceeds the limit.
    bool isTooLong(qint64 bytes) const { return maxMessageBytes > 0 && bytes > maxMessageBytes; }
    /// Returns the error for such a message.
    Error tooLong() const
    {
        return {ErrorCode::Invalid,
                u"a message of the batch has more than %1 bytes, the limit"_s.arg(maxMessageBytes)};
    }
};

/// Describes how a data type's batch properties split a payload: by `createSplitter` or, if that is
/// null, by `script`. Created at deployment, then immutable and thread-safe.
struct BatchFormat
{
    std::function<std::unique_ptr<BatchSplitter>(const SplitterInput &)> createSplitter = {};
    QString script = {}; ///< JavaScript that the channel runs once per message.
    /// Returns the script's variables other than `reader` and `sourceMap`, given how often it has
    /// already run for this payload. May be null.
    std::function<ValueMap(qint64 runsBefore)> scriptVariables = {};
    /// Whether messages may be processed while the rest of the batch is still arriving.
    bool splitsConnections = false;
};

/// Returns a format that splits with the batch script in `properties`. Never fails.
inline Result<BatchFormat> scriptBatchFormat(const PropertyTree &properties)
{
    return BatchFormat{.script = properties.string("batchProperties/batchScript")};
}

} // namespace millrace
