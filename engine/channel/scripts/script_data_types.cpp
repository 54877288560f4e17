// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel/scripts/script_data_types.h"

#include "engine/base/literals.h"
#include "engine/base/wall_clock.h"
#include "engine/datatype/dicom/dicom_image.h"
#include "engine/datatype/dicom/dicom_pixel_data.h"
#include "engine/datatype/dicom/picture_file.h"
#include "engine/datatype/hl7v2/acknowledgement.h"
#include "engine/text/base64.h"

#include <QDateTime>

#include <algorithm>

namespace millrace {

namespace {

QByteArray prefixOf(ScriptDataTypes::Direction direction)
{
    return direction == ScriptDataTypes::Direction::Serialization ? "serializationProperties/"
                                                                  : "deserializationProperties/";
}

bool isListProperty(const DataTypeInfo *type, const QByteArray &key)
{
    return type && std::ranges::any_of(type->properties, [&](const PropertySpec &spec) {
               return spec.key == key
                   && (spec.kind == PropertyKind::TextList
                       || spec.kind == PropertyKind::NumberList);
           });
}

Result<std::unique_ptr<DataType>> typeWith(const DataTypeRegistry &registry,
                                           const QString &dataType,
                                           ScriptDataTypes::Direction direction,
                                           const TextPairs &properties)
{
    PropertyTree tree;
    for (const auto &[name, value] : properties) {
        const QByteArray key = prefixOf(direction) + name.toUtf8();
        if (!isListProperty(registry.find(dataType), key)) {
            tree.set(key, value.toUtf8());
        } else if (!value.trimmed().isEmpty()) { // Scripts separate the items with commas.
            tree.set(key, {});
            for (const QByteArray &item : value.toUtf8().split(','))
                tree.find(key)->children.push_back({"item", {}, item.trimmed(), {}});
        }
    }
    return registry.create(dataType, tree);
}

} // namespace

TextPairs RegistryDataTypes::defaults(const QString &dataType, Direction direction) const
{
    TextPairs result;
    const DataTypeInfo *type = m_registry.find(dataType);
    if (!type)
        return result;
    const QByteArray prefix = prefixOf(direction);
    for (const PropertySpec &spec : type->properties) {
        if (spec.key.startsWith(prefix))
            result.emplace_back(QString::fromUtf8(spec.key.mid(prefix.size())),
                                QString::fromUtf8(spec.defaultValue));
    }
    return result;
}

Result<std::optional<QByteArray>> RegistryDataTypes::toXml(const QString &dataType,
                                                           const TextPairs &properties,
                                                           const QByteArray &message) const
{
    ASSIGN_OR_RETURN(const auto type,
                     typeWith(m_registry, dataType, Direction::Serialization, properties));
    if (type->serializationKind() != SerializationKind::Xml)
        return std::optional<QByteArray>();
    auto xml = type->serialize(message);
    return xml ? Result<std::optional<QByteArray>>(std::optional(std::move(*xml)))
               : Result<std::optional<QByteArray>>(xml.error());
}

Result<std::optional<QByteArray>> RegistryDataTypes::fromXml(const QString &dataType,
                                                             const TextPairs &properties,
                                                             const QByteArray &xml) const
{
    ASSIGN_OR_RETURN(const auto type,
                     typeWith(m_registry, dataType, Direction::Deserialization, properties));
    if (type->serializationKind() != SerializationKind::Xml)
        return std::optional<QByteArray>();
    auto message = type->deserialize(xml);
    return message ? Result<std::optional<QByteArray>>(std::optional(std::move(*message)))
                   : Result<std::optional<QByteArray>>(message.error());
}

Result<bool> RegistryDataTypes::requiresConversion(const QString &dataType, Direction direction,
                                                   const TextPairs &properties) const
{
    ASSIGN_OR_RETURN(const auto type, typeWith(m_registry, dataType, direction, properties));
    return direction == Direction::Serialization ? type->needsSerialization()
                                                 : type->needsDeserialization();
}

Result<QByteArray> RegistryDataTypes::withPixelData(const QByteArray &dicom,
                                                    std::vector<QByteArray> pieces) const
{
    ASSIGN_OR_RETURN(const auto header, dicomFromBase64(dicom));
    const auto whole = putPixelData(header, std::move(pieces));
    return whole ? Result<QByteArray>(encodeBase64(*whole)) : Result<QByteArray>(whole.error());
}

Result<int> RegistryDataTypes::frameCount(const QByteArray &dicom) const
{
    const auto file = dicomFromBase64(dicom);
    return file ? dicomFrameCount(*file) : file.error();
}

Result<QByteArray> RegistryDataTypes::framePicture(const QByteArray &dicom, int frame,
                                                   const QString &format) const
{
    ASSIGN_OR_RETURN(const QByteArray file, dicomFromBase64(dicom));
    ASSIGN_OR_RETURN(const DicomFrame pixels, readDicomFrame(file, frame));
    return writePictureFile(pixels, format);
}

TextPairs RegistryDataTypes::metaData(const QString &dataType, const QByteArray &message) const
{
    TextPairs result;
    const auto type = m_registry.create(dataType, {});
    if (!type)
        return result;
    const MessageMetaData data = (*type)->describe(message);
    const std::pair<QString, const std::optional<QString> &> all[] = {
        {u"mirth_source"_s, data.source},
        {u"mirth_type"_s, data.type},
        {u"mirth_version"_s, data.version}};
    for (const auto &[name, value] : all) {
        if (value)
            result.emplace_back(name, *value);
    }
    return result;
}

Result<QByteArray> RegistryDataTypes::acknowledge(const QByteArray &message,
                                                  const Acknowledgement &answer) const
{
    if (answer.dataType != QLatin1String("HL7V2"))
        return Error{
            ErrorCode::Invalid,
            u"Acknowledgments can be generated for HL7V2, not for %1"_s.arg(answer.dataType)};
    AcknowledgementContent content;
    content.code = answer.code;
    content.text = answer.text;
    content.error = answer.error;
    if (!answer.dateFormat.isEmpty())
        content.dateFormat = answer.dateFormat;
    return makeAcknowledgement(message, Er7ReadOptions(), content, wallClockTime());
}

} // namespace millrace
