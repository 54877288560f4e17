// SPDX-License-Identifier: GPL-3.0-or-later
// The warnings about the structure of what a source has received, and those of mapping tables. A
// table's script supplies the sentence, because it also runs on OIE.
#include "engine/model/diagnostics/diagnostic_table.h"

namespace millrace::diagnostic_rows {

std::vector<DiagnosticType> inputWarnings()
{
    return {
        {.code = "empty-message",
         .category = DiagnosticCategory::Message,
         .choice = LevelChoice::Any,
         .meaning = "The message is empty, as after a form POST or a SOAP call without `arg0`. "
                    "HTTP requests that have no body by nature, such as GET, are exempt.",
         .texts = {{"", "The message is empty."},
                   {"form",
                    "The message is empty, because the body was read as a form. Its values are in "
                    "the source map's parameters."}}},
        {.code = "message-as-form",
         .category = DiagnosticCategory::Message,
         .level = DiagnosticLevel::Fail,
         .choice = LevelChoice::Any,
         .lifetime = WarningLifetime::Input,
         .meaning = "An HL7 or X12 message was posted with the Content-Type of a form, which is "
                    "the default of many HTTP clients.",
         .remedy = "Have it sent again with the Content-Type text/plain.",
         .texts = {{"", "The message is empty, because its text was posted as a form."}}},
        {.code = "cut-off-message",
         .category = DiagnosticCategory::Message,
         .level = DiagnosticLevel::Fail,
         .choice = LevelChoice::Any,
         .lifetime = WarningLifetime::Input,
         .meaning = "The input has a header but [no trailer](data_types.md#incomplete-input), and "
                    "ends within a segment.",
         .remedy = "Have this message and any later ones sent again.",
         .texts = {{"",
                    "The input is cut off: its last segment is not ended, and the trailer %1 is "
                    "missing."}}},
        {.code = "wrong-count",
         .category = DiagnosticCategory::Message,
         .level = DiagnosticLevel::Fail,
         .choice = LevelChoice::Any,
         .reach = WarningReach::Itself,
         .meaning = "The count in a trailer of HL7, X12 or EDIFACT differs from what has arrived. "
                    "This is stored as a [failed message of its "
                    "own](data_types.md#incomplete-input).",
         .remedy = "Ask the sender whether something is missing, and then resolve this error.",
         .texts =
             {{"",
               "The count in %1 is %2, but the input has %3. What has arrived was processed."}}},
        {.code = "no-message",
         .category = DiagnosticCategory::Message,
         .level = DiagnosticLevel::Fail,
         .choice = LevelChoice::Any,
         .reach = WarningReach::Itself,
         .meaning = "Input that is more than a header was split, and gave no message. This is "
                    "stored as a [failed message of its own](data_types.md#incomplete-input).",
         .remedy = "Correct the batch settings or the delimiters, send the input again, and "
                   "resolve this error.",
         .texts = {{"", "The input is not empty, but splitting it gave no message."}}},
        {.code = "unread-batch",
         .category = DiagnosticCategory::Message,
         .level = DiagnosticLevel::Fail,
         .choice = LevelChoice::Any,
         .reach = WarningReach::Itself,
         .meaning = "A [batch script](data_types.md#batches) ends before its input does. This is "
                    "stored as a [failed message of its own](data_types.md#incomplete-input).",
         .remedy = "Return nothing only when the reader has reached its end. Then send the rest "
                   "again, and resolve this error.",
         .texts = {{"",
                    "The batch script returned no message before the end of its input, so the "
                    "rest was not processed."}}},
        {.code = "skipped-record",
         .category = DiagnosticCategory::Message,
         .level = DiagnosticLevel::Fail,
         .choice = LevelChoice::Any,
         .reach = WarningReach::Itself,
         .meaning = "The line that a Delimited batch skips as its header has numbers in the same "
                    "columns as the next one. This is stored as a [failed message of its "
                    "own](data_types.md#incomplete-input).",
         .remedy = "If it is one, send it again below a header. Then resolve this error.",
         .texts = {{"", "The first line was skipped as the header, but looks like a record."}}},
        {.code = "broken-envelope",
         .category = DiagnosticCategory::Message,
         .level = DiagnosticLevel::Fail,
         .choice = LevelChoice::Any,
         .reach = WarningReach::Output,
         .meaning = "A channel has changed an X12 or EDIFACT interchange so that a count or "
                    "control number is wrong, a trailer is missing, or ISA has lost its fixed "
                    "widths.",
         .remedy = "Add a step that corrects the trailers or pads the elements of ISA.",
         .texts = {{"", "The envelope was right when it arrived, but is now wrong in %1."}}},
        {.code = "joined-payloads",
         .category = DiagnosticCategory::Message,
         .level = DiagnosticLevel::Fail,
         .choice = LevelChoice::Any,
         .reach = WarningReach::Output,
         .meaning = "A destination would send the payloads of an [AS4 message](connectors/as4.md) "
                    "as one content.",
         .remedy = "Choose one by its attachmentId in as4Payloads, or route each as a message of "
                   "its own.",
         .texts = {{"", "The %1 payloads of the AS4 message would be joined into one."}}},
        {.code = "unclosed-quote",
         .category = DiagnosticCategory::Message,
         .level = DiagnosticLevel::Fail,
         .choice = LevelChoice::Any,
         .meaning = "Delimited text that is split or transformed has a quote that is not closed.",
         .remedy = "Correct the quote, or the data type's Quote token.",
         .texts = {{"",
                    "A quote is not closed, so any columns or records after it were read as part "
                    "of one value."}}},
        {.code = "changed-header",
         .category = DiagnosticCategory::Message,
         .choice = LevelChoice::Any,
         .meaning = "The header of a CSV file differs from [the expected "
                    "one](mapping.md#one-message-for-each-row): a title is missing or renamed, or "
                    "has moved. If that moves a column that is used, the code is `moved-column`.",
         .texts = {{"",
                    "The header of the batch has changed (%1). Columns are read by position, so "
                    "values may be in the wrong fields."},
                   {"absent",
                    "The batch does not begin with the expected header, so the order of its "
                    "columns was not checked."}}},
        {.code = "moved-column",
         .category = DiagnosticCategory::Message,
         .level = DiagnosticLevel::Fail,
         .choice = LevelChoice::Any,
         .meaning = "A column that the channel reads or sends on is at another position in the "
                    "header of a CSV file, so the row would be misread.",
         .remedy = "Have the file sent again with its columns in the order of the Column names.",
         .texts = {{"", "The channel would read the wrong columns (moved: %1)."}}},
        {.code = "ambiguous-msh",
         .category = DiagnosticCategory::Message,
         .level = DiagnosticLevel::Fail,
         .choice = LevelChoice::Any,
         .meaning = "An HL7 message that is filtered or transformed has left both MSH-2 and MSH-3 "
                    "empty.",
         .remedy = "Have the sender fill in MSH-2, or do that in the preprocessor.",
         .texts = {{"",
                    "MSH-2 and the field after it are empty, so the later fields of MSH were read "
                    "one position earlier than other systems read them."}}},
        {.code = "unconverted-value",
         .category = DiagnosticCategory::Message,
         .level = DiagnosticLevel::Fail,
         .choice = LevelChoice::Any,
         .confidentialLabel = "Code",
         .meaning = "A row of a [mapping table](mapping.md) cannot convert a value.",
         .remedy = "Correct the value, or say in the row what to do with it.",
         .texts = {{"", "%1"}, {"row", "%1: %2"}}},
        {.code = "unchanged-value",
         .category = DiagnosticCategory::Message,
         .choice = LevelChoice::Any,
         .confidentialLabel = "Code",
         .meaning = "A row from an earlier version leaves a value as it is: a code is "
                    "not listed, a text is no Boolean, an expression has no result, or a date "
                    "needs no conversion.",
         .texts = {{"", "%1"}, {"row", "%1: %2"}}},
        {.code = "several-values",
         .category = DiagnosticCategory::Message,
         .level = DiagnosticLevel::Fail,
         .choice = LevelChoice::Any,
         .meaning = "A row of a [mapping table](mapping.md) has room for one value, but has found "
                    "several that differ, or several parts.",
         .remedy = "Choose the first, all or the matching value in the row, add a loop, or take "
                   "one message for each CSV row.",
         .texts = {{"", "%1"}, {"row", "%1: %2"}}},
        {.code = "extra-values",
         .category = DiagnosticCategory::Message,
         .choice = LevelChoice::Any,
         .meaning = "A row from an earlier version has found several values where it "
                    "expects one, such as two names or phone numbers. It takes the first, or all.",
         .texts = {{"", "%1"}, {"row", "%1: %2"}}},
        {.code = "flattened-value",
         .category = DiagnosticCategory::Message,
         .choice = LevelChoice::Any,
         .meaning = "A row of a [mapping table](mapping.md) has dropped or joined components, or "
                    "written an escape sequence as text.",
         .texts = {{"", "%1"}, {"row", "%1: %2"}}},
        {.code = "missing-value",
         .category = DiagnosticCategory::Message,
         .choice = LevelChoice::Any,
         .meaning = "A row of a [mapping table](mapping.md) has found no value or no place for "
                    "one.",
         .texts = {{"", "%1"}, {"row", "%1: %2"}}},
        {.code = "dropped-record",
         .category = DiagnosticCategory::Message,
         .level = DiagnosticLevel::Fail,
         .choice = LevelChoice::Any,
         .meaning = "A [mapping table](mapping.md) has left out a segment that is in none of the "
                    "groups of its loop, such as an OBX before the first OBR, or has taken the "
                    "only row of a file for the header.",
         .remedy = "Loop over all of those segments instead of their groups, or have the sender "
                   "add the missing segment or header.",
         .texts = {{"", "%1"}, {"row", "%1: %2"}}},
        {.code = "irregular-row",
         .category = DiagnosticCategory::Message,
         .level = DiagnosticLevel::Fail,
         .choice = LevelChoice::Any,
         .meaning = "A [mapping table](mapping.md) reads a CSV row that has more or fewer columns "
                    "than its header.",
         .remedy = "Correct the row, and put quotes around a value that contains the delimiter. "
                   "If the file has more columns than the data type has Column names, add names.",
         .texts = {{"", "%1"}, {"row", "%1: %2"}}},
        {.code = "split-segments",
         .category = DiagnosticCategory::Message,
         .choice = LevelChoice::Any,
         .meaning = "A transformer [splits the repetitions of a segment](mapping.md#limits).",
         .texts = {{"",
                    "An Iterator added %1 segments at the end of the message, apart from the "
                    "others."}}},
    };
}

} // namespace millrace::diagnostic_rows
