// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/datatype/hl7v2/er7.h"
#include "engine/model/property_spec.h"
#include "engine/model/property_tree.h"

#include <vector>

namespace millrace {

/// The settings for generating acknowledgments, from `<responseGenerationProperties>`.
struct Hl7v2AckProperties
{
    QByteArray segmentDelimiter = "\r";
    QString successCode = QStringLiteral("AA");
    QString successText;
    QString errorCode = QStringLiteral("AE");
    QString errorText = QStringLiteral("An Error Occurred Processing Message.");
    QString rejectedCode = QStringLiteral("AR");
    QString rejectedText = QStringLiteral("Message Rejected.");
    bool obeysMsh15 = false;
    QString dateFormat = QStringLiteral("yyyyMMddHHmmss.SSS");
};

/// Selects where the original control ID comes from when a response is validated.
enum class ControlIdOrigin { DestinationEncoded, MapVariable };

/// The settings for validating responses, from `<responseValidationProperties>`. The code lists are
/// comma-separated.
struct Hl7v2ValidationProperties
{
    QString successCodes = QStringLiteral("AA,CA");
    QString errorCodes = QStringLiteral("AE,CE");
    QString rejectedCodes = QStringLiteral("AR,CR");
    bool checksControlId = true;
    ControlIdOrigin controlIdOrigin = ControlIdOrigin::DestinationEncoded;
    QString controlIdVariable;
};

/// The settings of the HL7 v2 data type. A plain value.
struct Hl7v2Properties
{
    Er7ReadOptions reading; ///< From `<serializationProperties>`.
    QByteArray writtenDelimiter = "\r"; ///< From `<deserializationProperties>`.
    Hl7v2AckProperties acknowledgement;
    Hl7v2ValidationProperties validation;

    /// Reads the settings, using defaults for missing elements. Fails with Invalid if the date
    /// pattern is invalid or the strict parser, which is not supported, is enabled.
    static Result<Hl7v2Properties> from(const PropertyTree &tree);
    /// Describes the settings for the channel editor.
    static std::vector<PropertySpec> specs();
};

} // namespace millrace
