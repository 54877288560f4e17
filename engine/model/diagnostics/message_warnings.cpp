// SPDX-License-Identifier: GPL-3.0-or-later
// The warnings about one message or sample. A variant "plain" has the text that version 1.3 stored.
#include "engine/model/diagnostics/diagnostic_table.h"

namespace millrace::diagnostic_rows {

namespace {

// What a source has received, and how it was read.
std::vector<DiagnosticType> inputWarningRows()
{
    return {
        {.code = "empty-message",
         .category = DiagnosticCategory::Message,
         .choice = LevelChoice::Any,
         .failsWithWarningsAsErrors = true,
         .meaning = "The message is empty, as after a form POST or a SOAP call without `arg0`. "
                    "HTTP requests that have no body by nature, such as GET, are exempt.",
         .texts = {{"", "The message is empty."},
                   {"form",
                    "The message is empty, because the body was read as a form. Its values are in "
                    "the source map's parameters."}}},
        {.code = "invalid-bytes",
         .category = DiagnosticCategory::Message,
         .choice = LevelChoice::Any,
         .failsWithWarningsAsErrors = true,
         .meaning = "The message has U+FFFD, or bytes that are invalid in its encoding.",
         .remedy = "Set the source's Encoding to that of the sender.",
         .texts = {{"",
                    "The message has bytes that are invalid in the source's encoding (U+FFFD)."}}},
        {.code = "undeclared-utf8",
         .category = DiagnosticCategory::Message,
         .choice = LevelChoice::Any,
         .failsWithWarningsAsErrors = true,
         .meaning = "An HTTP Listener has read a body that looks like UTF-8 as ISO-8859-1, as "
                    "OIE does.",
         .remedy = "Have the sender add `; charset=UTF-8` to its Content-Type.",
         .texts = {{"",
                    "The body looks like UTF-8, but was read as ISO-8859-1, because its "
                    "Content-Type names no charset."}}},
        {.code = "charset-mismatch",
         .category = DiagnosticCategory::Message,
         .choice = LevelChoice::Any,
         .failsWithWarningsAsErrors = true,
         .meaning = "MSH-18 names a character set in which the message has other bytes than in "
                    "the connector's encoding. Nothing is converted by MSH-18. The JMS, Web "
                    "Service and Database connectors do not check this.",
         .remedy = "Set the connector's Encoding to the one that MSH-18 names.",
         .texts = {{"", "MSH-18 declares the character set %1, but the connector uses %2."}}},
        {.code = "unclosed-quote",
         .category = DiagnosticCategory::Message,
         .choice = LevelChoice::Any,
         .failsWithWarningsAsErrors = true,
         .meaning = "Delimited text that is split or transformed has a quote that is not "
                    "closed. OIE reads it in the same way.",
         .texts = {{"",
                    "A quote is not closed, so any columns or records after it were read as "
                    "part of one value."}}},
        {.code = "changed-header",
         .category = DiagnosticCategory::Message,
         .choice = LevelChoice::Any,
         .failsWithWarningsAsErrors = true,
         .meaning = "The header of a CSV file differs from [the recorded "
                    "one](mapping.md#one-message-for-each-row): a title is missing or renamed, "
                    "or has moved.",
         .texts = {{"",
                    "The header of the batch has changed (%1). Columns are read by position, "
                    "so values may be in the wrong fields."},
                   {"absent",
                    "The batch does not begin with the expected header, so the order of its "
                    "columns was not checked."}}},
        {.code = "moved-column",
         .category = DiagnosticCategory::Message,
         .level = DiagnosticLevel::Fail,
         .choice = LevelChoice::Any,
         .meaning = "A title that a mapping table reads is at another position in the header "
                    "of a CSV file, so the row would be misread.",
         .remedy = "Have the file sent again with its columns in the recorded order.",
         .texts = {{"", "The table would read the wrong columns (moved: %1)."}}},
        {.code = "ambiguous-msh",
         .category = DiagnosticCategory::Message,
         .choice = LevelChoice::Any,
         .failsWithWarningsAsErrors = true,
         .meaning = "An HL7 message that is filtered or transformed has neither MSH-2 nor the "
                    "field after it. OIE reads it in the same way.",
         .texts = {{"",
                    "MSH-2 and the field after it are empty, so the later fields of MSH were "
                    "read one position earlier than other systems read them."}}},
        {.code = "repeated-json-key",
         .category = DiagnosticCategory::Message,
         .choice = LevelChoice::Any,
         .failsWithWarningsAsErrors = true,
         .meaning = "A filter or transformer gets JSON in which an object has the same key "
                    "twice. A script's own `JSON.parse()` is not checked.",
         .texts = {{"", "A JSON object has the same key twice. Only its last value was read."}}},
        {.code = "unread-batch",
         .category = DiagnosticCategory::Message,
         .choice = LevelChoice::Any,
         .failsWithWarningsAsErrors = true,
         .meaning = "A [batch script](data_types.md#batches) ends before its input does.",
         .remedy = "Return nothing only when the reader has reached its end.",
         .texts = {{"",
                    "The batch script returned no message before the end of its input, so the "
                    "rest was dropped. If that is intended, read to the end first."}}},
    };
}

// What a script has done.
std::vector<DiagnosticType> runningScriptRows()
{
    return {
        {.code = "rounded-number",
         .category = DiagnosticCategory::Message,
         .choice = LevelChoice::Any,
         .failsWithWarningsAsErrors = true,
         .meaning = "A JSON number of more than 15 digits is rounded. One above about 1e308 is "
                    "written as `null`. In a transformer, this counts only if the number is in "
                    "the result or in a map of the message. In other scripts, `JSON.parse()` "
                    "warns at once.",
         .remedy = "Have the sender put the number in quotes.",
         .texts = {{"", "A JSON number has changed, because a script cannot hold it exactly."}}},
        {.code = "routing-failed",
         .category = DiagnosticCategory::Message,
         .choice = LevelChoice::Any,
         .failsWithWarningsAsErrors = true,
         .meaning = "A call of `router` has failed, which it says only by its result. The "
                    "message is Unconfirmed even if this warning is off.",
         .texts = {{"", "router could not send a message to \"%1\": %2"},
                   {"unnamed", "router could not send a message to its target: %1"}}},
        {.code = "channel-operation-failed",
         .category = DiagnosticCategory::Message,
         .choice = LevelChoice::Any,
         .failsWithWarningsAsErrors = true,
         .meaning = "An operation of `ChannelUtil` was skipped or has failed. If it fails "
                    "after its call has returned, the source gets the warning later, and it "
                    "reaches no alert.",
         .texts = {{"", "ChannelUtil.%1 failed: %2"},
                   {"skipped",
                    "ChannelUtil.%1 did nothing: its channel is unknown or not deployed."}}},
        {.code = "file-operation-failed",
         .category = DiagnosticCategory::Message,
         .choice = LevelChoice::Any,
         .failsWithWarningsAsErrors = true,
         .meaning = "`mkdir()`, `delete()` or `renameTo()` of `File` has failed, which it says "
                    "only by its result.",
         .texts = {{"", "File.%1() failed: %2"}, {"jvm", "File.%1() failed."}}},
        {.code = "simulated-endpoint",
         .category = DiagnosticCategory::Message,
         .meaning = "In an isolated workspace, a script has needed the answer of a simulated host "
                    "or database.",
         .remedy = "Redirect the endpoint, or record the call.",
         .texts = {{"", "%1 is simulated, and has no recorded answer to a script's call."}}},
        {.code = "unknown-destination-name",
         .category = DiagnosticCategory::Message,
         .choice = LevelChoice::Any,
         .failsWithWarningsAsErrors = true,
         .meaning = "A script has chosen a destination that the channel does not have, so the "
                    "message may reach none.",
         .texts = {{"",
                    "destinationSet.removeAllExcept() got a name that no enabled destination "
                    "has."}}},
        {.code = "lookup-incomplete",
         .category = DiagnosticCategory::Message,
         .choice = LevelChoice::Any,
         .failsWithWarningsAsErrors = true,
         .meaning = "A [lookup table](lookup_tables.md#in-scripts) is missing, or a script got "
                    "only a part of it.",
         .texts = {{"missing",
                    "LookupHelper found nothing, because there is no lookup table \"%1\"."},
                   {"cut", "LookupHelper.getMatching() returned only the first %1 rows."}}},
        {.code = "object-became-text",
         .category = DiagnosticCategory::Message,
         .choice = LevelChoice::Any,
         .failsWithWarningsAsErrors = true,
         .meaning = "A script reads an object or XML that was [stored as "
                    "text](scripting.md#objects-in-maps).",
         .remedy = "Put text into the map, and parse it where it is needed.",
         .texts = {{"xml",
                    "An element was read from text instead of XML. XML in a map becomes text "
                    "when its message is read back from the database, so use new "
                    "XML(String(…))."},
                   {"",
                    "The variable \"%1\" was an object or array, but is JSON text now that the "
                    "message has been read back from the database. Put JSON.stringify() of it "
                    "into the map, and parse that."},
                   {"unnamed",
                    "A variable was an object or array, but is JSON text now that the message "
                    "has been read back from the database. Put JSON.stringify() of it into the "
                    "map, and parse that."}}},
        {.code = "unavailable-in-script",
         .category = DiagnosticCategory::Message,
         .choice = LevelChoice::Any,
         .failsWithWarningsAsErrors = true,
         .meaning = "A script has asked for something that OIE may have, but that is not "
                    "available here. This is reported even if the error is caught, because the "
                    "script may then take another path than on OIE.",
         .remedy = "For a charset or an algorithm, set the channel's Java to JVM.",
         .texts = {{"algorithm", "An algorithm is unknown. If Java has it, set Java to JVM."},
                   {"charset", "A charset is unknown. If Java has it, set Java to JVM."},
                   {"class",
                    "A Mapper used its default value, because the Java class %1 was not found."},
                   {"database", "The settings of a database connection were not accepted."},
                   {"thread", "A function in a Java thread made a call that is not supported."}}},
        {.code = "sql-division",
         .category = DiagnosticCategory::Message,
         .choice = LevelChoice::Any,
         .failsWithWarningsAsErrors = true,
         .meaning = "A computed whole number in a script's array of parameters is [an operand "
                    "of `/` in SQL](connectors/database.md#results-in-scripts).",
         .remedy = "Pass a `java.lang.Integer` or `java.lang.Double`.",
         .texts = {{"",
                    "A whole number in a division was bound as a double. OIE binds the result "
                    "of getInt() or length as an integer. Pass a java.lang.Integer or Double."}}},
        {.code = "unreadable-attachment",
         .category = DiagnosticCategory::Message,
         .choice = LevelChoice::Any,
         .failsWithWarningsAsErrors = true,
         .meaning = "A script has asked for an attachment or a DICOM slice that cannot be read.",
         .texts = {{"", "An attachment could not be read."},
                   {"slice", "DICOMUtil converted nothing, because the image has no such slice."}}},
        {.code = "metadata-value",
         .category = DiagnosticCategory::Message,
         .choice = LevelChoice::Any,
         .failsWithWarningsAsErrors = true,
         .meaning = "A value that is not blank does not fit its custom metadata column.",
         .texts = {{"type",
                    "The value for the metadata column %1 does not match its type, and is not "
                    "stored."},
                   {"nul",
                    "The value for the metadata column %1 is stored without its NUL characters."}}},
    };
}

// The rows of a mapping table. Their script supplies the sentence, because it also runs on OIE.
std::vector<DiagnosticType> tableWarningRows()
{
    return {
        {.code = "unconverted-value",
         .category = DiagnosticCategory::Message,
         .choice = LevelChoice::Any,
         .failsWithWarningsAsErrors = true,
         .confidentialLabel = "Code",
         .meaning = "A row of a [mapping table](mapping.md) cannot convert a value, and leaves "
                    "it as it is.",
         .texts = {{"", "%1"}, {"row", "%1: %2"}}},
        {.code = "several-values",
         .category = DiagnosticCategory::Message,
         .choice = LevelChoice::Any,
         .failsWithWarningsAsErrors = true,
         .meaning = "A row of a [mapping table](mapping.md) has found several values or items "
                    "where it expects one.",
         .texts = {{"", "%1"}, {"row", "%1: %2"}}},
        {.code = "flattened-value",
         .category = DiagnosticCategory::Message,
         .choice = LevelChoice::Any,
         .failsWithWarningsAsErrors = true,
         .meaning = "A row of a [mapping table](mapping.md) has dropped or joined components, "
                    "or written an escape sequence as text.",
         .texts = {{"", "%1"}, {"row", "%1: %2"}}},
        {.code = "missing-value",
         .category = DiagnosticCategory::Message,
         .choice = LevelChoice::Any,
         .failsWithWarningsAsErrors = true,
         .meaning = "A row of a [mapping table](mapping.md) has found no value or no place for "
                    "one.",
         .texts = {{"", "%1"}, {"row", "%1: %2"}}},
        {.code = "irregular-row",
         .category = DiagnosticCategory::Message,
         .choice = LevelChoice::Any,
         .failsWithWarningsAsErrors = true,
         .meaning = "A CSV row is wider than its header, or a header lacks a title that the "
                    "[mapping table](mapping.md) reads.",
         .texts = {{"", "%1"}, {"row", "%1: %2"}}},
        {.code = "mapping-table",
         .category = DiagnosticCategory::Message,
         .choice = LevelChoice::Any,
         .failsWithWarningsAsErrors = true,
         .meaning = "Any warning of a [mapping table](mapping.md) that was last edited with "
                    "version 1.3 or earlier.",
         .texts = {{"", "%1"}, {"row", "%1: %2"}}},
    };
}

// What a transformer or a template has written.
std::vector<DiagnosticType> outputWarningRows()
{
    return {
        {.code = "unset-variable",
         .category = DiagnosticCategory::Message,
         .choice = LevelChoice::Any,
         .failsWithWarningsAsErrors = true,
         .meaning = "A template has a variable that was never set.",
         .remedy = "Correct its name, or write `$!{name}` if it may be missing.",
         .texts = {{"", "%1 has no value and was left as text in the setting \"%2\"."},
                   {"replacer", "%1 has no value and was left as text by replacer."}}},
        {.code = "unset-credential",
         .category = DiagnosticCategory::Message,
         .choice = LevelChoice::Any,
         .failsWithWarningsAsErrors = true,
         .meaning = "A variable in a password, token or other credential is not set. A queue "
                    "keeps the message until it is.",
         .texts = {{"", "A variable in a credential is not set (setting \"%1\")."}}},
        {.code = "invalid-template-text",
         .category = DiagnosticCategory::Message,
         .choice = LevelChoice::Any,
         .failsWithWarningsAsErrors = true,
         .meaning = "A setting cannot be read as a [template](templates.md), so none of its "
                    "variables was replaced.",
         .texts = {{"", "The setting \"%1\" is not a valid template and was used as text."}}},
        {.code = "empty-content",
         .category = DiagnosticCategory::Message,
         .choice = LevelChoice::Any,
         .failsWithWarningsAsErrors = true,
         .meaning = "The template of a destination's content is not empty, but its result is.",
         .texts = {{"", "The setting \"%1\" produced no content."}}},
        {.code = "attachment-token",
         .category = DiagnosticCategory::Message,
         .choice = LevelChoice::Any,
         .failsWithWarningsAsErrors = true,
         .meaning = "An [attachment token](../security.md#attachment-tokens) stays text.",
         .texts = {{"missing",
                    "An attachment token was left as text, because the message has no such "
                    "attachment."},
                   {"setting", "An attachment token was left as text in the setting \"%1\"."},
                   {"dicom",
                    "${DICOMMESSAGE} was left as text, because it is not part of a connector's "
                    "template."}}},
        {.code = "replaced-characters",
         .category = DiagnosticCategory::Message,
         .choice = LevelChoice::Any,
         .failsWithWarningsAsErrors = true,
         .meaning = "Characters that an encoding lacks became `?`. The JVM's own classes, "
                    "including its `getBytes()`, do not report that.",
         .remedy = "Use an encoding that has them, such as UTF-8.",
         .texts = {{"", "Outgoing characters that %1 lacks were replaced by \"?\"."},
                   {"script", "Characters that %1 lacks were replaced by \"?\"."}}},
        {.code = "descending-fields",
         .category = DiagnosticCategory::Message,
         .choice = LevelChoice::Any,
         .failsWithWarningsAsErrors = true,
         .meaning = "A transformer writes HL7 or X12 fields [whose numbers "
                    "descend](scripting.md#steps-and-rules).",
         .remedy = "Add new fields in the order of their numbers.",
         .texts = {{"",
                    "%1 follows %2, so values were written in other positions than their names "
                    "say."},
                   {"unnamed",
                    "A field follows one with a higher number, so values were written in other "
                    "positions than their names say."}}},
        {.code = "split-segments",
         .category = DiagnosticCategory::Message,
         .choice = LevelChoice::Any,
         .failsWithWarningsAsErrors = true,
         .meaning = "A transformer [splits the repetitions of a segment](mapping.md#limits).",
         .texts = {{"",
                    "An Iterator added %1 segments at the end of the message, apart from the "
                    "others."}}},
        {.code = "strict-parser-loss",
         .category = DiagnosticCategory::Message,
         .choice = LevelChoice::Any,
         .failsWithWarningsAsErrors = true,
         .meaning = "A script drops components that the [strict "
                    "parser](data_types.md#the-strict-hl7-parser) hides, or leaves a message "
                    "that it cannot write.",
         .texts = {{"components",
                    "%1 had more components than the strict parser shows. They were dropped "
                    "when a script assigned its text or made a string of the XML."},
                   {"writing",
                    "The strict parser cannot write this message, so it may not be valid HL7."}}},
        {.code = "broken-segment",
         .category = DiagnosticCategory::Message,
         .choice = LevelChoice::Any,
         .failsWithWarningsAsErrors = true,
         .meaning =
             "HL7 that the channel has received or written has a line that is not a segment. "
             "A template with a line of other text is exempt, and so is a received message "
             "that is passed on unchanged.",
         .remedy = "Replace each line break in a value with `\\.br\\`, or ask the sender to.",
         .texts = {{"",
                    "Line %1 of the HL7 message is not a segment. A value may contain a line "
                    "break."},
                   {"received",
                    "Line %1 of the received HL7 message is not a segment. A line break may have "
                    "cut off the end of the %2 before it."}}},
        {.code = "xml-in-value",
         .category = DiagnosticCategory::Message,
         .choice = LevelChoice::Any,
         .failsWithWarningsAsErrors = true,
         .meaning = "HL7 has a tag such as `</PID.3.1>`, or other output has the tags of a "
                    "component without those of its field. `toString()` gives XML for several "
                    "elements, and for one with parts.",
         .remedy = "Choose one repetition and read a single component, as in "
                   "`msg['PID']['PID.3'][0]['PID.3.1']`.",
         .texts = {{"hl7",
                    "Line %1 of the HL7 message contains the XML tags of a field. If a field "
                    "or segment repeats, choose one with [0], and read a single component."},
                   {"component",
                    "The output contains the XML tags of a component of %1. If a field or "
                    "segment repeats, choose one with [0], and read a single subcomponent."}}},
        {.code = "field-as-xml",
         .category = DiagnosticCategory::Message,
         .choice = LevelChoice::Any,
         .meaning = "Output other than HL7 has the XML of a field without that of its segment.",
         .remedy = "Read a single component, as in `msg['PID']['PID.5']['PID.5.1']`.",
         .texts = {{"", "The output has the XML of %1 instead of its value."}}},
        {.code = "undefined-in-output",
         .category = DiagnosticCategory::Message,
         .choice = LevelChoice::Any,
         .meaning = "The output has `undefined`, `NaN`, `Invalid Date` or `[object Object]`, "
                    "or an HL7 field that is `null`. JavaScript writes these for a value that "
                    "is missing or is no text.",
         .remedy = "Supply a default, as in `codes[key] || ''`. Write an object with "
                   "`JSON.stringify()`.",
         .texts = {{"", "The output has “%1” instead of a value."}}},
        {.code = "malformed-json",
         .category = DiagnosticCategory::Message,
         .choice = LevelChoice::Any,
         .meaning = "Content that begins like JSON is not well formed, as when a value in a "
                    "template has a quote.",
         .remedy = "Build the content with `JSON.stringify()` in a transformer.",
         .texts = {{"",
                    "The output is not well-formed JSON. In a template, insert text with "
                    "${JsonUtil.escape($name)}."}}},
        {.code = "malformed-xml",
         .category = DiagnosticCategory::Message,
         .choice = LevelChoice::Any,
         .meaning = "Content that begins and ends like XML is not well formed, as when a value "
                    "in a template has `&`. HTML is exempt, except in a Document Writer.",
         .remedy = "Escape each value with `XmlUtil.encode()`.",
         .texts = {{"",
                    "The output is not well-formed XML. In a template, insert text with "
                    "${XmlUtil.encode($name)}."}}},
        {.code = "hl7-escape",
         .category = DiagnosticCategory::Message,
         .choice = LevelChoice::Any,
         .meaning = "An escape sequence of the received HL7, such as `\\T\\`, is escaped again "
                    "or left in another format. Scripts read HL7 with its escape sequences.",
         .remedy = "For another format, replace each sequence with its character, such as `&` "
                   "for `\\T\\`.",
         .texts = {{"twice", "An HL7 escape sequence is escaped twice."},
                   {"left", "The output is not HL7, but still has an HL7 escape sequence."}}},
        {.code = "replaced-file",
         .category = DiagnosticCategory::Message,
         .choice = LevelChoice::Any,
         .failsWithWarningsAsErrors = true,
         .lifetime = WarningLifetime::Message,
         .confidentialLabel = "File",
         .meaning = "A file is [replaced by accident](connectors/file.md#file-names). If the "
                    "message fails for this, the file stays.",
         .remedy = "Add `${UUID}` to the file name.",
         .texts = {{"time",
                    "The message replaces a file that was named after the same time or count. "
                    "Add ${UUID} to the file name."},
                   {"batch",
                    "The message replaces a file of the same batch, and later ones may do so "
                    "too. Add ${UUID} to the file name."},
                   {"plain", "%1"}}},
        {.code = "odd-file-name",
         .category = DiagnosticCategory::Message,
         .choice = LevelChoice::Any,
         .meaning = "A variable in a [file name](connectors/file.md#file-names) is empty, so that "
                    "only the extension is left, or has a slash, which creates a subfolder.",
         .remedy = "In the transformer, give the variable a default and replace its slashes. Put a "
                   "subfolder that is intended into Directory.",
         .texts = {{"empty", "The file name is only an extension, because a variable is empty."},
                   {"folder",
                    "The file goes into a subfolder, because a variable in its name has a "
                    "slash."}}},
        {.code = "variable-not-a-map",
         .category = DiagnosticCategory::Message,
         .choice = LevelChoice::Any,
         .meaning = "The variable for a sender's headers or parameters holds something other "
                    "than a map. One that is not set is only logged.",
         .texts = {{"", "The variable for the %1 is not a map, so they are left out."}}},
    };
}

// What has happened during or after a delivery.
std::vector<DiagnosticType> deliveryWarningRows()
{
    return {
        {.code = "possible-duplicate",
         .category = DiagnosticCategory::Message,
         .lifetime = WarningLifetime::Message,
         .meaning = "The message [may have been delivered "
                    "twice](durability.md#possible-duplicates).",
         .texts = {{"retry",
                    "Possible duplicate: the send was retried after an attempt that may have "
                    "arrived."},
                   {"recovery",
                    "Possible duplicate: the message was interrupted before the source had "
                    "confirmed it."},
                   {"broker",
                    "Possible duplicate: the broker says that it may have delivered the "
                    "message before."},
                   {"sender",
                    "Possible duplicate: the sender stopped waiting for the reply, and may "
                    "send again."},
                   {"plain", "%1"}}},
        {.code = "interrupted-processing",
         .category = DiagnosticCategory::Message,
         .lifetime = WarningLifetime::Message,
         .meaning = "A message was left unfinished while the engine went on.",
         .texts = {{"",
                    "Processing broke off, because a step could not be stored or memory ran "
                    "out. When it is resumed, a destination may get the message again, or "
                    "after newer ones."}}},
        {.code = "interrupted-write",
         .category = DiagnosticCategory::Message,
         .lifetime = WarningLifetime::Message,
         .confidentialLabel = "File",
         .meaning = "An earlier attempt to write a [file](connectors/file.md) broke off, and "
                    "may have left something behind.",
         .texts = {{"replaced",
                    "An interrupted write is assumed to have left the incomplete file that "
                    "this message replaces."},
                   {"replacing",
                    "An interrupted write is assumed to have left the incomplete file that "
                    "this message is to replace."},
                   {"empty",
                    "An interrupted write is assumed to have left the empty file that this "
                    "message replaces."},
                   {"abandoned",
                    "An interrupted write may have left all or part of this message under "
                    "another name."},
                   {"gone",
                    "An interrupted write was read back, and then the file was gone. If the "
                    "server deletes what is downloaded, the receiver lacks the earlier "
                    "messages in it."},
                   {"fragment",
                    "An interrupted write may have left a fragment before this message, at "
                    "offset %1."},
                   {"hidden",
                    "An interrupted write may have left a fragment before this message, at an "
                    "unknown offset."},
                   {"plain", "%1"}}},
        {.code = "unverified-upload",
         .category = DiagnosticCategory::Message,
         .meaning = "A WebDAV server does not show a file that it has just accepted.",
         .texts = {{"",
                    "The server accepted the file, but it cannot be found there. It may have "
                    "been collected already."}}},
        {.code = "ignored-nack",
         .category = DiagnosticCategory::Message,
         .meaning = "A receiver's NACK was ignored. The message is "
                    "[Unconfirmed](message_browser.md#outcomes) even if this warning is off.",
         .remedy = "Turn on Validate Response, with HL7 v2.x as the data type of the response.",
         .texts = {{"",
                    "The receiver's NACK was ignored. Turn on Validate Response, with HL7 v2.x "
                    "as the data type of the response."}}},
        {.code = "late-rejection",
         .category = DiagnosticCategory::Message,
         .lifetime = WarningLifetime::Message,
         .confidentialLabel = "Control ID",
         .meaning = "A TCP Sender's peer rejects a message in a second acknowledgment, as in "
                    "HL7's enhanced mode. The next message on that connection gets the warning.",
         .texts = {{"", "In a later acknowledgment (%1), the peer has rejected a message."},
                   {"plain", "%1"}}},
        {.code = "partial-delivery",
         .category = DiagnosticCategory::Message,
         .lifetime = WarningLifetime::Message,
         .meaning = "A TCP Sender in server mode could not write to all of its clients.",
         .texts = {{"", "Only %1 of %2 clients took the message."}}},
        {.code = "unstored-target-failed",
         .category = DiagnosticCategory::Message,
         .meaning = "The target of a Channel Writer has failed, and its storage is disabled.",
         .texts = {{"",
                    "The target channel has failed, and stores no messages. Its log has the "
                    "reason."}}},
        {.code = "damaged-response",
         .category = DiagnosticCategory::Message,
         .meaning = "A receiver has taken the message, but its response is incomplete or "
                    "cannot be decoded.",
         .texts = {{"bytes", "The response has bytes that are invalid in its encoding (U+FFFD)."},
                   {"tls",
                    "The response may be incomplete: TLS ended without its closing message."},
                   {"unread",
                    "The server answered with status %1, but its response could not be read."},
                   {"attachments",
                    "The response has attachments that its envelope does not include. They are "
                    "not kept."}}},
        {.code = "early-acknowledgment",
         .category = DiagnosticCategory::Message,
         .lifetime = WarningLifetime::Message,
         .meaning = "A message of a TCP batch was [acknowledged before it was "
                    "processed](data_types.md#batches).",
         .texts = {{"",
                    "The message was acknowledged before it was processed, because it had to "
                    "wait for earlier ones in the source queue."}}},
        {.code = "unset-reply-variable",
         .category = DiagnosticCategory::Message,
         .meaning = "An acknowledgment or an HTTP response header has a variable that was "
                    "never set.",
         .texts = {{"", "%1 has no value and was left as text in the reply."}}},
        {.code = "unclassified",
         .category = DiagnosticCategory::Message,
         .choice = LevelChoice::None,
         .failsWithWarningsAsErrors = true,
         .meaning = "Version 1.3 or earlier has stored this warning, without a code.",
         .texts = {{"", "%1"}}},
    };
}

// What only the preview looks for.
std::vector<DiagnosticType> sampleWarningRows()
{
    return {
        {.code = "hl7-required",
         .category = DiagnosticCategory::Sample,
         .meaning = "HL7 that a transformer has written lacks a segment or field that the "
                    "standard requires.",
         .texts = {{"field", "%1-%2 %3 is required and empty"},
                   {"segment", "%1 is required and missing"}}},
        {.code = "hl7-segment-order",
         .category = DiagnosticCategory::Sample,
         .meaning = "HL7 that a transformer has written has a segment where the standard does "
                    "not allow it.",
         .texts = {{"", "%1 is out of order for %2"}}},
        {.code = "hl7-value-format",
         .category = DiagnosticCategory::Sample,
         .meaning = "HL7 that a transformer has written has a malformed number, date or time.",
         .texts = {{"number", "%1 is not a number such as 5.9"},
                   {"date", "%1 is not a date of the form YYYYMMDD[HHMMSS]"},
                   {"time", "%1 is not a time of the form HHMM[SS]"}}},
        {.code = "sample-without-message",
         .category = DiagnosticCategory::Sample,
         .meaning = "A sample was split as a batch, and had no message.",
         .texts = {{"", "The sample gave no message."}}},
        {.code = "repetition-filtered",
         .category = DiagnosticCategory::Sample,
         .meaning = "A filter accepts a sample, but rejects the "
                    "[variation](preview.md#trying-variations) in which something repeats.",
         .remedy = "Choose one repetition with `[0]`.",
         .texts = {{"", "The repetition makes the filter reject the message"}}},
    };
}

} // namespace

std::vector<DiagnosticType> messageWarnings()
{
    std::vector<DiagnosticType> rows;
    for (const auto part : {inputWarningRows, runningScriptRows, tableWarningRows,
                            outputWarningRows, deliveryWarningRows, sampleWarningRows})
        std::ranges::move(part(), std::back_inserter(rows));
    return rows;
}

} // namespace millrace::diagnostic_rows
