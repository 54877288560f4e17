// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/editor/preview/previews.h"

#include "engine/base/when_ready.h"
#include "ui/common/core/script_target.h"
#include "ui/common/document/channel_documents.h"
#include "ui/common/widgets/mask_switch.h"
#include "ui/editor/preview/preview_session.h"

#include <QSettings>

namespace millrace::ui {

namespace {

QString optionKey(Previews::Option option)
{
    constexpr const char *names[] = {"autoRun", "values", "pane", "exceptions"};
    return u"preview/"_s + QLatin1String(names[int(option)]);
}

} // namespace

Previews::Previews(const Services &services, ChannelDocuments &documents,
                   const ProblemList &problems, QObject *parent)
    : QObject(parent), m_services(services), m_documents(documents), m_problems(problems)
{
    connect(&services.configuration, &ConfigurationService::workspaceChanged, this,
            &Previews::followSharedCode);
    onMaskChanged(this, [this] { Q_EMIT optionsChanged(); });
    connect(&documents, &ChannelDocuments::opened, this, [this](ChannelDocument *document) {
        if (const auto found = m_sessions.find(document->id()); found != m_sessions.end())
            found->second->watch(*document);
    });
}

Previews::~Previews() = default;

PreviewSession &Previews::session(const ChannelId &channel)
{
    std::unique_ptr<PreviewSession> &session = m_sessions[channel];
    if (!session) {
        session = std::make_unique<PreviewSession>(*this, channel);
        if (const std::shared_ptr<ChannelDocument> edited = document(channel))
            session->watch(*edited);
    }
    return *session;
}

std::shared_ptr<ChannelDocument> Previews::document(const ChannelId &channel) const
{
    for (const std::shared_ptr<ChannelDocument> &document : m_documents.all()) {
        if (document->id() == channel)
            return document;
    }
    return nullptr;
}

ChannelConfig Previews::editedChannel(const ChannelId &channel) const
{
    if (const std::shared_ptr<ChannelDocument> edited = document(channel))
        return edited->channel();
    Result<ChannelConfig> saved = m_services.channels.channelConfig(channel);
    return saved ? std::move(saved).value() : ChannelConfig();
}

PreviewSetup Previews::editedSetup(const ChannelId &channel) const
{
    PreviewSetup setup{editedChannel(channel)};
    setup.libraries = libraries();
    setup.globalScripts = m_globalScripts ? *m_globalScripts
                                          : m_services.configuration.globalScripts();
    if (const auto found = m_sessions.find(channel); found != m_sessions.end() && found->second)
        setup.calls = found->second->unsavedCalls();
    return setup;
}

std::vector<CodeTemplateLibrary> Previews::libraries() const
{
    return m_libraries ? *m_libraries : m_services.configuration.codeTemplateLibraries();
}

void Previews::setUnsavedLibraries(std::optional<std::vector<CodeTemplateLibrary>> libraries)
{
    if (libraries == m_libraries)
        return;
    m_libraries = std::move(libraries);
    followSharedCode();
}

void Previews::setUnsavedGlobalScripts(std::optional<ChannelScripts> scripts)
{
    if (!scripts && !m_globalScripts)
        return;
    m_globalScripts = std::move(scripts);
    followSharedCode();
}

void Previews::loadSampleReplies(EndpointService &service)
{
    whenReady(this, service.endpoints(), [this](const Result<EndpointList> &list) {
        if (list)
            m_sampleReplies = list->replies;
        Q_EMIT sharedCodeChanged();
    });
}

QByteArray Previews::sampleReply(const ChannelId &channel, MetaDataId destination) const
{
    return sampleReplyOf(m_sampleReplies, channel, destination);
}

void Previews::followSharedCode()
{
    if (!m_breakpoints.isEmpty())
        m_breakpoints.follow(editedSetup({}));
    Q_EMIT sharedCodeChanged();
}

void Previews::setCurrentChannel(const ChannelId &channel)
{
    if (std::exchange(m_currentChannel, channel) != channel)
        Q_EMIT currentChannelChanged();
}

void Previews::open(const ChannelId &channel, const ScriptPosition &position)
{
    const PreviewSetup setup = editedSetup(channel);
    const NavigationTarget target = scriptTarget(setup.channel, *setup.libraries,
                                                 position.connector, position.location);
    if (target.isNull())
        return;
    setCurrentChannel(channel);
    Q_EMIT navigationRequested(target);
}

bool Previews::isOn(Option option) const
{
    return QSettings().value(optionKey(option), option < Option::Exceptions).toBool();
}

void Previews::setOn(Option option, bool on)
{
    if (isOn(option) == on)
        return;
    QSettings().setValue(optionKey(option), on);
    Q_EMIT optionsChanged();
}

} // namespace millrace::ui

#include "moc_previews.cpp"
