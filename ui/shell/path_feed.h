// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/api/engine_services.h"
#include "engine/authoring/handovers.h"
#include "engine/base/coalesced_task.h"
#include "engine/model/messaging/publisher.h"
#include "engine/model/queries/message_trace.h"
#include "ui/common/viewer/message_path.h"

#include <QTimer>

namespace millrace::ui {

class MessagePanes;

/// Reads where the message in a MessagePanes came from and went, and gives that to its path: other
/// channels, the broker and AS4. It reads again while any of them has not finished. What cannot be
/// read is left out, or shown without a status. UI thread only.
class PathFeed : public QObject
{
public:
    /// `panes` takes ownership. The services must outlive it.
    PathFeed(const EngineServices &services, MessagePanes &panes);

private:
    template<typename T, typename Then>
    void whenRead(const QFuture<T> &future, Then then);
    void read();
    void takeTrace(const MessageTrace &trace);
    void readNextHandover();
    void readTransfer(const authoring::Handover &handover);
    void findStored(const authoring::Handover &handover, QStringList connections);
    void findAudited(const authoring::Handover &handover, const publisher::AuditQuery &query);
    void add(const authoring::Handover &handover, const PathStep &step);
    void finish();

    const EngineServices m_services;
    MessagePanes &m_panes;
    QTimer m_poll;
    CoalescedTask m_reading;
    std::pair<ChannelId, MessageId> m_message; ///< The one being read.
    std::vector<authoring::Handover> m_handovers; ///< Those still to be read.
    PathLinks m_links;
};

} // namespace millrace::ui
