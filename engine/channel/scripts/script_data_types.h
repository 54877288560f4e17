// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/datatype/data_type.h"
#include "engine/script/script_services.h"

namespace millrace {

/// Implements the scripts' SerializerFactory and ACKGenerator on a DataTypeRegistry, which must
/// outlive it. Methods that return a Result fail for an unknown data type, bad properties or
/// content that the data type cannot parse. Thread-safe.
class RegistryDataTypes final : public ScriptDataTypes
{
public:
    explicit RegistryDataTypes(const DataTypeRegistry &registry) : m_registry(registry) {}

    bool exists(const QString &dataType) const override { return m_registry.find(dataType); }
    TextPairs defaults(const QString &dataType, Direction direction) const override;
    Result<std::optional<QByteArray>> toXml(const QString &dataType, const TextPairs &properties,
                                            const QByteArray &message) const override;
    Result<std::optional<QByteArray>> fromXml(const QString &dataType, const TextPairs &properties,
                                              const QByteArray &xml) const override;
    Result<bool> requiresConversion(const QString &dataType, Direction direction,
                                    const TextPairs &properties) const override;
    Result<QByteArray> withPixelData(const QByteArray &dicom,
                                     std::vector<QByteArray> pieces) const override;
    Result<int> frameCount(const QByteArray &dicom) const override;
    Result<QByteArray> framePicture(const QByteArray &dicom, int frame,
                                    const QString &format) const override;
    TextPairs metaData(const QString &dataType, const QByteArray &message) const override;
    Result<QByteArray> acknowledge(const QByteArray &message,
                                   const Acknowledgement &answer) const override;

private:
    const DataTypeRegistry &m_registry;
};

} // namespace millrace
