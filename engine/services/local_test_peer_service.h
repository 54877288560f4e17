// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/api/test_peer_service.h"

#include <memory>
#include <mutex>

namespace millrace {

class RequestRunner;
class TestListener;

/// Implements TestPeerService for the engine in this process.
///
/// Thread-safe. Errors are returned in the results, as the interface documents.
class LocalTestPeerService final : public TestPeerService
{
public:
    /// `runner` must be shut down before this object is destroyed.
    explicit LocalTestPeerService(RequestRunner &runner);
    ~LocalTestPeerService() override;

    QFuture<Result<TestExchange>> send(const TestRequest &request) override;
    QFuture<Result<void>> startListener(const TestListenerAddress &address) override;
    QFuture<Result<void>> stopListener() override;
    void setReply(const TestReply &reply) override;
    QFuture<Result<TestListenerNews>> listenerNews(qint64 revision) override;

private:
    void replaceListener(std::unique_ptr<TestListener> listener);

    RequestRunner &m_runner;
    std::mutex m_mutex; ///< Guards the members below.
    TestReply m_reply;
    std::unique_ptr<TestListener> m_listener; ///< Declared last because its threads read m_reply.
};

} // namespace millrace
