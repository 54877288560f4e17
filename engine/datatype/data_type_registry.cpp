// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/base/literals.h"
#include "engine/datatype/data_type.h"

#include "engine/datatype/delimited/delimited_data_type.h"
#include "engine/datatype/dicom/dicom_data_type.h"
#include "engine/datatype/edi/edi_data_type.h"
#include "engine/datatype/hl7v2/hl7v2_data_type.h"
#include "engine/datatype/hl7v3/hl7v3_data_type.h"
#include "engine/datatype/json/json_data_type.h"
#include "engine/datatype/ncpdp/ncpdp_data_type.h"
#include "engine/datatype/raw/raw_data_type.h"
#include "engine/datatype/xml/xml_data_type.h"
#include "engine/xml/lazy_xml.h"

namespace millrace {

QString serializationKindName(SerializationKind kind)
{
    switch (kind) {
    case SerializationKind::Xml: return u"XML"_s;
    case SerializationKind::Json: return u"JSON"_s;
    case SerializationKind::Raw: return u"RAW"_s;
    }
    return {};
}

Result<QByteArray> DataType::deserializeLazy(const LazyXml &xml) const
{
    return deserialize(xml.toText());
}

Result<std::optional<Response>> DataType::acknowledge(const QByteArray &, MessageStatus status,
                                                      const TemplateReplacer &) const
{
    Response response;
    response.status = status;
    return std::optional(std::move(response));
}

Outline DataType::outline(const QByteArray &, ContentDirection, size_t) const
{
    return {};
}

DataTypeRegistry::DataTypeRegistry()
    : m_types{Hl7v2DataType::info(), Hl7v3DataType::info(),     XmlDataType::info(),
              JsonDataType::info(),  DelimitedDataType::info(), EdiDataType::info(),
              NcpdpDataType::info(), DicomDataType::info(),     RawDataType::info()}
{}

const DataTypeInfo *DataTypeRegistry::find(const QString &name) const
{
    // Channel files before version 3.0 use the short names.
    const bool isEdi = name == QLatin1String("EDI") || name == QLatin1String("X12");
    const QString current = isEdi ? u"EDI/X12"_s : name;
    for (const DataTypeInfo &type : m_types) {
        if (type.name == current)
            return &type;
    }
    return nullptr;
}

Result<std::unique_ptr<DataType>> DataTypeRegistry::create(const QString &name,
                                                           const PropertyTree &properties) const
{
    if (const DataTypeInfo *type = find(name))
        return type->create(properties);
    return Error{ErrorCode::Invalid, u"The data type \"%1\" is not known"_s.arg(name)};
}

} // namespace millrace
