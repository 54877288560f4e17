// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Divides a version of a channel into its scripts and its other settings. The functions are
/// thread-safe, do no I/O and cannot fail.

#include "engine/authoring/document_fields.h"
#include "engine/model/config/channel_code.h"
#include "engine/model/testing/preview.h"

namespace millrace {

/// A script that is in use.
struct ListedScript
{
    QString place; ///< For display, without a line.
    QByteArray text; ///< As it is compiled. Empty for an External Script or an invalid step.
    QByteArray traits = {}; ///< What else decides its effect, such as the operator of a rule.
    bool hasOwnLines = true; ///< False if the text is generated.
    ScriptPosition position = {}; ///< Without a line.
    /// Who has written the code. The user knows a row or a condition only as a whole, and a helper
    /// step of a mapping table not at all.
    enum class Origin { User, RowOrCondition, Helper } origin = Origin::User;
};

/// Scripts that run in this order: a filter, a transformer, the code templates, or a single script.
struct ScriptList
{
    enum class Kind { Separate, Steps, CodeTemplates }; ///< Steps share their variables.
    Kind kind = Kind::Separate;
    std::vector<ListedScript> scripts = {};
};

/// The parts of a version. Keys are the same in other versions of the channel.
struct ChannelParts
{
    std::map<QString, ScriptList> scripts;
    /// Without rules and steps, and without what has no effect, such as the description.
    std::vector<authoring::DocumentField> settings;
};

/// Leaves out what is disabled, except for the settings of a destination.
ChannelParts channelPartsOf(const ChannelCode &code);

} // namespace millrace
