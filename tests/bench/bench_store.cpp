// SPDX-License-Identifier: GPL-3.0-or-later
// Measures store throughput for a channel with a transformer and two chained destinations: six
// sequential transactions and about 20 rows per message.
//
// bench_store [--dir FOLDER] [--threads 1,2,8] [--modes development,…] [--seconds 3]
// valgrind --tool=callgrind … bench_store --modes development --messages 100
//
// Results are comparable only within one run. Use --messages, a fixed count per sender, to count
// instructions.

#include "engine/base/literals.h"
#include "engine/model/message/content_type.h"
#include "engine/store/sql_message_store.h"

#include <QCommandLineParser>
#include <QCoreApplication>
#include <QDir>
#include <QElapsedTimer>
#include <QFileInfo>
#include <QTemporaryDir>

#include <sys/resource.h>

#include <atomic>
#include <cstdio>
#include <thread>

using namespace millrace;

namespace {

const ChannelId channel = u"5b7f0a52-0000-4000-8000-000000000001"_s;

// Contents of about the size and the redundancy of an ADT^A01 with an HL7 v2 transformer.
struct Samples
{
    QByteArray raw, transformed, encoded, sent;

    explicit Samples(int seed)
    {
        raw = "MSH|^~\\&|ADT1|GOOD HEALTH HOSPITAL|GHH LAB|GHH|20260101120000||ADT^A01^ADT_A01|MSG"
            + QByteArray::number(seed) + "|P|2.5.1\rEVN|A01|20260101120000\rPID|1||"
            + QByteArray::number(100000 + seed)
            + "^^^ADT1^MR||EVERYMAN^ADAM^A^III||19610615|M||C|"
              "2222 HOME STREET^^GREENSBORO^NC^27401-1020|GL|(555) "
              "555-2004|(555)555-2004||S||PATID12345001^2^M10^ADT1^AN^A|444333333|987654^NC\r"
              "NK1|1|NUCLEAR^NELDA^W|SPO^SPOUSE||||NK^NEXT OF "
              "KIN\rPV1|1|I|2000^2012^01||||004777^ATTEND^AARON^A|||SUR||||ADM|A0|\r";
        transformed = "<HL7Message>";
        const QList<QByteArray> segments = raw.split('\r');
        for (const QByteArray &segment : segments) {
            const QList<QByteArray> fields = segment.split('|');
            transformed += "<" + fields[0] + ">";
            for (qsizetype i = 1; i < fields.size(); ++i) {
                const QByteArray tag = fields[0] + "." + QByteArray::number(i);
                transformed += "<" + tag + "><" + tag + ".1>" + fields[i] + "</" + tag + ".1></"
                    + tag + ">";
            }
            transformed += "</" + fields[0] + ">";
        }
        transformed += "</HL7Message>";
        encoded = raw;
        sent =
            "<com.mirth.connect.connectors.file.FileDispatcherProperties version=\"4.5.2\">\n  "
            "<pluginProperties/>\n"
            "  <destinationConnectorProperties version=\"4.5.2\">\n    "
            "<queueEnabled>false</queueEnabled>\n"
            "    <sendFirst>false</sendFirst>\n    "
            "<retryIntervalMillis>10000</retryIntervalMillis>\n    "
            "<regenerateTemplate>false</regenerateTemplate>\n"
            "    <retryCount>0</retryCount>\n    <rotate>false</rotate>\n    "
            "<includeFilterTransformer>false</includeFilterTransformer>\n"
            "    <threadCount>1</threadCount>\n    <threadAssignmentVariable/>\n    "
            "<validateResponse>false</validateResponse>\n"
            "    <resourceIds class=\"linked-hash-map\">\n      <entry>\n        <string>Default "
            "Resource</string>\n        <string>[Default Resource]</string>\n"
            "      </entry>\n    </resourceIds>\n    <queueBufferSize>1000</queueBufferSize>\n    "
            "<reattachAttachments>true</reattachAttachments>\n"
            "  </destinationConnectorProperties>\n  <scheme>FILE</scheme>\n  "
            "<host>/tmp/out</host>\n  <outputPattern>out.txt</outputPattern>\n"
            "  <anonymous>true</anonymous>\n  <username>anonymous</username>\n  "
            "<password>anonymous</password>\n  <timeout>10000</timeout>\n"
            "  <secure>true</secure>\n  <passive>true</passive>\n  "
            "<validateConnection>true</validateConnection>\n  <outputAppend>true</outputAppend>\n"
            "  <template>"
            + raw
            + "</template>\n  "
              "<charsetEncoding>DEFAULT_ENCODING</charsetEncoding>\n</"
              "com.mirth.connect.connectors.file.FileDispatcherProperties>";
    }
};

ConnectorMessage connectorMessage(MessageId id, MetaDataId connector)
{
    ConnectorMessage message;
    message.messageId = id;
    message.metaDataId = connector;
    message.channelId = channel;
    message.connectorName = connector == 0 ? u"Source"_s : u"destination %1"_s.arg(connector);
    message.chainId = connector == 0 ? 0 : 1;
    message.orderId = connector;
    message.receivedDate = 1'767'225'600'000 + id;
    return message;
}

bool sendOne(SqlMessageStore &store, const StorageSettings &settings, const Samples &samples,
             qint64 *commits)
{
    const auto series = std::make_shared<BatchSeries>();
    const Result<MessageId> id = store.nextMessageId(channel);
    if (!id)
        return false;
    const auto commit = [&](WriteBatch batch, bool durable) {
        ++*commits;
        batch.setSeries(series);
        const Result<void> done = store.commit(std::move(batch),
                                               durable ? Durability::Durable : Durability::Relaxed);
        if (!done)
            std::fprintf(stderr, "%s\n", qPrintable(done.error().message));
        return done.ok();
    };
    const auto become = [](WriteBatch &batch, ConnectorMessage &message, MessageStatus status) {
        const MessageStatus previous = std::exchange(message.status, status);
        batch.updateStatus(message, previous);
    };

    ConnectorMessage source = connectorMessage(*id, 0);
    source.sourceMap = {{u"localAddress"_s, u"127.0.0.1"_s},
                        {u"localPort"_s, 6661},
                        {u"remoteAddress"_s, u"127.0.0.1"_s},
                        {u"remotePort"_s, 51234}};
    WriteBatch receive(channel, settings); // T1
    receive.insertMessage(*id, source.receivedDate);
    receive.insertConnectorMessage(source);
    receive.storeSourceMap(source);
    receive.storeContent(source, ContentType::Raw, samples.raw, u"HL7V2"_s);
    if (!commit(std::move(receive), settings.rawDurable))
        return false;

    source.connectorMap = {{u"mirth_source"_s, u"GOOD HEALTH HOSPITAL"_s},
                           {u"mirth_type"_s, u"ADT-A01"_s},
                           {u"mirth_version"_s, u"2.5.1"_s}};
    source.channelMap = {{u"mrn"_s, u"100001"_s}};
    source.metaData = {{u"SOURCE"_s, u"GOOD HEALTH HOSPITAL"_s}, {u"TYPE"_s, u"ADT-A01"_s}};
    WriteBatch processed(channel, settings); // T2
    become(processed, source, MessageStatus::Transformed);
    processed.storeMetaData(source);
    processed.storeMaps(source);
    processed.storeSourceMap(source);
    processed.storeContent(source, ContentType::Transformed, samples.transformed, u"XML"_s);
    processed.storeContent(source, ContentType::Encoded, samples.encoded, u"HL7V2"_s);
    processed.storeErrors(source, ErrorKind::Processing);
    ConnectorMessage destination = connectorMessage(*id, 1);
    destination.channelMap = source.channelMap;
    processed.insertConnectorMessage(destination);
    processed.storeMaps(destination);
    if (!commit(std::move(processed), settings.durable))
        return false;

    for (MetaDataId connector = 1; connector <= 2; ++connector) { // T3 of each destination
        const Response response{
            MessageStatus::Sent, {}, u"File successfully written: out.txt"_s, {}};
        destination.connectorMap = source.connectorMap;
        destination.sendAttempts = 1;
        destination.sendDate = destination.receivedDate;
        destination.responseDate = destination.receivedDate + 1;
        destination.metaData = source.metaData;
        destination.responseMap.insert(u"d%1"_s.arg(connector), Value(response));
        WriteBatch sent(channel, settings);
        sent.storeMetaData(destination);
        sent.storeContent(destination, ContentType::Encoded, samples.encoded, u"HL7V2"_s);
        sent.storeContent(destination, ContentType::Sent, samples.sent);
        sent.updateSend(destination);
        sent.storeContent(destination, ContentType::Response, response.toStored(), u"HL7V2"_s);
        sent.storeMetaData(destination);
        sent.storeMaps(destination);
        sent.storeErrors(destination);
        become(sent, destination, MessageStatus::Sent);
        if (connector == 1) {
            const ValueMap channelMap = destination.channelMap,
                           responseMap = destination.responseMap;
            destination = connectorMessage(*id, 2);
            destination.channelMap = channelMap;
            destination.responseMap = responseMap;
            sent.insertConnectorMessage(destination);
            sent.storeMaps(destination);
        }
        if (!commit(std::move(sent), settings.durable))
            return false;
    }

    source.responseMap = destination.responseMap;
    WriteBatch finished(channel, settings); // T4
    finished.storeMaps(source);
    finished.markProcessed(*id);
    if (!commit(std::move(finished), settings.durable))
        return false;

    source.sendAttempts = 1;
    source.responseDate = source.receivedDate + 2;
    const Response reply{MessageStatus::Transformed,
                         "MSH|^~\\&|GHH LAB|GHH|ADT1|GOOD HEALTH "
                         "HOSPITAL|20260101120000||ACK^A01^ACK|1|P|2.5.1\rMSA|AA|1\r",
                         {},
                         {}};
    WriteBatch delivered(channel, settings); // T5
    delivered.updateSend(source);
    delivered.storeContent(source, ContentType::Response, reply.toStored());
    return commit(std::move(delivered), settings.durable);
}

qint64 cpuMicroseconds()
{
    rusage usage{};
    getrusage(RUSAGE_SELF, &usage);
    const auto micros = [](const timeval &t) { return qint64(t.tv_sec) * 1'000'000 + t.tv_usec; };
    return micros(usage.ru_utime) + micros(usage.ru_stime);
}

void measure(const QString &parent, StorageMode mode, int threads, int seconds, qint64 messagesEach)
{
    const QTemporaryDir folder(parent + u"/bench_store-XXXXXX"_s);
    const QString path = folder.filePath(u"millrace.db"_s);
    auto opened = SqlMessageStore::open({path, DatabaseAccess::ReadWrite});
    if (!opened) {
        std::fprintf(stderr, "%s\n", qPrintable(opened.error().message));
        return;
    }
    const std::unique_ptr<SqlMessageStore> store = std::move(opened).value();
    const Result<void> ready = store->openChannel(channel,
                                                  {{u"SOURCE"_s, MetaDataColumnType::String, {}},
                                                   {u"TYPE"_s, MetaDataColumnType::String, {}}});
    if (!ready) {
        std::fprintf(stderr, "%s\n", qPrintable(ready.error().message));
        return;
    }
    const StorageSettings settings = StorageSettings::forMode(mode);

    std::atomic<qint64> messages = 0, commits = 0;
    std::atomic<bool> stop = false;
    QElapsedTimer timer;
    timer.start();
    const qint64 cpuBefore = cpuMicroseconds();
    std::vector<std::thread> senders;
    for (int i = 0; i < threads; ++i) {
        senders.emplace_back([&, i] {
            const Samples samples(i);
            qint64 sent = 0, committed = 0;
            while (!stop && sent != messagesEach && sendOne(*store, settings, samples, &committed))
                ++sent;
            messages += sent;
            commits += committed;
        });
    }
    while (messagesEach < 0 && timer.elapsed() < seconds * 1000)
        std::this_thread::sleep_for(std::chrono::milliseconds(10));
    stop = messagesEach < 0;
    for (std::thread &sender : senders)
        sender.join();
    const double elapsed = double(timer.nsecsElapsed()) / 1e9;
    const double count = double(std::max<qint64>(1, messages));
    const double cpu = double(cpuMicroseconds() - cpuBefore) / count;
    std::printf("%-12s %7d %9.0f %11.0f %11.0f", qPrintable(storageModeName(mode).toLower()),
                threads, count / elapsed, double(commits) / elapsed, cpu);
    const qint64 logBytes = QFileInfo(path + u"-wal"_s).size();
    std::printf(" %9.0f %8.1f\n", double(QFileInfo(path).size()) / count, double(logBytes) / 1e6);
    std::fflush(stdout);
}

} // namespace

int main(int argc, char *argv[])
{
    const QCoreApplication app(argc, argv);
    QCommandLineParser parser;
    parser.addHelpOption();
    parser.addOptions(
        {{u"dir"_s, u"where the databases are made"_s, u"folder"_s, QDir::currentPath()},
         {u"threads"_s, u"numbers of senders"_s, u"list"_s, u"1,2,8"_s},
         {u"modes"_s, u"storage modes"_s, u"list"_s,
          u"development,production,raw,metadata,disabled"_s},
         {u"seconds"_s, u"each measurement's"_s, u"n"_s, u"3"_s},
         {u"messages"_s, u"of each sender, instead of seconds"_s, u"n"_s, u"-1"_s}});
    parser.process(app);
    std::printf("%-12s %7s %9s %11s %11s %9s %8s\n", "mode", "threads", "msg/s", "commits/s",
                "cpu us/msg", "B/msg", "WAL MB");
    const QStringList modes = parser.value(u"modes"_s).split(u',');
    for (const QString &name : modes) {
        const std::optional<StorageMode> mode = storageModeFromName(name.toUpper());
        if (!mode)
            parser.showHelp(2);
        const QStringList threads = parser.value(u"threads"_s).split(u',');
        for (const QString &count : threads)
            measure(parser.value(u"dir"_s), *mode, count.toInt(),
                    parser.value(u"seconds"_s).toInt(), parser.value(u"messages"_s).toLongLong());
    }
    return 0;
}
