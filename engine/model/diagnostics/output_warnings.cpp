// SPDX-License-Identifier: GPL-3.0-or-later
// The warnings about the values that a transformer or a template has written.
#include "engine/model/diagnostics/diagnostic_table.h"

namespace millrace::diagnostic_rows {

std::vector<DiagnosticType> outputWarnings()
{
    return {
        {.code = "repeated-json-key",
         .category = DiagnosticCategory::Message,
         .level = DiagnosticLevel::Fail,
         .choice = LevelChoice::Any,
         .meaning = "A filter or transformer gets JSON in which an object has the same key twice, "
                    "with different values. A script's own `JSON.parse()` is not checked.",
         .remedy = "Have the sender use an array, or correct the text in the preprocessor.",
         .texts = {{"", "A JSON object has the same key twice. Only its last value was read."}}},
        {.code = "rounded-number",
         .category = DiagnosticCategory::Message,
         .level = DiagnosticLevel::Fail,
         .choice = LevelChoice::Any,
         .reach = WarningReach::Output,
         .meaning = "The output has a long JSON number as a script has rounded it, or `null` for "
                    "one above about 1e308. A number that a transformer leaves in its JSON result "
                    "[keeps its digits](data_types.md#json), but one that becomes text, or passes "
                    "through a variable, does not.",
         .remedy = "Have the sender put the number in quotes, or add them in the preprocessor.",
         .texts = {{"", "A JSON number has changed, because a script cannot hold it exactly."}}},
        {.code = "unset-variable",
         .category = DiagnosticCategory::Message,
         .level = DiagnosticLevel::Fail,
         .choice = LevelChoice::Any,
         .reach = WarningReach::Output,
         .meaning =
             "The output has the name of a [variable](templates.md#variables-without-a-value) that "
             "is not set, or that is null outside of content.",
         .remedy = "Correct its name, or write `$!{name}` if it may be missing. In SQL, set it to "
                   "null instead.",
         .texts = {{"", "%1 has no value and was left as text in the setting \"%2\"."},
                   {"replacer", "%1 has no value and was left as text by replacer."}}},
        {.code = "invalid-template-text",
         .category = DiagnosticCategory::Message,
         .choice = LevelChoice::Any,
         .meaning = "A setting cannot be read as a [template](templates.md), so none of its "
                    "variables was replaced.",
         .texts = {{"", "The setting \"%1\" is not a valid template and was used as text."}}},
        {.code = "empty-content",
         .category = DiagnosticCategory::Message,
         .level = DiagnosticLevel::Fail,
         .choice = LevelChoice::Any,
         .reach = WarningReach::Output,
         .meaning =
             "The template of a destination's content has a variable, but its result is empty. "
             "Exempt are an empty message that is passed on, an `#if` that appends nothing to a "
             "file, and an email or Channel Writer that has its data elsewhere.",
         .remedy = "Filter the messages that have nothing to send, or correct the template.",
         .texts = {{"", "The setting \"%1\" produced no content."}}},
        {.code = "descending-fields",
         .category = DiagnosticCategory::Message,
         .level = DiagnosticLevel::Fail,
         .choice = LevelChoice::Any,
         .meaning = "A transformer writes HL7 or X12 fields [whose numbers "
                    "descend](scripting.md#steps-and-rules).",
         .remedy = "Add new fields in the order of their numbers.",
         .texts = {{"",
                    "%1 follows %2, so values were written in other positions than their names "
                    "say."},
                   {"unnamed",
                    "A field follows one with a higher number, so values were written in other "
                    "positions than their names say."}}},
        {.code = "strict-parser-loss",
         .category = DiagnosticCategory::Message,
         .level = DiagnosticLevel::Fail,
         .choice = LevelChoice::Any,
         .meaning = "A script drops components that the [strict "
                    "parser](data_types.md#the-strict-hl7-parser) hides, or leaves a message "
                    "that it cannot write.",
         .remedy = "Assign only the fields that change, and keep the message as XML, or turn off "
                   "Use Strict Parser.",
         .texts = {{"components",
                    "%1 had more components than the strict parser shows. They were dropped "
                    "when a script assigned its text or made a string of the XML."},
                   {"writing",
                    "The strict parser cannot write this message, so it may not be valid HL7."}}},
        {.code = "broken-segment",
         .category = DiagnosticCategory::Message,
         .level = DiagnosticLevel::Fail,
         .choice = LevelChoice::Any,
         .reach = WarningReach::Output,
         .meaning =
             "HL7 that the channel has written has a line that is not a segment, or the output may "
             "depend on a received value that a line break has cut off. A template with a line of "
             "other text is exempt, and so are lines that are passed on as they were received.",
         .remedy = "Replace each line break in a value with `\\.br\\`, in the preprocessor if it "
                   "was received.",
         .texts = {{"",
                    "Line %1 of the HL7 message is not a segment. A value may contain a line "
                    "break."},
                   {"received",
                    "Line %1 of the received HL7 message is not a segment. A line break may have "
                    "cut off the end of the %2 before it."}}},
        {.code = "xml-in-value",
         .category = DiagnosticCategory::Message,
         .level = DiagnosticLevel::Fail,
         .choice = LevelChoice::Any,
         .reach = WarningReach::Output,
         .meaning = "HL7 has a tag such as `</PID.3.1>`, or other output has the tags of a "
                    "component without those of its field. `toString()` gives XML for several "
                    "elements, and for one with parts.",
         .remedy = "Choose one repetition and read a single component, as in "
                   "`msg['PID']['PID.3'][0]['PID.3.1']`.",
         .texts = {{"hl7", "Line %1 of the HL7 message contains the XML tags of a field."},
                   {"component", "The output contains the XML tags of a component of %1."}}},
        {.code = "field-as-xml",
         .category = DiagnosticCategory::Message,
         .level = DiagnosticLevel::Fail,
         .choice = LevelChoice::Any,
         .reach = WarningReach::Output,
         .meaning = "Output other than HL7 has the XML of a field without that of its segment. A "
                    "channel that calls `toXMLString()`, or writes those tags itself, is exempt.",
         .remedy = "Choose one repetition and read a single component, as in "
                   "`msg['PID']['PID.5'][0]['PID.5.1']`.",
         .texts = {{"", "The output has the XML of %1 instead of its value."}}},
        {.code = "undefined-in-output",
         .category = DiagnosticCategory::Message,
         .level = DiagnosticLevel::Fail,
         .choice = LevelChoice::Any,
         .reach = WarningReach::Output,
         .meaning = "The output has `undefined`, `NaN`, `Invalid Date`, `[object Object]`, the "
                    "name of a byte array, or an HL7 field that is `null`. Scripts write these for "
                    "a value that is missing or is no text. If the channel changes the case of "
                    "text, `undefined` and `[object Object]` also count in their new case, as in "
                    "`UNDEFINED`. A word is exempt if it is in the message, a response, the "
                    "channel's own texts, the configuration map, a global map, or anything that a "
                    "script has read for this message.",
         .remedy = "Supply a default, as in `codes[key] || ''`. Write an object with "
                   "`JSON.stringify()`.",
         .texts = {{"", "The output has “%1” instead of a value."},
                   {"field", "%2 has “%1” instead of a value."},
                   {"setting", "The setting \"%2\" has “%1” instead of a value."},
                   {"call", "The script's %2 has “%1” instead of a value."}}},
        {.code = "undefined-in-call",
         .category = DiagnosticCategory::Message,
         .level = DiagnosticLevel::Fail,
         .choice = LevelChoice::Any,
         .reach = WarningReach::Itself,
         .meaning = "Like `undefined-in-output`, for [what a script has sent by "
                    "itself](#what-a-script-sends-by-itself) and was not held back.",
         .remedy = "Supply a default, as in `codes[key] || ''`, and correct what the receiver has "
                   "got. If that is only a log, put the word log into its file name, or lower the "
                   "level of this code.",
         .texts = {{"", "A script's %2 has gone out with “%1” instead of a value."}}},
        {.code = "malformed-json",
         .category = DiagnosticCategory::Message,
         .level = DiagnosticLevel::Fail,
         .choice = LevelChoice::Any,
         .reach = WarningReach::Output,
         .meaning =
             "Content that begins like JSON has a broken string or lacks a value, or a template's "
             "value cannot be [escaped](templates.md#values-in-json-xml-and-urls), because it may "
             "be meant as JSON.",
         .remedy = "In a template, insert text with `${JsonUtil.escape($name)}`. In a script, "
                   "build the content with `JSON.stringify()`.",
         .texts = {{"", "The output is not well-formed JSON."},
                   {"value",
                    "A value in the setting \"%1\" is escaped only in part, or would end its JSON "
                    "string."}}},
        {.code = "malformed-xml",
         .category = DiagnosticCategory::Message,
         .level = DiagnosticLevel::Fail,
         .choice = LevelChoice::Any,
         .reach = WarningReach::Output,
         .meaning = "Content that begins and ends like XML is not well formed, or a template's "
                    "value cannot be [escaped](templates.md#values-in-json-xml-and-urls), because "
                    "it may be meant as XML. HTML is exempt, except in a Document Writer.",
         .remedy = "Escape each value, in a template with `${XmlUtil.encode($name)}`.",
         .texts = {{"", "The output is not well-formed XML."},
                   {"control",
                    "A value in the setting \"%1\" has a control character, which XML cannot hold. "
                    "Remove it in the transformer."},
                   {"value",
                    "A value in the setting \"%1\" would end its XML element or attribute."}}},
        {.code = "hl7-escape",
         .category = DiagnosticCategory::Message,
         .level = DiagnosticLevel::Fail,
         .choice = LevelChoice::Any,
         .reach = WarningReach::Output,
         .meaning = "An escape sequence of the received HL7, such as `\\T\\`, is escaped again "
                    "or left in another format. Scripts read HL7 with its escape sequences.",
         .remedy = "For another format, replace each sequence with its character, such as `&` "
                   "for `\\T\\`.",
         .texts = {{"twice", "An HL7 escape sequence is escaped twice."},
                   {"left", "The output is not HL7, but still has an HL7 escape sequence."}}},
        {.code = "odd-file-name",
         .category = DiagnosticCategory::Message,
         .level = DiagnosticLevel::Fail,
         .choice = LevelChoice::Any,
         .reach = WarningReach::Output,
         .meaning = "A variable in a [file name](connectors/file.md#file-names) is empty, so that "
                    "only the extension is left, or has a slash from the received message, which "
                    "creates a subfolder.",
         .remedy = "In the transformer, give the variable a default and replace its slashes. Put a "
                   "subfolder that is intended into Directory.",
         .texts = {{"empty", "The file name is only an extension, because a variable is empty."},
                   {"folder",
                    "The file goes into a subfolder, because a variable in its name has a "
                    "slash."}}},
        {.code = "unset-reply-variable",
         .category = DiagnosticCategory::Message,
         .meaning = "An acknowledgment or an HTTP response header has a variable that was "
                    "never set.",
         .texts = {{"", "%1 has no value and was left as text in the reply."}}},
    };
}

} // namespace millrace::diagnostic_rows
