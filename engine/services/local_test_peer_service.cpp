// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/services/local_test_peer_service.h"

#include "engine/services/request_runner.h"
#include "engine/testing/peer/test_listener.h"
#include "engine/testing/peer/test_sender.h"

#include <QUrl>

namespace millrace {

namespace {

// Orders the starts and stops.
const QString testListenerKey = u"testListener"_s;

} // namespace

LocalTestPeerService::LocalTestPeerService(RequestRunner &runner) : m_runner(runner) {}

LocalTestPeerService::~LocalTestPeerService() = default;

QFuture<Result<TestExchange>> LocalTestPeerService::send(const TestRequest &request)
{
    // The other parts of a URL may hold a password or patient data.
    const QUrl url(request.protocol == TestProtocol::Mllp ? u"mllp://"_s + request.address
                                                          : request.address);
    const QString address = url.toString(QUrl::RemoveUserInfo | QUrl::RemovePath | QUrl::RemoveQuery
                                         | QUrl::RemoveFragment);
    return m_runner.runCancelable(
        RequestRunner::Audit{u"Send test message"_s,
                             {{u"address"_s, address},
                              {u"size"_s, QString::number(request.content.size())},
                              {u"count"_s, QString::number(request.count)}}},
        [request](const std::stop_token &stop) { return sendTestMessage(request, stop); });
}

QFuture<Result<void>> LocalTestPeerService::startListener(const TestListenerAddress &address)
{
    const auto start = [this, address] {
        replaceListener(nullptr); // It may hold the port.
        auto listener = std::make_unique<TestListener>([this] {
            const std::lock_guard lock(m_mutex);
            return m_reply;
        });
        Result<void> started = listener->start(address);
        if (started)
            replaceListener(std::move(listener));
        return started;
    };
    return m_runner.change(testListenerKey,
                           {u"Start test listener"_s,
                            {{u"address"_s, u"%1:%2"_s.arg(address.host).arg(address.port)}}},
                           start);
}

QFuture<Result<void>> LocalTestPeerService::stopListener()
{
    return m_runner.change(testListenerKey, {u"Stop test listener"_s}, [this] {
        replaceListener(nullptr);
        return Result<void>();
    });
}

void LocalTestPeerService::setReply(const TestReply &reply)
{
    const std::lock_guard lock(m_mutex);
    m_reply = reply;
}

QFuture<Result<TestListenerNews>> LocalTestPeerService::listenerNews(qint64 revision)
{
    Result<TestListenerNews> news = Error{ErrorCode::Stopped, u"The listener is not running"_s};
    if (const std::lock_guard lock(m_mutex); m_listener)
        news = m_listener->log().since(revision);
    return readyFuture(std::move(news));
}

// The old listener is destroyed outside the lock, because that waits for its threads.
void LocalTestPeerService::replaceListener(std::unique_ptr<TestListener> listener)
{
    const std::lock_guard lock(m_mutex);
    m_listener.swap(listener);
}

} // namespace millrace
