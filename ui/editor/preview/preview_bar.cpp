// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/editor/preview/preview_bar.h"

#include "ui/common/document/channel_document.h"
#include "ui/editor/preview/preview_session.h"
#include "ui/editor/preview/previews.h"
#include "ui/editor/preview/reply_commands.h"
#include "ui/editor/preview/sample_setup.h"

#include <algorithm>

namespace millrace::ui {

PreviewBar::PreviewBar(QWidget *parent) : MessageBar(parent)
{
    setObjectName(u"previewBar"_s);
    setRole(Role::Content);
}

QString PreviewBar::nameOf(SideEffect effect)
{
    switch (effect) {
    case SideEffect::Files: return tr("Files");
    case SideEffect::Network: return tr("Network and databases");
    case SideEffect::Processes: return tr("Programs");
    case SideEffect::Channels: return tr("Other channels");
    case SideEffect::Jvm: return tr("Java, without restrictions");
    }
    return {};
}

void PreviewBar::present(const PreviewSession &session, Kind kind, const QString &lead,
                         const QString &text, std::vector<Link> links)
{
    const QString id = session.channelId() + lead + text;
    if (std::exchange(m_presented, id) != id)
        show(kind, lead, text, std::move(links));
}

void PreviewBar::offerRecording(PreviewSession &session, const BlockedCall &call,
                                const PreviewMask &mask)
{
    setDismissable(!session.allowed());
    present(
        session, Kind::Info, blockedText(call, mask).left(160),
        tr("To record the answers, the channel runs once with real queries, requests and routing."),
        {{tr("Record…"), [this, &session] { session.record(this); }}});
}

void PreviewBar::offerRemedy(PreviewSession &session, const BlockedCall &gap,
                             const PreviewMask &mask)
{
    setDismissable(true);
    if (gap.reason == BlockedCall::Reason::AfterSkippedWrite) {
        const auto edit = [&session] {
            Q_EMIT session.previews().recordedCallsRequested(session.channelId());
        };
        present(session, Kind::Info, blockedText(gap, mask).left(160), {},
                {{tr("Edit the answer…"), edit}});
        return;
    }

    if (gap.reason == BlockedCall::Reason::UncopiedObject) {
        present(session, Kind::Info, blockedText(gap, mask),
                tr("Functions and connections cannot be copied, so the deployed channel may have a "
                   "different result."),
                {});
        return;
    }

    if (gap.reason == BlockedCall::Reason::Variable) {
        const auto open = [&session] {
            Q_EMIT session.previews().navigationRequested({PageId::Endpoints});
        };
        present(session, Kind::Info, blockedText(gap, mask),
                tr("The preview reads only variables that are saved on the Endpoints page. An "
                   "imported channel must have been deployed first."),
                {{tr("Show endpoints"), open}});
        return;
    }

    const MetaDataId id = gap.position.connector;
    present(
        session, Kind::Info, blockedText(gap, mask), {},
        {{tr("Type a reply…"),
          [this, &session, id] { typeSampleReply(parentWidget(), session, id); }},
         {tr("Use the last stored reply"), [&session, id] { useLastStoredReply(session, id); }}});
}

void PreviewBar::offerSaving(PreviewSession &session)
{
    setDismissable(!session.allowed());
    const auto review = [&session] {
        Q_EMIT session.previews().recordedCallsRequested(session.channelId());
    };
    present(session, Kind::Info, tr("The calls were recorded."),
            tr("Unless you save them, they last until you close the window."),
            {{tr("Review and save…"), review},
             {tr("Discard"), [&session] { session.discardUnsavedCalls(); }}});
}

bool PreviewBar::offerFormat(PreviewSession &session)
{
    const std::weak_ptr<ChannelDocument> edited = session.previews().document(session.channelId());
    const auto format = session.lastRun() ? formatToOffer(*session.lastRun(), session.sample())
                                          : std::nullopt;
    if (!format || edited.expired())
        return false;

    const auto use = [&session, edited](const authoring::SampleFormat &chosen) {
        const std::shared_ptr<ChannelDocument> document = edited.lock();
        const auto input = document
            ? previewInput(document->channel(), session.sample(), sourceMetaDataId)
            : std::nullopt;
        if (!input)
            return;
        document->flush();
        PropertyTree changed = document->tree();
        Result<void> done = useSampleFormat(changed, chosen, input->message.content);
        if (done)
            done = document->edit(tr("Change data type"),
                                  [&changed](PropertyTree &tree) { tree = changed; });
        if (!done)
            session.fail(done.error().message);
    };
    std::vector<Link> links{{tr("Use this format"), [use, format] { use(*format); }}};
    // A first row of names looks like titles too, and must not be lost to a guess.
    if (format->hasHeader) {
        links.push_back({tr("It has no header"), [this, use, format] {
                             use({format->dataType, format->delimiter});
                             dismiss();
                         }});
    }
    setDismissable(true);
    present(session, Kind::Info, tr("The sample looks like %1.").arg(sampleFormatText(*format)), {},
            std::move(links));
    return true;
}

void PreviewBar::refresh(PreviewSession *session, const PreviewMask &mask)
{
    using enum PreviewSession::Obstacle;
    if (!session
        || (session->obstacle() != Untrusted && session->blocked().empty() && !session->allowed()
            && session->unsavedCalls().isEmpty())) {
        if (session && offerFormat(*session))
            return;
        m_presented.clear();
        dismiss();
        return;
    }

    // Only the question about a blocked call can be left unanswered.
    setDismissable(false);
    if (session->obstacle() == Untrusted) {
        present(*session, Kind::Warning, tr("This channel was imported."),
                tr("The preview runs its scripts, with files, network and programs blocked."),
                {{tr("Run its scripts"), [session] { session->trust(); }}});
        return;
    }

    const auto call = std::ranges::find_if(session->blocked(), [session](const BlockedCall &one) {
        return one.needsPermission() && !session->allowed().testFlag(one.kind);
    });
    if (call != session->blocked().end() && call->reason != BlockedCall::Reason::Blocked)
        return offerRecording(*session, *call, mask);
    const bool needsPermission = std::ranges::any_of(session->blocked(),
                                                     &BlockedCall::needsPermission);
    if (!needsPermission && !session->unsavedCalls().isEmpty()
        && !(session->allowed() & ~SideEffects(SideEffect::Jvm)))
        return offerSaving(*session);
    if (!needsPermission && !session->allowed())
        return offerRemedy(*session, session->blocked().front(), mask);

    std::vector<Link> links;
    if (call != session->blocked().end()) {
        links.push_back({tr("Allow and run"), [session, kind = call->kind] {
                             session->setAllowed(session->allowed() | kind);
                             session->run();
                         }});
    }

    QStringList allowed;
    for (const SideEffect effect : allEffects) {
        if (session->allowed().testFlag(effect))
            allowed << nameOf(effect);
    }

    if (!allowed.isEmpty())
        links.push_back({tr("Block all"), [session] { session->setAllowed({}); }});
    if (call != session->blocked().end()) {
        const bool isJvm = call->kind == SideEffect::Jvm;
        setDismissable(allowed.isEmpty() && !isJvm);
        present(
            *session, allowed.isEmpty() && !isJvm ? Kind::Info : Kind::Warning,
            blockedText(*call, mask).left(160),
            isJvm ? tr("Java code cannot be prevented from using files, the network and programs.")
                : allowed.isEmpty() ? QString()
                                    : tr("Allowed: %1.").arg(allowed.join(u"; "_s)),
            std::move(links));
        return;
    }

    present(*session, Kind::Warning, tr("Allowed: %1.").arg(allowed.join(u"; "_s)),
            !needsPermission
                ? tr("These calls have real effects, so the preview runs only on request.")
                : tr("The script permissions in Settings still block a call."),
            std::move(links));
}

} // namespace millrace::ui

#include "moc_preview_bar.cpp"
