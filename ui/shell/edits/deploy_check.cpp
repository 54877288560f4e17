// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/shell/edits/deploy_check.h"

#include "engine/base/when_ready.h"
#include "engine/model/matching/message_filter.h"
#include "ui/common/widgets/mask_switch.h"
#include "ui/common/widgets/message_bar.h"
#include "ui/editor/preview/preview_session.h"
#include "ui/editor/preview/previews.h"
#include "ui/editor/problems/problem_list.h"
#include "ui/editor/review/effects/effect_text.h"
#include "ui/editor/review/review_page.h"
#include "ui/shell/page_area.h"

#include <QApplication>
#include <QPointer>

namespace millrace::ui {

namespace {

// The user can save or stop a channel while it is being checked, or while the question is open.
// Returns a function that says whether nothing like that has happened.
std::function<bool()> watchSituation(Previews &previews, const std::vector<ChannelId> &ids)
{
    const auto situation = [services = previews.services(), ids] {
        std::map<ChannelId, std::tuple<int, ChannelState, Timestamp>> channels;
        for (const ChannelSnapshot &channel : services.channels.snapshots()) {
            if (std::ranges::count(ids, channel.id) > 0)
                channels[channel.id] = {channel.revision, channel.state, channel.deployedDate};
        }
        const ChannelScripts global = services.configuration.globalScripts();
        return std::tuple(channels, services.configuration.codeTemplateLibraries(), global.deploy,
                          global.preprocessing, global.postprocessing);
    };
    return [situation, checked = situation()] { return situation() == checked; };
}

// Reviews each channel, then deploys or asks. It deletes itself once
// that is settled.
class DeployCheck : public QObject
{
    Q_DECLARE_TR_FUNCTIONS(millrace::ui::DeployCheck)

public:
    DeployCheck(Previews &previews, PageArea *pages, MessageBar *bar, std::vector<ChannelId> ids,
                std::vector<ChannelId> replaced, std::function<void()> deploy)
        : QObject(&previews), m_previews(previews), m_pages(pages), m_bar(bar),
          m_ids(std::move(ids)), m_remaining(std::move(replaced)),
          m_isUnchanged(watchSituation(previews, m_ids)), m_deploy(unlessChanged(std::move(deploy)))
    {
        m_patience.setSingleShot(true);
        m_patience.start(std::chrono::milliseconds(1200));
        connect(&m_patience, &QTimer::timeout, this, [this] {
            present(MessageBar::Kind::Info, progressText(), {}, {{tr("Skip"), skip()}});
        });
        connect(bar, &MessageBar::dismissed, this, [this] {
            if (m_shownText.isEmpty())
                return;
            end();
            // The user may have closed the progress only to see the page.
            if (m_bar->kind() == MessageBar::Kind::Info)
                m_bar->show(MessageBar::Kind::Info, tr("Nothing was deployed."));
        });
    }

    bool isCoveredBy(const std::vector<ChannelId> &ids) const
    {
        return std::ranges::all_of(
            m_ids, [&ids](const ChannelId &id) { return std::ranges::count(ids, id) > 0; });
    }

    void end()
    {
        m_hasEnded = true;
        releaseList();
        m_patience.stop();
        if (!m_shownText.isEmpty() && m_bar->text() == std::exchange(m_shownText, {}))
            m_bar->dismiss();
        if (const QPointer<ReviewPage> page = std::exchange(m_askingPage, nullptr))
            page->withdrawQuestion();
        deleteLater();
    }

    void checkNextChannel()
    {
        releaseList();
        if (m_remaining.empty())
            return conclude();
        const Result<ChannelConfig> saved = m_previews.services().channels.channelConfig(
            m_remaining.front());
        m_remaining.erase(m_remaining.begin());
        if (!saved) // The deployment itself reports that.
            return checkNextChannel();

        m_channel = *saved;
        whenReady(this, m_previews.services().channels.checkChannel(m_channel),
                  [this](const std::vector<ChannelProblem> &problems) {
                      if (!m_hasEnded)
                          awaitList(problems);
                  });
    }

private:
    std::function<void()> unlessChanged(std::function<void()> deploy) const
    {
        return [isUnchanged = m_isUnchanged, bar = m_bar, deploy = std::move(deploy)] {
            if (isUnchanged())
                return deploy();
            bar->show(
                MessageBar::Kind::Warning, tr("Nothing was deployed."),
                tr("A channel, its state or shared code has changed meanwhile. Deploy again."));
        };
    }

    void awaitList(const std::vector<ChannelProblem> &problems)
    {
        // Code that has arrived since the review must not run.
        if (!m_isUnchanged()) {
            end();
            return m_deploy();
        }

        // A preview does not even compile a channel that needs the JVM or an External Script.
        const auto error = std::ranges::find_if(
            problems, [](const ChannelProblem &one) { return one.is("syntax-error"_code); });
        if (error != problems.end()) {
            m_reviews.push_back({.edited = {m_channel},
                                 .problem = error->sentence(),
                                 .problemPlace = ProblemList::targetFor(m_channel.id, *error)});
            return checkNextChannel();
        }

        m_list = &m_previews.session(m_channel.id).samples();
        m_list->beginDeployment();
        connect(m_list, &SampleSet::changed, this, &DeployCheck::followList, Qt::QueuedConnection);
    }

    void releaseList()
    {
        if (SampleSet *list = std::exchange(m_list, nullptr)) {
            list->disconnect(this);
            list->endDeployment();
        }
    }

    void followList()
    {
        if (!m_list)
            return;
        if (m_list->isComplete()) {
            m_reviews.push_back(m_list->review());
            return checkNextChannel();
        }
        if (!m_shownText.isEmpty() && m_bar->text() == m_shownText) {
            m_bar->setLead(progressText());
            m_shownText = m_bar->text();
        }
    }

    QString progressText() const
    {
        if (!m_list || m_list->storedMessages().state() != StoredMessageCheck::State::Running)
            return tr("Running the samples of %1 before deploying…").arg(m_channel.name);
        return tr("Checking %3 before deploying: %1 of %2 stored messages…")
            .arg(m_list->storedMessages().progress(m_list->storedCount()))
            .arg(m_list->storedCount())
            .arg(m_channel.name);
    }

    bool hasObjection() const
    {
        return std::ranges::any_of(m_reviews, &EditReview::stopsDeployment);
    }

    // Returns a function that deploys, and keeps the reviews for the notice that follows.
    std::function<void()> deployment() const
    {
        return [&previews = m_previews, reviews = m_reviews, deploy = m_deploy] {
            for (const EditReview &review : reviews)
                previews.session(review.edited.channel.id).samples().setReviewOfDeployment(review);
            deploy();
        };
    }

    void conclude()
    {
        if (!hasObjection()) {
            end();
            return deployment()();
        }

        m_hasEnded = true;
        m_patience.stop();
        if (!m_shownText.isEmpty() && m_bar->text() == std::exchange(m_shownText, {}))
            m_bar->dismiss();
        const Page *current = m_pages->current();
        const NavigationTarget origin = current ? current->location() : NavigationTarget();
        const ChannelId subject = m_reviews.size() == 1 ? m_reviews.front().edited.channel.id
                                                        : ChannelId();
        m_askingPage = qobject_cast<ReviewPage *>(m_pages->open({PageId::Review, subject}));
        if (!m_askingPage) // The channel has been deleted.
            return end();

        std::ranges::stable_partition(m_reviews, &EditReview::stopsDeployment);
        m_askingPage->ask({m_reviews, deployment(), origin});
        connect(m_askingPage, &ReviewPage::questionEnded, this, [this] {
            m_askingPage = nullptr;
            end();
        });
        // The question may quote a message, and would outlast turning Mask on.
        onMaskChanged(this, [this] { end(); });

        const auto endIfOutdated = [this] {
            if (!m_isUnchanged())
                end();
        };
        const Previews::Services &services = m_previews.services();
        connect(&services.channels, &ChannelService::channelsChanged, this, endIfOutdated);
        connect(&services.configuration, &ConfigurationService::workspaceChanged, this,
                endIfOutdated);
    }

    // What has already been found is still asked about.
    std::function<void()> skip()
    {
        return [self = QPointer(this)] {
            const QPointer<DeployCheck> check = self; // Closing the bar destroys this function.
            if (!check)
                return;
            if (check->m_list)
                check->m_reviews.push_back(check->m_list->review());
            check->releaseList();
            check->conclude();
        };
    }

    void present(MessageBar::Kind kind, const QString &lead, const QString &text,
                 std::vector<MessageBar::Link> links)
    {
        m_bar->announce(kind, lead, text, std::move(links));
        m_shownText = m_bar->text();
    }

    Previews &m_previews;
    PageArea *m_pages;
    MessageBar *m_bar;
    const std::vector<ChannelId> m_ids;
    std::vector<ChannelId> m_remaining;
    const std::function<bool()> m_isUnchanged;
    const std::function<void()> m_deploy;
    QTimer m_patience{this};
    QString m_shownText; // Recognizes our message, since the bar is shared.
    bool m_hasEnded = false;

    // The channel that is being checked.
    ChannelConfig m_channel;
    SampleSet *m_list = nullptr;

    std::vector<EditReview> m_reviews;
    QPointer<ReviewPage> m_askingPage;
};

bool isStoredAndWouldPass(const ReviewedMessage &message)
{
    return message.id > 0
        && std::ranges::count(message.effects, MessageEffect::Kind::Repaired, &MessageEffect::kind)
        > 0;
}

} // namespace

void whenSamplesPass(Previews &previews, PageArea *pages, MessageBar *bar,
                     const std::vector<ChannelId> &ids, const std::function<void()> &deploy)
{
    // An open question about these channels is about an earlier version.
    for (QObject *child : previews.children()) {
        if (auto *earlier = dynamic_cast<DeployCheck *>(child);
            earlier && earlier->isCoveredBy(ids))
            earlier->end();
    }

    std::vector<ChannelId> replaced;
    for (const ChannelSnapshot &channel : previews.services().channels.snapshots()) {
        if (std::ranges::count(ids, channel.id) == 0)
            continue;
        previews.session(channel.id).samples().setReviewOfDeployment({});
        if (channel.isChangedSinceDeployed())
            replaced.push_back(channel.id);
    }
    if (replaced.empty())
        return deploy();
    (new DeployCheck(previews, pages, bar, ids, replaced, deploy))->checkNextChannel();
}

DeployedEffect effectOfDeployment(Previews &previews, const std::vector<ChannelId> &ids)
{
    // With several channels, the count is that of all messages, and the link leads to the worst.
    EditReview all;
    const EditReview *worst = nullptr;
    std::vector<ChannelId> passing;
    for (const ChannelId &id : ids) {
        const EditReview *review = previews.session(id).samples().reviewOfDeployment();
        if (!review || (review->effect.total == 0 && review->effect.groups.empty()))
            continue;
        all.effect.total += review->effect.total;
        all.unreplayedEdits += review->unreplayedEdits;
        std::ranges::copy(review->effect.groups, std::back_inserter(all.effect.groups));
        if (!worst || review->effect.worstKind() < worst->effect.worstKind())
            worst = review;
        if (std::ranges::any_of(review->effect.messages, isStoredAndWouldPass))
            passing.push_back(id);
    }
    if (!worst)
        return {};

    std::ranges::stable_sort(all.effect.groups, {},
                             [](const EffectGroup &group) { return group.effect.kind; });
    if (ids.size() == 1) // Its connectors have the labels of the settings.
        all.edited = worst->edited;
    DeployedEffect effect{reviewCountText(all, ReviewOf::DeployedEdit) + u'.',
                          {PageId::Review, worst->edited.channel.id}};
    effect.isUnchecked = (all.effect.total > 0 && all.effect.compared() == 0)
        || all.effect.isPartlyChecked();
    if (!passing.empty()) {
        // A job is for one channel. Needs attention lists the failures of the others.
        effect.reprocess = {PageId::Messages, passing.front(),
                            MessagesPlace{.filter = failedTerm, .opensReprocess = true}};
    }
    return effect;
}

} // namespace millrace::ui
