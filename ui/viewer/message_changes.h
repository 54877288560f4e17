// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Lists the fields that a channel has changed in a stored message, and what changed them.
///
/// The stored stages tell whether it was the preprocessor, a transformer or a template. Which step
/// it was is not stored. That comes from a replay: a preview of the channel on the message's Raw
/// content. A step is named only if the replay has left the field with the value that was stored.
///
/// The functions are thread-safe and cannot fail. Large messages belong on a worker thread.

#include "engine/model/channel_state.h"
#include "engine/model/content_type.h"
#include "engine/model/outline.h"
#include "engine/model/preview.h"
#include "ui/core/navigation_target.h"

namespace millrace::ui {

class PatientMask;

/// A part of a channel that has changed a field.
struct ChangeAuthor
{
    QString label; ///< Such as "Step 2, line 4".
    NavigationTarget target; ///< Null if it is no longer in the channel.
    bool isAlternative = false; ///< Whether it was either this one or the one before it.
};

/// A field whose value has changed. An empty value stands for a missing field too.
struct ChangedField
{
    FieldPath path;
    QString name; ///< Such as "OBX[2]-6 Units".
    QString before;
    QString after;
    std::vector<ChangeAuthor> authors = {}; ///< In the order in which they ran.

    /// Returns the labels of the authors as one text.
    QString authorsText() const;
};

/// The changes between the source's Raw content and what a destination made of it.
struct MessageChanges
{
    enum class State { NothingToCompare, TooLarge, Compared };
    static constexpr size_t maxFields = 500;

    State state = State::NothingToCompare;
    /// Encoded if nothing was sent, or something else than the message, such as SQL.
    ContentType lastStage = ContentType::Sent;
    size_t count = 0; ///< Includes those beyond maxFields.
    std::vector<ChangedField> fields = {};
    bool wantsReplay = false; ///< Whether a replay could name steps.
};

/// Returns the changes on the way to `destination`. If the data type has changed, that comes first,
/// and all fields of the result count as added. `mask` and `replay` may be null.
MessageChanges messageChanges(const Message &message, const ChannelConfig &channel,
                              MetaDataId destination, const PatientMask *mask,
                              const PreviewResult *replay);

/// Returns the preview that replays `message`, in which no side effect is allowed. Returns nothing
/// if the channel is not trusted, or may differ from the one that processed the message.
std::optional<PreviewRequest> replayRequest(const Message &message, const ChannelConfig &channel,
                                            const ChannelSnapshot &snapshot);

} // namespace millrace::ui
