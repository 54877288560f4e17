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
        format.quoteToken = token("quoteToken", "\"",
                                  "quoteChar"); // the old names are those before 3.3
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
        textSpec(group + "columnDelimiter", ",", u"Column delimiter"_s,
                 u"The characters that separate columns. Escapes such as \\t and "
                 "0x1F are supported."_s),
        textSpec(
            group + "recordDelimiter", "\\n", u"Record delimiter"_s,
            u"The characters that end a record. Escapes such as \\n and 0x1E are supported."_s),
        {.key = group + "columnWidths",
         .kind = PropertyKind::NumberList,
         .defaultValue = "",
         .label = u"Column widths"_s,
         .help = u"The width of each column in characters, for fixed-width records. "
                 "Leave empty for delimited columns."_s},
        textSpec(group + "quoteToken", "\"", u"Quote token"_s,
                 u"The characters that enclose a value containing a delimiter."_s),
        flagSpec(group + "escapeWithDoubleQuote", "true", u"Double quote escaping"_s,
                 u"Two consecutive quotes in a quoted value represent one quote. If "
                 "off, the quote escape token is used."_s),
        textSpec(group + "quoteEscapeToken", "\\", u"Quote escape token"_s,
                 u"The characters that escape a quote within a quoted value."_s),
    };
}

std::vector<PropertySpec> batchSpecs()
{
    PropertySpec split{.key = "batchProperties/splitType",
                       .kind = PropertyKind::Choice,
                       .defaultValue = "Record",
                       .label = u"Split batch by"_s,
                       .help = u"How a batch is split into messages."_s};
    split.choices = {{"Record", u"Record"_s},
                     {"Delimiter", u"Delimiter"_s},
                     {"Grouping_Column", u"Grouping column"_s},
                     {"JavaScript", u"JavaScript"_s}};
    return {
        split,
        {.key = "batchProperties/batchSkipRecords",
         .kind = PropertyKind::Number,
         .defaultValue = "0",
         .label = u"Header records"_s,
         .help = u"The number of records to skip at the beginning of a batch."_s},
        shownForSplitType(textSpec("batchProperties/batchMessageDelimiter", "",
                                   u"Batch delimiter"_s,
                                   u"A message ends where this text begins a record."_s),
                          "Delimiter"),
        shownForSplitType(flagSpec("batchProperties/batchMessageDelimiterIncluded", "false",
                                   u"Include batch delimiter"_s,
                                   u"Includes the delimiter at the end of the "
                                   "preceding message. If off, it is discarded."_s),
                          "Delimiter"),
        shownForSplitType(textSpec("batchProperties/batchGroupingColumn", "", u"Grouping column"_s,
                                   u"A message ends where the value of this column changes."_s),
                          "Grouping_Column"),
        shownForSplitType(batchScriptSpec(), "JavaScript"),
    };
}

} // namespace

Result<DelimitedProperties> DelimitedProperties::from(const PropertyTree &tree)
{
    DelimitedProperties p;
    GroupReader reading(tree, "serializationProperties");
    auto read = reading.format();
    if (!read)
        return read.error();
    p.reading.format = std::move(*read);
    p.reading.columnNames = reading.list("columnNames");
    p.reading.numbersRows = reading.flag("numberedRows", false);
    p.reading.ignoresCr = reading.flag("ignoreCR", true);
    p.hasCustomReadOptions = reading.differs();

    GroupReader writing(tree, "deserializationProperties");
    auto written = writing.format();
    if (!written)
        return written.error();
    p.writing = std::move(*written);
    p.hasCustomWriteOptions = writing.differs();
    return p;
}

std::vector<PropertySpec> DelimitedProperties::specs()
{
    std::vector<PropertySpec> specs = formatSpecs("serializationProperties/");
    specs.push_back({.key = "serializationProperties/columnNames",
                     .kind = PropertyKind::TextList,
                     .defaultValue = "",
                     .label = u"Column names"_s,
                     .help = u"Element names for the columns, in order. Unnamed "
                             "columns are column1, column2 and so on."_s});
    specs.push_back(flagSpec("serializationProperties/numberedRows", "false", u"Numbered rows"_s,
                             u"Names the record elements row1, row2 and so on."_s));
    specs.push_back(flagSpec("serializationProperties/ignoreCR", "true",
                             u"Ignore carriage returns"_s,
                             u"Ignores all carriage returns in an inbound message."_s));
    for (const auto &group : {formatSpecs("deserializationProperties/"), batchSpecs()})
        specs.insert(specs.end(), group.begin(), group.end());
    return specs;
}

} // namespace millrace
