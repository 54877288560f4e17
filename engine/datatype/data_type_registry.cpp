// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/base/literals.h"
#include "engine/datatype/data_type.h"

#include "engine/text/xml/lazy_xml.h"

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

SerializationKind DataType::serializationKind() const
{
    return DataTypeRegistry::shared().formatOf(name()).serialization;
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

const DataTypeRegistry &DataTypeRegistry::shared()
{
    static const DataTypeRegistry registry;
    return registry;
}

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

DataFormat DataTypeRegistry::formatOf(const QString &name) const
{
    const DataTypeInfo *type = find(name);
    return type ? type->format : DataFormat();
}

Result<std::unique_ptr<DataType>> DataTypeRegistry::create(const QString &name,
                                                           const PropertyTree &properties) const
{
    if (const DataTypeInfo *type = find(name))
        return type->create(properties);
    return Error{ErrorCode::Invalid, u"The data type \"%1\" is not known"_s.arg(name)};
}

} // namespace millrace
