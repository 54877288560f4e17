// SPDX-License-Identifier: GPL-3.0-or-later

// Saves that name their Original, from the engine's own process and from an attached client.

#include "engine/authoring/alerts.h"
#include "engine/services/rpc/remote_engine.h"
#include "tests/engine/services/folder_fixture.h"
#include "tests/engine/services/rpc/served_engine.h"
#include "tests/support/test_main.h"

namespace tst_concurrent_saves {

using namespace millrace;
using namespace millrace::test;

struct Clients
{
    Clients() { require(remote.attached()); }

    TestWorkspace workspace;
    const QString path = workspace.path(u"socket"_s);
    ServedEngine served{workspace->services(), path};
    rpc::RemoteEngine remote{[socket = path] { return rpc::Transport::toSocket(socket); }};
};

// In each trial, two clients append a letter to the `text` of the same version at once. Exactly one
// must be refused, and must succeed after reading again.
template<typename Read, typename Text, typename Save>
void checkNothingIsLost(Clients &clients, Read read, Text text, Save save)
{
    constexpr int trials = 100;
    const EngineServices &local = clients.workspace->services();
    const EngineServices &attached = clients.remote.services();
    const auto append = [&](const EngineServices &services, const auto &original, char letter) {
        auto edited = original;
        text(edited) += QLatin1Char(letter);
        return save(services, edited, original);
    };
    for (int trial = 0; trial < trials; ++trial) {
        const auto original = read(local);
        const auto first = append(attached, original, 'x');
        const auto second = append(local, original, 'y');
        QVERIFY(first.result().ok() != second.result().ok());
        const bool hasFirstWon = first.result().ok();
        const auto refused = (hasFirstWon ? second : first).result();
        QCOMPARE(refused.error().code, ErrorCode::Conflict);
        const EngineServices &loser = hasFirstWon ? local : attached;
        require(append(loser, read(loser), hasFirstWon ? 'y' : 'x'));
    }
    auto stored = read(local);
    QCOMPARE(text(stored).count(u'x'), trials);
    QCOMPARE(text(stored).count(u'y'), trials);
}

class TestConcurrentSaves : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void settings()
    {
        Clients clients;
        checkNothingIsLost(
            clients,
            [](const EngineServices &from) { return from.configuration.workspaceSettings(); },
            [](WorkspaceSettings &value) -> QString & { return value.smtpPassword; },
            [](const EngineServices &to, const auto &edited, const auto &original) {
                return to.configuration.saveWorkspaceSettings(edited, original);
            });
    }

    void resources()
    {
        Clients clients;
        ConfigurationService &service = clients.workspace->configuration();
        std::vector<LibraryResource> initial = service.resources();
        initial.front().description.clear();
        require(service.saveResources(initial, Unconditional()));
        checkNothingIsLost(
            clients, [](const EngineServices &from) { return from.configuration.resources(); },
            [](std::vector<LibraryResource> &all) -> QString & { return all.front().description; },
            [](const EngineServices &to, const auto &edited, const auto &original) {
                return to.configuration.saveResources(edited, original);
            });
    }

    void alerts()
    {
        Clients clients;
        ConfigurationService &service = clients.workspace->configuration();
        const Alert added = authoring::newAlert(u"A"_s);
        require(service.saveAlert(added, Original<Alert>::absent()));
        QVERIFY(!service.saveAlert(added, Original<Alert>::absent()).result());
        checkNothingIsLost(
            clients, [](const EngineServices &from) { return from.configuration.alerts().at(0); },
            [](Alert &alert) -> QString & { return alert.name; },
            [](const EngineServices &to, const auto &edited, const auto &original) {
                return to.configuration.saveAlert(authoring::withUpdatedDocument(edited), original);
            });
    }

    void savedTests()
    {
        Clients clients;
        clients.workspace.save(sampleChannel("a", "A"));
        require(clients.workspace->services().tests.saveTest(
            u"a"_s, {.name = u"T"_s, .input = "in", .ignored = {u"source/channelMap/k"_s}},
            Unconditional()));
        checkNothingIsLost(
            clients,
            [](const EngineServices &from) { return require(from.tests.tests(u"a"_s)).at(0); },
            [](ChannelTest &saved) -> QString & { return saved.ignored.first(); },
            [](const EngineServices &to, const auto &edited, const auto &original) {
                return to.tests.saveTest(u"a"_s, edited, original);
            });
    }

    // Saving counts the revisions of libraries and groups.
    void unansweredSavesOfOneEditorDoNotConflict()
    {
        Clients clients;
        ConfigurationService &service = clients.remote.services().configuration;
        std::vector<CodeTemplateLibrary> libraries;
        std::vector<ChannelGroup> groups;
        std::vector<QFuture<Result<void>>> saves;
        for (int i = 0; i < 4; ++i) {
            const std::vector nextLibraries{sampleLibrary(u"l"_s, QByteArray::number(i))};
            saves.push_back(service.saveCodeTemplateLibraries(
                nextLibraries, std::exchange(libraries, nextLibraries)));
            std::vector<ChannelGroup> nextGroups(1);
            nextGroups[0].id = u"g"_s;
            nextGroups[0].name = u"Group %1"_s.arg(i);
            saves.push_back(
                service.saveChannelGroups(nextGroups, std::exchange(groups, nextGroups)));
        }
        for (const auto &save : saves)
            require(save);
        QVERIFY(service.codeTemplateLibraries() != libraries);
        QCOMPARE(service.channelGroups().at(0).name, u"Group 3"_s);
    }

    void consecutiveSavesOfAChannelDoNotConflict()
    {
        Clients clients;
        ChannelService &service = clients.remote.services().channels;
        Original<ChannelConfig> original = Original<ChannelConfig>::absent();
        for (const char *name : {"A", "B", "B", "C"}) {
            require(service.saveChannel(require(authoring::readChannel(sampleChannel("a", name))),
                                        original));
            original = require(service.channelConfig(u"a"_s));
        }
        QCOMPARE(original.item()->name, u"C"_s);
    }
};

MILLRACE_TEST(TestConcurrentSaves)

} // namespace tst_concurrent_saves

#include "tst_concurrent_saves.moc"
