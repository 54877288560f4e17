// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/shell/hold_banner.h"

#include "engine/api/deployment_service.h"
#include "engine/api/endpoint_service.h"
#include "engine/base/literals.h"
#include "engine/base/when_ready.h"
#include "ui/common/core/undelivered_feed.h"

namespace millrace::ui {

HoldBanner::HoldBanner(const EngineServices &services, const UndeliveredFeed &feed,
                       MessageBar &question, QWidget *parent)
    : MessageBar(parent), m_deployment(services.deployment), m_endpoints(services.endpoints),
      m_question(question)
{
    setObjectName(u"holdBanner"_s);
    setRole(Role::Content);
    setDismissable(false);
    connect(&feed, &UndeliveredFeed::changed, this, [this, &feed] {
        const bool isHeld = feed.attention().isHeld;
        if (std::exchange(m_isHeld, isHeld) == isHeld)
            return;
        if (isHeld)
            showHold(tr("No channel, script, pruner, alert, broker or AS4 transfer runs until you "
                        "release it."));
        else
            dismiss();
    });
}

void HoldBanner::showHold(const QString &text)
{
    show(Kind::Warning, tr("This workspace was restored from a backup."), text,
         {{tr("Release…"), [this] { askToRelease(); }}});
}

void HoldBanner::askToRelease()
{
    whenReady(this, m_endpoints.formerOutput(), [this](const Result<FormerOutput> &output) {
        QString text =
            tr("Its channels start, and send the messages that were queued at the time of "
               "the backup, even if those have been delivered since. Make sure that the "
               "original workspace is not running.")
            + u' '
            + tr("They run the versions that were deployed, without unsaved edits. A channel stays "
                 "undeployed if it or its shared code was saved after the restore.");
        if (output && !output->channels.empty()) {
            text += u'\n'
                + tr("These channels still use the folder %1 of the original workspace: %2.")
                      .arg(output->folders.join(u", "_s), output->channelNames.join(u", "_s));
        }
        m_question.ask(tr("Release the workspace?"), text,
                       {{tr("Release and start"), [this] { release(); }}});
        m_question.setFocus(Qt::OtherFocusReason);
    });
}

void HoldBanner::release()
{
    m_question.dismiss();
    whenReady(
        this, m_deployment.release(), [this](const Result<std::vector<ChannelFailure>> &released) {
            if (!released) {
                if (m_isHeld)
                    showHold(tr("It could not be released. %1").arg(released.error().message));
                return;
            }
            dismiss();
            QStringList reasons;
            for (const ChannelFailure &failure : *released)
                reasons << failure.error.message;
            if (!reasons.isEmpty()) {
                m_question.showState(
                    Kind::Warning,
                    tr("The workspace was released, but not all channels have started."),
                    reasons.join(u'\n'));
            }
        });
}

} // namespace millrace::ui

#include "moc_hold_banner.cpp"
