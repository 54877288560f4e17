// SPDX-License-Identifier: GPL-3.0-or-later

// Fuzzes JSON handling, including the stored maps that the engine parses itself.

#include "engine/text/json_tree.h"
#include "engine/text/xml/xml_json.h"
#include "tests/fuzz/fuzz_data_type.h"

using namespace millrace;

void millrace::fuzz::run(const QByteArray &input)
{
    static const auto type = fuzz::make("JSON");
    fuzz::tryAll(*type, input);
    // A byte order mark is dropped, and malformed UTF-8 is replaced.
    if (input.isValidUtf8() && !input.startsWith("\xef\xbb\xbf"))
        fuzz::require(*type->deserialize(*type->serialize(input)) == input);
    attempt(input, [&] { (void)jsonToXml(input, {.multiplePI = true, .prettyPrint = true}); });
    attempt(input, [&] {
        if (const Result<JsonNode> tree = parseJson(input))
            (void)writeJson(*tree, JsonLayout::Spaces);
    });
    if (const auto map = mapFromStored(input)) {
        const QByteArray stored = mapToStored(*map);
        const auto again = mapFromStored(stored);
        fuzz::require(again && mapToStored(*again) == stored);
    }
}
