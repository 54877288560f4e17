// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/stoppable_sleep.h"
#include "tests/support/mllp_peer.h"

#include <list>

namespace millrace::test {

/// Connects many clients to a loopback port, none of which ever reads.
class HostileClients
{
public:
    /// Each client sends `start`.
    HostileClients(quint16 port, int count, const QByteArray &start = {})
    {
        for (int i = 0; i < count; ++i)
            m_clients.emplace_back(port).sendRaw(start);
    }

    /// Makes each client send five more bytes per second.
    void trickle()
    {
        m_thread = std::jthread([this](const std::stop_token &stop) {
            while (sleepUnlessStopped(std::chrono::milliseconds(200), stop)) {
                for (MllpClient &client : m_clients)
                    client.sendRaw("x");
            }
        });
    }

    /// Makes each client send as fast as it can, until its connection is closed. Returns when they
    /// have sent a megabyte each.
    void flood()
    {
        const auto sendRound = [this, bytes = QByteArray(1 << 20, 'x')] {
            m_clients.remove_if([&](MllpClient &client) { return !client.sendRaw(bytes); });
        };
        sendRound();
        m_thread = std::jthread([this, sendRound](const std::stop_token &stop) {
            while (!stop.stop_requested() && !m_clients.empty())
                sendRound();
        });
    }

private:
    std::list<MllpClient> m_clients;
    std::jthread m_thread;
};

} // namespace millrace::test
