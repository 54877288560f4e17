// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Builds the XML tree of a new channel and its connectors, with the values of starting_values.h.
/// The functions are reentrant and cannot fail.

#include "engine/authoring/data_types.h"
#include "engine/model/config/connector_type_info.h"

namespace millrace {

/// One side of a transformer.
enum class DataSide { Inbound, Outbound };

namespace authoring {

/// Returns a `<channel>` element with a new ID, a source and no destination. It has `dataType`,
/// unless the source allows only another one.
PropertyTree newChannel(const QString &name, const ConnectorTypeInfo &source,
                        const QString &dataType);
/// Appends a destination that uses the source's outbound data type and the channel's resources, and
/// returns it.
PropertyTree &appendDestination(PropertyTree &document, const QString &name,
                                const ConnectorTypeInfo &type);
/// Gives `connector`, an element of `document` that has `type`, the values that `rules` derive from
/// the channel.
void applySettingRules(const PropertyTree &document, PropertyTree &connector,
                       const ConnectorTypeInfo &type, const std::vector<SettingRule> &rules);

/// Returns a metadata ID that no destination of the channel has had, and marks it as used.
MetaDataId takeNextMetaDataId(PropertyTree &document);
/// Sets a data type, with default settings, on a `<transformer>` or `<responseTransformer>`.
void setDataType(PropertyTree &transformer, DataSide side, const DataTypeDescription &type);

} // namespace authoring
} // namespace millrace
