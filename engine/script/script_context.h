// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/ids.h"
#include "engine/model/config/bridgelink.h"
#include "engine/model/diagnostics/diagnostic.h"
#include "engine/model/message/message.h"
#include "engine/model/monitoring/event.h"
#include "engine/model/values/value.h"
#include "engine/script/script_services.h"
#include "engine/script/shared_map.h"

#include <QCryptographicHash>
#include <QHash>
#include <QString>

#include <algorithm>
#include <functional>
#include <memory>
#include <mutex>
#include <vector>

namespace millrace {

/// Holds the configuration map. Saving replaces the whole map, and a running script keeps the
/// version it started with. Thread-safe.
class ConfigurationValues
{
public:
    std::shared_ptr<const ValueMap> current() const
    {
        const std::lock_guard lock(m_mutex);
        return m_values;
    }
    void replace(ValueMap values)
    {
        const QByteArray digest = QCryptographicHash::hash(mapToStored(values),
                                                           QCryptographicHash::Sha256);
        auto replacement = std::make_shared<const ValueMap>(std::move(values));
        const std::lock_guard lock(m_mutex);
        m_values.swap(replacement);
        m_digest = m_values->isEmpty() ? QByteArray() : digest;
    }
    /// Returns a value that is the same exactly if the map is.
    QByteArray digest() const
    {
        const std::lock_guard lock(m_mutex);
        return m_digest;
    }

private:
    mutable std::mutex m_mutex;
    /// Guarded by m_mutex.
    std::shared_ptr<const ValueMap> m_values = std::make_shared<const ValueMap>();
    QByteArray m_digest; ///< Guarded by m_mutex.
};

/// The variable maps that a script can access. The raw pointers are not owned, and null means that
/// the map is unavailable. Writing to a read-only map fails the script.
struct ScriptMaps
{
    ValueMap *source = nullptr; ///< Read-only, except through destinationSet.
    ValueMap *connector = nullptr;
    ValueMap *channel = nullptr;
    ValueMap *response = nullptr;
    bool channelIsReadOnly = false;
    SharedMap *globalChannel = nullptr;
    SharedMap *global = nullptr;
    std::shared_ptr<const ValueMap> configuration;
    QString serverId = {}; ///< Identifies the workspace that the maps belong to.
    bool hasBridgeLinkNames = false; ///< See isBridgeLinkChannel().

    /// Returns the key under which the connector map has a variable that no map has as `name`.
    QString fallbackKey(const QString &name) const
    {
        return hasBridgeLinkNames ? oieVariableName(name) : name;
    }

    /// Looks up `key` in the global channel, global and configuration maps, in that order. Returns
    /// a null Value if none has it.
    Value shared(const QString &key) const
    {
        for (const SharedMap *map : {globalChannel, global}) {
            if (const Value value = map ? map->get(key) : Value(); !value.isNull())
                return value;
        }
        return configuration ? configuration->value(key) : Value();
    }
};

/// Implements `router.routeMessage()`: sends a message to another channel and waits for the
/// response, if that channel gives one.
using ScriptRouter = std::function<std::optional<Response>(const QString &channelNameOrId,
                                                           bool byId, RawMessage message)>;

/// Gives scripts access to stored attachments, for AttachmentUtil. Each call is a separate
/// transaction on the script's thread and can fail with Io or Corrupt.
class ScriptAttachments
{
public:
    virtual ~ScriptAttachments() = default;
    /// Returns an empty list for an unknown channel or message.
    virtual Result<std::vector<AttachmentInfo>> list(const ChannelId &channelId,
                                                     MessageId messageId) = 0;
    /// Fails with NotFound if the attachment does not exist.
    virtual Result<Attachment> read(const ChannelId &channelId, MessageId messageId,
                                    const QString &id) = 0;
    /// Inserts or replaces an attachment. Fails with NotFound for an unknown channel or message.
    virtual Result<void> store(const ChannelId &channelId, MessageId messageId,
                               Attachment attachment) = 0;
    /// Returns `text` with its attachment tokens replaced, as when the given message is sent.
    virtual Result<QByteArray> reattached(MessageId messageId, const QByteArray &text,
                                          Reattach what) = 0;
};

/// Publishes an error event, which can trigger alerts. Must not block.
using ScriptErrorReport = std::function<void(ErrorEventType type, const QString &error)>;

/// Implements `replacer.replaceValues()`: expands `${...}` with `variables`, the shared maps in
/// `maps`, and `message`, which may be null. Fails if the template does.
using ScriptReplacer =
    std::function<Result<QByteArray>(const QByteArray &text, const ConnectorMessage *message,
                                     const ScriptMaps &maps, const ValueMap &variables)>;

/// Identifies an enabled destination, so that scripts can refer to it by name.
struct DestinationName
{
    MetaDataId metaDataId = 0;
    QString name;
};

/// What the query script of a Database Reader returned.
struct ScriptRows
{
    std::vector<ValueObject> rows = {}; ///< Column names are in lower case.
    bool isList = false; ///< A list of maps, rather than a result set.
};

/// What the post-process step of a Database Reader runs for. Each member may be null.
struct ProcessedRows
{
    const ValueObject *row = nullptr; ///< The variable `resultMap`, with names in lower case.
    const std::vector<ValueObject> *all = nullptr; ///< The variable `results`.

    /// Returns the value in `row` of the column `name`, in any case, or null.
    const Value *column(const QString &name) const
    {
        if (!row)
            return nullptr;
        const auto found = std::ranges::find(*row, name.toLower(), &ValueObject::value_type::first);
        return found == row->end() ? nullptr : &found->second;
    }
};

/// The result of a listener's authentication script.
struct ScriptVerdict
{
    bool isAccepted = false;
    Value headers = {}; ///< For the response: names with a value or a list of values.
};

class OwnOutputCheck;

/// The environment of one script run. The caller owns everything that the raw pointers refer to and
/// keeps it alive during the run. Used by one thread.
struct ScriptContext
{
    ChannelId channelId; ///< Empty in the global deploy and undeploy scripts.
    QString channelName;
    ScriptMaps maps;
    const ConnectorMessage *connectorMessage = nullptr; ///< Null in deploy scripts.
    const Message *message = nullptr; ///< Set for postprocessors.
    std::vector<DestinationName> destinations;
    bool mayEditDestinationSet = false; ///< True before the destinations are chosen.
    ScriptServices services;
    ScriptRouter router;
    /// Called before anything that may have an effect outside the engine. Blocks until the work
    /// that has led to this run is on disk. Returns false if the script must stop. May be null.
    std::function<bool()> beforeEffect;
    /// Called like `beforeEffect`, unless the script is only going to read files. May be null.
    std::function<void()> noteEffect;
    ScriptReplacer replacer;
    std::shared_ptr<ScriptAttachments> attachments;
    /// In an attachment script, receives what is in `mirth_attachments` when the script ends.
    std::vector<Attachment> *extracted = nullptr;
    ScriptErrorReport report;
    std::function<void(const Diagnostic &)> warn; ///< Adds a warning to the message. May be null.
    /// In the global postprocessor, the response of the channel's postprocessor.
    const std::optional<Response> *postprocessorResponse = nullptr;
    ValueMap variables; ///< Extra variables that the data type gives a batch script.
    /// If Durable, the files that the script changed are synced before its run ends.
    Durability fileDurability = Durability::Durable;
    ProcessedRows processedRows = {}; ///< `$()` searches the row after all maps.
    const char *loggerName = nullptr; ///< If set, replaces the name that the kind of run implies.
    /// If set, receives the reason when the script is abandoned. A halt must then not leave the
    /// message for recovery, where it would hang again.
    QString *abandonment = nullptr;
    /// Receives each text that the script has read with `JSON.parse()`. May be null.
    std::function<void(const QByteArray &)> parsedJson = {};
    /// Receives text that the script has read from outside its message, such as the cells of a
    /// query or decoded bytes. May be null.
    std::function<void(const QByteArray &)> readOutsideText = {};
    /// Returns a function like `warn` that any thread may call after the run. May be null.
    std::function<std::function<void(const Diagnostic &)>()> warnLater = {};
    /// Returns the time, in a millisecond that no other message of the channel gets. It can block
    /// briefly. If it is null, scripts read wallClockTime().
    std::function<Timestamp()> uniqueTime = {};
    /// Called if a destination's script sends to an endpoint that is simulated. May be null.
    std::function<void()> noteSimulatedSend = {};
    /// Called when the script first uses an error that `router` has returned for this target. May
    /// be null.
    std::function<void(const QString &)> noteRoutingErrorRead = {};
    /// Returns whether the channel has a destination of this name, even a disabled one. May be
    /// null.
    std::function<bool(const QString &)> isDestination = {};
    /// If set, it gets the text of each call to a simulated endpoint, instead of the log.
    std::function<void(const QByteArray &)> listSimulatedCall = {};
    /// Judges what the script writes to files, databases and connections by itself. May be null.
    std::shared_ptr<OwnOutputCheck> ownOutput = {};

    void reportError(ErrorEventType type, const QString &error) const
    {
        if (report)
            report(type, error);
    }
};

} // namespace millrace
