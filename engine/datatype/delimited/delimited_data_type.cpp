// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/datatype/delimited/delimited_data_type.h"

#include "engine/base/literals.h"
#include "engine/datatype/delimited/delimited_batch.h"
#include "engine/datatype/delimited/delimited_reader.h"
#include "engine/text/byte_order_mark.h"

namespace millrace {

DataTypeInfo DelimitedDataType::info()
{
    DataTypeInfo info;
    info.name = u"DELIMITED"_s;
    info.label = u"Delimited text"_s;
    info.format = {TextKind::Records, SerializationKind::Xml, RecordLayout::Rows};
    info.propertiesClass =
        "com.mirth.connect.plugins.datatypes.delimited.DelimitedDataTypeProperties";
    info.properties = DelimitedProperties::specs();
    info.otherSettings.texts(
        {"serializationProperties/quoteChar", "serializationProperties/quoteEscapeChar",
         "deserializationProperties/quoteChar", "deserializationProperties/quoteEscapeChar"});
    info.create = [](const PropertyTree &tree) -> Result<std::unique_ptr<DataType>> {
        Result<DelimitedProperties> properties = DelimitedProperties::from(tree);
        if (!properties)
            return properties.error();
        return std::unique_ptr<DataType>(
            std::make_unique<DelimitedDataType>(*std::move(properties)));
    };
    info.batchFormat = delimitedBatchFormat;
    return info;
}

Result<QByteArray> DelimitedDataType::serialize(const QByteArray &content) const
{
    return delimitedToXml(withoutByteOrderMark(content), m_properties.reading);
}

Result<QByteArray> DelimitedDataType::deserialize(const QByteArray &serialized) const
{
    return xmlToDelimited(serialized, m_properties.writing);
}

MessageMetaData DelimitedDataType::describe(const QByteArray &) const
{
    MessageMetaData meta;
    meta.type = u"delimited"_s;
    meta.version = u""_s;
    return meta;
}

Outline DelimitedDataType::outline(const QByteArray &content, ContentDirection direction,
                                   size_t maxNodes) const
{
    DelimitedReadOptions options = m_properties.reading;
    if (direction == ContentDirection::Outbound) {
        options.format = m_properties.writing;
        options.ignoresCr = false;
    }
    return delimitedOutline(content, options, maxNodes);
}

std::optional<Diagnostic> DelimitedDataType::warningInReading(const QByteArray &content) const
{
    const DelimitedReadOptions &options = m_properties.reading;
    if (!content.contains(options.format.quoteToken))
        return std::nullopt;

    const QByteArray text = withoutByteOrderMark(withPlainLineEnds(content, options));
    DelimitedReader reader(text, options.format);
    for (QByteArrayView value; !reader.atEnd();)
        reader.nextColumn(value);
    if (!reader.hasUnclosedQuote())
        return std::nullopt;
    return diagnostic("unclosed-quote"_code);
}

} // namespace millrace
