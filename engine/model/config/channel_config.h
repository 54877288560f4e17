// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// The parsed configuration of a channel. See docs/reference/channel_files.md. All types are plain
/// values; invalid files are rejected by the reader in channel_xml, not here.

#include "engine/base/ids.h"
#include "engine/base/literals.h"
#include "engine/model/config/property_tree.h"
#include "engine/model/config/storage_settings.h"

#include <QMap>
#include <QString>

#include <optional>
#include <vector>

namespace millrace {

/// Whether a connector receives or sends messages.
enum class ConnectorMode { Source, Destination };
/// The state that a channel enters when it is deployed.
enum class InitialState { Started, Paused, Stopped };
/// The data type of a custom metadata column.
enum class MetaDataColumnType { String, Number, Boolean, Timestamp };
/// Returns the name used in channel files, such as "STRING".
QByteArray metaDataColumnTypeName(MetaDataColumnType type);
/// The inverse of metaDataColumnTypeName(). Returns nothing for an unknown name.
std::optional<MetaDataColumnType> metaDataColumnTypeFromName(QByteArrayView name);
/// Returns whether `name` has only ASCII letters, digits and underscores, and starts with a letter.
bool isColumnIdentifier(const QString &name);
/// Returns whether the message store uses this column name itself. Ignores case.
bool isReservedColumnName(const QString &name);

/// How a filter rule is combined with the rules before it.
enum class RuleOperator { None, And, Or };

/// A custom metadata column, filled from the map variable `mappingName`.
struct MetaDataColumn
{
    QString name; ///< In upper case.
    MetaDataColumnType type = MetaDataColumnType::String;
    QString mappingName;

    bool operator==(const MetaDataColumn &) const = default;
};

/// A filter rule or transformer step.
struct ScriptElement
{
    QByteArray className; ///< The OIE class, which is also the element name.
    QString name;
    QString sequenceNumber; ///< "0", or "0-1" inside an Iterator.
    bool enabled = true;
    RuleOperator ruleOperator = RuleOperator::None; ///< Used by rules only.
    PropertyTree properties; ///< The complete element.
};

/// A data type and its settings.
struct DataTypeConfig
{
    QString name; ///< For example "HL7V2", "XML" or "EDI/X12".
    PropertyTree properties; ///< `<inboundProperties>` or `<outboundProperties>`.
};

/// A transformer or response transformer, with its steps in execution order.
struct TransformerConfig
{
    std::vector<ScriptElement> steps;
    DataTypeConfig inbound;
    DataTypeConfig outbound;
    QByteArray inboundTemplate;
    QByteArray outboundTemplate;

    bool hasEnabledStep() const;
};

/// A filter, with its rules in execution order.
struct FilterConfig
{
    std::vector<ScriptElement> rules;

    bool hasEnabledRule() const;
};

/// A source or destination connector with its filter and transformers.
struct ConnectorConfig
{
    MetaDataId metaDataId = 0;
    QString name; ///< Messages always call the source "Source".
    ConnectorMode mode = ConnectorMode::Destination;
    QString transportName; ///< The key in the connector registry.
    bool enabled = true;
    bool waitForPrevious = true; ///< False starts a new destination chain.
    PropertyTree properties; ///< The `<properties>` element.
    TransformerConfig transformer;
    std::optional<TransformerConfig> responseTransformer; ///< Destinations only.
    FilterConfig filter;

    bool isSource() const { return mode == ConnectorMode::Source; }
};

/// The limit for the processing threads of a source and the queue threads of a destination.
constexpr int maxConnectorThreads = 1000;

/// The settings common to all sources (`<sourceConnectorProperties>`).
struct SourceSettings
{
    QString responseVariable = u"None"_s;
    bool respondAfterProcessing = true; ///< False enables the source queue.
    bool processBatch = false;
    bool firstResponse = false;
    int processingThreads = 1;
    int queueBufferSize = 0;

    /// Reads the settings from a connector's `<properties>`. Missing values and malformed numbers
    /// get their defaults; numbers out of range are clamped.
    static SourceSettings from(const PropertyTree &connectorProperties);
};

/// The settings common to all destinations (`<destinationConnectorProperties>`). See
/// docs/reference/queues.md.
struct DestinationSettings
{
    bool queueEnabled = false;
    bool sendFirst = false;
    int retryIntervalMillis = 10000;
    bool regenerateTemplate = false;
    int retryCount = 0;
    bool rotate = false;
    bool includeFilterTransformer = false;
    int threadCount = 1;
    QString threadAssignmentVariable;
    bool validateResponse = false;
    int queueBufferSize = 0;
    bool reattachAttachments = true;

    /// Reads the settings in the same way as SourceSettings::from().
    static DestinationSettings from(const PropertyTree &connectorProperties);
};

/// The JavaScript source of a channel's four scripts, or of the four global scripts.
struct ChannelScripts
{
    QString preprocessing;
    QString postprocessing;
    QString deploy;
    QString undeploy;
};

/// The handler that extracts attachments from incoming messages, and its settings.
struct AttachmentHandlerConfig
{
    /// "None", "Entire Message", "Regex", "JavaScript", "DICOM" or "Custom".
    QString type = u"None"_s;
    QString className;
    QMap<QString, QString> properties;
};

/// The messages of a channel that the Data Pruner may remove. An unset age means never.
struct PruningSettings
{
    std::optional<int> metadataDays; ///< Older messages are removed entirely.
    std::optional<int> contentDays; ///< Older messages lose their content.
    bool archive = true;
    bool pruneErrored = false;
};

/// Which implementation of Java a channel's scripts and connectors use. See docs/reference/java.md.
enum class JavaMode {
    Automatic, ///< The JVM if the channel needs it, otherwise BuiltIn.
    BuiltIn,
    Jvm
};

/// A channel. Only `document` is stored, exported and edited; the other members are parsed from it,
/// so to change a channel, edit the document and parse it again.
struct ChannelConfig
{
    ChannelId id;
    QString name;
    QString description;
    int revision = 0;
    bool enabled = true; ///< Whether the channel can be deployed.
    MetaDataId nextMetaDataId = 1;
    ConnectorConfig source;
    std::vector<ConnectorConfig> destinations; ///< In table order.
    ChannelScripts scripts;
    StorageMode storageMode = StorageMode::Development;
    InitialState initialState = InitialState::Started;
    bool clearGlobalChannelMap = true;
    bool storeAttachments = true;
    bool removeContentOnCompletion = false;
    bool removeOnlyFilteredOnCompletion = false;
    bool removeAttachmentsOnCompletion = false;
    EncryptionSettings encryption = {};
    std::vector<MetaDataColumn> metaDataColumns;
    AttachmentHandlerConfig attachmentHandler;
    std::vector<ChannelId> dependencyIds; ///< Channels that this one depends on.
    std::vector<ChannelId> dependentIds; ///< Channels that depend on this one.
    PruningSettings pruning;
    JavaMode javaMode = JavaMode::Automatic;
    /// The library resources of the channel and of all its enabled connectors, without repeats.
    std::vector<QString> resourceIds;
    PropertyTree document; ///< The complete `<channel>` element.
    Timestamp lastModified = 0; ///< When the channel was last changed. Zero if unknown.

    /// Returns the connector with this ID, or null. The pointer refers into this object.
    const ConnectorConfig *connector(MetaDataId metaDataId) const;
};

/// The position of a destination: its chain and its order in that chain, both counted from 1.
struct ChainPosition
{
    MetaDataId metaDataId = 0;
    int chainId = 0;
    int orderId = 0;
};
/// Returns the enabled destinations grouped into chains. Disabled destinations still start chains,
/// so disabling one never merges two chains. Empty chains are omitted.
std::vector<std::vector<ChainPosition>> destinationChains(const ChannelConfig &channel);

} // namespace millrace
