// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/ids.h"

namespace millrace {

/// Content that a search cannot look into, so that it may have missed a message. A plain value.
struct SearchGap
{
    enum class Kind {
        Damaged,
        NotStored, ///< The storage mode does not keep it, or it was removed or pruned.
        Attachment,
        Base64, ///< A binary message other than DICOM, or an embedded document.
        NoColumn, ///< The channel lacks a custom metadata column that the search names.
        NoPatient, ///< The search is for a patient, and the messages name none that is recognized.
    };

    Kind kind = Kind::Damaged;
    ChannelId channelId;
    MessageId example = 0; ///< A message that has such content. Zero if a setting says so.
};

} // namespace millrace
