// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/api/test_service.h"
#include "engine/testing/channel_runner.h"
#include "engine/workspace/sample_repository.h"

namespace millrace {

class ChannelRepository;
class ConfigurationStore;
class MessageAudit;
class MessageStore;
class PreviewRunner;
class ReaderThread;
class RequestRunner;
class TestRepository;
struct JobControl;

/// Implements TestService in the engine's process.
class LocalTestService final : public TestService
{
public:
    /// The arguments must outlive this object.
    LocalTestService(RequestRunner &runner, ReaderThread &reader, MessageAudit &audit,
                     const ChannelRepository &channels, TestRepository &repository,
                     const PreviewRunner &previews, MessageStore &store,
                     ConfigurationStore &configuration);

    QFuture<Result<std::vector<ChannelTest>>> tests(const ChannelId &id) override;
    QFuture<Result<QString>> saveTest(const ChannelId &id, const ChannelTest &test,
                                      const Original<ChannelTest> &original) override;
    QFuture<Result<void>> removeTest(const ChannelId &id, const QString &folder,
                                     const Original<ChannelTest> &original) override;
    QFuture<Result<QByteArray>> recordedCalls(const ChannelId &id) override;
    QFuture<Result<void>> saveRecordedCalls(const ChannelId &id, const QByteArray &text) override;
    QFuture<Result<std::vector<KeptSample>>> samples(const ChannelId &id) override;
    QFuture<Result<void>> keepSample(const ChannelId &id, const KeptSample &sample) override;
    QFuture<Result<void>> removeSample(const ChannelId &id, const QString &sampleId) override;
    QFuture<Result<qint64>> chooseStoredSamples(const ChannelId &id) override;
    QFuture<Result<PreviewSetup>> deployedSetup(const ChannelId &id) override;
    QFuture<Result<TestDraft>> draftTest(const ChannelId &id, MessageId messageId) override;
    QFuture<Result<Deidentified>> deidentify(const TestDraft &draft) override;
    QFuture<Result<TestRecording>> recordTest(const PreviewSetup &setup,
                                              const ChannelTest &test) override;
    QFuture<Result<std::vector<SampleOutcome>>> runSamples(const SampleRequest &request) override;
    QFuture<Result<std::vector<MessageId>>> latestMessages(const ChannelId &id, int count) override;
    QFuture<Result<HistoryCheckReport>> checkHistory(const HistoryCheckRequest &request) override;

private:
    Result<HistoryCheckReport> runHistoryCheck(const HistoryCheckRequest &request,
                                               const JobControl &control) const;

    RequestRunner &m_runner;
    ReaderThread &m_reader;
    MessageAudit &m_audit;
    const ChannelRepository &m_channels;
    TestRepository &m_repository;
    MessageStore &m_store;
    ConfigurationStore &m_configuration;
    const PreviewRunner &m_previews;
    const OpenPreview m_open;
    SampleRepository m_samples{m_configuration};
};

} // namespace millrace
