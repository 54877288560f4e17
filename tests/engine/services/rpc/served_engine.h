// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/services/rpc/server.h"
#include "tests/support/need.h"

#include <QEventLoop>
#include <QThread>

#include <future>

namespace millrace::test {

/// Serves an engine at `path` on a thread of its own, so that a test can block on a call.
class ServedEngine
{
public:
    ServedEngine(const EngineServices &services, const QString &path)
    {
        m_thread.reset(QThread::create([&] {
            rpc::Server server(services);
            need(server.listen(path));
            m_listening.set_value();
            QEventLoop().exec();
        }));
        const std::future<void> isListening = m_listening.get_future();
        m_thread->start();
        isListening.wait();
    }

    ~ServedEngine()
    {
        m_thread->quit();
        m_thread->wait();
    }

private:
    std::promise<void> m_listening;
    std::unique_ptr<QThread> m_thread;
};

} // namespace millrace::test
