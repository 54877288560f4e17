// SPDX-License-Identifier: GPL-3.0-or-later
// The warnings about the values that a transformer or a template has written.
#include "engine/model/diagnostics/diagnostic_table.h"

namespace millrace::diagnostic_rows {

std::vector<DiagnosticType> outputWarnings()
{
    return {
        {.code = "repeated-json-key",
         .category = DiagnosticCategory::Message,
         .choice = LevelChoice::Any,
         .failsWithWarningsAsErrors = true,
         .meaning = "A filter or transformer gets JSON in which an object has the same key "
                    "twice. A script's own `JSON.parse()` is not checked.",
         .texts = {{"", "A JSON object has the same key twice. Only its last value was read."}}},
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
        {.code = "unset-variable",
         .category = DiagnosticCategory::Message,
         .choice = LevelChoice::Any,
         .failsWithWarningsAsErrors = true,
         .meaning = "A template has a variable that was never set.",
         .remedy = "Correct its name, or write `$!{name}` if it may be missing.",
         .texts = {{"", "%1 has no value and was left as text in the setting \"%2\"."},
                   {"replacer", "%1 has no value and was left as text by replacer."}}},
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
        {.code = "unset-reply-variable",
         .category = DiagnosticCategory::Message,
         .meaning = "An acknowledgment or an HTTP response header has a variable that was "
                    "never set.",
         .texts = {{"", "%1 has no value and was left as text in the reply."}}},
    };
}

} // namespace millrace::diagnostic_rows
