// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/base/literals.h"
#include "tests/fuzz/fuzz_data_type.h"

using namespace millrace;

void millrace::fuzz::run(const QByteArray &input)
{
    static const fuzz::Properties escapes{
        {"serializationProperties/escapeWithDoubleQuote", "false"},
        {"deserializationProperties/escapeWithDoubleQuote", "false"},
        {"serializationProperties/columnDelimiter", "||"},
        {"serializationProperties/recordDelimiter", "\\r\\n"},
        {"serializationProperties/ignoreCR", "false"}};
    static const auto usual = fuzz::make("DELIMITED");
    static const auto other = fuzz::make("DELIMITED", escapes);
    static const auto fixed = [] {
        PropertyTree tree = fuzz::treeOf(
            {{"serializationProperties", ""}, {"deserializationProperties", ""}});
        for (PropertyTree &group : tree.children)
            group.children.push_back(
                {"columnWidths", {}, {}, {{"int", {}, "3", {}}, {"int", {}, "1", {}}}});
        return DataTypeRegistry().create(u"DELIMITED"_s, tree).value();
    }();
    static const BatchFormat byRecord = fuzz::splitBy("DELIMITED");
    static const BatchFormat byRecordWithEscapes = fuzz::splitBy("DELIMITED", escapes);
    static const BatchFormat byDelimiter = fuzz::splitBy(
        "DELIMITED",
        {{"batchProperties/splitType", "Delimiter"},
         {"batchProperties/batchMessageDelimiter", "E,"},
         {"batchProperties/batchSkipRecords", "1"}});
    static const BatchFormat byColumn = fuzz::splitBy(
        "DELIMITED",
        {{"batchProperties/splitType", "Grouping_Column"},
         {"batchProperties/batchGroupingColumn", "column2"}});
    // The length selects the settings, so that the limits apply to one use of the input.
    const DataType *types[] = {usual.get(), other.get(), fixed.get()};
    const BatchFormat *formats[] = {&byRecord, &byRecordWithEscapes, &byDelimiter, &byColumn};
    if (const qsizetype choice = input.size() % 7; choice < 3)
        tryAll(*types[choice], input);
    else
        trySplitting(*formats[choice - 3], input);
}
