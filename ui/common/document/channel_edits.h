// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Edits of a channel's XML tree, for use with ChannelDocument::edit(). They preserve unknown
/// elements, and do nothing if the connector ID does not exist. Reentrant.

#include "engine/authoring/connector_element.h"
#include "engine/authoring/connector_types.h"
#include "engine/authoring/new_channel.h"
#include "engine/authoring/starting_values.h"

#include <optional>

namespace millrace::ui {

/// Changes the connector's type. Customized settings that both types share are kept. The others are
/// as they were when the connector last had this type (see TypeMemory), or get their starting
/// values.
/// `before` is the current type, or null if that is unsupported. A listener whose settings are not
/// recalled gets `port`, if that is set.
void setConnectorType(PropertyTree &document, MetaDataId metaDataId, const ConnectorTypeInfo &type,
                      const ConnectorTypeInfo *before, std::optional<int> port = {});
/// Completes an edit of a connector's settings, which were `before`. The edit may have removed or
/// added optional elements, as by choosing another authentication type. Those that were removed
/// are remembered, and those that return get their earlier content.
void recallOptionalElements(PropertyTree &document, MetaDataId metaDataId,
                            const ConnectorTypeInfo &type, const PropertyTree &before);

/// Appends a destination that uses the source's outbound data type and the channel's resources.
/// Returns its ID.
MetaDataId addDestination(PropertyTree &document, const QString &name,
                          const ConnectorTypeInfo &type);
/// Inserts a copy after the destination. Returns the new ID, or 0 if there is no such destination.
MetaDataId cloneDestination(PropertyTree &document, MetaDataId metaDataId, const QString &name);
void removeDestination(PropertyTree &document, MetaDataId metaDataId);
/// Moves the destination to the zero-based `row`, which is clamped to the valid range.
void moveDestination(PropertyTree &document, MetaDataId metaDataId, int row);
/// Replaces all custom metadata columns.
void setMetaDataColumns(PropertyTree &document, const std::vector<MetaDataColumn> &columns);
/// Replaces the list of channels that this one depends on.
void setDependencies(PropertyTree &document, const std::vector<ChannelId> &ids);
/// Replaces the attachment handler. If the type changes to one that the channel had before, its
/// earlier properties are used instead; see TypeMemory.
void setAttachmentHandler(PropertyTree &document, const AttachmentHandlerConfig &handler);

/// Returns an unused name for the destination `id`, such as "Destination 2" for D2.
QString freeDestinationName(const ChannelConfig &channel, const QString &base, MetaDataId id);

} // namespace millrace::ui
