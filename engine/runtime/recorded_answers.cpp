// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/runtime/recorded_answers.h"

namespace millrace {

std::vector<ChannelPreview::SavedRecording> savedRecordings(const TestRepository &tests,
                                                            const ChannelId &id)
{
    const Result<TestRepository::Files> files = tests.read(id);
    if (!files)
        return {{callRecordingFile, files.error()}};
    std::vector<ChannelPreview::SavedRecording> found;
    for (auto file = files->begin(); file != files->end(); ++file) {
        if (file.key().section(u'/', -1) == callRecordingFile)
            found.insert(file.key() == callRecordingFile ? found.begin() : found.end(),
                         {file.key(), CallRecording::read(*file)});
    }
    return found;
}

std::optional<CallAnswer> RecordedAnswers::replay(const ChannelId &channel, const OutsideCall &call)
{
    std::unique_lock lock(m_mutex);
    Loaded loaded = m_channels[channel];
    lock.unlock();
    if (loaded.testsVersion == m_tests.version()
        && loaded.configuration == m_configuration.current())
        return loaded.calls->replay(call);

    loaded = {m_tests.version(), m_configuration.current()};
    CallSession::Options options{.configuration = *loaded.configuration};
    for (const ChannelPreview::SavedRecording &saved : savedRecordings(m_tests, channel)) {
        if (saved.recording)
            options.recordings.push_back(*saved.recording);
    }
    loaded.calls = std::make_shared<CallSession>(std::move(options));

    lock.lock();
    m_channels[channel] = loaded;
    lock.unlock();
    return loaded.calls->replay(call);
}

} // namespace millrace
