// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/budget.h"
#include "engine/channel/attachment/attachment_handler.h"
#include "engine/channel/destination.h"
#include "engine/channel/faults/unstored_failures.h"
#include "engine/channel/filter_transformer.h"
#include "engine/channel/hosting/channel_connector_context.h"
#include "engine/channel/hosting/connector_host.h"
#include "engine/channel/monitoring/timings.h"
#include "engine/channel/monitoring/work_list.h"
#include "engine/channel/reprocessing/channel_inputs.h"
#include "engine/channel/scripts/script_clock.h"
#include "engine/channel/spi/connector_registry.h"
#include "engine/channel/wait_graph.h"
#include "engine/channel/warnings/channel_wording.h"
#include "engine/channel/warnings/late_warnings.h"
#include "engine/channel/warnings/message_warnings.h"
#include "engine/datatype/data_type.h"
#include "engine/model/config/channel_config.h"
#include "engine/model/workspace/java_settings.h"
#include "engine/script/script_pool.h"
#include "engine/store/message_store.h"

#include <memory>
#include <optional>
#include <vector>

namespace millrace {

class AnalysisCache;
class CrashCounts;
class EventBus;
class StoreOutage;

/// In a Preview, each message is finished on the thread that dispatches it: chains run one after
/// another, a queue makes one attempt, and retries do not wait.
enum class Execution { Deployed, Preview };

/// The engine facilities that a channel uses. Everything referenced must outlive the channel.
struct ChannelServices
{
    MessageStore &store;
    const ConnectorRegistry &connectors;
    const DataTypeRegistry &dataTypes;
    ConnectorHost &host;
    SharedMap &globalMap;
    const ConfigurationValues &configurationMap;
    ScriptLimits scriptLimits;
    ChannelScripts globalScripts = {}; ///< The global preprocessor and postprocessor.
    EventBus *events = nullptr; ///< May be null.
    ScriptServices scriptServices = {};
    std::vector<CodeTemplate> codeTemplates = {}; ///< Available to the channel's scripts.
    /// All resources of the workspace, with absolute directories.
    std::vector<LibraryResource> resources = {};
    /// Shared by all channels that can route to each other.
    std::shared_ptr<WaitGraph> waits = std::make_shared<WaitGraph>();
    CrashCounts *crashCounts = nullptr; ///< May be null.
    ScriptPoolOptions scriptPool = {};
    Execution execution = Execution::Deployed;
    WarningPolicy warningPolicy = {};
    /// The titles of the CSV header that the source expects, with an empty text for each that no
    /// mapping table uses.
    QStringList mappedTitles = {};
    /// A secret, without which the digests of ChannelInputs would confirm a guessed password.
    QByteArray digestKey = {};
    std::shared_ptr<AnalysisCache> analyses = {}; ///< Of code templates. Set only for validation.
    bool hasDatabaseServer = false; ///< Whether the workspace's database can be unreachable.
};

/// Destinations that run one after another. Different chains run in parallel.
struct Chain
{
    int id = 0; ///< Starts at 1.
    std::vector<Destination *> destinations;
};

/// How payloads are split when Process Batch is on.
struct Batching
{
    BatchFormat format;
    ScriptId script; ///< Valid if the format splits by script.
};

/// A channel's configuration with its compiled scripts, data types and connectors, as produced by
/// buildChannel(). The members do not change afterward, so all of the channel's threads read them
/// without locking. Raw pointers are not owned.
struct CompiledChannel
{
    ChannelConfig config;
    bool isFromBridgeLink = false;
    StorageSettings storage;
    SourceSettings sourceSettings;
    BudgetLimits budget = {}; ///< For each stage of a message.
    Execution execution = Execution::Deployed;
    WarningPolicy warningPolicy;
    QStringList mappedTitles; ///< See ChannelServices.
    QString threadSuffix; ///< "<channel> (<id>)", for thread names.
    ChannelInputs inputs;
    ChannelWording wording;

    JavaChoice java;
    std::unique_ptr<ScriptPool> scripts;
    ScriptId preprocessor;
    ScriptId postprocessor;
    ScriptId deployScript;
    ScriptId undeployScript;
    ScriptId globalPreprocessor;
    ScriptId globalPostprocessor;

    std::unique_ptr<AttachmentHandler> attachmentHandler;
    std::unique_ptr<DataType> sourceInbound; ///< Generates acknowledgments.
    std::optional<Batching> batching;
    std::unique_ptr<FilterTransformer> sourceFilterTransformer;
    /// Declared before the connectors, which refer to them.
    std::vector<std::unique_ptr<ChannelConnectorContext>> connectorContexts;
    std::unique_ptr<SourceConnector> source;
    std::vector<std::unique_ptr<Destination>> destinations; ///< Enabled ones, in order.
    std::vector<Chain> chains;
    std::vector<DestinationName> destinationNames; ///< Only the enabled ones, as in OIE.

    SharedMap *globalChannelMap = nullptr;
    SharedMap *globalMap = nullptr;
    const ConfigurationValues *configurationMap = nullptr;
    ConnectorHost *host = nullptr;
    MessageStore *store = nullptr;
    StoreOutage *storeOutage = nullptr; ///< Set by the Channel, which owns it.
    std::shared_ptr<WorkList> work = std::make_shared<WorkList>();
    std::unique_ptr<ScriptClock> scriptClock = std::make_unique<ScriptClock>();
    std::unique_ptr<Timings> timings = std::make_unique<Timings>();
    std::unique_ptr<LoggedWarnings> loggedWarnings = std::make_unique<LoggedWarnings>();
    std::unique_ptr<UnstoredFailures> unstoredFailures = std::make_unique<UnstoredFailures>();
    std::shared_ptr<LateWarnings::Registry> lateWarnings =
        std::make_shared<LateWarnings::Registry>();
    EventBus *events = nullptr;
    ScriptServices scriptServices;
    std::shared_ptr<WaitGraph> waits;
    CrashCounts *crashCounts = nullptr;
};

} // namespace millrace
