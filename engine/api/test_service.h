// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/result.h"
#include "engine/model/testing/channel_test.h"
#include "engine/model/testing/kept_sample.h"
#include "engine/model/testing/sample_run.h"
#include "engine/model/workspace/original.h"

#include <QFuture>

namespace millrace {

/// Keeps and runs the tests of channels, and checks channels against their stored messages. See
/// docs/reference/testing.md.
///
/// Methods are thread-safe and do not block; see EngineServices. Channels run as previews, so they
/// need not be saved or deployed. ConfigurationService::workspaceChanged() announces changed tests.
class TestService
{
public:
    virtual ~TestService() = default;

    /// Returns a channel's tests, sorted by folder.
    virtual QFuture<Result<std::vector<ChannelTest>>> tests(const ChannelId &id) = 0;
    /// Adds a test, or replaces the one in its folder, and returns its new folder. Fails with
    /// NotFound for an unknown channel, and with Invalid if the name is empty or taken.
    virtual QFuture<Result<QString>> saveTest(const ChannelId &id, const ChannelTest &test,
                                              const Original<ChannelTest> &original) = 0;
    /// Deletes a test. Succeeds if there is none.
    virtual QFuture<Result<void>> removeTest(const ChannelId &id, const QString &folder,
                                             const Original<ChannelTest> &original) = 0;

    /// Returns the text of the CallRecording that the channel has beside those of its tests.
    virtual QFuture<Result<QByteArray>> recordedCalls(const ChannelId &id) = 0;
    /// Replaces that recording; a blank text removes it. Fails with NotFound for an unknown
    /// channel, and like CallRecording::read().
    virtual QFuture<Result<void>> saveRecordedCalls(const ChannelId &id,
                                                    const QByteArray &text) = 0;

    /// Returns the samples that are kept for a channel, without the stored messages that have lost
    /// their Raw content since.
    virtual QFuture<Result<std::vector<KeptSample>>> samples(const ChannelId &id) = 0;
    /// Adds a sample, encrypted, or replaces the one with its ID. Fails with NotFound for an
    /// unknown channel, and with Invalid if the texts would exceed 16 MiB.
    virtual QFuture<Result<void>> keepSample(const ChannelId &id, const KeptSample &sample) = 0;
    /// Removes a sample. Succeeds if there is none.
    virtual QFuture<Result<void>> removeSample(const ChannelId &id, const QString &sampleId) = 0;
    /// A job that replaces the stored messages among the samples by about 20 of the last 1,000,
    /// which differ in shape, and returns their number. The event log records which it read.
    virtual QFuture<Result<qint64>> chooseStoredSamples(const ChannelId &id) = 0;
    /// Returns the channel and its shared code as they are deployed, or else as they are saved.
    /// Fails with NotFound for an unknown channel.
    virtual QFuture<Result<PreviewSetup>> deployedSetup(const ChannelId &id) = 0;

    /// Reads a stored message, with its attachments put back. Fails with NotFound if its raw
    /// content is not stored, with Invalid if its attachments cannot be put back, or with Corrupt.
    virtual QFuture<Result<TestDraft>> draftTest(const ChannelId &id, MessageId messageId) = 0;
    /// Replaces what identifies a patient. Fails with Invalid unless the input is HL7 v2.
    virtual QFuture<Result<Deidentified>> deidentify(const TestDraft &draft) = 0;

    /// Runs the input of `test`, to learn what it should expect. The test's replies, clock and
    /// global maps replace those of `setup`. So do its calls, unless it has none yet or
    /// PreviewSetup::recorded is set. Canceling the future interrupts the scripts.
    virtual QFuture<Result<TestRecording>> recordTest(const PreviewSetup &setup,
                                                      const ChannelTest &test) = 0;

    /// Returns an outcome for each sample. The channel is compiled once, and each sample finds it
    /// as if it had just been deployed. Canceling the future interrupts the scripts.
    virtual QFuture<Result<std::vector<SampleOutcome>>> runSamples(
        const SampleRequest &request) = 0;

    /// Returns the IDs of the messages that checkHistory() would read for this count.
    virtual QFuture<Result<std::vector<MessageId>>> latestMessages(const ChannelId &id,
                                                                   int count) = 0;
    /// A job, as in MessageService, that runs a channel over its latest stored messages in their
    /// order and compares the results with the stored ones. The event log records which it read.
    virtual QFuture<Result<HistoryCheckReport>> checkHistory(
        const HistoryCheckRequest &request) = 0;
};

/// The methods of TestService that work over a socket; see EngineServices.
#define MILLRACE_TEST_SERVICE_METHODS(X)                                                           \
    X(tests, 1, Nothing)                                                                           \
    X(saveTest, 3, Nothing)                                                                        \
    X(recordedCalls, 1, Nothing)                                                                   \
    X(saveRecordedCalls, 2, Nothing)                                                               \
    X(removeTest, 3, Nothing)                                                                      \
    X(samples, 1, Nothing)                                                                         \
    X(keepSample, 2, Nothing)                                                                      \
    X(removeSample, 2, Nothing)                                                                    \
    X(chooseStoredSamples, 1, Nothing)                                                             \
    X(deployedSetup, 1, Nothing)                                                                   \
    X(draftTest, 2, Nothing)                                                                       \
    X(deidentify, 1, Nothing)                                                                      \
    X(recordTest, 2, Nothing)                                                                      \
    X(runSamples, 1, Nothing)                                                                      \
    X(latestMessages, 2, Nothing)                                                                  \
    X(checkHistory, 1, Nothing)

} // namespace millrace
