// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/api/channel_service.h"
#include "engine/api/configuration_service.h"
#include "engine/api/endpoint_service.h"
#include "engine/api/message_service.h"
#include "engine/api/preview_service.h"
#include "engine/api/test_service.h"
#include "ui/common/core/navigation_target.h"
#include "ui/editor/preview/breakpoints.h"

#include <map>
#include <memory>

namespace millrace::ui {

class ChannelDocument;
class ChannelDocuments;
class PreviewSession;
class ProblemList;

/// What the previews of one window share: a PreviewSession for each channel, the unsaved code
/// templates and global scripts, the breakpoints and the user's options. No operation can fail. UI
/// thread only.
class Previews : public QObject
{
    Q_OBJECT

public:
    /// The services that previews use.
    struct Services
    {
        ChannelService &channels;
        MessageService &messages;
        ConfigurationService &configuration;
        PreviewService &preview;
        TestService &tests;
    };

    /// The services, `documents` and `problems` must outlive this object.
    Previews(const Services &services, ChannelDocuments &documents, const ProblemList &problems,
             QObject *parent = nullptr);
    ~Previews() override;

    const Services &services() const { return m_services; }
    ChannelDocuments &documents() const { return m_documents; }
    const ProblemList &problems() const { return m_problems; }
    Breakpoints &breakpoints() { return m_breakpoints; }

    /// Returns the channel's session, which lives as long as this object.
    PreviewSession &session(const ChannelId &channel);
    /// Returns the channel's document, or null if no editor has it open.
    std::shared_ptr<ChannelDocument> document(const ChannelId &channel) const;
    /// Returns the channel as the editors have it. An unknown channel gives one without an ID.
    ChannelConfig editedChannel(const ChannelId &channel) const;
    /// Returns editedChannel() with the libraries and global scripts as the editors have them, and
    /// with the calls that its preview has recorded.
    PreviewSetup editedSetup(const ChannelId &channel) const;
    std::vector<CodeTemplateLibrary> libraries() const;

    /// Sets the edits of the Code Templates page. Nothing selects the saved libraries.
    void setUnsavedLibraries(std::optional<std::vector<CodeTemplateLibrary>> libraries);
    /// Like setUnsavedLibraries(), for the Global Scripts page.
    void setUnsavedGlobalScripts(std::optional<ChannelScripts> scripts);

    /// Reads the sample replies of an isolated workspace, and lets the previews run again.
    void loadSampleReplies(EndpointService &service);
    /// Returns the sample reply that the workspace has for a destination. May be empty.
    QByteArray sampleReply(const ChannelId &channel, MetaDataId destination) const;

    /// Returns the channel on which code templates and global scripts are previewed: the one whose
    /// preview was used last.
    const ChannelId &currentChannel() const { return m_currentChannel; }
    void setCurrentChannel(const ChannelId &channel);
    /// Opens the editor of `position`, if the script still exists.
    void open(const ChannelId &channel, const ScriptPosition &position);

    /// Preferences that are kept in QSettings. Exceptions is off by default.
    enum class Option { AutoRun, Values, Pane, Exceptions };
    bool isOn(Option option) const;
    void setOn(Option option, bool isOn);

Q_SIGNALS:
    /// Emitted when libraries, global scripts or other workspace settings may have changed.
    void sharedCodeChanged();
    void currentChannelChanged();
    /// Emitted when an option or Mask changes.
    void optionsChanged();
    /// The user wants to save the sample of the channel's session as a test.
    void testRequested(const QString &channelId);
    /// The user wants to see, edit or save the recorded calls of the channel.
    void recordedCallsRequested(const QString &channelId);
    void navigationRequested(const millrace::ui::NavigationTarget &target);

private:
    void followSharedCode();

    const Services m_services;
    ChannelDocuments &m_documents;
    const ProblemList &m_problems;
    Breakpoints m_breakpoints;
    std::optional<std::vector<CodeTemplateLibrary>> m_libraries;
    std::optional<ChannelScripts> m_globalScripts;
    std::vector<DestinationReply> m_sampleReplies;
    ChannelId m_currentChannel;
    std::map<ChannelId, std::unique_ptr<PreviewSession>> m_sessions;
};

} // namespace millrace::ui
