// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/authoring/content/outline.h"

#include "engine/base/literals.h"
#include "engine/datatype/data_type.h"
#include "engine/datatype/delimiter.h"
#include "engine/datatype/hl7v2/hl7v2_outline.h"
#include "engine/datatype/xml/xml_outline.h"
#include "engine/text/xml/xml_tokenizer.h"

#include <cstdint>

namespace millrace {

RecordLayout TextFormat::records() const
{
    return kind == TextKind::Records ? DataTypeRegistry::shared().formatOf(dataType.name).records
                                     : RecordLayout::None;
}

} // namespace millrace

namespace millrace::authoring {

namespace {

Result<std::unique_ptr<DataType>> outliningType(const TextFormat &format)
{
    const DataTypeRegistry &types = DataTypeRegistry::shared();
    switch (format.kind) {
    case TextKind::Hl7:
        // HL7 declares most of its delimiters itself, so it stays viewable with invalid settings.
        if (types.formatOf(format.dataType.name).syntax == TextKind::Hl7) {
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
    const TextKind declared = DataTypeRegistry::shared().formatOf(dataType).syntax;
    if (declared == TextKind::Hl7 || (text.size() >= 3 && isHeaderSegment(text.first(3))))
        return TextKind::Hl7;
    if (text.startsWith('{') || (text.startsWith('[') && declared == TextKind::Json))
        return TextKind::Json;
    return declared == TextKind::Records ? declared : TextKind::Plain;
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
