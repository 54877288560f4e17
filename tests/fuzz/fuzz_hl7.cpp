// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/datatype/hl7v2/hl7v2_outline.h"
#include "tests/fuzz/fuzz_data_type.h"

using namespace millrace;

void millrace::fuzz::run(const QByteArray &input)
{
    static const auto usual = fuzz::make("HL7V2",
                                         {{"responseGenerationProperties/msh15ACKAccept", "true"}});
    static const auto other = fuzz::make("HL7V2",
                                         {{"serializationProperties/segmentDelimiter", "\\r!§"},
                                          {"serializationProperties/handleRepetitions", "false"},
                                          {"serializationProperties/convertLineBreaks", "false"}});
    static const auto strict = fuzz::make(
        "HL7V2",
        {{"serializationProperties/useStrictParser", "true"},
         {"deserializationProperties/useStrictParser", "true"},
         {"deserializationProperties/useStrictValidation", "true"}});
    static const BatchFormat batch = fuzz::splitBy("HL7V2");
    // The length selects what is tried, so that the limits apply to one use of the input.
    switch (input.size() % 5) {
    case 0: tryAll(*usual, input); break;
    case 1: tryAll(*other, input); break;
    case 2: trySplitting(batch, input); break;
    case 3: tryAll(*strict, input); break;
    default: hl7XmlFields(input);
    }
}
