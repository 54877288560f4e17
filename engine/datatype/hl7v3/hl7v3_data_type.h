// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/literals.h"
#include "engine/datatype/xml/xml_data_type.h"

namespace millrace {

/// The HL7 v3 data type. It behaves like XmlDataType except for its name and metadata, so
/// conversions never fail. Immutable and thread-safe.
class Hl7v3DataType : public XmlDataType
{
public:
    /// Returns the entry for DataTypeRegistry.
    static DataTypeInfo info();

    using XmlDataType::XmlDataType;

    QString name() const override { return u"HL7V3"_s; }
    MessageMetaData describe(const QByteArray &content) const override;
};

} // namespace millrace
