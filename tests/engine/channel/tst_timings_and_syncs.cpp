// SPDX-License-Identifier: GPL-3.0-or-later
// Tests what a channel records about its time, and that it syncs before the effects of scripts.
#include "engine/base/literals.h"
#include "tests/support/forwarding_store.h"
#include "tests/support/pipeline_harness.h"
#include "tests/support/test_main.h"

namespace tst_timings_and_syncs {

using namespace millrace;
using test::PipelineHarness;

class SyncWatcher : public test::ForwardingStore
{
public:
    SyncWatcher(MessageStore &real, std::function<void()> onSync)
        : ForwardingStore(real), m_onSync(std::move(onSync))
    {}
    Result<void> sync() override
    {
        m_onSync();
        return ForwardingStore::sync();
    }

private:
    const std::function<void()> m_onSync;
};

Response accept(const OutgoingMessage &, std::stop_token)
{
    return PipelineHarness::sent();
}

class TestTimingsAndSyncs : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void timeGoesToItsStep()
    {
        PipelineHarness h;
        auto &steps = h.config.source.transformer.steps;
        for (const char *script : {"var n = 1 // No semicolon", "throw 'disabled';",
                                   "java.lang.Thread.sleep(30 * n);", "return;", "throw 'late';"})
            steps.push_back(PipelineHarness::script(script));
        steps[1].enabled = false;
        h.addDestination(u"lab"_s, accept);
        QVERIFY(h.deploy());
        h.process("one");
        h.process("two");

        QStringList rows;
        for (const ChannelTiming &each : h.channel().compiled().timings->totals(h.config.id)) {
            if (each.stage != ChannelTiming::Stage::Storage)
                rows << u"%1 %2 %3"_s.arg(each.metaDataId)
                            .arg(each.stageName(), each.element.label());
            if (each.element.index == 2) {
                QCOMPARE(each.count, 2);
                QVERIFY(each.longestNanoseconds >= 30'000'000);
                QVERIFY(each.totalNanoseconds >= 60'000'000);
            }
        }
        QCOMPARE(rows,
                 (QStringList{u"0 transformer "_s, u"0 transformer step 1 'step'"_s,
                              u"0 transformer step 3 'step'"_s, u"0 transformer step 4 'step'"_s,
                              u"1 transformer "_s, u"1 sending "_s}));
    }

    void syncsOnlyBeforeEffects_data()
    {
        QTest::addColumn<QByteArray>("script");
        QTest::addColumn<QString>("syncs"); // What the file has at each one.
        QTest::newRow("no effect") << QByteArray("$c('key', 1);") << "-,-";
        QTest::newRow("file") << QByteArray("write('a'); write('b');") << "-,ab";
        QTest::newRow("routing between files")
            << QByteArray("write('a'); router.routeMessage('other', 'x'); write('b');") << "-,a,ab";
    }
    // The send needs a sync only if the script has had none. The last one precedes the reply.
    void syncsOnlyBeforeEffects()
    {
        QFETCH(QByteArray, script);
        QFETCH(QString, syncs);
        const QTemporaryDir folder;
        const QString path = folder.filePath(u"effect"_s);
        QStringList seen;
        PipelineHarness h({}, {}, 0);
        h.route = [](const ChannelId &, const RawMessage &) { return std::optional<Response>(); };
        h.useStore([&](MessageStore &real) {
            return std::make_unique<SyncWatcher>(real, [&] {
                QFile file(path);
                seen << (file.open(QIODevice::ReadOnly) ? QString::fromUtf8(file.readAll())
                                                        : u"-"_s);
            });
        });
        h.addDestination(u"lab"_s, accept)
            .transformer.steps.push_back(
                PipelineHarness::script("function write(text) { FileUtil.write('" + path.toUtf8()
                                        + "', true, text); }" + script));
        QVERIFY(h.deploy());
        QCOMPARE(h.process("one").connectorMessages.back().status, MessageStatus::Sent);
        QCOMPARE(seen.join(u','), syncs);
    }

    void syncsTheLastResultBeforeAnEffectOfThePostprocessor()
    {
        const QTemporaryDir folder;
        const QString path = folder.filePath(u"effect"_s);
        QList<bool> hadEffect; // At each sync.
        PipelineHarness h({}, {}, 0);
        h.useStore([&](MessageStore &real) {
            return std::make_unique<SyncWatcher>(real, [&] { hadEffect << QFile::exists(path); });
        });
        h.addDestination(u"lab"_s, accept);
        h.config.scripts.postprocessing = u"FileUtil.write('%1', true, 'a');"_s.arg(path);
        QVERIFY(h.deploy());
        h.process("one");
        // These precede the send, the effect and the reply.
        QCOMPARE(hadEffect, (QList{false, false, true}));
    }
};

MILLRACE_TEST(TestTimingsAndSyncs)

} // namespace tst_timings_and_syncs

#include "tst_timings_and_syncs.moc"
