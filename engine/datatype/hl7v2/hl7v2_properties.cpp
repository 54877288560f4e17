// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/datatype/hl7v2/hl7v2_properties.h"

#include "engine/base/literals.h"
#include "engine/datatype/delimiter.h"
#include "engine/datatype/property_specs.h"
#include "engine/text/java_date_format.h"

namespace millrace {

namespace {

std::optional<QString> dateFormatProblem(const QByteArray &format)
{
    const Result<QString> text = formatJavaDate(QString::fromUtf8(format), 0);
    return text ? std::nullopt : std::optional(text.error().message);
}

Error propertyError(const char *key, const QString &problem)
{
    return Error{ErrorCode::Invalid, u"HL7 v2 property %1: %2"_s.arg(QLatin1String(key), problem)};
}

QByteArray delimiter(const PropertyTree &tree, const char *key)
{
    return unescapeDelimiter(tree.value(key, "\\r"));
}

Hl7v2AckProperties acknowledgementFrom(const PropertyTree &tree)
{
    Hl7v2AckProperties ack;
    ack.segmentDelimiter = delimiter(tree, "segmentDelimiter");
    ack.successCode = tree.string("successfulACKCode", ack.successCode);
    ack.successText = tree.string("successfulACKMessage", ack.successText);
    ack.errorCode = tree.string("errorACKCode", ack.errorCode);
    ack.errorText = tree.string("errorACKMessage", ack.errorText);
    ack.rejectedCode = tree.string("rejectedACKCode", ack.rejectedCode);
    ack.rejectedText = tree.string("rejectedACKMessage", ack.rejectedText);
    ack.obeysMsh15 = tree.flag("msh15ACKAccept", ack.obeysMsh15);
    ack.dateFormat = tree.string("dateFormat", ack.dateFormat);
    return ack;
}

Hl7v2ValidationProperties validationFrom(const PropertyTree &tree)
{
    Hl7v2ValidationProperties validation;
    validation.successCodes = tree.string("successfulACKCode", validation.successCodes);
    validation.errorCodes = tree.string("errorACKCode", validation.errorCodes);
    validation.rejectedCodes = tree.string("rejectedACKCode", validation.rejectedCodes);
    validation.checksControlId = tree.flag("validateMessageControlId", validation.checksControlId);
    if (tree.trimmed("originalMessageControlId") == QLatin1String("Map_Variable"))
        validation.controlIdOrigin = ControlIdOrigin::MapVariable;
    validation.controlIdVariable = tree.string("originalIdMapVariable");
    return validation;
}

std::vector<PropertySpec> readingSpecs()
{
    return {
        flagSpec("serializationProperties/handleRepetitions", "true", u"Parse field repetitions"_s,
                 u"Creates an element for each repetition of a field. If off, the "
                 "repetition separator stays in the text."_s),
        flagSpec("serializationProperties/handleSubcomponents", "true", u"Parse subcomponents"_s,
                 u"Creates an element for each subcomponent. If off, the "
                 "subcomponent separator stays in the text."_s),
        flagSpec("serializationProperties/useStrictParser", "false", u"Use strict parser"_s,
                 u"Not supported. A channel that requires this setting can't be deployed."_s),
        flagSpec("serializationProperties/useStrictValidation", "false",
                 u"Validate in strict parser"_s, u"Applies only to the strict parser."_s),
        flagSpec("serializationProperties/stripNamespaces", "false", u"Strip namespaces"_s,
                 u"Applies only to the strict parser."_s),
        textSpec("serializationProperties/segmentDelimiter", "\\r", u"Segment delimiter"_s,
                 u"The characters that end a segment of an inbound message. Escapes "
                 "such as \\r, \\n and 0x0D are supported."_s),
        flagSpec("serializationProperties/convertLineBreaks", "true", u"Convert line breaks"_s,
                 u"Each CR, LF and CRLF of an inbound message counts as the segment delimiter."_s),
    };
}

std::vector<PropertySpec> writingSpecs()
{
    return {
        flagSpec("deserializationProperties/useStrictParser", "false", u"Use strict parser"_s,
                 u"Not supported. A channel that requires this setting can't be deployed."_s),
        flagSpec("deserializationProperties/useStrictValidation", "false",
                 u"Validate in strict parser"_s, u"Applies only to the strict parser."_s),
        textSpec("deserializationProperties/segmentDelimiter", "\\r", u"Segment delimiter"_s,
                 u"The characters written after each segment of an outbound message."_s),
    };
}

std::vector<PropertySpec> batchSpecs()
{
    PropertySpec splitType{.key = "batchProperties/splitType",
                           .kind = PropertyKind::Choice,
                           .defaultValue = "MSH_Segment",
                           .label = u"Split batch by"_s,
                           .help = u"How a batch is split: at each MSH segment, or by a script."_s};
    splitType.choices = {{"MSH_Segment", u"MSH segment"_s}, {"JavaScript", u"JavaScript"_s}};
    return {splitType, shownForSplitType(batchScriptSpec(), "JavaScript")};
}

std::vector<PropertySpec> acknowledgementSpecs()
{
    constexpr auto asTemplate = PropertyUse::Template;
    std::vector<PropertySpec> specs{
        textSpec("responseGenerationProperties/segmentDelimiter", "\\r", u"Segment delimiter"_s,
                 u"The characters that end each segment of a generated acknowledgment."_s),
        textSpec("responseGenerationProperties/successfulACKCode", "AA", u"Successful ACK code"_s,
                 u"MSA-1 for a message that was processed."_s, asTemplate),
        textSpec("responseGenerationProperties/successfulACKMessage", "",
                 u"Successful ACK message"_s,
                 u"MSA-3 for a message that was processed. Omitted if empty."_s, asTemplate),
        textSpec("responseGenerationProperties/errorACKCode", "AE", u"Error ACK code"_s,
                 u"MSA-1 for a message that ended in an error."_s, asTemplate),
        textSpec("responseGenerationProperties/errorACKMessage",
                 "An Error Occurred Processing Message.", u"Error ACK message"_s,
                 u"MSA-3 for a message that ended in an error."_s, asTemplate),
        textSpec("responseGenerationProperties/rejectedACKCode", "AR", u"Rejected ACK code"_s,
                 u"MSA-1 for a message that was filtered."_s, asTemplate),
        textSpec("responseGenerationProperties/rejectedACKMessage", "Message Rejected.",
                 u"Rejected ACK message"_s, u"MSA-3 for a message that was filtered."_s,
                 asTemplate),
        flagSpec("responseGenerationProperties/msh15ACKAccept", "false", u"MSH-15 ACK accept"_s,
                 u"MSH-15 of the message determines when an acknowledgment is sent: "
                 "AL always, NE never, ER on error or rejection, SU on success."_s),
    };
    PropertySpec dateFormat = textSpec(
        "responseGenerationProperties/dateFormat", "yyyyMMddHHmmss.SSS", u"Date format"_s,
        u"Java date pattern for the timestamp in MSH-7 and MSH-10 of an acknowledgment."_s);
    dateFormat.validate = dateFormatProblem;
    specs.push_back(dateFormat);
    return specs;
}

std::vector<PropertySpec> validationSpecs()
{
    constexpr auto asTemplate = PropertyUse::Template;
    PropertySpec origin{.key = "responseValidationProperties/originalMessageControlId",
                        .kind = PropertyKind::Choice,
                        .defaultValue = "Destination_Encoded",
                        .label = u"Original control ID"_s,
                        .help = u"The source of the control ID that the response must match."_s};
    origin.choices = {{"Destination_Encoded", u"MSH-10 of the encoded message"_s},
                      {"Map_Variable", u"A map variable"_s}};
    PropertySpec variable = textSpec("responseValidationProperties/originalIdMapVariable", "",
                                     u"Map variable"_s,
                                     u"Looked up in the connector map, then in the channel map."_s);
    variable.shownWhenKey = origin.key;
    variable.shownWhenValues = {"Map_Variable"};
    return {
        textSpec(
            "responseValidationProperties/successfulACKCode", "AA,CA", u"Successful ACK codes"_s,
            u"Replies with one of these codes, separated by commas, mean the message was sent."_s,
            asTemplate),
        textSpec("responseValidationProperties/errorACKCode", "AE,CE", u"Error ACK codes"_s,
                 u"Replies with one of these codes mean an error at the receiver."_s, asTemplate),
        textSpec("responseValidationProperties/rejectedACKCode", "AR,CR", u"Rejected ACK codes"_s,
                 u"Replies with one of these codes mean the receiver rejected the message."_s,
                 asTemplate),
        flagSpec("responseValidationProperties/validateMessageControlId", "true",
                 u"Validate message control ID"_s,
                 u"MSA-2 of the response must match the control ID of the sent message."_s),
        origin,
        variable,
    };
}

} // namespace

Result<Hl7v2Properties> Hl7v2Properties::from(const PropertyTree &tree)
{
    for (const char *key :
         {"serializationProperties/useStrictParser", "deserializationProperties/useStrictParser"}) {
        if (tree.flag(key, false))
            return propertyError(
                key,
                u"the strict parser is not supported yet; turn it off to deploy this channel"_s);
    }
    Hl7v2Properties p;
    p.reading.handleRepetitions = tree.flag("serializationProperties/handleRepetitions", true);
    p.reading.handleSubcomponents = tree.flag("serializationProperties/handleSubcomponents", true);
    p.reading.convertLineBreaks = tree.flag("serializationProperties/convertLineBreaks", true);
    p.reading.segmentDelimiter = delimiter(tree, "serializationProperties/segmentDelimiter");
    p.writtenDelimiter = delimiter(tree, "deserializationProperties/segmentDelimiter");
    if (const PropertyTree *generation = tree.child("responseGenerationProperties"))
        p.acknowledgement = acknowledgementFrom(*generation);
    if (const PropertyTree *validation = tree.child("responseValidationProperties"))
        p.validation = validationFrom(*validation);
    if (const auto problem = dateFormatProblem(p.acknowledgement.dateFormat.toUtf8()))
        return propertyError("responseGenerationProperties/dateFormat", *problem);
    return p;
}

std::vector<PropertySpec> Hl7v2Properties::specs()
{
    std::vector<PropertySpec> specs;
    for (const auto &group :
         {readingSpecs(), writingSpecs(), batchSpecs(), acknowledgementSpecs(), validationSpecs()})
        specs.insert(specs.end(), group.begin(), group.end());
    return specs;
}

} // namespace millrace
