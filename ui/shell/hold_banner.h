// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/api/engine_services.h"
#include "ui/common/widgets/message_bar.h"

namespace millrace::ui {

class UndeliveredFeed;

/// The banner of a restored workspace, which says that nothing runs and offers the release. It is
/// hidden in any other workspace, and reports a failed release itself. UI thread only.
class HoldBanner : public MessageBar
{
    Q_OBJECT

public:
    /// The services, `feed` and `question` must outlive this object. `question` asks before the
    /// release.
    HoldBanner(const EngineServices &services, const UndeliveredFeed &feed, MessageBar &question,
               QWidget *parent);

private:
    void showHold(const QString &text);
    void askToRelease();
    void release();

    DeploymentService &m_deployment;
    EndpointService &m_endpoints;
    MessageBar &m_question;
    bool m_isHeld = false; ///< As last reported by the feed.
};

} // namespace millrace::ui
