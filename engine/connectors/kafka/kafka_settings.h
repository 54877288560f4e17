// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Reads the settings that the Kafka connectors share. The functions can be called from any thread.

#include "engine/base/result.h"
#include "engine/model/config/property_tree.h"
#include "engine/model/workspace/endpoint_gate.h"
#include "engine/net/tls.h"

#include <map>

namespace millrace::kafka {

/// Configuration properties of librdkafka, by name.
using Properties = std::map<QByteArray, QByteArray>;

/// How to reach a cluster. A plain value.
struct ClientSettings
{
    /// Reads all but `tls` and `gate`. Fails with Invalid, starting with the key of a setting.
    static Result<ClientSettings> from(const PropertyTree &properties);

    std::vector<HostAndPort> servers;
    QByteArray saslMechanism = {}; ///< Empty without a login.
    QByteArray username = {};
    QByteArray password = {};
    Properties tuning = {};
    SharedTls tls = {};
    EndpointGate gate = {};
};

/// Returns the items of a setting that separates them with commas.
QStringList commaSeparated(const PropertyTree &properties, QByteArrayView key);
/// Fails with Invalid, starting with `key`, unless Kafka allows `name` for a topic.
Result<void> checkTopicName(const QString &key, const QString &name);

} // namespace millrace::kafka
