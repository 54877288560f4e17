// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Reads and writes the alerts, global scripts and channel dependencies of OIE's export files. All
/// functions are reentrant.

#include "engine/base/result.h"
#include "engine/model/config/channel_config.h"
#include "engine/model/monitoring/alert.h"

#include <optional>

namespace millrace {

/// Reads an `<alertModel>` element. Fails with Invalid if it has no ID or no name.
Result<Alert> readAlert(PropertyTree document);
/// Parses the output of writeAlert(). Fails like readXml() and readAlert().
Result<Alert> readStoredAlert(const QByteArray &xml);
/// Returns the alert's XML document as UTF-8.
QByteArray writeAlert(const Alert &alert);
/// Updates both the field and the alert's XML document.
void setEnabled(Alert &alert, bool enabled);
/// Writes the members of `alert` that differ from its document into that document, and leaves all
/// other elements as they are. Groups and actions correspond to their elements by position, so
/// they may be added at the end, but must be removed with removeAction().
void updateDocument(Alert &alert);
/// Removes an action, which must exist, from the alert and from its up-to-date document.
void removeAction(Alert &alert, size_t group, size_t action);

/// Reads a map from Deploy, Undeploy, Preprocessor and Postprocessor to script text. The element's
/// name is ignored. Returns nullopt if `map` has another shape.
std::optional<ChannelScripts> readGlobalScripts(const PropertyTree &map);

/// Adds the dependencies in a `<channelDependencies>` element to the dependent channels. Skips
/// entries whose dependent channel is not in `channels`.
void readChannelDependencies(const PropertyTree &list, std::vector<ChannelConfig> &channels);

} // namespace millrace
