// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/datatype/delimited/delimited_properties.h"

#include "engine/base/literals.h"
#include "engine/datatype/delimiter.h"
#include "engine/datatype/property_specs.h"

namespace millrace {

namespace {

// Prevents a typo from filling the memory with padding.
constexpr int maxColumnWidth = 1'000'000;

// Reads a group of properties and tracks whether any differs from its default.
class GroupReader
{
public:
    GroupReader(const PropertyTree &tree, const char *group)
        : m_group(tree.child(group)), m_name(group)
    {}

    QByteArray token(const char *key, const QByteArray &defaultValue, const char *oldKey = nullptr)
    {
        if (!m_group)
            return unescapeDelimiter(defaultValue);
        const QByteArray text = m_group->value(
            key, oldKey ? m_group->value(oldKey, defaultValue) : defaultValue);
        m_differs |= text != defaultValue;
        const QByteArray token = unescapeDelimiter(text);
        return token.isEmpty() ? unescapeDelimiter(defaultValue) : token;
    }

    bool flag(const char *key, bool defaultValue)
    {
        const bool value = m_group ? m_group->flag(key, defaultValue) : defaultValue;
        m_differs |= value != defaultValue;
        return value;
    }

    QByteArrayList list(const char *key)
    {
        QByteArrayList values;
        const PropertyTree *list = m_group ? m_group->child(key) : nullptr;
        for (const PropertyTree &entry : list ? list->children : std::vector<PropertyTree>())
            values += entry.text;
        m_differs |= !values.isEmpty();
        return values;
    }

    Result<DelimitedFormat> format()
    {
        DelimitedFormat format;
        format.columnDelimiter = token("columnDelimiter", ",");
        format.recordDelimiter = token("recordDelimiter", "\\n");

        // The fallback names were used before version 3.3.
        format.quoteToken = token("quoteToken", "\"", "quoteChar");
        format.quoteEscapeToken = token("quoteEscapeToken", "\\", "quoteEscapeChar");
        format.escapesWithDoubleQuote = flag("escapeWithDoubleQuote", true);
        for (const QByteArray &text : list("columnWidths")) {
            bool ok = false;
            const int width = text.trimmed().toInt(&ok);
            if (!ok || width < 1 || width > maxColumnWidth) {
                return Error{
                    ErrorCode::Invalid,
                    u"Delimited property %1/columnWidths: \"%2\" is not a width from 1 to %3"_s
                        .arg(QLatin1String(m_name), QString::fromUtf8(text))
                        .arg(maxColumnWidth)};
            }
            format.columnWidths.push_back(width);
        }
        return format;
    }

    bool differs() const { return m_differs; }

private:
    const PropertyTree *m_group;
    const char *m_name;
    bool m_differs = false;
};

std::vector<PropertySpec> formatSpecs(const QByteArray &group)
{
    return {
        textSpec(group + "columnDelimiter", ",", SpecText::tr("Column delimiter"),
                 SpecText::tr("The characters that separate columns. Escapes such as \\t and "
                              "0x1F are supported.")),
        textSpec(
            group + "recordDelimiter", "\\n", SpecText::tr("Record delimiter"),
            SpecText::tr(
                "The characters that end a record. Escapes such as \\n and 0x1E are supported.")),
        {.key = group + "columnWidths",
         .kind = PropertyKind::NumberList,
         .defaultValue = "",
         .label = SpecText::tr("Column widths"),
         .help = SpecText::tr("The width of each column in characters, for fixed-width records. "
                              "Leave empty for delimited columns.")},
        textSpec(group + "quoteToken", "\"", SpecText::tr("Quote token"),
                 SpecText::tr("The characters that enclose a value containing a delimiter.")),
        flagSpec(group + "escapeWithDoubleQuote", "true", SpecText::tr("Double quote escaping"),
                 SpecText::tr("Two consecutive quotes in a quoted value represent one quote. If "
                              "off, the quote escape token is used.")),
        textSpec(group + "quoteEscapeToken", "\\", SpecText::tr("Quote escape token"),
                 SpecText::tr("The characters that escape a quote within a quoted value.")),
    };
}

std::vector<PropertySpec> delimitedBatchSpecs()
{
    PropertySpec split{.key = "batchProperties/splitType",
                       .kind = PropertyKind::Choice,
                       .defaultValue = "Record",
                       .label = SpecText::tr("Split batch by"),
                       .help = SpecText::tr("How a batch is split into messages.")};
    split.choices = {{"Record", SpecText::tr("Record")},
                     {"Delimiter", SpecText::tr("Delimiter")},
                     {"Grouping_Column", SpecText::tr("Grouping column")},
                     {"JavaScript", SpecText::tr("JavaScript")}};
    return {
        split,
        {.key = "batchProperties/batchSkipRecords",
         .kind = PropertyKind::Number,
         .defaultValue = "0",
         .label = SpecText::tr("Header records"),
         .help = SpecText::tr("The number of records to skip at the beginning of a batch.")},
        shownForSplitType(textSpec("batchProperties/batchMessageDelimiter", "",
                                   SpecText::tr("Batch delimiter"),
                                   SpecText::tr("A message ends where this text begins a record.")),
                          "Delimiter"),
        shownForSplitType(flagSpec("batchProperties/batchMessageDelimiterIncluded", "false",
                                   SpecText::tr("Include batch delimiter"),
                                   SpecText::tr("Includes the delimiter at the end of the "
                                                "preceding message. If off, it is discarded.")),
                          "Delimiter"),
        shownForSplitType(
            textSpec("batchProperties/batchGroupingColumn", "", SpecText::tr("Grouping column"),
                     SpecText::tr("A message ends where the value of this column changes.")),
            "Grouping_Column"),
        shownForSplitType(batchScriptSpec(), "JavaScript"),
    };
}

} // namespace

Result<DelimitedProperties> DelimitedProperties::from(const PropertyTree &tree)
{
    DelimitedProperties p;
    GroupReader reading(tree, "serializationProperties");
    ASSIGN_OR_RETURN(auto read, reading.format());
    p.reading.format = std::move(read);
    p.reading.columnNames = reading.list("columnNames");
    p.reading.numbersRows = reading.flag("numberedRows", false);
    p.reading.ignoresCr = reading.flag("ignoreCR", true);
    p.hasCustomReadOptions = reading.differs();

    GroupReader writing(tree, "deserializationProperties");
    ASSIGN_OR_RETURN(auto written, writing.format());
    p.writing = std::move(written);
    p.hasCustomWriteOptions = writing.differs();
    return p;
}

std::vector<PropertySpec> DelimitedProperties::specs()
{
    std::vector<PropertySpec> specs = formatSpecs("serializationProperties/");
    specs.push_back({.key = "serializationProperties/columnNames",
                     .kind = PropertyKind::TextList,
                     .defaultValue = "",
                     .label = SpecText::tr("Column names"),
                     .help = SpecText::tr("Element names for the columns, in order. Unnamed "
                                          "columns are column1, column2 and so on.")});
    specs.push_back(flagSpec("serializationProperties/numberedRows", "false",
                             SpecText::tr("Numbered rows"),
                             SpecText::tr("Names the record elements row1, row2 and so on.")));
    specs.push_back(flagSpec("serializationProperties/ignoreCR", "true",
                             SpecText::tr("Ignore carriage returns"),
                             SpecText::tr("Ignores all carriage returns in an inbound message.")));
    for (const auto &group : {formatSpecs("deserializationProperties/"), delimitedBatchSpecs()})
        specs.insert(specs.end(), group.begin(), group.end());
    return specs;
}

} // namespace millrace
