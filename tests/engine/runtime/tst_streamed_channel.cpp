// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/base/literals.h"
#include "engine/channel/spi/streamed_attachments.h"
#include "engine/connectors/channel/channel_writer.h"
#include "engine/connectors/connector_portability.h"
#include "engine/connectors/file/file_reader.h"
#include "engine/connectors/file/file_writer.h"
#include "engine/model/settings/property_values.h"
#include "engine/runtime/jobs/message_files.h"
#include "engine/store/message_cursor.h"
#include "engine/store/spool/spool.h"
#include "engine/testing/stored_input.h"
#include "engine/workspace/reserved_files.h"
#include "tests/engine/store/spool/sample_content.h"
#include "tests/support/pipeline_harness.h"
#include "tests/support/test_main.h"

#include <QTemporaryDir>

namespace tst_streamed_channel {

using namespace millrace;
using namespace millrace::test;

const QByteArray content = sampleBytes(300'000);

struct Fixture : PipelineHarness
{
    Fixture()
        : PipelineHarness(
              {FileReader::descriptor(), FileWriter::descriptor(), ChannelWriter::descriptor()})
    {
        config.storeAttachments = true;
    }

    PropertyTree &add(const ConnectorType &type)
    {
        ConnectorConfig &destination = addDestination(QString::number(config.destinations.size()),
                                                      {});
        destination.transportName = type.transportName;
        destination.properties = {"properties", {{"class", type.propertiesClass}}, {}, {}};
        destination.properties.set(type.payloadKey, "${message.encodedData}");
        return destination.properties;
    }
    PropertyTree &addWriter(const QByteArray &name)
    {
        PropertyTree &properties = add(FileWriter::descriptor());
        properties.set("host", QFile::encodeName(files.path()));
        properties.set("outputPattern", name);
        return properties;
    }
    PropertyTree &readFiles(const QByteArray &action)
    {
        config.source.transportName = u"File Reader"_s;
        PropertyTree &properties = config.source.properties;
        properties.set("host", QFile::encodeName(files.path()));
        properties.set("fileFilter", "in");
        properties.set("checkFileAge", "false");
        properties.set("afterProcessingAction", action);
        properties.set("errorReadingAction", "DELETE");
        properties.set("pollConnectorProperties/pollOnStart", "true");
        properties.set("pollConnectorProperties/pollingFrequency", "20");
        properties.set(streamingKey, "true");
        return properties;
    }
    static RawMessage message(const Blob &blob = Blob(content))
    {
        RawMessage raw;
        raw.attachments = {{Attachment::newId(), u"image/png"_s, {}, blob}};
        raw.content = '<' + localAttachmentToken(raw.attachments.front().id) + '>';
        return raw;
    }
    Result<MessageId> send(const RawMessage &raw)
    {
        const auto result = channel().dispatchPayload(raw, Channel::Admission::Normal);
        return result ? Result<MessageId>(result->messageId) : result.error();
    }
    QByteArray output(const char *name) const
    {
        return fileContent(files.filePath(QString::fromUtf8(name)));
    }
    ~Fixture() override
    {
        if (isDeployed)
            channel().stop();
    }
    QString start()
    {
        const Result<void> deployed = deploy();
        isDeployed = deployed.ok();
        return deployed ? QString() : deployed.error().message;
    }

    QTemporaryDir files;
    bool isDeployed = false;
};

const QByteArray framed = '<' + content + '>';

class TestStreamedChannel : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void fileWriterWritesRawBytesInAllModes()
    {
        Fixture f;
        f.addWriter("append");
        f.addWriter("replace").set("outputAppend", "false");
        f.addWriter("temporary").set("temporary", "true");
        f.addWriter("queued").set("destinationConnectorProperties/queueEnabled", "true");
        f.addWriter("tokens").set("destinationConnectorProperties/reattachAttachments", "false");
        QCOMPARE(f.start(), QString());
        QVERIFY(f.channel().stopConnector(4));
        const RawMessage raw = f.message();
        QVERIFY(f.send(raw) && f.send(raw));
        QCOMPARE(f.start(), QString());
        QVERIFY(f.waitForQueues());
        QVERIFY(f.output("append") == framed.repeated(2));
        QVERIFY(f.output("replace") == framed);
        QVERIFY(f.output("temporary") == framed);
        QVERIFY(f.output("queued") == framed.repeated(2));
        QVERIFY(f.output("tokens").startsWith("<${ATTACH:" + f.config.id.toUtf8()));
        const Message stored = f.load(1);
        QVERIFY(stored.connectorMessages[1].sent->data.contains(
            localAttachmentToken(raw.attachments.front().id)));
    }

    void aDamagedAttachmentIsAnErrorAndLeavesNothingBehind()
    {
        Fixture f;
        f.addWriter("out").set("destinationConnectorProperties/queueEnabled", "true");
        QCOMPARE(f.start(), QString());
        QVERIFY(f.channel().stopConnector(1) && f.send(f.message()));
        const QString data = filesIn(QFileInfo(f.store().database()).path() + u"/spool"_s).back();
        QVERIFY(overwrite(data, fileContent(data).chopped(1)));
        QVERIFY(f.channel().startConnector(1) && f.waitForQueues());
        QCOMPARE(f.load(1).connectorMessages[1].status, MessageStatus::Error);
        QCOMPARE(f.output("out"), QByteArray());
    }

    void everythingElseGetsBase64UpToTheLimit()
    {
        Fixture f;
        QByteArrayList sent;
        f.addDestination(u"Memory"_s, [&](const OutgoingMessage &message, std::stop_token) {
            sent << message.value("template");
            return f.sent();
        });
        f.config.source.transformer.steps.push_back(
            f.script("try { if (!$g('hasFailed')) channelMap.put('size', '' + "
                     "getAttachments().get(0).getContent().length); }"
                     " catch (e) { channelMap.put('size', '' + e); $g('hasFailed', true); }"));
        QCOMPARE(f.start(), QString());
        QVERIFY(f.send(f.message()));
        const QByteArray expected = '<' + content.toBase64() + '>';
        QVERIFY(sent == QByteArrayList{expected});
        QCOMPARE(f.load(1).connectorMessages[0].channelMap.value(u"size"_s).toText(), u"400000"_s);
        const auto reader = f.store().openReader();
        const auto exported = [&](MessageId id) {
            MessageCursor cursor(*reader, f.config.id, {&id, 1});
            return *nextDocument(cursor, *reader)->attachments.at(0).streamed;
        };
        QVERIFY(*exported(1).read(1 << 20) == content);
        QVERIFY(draftFromStore(*reader, f.config, 1)->test.input == expected);

        QVERIFY(f.store().spool().keep(u"x"_s, Blob(content.repeated(10))));
        Blob large;
        while (large.size() <= BudgetLimits().memoryBytes)
            large += *f.store().spool().open(u"x"_s);
        QVERIFY(f.send(f.message(large)));
        QCOMPARE(sent.size(), 1);
        const Message stored = f.load(2);
        const QString reason = u"can be loaded into memory"_s;
        QVERIFY(stored.connectorMessages[0].channelMap.value(u"size"_s).toText().contains(reason));
        QVERIFY(stored.connectorMessages[1].processingError.contains(u"could not be read"));
        QVERIFY(f.send(f.message(large)));
        QVERIFY(f.load(3).connectorMessages[1].processingError.contains(reason));
        QCOMPARE(exported(2).size(), large.size());
    }

    void reprocessingAndRoutingPassItOn()
    {
        Fixture target;
        target.config.attachmentHandler.type = u"Entire Message"_s;
        target.config.removeAttachmentsOnCompletion = true;
        target.addWriter("out");
        QCOMPARE(target.start(), QString());
        Fixture f;
        f.route = [&](const ChannelId &, RawMessage raw) -> Result<std::optional<Response>> {
            raw.trail = nullptr;
            const Result<MessageId> id = target.send(raw);
            return id ? Result<std::optional<Response>>(std::optional<Response>()) : id.error();
        };
        f.add(ChannelWriter::descriptor()).set("channelId", "target");
        QCOMPARE(f.start(), QString());
        RawMessage raw = f.message();
        QVERIFY(f.send(raw));
        raw.attachments.clear();
        for (const auto how : {Reprocessing::Target::Overwrite, Reprocessing::Target::NewMessage}) {
            raw.reprocessing = Reprocessing{1, how};
            const Result<MessageId> id = f.send(raw);
            QVERIFY(id && f.load(*id).attachments.at(0).isStreamed);
        }
        QVERIFY(target.output("out") == framed.repeated(3));
        // One for each message, and one for the run that was overwritten.
        QTRY_COMPARE_WITH_TIMEOUT(f.store().spool().list(u"attachments"_s).size(), 3,
                                  pollTimeoutMs);
        QTRY_VERIFY_WITH_TIMEOUT(target.store().spool().list(u"attachments"_s).isEmpty(),
                                 pollTimeoutMs);
    }

    void anInputIsDispatchedOnce()
    {
        Fixture f;
        RawMessage raw = f.message();
        raw.inputId = u"input"_s;
        bool wasRecorded = false;
        f.addDestination(u"Probe"_s, [&](const OutgoingMessage &, std::stop_token) {
            wasRecorded =
                f.store().openReader()->batchPosition(f.config.id, raw.inputId)->has_value();
            return f.sent();
        });
        f.addWriter("out");
        QCOMPARE(f.start(), QString());
        QCOMPARE(f.send(raw).value(), 1);
        QVERIFY(wasRecorded);
        QVERIFY(f.store().removeMessages({f.config.id, {1}}));
        QCOMPARE(f.start(), QString());
        QCOMPARE(f.send(raw).value(), 1);
        QVERIFY(f.output("out") == framed);
        f.channel().compiled().connectorContexts.front()->forgetInput(raw.inputId);
        QCOMPARE(f.send(raw).value(), 2);
    }

    void aChannelThatWouldLoseItRefusesIt()
    {
        Fixture f;
        f.config.storeAttachments = false;
        QCOMPARE(f.start(), QString());
        QVERIFY(f.send(f.message()).error().message.contains(u"does not store attachments"));
        f.readFiles("NONE");
        QVERIFY(f.start().contains(u"does not store attachments"));
        f.config.source.properties.set("sourceConnectorProperties/processBatch", "true");
        const auto settings = FileReaderSettings::from(f.config.source.properties);
        QVERIFY(!settings && settings.error().message.contains(u"cannot be split"));
    }

    void fileReaderKeepsTheFileWhileTheSpoolIsFull()
    {
        Fixture f;
        f.readFiles("DELETE");
        f.addWriter("out");
        f.store().spool().setQuota(1000);
        QVERIFY(overwrite(f.files.filePath(u"in"_s), content));
        QCOMPARE(f.start(), QString());
        QTRY_VERIFY_WITH_TIMEOUT(f.events().join(u' ').contains(u"quota"), pollTimeoutMs);
        QVERIFY(f.output("in") == content);
        f.store().spool().setQuota(0);
        QTRY_VERIFY_WITH_TIMEOUT(!QFile::exists(f.files.filePath(u"in"_s)), pollTimeoutMs);
        QVERIFY(f.output("out") == content);
    }

    void fileReaderRepeatsOnlyAFileThatIsLeftInPlace()
    {
        Fixture f;
        // The name is refused, so the file stays as if the engine had crashed before moving it.
        f.readFiles("MOVE").set("moveToFileName", QByteArray(300, 'x'));
        f.addWriter("out");
        QVERIFY(overwrite(f.files.filePath(u"in"_s), content));
        QCOMPARE(f.start(), QString());
        QTRY_VERIFY_WITH_TIMEOUT(f.events().join(u' ').contains(u"could not be moved"),
                                 pollTimeoutMs);
        f.readFiles("DELETE");
        QCOMPARE(f.start(), QString());
        QTRY_VERIFY_WITH_TIMEOUT(!QFile::exists(f.files.filePath(u"in"_s)), pollTimeoutMs);
        QVERIFY(f.output("out") == content);

        f.channel().stop();
        QVERIFY(overwrite(f.files.filePath(u"in"_s), "again"));
        f.readFiles("NONE");
        QCOMPARE(f.start(), QString());
        QVERIFY(f.waitForCommit([&] { return f.output("out").endsWith("againagain"); }));
    }

    void theSettingExistsOnlyWhileItIsOn()
    {
        const ConnectorType type = FileReader::descriptor();
        PropertyTree properties;
        applySettingChanges(type, properties, {{streamingKey, "true"}});
        QCOMPARE(connectorPortabilityProblems(type, properties).size(), size_t(1));
        applySettingChanges(type, properties, {{streamingKey, "false"}});
        QVERIFY(!properties.child("streaming"));
    }

    void connectorsCannotEnterTheSpool()
    {
        QTemporaryDir folder;
        Spool spool(folder.filePath(u"spool"_s), SecretKey::generate());
        const ReservedFiles reserved(folder.path(), {});
        QVERIFY(spool.keep(u"a/b"_s, Blob()));
        QVERIFY(QFile::link(folder.filePath(u"spool/a"_s), folder.filePath(u"alias"_s)));
        const auto allows = [&](const char *name) {
            return reserved.check(QFile::encodeName(folder.path()) + '/' + name).ok();
        };
        for (const char *name :
             {"spool", "spool/a/b", "spool/new/x", "alias/b", "alias/x", "missing/../spool/x"})
            QVERIFY2(!allows(name), name);
        QVERIFY(allows("spool2/x") && allows("in/spool/x"));
    }
};

MILLRACE_TEST(TestStreamedChannel)

} // namespace tst_streamed_channel

#include "tst_streamed_channel.moc"
