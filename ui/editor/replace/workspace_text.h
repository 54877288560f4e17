// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/api/channel_service.h"
#include "engine/authoring/document_fields.h"
#include "engine/base/coalesced_task.h"
#include "engine/model/workspace/history.h"

#include <QFutureWatcher>

#include <memory>

namespace millrace::ui {

class ChannelDocuments;
class SharedCodeEditors;

/// The searchable fields of a channel, a code template library or the global scripts.
struct TextOwner
{
    HistorySubject subject;
    QString name;
    int revision = -1; ///< Of a saved channel; otherwise negative.
    std::vector<authoring::DocumentField> fields; ///< Without their secrets.
};
/// Immutable, and so cheap to copy and safe to use on any thread.
using TextOwners = std::vector<std::shared_ptr<const TextOwner>>;

/// Collects the scripts and typed settings of the whole workspace, including unsaved edits, in the
/// background. A saved channel is read again only if its revision has changed.
///
/// No operation can fail. UI thread only.
class WorkspaceText : public QObject
{
    Q_OBJECT

public:
    /// The objects passed by reference must outlive this one.
    WorkspaceText(ChannelService &channelService, ChannelDocuments &documents,
                  std::shared_ptr<SharedCodeEditors> editors, QObject *parent = nullptr);
    ~WorkspaceText() override;

    /// Returns the result of the last refresh(): channels, libraries and the global scripts.
    const TextOwners &owners() const { return m_owners; }
    /// Collects again, and emits refreshed() when owners() has all that was edited before.
    void refresh();

Q_SIGNALS:
    void refreshed();

private:
    ChannelService &m_channelService;
    ChannelDocuments &m_documents;
    const std::shared_ptr<SharedCodeEditors> m_editors;
    TextOwners m_owners;
    QFutureWatcher<TextOwners> m_collecting{this};
    CoalescedTask m_refreshing;
};

} // namespace millrace::ui
