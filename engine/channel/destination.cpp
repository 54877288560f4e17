// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel/destination.h"

#include "engine/base/literals.h"
#include "engine/channel/attachment/attachment_tokens.h"
#include "engine/channel/compiled_channel.h"
#include "engine/channel/faults/crash_limit.h"
#include "engine/channel/queue/queued_attempt.h"

#include <algorithm>

namespace millrace {

namespace {

// A setting may be a table, such as the attachments of a mail.
bool refersToAttachments(const PropertyTree &setting)
{
    return hasAttachmentTokens(setting.text)
        || std::ranges::any_of(setting.children, refersToAttachments);
}

Result<void> reattachInSetting(PropertyTree &setting, Reattacher::Dicom dicom,
                               Reattacher &reattacher, Reattach mode, Reattacher::Streamed streamed)
{
    for (PropertyTree &child : setting.children)
        RETURN_IF_ERROR(reattachInSetting(child, dicom, reattacher, mode, streamed));
    if (!hasAttachmentTokens(setting.text))
        return {};
    ASSIGN_OR_RETURN(auto content, reattacher.replaceInSetting(setting, mode, streamed, dicom));
    setting.text = std::move(content);
    return {};
}

} // namespace

Destination::Destination(const ConnectorConfig &config, const ConnectorType &type,
                         Components components)
    : m_config(config), m_settings(DestinationSettings::from(config.properties)),
      m_properties(config.properties, type, components.bareVariables, components.wording),
      m_streamedKey(type.streamedKey), m_keepsAttachmentsApart(type.keepsAttachmentsApart),
      m_passesKeptBytes(
          type.summaryKind == PropertyKind::Channel
          || std::ranges::count(type.properties, PropertyKind::Encoding, &PropertySpec::kind) > 0),
      m_components(std::move(components))
{}

Result<void> Destination::start(const CompiledChannel &compiled)
{
    if (m_components.queue)
        RETURN_IF_ERROR(m_components.queue->load(*compiled.store));
    m_components.connector->discardToken();
    RETURN_IF_ERROR(m_components.connector->start());
    const std::lock_guard lock(m_mutex);
    m_isStarted = true;
    return {};
}

Result<void> Destination::startQueue(const CompiledChannel &compiled, std::stop_token halted)
{
    if (!m_components.queue)
        return {};
    const auto attempt = [this, &compiled, halted](ConnectorMessage &message) {
        using Outcome = DestinationQueue::Outcome;
        std::optional<Outcome> outcome; // Stays empty if the message is set aside.
        const auto send = [&](std::shared_ptr<CrashCount> crashCount) -> Result<void> {
            outcome = attemptQueued(compiled, *this, message, halted, std::move(crashCount));
            if (outcome == Outcome::Halted)
                return Error{ErrorCode::Stopped, u"the channel was halted"_s};
            return {};
        };
        const Result<void> done = runWithCrashLimit(compiled, message, halted, send);
        return outcome.value_or(done ? Outcome::Ended : Outcome::Failed);
    };
    return m_components.queue->start(*compiled.store, attempt, halted);
}

void Destination::attemptQueuedOnce(const CompiledChannel &compiled, const std::stop_token &halted)
{
    if (!m_components.queue || m_components.queue->isEmpty())
        return;
    QueueBuffer &buffer = m_components.queue->buffer();
    const auto reader = compiled.store->openReader();
    auto taken = buffer.acquire(0, QueueBuffer::pagesOf(*reader), halted, {});
    if (!taken || !taken->has_value())
        return;
    ConnectorMessage &message = (*taken)->message;
    if (message.sendAttempts == 0)
        attemptQueued(compiled, *this, message, halted, nullptr);
    buffer.finish(message.messageId);
}

void Destination::stop()
{
    {
        std::unique_lock lock(m_mutex);
        m_isStarted = false;
        m_changed.notify_all();
        m_changed.wait(lock, [this] { return m_directSends == 0; });
    }
    if (m_components.queue)
        m_components.queue->stop();
    m_components.connector->stop();
}

bool Destination::isStarted() const
{
    const std::lock_guard lock(m_mutex);
    return m_isStarted;
}

bool Destination::sendsDirectly() const
{
    return !m_components.queue
        || (m_settings.sendFirst && m_components.queue->isEmpty() && isStarted());
}

Destination::DirectSend::DirectSend(Destination &destination) : m_destination(destination)
{
    const std::lock_guard lock(destination.m_mutex);
    m_isAllowed = !destination.m_components.queue || destination.m_isStarted;
    if (m_isAllowed)
        ++destination.m_directSends;
}

Destination::DirectSend::~DirectSend()
{
    if (!m_isAllowed)
        return;
    const std::lock_guard lock(m_destination.m_mutex);
    --m_destination.m_directSends;
    m_destination.m_changed.notify_all();
}

bool Destination::waitForRetry(std::stop_token halted)
{
    std::unique_lock lock(m_mutex);
    const auto isStopped = [this] { return m_components.queue && !m_isStarted; };
    m_changed.wait_for(lock, halted, std::chrono::milliseconds(m_settings.retryIntervalMillis),
                       isStopped);
    return !isStopped() && !halted.stop_requested();
}

Result<std::optional<PropertyTree>> Destination::withAttachments(
    Reattacher &reattacher, const PropertyTree &properties) const
{
    std::optional<PropertyTree> replaced;
    for (const QByteArray &path : m_properties.contentKeys()) {
        const PropertyTree *setting = properties.find(path);
        if (!setting || !refersToAttachments(*setting))
            continue;
        if (!replaced)
            replaced = properties;
        // This decides for messages that version 1.0 queued, which do not mark the template's
        // tokens.
        const auto dicom = m_config.properties.value(path).contains(dicomToken)
            ? Reattacher::Dicom::Replace
            : Reattacher::Dicom::Keep;
        const bool streams = m_streamedKey && m_streamedKey(properties) == path;
        const Result<void> done = reattachInSetting(
            *replaced->find(path), dicom, reattacher,
            m_settings.reattachAttachments ? Reattach::Contents : Reattach::AbsoluteTokens,
            streams ? Reattacher::Streamed::Token : Reattacher::Streamed::Base64);
        if (!done)
            return done.error();
    }
    return replaced;
}

} // namespace millrace
