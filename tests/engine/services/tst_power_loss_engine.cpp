// SPDX-License-Identifier: GPL-3.0-or-later
// Tests end to end over MLLP that a positively acknowledged message and its raw content survive a
// power loss. tests/tools/kill_under_load.py covers kill -9.
#include "engine/base/literals.h"
#include "engine/services/engine.h"
#include "tests/support/mllp_peer.h"
#include "tests/support/paths.h"
#include "tests/support/power_loss_vfs.h"
#include "tests/support/test_main.h"
#include "tests/support/wait.h"

#include <QTemporaryDir>
#include <QtTest>

#include <mutex>
#include <random>
#include <thread>

namespace tst_power_loss_engine {

using namespace millrace;
using namespace millrace::test;

namespace {

QByteArray channelFile(const char *mode, quint16 port, const QString &out)
{
    QFile file(sourcePath("tests/bench/channels/load_%1_8.xml").arg(QLatin1String(mode)));
    if (!file.open(QIODevice::ReadOnly))
        qFatal("no %s", qPrintable(file.fileName()));
    QByteArray xml = file.readAll();
    xml.replace("<port>16700</port>", "<port>" + QByteArray::number(port) + "</port>");
    xml.replace("@OUT@", out.toUtf8());
    return xml;
}

QByteArray adt(const QByteArray &controlId)
{
    return "MSH|^~\\&|A|B|C|D|20260102||ADT^A01|" + controlId
        + "|P|2.5\rPID|1||77^^^H||FAM^GIV\rPV1|1|I\r";
}

// Sends over three connections until it is destroyed, or has sent far more than is waited for.
class Senders
{
public:
    Senders(quint16 port, int round)
    {
        for (int sender = 0; sender < 3; ++sender) {
            const QByteArray prefix = QByteArray::number(round) + '-' + QByteArray::number(sender);
            m_threads.emplace_back(
                [=, this](const std::stop_token &stop) { send(port, prefix, stop); });
        }
    }

    // Returns the control IDs of the messages that have been accepted, once there are `count`.
    std::optional<std::vector<QByteArray>> waitFor(size_t count)
    {
        if (!m_count.waitForAtLeast(count))
            return std::nullopt;
        const std::lock_guard lock(m_mutex);
        return m_acknowledged;
    }

private:
    void send(quint16 port, const QByteArray &prefix, const std::stop_token &stop)
    {
        MllpClient client(port);
        for (int n = 0; n < 200 && !stop.stop_requested(); ++n) {
            const QByteArray controlId = prefix + '-' + QByteArray::number(n);
            const auto reply = client.ask(adt(controlId));
            if (!reply || !reply->contains("MSA|AA|" + controlId))
                return;
            const std::lock_guard lock(m_mutex);
            m_acknowledged.push_back(controlId);
            ++m_count;
        }
    }

    Waitable<size_t> m_count;
    std::mutex m_mutex;
    std::vector<QByteArray> m_acknowledged;
    std::vector<std::jthread> m_threads;
};

} // namespace

class TestPowerLossEngine : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void acknowledgedMessagesSurvive_data();
    void acknowledgedMessagesSurvive();
};

void TestPowerLossEngine::acknowledgedMessagesSurvive_data()
{
    QTest::addColumn<QByteArray>("mode");
    for (const char *mode : {"development", "production", "raw"})
        QTest::newRow(mode) << QByteArray(mode);
}

void TestPowerLossEngine::acknowledgedMessagesSurvive()
{
    QFETCH(QByteArray, mode);
    PowerLossVfs disk; // before any database is opened
    const QTemporaryDir folder;
    EngineOptions options;
    options.dataDir = folder.filePath(u"data"_s);
    auto engine = Engine::open(options);
    QVERIFY(engine);
    const quint16 port = freePort();
    const auto imported = (*engine)
                              ->channels()
                              .importXml(channelFile(mode.constData(), port, folder.path()))
                              .result();
    QVERIFY(imported);
    const ChannelId id = imported->channels.front();
    const auto deployed = (*engine)->deployment().apply(ChannelAction::Deploy, id).result();
    QVERIFY2(deployed, deployed ? "" : qPrintable(deployed.error().message));

    std::mt19937 random(20261130);
    std::vector<QByteArray> promised;
    for (int cut = 0; cut < 6; ++cut) {
        const QTemporaryDir after; // What the disk holds if the power goes now.
        {
            // The senders stop after each cut. Otherwise the store would grow while it is checked,
            // and each check would take several times as long as the one before.
            Senders senders(port, cut);
            // A channel begins to use the journal after 32 messages.
            const auto acknowledged = senders.waitFor(5 + 15 * size_t(cut) + random() % 15);
            QVERIFY(acknowledged);
            promised.insert(promised.end(), acknowledged->begin(), acknowledged->end());
            QVERIFY(disk.saveAfterPowerLoss(options.dataDir, after.path(),
                                            PowerLossVfs::Lost::EverythingUnsynced));
        }
        EngineOptions reopened;
        reopened.dataDir = after.path();
        auto found = Engine::open(reopened);
        QVERIFY2(found, found ? "" : qPrintable(found.error().message));
        QSet<QByteArray> stored;
        const auto ids = (*found)->messages().messageIds(id, 1, 1000000).result();
        QVERIFY(ids);
        for (const MessageId messageId : *ids) {
            const auto message = (*found)->messages().loadMessage(id, messageId).result();
            QVERIFY(message);
            const auto &raw = message->connectorMessages.at(0).raw;
            QVERIFY(raw);
            stored.insert(raw->data.split('|').value(9));
        }
        for (const QByteArray &controlId : promised)
            QVERIFY2(stored.contains(controlId), controlId.constData());
    }
}

MILLRACE_TEST(TestPowerLossEngine)

} // namespace tst_power_loss_engine

#include "tst_power_loss_engine.moc"
