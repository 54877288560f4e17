// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/engine/channel/crash_harness.h"

#include "engine/base/literals.h"
#include "engine/connectors/channel/channel_writer.h"
#include "tests/support/need.h"

#include <QtTest>

namespace millrace::test {

namespace {

QString transactionName(Transaction transaction)
{
    switch (transaction) {
    case Transaction::Receive: return u"T1"_s;
    case Transaction::Source: return u"T2"_s;
    case Transaction::PreprocessorFailed: return u"T2e"_s;
    case Transaction::Pending: return u"T3a"_s;
    case Transaction::Destination: return u"T3b"_s;
    case Transaction::Finish: return u"T4"_s;
    case Transaction::Delivery: return u"T5"_s;
    case Transaction::QueuedPending: return u"Tq pending"_s;
    case Transaction::Queued: return u"Tq"_s;
    case Transaction::Other: break;
    }
    return u"other"_s;
}

int numberOf(const QByteArray &content) // "key:number"
{
    return content.split(':').value(1).toInt();
}

} // namespace

Response World::send(MetaDataId destination, const QByteArray &content)
{
    at(u"send begins"_s);
    bool takesIn = true;
    {
        const std::lock_guard lock(m_mutex);
        const int attempt = ++m_happened.attempts[{destination, content}];
        takesIn = attempt > 1 || numberOf(content) % 3 != 2;
        if (takesIn)
            m_happened.delivered[destination].push_back(content);
    }
    at(u"send done"_s);
    return takesIn ? PipelineHarness::sent("reply to " + content)
                   : PipelineHarness::failed(MessageStatus::Queued, u"refused"_s);
}

void World::acknowledged(const QByteArray &content)
{
    at(u"reply begins"_s);
    {
        const std::lock_guard lock(m_mutex);
        m_happened.acknowledged.insert(content);
    }
    at(u"reply done"_s);
}

void World::at(const QString &point)
{
    if (!m_disk)
        return;
    const std::lock_guard lock(m_mutex); // nothing happens outside while the picture is taken
    const int occurrence = ++m_occurred[point];
    if (!wanted.empty() && !wanted.contains(occurrence))
        return;
    keep(point, occurrence, Crash::Killed);
    keep(point, occurrence, Crash::PowerLost);
}

void World::keep(const QString &point, int occurrence, Crash crash)
{
    auto disk = std::make_shared<QTemporaryDir>();
    const auto lost = crash == Crash::Killed ? PowerLossVfs::Lost::Nothing
        : occurrence % 2 == 0                ? PowerLossVfs::Lost::RandomPart
                                             : PowerLossVfs::Lost::EverythingUnsynced;
    if (!m_disk->saveAfterPowerLoss(m_folder, disk->path(), lost, std::uint32_t(m_moments.size())))
        qFatal("the disk's state could not be kept");
    m_moments.push_back({point, occurrence, crash, std::move(disk), m_happened});
}

Happened World::happened() const
{
    const std::lock_guard lock(m_mutex);
    return m_happened;
}

CommitTicket WatchedStore::submit(WriteBatch batch, Durability durability)
{
    const QString name = transactionName(batch.transaction());
    m_world.at(name + u" begins"_s);
    batch.whenCommitted([this, name] { m_world.at(name + u" committed"_s); });
    return ForwardingStore::submit(std::move(batch), durability);
}

void configure(PipelineHarness &harness, const Shape &shape, World &world)
{
    const auto setting = [](PropertyTree &properties, const char *path, const QByteArray &value) {
        properties.set(path, value);
    };
    const auto flag = [](bool on) { return QByteArray(on ? "true" : "false"); };
    PropertyTree &source = harness.config.source.properties;
    setting(source, "sourceConnectorProperties/responseVariable",
            shape.sourceQueue ? "Auto-generate (Before processing)"
                              : "Auto-generate (After source transformer)");
    setting(source, "sourceConnectorProperties/respondAfterProcessing", flag(!shape.sourceQueue));
    // One message ends at its preprocessor, and what is filtered loses its content: so that all
    // transactions happen.
    harness.config.scripts.preprocessing =
        u"if (String(message).indexOf(':%1') > 0) throw 'no'; return message;"_s.arg(failingNumber);
    harness.config.removeContentOnCompletion = harness.config.removeOnlyFilteredOnCompletion = true;
    if (shape.removesAllContent)
        harness.config.removeOnlyFilteredOnCompletion = false;
    for (MetaDataId id = 1; id <= 2; ++id) {
        ConnectorConfig &destination = harness.addDestination(
            u"destination %1"_s.arg(id),
            [&world, id](const OutgoingMessage &message, std::stop_token) {
                return world.send(
                    id, message.value("template")); // what goes out, not what it was made of
            });
        destination.waitForPrevious = shape.chains == 1;
        PropertyTree &properties = destination.properties;
        setting(properties, "destinationConnectorProperties/queueEnabled",
                flag(shape.queue != QueueMode::Never));
        setting(properties, "destinationConnectorProperties/sendFirst",
                flag(shape.queue == QueueMode::OnFailure));
        setting(properties, "destinationConnectorProperties/retryIntervalMillis", "5");
        if (shape.responseTransformer == ResponseTransformer::Yes)
            destination.responseTransformer->steps.push_back(
                PipelineHarness::script("channelMap.put('answered', String(msg));"));
    }
}

std::unique_ptr<Channel> deployRouter(PipelineHarness &harness, const Shape &shape)
{
    if (shape.router == Shape::Router::None)
        return nullptr;
    harness.route = [&harness](const ChannelId &,
                               RawMessage raw) -> Result<std::optional<Response>> {
        ASSIGN_OR_RETURN(
            const auto result,
            harness.channel().dispatchPayload(std::move(raw), Channel::Admission::Normal));
        result.delivered({});
        return result.response;
    };
    ChannelConfig router = harness.config;
    router.id = router.name = u"router"_s;
    router.scripts.preprocessing.clear();
    router.source.properties.set("sourceConnectorProperties/responseVariable",
                                 "Auto-generate (Before processing)");
    router.source.properties.set("sourceConnectorProperties/respondAfterProcessing",
                                 shape.router == Shape::Router::SourceQueue ? "false" : "true");
    router.destinations.resize(1);
    ConnectorConfig &writer = router.destinations.front();
    writer.transportName = u"Channel Writer"_s;
    writer.responseTransformer->steps.clear();
    writer.properties = {.name = "properties",
                         .attributes = {{"class", ChannelWriter::descriptor().propertiesClass}},
                         .text = {},
                         .children = {}};
    writer.properties.set("channelId", harness.config.id.toUtf8());
    writer.properties.set("channelTemplate", "${message.encodedData}");
    writer.properties.set("destinationConnectorProperties/queueEnabled",
                          shape.router == Shape::Router::DestinationQueue ? "true" : "false");
    return need(harness.deployBeside(router));
}

} // namespace millrace::test
