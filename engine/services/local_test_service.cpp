// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/services/local_test_service.h"

#include "engine/model/testing/call_recording.h"
#include "engine/oie_server/packed_code.h"
#include "engine/oie_server/server_records.h"
#include "engine/runtime/jobs/message_audit.h"
#include "engine/runtime/preview_runner.h"
#include "engine/services/local_preview_service.h"
#include "engine/services/reader_thread.h"
#include "engine/services/request_runner.h"
#include "engine/testing/deidentification.h"
#include "engine/testing/history_check.h"
#include "engine/testing/sample_outcomes.h"
#include "engine/testing/saved_tests.h"
#include "engine/testing/stored_input.h"
#include "engine/testing/stored_samples.h"
#include "engine/testing/test_files.h"
#include "engine/workspace/channel_repository.h"
#include "engine/workspace/test_repository.h"

#include <QRandomGenerator>

namespace millrace {

namespace {

// Returns the version that a channel had on the first server that it was pulled from, if any.
Result<std::optional<ChannelCode>> pulledCode(ConfigurationStore &configuration,
                                              const ChannelId &id)
{
    const oie::ServerRecords records(configuration);
    ASSIGN_OR_RETURN(const std::vector<ServerProfile> servers, records.list());
    for (const ServerProfile &server : servers) {
        ASSIGN_OR_RETURN(const oie::ServerRecord record, records.read(server.name));
        if (Result<ChannelCode> code = oie::unpackCode(record.pulled.value(id).code))
            return std::optional(std::move(*code));
    }
    return std::optional<ChannelCode>();
}

Result<void> checkOriginalTest(const Original<ChannelTest> &original, const TestFiles &files,
                               const QString &folder)
{
    if (!original.isRequired())
        return {};
    const auto hasSameFiles = [](const ChannelTest &first, const ChannelTest &second) {
        TestFiles firstFiles;
        TestFiles secondFiles;
        return writeTest(firstFiles, first).ok() == writeTest(secondFiles, second).ok()
            && firstFiles == secondFiles;
    };
    return original.check(findItemBy(readTests(files), &ChannelTest::folder, folder), hasSameFiles);
}

// A later import can bring older messages, and a script may depend on those before it.
Result<void> putImportsInOriginalOrder(MessageReader &reader, const ChannelId &id,
                                       std::vector<MessageId> &ascendingIds)
{
    ASSIGN_OR_RETURN(const std::vector<ImportedMessage> imported, reader.importedMessages(id));
    std::vector<MessageId> ordered;
    std::vector<size_t> places;
    for (const ImportedMessage &message : imported) {
        if (const auto found = std::ranges::lower_bound(ascendingIds, message.id);
            found != ascendingIds.end() && *found == message.id) {
            ordered.push_back(message.id);
            places.push_back(size_t(found - ascendingIds.begin()));
        }
    }
    std::ranges::sort(places);
    for (size_t at = 0; at < places.size(); ++at)
        ascendingIds[places[at]] = ordered[at];
    return {};
}

// Returns the latest IDs in the order in which their messages were processed.
Result<std::vector<MessageId>> latestIds(MessageReader &reader, const ChannelId &id, int count)
{
    constexpr int idsAtOnce = 10'000;
    std::vector<MessageId> ids;
    MessageQuery query;
    query.channelId = id;
    while ((query.limit = std::min(count - int(ids.size()), idsAtOnce)) > 0) {
        const Result<std::vector<MessageId>> page = reader.findIds(query);
        // A channel that was never deployed has no tables yet.
        if (!page && page.error().code != ErrorCode::NotFound)
            return page.error();
        if (!page || page->empty())
            break;
        ids.insert(ids.end(), page->begin(), page->end());
        query.before = page->back();
    }
    std::ranges::reverse(ids);
    if (!ids.empty())
        RETURN_IF_ERROR(putImportsInOriginalOrder(reader, id, ids));
    return ids;
}

} // namespace

LocalTestService::LocalTestService(RequestRunner &runner, ReaderThread &reader, MessageAudit &audit,
                                   const ChannelRepository &channels, TestRepository &repository,
                                   const PreviewRunner &previews, MessageStore &store,
                                   ConfigurationStore &configuration)
    : m_runner(runner), m_reader(reader), m_audit(audit), m_channels(channels),
      m_repository(repository), m_store(store), m_configuration(configuration),
      m_previews(previews), m_open(std::bind_front(&PreviewRunner::open, &previews))
{}

QFuture<Result<std::vector<ChannelTest>>> LocalTestService::tests(const ChannelId &id)
{
    return m_runner.run([this, id]() -> Result<std::vector<ChannelTest>> {
        ASSIGN_OR_RETURN(const TestFiles files, m_repository.read(id));
        return readTests(files);
    });
}

// The event leaves out the name of the test, which may be that of a patient.
QFuture<Result<QString>> LocalTestService::saveTest(const ChannelId &id, const ChannelTest &test,
                                                    const Original<ChannelTest> &original)
{
    const auto work = [this, id, test, original]() -> Result<QString> {
        Result<QString> folder = noSuchChannel(id);
        const Result<void> saved = m_repository.modify(id, [&](TestFiles &files) -> Result<void> {
            if (!m_channels.find(id))
                return folder.error();
            RETURN_IF_ERROR(checkOriginalTest(original, files, test.folder));
            folder = writeTest(files, test);
            return folder ? Result<void>() : folder.error();
        });
        return saved ? folder : saved.error();
    };
    return m_runner.change(id, {u"Save test"_s, {{u"channelId"_s, id}}}, work);
}

QFuture<Result<void>> LocalTestService::removeTest(const ChannelId &id, const QString &folder,
                                                   const Original<ChannelTest> &original)
{
    return m_runner.change(
        id, {u"Remove test"_s, {{u"channelId"_s, id}}}, [this, id, folder, original] {
            return m_repository.modify(id, [&](TestFiles &files) -> Result<void> {
                RETURN_IF_ERROR(checkOriginalTest(original, files, folder));
                removeTestFolder(files, folder);
                return Result<void>();
            });
        });
}

QFuture<Result<QByteArray>> LocalTestService::recordedCalls(const ChannelId &id)
{
    return m_runner.run([this, id]() -> Result<QByteArray> {
        ASSIGN_OR_RETURN(const TestFiles files, m_repository.read(id));
        return files.value(callRecordingFile);
    });
}

QFuture<Result<void>> LocalTestService::saveRecordedCalls(const ChannelId &id,
                                                          const QByteArray &text)
{
    const auto replace = [this, id, text](TestFiles &files) -> Result<void> {
        if (!m_channels.find(id))
            return noSuchChannel(id);
        RETURN_IF_ERROR(CallRecording::read(text));
        if (text.trimmed().isEmpty())
            files.remove(callRecordingFile);
        else
            files.insert(callRecordingFile, text);
        return {};
    };
    return m_runner.change(id, {u"Save recorded calls"_s, {{u"channelId"_s, id}}},
                           [this, id, replace] { return m_repository.modify(id, replace); });
}

QFuture<Result<std::vector<KeptSample>>> LocalTestService::samples(const ChannelId &id)
{
    return m_runner.run([this, id]() -> Result<std::vector<KeptSample>> {
        ASSIGN_OR_RETURN(const std::vector<KeptSample> kept, m_samples.read(id));
        if (std::ranges::count(kept, KeptSample::Kind::Stored, &KeptSample::kind) == 0)
            return kept;
        return withoutPrunedSamples(*m_store.openReader(), id, kept);
    });
}

QFuture<Result<void>> LocalTestService::keepSample(const ChannelId &id, const KeptSample &sample)
{
    const auto work = [this, id, sample]() -> Result<void> {
        if (!m_channels.find(id))
            return noSuchChannel(id);
        return m_samples.modify(id, [&](std::vector<KeptSample> &kept) {
            std::erase_if(kept, [&](const KeptSample &other) { return other.id == sample.id; });
            kept.push_back(sample);
        });
    };
    return m_runner.change(id, {u"Keep sample"_s, {{u"channelId"_s, id}}}, work);
}

QFuture<Result<void>> LocalTestService::removeSample(const ChannelId &id, const QString &sampleId)
{
    return m_runner.change(id, {u"Remove sample"_s, {{u"channelId"_s, id}}}, [this, id, sampleId] {
        return m_samples.modify(id, [&](std::vector<KeptSample> &kept) {
            std::erase_if(kept, [&](const KeptSample &sample) { return sample.id == sampleId; });
        });
    });
}

QFuture<Result<qint64>> LocalTestService::chooseStoredSamples(const ChannelId &id)
{
    const auto work = [this, id](const JobControl &control) -> Result<qint64> {
        constexpr int candidates = 1000;
        const auto channel = m_channels.find(id);
        if (!channel)
            return noSuchChannel(id);

        const std::unique_ptr<MessageReader> reader = m_store.openReader();
        ASSIGN_OR_RETURN(const std::vector<MessageId> ids, latestIds(*reader, id, candidates));
        control.annotate(u"messageIds"_s, messageIdRanges(ids));
        ASSIGN_OR_RETURN(const std::vector<KeptSample> chosen,
                         chooseSamplesAmong(*reader, *channel, ids, control.stop));

        const auto replace = [&chosen](std::vector<KeptSample> &kept) {
            std::erase_if(kept, [](const KeptSample &sample) {
                return sample.kind == KeptSample::Kind::Stored;
            });
            kept.insert(kept.end(), chosen.begin(), chosen.end());
        };
        RETURN_IF_ERROR(m_samples.modify(id, replace));
        return qint64(chosen.size());
    };
    return m_runner.job(u"Sample Choice Thread"_s,
                        {u"Choose samples from messages"_s, {{u"channelId"_s, id}}}, work);
}

QFuture<Result<PreviewSetup>> LocalTestService::deployedSetup(const ChannelId &id)
{
    return m_runner.run([this, id]() -> Result<PreviewSetup> {
        ASSIGN_OR_RETURN(const std::optional<ChannelCode> code,
                         m_previews.currentCode(id, std::nullopt));
        if (!code)
            return noSuchChannel(id);
        return withCode(m_previews.withSharedCode({code->channel}), *code);
    });
}

QFuture<Result<TestDraft>> LocalTestService::draftTest(const ChannelId &id, MessageId messageId)
{
    // The reader thread outlives this service, so the query must not capture `this`.
    return m_reader.read([id, messageId, channel = m_channels.find(id), &audit = m_audit,
                          actor = Actor::current()](MessageReader &reader) -> Result<TestDraft> {
        if (!channel)
            return noSuchChannel(id);
        Result<TestDraft> draft = draftFromStore(reader, *channel, messageId);
        if (draft)
            audit.viewed(actor, id, {messageId});
        return draft;
    });
}

QFuture<Result<Deidentified>> LocalTestService::deidentify(const TestDraft &draft)
{
    return m_runner.run(
        [draft] { return millrace::deidentify(draft, QRandomGenerator::system()->generate64()); });
}

QFuture<Result<TestRecording>> LocalTestService::recordTest(const PreviewSetup &setup,
                                                            const ChannelTest &test)
{
    auditSideEffects(m_runner, setup);
    return m_runner.runCancelable(std::nullopt, [this, setup, test](std::stop_token stop) {
        ChannelRunner runner(m_open, stop);
        return recordSavedTest(runner, setup, test);
    });
}

QFuture<Result<std::vector<SampleOutcome>>> LocalTestService::runSamples(
    const SampleRequest &request)
{
    auditSideEffects(m_runner, request.setup);
    return m_runner.runCancelable(std::nullopt, [this, request](std::stop_token stop) {
        SampleRequest complete = request;
        complete.setup = m_previews.withSharedCode(request.setup);
        if (request.baseline)
            complete.baseline = m_previews.withSharedCode(*request.baseline);
        return judgeSamples(complete, m_open, stop);
    });
}

QFuture<Result<std::vector<MessageId>>> LocalTestService::latestMessages(const ChannelId &id,
                                                                         int count)
{
    return m_reader.read(
        [id, count](MessageReader &reader) { return latestIds(reader, id, count); });
}

QFuture<Result<HistoryCheckReport>> LocalTestService::checkHistory(
    const HistoryCheckRequest &request)
{
    auditSideEffects(m_runner, request.setup);
    // The window checks after each edit, which is recorded like its other repeated reads.
    const bool isAutomatic = request.extent == HistoryCheckRequest::Extent::Affordable;
    return m_runner.job(
        u"History Check Thread"_s,
        {isAutomatic ? QString() : u"Check against history"_s,
         {{u"channelId"_s, request.setup.channel.id}}},
        [this, request](const JobControl &control) { return runHistoryCheck(request, control); });
}

Result<HistoryCheckReport> LocalTestService::runHistoryCheck(const HistoryCheckRequest &request,
                                                             const JobControl &control) const
{
    const std::unique_ptr<MessageReader> reader = m_store.openReader();
    ASSIGN_OR_RETURN(const std::vector<MessageId> ids,
                     latestIds(*reader, request.setup.channel.id, request.count));
    control.annotate(u"messageIds"_s, messageIdRanges(ids));
    control.setCount(qint64(ids.size()));
    if (request.extent == HistoryCheckRequest::Extent::Affordable && !ids.empty()) {
        std::vector<MessageId> viewed = ids;
        std::ranges::sort(viewed);
        m_reader.read([&audit = m_audit, actor = Actor::current(), id = request.setup.channel.id,
                       viewed](MessageReader &) -> Result<void> {
            audit.viewed(actor, id, viewed);
            return {};
        });
    }

    HistoryCheckRequest complete = request;
    complete.setup = m_previews.withSharedCode(request.setup);
    ASSIGN_OR_RETURN(const std::optional<ChannelCode> pulled,
                     pulledCode(m_configuration, request.setup.channel.id));
    ASSIGN_OR_RETURN(const std::optional<ChannelCode> current,
                     m_previews.currentCode(request.setup.channel.id, pulled));
    std::optional<Baseline> baseline;
    if (current)
        baseline = Baseline{*current};
    return checkAgainstHistory(
        complete, ids, *reader, m_open, control.stop,
        [&](qint64 done) { control.report(done, qint64(ids.size())); },
        baseline ? &*baseline : nullptr);
}

} // namespace millrace
