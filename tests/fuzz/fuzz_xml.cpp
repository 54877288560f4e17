// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/text/xml/libxml.h"
#include "engine/text/xml/xml_json.h"
#include "engine/text/xml/xml_pretty_print.h"
#include "tests/fuzz/fuzz_data_type.h"

using namespace millrace;

// The length selects what is tried, so that the limits apply to one use of the input.
void millrace::fuzz::run(const QByteArray &input)
{
    static const auto xml = fuzz::make("XML",
                                       {{"serializationProperties/stripNamespaces", "true"}});
    static const auto hl7v3 = fuzz::make("HL7V3");
    static const BatchFormat byName = fuzz::splitBy("XML", {{"batchProperties/elementName", "a"}});
    static const BatchFormat byLevel = fuzz::splitBy("XML",
                                                     {{"batchProperties/splitType", "Level"}});
    static const BatchFormat byQuery = fuzz::splitBy(
        "XML",
        {{"batchProperties/splitType", "XPath_Query"},
         {"batchProperties/query", "//a[@b or c > 1] | //c/.."}});
    switch (input.size() % 6) {
    case 0:
        tryAll(*xml, input);
        tryAll(*hl7v3, input);
        break;
    case 1: trySplitting(byName, input); break;
    case 2: trySplitting(byLevel, input); break;
    case 3: trySplitting(byQuery, input); break;
    case 4:
        attempt(input, [&] { (void)xmlToJson(input, {.prettyPrint = true}); });
        attempt(input, [&] { prettyPrintXml(input); });
        break;
    default:
        attempt(input, [&] {
            const libxml::ErrorCapture errors;
            libxml::parse(input);
        });
    }
}
