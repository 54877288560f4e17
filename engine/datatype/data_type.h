// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/result.h"
#include "engine/datatype/batch_splitter.h"
#include "engine/model/config/property_spec.h"
#include "engine/model/config/property_tree.h"
#include "engine/model/diagnostics/diagnostic.h"
#include "engine/model/message/data_format.h"
#include "engine/model/message/message.h"
#include "engine/model/message/outline.h"
#include "engine/model/settings/setting_schema.h"

#include <QByteArray>
#include <QString>

#include <functional>
#include <memory>
#include <optional>
#include <vector>

namespace millrace {

class LazyXml;
class XmlView;

/// Returns "XML", "JSON" or "RAW", the data type name stored with Transformed content.
QString serializationKindName(SerializationKind kind);

/// The values of mirth_source, mirth_type and mirth_version. Each is unset if the message does not
/// provide it.
struct MessageMetaData
{
    std::optional<QString> source;
    std::optional<QString> type;
    std::optional<QString> version;
};

/// Expands the `${...}` variables in a string with the values of the current message.
using TemplateReplacer = std::function<QString(const QString &)>;

/// A message format such as HL7 v2 or DICOM. It converts messages to the form that scripts see and
/// back, extracts metadata, and generates and validates acknowledgments. See
/// docs/reference/data_types.md.
///
/// Implementations charge their work to the calling thread's Budget, which may abandon it.
///
/// All content is UTF-8. Instances come from DataTypeRegistry and are immutable and thread-safe.
class DataType
{
public:
    virtual ~DataType() = default;

    /// Returns the name used in channel files, such as "HL7V2".
    virtual QString name() const = 0;
    /// Returns what the DataTypeInfo of that name says.
    SerializationKind serializationKind() const;

    /// Returns whether the inbound properties require serialization even without rules or steps.
    virtual bool needsSerialization() const { return false; }
    /// Returns whether the outbound properties require deserialization even without rules or steps.
    virtual bool needsDeserialization() const { return false; }

    /// Converts inbound content to the form given by serializationKind(). Fails with Invalid if the
    /// content cannot be parsed.
    virtual Result<QByteArray> serialize(const QByteArray &content) const = 0;
    /// Like serialize(), for an outbound message template.
    virtual Result<QByteArray> serializeTemplate(const QByteArray &content) const
    {
        return serialize(content);
    }
    /// Converts serialized content to outbound content. Fails with Invalid if it cannot be parsed.
    virtual Result<QByteArray> deserialize(const QByteArray &serialized) const = 0;
    /// Returns whether deserialize() writes numbered elements in the order of the document, so that
    /// one whose number descends lands in the wrong position. See findDescendingPart().
    virtual bool writesPartsInDocumentOrder() const { return false; }
    /// Returns the XML of serialize() without producing its text, or null if serialize() is needed.
    virtual std::shared_ptr<const XmlView> view(const QByteArray & /*content*/) const { return {}; }
    /// Like deserialize() of the text of `xml`, which the default implementation calls.
    virtual Result<QByteArray> deserializeLazy(const LazyXml &xml) const;

    /// Returns a warning about inbound `content` that can be read, but probably not as it was
    /// meant.
    virtual std::optional<Diagnostic> warningInReading(const QByteArray & /*content*/) const
    {
        return {};
    }
    /// Returns what OIE does instead if it reads `content` differently.
    /// Only previews ask, so it may be slow.
    virtual std::optional<Diagnostic> differenceInReading(const QByteArray & /*content*/) const
    {
        return {};
    }
    /// Likewise, for writing `serialized`, which deserialize() has turned into `written`.
    virtual std::optional<Diagnostic> differenceInWriting(const QByteArray & /*serialized*/,
                                                          const QByteArray & /*written*/) const
    {
        return {};
    }

    /// Returns the structure of `content` for viewers, with at most `maxNodes` nodes. Malformed
    /// content gives a partial outline. The default implementation returns only a root. Exceeding
    /// `maxNodes` or 500 levels sets Outline::isTruncated. HL7 v2 fills Outline::fields instead,
    /// with at most `maxNodes` values.
    virtual Outline outline(const QByteArray &content, ContentDirection direction,
                            size_t maxNodes) const;
    /// Applies cheap adjustments, such as line break conversion, to a message that is not
    /// serialized. Returns nullopt if the content is to be used unchanged.
    virtual std::optional<QByteArray> adjustWithoutSerializing(const QByteArray &content,
                                                               const DataType &outbound) const
    {
        (void)content;
        (void)outbound;
        return std::nullopt;
    }
    /// Returns the metadata that is put in the connector map before any script runs. Malformed
    /// content gives unset values.
    virtual MessageMetaData metaData(const QByteArray &content) const
    {
        (void)content;
        return {};
    }
    /// Returns the metadata for the script method getMetaDataFromMessage().
    virtual MessageMetaData describe(const QByteArray &content) const { return metaData(content); }

    /// Generates the automatic response to `content`, whose source message has `status`. Returns
    /// nullopt if the sender asked for no response (MSH-15), or Invalid if none can be built. The
    /// default implementation returns the status with empty content.
    virtual Result<std::optional<Response>> acknowledge(const QByteArray &content,
                                                        MessageStatus status,
                                                        const TemplateReplacer &replace) const;
    /// Returns the content of the negative response that is sent when acknowledge() fails. Cannot
    /// fail. The default implementation returns empty content.
    virtual QByteArray fallbackAcknowledgement(const QByteArray &content) const
    {
        (void)content;
        return {};
    }

    /// Validates a destination's response whose status is SENT and returns it, possibly with a new
    /// status, error and status message. `encoded` is the destination's Encoded content. `mapValue`
    /// looks up a variable in its connector and channel maps.
    virtual Response validateResponse(Response response, const QByteArray &encoded,
                                      const std::function<Value(const QString &)> &mapValue,
                                      const TemplateReplacer &replace) const
    {
        (void)encoded;
        (void)mapValue;
        (void)replace;
        return response;
    }
};

/// Describes a data type and creates instances of it.
struct DataTypeInfo
{
    QString name; ///< As in channel files.
    QString label; ///< For display, such as "HL7 v2.x".
    DataFormat format;
    QByteArray propertiesClass; ///< OIE's Java class for the properties element.
    std::vector<PropertySpec> properties;
    /// Creates an instance. Fails with Invalid, naming the invalid or unsupported property.
    std::function<Result<std::unique_ptr<DataType>>(const PropertyTree &properties)> create;
    /// Reads the batch properties. Fails with Invalid, naming the property. Null if the data type
    /// does not support batches.
    std::function<Result<BatchFormat>(const PropertyTree &properties)> batchFormat = {};
    /// Set if the format has no escape sequences. Returns the delimiters that no outbound value may
    /// contain, or none if each message declares its own.
    std::function<QStringList(const PropertyTree &properties)> outboundDelimiters = {};
    /// The elements that channel files may have besides `properties`. Any others are reported.
    SettingSchema otherSettings = {};
};

/// Returns all data types, in the order in which the user is offered them.
std::vector<DataTypeInfo> builtInDataTypes();

/// Finds the builtInDataTypes() by name. Immutable and thread-safe.
class DataTypeRegistry
{
public:
    /// Returns an instance for code that is not given one.
    static const DataTypeRegistry &shared();

    /// Returns the entry for `name`, or null if there is none. "EDI" and "X12" are aliases of
    /// "EDI/X12".
    const DataTypeInfo *find(const QString &name) const;
    /// Returns the format of the entry for `name`, or that of plain text if there is none.
    DataFormat formatOf(const QString &name) const;
    const std::vector<DataTypeInfo> &all() const { return m_types; }
    /// Creates a data type. Fails with Invalid for an unknown name or an invalid property.
    Result<std::unique_ptr<DataType>> create(const QString &name,
                                             const PropertyTree &properties) const;

private:
    std::vector<DataTypeInfo> m_types = builtInDataTypes();
};

} // namespace millrace
