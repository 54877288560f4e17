// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/literals.h"
#include "engine/datatype/data_type.h"
#include "engine/datatype/hl7v2/hl7v2_properties.h"

namespace millrace {

/// The HL7 v2.x data type. It converts ER7 to XML and back, and
/// generates and validates acknowledgments.
///
/// Conversions fail with Invalid as described for er7ToXml() and xmlToEr7(), or with the strict
/// parser for er7ToV2Xml() and v2XmlToEr7(), and acknowledge() as for makeAcknowledgement().
/// Immutable and thread-safe.
class Hl7v2DataType : public DataType
{
public:
    /// Returns the entry for DataTypeRegistry.
    static DataTypeInfo info();

    explicit Hl7v2DataType(Hl7v2Properties properties) : m_properties(std::move(properties)) {}

    QString name() const override { return u"HL7V2"_s; }
    bool needsSerialization() const override { return m_properties.strictReading.has_value(); }
    bool needsDeserialization() const override { return m_properties.strictWriting.has_value(); }
    Result<QByteArray> serialize(const QByteArray &content) const override;
    Result<QByteArray> deserialize(const QByteArray &serialized) const override;
    bool writesPartsInDocumentOrder() const override { return !m_properties.strictWriting; }
    std::optional<Diagnostic> warningInReading(const QByteArray &content) const override;
    std::optional<Diagnostic> differenceInWriting(const QByteArray &serialized,
                                                  const QByteArray &written) const override;
    std::shared_ptr<const XmlView> view(const QByteArray &content) const override;
    Result<QByteArray> deserializeLazy(const LazyXml &xml) const override;
    std::optional<QByteArray> adjustWithoutSerializing(const QByteArray &content,
                                                       const DataType &outbound) const override;
    MessageMetaData metaData(const QByteArray &content) const override;
    Outline outline(const QByteArray &content, ContentDirection direction,
                    size_t maxNodes) const override;
    Result<std::optional<Response>> acknowledge(const QByteArray &content, MessageStatus status,
                                                const TemplateReplacer &replace) const override;
    QByteArray fallbackAcknowledgement(const QByteArray &content) const override;
    Response validateResponse(Response response, const QByteArray &encoded,
                              const std::function<Value(const QString &)> &mapValue,
                              const TemplateReplacer &replace) const override;

private:
    const Hl7v2Properties m_properties;
};

} // namespace millrace
