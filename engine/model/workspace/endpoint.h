// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// What the channels of a workspace use outside it, and what stands for that here. All types are
/// plain values, and the numbers of the enums in an EndpointRule are stored. See
/// docs/reference/endpoints.md.

#include "engine/base/ids.h"

#include <QMap>
#include <QStringList>

#include <optional>
#include <vector>

namespace millrace {

/// Whether a workspace reaches only what its user has redirected. It is fixed at its creation.
enum class Isolation { Ordinary, Isolated };

/// A host and a TCP port.
struct HostAndPort
{
    QString host;
    quint16 port = 0;

    /// Reads "host:port" or "[::1]:port".
    static std::optional<HostAndPort> parse(const QString &text);
    /// Reverses parse(), with the host in lower case.
    QString text() const;
    /// Returns whether the host means this machine, without resolving it.
    bool isLoopback() const;
    bool operator==(const HostAndPort &) const = default;
};

/// A host and port, a database or a folder, as the channels name it.
struct Endpoint
{
    enum class Kind {
        Listener, ///< Such as "0.0.0.0:6661".
        Host, ///< Such as "ehr.example.org:6661".
        Database, ///< Such as "postgresql://db1/orders". One in a file counts as its Folder.
        Folder, ///< Such as "/data/in", "C:\\hl7" or "sftp://lab.example.org/results".
        Script, ///< A source that polls by running a script. The address is the channel's ID.
    };
    /// A source takes its messages away from the site, so it has a row of its own.
    enum class Role { Source, Destination };

    Kind kind = Kind::Host;
    Role role = Role::Destination; ///< Destination includes scripts and alerts.
    QString address = {}; ///< Has no credentials. Empty if it is not known without a message.

    static Endpoint ofListener(const HostAndPort &address);
    static Endpoint ofHost(const HostAndPort &address, Role role);
    static Endpoint ofDatabase(const QString &jdbcUrl, Role role);
    static Endpoint ofFolder(const QString &path, Role role);

    bool operator==(const Endpoint &) const = default;
    bool operator<(const Endpoint &other) const;
};

/// What the user has chosen for an endpoint. The default is what it has without a choice.
struct EndpointRule
{
    /// What a simulated receiver does.
    enum class Behavior { Accepts, Refuses, IsDown };

    Endpoint endpoint;
    /// What stands for the endpoint: "host:port" for a Listener or Host, a JDBC URL, or an absolute
    /// local folder. Empty if it is not redirected.
    QString target = {};
    QString user = {}; ///< For a database. The channel's own account is never sent to `target`.
    /// Unset when it is read. Saving it unset keeps it, unless `target` changes.
    std::optional<QString> password = {};
    Behavior behavior = Behavior::Accepts;

    bool operator==(const EndpointRule &) const = default;
};

/// What happens when an endpoint is used.
enum class EndpointHandling {
    Real, ///< Only in an ordinary workspace, and for the workspace's own broker.
    Unmapped, ///< A Windows folder that an ordinary workspace cannot use yet.
    Local, ///< A listener, a sender that follows one, or a folder beside the workspace.
    Idle, ///< A source that does not poll or connect.
    Simulated,
    Redirected, ///< Includes a mapped folder.
};

/// Something that uses an endpoint.
struct EndpointUser
{
    enum class Kind { Connector, Script, Alerts, Publisher, As4 };

    Kind kind = Kind::Connector;
    ChannelId channel = {}; ///< Empty for a global script and for the last three kinds.
    MetaDataId connector = 0;
    QString place = {}; ///< For a Script, such as "step 2 'edit', line 3". May be empty.

    bool operator==(const EndpointUser &) const = default;
};

/// A row of the list of endpoints.
struct EndpointRow
{
    EndpointRule rule;
    EndpointHandling handling = EndpointHandling::Real;
    QString here = {}; ///< The address or absolute folder in use, if Local or Redirected.
    std::vector<EndpointUser> users = {}; ///< Empty if only its rule is left.
    qint64 waiting = 0; ///< The messages in the queues of the destinations among `users`.
    /// The calls since the engine's start that failed because it is simulated. Their messages have
    /// the warning `simulated-endpoint`, whose first argument is the endpoint's address.
    qint64 unanswered = 0;
    qint64 replayed = 0; ///< Likewise, the calls that got a recorded answer.
    bool isMissing = false; ///< For a folder that a source reads, and that does not exist.

    bool operator==(const EndpointRow &) const = default;
};

/// An environment variable that scripts ask for, or that the workspace has a value for. The value
/// is a secret, and is never read back.
struct EnvironmentVariable
{
    /// Where the value comes from that a deployed script gets.
    enum class Origin { None, Process, Workspace };

    QString name;
    Origin origin = Origin::None;
    bool isSaved = false; ///< Whether the workspace has a value, even if that of the process wins.
    std::vector<EndpointUser> users = {};

    bool operator==(const EnvironmentVariable &) const = default;
};

/// Returns whose value of the variable `name` counts, given those that a workspace has `saved`. It
/// is that of this process, unless the workspace is isolated or the process has none.
EnvironmentVariable::Origin originOfVariable(const QString &name,
                                             const QMap<QString, QString> &saved,
                                             Isolation isolation);

/// What the simulated receiver of a destination answers in an isolated workspace. It is not a part
/// of the channel.
struct DestinationReply
{
    ChannelId channel;
    MetaDataId destination = 0;
    QByteArray content = {};

    bool operator==(const DestinationReply &) const = default;
};

/// Returns the content that `replies` has for a destination, or an empty one.
QByteArray sampleReplyOf(const std::vector<DestinationReply> &replies, const ChannelId &channel,
                         MetaDataId destination);

/// The endpoints of a workspace.
struct EndpointList
{
    std::vector<EndpointRow> rows = {}; ///< Sorted by role, kind and address.
    QString filesFolder = {}; ///< Contains all Local folders. Empty in an ordinary workspace.
    std::vector<EnvironmentVariable> variables = {}; ///< Sorted by name.
    std::vector<DestinationReply> replies = {};

    bool operator==(const EndpointList &) const = default;
};

/// What becomes of the messages that wait for an endpoint when it is redirected.
enum class WaitingMessages { Undecided, Send };

/// A channel, or the global scripts, with code that an isolated workspace cannot contain.
struct UnisolatedCode
{
    ChannelId channel; ///< Empty for the global scripts.
    QString name;
    bool usesJvm = false; ///< Otherwise it only starts programs.
    /// The Java classes that it names for files, the network and programs, sorted.
    QStringList directUses = {};
    bool hasConsent = false;

    bool operator==(const UnisolatedCode &) const = default;
};

} // namespace millrace
