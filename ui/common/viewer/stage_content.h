// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Looks up a message's content at a processing stage, or explains why there is none. The functions
/// are thread-safe.

#include "engine/authoring/content/http_head.h"
#include "engine/authoring/content/outline.h"
#include "engine/model/config/channel_config.h"
#include "engine/model/message/content_type.h"
#include "engine/model/message/message.h"

#include <vector>

namespace millrace::ui {

class PatientMask;

/// Identifies a stage: one content type at one connector.
struct StageKey
{
    MetaDataId connector = sourceMetaDataId;
    ContentType type = ContentType::Raw;

    auto operator<=>(const StageKey &) const = default;
};

/// The content of a stage, or the reason for its absence.
struct StageContent
{
    std::optional<Content> content;
    std::optional<Response> response; ///< For response stages; `content` is its message.
    QString reason; ///< Why `content` is missing; otherwise empty.
    bool isNotStored = false; ///< Whether another storage mode would have kept it.
    std::optional<DataTypeConfig> dataType = {}; ///< The data type configured for the stage.
    bool isSerialized = false; ///< Whether this is the form that scripts see.
    std::vector<SourceLocation> filteredBy = {}; ///< The rules that `reason` names.
    QString quotedError = {}; ///< The end of `reason` that quotes an error, if any.
    std::optional<authoring::HttpHead> httpHead = {};
    QString connectorName = {}; ///< As it was when the message passed, or empty if it did not.
    bool hasPixelAttachments = false; ///< Whether DICOM pixel data was taken out of the message.
    /// The message as it was before: the source's Raw for Encoded, and Encoded for Sent.
    std::optional<Content> earlier = {};
    bool isEarlierContradicted = false; ///< Whether a pane shows other content under that name.
    std::optional<ContentType> sameAs = {}; ///< The stage in the pane before, if that is equal.
    Timestamp time = 0; ///< When the source's Raw was received, or Sent was last sent. Otherwise 0.

    /// Returns `reason` without patient data. `mask` may be null.
    QString maskedReason(const PatientMask *mask) const;
};

/// Returns the content at `key`. If it is missing, the result's `reason` is inferred from the
/// message and the channel's current settings.
StageContent stageContent(const Message &message, const ChannelConfig &channel, StageKey key);

/// Returns the five stages that show what `destination` did with `message`, which may be null. The
/// source's stand in for those that the destination does not make, or that it never reached.
std::vector<StageKey> stagesFollowing(const Message *message, const ChannelConfig &channel,
                                      MetaDataId destination);

/// Returns the format of `content`. The delimiters are those of `configured`, unless the channel's
/// data type has changed since the message was stored.
TextFormat formatOf(const Content &content, const std::optional<DataTypeConfig> &configured,
                    ContentType stage);

/// Returns the payload of Sent content. It has no data type, but gets that of `encoded` where it
/// begins alike and cannot be recognized otherwise, such as delimited text.
Content sentMessage(const QByteArray &payload, const std::optional<Content> &encoded);

/// Returns the number of bytes in all stages of `message` before the responses.
qsizetype contentSize(const Message &message);

/// Returns the stage under which the store keeps `stage`. A destination's Raw is stored as the
/// source's Encoded.
StageKey storedAs(StageKey stage);

/// Returns the stages that a connector can have, in processing order.
std::vector<ContentType> stagesOf(MetaDataId connector);
/// Returns the number, from 1 to 5, of the Message Browser's pane in which `type` is shown.
int paneOf(ContentType type);
/// Returns a title such as "Source · Raw" or "D2 Lab · Sent".
QString stageTitle(const ChannelConfig &channel, StageKey key);
/// Returns whether the DICOM attachment handler took `attachment` out of its message.
bool holdsPixelData(const AttachmentInfo &attachment);
/// Returns a pointer into `message`, or null if that connector did not receive it.
const ConnectorMessage *findConnector(const Message &message, MetaDataId id);

} // namespace millrace::ui
