// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/datatype/ncpdp/ncpdp_data_type.h"

#include "engine/base/literals.h"
#include "engine/datatype/delimiter.h"
#include "engine/datatype/ncpdp/ncpdp_vocabulary.h"
#include "engine/datatype/property_specs.h"
#include "engine/text/byte_order_mark.h"

namespace millrace {

namespace {

std::vector<PropertySpec> delimiterSpecs(const QByteArray &group)
{
    return {
        textSpec(group + "segmentDelimiter", "0x1E", SpecText::tr("Segment delimiter"),
                 SpecText::tr("The characters that precede a segment.")),
        textSpec(group + "groupDelimiter", "0x1D", SpecText::tr("Group delimiter"),
                 SpecText::tr("The characters that precede a transaction.")),
        textSpec(group + "fieldDelimiter", "0x1C", SpecText::tr("Field delimiter"),
                 SpecText::tr("The characters that precede a field.")),
    };
}

std::vector<PropertySpec> ncpdpSpecs()
{
    std::vector<PropertySpec> ncpdpSpecs = delimiterSpecs("serializationProperties/");
    for (const PropertySpec &spec : delimiterSpecs("deserializationProperties/"))
        ncpdpSpecs.push_back(spec);
    ncpdpSpecs.push_back(flagSpec(
        "deserializationProperties/useStrictValidation", "false",
        SpecText::tr("Use strict validation"),
        SpecText::tr("Not supported. A channel that requires this setting cannot be deployed.")));
    ncpdpSpecs.push_back(batchScriptSpec());
    return ncpdpSpecs;
}

Result<NcpdpDelimiters> delimitersFrom(const PropertyTree &tree, const QByteArray &group)
{
    NcpdpDelimiters delimiters;
    delimiters.segment = unescapeDelimiter(tree.value(group + "/segmentDelimiter", "0x1E"));
    delimiters.group = unescapeDelimiter(tree.value(group + "/groupDelimiter", "0x1D"));
    delimiters.field = unescapeDelimiter(tree.value(group + "/fieldDelimiter", "0x1C"));
    if (delimiters.segment.isEmpty() || delimiters.group.isEmpty() || delimiters.field.isEmpty())
        return Error{ErrorCode::Invalid,
                     u"NCPDP properties %1: a delimiter is empty"_s.arg(QString::fromUtf8(group))};
    return delimiters;
}

} // namespace

DataTypeInfo NcpdpDataType::info()
{
    DataTypeInfo info;
    info.name = u"NCPDP"_s;
    info.label = u"NCPDP"_s;
    info.format = {TextKind::Records, SerializationKind::Xml, RecordLayout::Fields};
    info.propertiesClass = "com.mirth.connect.plugins.datatypes.ncpdp.NCPDPDataTypeProperties";
    info.properties = ncpdpSpecs();
    info.create = [](const PropertyTree &tree) -> Result<std::unique_ptr<DataType>> {
        if (tree.flag("deserializationProperties/useStrictValidation", false)) {
            return Error{ErrorCode::Invalid,
                         u"NCPDP property deserializationProperties/useStrictValidation: schema "
                         "validation is not supported; turn it off to deploy this channel"_s};
        }
        ASSIGN_OR_RETURN(auto read, delimitersFrom(tree, "serializationProperties"));
        ASSIGN_OR_RETURN(auto written, delimitersFrom(tree, "deserializationProperties"));
        return std::unique_ptr<DataType>(
            std::make_unique<NcpdpDataType>(std::move(read), std::move(written)));
    };
    info.batchFormat = scriptBatchFormat;
    info.outboundDelimiters = [](const PropertyTree &tree) {
        const auto delimiter = [&tree](const QByteArray &name, const char *usual) {
            const QByteArray key = "deserializationProperties/" + name;
            return QString::fromUtf8(unescapeDelimiter(tree.value(key, usual)));
        };
        return QStringList{delimiter("segmentDelimiter", "0x1E"),
                           delimiter("groupDelimiter", "0x1D"),
                           delimiter("fieldDelimiter", "0x1C")};
    };
    return info;
}

std::optional<QByteArray> NcpdpDataType::adjustWithoutSerializing(const QByteArray &content,
                                                                  const DataType &outbound) const
{
    const auto *writer = dynamic_cast<const NcpdpDataType *>(&outbound);
    if (!writer)
        return std::nullopt;
    std::optional<QByteArray> adjusted;
    const auto change = [&](const QByteArray &from, const QByteArray &to) {
        if (from == to)
            return;
        if (!adjusted)
            adjusted = content;
        adjusted->replace(from, to);
    };
    change(m_read.segment, writer->m_written.segment);
    change(m_read.group, writer->m_written.group);
    change(m_read.field, writer->m_written.field);
    return adjusted;
}

// The values are at fixed offsets, which differ between requests and responses.
MessageMetaData NcpdpDataType::metaData(const QByteArray &content) const
{
    constexpr qsizetype headerBytes = 256; // more than any header has
    MessageMetaData meta;
    const QByteArray text = withoutByteOrderMark(content);
    const qsizetype segment = text.indexOf(m_read.segment);
    if (segment < 0)
        return meta;
    const bool isRequest = utf16Length(QByteArrayView(text).first(std::min(segment, headerBytes)))
        > ncpdpLongestResponseHeader;
    const QString header = QString::fromUtf8(text.first(std::min(text.size(), headerBytes)));
    const auto part = [&header](qsizetype at, qsizetype length) {
        return at + length <= header.size() ? std::optional(header.mid(at, length)) : std::nullopt;
    };
    meta.version = part(isRequest ? 6 : 0, 2);
    if (const auto code = part(isRequest ? 8 : 2, 2))
        meta.type = QString::fromUtf8(ncpdpTransactionName(code->toUtf8()));
    meta.source = part(isRequest ? 23 : 8, 15);
    return meta;
}

MessageMetaData NcpdpDataType::describe(const QByteArray &content) const
{
    MessageMetaData meta = metaData(content);
    if (!meta.version)
        meta.version = u"5.1"_s;
    return meta;
}

Outline NcpdpDataType::outline(const QByteArray &content, ContentDirection direction,
                               size_t maxNodes) const
{
    const bool isInbound = direction == ContentDirection::Inbound;
    return ncpdpOutline(content, isInbound ? m_read : m_written, maxNodes);
}

} // namespace millrace
