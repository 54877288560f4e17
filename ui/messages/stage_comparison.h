// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Compares two stored messages. The functions cannot fail and are thread-safe.

#include "engine/authoring/content/field_comparison.h"
#include "ui/common/viewer/content_text.h"
#include "ui/common/viewer/patient_mask.h"
#include "ui/common/viewer/stage_content.h"

#include <array>

namespace millrace::ui {

/// A message with the channel that it belongs to.
struct ComparedMessage
{
    ChannelConfig channel;
    Message message;
    std::shared_ptr<const PatientMask> mask = {}; ///< Null if nothing is to be hidden.
};

/// The result of comparing one stage.
struct StageComparison
{
    StageKey stage;
    std::array<bool, 2> hasContent{};
    /// Empty unless both messages have content. Of Sent, the payload is compared.
    std::vector<authoring::ContentDifference> differences;
    /// The indexes of the differences for each row of a list. Three or more repetitions of a field
    /// that differ in the same way share a row.
    std::vector<std::vector<size_t>> rows = {};
};

/// Returns `OBX-5` for `OBX[2]-5`.
QString withoutPositions(QString field);
/// Compares each stage that either message has. Connectors correspond by their metadata IDs. The
/// masks hide the values of the differences, but do not change which are found.
std::vector<StageComparison> compareStages(const std::array<ComparedMessage, 2> &messages);

} // namespace millrace::ui
