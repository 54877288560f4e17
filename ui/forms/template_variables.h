// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Finds the variables to offer for a channel's templates. The search is best effort and cannot
/// fail. The functions can be called from any thread.

#include "engine/model/channel_config.h"

#include <QByteArrayList>
#include <QStringList>

namespace millrace::ui {

/// A variable that can be inserted into a template.
struct TemplateVariable
{
    QString text; ///< For example "${message.encodedData}".
    QString what; ///< A description for the user.
};

/// The parts of a channel that can set map variables. Cheap to collect and copy, so that a large
/// channel can be scanned off the UI thread.
struct VariableSources
{
    QByteArrayList scripts;
    QByteArrayList variables; ///< The variables of Mapper and XSLT steps.
    QStringList configurationKeys;

    qsizetype bytes() const;
    bool operator==(const VariableSources &) const = default;
};
/// Collects the scripts and Mapper variables of `channel`.
VariableSources variableSources(const ChannelConfig &channel);

/// Returns whether the channel sets a variable called `name`, or templates have one built in.
bool isVariableInUse(const VariableSources &sources, const QString &name);

/// Returns the channel's map variables sorted by name, followed by the keys of the configuration
/// map and the built-in variables.
std::vector<TemplateVariable> templateVariables(const VariableSources &texts);

} // namespace millrace::ui
