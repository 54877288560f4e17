// SPDX-License-Identifier: GPL-3.0-or-later
// Fuzzes the broker's side of an AMQP connection. The input is what a client sends, and the
// connection must end when the client has gone.
#include "engine/base/literals.h"
#include "engine/broker/server/connection.h"
#include "engine/store/sql_message_store.h"
#include "tests/fuzz/fuzz_main.h"

#include <QCoreApplication>
#include <QTemporaryDir>

#include <mutex>

#include <poll.h>

using namespace millrace;
using namespace millrace::broker;

namespace {

class Workspace
{
public:
    Workspace()
        : m_store(SqlMessageStore::open({m_folder.filePath(u"millrace.db"_s)}).value()),
          m_broker(Broker::open({m_store->database(), m_store->writers(), m_store->codec(),
                                 [this](std::function<void()> task) {
                                     const std::lock_guard lock(m_mutex);
                                     m_tasks.push_back(std::move(task));
                                 }})
                       .value())
    {}

    void serve(const QByteArray &input)
    {
        // Small pieces let the broker grant credit before the transfers arrive.
        const qsizetype pieceBytes = 32 + input.size() / 100;
        auto [ours, peer] = Socket::connectedPair().value();
        wire::Connection connection(*m_broker, std::move(ours), {});
        for (qsizetype at = 0; at < input.size() && !connection.isFinished(); at += pieceBytes) {
            peer.send(input.mid(at, pieceBytes), std::chrono::milliseconds(1), m_neverStop);
            step(connection, peer);
        }
        peer.finishSending();
        while (!connection.isFinished() && connection.wantedEvents() != 0)
            step(connection, peer);
        step(connection, peer);
        fuzz::require(connection.id() == 0);
    }

private:
    void step(wire::Connection &connection, Socket &peer)
    {
        connection.handleReadiness(POLLIN);
        std::unique_lock lock(m_mutex);
        const std::vector<std::function<void()>> tasks = std::exchange(m_tasks, {});
        lock.unlock();
        for (const std::function<void()> &task : tasks)
            task();
        connection.service();
        m_broker->flush();
        peer.discardInput();
    }

    const QTemporaryDir m_folder;
    const StopSignal m_neverStop;
    std::mutex m_mutex; ///< Guards m_tasks.
    std::vector<std::function<void()>> m_tasks;
    const std::unique_ptr<SqlMessageStore> m_store;
    const std::unique_ptr<Broker> m_broker;
};

} // namespace

void millrace::fuzz::run(const QByteArray &input)
{
    static char name[] = "fuzz_listener";
    static char *arguments[] = {name};
    static int argumentCount = 1;
    static const QCoreApplication application(argumentCount, arguments);
    // Destinations and messages would otherwise pile up.
    static std::optional<Workspace> workspace;
    static qint64 inputs = 0;
    if (inputs++ % 2000 == 0)
        workspace.emplace();
    workspace->serve(input);
    // Qt SQL's own static objects are younger than `workspace`, and would be destroyed first.
    if (inputs == 1)
        std::atexit([] { workspace.reset(); });
}
