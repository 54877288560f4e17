// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Proposes local folders for the Windows paths of imported channels. The functions are
/// thread-safe, cannot fail and change no file.

#include "engine/base/path_map.h"
#include "engine/model/config/channel_config.h"

#include <QStringList>

namespace millrace::authoring {

/// New entries for the workspace setting pathMappings.
struct PathProposal
{
    QStringList mappings; ///< Such as `C:=/home/ann/lab-files/C`. Empty if none is needed.
    QStringList folders; ///< The local folders that they and the channels' connectors refer to.
};

/// Maps each drive and share that `channels` use, and that `known` does not cover, to a new folder
/// beside the workspace folder `dataDir`. Looks at connector settings, External Scripts, and string
/// literals in scripts.
PathProposal proposePathMappings(const std::vector<ChannelConfig> &channels, const PathMap &known,
                                 const QString &dataDir);

} // namespace millrace::authoring
