// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Finds input that is cut off, or of which a part has not become a message. The functions are
/// thread-safe.

#include "engine/channel/compiled_channel.h"
#include "engine/datatype/envelope_scanner.h"

namespace millrace {

/// Returns whether the input of the channel's source is checked with an EnvelopeScanner. A Raw
/// message may be any piece of a longer text, so it is checked only if it is split.
bool checksEnvelopes(const CompiledChannel &compiled);

/// Returns the warning for the message that ends in EnvelopeReport::cutSegment.
Diagnostic cutOffWarning(const EnvelopeReport &envelope);

/// Returns whether `input`, which has given no message, has more than a header. `headerLines` is
/// the number of lines that the splitter has taken for that, or nothing if a script splits it.
bool hasMoreThanHeader(const QByteArray &input, std::optional<qint64> headerLines);

/// Stores a failed message of its own for `cause`, or only an event if the level of that is not
/// Fail. `input` has the source map, and the content to keep, which can never be processed. Blocks,
/// and fails with the store's error.
Result<void> recordInputFailure(const CompiledChannel &compiled, RawMessage input,
                                const Diagnostic &cause);

/// Calls recordInputFailure() for each wrong count. It keeps no content, because that has become
/// messages. Blocks; a failure is logged.
void recordWrongCounts(const CompiledChannel &compiled, const ValueMap &sourceMap,
                       const EnvelopeReport &envelope);

/// Sets RawMessage::error if `raw` repeats a failure of recordInputFailure(), whose content is not
/// one message.
void refuseUnsplitInput(RawMessage &raw);

/// Makes refuseUnsplitInput() refuse the message that is stored for `input`.
void markAsUnsplit(RawMessage &input);

} // namespace millrace
