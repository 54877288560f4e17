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

#include "engine/authoring/content/content_alignment.h"
#include "engine/model/message/content_type.h"
#include "engine/model/message/outline.h"
#include "engine/model/monitoring/channel_state.h"
#include "engine/model/testing/preview.h"
#include "ui/common/core/navigation_target.h"
#include "ui/common/viewer/text/named_fields.h"

namespace millrace::ui {

class PatientMask;

/// A part of a channel that has changed a field.
struct ChangeAuthor
{
    QString label; ///< Such as "Step 2, line 4".
    NavigationTarget target; ///< Null if it is no longer in the channel.
    bool isAlternative = false; ///< Whether it was either this one or the one before it.
};

/// A value that has changed, or a part that was added, removed or moved. An empty value stands for
/// a missing field too.
struct ChangedField
{
    QString name; ///< Such as "OBX[2]-6 Units, Potassium".
    QString before;
    QString after; ///< Or else what has happened, such as "Removed".
    std::vector<ChangeAuthor> authors = {}; ///< In the order in which they ran.
    authoring::PartChange::Kind kind = authoring::PartChange::Kind::Changed;
    std::optional<PartAddress> inRaw = {};
    std::optional<PartAddress> inResult = {};
    QString origin = {}; ///< Such as "From PID-5.1" or "Equal to PID-5.1", if `before` is empty.
    /// The further places of the result that have the same change, if this row stands for several.
    std::vector<PartAddress> repeats = {};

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
    MetaDataId lastConnector = sourceMetaDataId; ///< The one that `lastStage` belongs to.
    bool isApproximate = false; ///< See authoring::ContentAlignment::isApproximate().
    /// The fields of Raw that mapping rows have read, by the field of the result. Needs a replay.
    QHash<FieldPath, std::vector<FieldPath>> mapped = {};
};

/// A replay, with the revision of the channel that has run.
struct MessageReplay
{
    ChannelConfig channel;
    PreviewResult result;
};

/// Returns the name of a part of `fields`, without patient data unless `mask` is null.
QString shownPartName(const NamedFields &fields, int part, const PatientMask *mask);
/// Returns the first few names of `parts` likewise.
QString shownPartNames(const NamedFields &fields, const std::vector<int> &parts,
                       const PatientMask *mask);

/// Returns the changes on the way to `destination`. If the data type has changed, that comes first,
/// and all fields of the result count as added. `mask` and `replay` may be null.
MessageChanges messageChanges(const Message &message, const ChannelConfig &channel,
                              MetaDataId destination, const PatientMask *mask,
                              const MessageReplay *replay);

/// Returns the preview that replays `message`, in which no side effect is allowed. Returns nothing
/// if the channel is not trusted, or `channel` may differ from the revision that processed the
/// message.
std::optional<PreviewRequest> replayRequest(const Message &message, const ChannelConfig &channel,
                                            const ChannelSnapshot &snapshot);

} // namespace millrace::ui
