// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/api/channel_service.h"
#include "ui/editor/channel/editor_problems.h"

#include <QPointer>

namespace millrace::ui {

class ChannelDocument;
class ChannelDocuments;
class ChannelList;
class ProblemList;

/// Follows a channel as the user sees it: edited while a page has its document open, and saved
/// otherwise. It does not keep the document open, so closing the last editor still discards the
/// edits. UI thread only.
class EditedChannel : public QObject
{
    Q_OBJECT

public:
    /// These must outlive the object.
    struct Sources
    {
        ChannelService &service;
        ChannelDocuments &documents;
        ChannelList &channels;
        ProblemList &problems;
    };

    EditedChannel(const Sources &sources, const ChannelId &id, QObject *parent = nullptr);

    const ChannelId &id() const { return m_id; }
    /// Returns the open document, or null.
    ChannelDocument *document() const;
    /// Returns the channel, which is empty if it has been deleted. Valid until changed().
    const ChannelConfig &config() const;
    /// Returns the engine's state of the channel, or null if it has been deleted.
    const ChannelSnapshot *snapshot() const;
    /// Valid until changed().
    const EditorProblems &problems() const;

Q_SIGNALS:
    /// Emitted when the result of any of the methods may have changed.
    void changed();
    /// Emitted if the document is not saved because it has a conflict.
    void saveRefused();

private:
    void watch(ChannelDocument *document);
    void invalidate();

    const Sources m_sources;
    const ChannelId m_id;
    QPointer<ChannelDocument> m_document;
    mutable std::optional<ChannelConfig> m_saved;
    mutable std::optional<EditorProblems> m_problems;
};

} // namespace millrace::ui
