// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/base/literals.h"
#include "engine/channel/wait_graph.h"
#include "tests/support/test_main.h"

#include <QtTest>

namespace tst_wait_graph {

using namespace millrace;
using Wait = WaitGraph::Wait;

class tst_WaitGraph : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    // A deploy script waits for the only permit of x, whose holder waits for b to start with a.
    void aStartWaitsOnlyForItsOwnAndTheGlobalScripts()
    {
        const auto closesCycle = [](const ChannelId &scriptChannel) {
            MessageTrail script, message;
            script.channelId = scriptChannel;
            script.isLifecycleScript = true;
            message.channelId = u"x"_s;
            message.permitLimit = 1;
            WaitGraph graph;
            const WaitGraph::Wait forPermit(graph, &script, WaitGraph::Wait::For::Permit, {u"x"_s});
            return WaitGraph::Wait(graph, &message, WaitGraph::Wait::For::Transition, {u"b"_s},
                                   {u"a"_s, u"b"_s})
                .closesCycle();
        };
        QVERIFY(closesCycle(u"a"_s));
        QVERIFY(closesCycle({}));
        QVERIFY(!closesCycle(u"unrelated"_s));
    }

    void aCycleNeedsEveryPermit()
    {
        WaitGraph graph;
        const MessageTrail first{u"a"_s, 2}, second{u"a"_s, 2}, inB{u"b"_s, 1};
        const Wait chain(graph, &first, Wait::For::Permit, {u"b"_s});
        const Wait parallelChain(graph, &first, Wait::For::Permit, {u"b"_s});
        const Wait back(graph, &inB, Wait::For::Permit, {u"a"_s});
        QVERIFY(!back.closesCycle());
        const Wait last(graph, &second, Wait::For::Permit, {u"b"_s});
        QVERIFY(last.closesCycle());
    }

    void aBacklogWaitsOnlyForItsOwnMessage()
    {
        WaitGraph graph;
        const MessageTrail direct{u"a"_s, 4};
        const MessageTrail queued{.channelId = u"a"_s, .isFromSourceQueue = true};
        const Wait behind(graph, &direct, Wait::For::SourceQueue, {u"a"_s});
        QVERIFY(!behind.closesCycle());
        QVERIFY(Wait(graph, &queued, Wait::For::SourceQueue, {u"a"_s}).closesCycle());
    }

    void aQueueHoldsNoPermit()
    {
        WaitGraph graph;
        const MessageTrail queued{u"a"_s, 0};
        const Wait wait(graph, &queued, Wait::For::Permit, {u"a"_s});
        QVERIFY(!wait.closesCycle());
    }

    void aCycleThroughATransitionIsBrokenThere()
    {
        WaitGraph graph;
        const MessageTrail recovered{u"a"_s, 0}, inB{u"b"_s, 1}, inC{u"c"_s, 1};
        std::optional<Wait> start;
        start.emplace(graph, &inB, Wait::For::Transition, std::set<ChannelId>{u"a"_s});
        const Wait permit(graph, &recovered, Wait::For::Permit, {u"b"_s});
        QVERIFY(!permit.closesCycle());
        const Wait bystander(graph, &inC, Wait::For::Transition, {u"a"_s});
        QVERIFY(!bystander.closesCycle());
        start.emplace(graph, &inB, Wait::For::Transition, std::set<ChannelId>{u"a"_s});
        QVERIFY(start->closesCycle());
    }
};

MILLRACE_TEST(tst_WaitGraph)

} // namespace tst_wait_graph

#include "tst_wait_graph.moc"
