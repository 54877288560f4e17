// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Finds what an edit has changed, and which of that a replay has not checked. The functions are
/// thread-safe, do no I/O and cannot fail.

#include "engine/model/config/channel_code.h"
#include "engine/model/testing/channel_test.h"

namespace millrace {

/// A line or a setting that differs between two versions of a channel.
struct ChannelEdit
{
    enum class Kind {
        Line, ///< A new or changed one.
        FormerLine, ///< A deleted one, in the version before the edit.
        ContentSetting, ///< It decides only the content of `connector`, like a data type.
        OtherSetting,
    };

    Kind kind = Kind::OtherSetting;
    QString place; ///< For display, without a line.
    QByteArray script = {}; ///< The whole text that has the line.
    int line = 0;
    bool isLineShown = true; ///< False for a generated script.
    MetaDataId connector = sourceMetaDataId;
};

/// Returns the edits that can change what the channel does. Comments, white space, descriptions and
/// disabled steps cannot.
std::vector<ChannelEdit> editsBetween(const ChannelCode &before, const ChannelCode &after);

/// What has run in the messages that went through both versions.
struct EditCoverage
{
    ScriptCoverage before = {};
    ScriptCoverage after = {};
    std::set<MetaDataId> connectors = {}; ///< Those that have made content.
    bool hasComparedRuns = false; ///< Whether there was any such message.
    bool hasFoundHarm = false; ///< Whether a message differs other than by being repaired.
};

/// Returns the edits that did not run. If no harm was found, it returns those that did run
/// too: `age > 65` and `age > 70` agree on most messages.
std::vector<UncheckedEdit> findUncheckedEdits(const std::vector<ChannelEdit> &edits,
                                              const EditCoverage &coverage);

} // namespace millrace
