// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// The templates for new channels, which the window and `create-channel` offer. A template names
/// its connector types, and only the settings that differ from their starting values. Thread-safe.

#include "engine/base/result.h"
#include "engine/model/config/connector_type_info.h"

namespace millrace::authoring {

/// Describes a channel with at most one destination.
struct ChannelRecipe
{
    QString name = {}; ///< As `create-channel` takes it.
    QString help = {}; ///< One line for that command.
    QString source; ///< A connector type.
    QString dataType;
    QString destination = {}; ///< A connector type, or empty.
    QString destinationName = {};
    /// Values by their path below `<channel>`.
    std::vector<std::pair<QByteArray, QByteArray>> settings = {};
    QByteArray openKey = {}; ///< The connector's setting that the user has to choose, if any.

    /// Returns whether the source has a port.
    bool listens() const;
    /// Returns whether it has a File Reader or a File Writer.
    bool hasFolder() const;
};

/// What the user says about a new channel.
struct TemplateValues
{
    QString name;
    int port = 0; ///< Zero leaves the starting value.
    QString folder;
};

/// The paths of the first connectors' settings below `<channel>`.
inline constexpr char sourceSettingsPath[] = "sourceConnector/properties/";
inline constexpr char destinationSettingsPath[] = "destinationConnectors/connector/properties/";

/// Returns all templates.
const std::vector<ChannelRecipe> &channelRecipes();
/// Returns the template called `name`, which must exist.
const ChannelRecipe &channelRecipe(const QString &name);
/// Returns a `<channel>` element with a new ID. The recipe's connector types must exist. `values`
/// are not validated.
PropertyTree channelFrom(const ChannelRecipe &recipe, const TemplateValues &values);

} // namespace millrace::authoring
