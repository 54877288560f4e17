// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/literals.h"
#include "engine/datatype/hl7v2/er7.h"
#include "engine/datatype/hl7v2_strict/strict_parser.h"
#include "engine/datatype/xml/xml_data_type.h"
#include "engine/model/config/property_spec.h"
#include "engine/model/config/property_tree.h"

#include <vector>

namespace millrace {

/// The settings for generating acknowledgments, from `<responseGenerationProperties>`.
struct Hl7v2AckProperties
{
    QByteArray segmentDelimiter = "\r";
    QString successCode = u"AA"_s;
    QString successText;
    QString errorCode = u"AE"_s;
    QString errorText = u"An Error Occurred Processing Message."_s;
    QString rejectedCode = u"AR"_s;
    QString rejectedText = u"Message Rejected."_s;
    bool obeysMsh15 = false;
    QString dateFormat = u"yyyyMMddHHmmss.SSS"_s;
};

/// Selects where the original control ID comes from when a response is validated.
enum class ControlIdOrigin { DestinationEncoded, MapVariable };

/// The settings for validating responses, from `<responseValidationProperties>`. The code lists are
/// comma-separated.
struct Hl7v2ValidationProperties
{
    QString successCodes = u"AA,CA"_s;
    QString errorCodes = u"AE,CE"_s;
    QString rejectedCodes = u"AR,CR"_s;
    bool checksControlId = true;
    ControlIdOrigin controlIdOrigin = ControlIdOrigin::DestinationEncoded;
    QString controlIdVariable;
};

/// The settings of the HL7 v2 data type. A plain value.
struct Hl7v2Properties
{
    /// Not a setting: a transformer sets this flag in its outbound type if its inbound type does
    /// not convert line breaks.
    static constexpr char lineFeedsAreTextKey[] = "deserializationProperties/lineFeedsAreText";

    Er7ReadOptions reading; ///< From `<serializationProperties>`.
    QByteArray writtenDelimiter = "\r"; ///< From `<deserializationProperties>`.
    LineFeeds writtenLineFeeds = LineFeeds::EndSegments; ///< See `lineFeedsAreTextKey`.
    std::optional<Hl7Validation> strictReading; ///< Set if the strict parser serializes.
    std::optional<Hl7Validation> strictWriting; ///< Set if the strict parser deserializes.
    Namespaces namespaces = Namespaces::Keep; ///< Applies only to the strict parser.
    Hl7v2AckProperties acknowledgement;
    Hl7v2ValidationProperties validation;

    /// Returns whether a line feed is an ordinary character of the value that it is read in.
    bool readsLineFeedsAsText() const
    {
        return !reading.convertLineBreaks && !reading.segmentDelimiter.contains('\n');
    }

    /// Reads the settings, using defaults for missing elements. Fails with Invalid if the date
    /// pattern is invalid.
    static Result<Hl7v2Properties> from(const PropertyTree &tree);
    /// Describes the settings for the channel editor.
    static std::vector<PropertySpec> specs();
};

} // namespace millrace
