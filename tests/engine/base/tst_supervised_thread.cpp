// SPDX-License-Identifier: GPL-3.0-or-later
// Tests that blocking calls end or are abandoned, and the clock that notices work without progress.
#include "engine/base/check.h"
#include "engine/base/progress_clock.h"
#include "engine/base/supervised_thread.h"
#include "tests/support/test_main.h"
#include "tests/support/wait.h"

#include <QScopeGuard>

#include <netinet/in.h>
#include <sys/socket.h>
#include <unistd.h>

namespace tst_supervised_thread {

using namespace millrace;
using namespace std::chrono_literals;

// Completes handshakes on loopback, and never says anything.
class SilentServer
{
public:
    SilentServer()
    {
        m_address.sin_family = AF_INET;
        m_address.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
        socklen_t size = sizeof m_address;
        MILLRACE_CHECK(::bind(m_socket, address(), size) == 0 && ::listen(m_socket, 4) == 0
                       && ::getsockname(m_socket, address(), &size) == 0);
    }
    ~SilentServer() { ::close(m_socket); }
    Q_DISABLE_COPY_MOVE(SilentServer)

    // Returns -1 if that fails.
    int connect()
    {
        const int client = ::socket(AF_INET, SOCK_STREAM, 0);
        if (::connect(client, address(), sizeof m_address) == 0)
            return client;
        ::close(client);
        return -1;
    }

private:
    sockaddr *address() { return reinterpret_cast<sockaddr *>(&m_address); }

    const int m_socket = ::socket(AF_INET, SOCK_STREAM, 0);
    sockaddr_in m_address = {};
};

bool never()
{
    return false;
}

Result<void> doNothing()
{
    return {};
}

class tst_SupervisedThread : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void silenceEndsACallAndItsReconnecting()
    {
        SilentServer server;
        std::promise<int> reconnection;
        SupervisedThread thread(u"Silent"_s);
        const auto readAndReconnect = [&]() -> Result<void> {
            const int client = server.connect();
            CallWatch::current()->setTimeout(1ms);
            char byte = 0;
            (void)::recv(client, &byte, 1, 0);
            ::close(client);
            reconnection.set_value(server.connect());
            return {};
        };
        QCOMPARE(thread.call(readAndReconnect, never).error().code, ErrorCode::Timeout);
        QCOMPARE(reconnection.get_future().get(), -1);
        QVERIFY(thread.interruption().stop_requested());
        QCOMPARE(thread.call(doNothing, never).error().code, ErrorCode::Io);
    }

    void aReusedDescriptorIsLeftAlone()
    {
        SilentServer server;
        const auto watch = std::make_shared<CallWatch>();
        const int watched = server.connect(), other = server.connect();
        const auto closeBoth = qScopeGuard([=] { ::close(watched), ::close(other); });
        watch->add(watched);
        QVERIFY(watch->hasSockets());
        ::dup2(other, watched);
        watch->shutDown();
        QCOMPARE(::send(watched, "a", 1, MSG_NOSIGNAL), 1);
    }

    void abandonedCallsAreLimitedForEachLibrary()
    {
        std::promise<void> release;
        const auto hang = [released = release.get_future().share()] {
            released.wait();
            return Result<void>();
        };
        const auto callWith = [](const QString &library) {
            return SupervisedThread(library).call(doNothing, never);
        };
        std::vector<std::future<Result<void>>> calls;
        calls.reserve(SupervisedThread::abandonedLimit);
        for (int i = 0; i < SupervisedThread::abandonedLimit; ++i) {
            calls.push_back(std::async(std::launch::async, [hang] {
                return SupervisedThread(u"Stuck"_s).call(hang, [] { return true; });
            }));
        }
        for (auto &call : calls)
            QCOMPARE(call.get().error().code, ErrorCode::Stopped);
        QVERIFY(callWith(u"Stuck"_s).error().message.contains(u"have not returned"));
        QVERIFY(callWith(u"Other"_s).ok());
        release.set_value();
        QTRY_VERIFY_WITH_TIMEOUT(callWith(u"Stuck"_s).ok(), test::pollTimeoutMs);
    }

    void onlyRunningWorkWithoutProgressIsStalled()
    {
        const auto later = ProgressClock::Clock::now() + 1h;
        ProgressClock clock;
        QVERIFY(!clock.isStalled(later));
        {
            const ProgressClock::Scope running(&clock);
            QVERIFY(clock.isStalled(later));
            {
                const ProgressClock::Scope otherWork;
                QVERIFY(!clock.isStalled(later));
            }
            QVERIFY(clock.isStalled(later));
            ProgressClock::note(later - 1s);
            QVERIFY(!clock.isStalled(later));
        }
        QVERIFY(!clock.isStalled(later + 1h));
    }
};

MILLRACE_TEST(tst_SupervisedThread)

} // namespace tst_supervised_thread

#include "tst_supervised_thread.moc"
