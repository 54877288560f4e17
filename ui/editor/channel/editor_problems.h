// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/config/channel_config.h"
#include "engine/model/errors/channel_problem.h"
#include "ui/common/core/navigation_target.h"

#include <map>

namespace millrace::ui {

class ProblemList;

/// The problems of a channel, by the place in the editor that shows them.
struct EditorProblems
{
    struct Entry
    {
        NavigationTarget target;
        bool isError = true;
        std::optional<MetaDataId> connector = {}; ///< Also set for its filter and transformers.
    };
    std::vector<Entry> entries;
    QString blockingReason; ///< Why the channel cannot be deployed, or empty.

    std::map<MetaDataId, int> errorsByConnector() const;
};

/// Returns the engine's latest results for a channel. UI thread only.
EditorProblems editorProblems(const ChannelId &channel, const ProblemList &problems);

/// Returns the target that shows the settings of a connector.
NavigationTarget targetForConnector(const ChannelId &channel, MetaDataId connector);

} // namespace millrace::ui
