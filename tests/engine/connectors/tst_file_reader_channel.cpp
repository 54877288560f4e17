// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/base/literals.h"
#include "engine/connectors/builtin_connectors.h"
#include "tests/engine/connectors/connector_fixture.h"
#include "tests/support/pipeline_harness.h"
#include "tests/support/test_main.h"
#include "tests/support/wait.h"

#include <QDateTime>
#include <QDir>
#include <QTemporaryDir>

namespace tst_file_reader_channel {

using namespace millrace;
using namespace millrace::test;

// A File Reader in a deployed channel, over a real store.
class tst_FileReaderChannel : public QObject
{
    Q_OBJECT

private:
    std::unique_ptr<QTemporaryDir> m_dir;
    std::unique_ptr<PipelineHarness> m_pipeline;
    std::mutex m_mutex;
    QByteArrayList m_sent; // guarded by m_mutex

    QString path(const QString &name) const { return m_dir->filePath(name); }
    int filesIn(const QString &folder) const
    {
        return int(QDir(path(folder)).entryList(QDir::Files).size());
    }

    void write(const QString &name, const QByteArray &content) const
    {
        QFile file(path(u"in/"_s + name));
        QVERIFY(file.open(QIODevice::WriteOnly));
        file.write(content);
    }

    QByteArrayList sent()
    {
        const std::lock_guard lock(m_mutex);
        return m_sent;
    }

    // Polls m_dir/in every 20 ms and moves to m_dir/done.
    void useFileReader(const QByteArrayList &changes = {})
    {
        PropertyTree properties = defaultProperties(u"FileReceiverProperties"_s);
        for (const QByteArray &change :
             QByteArrayList{
                 "host=" + path(u"in"_s).toUtf8(), "pollConnectorProperties/pollOnStart=true",
                 "pollConnectorProperties/pollingFrequency=20", "checkFileAge=false", "sortBy=name",
                 "afterProcessingAction=MOVE", "moveToDirectory=" + path(u"done"_s).toUtf8()}
                 + changes)
            properties.set(change.left(change.indexOf('=')), change.mid(change.indexOf('=') + 1));
        m_pipeline->config.source.transportName = u"File Reader"_s;
        m_pipeline->config.source.properties = properties;
    }

    Response keep(const OutgoingMessage &message)
    {
        const std::lock_guard lock(m_mutex);
        m_sent.append(message.value("template"));
        return PipelineHarness::sent();
    }

private Q_SLOTS:
    void init()
    {
        m_sent.clear();
        m_dir = std::make_unique<QTemporaryDir>();
        QVERIFY(QDir().mkpath(path(u"in"_s)));
        m_pipeline = std::make_unique<PipelineHarness>(std::vector<ConnectorType>{
            *builtinConnectors().find(u"File Reader"_s, ConnectorMode::Source)});
    }
    void cleanup() { m_pipeline.reset(); }

    void sourceMapAndThread()
    {
        m_pipeline->config.source.transformer.steps = {PipelineHarness::script(
            "msg = msg + ' ' + sourceMap.get('originalFilename') + ' ' + $('pollComplete');")};
        m_pipeline->addDestination(
            u"Lab"_s,
            [this](const OutgoingMessage &message, std::stop_token) { return keep(message); });
        useFileReader();
        write(u"a.txt"_s, "hello");
        QVERIFY(m_pipeline->deploy().ok());
        QTRY_COMPARE_WITH_TIMEOUT(filesIn(u"done"_s), 1, pollTimeoutMs);
        QCOMPARE(sent(), QByteArrayList{"hello a.txt true"});
    }

    // The response of a destination decides, though nobody gets it.
    void anErrorOfTheDestinationMovesTheFile()
    {
        m_pipeline->addDestination(u"Lab"_s, [](const OutgoingMessage &, std::stop_token) {
            return PipelineHarness::failed(MessageStatus::Error, u"no"_s);
        });
        useFileReader({"sourceConnectorProperties/responseVariable=d1", "errorResponseAction=MOVE",
                       "errorMoveToDirectory=" + path(u"bad"_s).toUtf8()});
        write(u"a.txt"_s, "hello");
        QVERIFY(m_pipeline->deploy().ok());
        QTRY_COMPARE_WITH_TIMEOUT(filesIn(u"bad"_s), 1, pollTimeoutMs);
        const Message message = m_pipeline->load(1);
        const ConnectorMessage *source = m_pipeline->connectorMessage(message, 0);
        QCOMPARE(source->sendAttempts, 0);
        QVERIFY(source->response && source->response->status == MessageStatus::Error);
    }

    void aMoveToNameThatIsTooLongIsReplaced()
    {
        m_pipeline->addDestination(
            u"Lab"_s,
            [this](const OutgoingMessage &message, std::stop_token) { return keep(message); });
        useFileReader({"moveToFileName=${originalFilename}.done"});
        write(QString(253, QLatin1Char('a')), "hello");
        QVERIFY(m_pipeline->deploy().ok());
        QTRY_COMPARE_WITH_TIMEOUT(filesIn(u"done"_s), 1, pollTimeoutMs);
        QCOMPARE(sent(), QByteArrayList{"hello"});
    }

    void anErrorInsideABatchMovesTheFile()
    {
        m_pipeline->config.source.transformer.inbound.properties.set("batchProperties/batchScript",
                                                                     "return reader.readLine();");
        m_pipeline->addDestination(u"Lab"_s, [](const OutgoingMessage &message, std::stop_token) {
            return message.value("template") == "bad"
                ? PipelineHarness::failed(MessageStatus::Error, u"no"_s)
                : PipelineHarness::sent();
        });
        useFileReader({"sourceConnectorProperties/processBatch=true",
                       "sourceConnectorProperties/responseVariable=d1", "errorResponseAction=MOVE",
                       "errorMoveToDirectory=" + path(u"bad"_s).toUtf8()});
        write(u"a.txt"_s, "good\nbad\ngood\n");
        write(u"b.txt"_s, "good\n");
        QVERIFY(m_pipeline->deploy().ok());
        QTRY_VERIFY_WITH_TIMEOUT(QFile::exists(path(u"done/b.txt"_s)), pollTimeoutMs);
        QVERIFY(QFile::exists(path(u"bad/a.txt"_s)));
    }

    void aBatchIsSplitWhileItIsRead()
    {
        m_pipeline->config.source.transformer.inbound.properties.set("batchProperties/batchScript",
                                                                     "return reader.readLine();");
        m_pipeline->config.source.transformer.steps = {PipelineHarness::script(
            "msg = msg + ' ' + sourceMap.get('batchSequenceId') + sourceMap.get('batchComplete') + "
            "sourceMap.get('originalFilename');")};
        m_pipeline->addDestination(
            u"Lab"_s,
            [this](const OutgoingMessage &message, std::stop_token) { return keep(message); });
        useFileReader(
            {"sourceConnectorProperties/processBatch=true", "charsetEncoding=ISO-8859-1"});
        write(u"a.txt"_s, "M\xfcller\nMeier\n");
        write(u"b.txt"_s, "");
        write(u"c.txt"_s, "last");
        QVERIFY(m_pipeline->deploy().ok());
        QTRY_COMPARE_WITH_TIMEOUT(filesIn(u"done"_s), 3, pollTimeoutMs);
        QCOMPARE(
            sent(),
            (QByteArrayList{"M\xc3\xbcller 1falsea.txt", "Meier 2truea.txt", "last 1truec.txt"}));
    }

    // Messages before the mistake are processed and stay; the file is an error.
    void aBatchThatFails()
    {
        m_pipeline->config.source.transformer.inbound.properties.set(
            "batchProperties/batchScript",
            "var line = reader.readLine(); if (line == 'bad') throw new Error('bad line'); return "
            "line;");
        m_pipeline->addDestination(
            u"Lab"_s,
            [this](const OutgoingMessage &message, std::stop_token) { return keep(message); });
        useFileReader({"sourceConnectorProperties/processBatch=true", "errorReadingAction=MOVE",
                       "errorMoveToDirectory=" + path(u"bad"_s).toUtf8()});
        write(u"a.txt"_s, "one\ntwo\nbad\nthree\n");
        QVERIFY(m_pipeline->deploy().ok());
        QTRY_COMPARE_WITH_TIMEOUT(filesIn(u"bad"_s), 1, pollTimeoutMs);
        QCOMPARE(sent(), (QByteArrayList{"one", "two"}));
        QCOMPARE(m_pipeline->events().filter(u"bad line"_s).size(), 1);
    }

    // In Raw mode, the source map and custom metadata columns must survive reloading the source
    // queue from disk.
    void rawStorageWithASourceQueueKeepsSourceMaps()
    {
        constexpr int count = 20;
        Gate allStored;
        m_pipeline->config.storageMode = StorageMode::Raw;
        m_pipeline->config.metaDataColumns = {
            {u"FILE"_s, MetaDataColumnType::String, u"originalFilename"_s}};
        m_pipeline->config.source.transformer.steps = {
            PipelineHarness::script("msg = msg + ' ' + sourceMap.get('originalFilename');")};
        m_pipeline->addDestination(u"Lab"_s, [&](const OutgoingMessage &message, std::stop_token) {
            allStored.wait(); // the buffer is full by then, the rest is on disk only
            return keep(message);
        });
        useFileReader({"sourceConnectorProperties/respondAfterProcessing=false",
                       "sourceConnectorProperties/queueBufferSize=5"});
        QByteArrayList expected;
        for (int i = 1; i <= count; ++i) {
            const QString name = u"%1.txt"_s.arg(i, 2, 10, QLatin1Char('0'));
            write(name, "content");
            expected.append("content " + name.toUtf8());
        }
        QVERIFY(m_pipeline->deploy().ok());
        QTRY_COMPARE_WITH_TIMEOUT(filesIn(u"done"_s), count, pollTimeoutMs);
        allStored.open();
        QVERIFY(m_pipeline->waitForSends(expected.size()));
        QCOMPARE(sent(), expected);
        m_pipeline->channel().stop();
        for (int i = 1; i <= count; ++i) {
            const Message message = m_pipeline->load(i);
            const ConnectorMessage *source = m_pipeline->connectorMessage(message, 0);
            const QString name = u"%1.txt"_s.arg(i, 2, 10, QLatin1Char('0'));
            QCOMPARE(source->sourceMap.value(u"originalFilename"_s).toText(), name);
            QCOMPARE(source->metaData.value(u"FILE"_s).toText(), name);
            QVERIFY(source->status == MessageStatus::Transformed);
        }
    }
};

MILLRACE_TEST(tst_FileReaderChannel)

} // namespace tst_file_reader_channel

#include "tst_file_reader_channel.moc"
