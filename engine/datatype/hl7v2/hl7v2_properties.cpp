// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/datatype/hl7v2/hl7v2_properties.h"

#include "engine/base/literals.h"
#include "engine/datatype/delimiter.h"
#include "engine/datatype/property_specs.h"
#include "engine/text/java/java_date_format.h"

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
        flagSpec("serializationProperties/handleRepetitions", "true",
                 SpecText::tr("Parse field repetitions"),
                 SpecText::tr("Creates an element for each repetition of a field. If off, the "
                              "repetition separator stays in the text.")),
        flagSpec("serializationProperties/handleSubcomponents", "true",
                 SpecText::tr("Parse subcomponents"),
                 SpecText::tr("Creates an element for each subcomponent. If off, the "
                              "subcomponent separator stays in the text.")),
        flagSpec(
            "serializationProperties/useStrictParser", "false", SpecText::tr("Use strict parser"),
            SpecText::tr(
                "Uses the XML encoding of the HL7 standard, with groups and named data types.")),
        flagSpec("serializationProperties/useStrictValidation", "false",
                 SpecText::tr("Validate in strict parser"),
                 SpecText::tr("Applies only to the strict parser.")),
        flagSpec("serializationProperties/stripNamespaces", "false",
                 SpecText::tr("Strip namespaces"),
                 SpecText::tr("Applies only to the strict parser.")),
        textSpec("serializationProperties/segmentDelimiter", "\\r",
                 SpecText::tr("Segment delimiter"),
                 SpecText::tr("The characters that end a segment of an inbound message. Escapes "
                              "such as \\r, \\n and 0x0D are supported.")),
        flagSpec(
            "serializationProperties/convertLineBreaks", "true",
            SpecText::tr("Convert line breaks"),
            SpecText::tr(
                "Each CR, LF and CRLF of an inbound message counts as the segment delimiter.")),
    };
}

std::vector<PropertySpec> writingSpecs()
{
    return {
        flagSpec(
            "deserializationProperties/useStrictParser", "false", SpecText::tr("Use strict parser"),
            SpecText::tr(
                "Uses the XML encoding of the HL7 standard, with groups and named data types.")),
        flagSpec("deserializationProperties/useStrictValidation", "false",
                 SpecText::tr("Validate in strict parser"),
                 SpecText::tr("Applies only to the strict parser.")),
        textSpec("deserializationProperties/segmentDelimiter", "\\r",
                 SpecText::tr("Segment delimiter"),
                 SpecText::tr("The characters written after each segment of an outbound message.")),
    };
}

std::vector<PropertySpec> batchSpecs()
{
    PropertySpec splitType{
        .key = "batchProperties/splitType",
        .kind = PropertyKind::Choice,
        .defaultValue = "MSH_Segment",
        .label = SpecText::tr("Split batch by"),
        .help = SpecText::tr("How a batch is split: at each MSH segment, or by a script.")};
    splitType.choices = {{"MSH_Segment", SpecText::tr("MSH segment")},
                         {"JavaScript", SpecText::tr("JavaScript")}};
    return {splitType, shownForSplitType(batchScriptSpec(), "JavaScript")};
}

std::vector<PropertySpec> acknowledgementSpecs()
{
    constexpr auto asTemplate = PropertyUse::Template;
    std::vector<PropertySpec> specs{
        textSpec(
            "responseGenerationProperties/segmentDelimiter", "\\r",
            SpecText::tr("Segment delimiter"),
            SpecText::tr("The characters that end each segment of a generated acknowledgment.")),
        textSpec("responseGenerationProperties/successfulACKCode", "AA",
                 SpecText::tr("Successful ACK code"),
                 SpecText::tr("MSA-1 for a message that was processed."), asTemplate),
        textSpec("responseGenerationProperties/successfulACKMessage", "",
                 SpecText::tr("Successful ACK message"),
                 SpecText::tr("MSA-3 for a message that was processed. Omitted if empty."),
                 asTemplate),
        textSpec("responseGenerationProperties/errorACKCode", "AE", SpecText::tr("Error ACK code"),
                 SpecText::tr("MSA-1 for a message that ended in an error."), asTemplate),
        textSpec("responseGenerationProperties/errorACKMessage",
                 "An Error Occurred Processing Message.", SpecText::tr("Error ACK message"),
                 SpecText::tr("MSA-3 for a message that ended in an error."), asTemplate),
        textSpec("responseGenerationProperties/rejectedACKCode", "AR",
                 SpecText::tr("Rejected ACK code"),
                 SpecText::tr("MSA-1 for a message that was filtered."), asTemplate),
        textSpec("responseGenerationProperties/rejectedACKMessage", "Message Rejected.",
                 SpecText::tr("Rejected ACK message"),
                 SpecText::tr("MSA-3 for a message that was filtered."), asTemplate),
        flagSpec("responseGenerationProperties/msh15ACKAccept", "false",
                 SpecText::tr("MSH-15 ACK accept"),
                 SpecText::tr("MSH-15 of the message determines when an acknowledgment is sent: "
                              "AL always, NE never, ER on error or rejection, SU on success.")),
    };

    PropertySpec dateFormat = textSpec(
        "responseGenerationProperties/dateFormat", "yyyyMMddHHmmss.SSS",
        SpecText::tr("Date format"),
        SpecText::tr(
            "Java date pattern for the timestamp in MSH-7 and MSH-10 of an acknowledgment."));
    dateFormat.validate = dateFormatProblem;
    specs.push_back(dateFormat);
    return specs;
}

std::vector<PropertySpec> validationSpecs()
{
    constexpr auto asTemplate = PropertyUse::Template;
    PropertySpec origin{
        .key = "responseValidationProperties/originalMessageControlId",
        .kind = PropertyKind::Choice,
        .defaultValue = "Destination_Encoded",
        .label = SpecText::tr("Original control ID"),
        .help = SpecText::tr("The source of the control ID that the response must match.")};
    origin.choices = {{"Destination_Encoded", SpecText::tr("MSH-10 of the encoded message")},
                      {"Map_Variable", SpecText::tr("A map variable")}};
    PropertySpec variable = textSpec(
        "responseValidationProperties/originalIdMapVariable", "", SpecText::tr("Map variable"),
        SpecText::tr("Looked up in the connector map, then in the channel map."));
    variable.shownWhenKey = origin.key;
    variable.shownWhenValues = {"Map_Variable"};
    return {
        textSpec(
            "responseValidationProperties/successfulACKCode", "AA,CA",
            SpecText::tr("Successful ACK codes"),
            SpecText::tr(
                "Replies with one of these codes, separated by commas, mean the message was sent."),
            asTemplate),
        textSpec("responseValidationProperties/errorACKCode", "AE,CE",
                 SpecText::tr("Error ACK codes"),
                 SpecText::tr("Replies with one of these codes mean an error at the receiver."),
                 asTemplate),
        textSpec(
            "responseValidationProperties/rejectedACKCode", "AR,CR",
            SpecText::tr("Rejected ACK codes"),
            SpecText::tr("Replies with one of these codes mean the receiver rejected the message."),
            asTemplate),
        flagSpec(
            "responseValidationProperties/validateMessageControlId", "true",
            SpecText::tr("Validate message control ID"),
            SpecText::tr("MSA-2 of the response must match the control ID of the sent message.")),
        origin,
        variable,
    };
}

} // namespace

Result<Hl7v2Properties> Hl7v2Properties::from(const PropertyTree &tree)
{
    const auto strict = [&](const char *parser, const char *validation) {
        std::optional<Hl7Validation> setting;
        if (tree.flag(parser, false))
            setting = tree.flag(validation, false) ? Hl7Validation::On : Hl7Validation::Off;
        return setting;
    };

    Hl7v2Properties p;
    p.strictReading = strict("serializationProperties/useStrictParser",
                             "serializationProperties/useStrictValidation");
    p.strictWriting = strict("deserializationProperties/useStrictParser",
                             "deserializationProperties/useStrictValidation");
    p.namespaces = namespacesFrom(tree);
    p.reading.handleRepetitions = tree.flag("serializationProperties/handleRepetitions", true);
    p.reading.handleSubcomponents = tree.flag("serializationProperties/handleSubcomponents", true);
    p.reading.convertLineBreaks = tree.flag("serializationProperties/convertLineBreaks", true);
    p.reading.segmentDelimiter = delimiter(tree, "serializationProperties/segmentDelimiter");
    p.writtenDelimiter = delimiter(tree, "deserializationProperties/segmentDelimiter");
    if (p.readsLineFeedsAsText() || tree.flag(lineFeedsAreTextKey, false))
        p.writtenLineFeeds = LineFeeds::AreText;
    if (const PropertyTree *generation = tree.child("responseGenerationProperties"))
        p.acknowledgement = acknowledgementFrom(*generation);
    if (const PropertyTree *validation = tree.child("responseValidationProperties"))
        p.validation = validationFrom(*validation);

    // Editors and comparisons create a data type for each message, and this check is slow.
    if (p.acknowledgement.dateFormat == Hl7v2Properties().acknowledgement.dateFormat)
        return p;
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
