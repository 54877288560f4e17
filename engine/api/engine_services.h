// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/api/channel_service.h"
#include "engine/api/configuration_service.h"
#include "engine/api/deployment_service.h"
#include "engine/api/folder_service.h"
#include "engine/api/history_service.h"
#include "engine/api/message_service.h"
#include "engine/api/monitor_service.h"
#include "engine/api/preview_service.h"
#include "engine/api/storage_service.h"
#include "engine/api/test_peer_service.h"
#include "engine/api/test_service.h"
#include "engine/base/secret_key.h"
#include "engine/model/workspace/endpoint.h"

namespace millrace {

class As4Service;
class BrokerService;
class EndpointService;
class PublisherService;
class ServerService;

/// All services of one engine, for the code that wires up a client. Other classes take only the
/// interfaces that they use. The services must outlive their users.
///
/// These rules let every interface be implemented over a socket:
///
/// - Arguments and results are serializable values, never callbacks or live engine objects.
/// - Methods are thread-safe and do not block. A future may finish on any thread, or be finished
///   already; use whenReady() to receive its result.
/// - Each synchronous getter has a change signal, so a client can cache its value. The value is up
///   to date by the time the future of a change finishes.
/// - Changes to the same item are applied in the order of the calls.
/// - Signals are emitted on the service's thread, batched to about four per second.
/// - Any Result can fail with Io, in addition to the errors that its method documents.
///
/// Each header ends with a list of its methods other than getters, from which services/rpc makes
/// both ends of the socket. An entry has the name, the number of parameters, and what a call can
/// change of the state that clients cache: Nothing, Status or Everything.
struct EngineServices
{
    ChannelService &channels;
    DeploymentService &deployment;
    MessageService &messages;
    ConfigurationService &configuration;
    HistoryService &history;
    FolderService &folder;
    MonitorService &monitor;
    StorageService &storage;
    PreviewService &preview;
    TestService &tests;
    TestPeerService &testPeer;
    BrokerService &broker;
    PublisherService &publisher;
    As4Service &as4;
    ServerService &servers;
    EndpointService &endpoints;
    QString dataDir; ///< The directory of the workspace.
    /// Encrypts a client's copies of unsaved edits. It cannot decrypt the database.
    SecretKey recoveryKey;
    Isolation isolation = Isolation::Ordinary;
    QString serverId = {}; ///< Identifies the workspace, also after its key has been rotated.
};

} // namespace millrace
