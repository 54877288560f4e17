// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/workspace/endpoint_table.h"

#include <memory>

namespace millrace {

struct CallAnswer;
struct OutsideCall;

/// What an EndpointGate needs of its workspace. Thread-safe.
class EndpointDirectory
{
public:
    enum class Use { Opened, Replayed, Unanswered };

    virtual ~EndpointDirectory() = default;

    virtual Isolation isolation() const = 0;
    virtual void noteUse(const Endpoint &endpoint, const EndpointUser &user, Use use) = 0;
    /// Returns the values that the workspace has for environment variables, by name.
    virtual QMap<QString, QString> variables() const = 0;
    virtual void noteVariable(const QString &name, const EndpointUser &user) = 0;

    // The others are for isolated workspaces only.
    virtual EndpointRoute route(const Endpoint &endpoint) = 0;
    /// Returns a number that changes whenever a target does.
    virtual int targetsVersion() const = 0;
    /// Returns the local address of a listener, which gets one at its first use. Fails with Io.
    virtual Result<HostAndPort> localAddress(const Endpoint &listener) = 0;
    /// Records that this engine listens on `port` for as long as the result exists.
    virtual std::shared_ptr<void> holdPort(quint16 port) = 0;
    virtual bool holdsPort(quint16 port) const = 0;
    virtual std::shared_ptr<const EndpointTable> table() const = 0;
    virtual PathMap pathMap() const = 0;
    /// See UnisolatedCode.
    virtual bool hasConsent(const ChannelId &channel, const QStringList &directUses) const = 0;
    virtual std::vector<DestinationReply> sampleReplies() const = 0;
    /// Returns the answer to `call` in the recordings of `channel`, if they have one.
    virtual std::optional<CallAnswer> replay(const ChannelId &channel, const OutsideCall &call) = 0;
};

/// Says where a connection of a channel or an alert may go. It is asked before a name is resolved,
/// and notes the endpoint for the workspace's list.
///
/// The default belongs to no workspace and changes nothing; that is for connections that are not
/// endpoints. An immutable value that any thread may use.
class EndpointGate
{
public:
    EndpointGate() = default;
    /// `directory` must outlive all uses.
    explicit EndpointGate(EndpointDirectory &directory) : m_directory(&directory) {}

    /// Returns the gate for one user.
    EndpointGate of(EndpointUser user, Endpoint::Role role = Endpoint::Role::Destination) const;
    /// Returns a gate that reaches the site instead of simulating it, to record its answers.
    EndpointGate forRecording() const;

    bool isIsolated() const
    {
        return m_directory && m_directory->isolation() == Isolation::Isolated;
    }
    Endpoint::Role role() const { return m_role; }
    /// Requires isIsolated().
    EndpointDirectory &directory() const { return *m_directory; }

    void note(const Endpoint &endpoint,
              EndpointDirectory::Use use = EndpointDirectory::Use::Opened) const;
    EndpointRoute route(const Endpoint &endpoint) const;
    /// Like route(), for a caller that cannot simulate. Fails with Io, naming the endpoint.
    Result<EndpointRoute> open(const Endpoint &endpoint) const;
    /// Returns the address to connect to. Fails like open().
    Result<HostAndPort> connectAddress(const HostAndPort &configured) const;
    /// Returns the address to listen on. Fails with Io.
    Result<HostAndPort> listenAddress(const HostAndPort &configured) const;

    /// See EndpointDirectory::variables().
    QMap<QString, QString> variables() const;
    /// Returns the saved values, and those of this process for the same names.
    QStringList secretValues() const;
    /// Notes that a script has asked for an environment variable.
    void noteVariable(const QString &name) const;

    /// Compares what decides a route, so that users can share what they have obtained.
    bool operator==(const EndpointGate &other) const
    {
        return m_directory == other.m_directory && m_role == other.m_role
            && m_isRecording == other.m_isRecording;
    }

private:
    EndpointDirectory *m_directory = nullptr;
    EndpointUser m_user;
    Endpoint::Role m_role = Endpoint::Role::Destination;
    bool m_isRecording = false;
};

} // namespace millrace
