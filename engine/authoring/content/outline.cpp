// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/authoring/content/outline.h"

#include "engine/base/literals.h"
#include "engine/datatype/data_type.h"
#include "engine/datatype/delimiter.h"
#include "engine/datatype/hl7v2/hl7v2_outline.h"
#include "engine/datatype/xml/xml_outline.h"
#include "engine/xml/xml_tokenizer.h"

#include <cstdint>

namespace millrace::authoring {

namespace {

Result<std::unique_ptr<DataType>> outliningType(const TextFormat &format)
{
    static const DataTypeRegistry types;
    switch (format.kind) {
    case TextKind::Hl7:
        // HL7 declares most of its delimiters itself, so it stays viewable with invalid settings.
        if (format.dataType.name == u"HL7V2") {
            if (auto type = types.create(format.dataType.name, format.dataType.properties))
                return type;
        }
        return types.create(u"HL7V2"_s, {});
    case TextKind::Xml: return types.create(u"XML"_s, {});
    case TextKind::Json: return types.create(u"JSON"_s, {});
    case TextKind::Records: return types.create(format.dataType.name, format.dataType.properties);
    case TextKind::Plain: break;
    }
    return types.create(u"RAW"_s, {});
}

} // namespace

TextKind textKindOf(const QByteArray &content, const QString &dataType)
{
    const QByteArrayView text = trimmed(content);
    if (text.startsWith('<'))
        return TextKind::Xml;
    if (dataType == u"HL7V2" || (text.size() >= 3 && isHeaderSegment(text.first(3))))
        return TextKind::Hl7;
    if (text.startsWith('{') || (text.startsWith('[') && dataType == u"JSON"))
        return TextKind::Json;
    const bool hasRecords = dataType == u"EDI/X12" || dataType == u"NCPDP"
        || dataType == u"DELIMITED";
    return hasRecords ? TextKind::Records : TextKind::Plain;
}

Outline outline(const QByteArray &content, const TextFormat &format, size_t maxNodes)
{
    const auto type = outliningType(format);
    if (type)
        return (*type)->outline(content, format.direction, maxNodes);
    Outline failed;
    failed.error = type.error();
    return failed;
}

std::vector<FieldRange> hl7Fields(const QByteArray &content, const TextFormat &format)
{
    if (format.kind == TextKind::Xml)
        return hl7XmlFields(content);
    if (format.kind == TextKind::Hl7)
        return outline(content, format, SIZE_MAX).fields; // Patient masking needs every field.
    return {};
}

QString plainXmlText(const QString &text)
{
    return text.contains(u'&') ? decodeXmlLeniently(text.toUtf8()) : text;
}

} // namespace millrace::authoring
