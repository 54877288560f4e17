// SPDX-License-Identifier: GPL-3.0-or-later
// The warnings about decoding and encoding the text of a message.
#include "engine/model/diagnostics/diagnostic_table.h"

namespace millrace::diagnostic_rows {

std::vector<DiagnosticType> textWarnings()
{
    return {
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
        {.code = "replaced-characters",
         .category = DiagnosticCategory::Message,
         .choice = LevelChoice::Any,
         .failsWithWarningsAsErrors = true,
         .meaning = "Characters that an encoding lacks became `?`. The JVM's own classes, "
                    "including its `getBytes()`, do not report that.",
         .remedy = "Use an encoding that has them, such as UTF-8.",
         .texts = {{"", "Outgoing characters that %1 lacks were replaced by \"?\"."},
                   {"script", "Characters that %1 lacks were replaced by \"?\"."}}},
    };
}

} // namespace millrace::diagnostic_rows
