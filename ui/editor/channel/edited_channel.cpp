// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/editor/channel/edited_channel.h"

#include "ui/common/core/channel_list.h"
#include "ui/common/document/channel_documents.h"
#include "ui/editor/problems/problem_list.h"

namespace millrace::ui {

EditedChannel::EditedChannel(const Sources &sources, const ChannelId &id, QObject *parent)
    : QObject(parent), m_sources(sources), m_id(id)
{
    connect(&sources.documents, &ChannelDocuments::opened, this, &EditedChannel::watch);
    for (const std::shared_ptr<ChannelDocument> &document : sources.documents.all())
        watch(document.get());
    connect(&sources.channels, &ChannelList::listChanged, this, &EditedChannel::invalidate);
    connect(&sources.channels, &ChannelList::channelsChanged, this,
            [this](const std::vector<ChannelSnapshot> &channels) {
                if (std::ranges::count(channels, m_id, &ChannelSnapshot::id) > 0)
                    Q_EMIT changed();
            });
    connect(&sources.problems, &ProblemList::changed, this, [this](const QString &channel) {
        if (channel == m_id)
            invalidate();
    });
}

void EditedChannel::watch(ChannelDocument *document)
{
    if (document->id() != m_id)
        return;
    m_document = document;
    connect(document, &ChannelDocument::changed, this, &EditedChannel::invalidate);
    connect(document, &ChannelDocument::modifiedChanged, this, &EditedChannel::changed);
    connect(document, &ChannelDocument::conflictChanged, this, &EditedChannel::changed);
    connect(document, &ChannelDocument::saveFailed, this, [this, document] {
        if (document->hasConflict())
            Q_EMIT saveRefused();
    });
    // Queued, because the receivers may belong to the page that is being destroyed.
    connect(document, &QObject::destroyed, this, &EditedChannel::invalidate, Qt::QueuedConnection);
    invalidate();
}

void EditedChannel::invalidate()
{
    m_saved.reset();
    m_problems.reset();
    Q_EMIT changed();
}

ChannelDocument *EditedChannel::document() const
{
    return m_document;
}

const ChannelConfig &EditedChannel::config() const
{
    if (m_document)
        return m_document->channel();
    if (!m_saved) {
        Result<ChannelConfig> saved = m_sources.service.channelConfig(m_id);
        m_saved = saved ? std::move(*saved) : ChannelConfig();
    }
    return *m_saved;
}

const ChannelSnapshot *EditedChannel::snapshot() const
{
    return m_sources.channels.find(m_id);
}

const EditorProblems &EditedChannel::problems() const
{
    if (!m_problems)
        m_problems = editorProblems(m_id, m_sources.problems);
    return *m_problems;
}

} // namespace millrace::ui

#include "moc_edited_channel.cpp"
