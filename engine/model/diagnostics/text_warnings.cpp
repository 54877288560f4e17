// SPDX-License-Identifier: GPL-3.0-or-later
// The warnings about decoding and encoding the text of a message.
#include "engine/model/diagnostics/diagnostic_table.h"

namespace millrace::diagnostic_rows {

std::vector<DiagnosticType> textWarnings()
{
    return {
        {.code = "invalid-bytes",
         .category = DiagnosticCategory::Message,
         .level = DiagnosticLevel::Fail,
         .choice = LevelChoice::Any,
         .meaning = "Bytes that contradict the source's encoding were read or converted. They "
                    "pass only through a relay, and through HL7 fields that no step reads.",
         .remedy = "Set the source's Encoding to that of the sender, and process the message "
                   "again.",
         .texts = {{"",
                    "The message has bytes that are invalid in the source's encoding (U+FFFD)."},
                   {"used", "%1 %2 with bytes that are invalid in the source's encoding."},
                   {"replaced",
                    "The output has U+FFFD in place of bytes that are invalid in the source's "
                    "encoding."},
                   {"name", "The output has a header or file name whose bytes are not UTF-8."}}},
        {.code = "undeclared-utf8",
         .category = DiagnosticCategory::Message,
         .level = DiagnosticLevel::Fail,
         .choice = LevelChoice::Any,
         .meaning = "Like `invalid-bytes`, for well-formed UTF-8 where the source's Encoding or "
                    "the message's declaration names another or an unknown encoding.",
         .remedy = "Set the source's Encoding to UTF-8, and process the message again.",
         .texts = {{"",
                    "The body looks like UTF-8, but was read as ISO-8859-1, because its "
                    "Content-Type names no charset."},
                   {"used", "%1 %2 in UTF-8, which is not the source's encoding."}}},
        {.code = "charset-mismatch",
         .category = DiagnosticCategory::Message,
         .choice = LevelChoice::Any,
         .meaning = "MSH-18 names a character set in which the message has other bytes than in "
                    "the connector's fixed encoding. The JMS, Web Service and Database connectors "
                    "do not check this.",
         .remedy = "Set the connector's Encoding to As declared, or correct MSH-18.",
         .texts = {{"", "MSH-18 declares the character set %1, but the connector uses %2."}}},
        {.code = "replaced-characters",
         .category = DiagnosticCategory::Message,
         .level = DiagnosticLevel::Fail,
         .choice = LevelChoice::Any,
         .meaning = "An encoding lacks characters of the output, which would become `?`. The "
                    "JVM's own classes, including its `getBytes()`, do not report that.",
         .remedy = "Use an encoding that has all characters, such as UTF-8.",
         .texts = {{"", "The output has characters that %1 lacks."},
                   {"field", "%2 has characters that %1 lacks."},
                   {"unknown", "The output declares an unknown character set, and is not ASCII."},
                   {"script", "Characters were encoded in %1, which lacks them."}}},
        {.code = "damaged-reply",
         .category = DiagnosticCategory::Message,
         .meaning = "A listener's encoding lacks characters of its reply. The reply is sent with "
                    "`?`, because its sender would otherwise repeat the message.",
         .remedy = "Use an encoding that has all characters, such as UTF-8.",
         .texts = {{"", "The reply could not be written exactly in %1."}}},
    };
}

} // namespace millrace::diagnostic_rows
