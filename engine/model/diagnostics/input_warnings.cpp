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
         .failsWithWarningsAsErrors = true,
         .meaning = "The message is empty, as after a form POST or a SOAP call without `arg0`. "
                    "HTTP requests that have no body by nature, such as GET, are exempt.",
         .texts = {{"", "The message is empty."},
                   {"form",
                    "The message is empty, because the body was read as a form. Its values are in "
                    "the source map's parameters."}}},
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
        {.code = "unread-batch",
         .category = DiagnosticCategory::Message,
         .choice = LevelChoice::Any,
         .failsWithWarningsAsErrors = true,
         .meaning = "A [batch script](data_types.md#batches) ends before its input does.",
         .remedy = "Return nothing only when the reader has reached its end.",
         .texts = {{"",
                    "The batch script returned no message before the end of its input, so the "
                    "rest was dropped. If that is intended, read to the end first."}}},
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
        {.code = "split-segments",
         .category = DiagnosticCategory::Message,
         .choice = LevelChoice::Any,
         .failsWithWarningsAsErrors = true,
         .meaning = "A transformer [splits the repetitions of a segment](mapping.md#limits).",
         .texts = {{"",
                    "An Iterator added %1 segments at the end of the message, apart from the "
                    "others."}}},
    };
}

} // namespace millrace::diagnostic_rows
