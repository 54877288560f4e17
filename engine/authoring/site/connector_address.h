// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/config/channel_config.h"
#include "engine/model/messaging/broker.h"
#include "engine/model/workspace/workspace.h"

namespace millrace::site {

/// Whether the values of the configuration map take the place of their variables.
enum class ConfigurationValues { Omitted, Shown };

/// Where a connector gets or sends its messages, without credentials or queries. A plain value.
struct ConnectorAddress
{
    enum class Kind {
        None, ///< It stays within the engine, as a Channel Writer does.
        Unknown, ///< A script or a plugin decides.
        Listener,
        Host,
        Storage, ///< A folder or queue, which one channel can fill and another empty.
        Other, ///< Such as a database.
    };
    /// Elsewhere means that a variable, a driver or a profile decides.
    enum class Encryption { NoNetwork, None, Tls, Ssh, Elsewhere };

    Kind kind = Kind::None;
    QString protocol = {}; ///< Such as "MLLP" or "SFTP".
    QString place = {}; ///< Such as "ehr:6661", or a local folder.
    QString path = {}; ///< On the server at `place`.
    Encryption encryption = Encryption::NoNetwork;
    bool isComputed = false; ///< The settings and the configuration map do not determine `place`.
};

/// Returns the address in the settings of `connector`. Cannot fail. Thread-safe.
ConnectorAddress addressOf(const ConnectorConfig &connector, const ConfigurationMap &configuration,
                           ConfigurationValues values);

/// Returns the address of a queue or topic of the embedded broker. Thread-safe.
ConnectorAddress addressOf(const broker::DestinationName &destination);
/// Returns the address that an AS4 profile with this URL connects to. Thread-safe.
ConnectorAddress addressOfAs4Partner(const QString &url);

/// Returns a copy of `source` for each topic that it reads, or else only `source`. Thread-safe.
std::vector<ConnectorConfig> splitByAddress(const ConnectorConfig &source);

/// Replaces each `${key}` in `text` that the configuration map has. Thread-safe.
QString withConfiguration(const QString &text, const ConfigurationMap &configuration);

} // namespace millrace::site
