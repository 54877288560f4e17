// SPDX-License-Identifier: GPL-3.0-or-later
// Tests that events reach their subscribers in order without blocking the publisher.
#include "engine/base/literals.h"
#include "engine/model/event_bus/event_bus.h"
#include "tests/support/test_main.h"

#include <QtTest>

#include <atomic>
#include <condition_variable>

namespace tst_event_bus {

using namespace millrace;

namespace {

ServerEvent named(const QString &name)
{
    ServerEvent event;
    event.name = name;
    return event;
}

// Collects the names of server events; with a gate, only while it is open.
class Collector
{
public:
    EventBus::Handler handler()
    {
        return [this](const EventBus::Events &events) -> Result<void> {
            std::unique_lock lock(m_mutex);
            ++m_calls;
            m_changed.notify_all();
            m_changed.wait(lock, [this] { return m_open; });
            for (const auto &event : events)
                m_names << std::get<ServerEvent>(*event).name;
            return outcome;
        };
    }
    void close() { set(false); }
    void open() { set(true); }
    void waitForCall()
    {
        std::unique_lock lock(m_mutex);
        m_changed.wait(lock, [this] { return m_calls > 0; });
    }
    QStringList names() const
    {
        const std::lock_guard lock(m_mutex);
        return m_names;
    }
    Result<void> outcome;

private:
    void set(bool open)
    {
        const std::lock_guard lock(m_mutex);
        m_open = open;
        m_changed.notify_all();
    }
    mutable std::mutex m_mutex;
    std::condition_variable m_changed;
    QStringList m_names;
    int m_calls = 0;
    bool m_open = true;
};

} // namespace

class tst_EventBus : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void eachListenerGetsItsKindsInOrder()
    {
        EventBus bus;
        Collector servers;
        std::atomic<int> errors = 0;
        auto first = bus.listen(u"first"_s, {EventKind::Server}, servers.handler());
        auto second = bus.listen(u"second"_s, {EventKind::Error, EventKind::DeployedState},
                                 [&errors](const EventBus::Events &events) -> Result<void> {
                                     errors += int(events.size());
                                     return {};
                                 });
        bus.publish(named(u"a"_s));
        bus.publish(ErrorEvent());
        bus.publish(named(u"b"_s));
        bus.publish(DeployedStateEvent());
        bus.publish(MessageCountEvent()); // nobody's
        bus.publish(named(u"c"_s));
        first.reset(); // Pending events are handled before destruction.
        second.reset();
        QCOMPARE(servers.names(), QStringList({u"a"_s, u"b"_s, u"c"_s}));
        QCOMPARE(errors.load(), 2);
        bus.publish(named(u"d"_s)); // and nothing after
        QCOMPARE(servers.names().size(), 3);
    }

    void blockedListenerDoesNotBlockOthers()
    {
        EventBus bus;
        Collector stuck, other;
        stuck.close();
        auto first = bus.listen(u"stuck"_s, {EventKind::Server}, stuck.handler(), 10);
        auto second = bus.listen(u"other"_s, {EventKind::Server}, other.handler(), 1000);
        bus.publish(named(u"first"_s));
        stuck.waitForCall(); // it holds the first one; ten more may wait
        for (int i = 0; i < 50; ++i)
            bus.publish(named(QString::number(i)));
        second.reset();
        QCOMPARE(other.names().size(), 51);
        stuck.open();
        first.reset();
        QCOMPARE(stuck.names().size(), 11); // the rest was dropped, newest first
        QCOMPARE(stuck.names().last(), u"9"_s);
    }

    void listenerContinuesAfterFailure()
    {
        EventBus bus;
        Collector failing;
        failing.outcome = Error{ErrorCode::Io, u"no"_s};
        auto listener = bus.listen(u"failing"_s, {EventKind::Server}, failing.handler());
        bus.publish(named(u"a"_s));
        failing.waitForCall();
        bus.publish(named(u"b"_s));
        listener.reset();
        QCOMPARE(failing.names().size(), 2);
    }

    void aHandlerMayPublish()
    {
        EventBus bus;
        Collector servers;
        auto log = bus.listen(u"log"_s, {EventKind::Server}, servers.handler());
        auto alerts = bus.listen(u"alerts"_s, {EventKind::Error},
                                 [&bus](const EventBus::Events &) -> Result<void> {
                                     bus.publish(named(u"Alert Dispatched"_s));
                                     return {};
                                 });
        bus.publish(ErrorEvent());
        alerts.reset();
        log.reset();
        QCOMPARE(servers.names(), QStringList{u"Alert Dispatched"_s});
    }

    void namesOfTypes()
    {
        for (int i = 0; i <= int(ErrorEventType::UndeployScript); ++i)
            QCOMPARE(errorEventTypeFromName(errorEventTypeName(ErrorEventType(i))),
                     std::optional(ErrorEventType(i)));
        QVERIFY(!errorEventTypeFromName(u"TRANSFORMERS"_s));
        QCOMPARE(
            errorMessageLine(
                u"Transformer error\nERROR SOURCE:\tstep 1\nERROR MESSAGE:\tTypeError: x\n at y"_s),
            u"TypeError: x"_s);
        QCOMPARE(errorMessageLine(u"Connection refused\nmore"_s), u"Connection refused"_s);
        QCOMPARE(kindOf(Event(ServerEvent())), EventKind::Server);
        QCOMPARE(kindOf(Event(MessageCountEvent())), EventKind::MessageCount);
    }
};

MILLRACE_TEST(tst_EventBus)

} // namespace tst_event_bus

#include "tst_event_bus.moc"
