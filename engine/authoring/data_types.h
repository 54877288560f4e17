// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/result.h"
#include "engine/model/config/channel_config.h"
#include "engine/model/config/property_spec.h"
#include "engine/model/message/data_format.h"

/// \file
/// Describes the data types and converts content with them. The functions are thread-safe.
/// Conversions block, so convert large content off the UI thread.

namespace millrace {

/// Describes a data type to editors.
struct DataTypeDescription
{
    QString name; ///< As in channel files, such as "HL7V2".
    QString label; ///< For display, such as "HL7 v2.x".
    QByteArray propertiesClass; ///< The OIE class of its properties element.
    std::vector<PropertySpec> properties;
};

namespace authoring {

/// Returns all supported data types.
const std::vector<DataTypeDescription> &dataTypes();

/// Returns the format of the data type `name`, or that of plain text if it is unknown.
DataFormat dataFormat(const QString &name);

/// Converts `content` to the form that a script sees as `msg`: XML, JSON or the unchanged content.
/// Fails if the data type is unknown, or if its settings or the content are invalid.
Result<QByteArray> serialize(const DataTypeConfig &dataType, const QByteArray &content);

/// The inverse of serialize(), with the same errors.
Result<QByteArray> deserialize(const DataTypeConfig &dataType, const QByteArray &serialized);

} // namespace authoring

} // namespace millrace
