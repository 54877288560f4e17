// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/channel/preview/channel_preview.h"
#include "engine/workspace/test_repository.h"

namespace millrace {

/// Returns the channel's own recording, followed by those of its tests. Thread-safe.
std::vector<ChannelPreview::SavedRecording> savedRecordings(const TestRepository &tests,
                                                            const ChannelId &id);

/// Answers the calls of deployed channels in an isolated workspace from their saved recordings. A
/// new recording applies at once, and one that cannot be read is left out. Thread-safe.
class RecordedAnswers
{
public:
    /// The references must outlive this object.
    RecordedAnswers(const TestRepository &tests, const ConfigurationValues &configuration)
        : m_tests(tests), m_configuration(configuration)
    {}

    /// See CallSession::replay().
    std::optional<CallAnswer> replay(const ChannelId &channel, const OutsideCall &call);

private:
    struct Loaded
    {
        int testsVersion = -1;
        std::shared_ptr<const ValueMap> configuration = {};
        std::shared_ptr<CallSession> calls = {};
    };

    const TestRepository &m_tests;
    const ConfigurationValues &m_configuration;
    std::mutex m_mutex; ///< Guards m_channels.
    std::map<ChannelId, Loaded> m_channels;
};

} // namespace millrace
