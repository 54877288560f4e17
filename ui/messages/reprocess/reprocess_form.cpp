// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/messages/reprocess/reprocess_form.h"

#include "engine/api/message_service.h"
#include "engine/base/when_ready.h"
#include "engine/model/matching/list_columns.h"
#include "ui/common/core/message_text.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/viewer/stage_content.h"
#include "ui/common/widgets/drop_down_button.h"
#include "ui/common/widgets/link_button.h"
#include "ui/common/widgets/mask_switch.h"
#include "ui/common/widgets/text.h"
#include "ui/messages/people_row.h"
#include "ui/messages/reprocess/copy_editor.h"
#include "ui/messages/reprocess/copy_questions.h"
#include "ui/messages/reprocess/reprocess_groups.h"
#include "ui/messages/reprocess/reprocess_plan_text.h"
#include "ui/messages/reprocess/reprocess_ways.h"
#include "ui/messages/side_panel.h"

#include <QBoxLayout>
#include <QCheckBox>
#include <QElapsedTimer>
#include <QFormLayout>
#include <QKeyEvent>
#include <QLabel>
#include <QMenu>
#include <QMouseEvent>

namespace millrace::ui {

namespace {

// Stays open after a click, so that several items can be checked.
class CheckListMenu : public QMenu
{
public:
    using QMenu::QMenu;

protected:
    void mouseReleaseEvent(QMouseEvent *event) override
    {
        QAction *action = actionAt(event->pos());
        if (action && action == activeAction())
            action->trigger();
        else
            QMenu::mouseReleaseEvent(event);
    }
};

constexpr int leastPlanPauseMillis = 500;

std::vector<ReprocessPlan> repairsAmong(std::vector<ReprocessPlan> plans)
{
    std::erase_if(plans, std::not_fn(&ReprocessPlan::isRepair));
    return plans;
}

auto numbersOfPlan(const ReprocessPlan &plan)
{
    return std::tie(plan.channelId, plan.messages, plan.sends, plan.resolved, plan.delivered,
                    plan.notChosen, plan.waiting.count, plan.possiblyReplaced.count);
}

} // namespace

ReprocessForm::ReprocessForm(MessageService &service, const JobScope &scope, QWidget *parent)
    : QFrame(parent), m_service(service), m_scope(scope),
      m_extent(new ScopeBox(
          scope,
          {JobScope::Extent::Selected, JobScope::Extent::Matching, JobScope::Extent::SameCause})),
      m_to(new ComboMenuButton), m_edits(new QCheckBox(tr("Edit the message first"))),
      m_takeOut(new LinkButton(tr("Take out of queue…"))), m_groups(new ReprocessGroups(scope)),
      m_ways(new ReprocessWays(scope)), m_questions(new CopyQuestions(scope)),
      m_summary(createPlanLabel(u"jobMeaning"_s, Token::Text)),
      m_warning(createPlanLabel(u"jobWarning"_s, Token::Error)),
      m_start(new QPushButton(tr("Reprocess"))), m_startFirst(new QPushButton(tr("Only the first")))
{
    setObjectName(u"reprocessForm"_s);
    setAccessibleName(tr("Reprocess"));
    setProperty("helpKeyword", u"Reprocess"_s);
    setFocusProxy(m_extent);

    // Messages that seem to come from the future have not arrived since the form was opened.
    m_scope.capturedAt = std::max(scope.capturedAt, scope.newestListed);

    QVBoxLayout *body = createBody();
    layOutSidePanel(this, tr("Reprocess"), body, createFooter());
    if (!m_scope.selected.empty() && m_scope.isSelectionAutomatic && !m_scope.filter.isEmpty())
        m_extent->setExtent(JobScope::Extent::Matching);

    connect(m_extent, &QComboBox::currentIndexChanged, this, &ReprocessForm::scopeChanged);
    connect(m_edits, &QCheckBox::clicked, this, &ReprocessForm::editingToggled);
    connect(m_ways, &ReprocessWays::wayChanged, this, &ReprocessForm::planKeepingPreview);
    connect(m_ways, &ReprocessWays::followersChanged, this, &ReprocessForm::plan);
    connect(m_ways, &ReprocessWays::comparisonRequested, this,
            [this] { Q_EMIT comparisonRequested(repairsAmong(m_plans)); });
    connect(m_groups, &ReprocessGroups::comparisonRequested, this,
            &ReprocessForm::comparisonRequested);
    connect(m_questions, &CopyQuestions::changed, this, &ReprocessForm::plan);
    connect(m_questions, &CopyQuestions::filterRequested, this, &ReprocessForm::filterRequested);
    onMaskChanged(this, [this] {
        if (m_previews && !isHidden())
            planKeepingPreview(); // The preview quotes values.
    });
    connect(m_groups, &ReprocessGroups::changed, this, &ReprocessForm::plan);
    connect(m_groups, &ReprocessGroups::resolveRequested, this, &ReprocessForm::resolveRequested);
    connect(m_groups, &ReprocessGroups::filterRequested, this, [this](const QString &filter) {
        if (!m_scope.filter.isEmpty()) {
            m_extent->setLabel(JobScope::Extent::Matching,
                               tr("All results of the original search"));
        }
        Q_EMIT filterRequested(filter);
    });
    connect(m_start, &QPushButton::clicked, this,
            [this] { submit(ReprocessRequest::Extent::AllMessages); });
    connect(m_startFirst, &QPushButton::clicked, this,
            [this] { submit(ReprocessRequest::Extent::FirstMessage); });

    m_refreshPause.setSingleShot(true);
    m_refreshPause.setInterval(leastPlanPauseMillis);
    connect(&m_refreshPause, &QTimer::timeout, this, &ReprocessForm::refreshPlans);
    connect(&service, &MessageService::messagesChanged, this, [this](const QStringList &channels) {
        const auto isPlanned = [this](const ChannelId &id) {
            return m_scope.covers(id) || versionsOf(m_plans).contains(id);
        };
        if (isVisible() && !m_refreshPause.isActive() && std::ranges::any_of(channels, isPlanned))
            m_refreshPause.start();
    });
    scopeChanged();
}

QVBoxLayout *ReprocessForm::createBody()
{
    m_body = createPanelLayout(this);
    m_body->setSpacing(scaled(14, this));
    m_body->addLayout(createScopeRows());
    m_body->addWidget(m_groups);
    m_body->addWidget(m_ways);
    m_body->addWidget(createOptions(), 0, Qt::AlignLeft);
    m_body->addStretch();
    return m_body;
}

QLayout *ReprocessForm::createScopeRows()
{
    m_extent->setObjectName(u"reprocessScope"_s);
    m_extent->setAccessibleName(tr("Messages"));
    m_to->setObjectName(u"reprocessTo"_s);
    m_to->setMenu(new CheckListMenu(m_to));
    m_edits->setObjectName(u"editFirst"_s);
    m_edits->setToolTip(tr("Sends an edited copy. The original keeps its content."));
    m_takeOut->setObjectName(u"takeOutInstead"_s);
    m_takeOut->setToolTip(tr("Stop retrying a message, so that those behind it are sent"));
    connect(m_takeOut, &QAbstractButton::clicked, this, [this] {
        JobScope scope = m_scope; // The list may show another message by now.
        scope.isSelectionAutomatic = false;
        Q_EMIT takeOutRequested(scope);
    });
    auto *forOneMessage = new QHBoxLayout;
    forOneMessage->setSpacing(scaled(12, this));
    forOneMessage->addWidget(m_edits);
    forOneMessage->addWidget(m_takeOut);
    forOneMessage->addStretch();

    auto *rows = new QFormLayout;
    rows->setFieldGrowthPolicy(QFormLayout::FieldsStayAtSizeHint);
    rows->setHorizontalSpacing(scaled(20, this));
    rows->setVerticalSpacing(scaled(6, this));
    rows->addRow(tr("Messages"), m_extent);
    rows->addRow(tr("To"), m_to);
    m_whyNoChoice = createPlanLabel(u"whyNoDestinations"_s, Token::Text2);
    m_whyNoChoice->setText(
        tr("The messages are in several channels. To choose destinations, search one channel."));
    rows->addRow(m_whyNoChoice);
    rows->setLayout(rows->rowCount(), QFormLayout::FieldRole, forOneMessage);
    rows->labelForField(m_extent)->setForegroundRole(QPalette::PlaceholderText);
    rows->labelForField(m_to)->setForegroundRole(QPalette::PlaceholderText);
    return rows;
}

QLayout *ReprocessForm::createFooter()
{
    m_warning->hide();
    m_start->setObjectName(u"jobStart"_s);
    m_start->setProperty("primary", true);
    m_start->setAutoDefault(true);
    m_startFirst->setObjectName(u"jobStartFirst"_s);
    m_startFirst->setToolTip(
        tr("Send the oldest message and open it. The job stays paused until you resume it."));
    m_startFirst->hide();
    m_questions->hide();
    auto *cancel = new QPushButton(tr("Cancel"));
    cancel->setObjectName(u"jobCancel"_s);
    connect(cancel, &QPushButton::clicked, this, &ReprocessForm::dismiss);

    auto *buttons = new QHBoxLayout;
    buttons->addWidget(m_start);
    buttons->addWidget(m_startFirst);
    buttons->addWidget(cancel);
    buttons->addStretch(); // The corner is for notices.

    QVBoxLayout *footer = createPanelLayout(this);
    footer->addWidget(m_groups->remarks()); // Warnings must not be scrolled out of sight.
    m_severalPeople = new SeveralPeopleLabel(m_service);
    footer->addWidget(m_severalPeople);
    footer->addWidget(m_questions);
    footer->addWidget(m_summary);
    footer->addWidget(m_warning);
    footer->addLayout(buttons);
    return footer;
}

QWidget *ReprocessForm::createOptions()
{
    auto *menu = new QMenu(this);
    m_overwrites = menu->addAction(tr("Overwrite delivered messages instead of copying them"), this,
                                   &ReprocessForm::plan);
    m_overwrites->setObjectName(u"overwrite"_s);
    m_overwrites->setCheckable(true);
    menu->addSeparator();
    menu->addAction(tr("Earlier jobs"), this, &ReprocessForm::earlierJobsRequested);

    auto *button = new DropDownButton(tr("Reprocess"), menu, nullptr);
    button->setObjectName(u"reprocessOptions"_s);
    button->setChoice(tr("Options"));
    return button;
}

void ReprocessForm::setSameCause(const MessageQuery &query)
{
    if (!m_scope.replaceSameCause(query))
        return;

    constexpr auto sameCause = JobScope::Extent::SameCause;
    m_extent->setLabel(sameCause, m_scope.label(sameCause));
    if (extent() == sameCause)
        scopeChanged();
}

void ReprocessForm::followSelection(const JobScope &current)
{
    constexpr auto selected = JobScope::Extent::Selected;
    if (!m_extent->offers(selected))
        return;

    const bool isNewChoice = current.selected != m_scope.selected && current.selectedCount() > 1
        && !isEditing();
    if (isNewChoice) {
        m_scope.selected = current.selected;
        m_scope.isSelectionAutomatic = false;
        m_scope.isSelectionOnlyWaiting = current.isSelectionOnlyWaiting;
    }

    // The label of a single message has its ID.
    const bool isEarlier = current.selected != m_scope.selected && m_scope.selectedCount() > 1;
    m_extent->setLabel(
        selected,
        isEarlier ? tr("The %1 messages selected earlier").arg(grouped(m_scope.selectedCount()))
                  : m_scope.label(selected));
    if (isNewChoice && extent() == selected)
        scopeChanged();
}

void ReprocessForm::followDeployments(const std::vector<ChannelSnapshot> &changed)
{
    bool isOutdated = false;
    for (const ChannelSnapshot &channel : changed) {
        const std::tuple now(channel.deployedDate, channel.state, channel.isChangedSinceDeployed());
        auto &known = m_deployments.try_emplace(channel.id, now).first->second;
        if (std::exchange(known, now) != now)
            isOutdated |= m_scope.covers(channel.id) || versionsOf(m_plans).contains(channel.id);
    }
    if (!isOutdated)
        return;
    fillDestinations();
    plan();
}

void ReprocessForm::reopen()
{
    show();
    setFocus(Qt::OtherFocusReason);
    fillDestinations();
    plan();
}

// What the user has decided for some messages need not be right for others.
void ReprocessForm::scopeChanged()
{
    takeSelections(m_scope.seenSelections(extent()));
    m_severalPeople->check(m_scope, m_selections);

    const bool isSelection = extent() == JobScope::Extent::Selected;
    m_whyNoChoice->setVisible(isSelection && m_selections.size() > 1);
    m_latestNarrowing.discard();
    if (!isSelection && m_selections.size() > 1)
        narrowToOneChannel(0, {}, {});

    m_overwrites->setChecked(false);
    m_groups->resetChoices(onlyMessage() > 0 && m_scope.isSelectionOnlyWaiting
                               ? ReprocessRequest::Waiting::Include
                               : ReprocessRequest::Waiting::LeaveOut,
                           namesMessages() ? ReprocessRequest::TakenOut::Include
                                           : ReprocessRequest::TakenOut::LeaveOut);
    m_ways->forgetChoice();
    m_changeNotice.clear();
    plan();
}

void ReprocessForm::takeSelections(std::vector<MessageSelection> selections)
{
    const auto before = std::exchange(m_selections, std::move(selections));
    const auto channelOf = [](const MessageSelection &each) { return each.query.channelId; };
    if (!std::ranges::equal(before, m_selections, {}, channelOf, channelOf)) {
        m_destinations = m_selections.size() == 1
            ? searchedDestinationsIn(m_selections.front().query.channelId)
            : std::nullopt;
        fillDestinations();
    }

    const bool isOne = onlyMessage() > 0;
    m_edits->setVisible(isOne);
    m_takeOut->setVisible(isOne && m_scope.isSelectionOnlyWaiting);
}

// The list cannot tell, because it may have loaded only the newest matches.
void ReprocessForm::narrowToOneChannel(size_t at, std::optional<MessageId> before,
                                       std::optional<size_t> matching)
{
    if (at == m_selections.size()) {
        if (!matching)
            return;
        takeSelections({m_selections[*matching]});
        return plan();
    }

    MessageQuery query = m_selections[at].query;
    query.before = before ? before : query.before;
    query.limit = 1;
    query.maxMillis = 200;
    const auto goOn = [this, at, matching](const Result<MessagePage> &page) {
        if (!page)
            return; // The plan reports the error.
        if (page->messages.empty() && page->stoppedAt > 0)
            narrowToOneChannel(at, page->stoppedAt, matching);
        else if (page->messages.empty())
            narrowToOneChannel(at + 1, {}, matching);
        else if (!matching)
            narrowToOneChannel(at + 1, {}, at);
        else
            m_whyNoChoice->show();
    };
    whenReady(this, m_service.findMessages(query), m_latestNarrowing.start().guard(goOn));
}

void ReprocessForm::fillDestinations()
{
    QMenu *menu = m_to->menu();
    menu->clear();
    const auto takeChoice = [this, menu] {
        m_destinations.emplace();
        for (const QAction *action : menu->actions()) {
            if (action->isChecked())
                m_destinations->push_back(action->data().toInt());
        }
        if (!isEditing() && std::ssize(*m_destinations) == menu->actions().size())
            m_destinations.reset();
        m_questions->forgetSkipped();
        plan();
    };

    // The destinations of one channel say nothing about those of another.
    const JobChannel channel = m_selections.size() == 1
        ? m_scope.channel(m_selections.front().query.channelId)
        : JobChannel();
    for (const auto &[id, destination] : channel.destinations) {
        QAction *action = menu->addAction(QString(destination.name).replace(u'&', u"&&"_s), this,
                                          takeChoice);
        action->setObjectName(u"destination%1"_s.arg(id));
        action->setData(id);
        action->setCheckable(true);
    }
    m_to->setEnabled(!menu->isEmpty());
    showDestinations();
}

std::optional<std::vector<MetaDataId>> ReprocessForm::searchedDestinationsIn(
    const ChannelId &id) const
{
    const std::vector<MetaDataId> searched = m_scope.searchedDestinations(id);
    const auto isSearched = [&searched](const auto &destination) {
        return std::ranges::count(searched, destination.first) > 0;
    };
    if (searched.empty() || std::ranges::all_of(m_scope.channel(id).destinations, isSearched))
        return std::nullopt;
    return searched;
}

std::optional<std::vector<MetaDataId>> ReprocessForm::destinationsIn(const ChannelId &id) const
{
    if (std::ranges::none_of(m_selections, [&id](const MessageSelection &each) {
            return each.query.channelId == id;
        }))
        return std::nullopt;
    return m_selections.size() == 1 ? m_destinations : searchedDestinationsIn(id);
}

QStringList ReprocessForm::searchedDestinationNames() const
{
    std::vector<ChannelConfig> channels;
    for (const MessageQuery &query : m_scope.matching) {
        if (!query.destinations().empty())
            channels.push_back(m_scope.channel(query.channelId).config);
    }
    return millrace::searchedDestinationNames(channels, m_scope.matching);
}

void ReprocessForm::showDestinations()
{
    const auto isIncluded = [this](MetaDataId id) {
        if (!isEditing() || m_plans.empty())
            return !m_destinations || std::ranges::count(*m_destinations, id) > 0;
        const ReprocessPlan &plan = m_plans.front();
        if (plan.messages == 0 && m_destinations)
            return std::ranges::count(*m_destinations, id) > 0;
        if (omitsAllFailures() && !m_questions->sendsBatch())
            return m_failedAt.contains(id); // It goes there once their results are checked.
        return m_questions->sendsBatch() || plan.sends.contains(id)
            || plan.filteredBefore.contains(id);
    };

    QStringList names;
    const QList<QAction *> actions = m_to->menu()->actions();
    for (QAction *action : actions) {
        action->setChecked(isIncluded(action->data().toInt()));
        if (action->isChecked())
            names += action->text();
    }

    if (const QStringList searched = searchedDestinationNames();
        actions.isEmpty() && !searched.isEmpty())
        names = {searched.join(u", "_s).replace(u'&', u"&&"_s)};
    else if (names.size() == actions.size())
        names = {tr("All destinations")};
    else if (names.isEmpty())
        names = {tr("No destination")};
    m_to->setText(fontMetrics().elidedText(names.join(u", "_s), Qt::ElideRight, scaled(240, this)));
}

bool ReprocessForm::isEditing() const
{
    return m_edits->isChecked();
}

void ReprocessForm::editingToggled()
{
    m_extent->setEnabled(!isEditing());
    m_takeOut->setEnabled(!isEditing());
    m_questions->setVisible(isEditing());
    if (m_editor)
        m_editorCover->setVisible(isEditing());
    plan();
}

void ReprocessForm::loadOriginal()
{
    const auto loaded = [this, ticket = m_latestPlan.current()](const Result<Message> &message) {
        if (ticket.isStale())
            return;
        if (!message)
            return m_summary->setText(message.error().message);
        const ConnectorMessage *source = findConnector(*message, sourceMetaDataId);
        if (!source || !source->raw)
            return m_summary->setText(tr("The raw content of this message is not stored."));

        for (const ConnectorMessage &row : message->connectorMessages) {
            if (row.status == MessageStatus::Error && !row.resolvedBy)
                m_failedAt.insert(row.metaDataId);
        }
        m_editor = new CopyEditor(message->messageId, *source);
        m_editorCover = coveredWhileMasked(m_editor);
        m_body->insertWidget(m_body->indexOf(m_groups), m_editorCover, 1);
        m_editorCover->show();
        connect(m_editor, &CopyEditor::textChanged, this, [this] {
            if (m_questions->forgetRecords())
                plan();
        });
        m_editor->markRefusedField(*message, m_scope.channel(message->channelId).config);
        if (!isMaskOn())
            m_editor->setFocus(Qt::OtherFocusReason);
        plan();
    };
    whenReady(this, m_service.loadMessage(m_selections.front().query.channelId, onlyMessage()),
              loaded);
}

JobScope::Extent ReprocessForm::extent() const
{
    return m_extent->extent();
}

MessageId ReprocessForm::onlyMessage() const
{
    const bool isOnlyMatch = extent() == JobScope::Extent::Matching && m_selections.size() == 1
        && m_scope.isCounted && m_scope.found == 1 && m_scope.isSelectionAutomatic;
    const bool isSelection = extent() == JobScope::Extent::Selected || isOnlyMatch;
    return isSelection && m_scope.selectedCount() == 1 ? m_scope.selected.begin()->second.front()
                                                       : 0;
}

// Several selected rows do not count, because one key selects them all.
bool ReprocessForm::namesMessages() const
{
    const bool isChosenSingly = onlyMessage() > 0 && !m_scope.isSelectionAutomatic;
    const auto hasIds = [](const MessageQuery &query) { return !query.ids.empty(); };
    return isChosenSingly
        || (extent() != JobScope::Extent::SameCause
            && std::ranges::any_of(m_scope.matching, hasIds));
}

ReprocessRequest ReprocessForm::requestFor(const MessageSelection &messages) const
{
    ReprocessRequest request{messages, destinationsIn(messages.query.channelId)};
    request.recipients = ReprocessRequest::Recipients::Undelivered;
    request.way = m_ways->chosen();
    request.confirmedServers = m_ways->confirmedServers();
    if (request.destinations || m_ways->restrictedChannels().contains(messages.query.channelId))
        request.followers = m_ways->followersIn(messages.query.channelId);
    m_groups->applyTo(request);
    return request;
}

std::vector<ReprocessRequest> ReprocessForm::requests() const
{
    if (isEditing()) {
        ReprocessRequest edited = requestFor(
            m_scope.selections(JobScope::Extent::Selected).front());
        edited.recipients = ReprocessRequest::Recipients::Edited;
        edited.waiting = ReprocessRequest::Waiting::Include;
        edited.way.reset();
        edited.editedContent = m_editor->message().content;
        if (const auto wider = m_questions->widerDestinations())
            edited.destinations = wider;
        return {edited};
    }

    std::vector<ReprocessRequest> all;
    std::set<ChannelId> laterChannels = m_ways->restrictedChannels();
    for (const MessageSelection &messages : m_selections) {
        all.push_back(requestFor(messages));
        laterChannels.erase(messages.query.channelId);
    }

    // The engine finds the failures in later channels. These requests only name their followers.
    for (const ChannelId &id : laterChannels) {
        MessageSelection none{{}, std::vector<MessageId>()};
        none.query.channelId = id;
        all.push_back(requestFor(none));
    }
    if (!m_groups->includesCopies())
        return all;

    for (const MessageSelection &messages : m_selections) {
        ReprocessRequest &copies = all.emplace_back(copiesBeside(requestFor(messages)));
        if (m_overwrites->isChecked())
            copies.target = ReprocessRequest::Target::Overwrite;
    }
    return all;
}

std::set<ChannelId> ReprocessForm::affectedChannels() const
{
    std::set<ChannelId> ids;
    for (const ReprocessPlan &each : m_plans) {
        if (each.messages > 0)
            ids.insert(each.channelId);
    }
    if (ids.empty() && m_selections.size() == 1)
        ids.insert(m_selections.front().query.channelId);
    return ids;
}

void ReprocessForm::cancelPlanning()
{
    m_planning.cancel();
    m_latestPlan.discard();
    m_previewing.cancel();
    m_latestPreview.discard();
    m_refreshing.cancel();
}

void ReprocessForm::plan()
{
    cancelPlanning();
    // A search for one receiver sends nothing to another unless the user asks for that.
    for (const MessageQuery &query : m_scope.matching) {
        if (!query.destinations().empty())
            m_ways->setDefaultFollowers(query.channelId, destinationsIn(query.channelId));
    }
    m_previews.reset();
    m_ways->setPreviewNotice(tr("Previewing…"));
    m_groups->setPreviewNotice(tr("Previewing…"));
    Q_EMIT previewDiscarded();
    planKeepingPreview();
}

void ReprocessForm::planKeepingPreview()
{
    requestPlans([this] {
        // The focus has been waiting at the scope, unless the user has moved on.
        if (std::exchange(m_awaitsFirstPlan, false) && m_start->isEnabled() && m_extent->hasFocus())
            m_start->setFocus(Qt::OtherFocusReason);
    });
}

void ReprocessForm::requestPlans(const std::function<void()> &arrived)
{
    m_planning.cancel();
    m_latestPlan.discard();
    if (m_start->hasFocus()) // It would move on to Cancel.
        m_summary->setFocus(Qt::OtherFocusReason);
    m_start->setEnabled(false);
    m_startFirst->setEnabled(false);
    m_summary->setText(tr("Working out what would be sent…"));
    m_overwrites->setEnabled(m_groups->includesCopies() && !isEditing());
    if (isEditing() && !m_editor)
        return loadOriginal();

    m_planning = m_service.planReprocess(requests());
    whenReady(this, m_planning,
              [this, arrived,
               ticket = m_latestPlan.current()](const Result<std::vector<ReprocessPlan>> &plans) {
                  if (ticket.isStale())
                      return;
                  if (!plans)
                      return m_summary->setText(plans.error().message);
                  takePlans(*plans);
                  arrived();
              });
}

void ReprocessForm::takePlans(const std::vector<ReprocessPlan> &plans)
{
    const ChannelVersions before = versionsOf(std::exchange(m_plans, plans));
    for (const auto &[id, version] : versionsOf(m_plans)) {
        if (before.contains(id) && before.at(id) != version) {
            m_changeNotice =
                tr("“%1” or a value that it can use has changed, so this form has been updated.")
                    .arg(m_scope.channel(id).config.name);
        }
    }
    addPreviewsToPlans();
    showPlans();
    if (!m_previews && !isEditing() && (!m_ways->isHidden() || m_groups->includesCopies()))
        requestPreview();
}

void ReprocessForm::refreshPlans()
{
    // A copy can be a duplicate, so ifStillAsSubmitted() must compare with what the user has read.
    if (!isVisible() || isEditing() || m_groups->includesCopies())
        return;
    if (!m_planning.isFinished() || !m_refreshing.isFinished())
        return m_refreshPause.start();

    QElapsedTimer clock;
    clock.start();
    m_refreshing = m_service.planReprocess(requests());
    const auto show = [this, clock, ticket = m_latestPlan.current()](
                          const Result<std::vector<ReprocessPlan>> &plans) {
        // In a busy channel, this takes at most a tenth of the time.
        m_refreshPause.setInterval(std::max(leastPlanPauseMillis, 10 * int(clock.elapsed())));
        if (ticket.isStale() || !plans
            || std::ranges::equal(*plans, m_plans, {}, numbersOfPlan, numbersOfPlan))
            return;
        // A preview runs scripts, so a queue that drains must not start one after another.
        if (versionsOf(*plans) != versionsOf(m_plans)) {
            m_latestPreview.discard();
            m_previews.reset();
        }
        takePlans(*plans);
    };
    whenReady(this, m_refreshing, show);
}

// A preview takes a while, and chooses nothing. So it follows the plan, and holds nothing up.
void ReprocessForm::requestPreview()
{
    m_previews.emplace();
    std::vector<ReprocessRequest> all = requests();
    for (ReprocessRequest &request : all)
        request.preview = ReprocessRequest::Preview::Run;

    m_previewing = m_service.planReprocess(all);
    const auto show = [this](const Result<std::vector<ReprocessPlan>> &plans) {
        const QString notice = plans ? QString()
                                     : tr("There is no preview: %1").arg(plans.error().message);
        m_ways->setPreviewNotice(notice);
        m_groups->setPreviewNotice(notice);
        for (const ReprocessPlan &each : plans ? *plans : std::vector<ReprocessPlan>()) {
            if (each.preview)
                m_previews->emplace(std::pair(each.channelId, each.isRepair), *each.preview);
        }
        addPreviewsToPlans();
        if (m_planning.isFinished()) // Otherwise the next plans are about to be shown.
            showPlans();
    };
    whenReady(this, m_previewing, m_latestPreview.start().guard(show));
}

void ReprocessForm::addPreviewsToPlans()
{
    for (ReprocessPlan &each : m_plans) {
        if (m_previews && m_previews->contains({each.channelId, each.isRepair}))
            each.preview = m_previews->at({each.channelId, each.isRepair});
    }
}

void ReprocessForm::showPlans()
{
    const bool wasForStoredContent = !isEditing()
        && m_ways->chosen() == ReprocessWay::StoredContent;
    m_ways->setPlans(m_plans);
    if (wasForStoredContent && !m_ways->chosen())
        return planKeepingPreview();

    m_groups->setPlans(m_plans);
    if (isEditing())
        m_questions->setPlan(m_plans.front());
    showDestinations();
    const QString missing = missingStep();
    m_summary->setText(missing.isEmpty() ? summary() : missing);
    showWarning();

    qint64 messages = 0;
    for (const ReprocessPlan &each : m_plans)
        messages += each.messages;
    m_start->setText(messages > 0 ? startText() : tr("Reprocess"));
    m_start->setEnabled(messages > 0 && missing.isEmpty());
    m_startFirst->setVisible(messages > 1 && onlyMessage() == 0);
    m_startFirst->setEnabled(m_start->isEnabled());
}

void ReprocessForm::showWarning()
{
    m_warning->setText(QString(m_changeNotice + u'\n' + reprocessPlanWarning(m_plans)).trimmed());
    m_warning->setHidden(m_warning->text().isEmpty());
}

bool ReprocessForm::omitsAllFailures() const
{
    const ReprocessPlan &plan = m_plans.front();
    return plan.sends.empty() && plan.filteredBefore.empty() && !plan.groups.empty();
}

// By default, the plan leaves out the destinations of unchecked results, but not those under To.
std::vector<SendResult> ReprocessForm::unconfirmedResults() const
{
    if (!omitsAllFailures() && !m_destinations && !m_questions->widerDestinations())
        return {};

    ReprocessRequest checked;
    m_groups->applyTo(checked);
    std::vector<SendResult> results;
    for (const auto &[result, messages] : m_plans.front().groups) {
        if (!checked.results.contains(result))
            results.push_back(result);
    }
    return results;
}

QString ReprocessForm::missingStep() const
{
    if (isEditing() && (m_questions->sendsBatch() || !m_questions->missingStep().isEmpty()))
        return m_questions->missingStep();

    if (m_destinations && m_destinations->empty())
        return tr("Select at least one destination.");
    if (isEditing()) {
        const std::vector<SendResult> results = unconfirmedResults();
        return results.empty()
            ? QString()
            : tr("To send it, check “%1” under Include.").arg(sendResultLabel(results.front()));
    }
    if (const Timestamp earliest = earliestStartOf(m_plans); earliest > 0) {
        return tr("These messages cannot be repaired or overwritten until %1, because they were "
                  "processed while the computer's clock was set too far ahead.")
            .arg(dateAndTime(earliest));
    }
    if (m_ways->lacksConfirmation())
        return tr("Confirm that the server may get the credentials, or process again.");
    if (m_ways->way())
        return {};
    return canSendStoredContent(m_plans)
        ? tr("Choose how the failed messages are sent again.")
        : tr("Confirm that the failed messages are processed again.");
}

QString ReprocessForm::summary() const
{
    if (isEditing() && m_questions->sendsBatch()) {
        return tr("Sends the text through the source to all destinations, as new messages. Message "
                  "%1 stays as it is.")
            .arg(grouped(onlyMessage()));
    }

    QStringList lines{
        reprocessPlanText(m_plans, m_ways->way().value_or(ReprocessWay::ProcessAgain), m_scope)};
    if (isEditing()) {
        for (const auto &[id, count] : m_plans.front().keptPlaces) {
            lines += tr("The edited copy takes the original's place in the queue of “%1”.")
                         .arg(m_scope.destinationName(m_plans.front().channelId, id));
        }
        lines += scriptFacts(m_plans, m_scope).all();
    }
    if (m_overwrites->isEnabled() && m_overwrites->isChecked()) {
        lines += tr("No copies are made. The new results take the place of the previous ones.");
    }

    lines += otherDestinationNotes();
    lines += laterChannelNotes();
    for (const ChannelId &id : affectedChannels()) {
        const JobChannel channel = m_scope.channel(id);
        if (channel.isStopped)
            lines += tr("“%1” is not started: start it first.").arg(channel.config.name);
        else if (!channel.isRunning)
            lines += tr("“%1” is not started: deploy it first.").arg(channel.config.name);
        else if (channel.isOutdated)
            lines += tr("“%1” runs as it was deployed, without the changes that were saved since.")
                         .arg(channel.config.name);
        if (channel.isRunning && !channel.unsavedEditors.isEmpty()) {
            lines += tr("“%1” runs without the unsaved edits in: %2.")
                         .arg(channel.config.name, channel.unsavedEditors.join(u", "_s));
        }
    }
    return lines.join(u'\n');
}

QStringList ReprocessForm::otherDestinationNotes() const
{
    QStringList notes;
    for (const ReprocessPlan &each : m_plans) {
        if (!each.isRepair && !isEditing())
            continue;
        for (const auto &[id, count] : each.leftUnreached) {
            notes += tr("“%1” did not get the message either, and stays unresolved (%2).")
                         .arg(m_scope.destinationName(each.channelId, id), grouped(count));
        }

        // Its filter may have waited for this delivery, and nothing will show that it has not run.
        const auto destinations = destinationsIn(each.channelId);
        for (const auto &[id, count] : each.followers) {
            const auto unreached = each.leftUnreached.find(id);
            const qint64 filtered = count
                - (unreached == each.leftUnreached.end() ? 0 : unreached->second);
            const bool isLeftOut = destinations && std::ranges::count(*destinations, id) == 0
                && !each.sends.contains(id) && !each.filteredBefore.contains(id);
            if (isLeftOut && filtered > 0 && m_ways->way() != ReprocessWay::StoredContent) {
                notes += tr("“%1” was filtered after the failure, and does not run again (%2).")
                             .arg(m_scope.destinationName(each.channelId, id), grouped(filtered));
            }
        }
    }
    if (!notes.isEmpty() && m_to->isEnabled())
        notes.last() += u' ' + tr("To include such a destination, check it under To.");
    return notes;
}

QStringList ReprocessForm::laterChannelNotes() const
{
    QStringList notes;
    for (const ReprocessPlan &each : m_plans) {
        const bool isLater = std::ranges::none_of(
            m_selections, [&each](const MessageSelection &chosen) {
                return chosen.query.channelId == each.channelId;
            });
        if (isLater && each.messages > 0) {
            notes += tr("“%1” reprocesses the messages as it received them. To apply a change in "
                        "an earlier channel, mark the failures as resolved, and then send copies.")
                         .arg(m_scope.channel(each.channelId).config.name);
        }
        if (each.skippedBehindRoute > 0) {
            notes += tr("For messages that have failed in a later channel (%1), the filtered "
                        "destinations and the postprocessor of “%2” do not run again.")
                         .arg(grouped(each.skippedBehindRoute),
                              m_scope.channel(each.channelId).config.name);
        }
    }
    return notes;
}

QString ReprocessForm::startText() const
{
    if (isEditing() && m_questions->sendsBatch())
        return tr("Send the batch");
    if (const MessageId id = onlyMessage())
        return tr("Reprocess message %1").arg(id);

    qint64 failures = 0;
    qint64 copies = 0;
    for (const ReprocessPlan &each : m_plans)
        (each.isRepair ? failures : copies) += each.messages;

    // A message with several destinations can count as both.
    if (failures > 0 && copies > 0)
        return tr("Repair %1 and resend %2").arg(grouped(failures), grouped(copies));
    return failures + copies == 1 ? tr("Reprocess 1 message")
                                  : tr("Reprocess %1 messages").arg(grouped(failures + copies));
}

void ReprocessForm::submit(ReprocessRequest::Extent extent)
{
    m_submittedExtent = extent;
    m_submitted = m_plans;
    m_changeNotice.clear();
    if (isEditing())
        sendCopy();
    else if (m_groups->includesCopies())
        ifStillAsSubmitted([this] { startJob(); });
    else
        startJob();
}

// A queue may have delivered a message while the form was open. Its copy would then be a duplicate
// that the user has not been told about.
void ReprocessForm::ifStillAsSubmitted(const std::function<void()> &proceed)
{
    const auto isSame = [this](const ReprocessPlan &now, const ReprocessPlan &before) {
        // Among many messages of a busy channel, that count never stands still.
        const bool isNewlyOutdated = isEditing() && now.outdated.count > before.outdated.count;
        return now.version == before.version && now.messages == before.messages
            && now.sends == before.sends && now.filteredBefore == before.filteredBefore
            && now.repeats == before.repeats && now.keptPlaces == before.keptPlaces
            && !isNewlyOutdated;
    };
    requestPlans([this, isSame, proceed] {
        if (m_start->isEnabled() && std::ranges::equal(m_plans, m_submitted, isSame))
            return proceed();
        if (isEditing() && !m_questions->missingStep().isEmpty())
            return; // The form now asks a question.

        m_changeNotice = tr("Nothing was sent, because something has changed since this form was "
                            "filled in. Check it again.");
        showWarning();
    });
}

// Closes the form immediately, so that pressing Enter twice cannot start two jobs.
void ReprocessForm::startJob()
{
    std::vector<ReprocessRequest> all = requests();
    for (ReprocessRequest &request : all) {
        request.way = m_ways->way();
        request.extent = m_submittedExtent;
    }
    all.front().plannedVersions = versionsOf(m_submitted);

    dismiss();
    Q_EMIT reprocessRequested(all);
}

void ReprocessForm::sendCopy()
{
    ifStillAsSubmitted([this] {
        const ReprocessPlan &now = m_plans.front();
        RawMessage copy = m_editor->message();
        if (copy.content.isEmpty())
            return m_summary->setText(tr("Not sent, because the content is empty."));
        if (m_questions->sendsBatch())
            return Q_EMIT sendRequested(now.channelId, m_editor->newBatch());

        copy.destinationIds.emplace();
        for (const auto *planned : {&now.sends, &now.filteredBefore}) {
            for (const auto &[id, count] : *planned)
                copy.destinationIds->push_back(id);
        }
        Q_EMIT sendRequested(now.channelId, copy);
    });
}

void ReprocessForm::dismiss()
{
    if (isHidden())
        return;
    cancelPlanning();
    m_latestNarrowing.discard();
    hide();
    Q_EMIT previewDiscarded();
    Q_EMIT dismissed();
}

void ReprocessForm::keyPressEvent(QKeyEvent *event)
{
    const bool isEnter = event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter;
    if (event->key() == Qt::Key_Escape)
        dismiss();
    else if (isEnter && (event->modifiers().testFlag(Qt::ControlModifier) || m_extent->hasFocus()))
        m_start->click();
    else
        QFrame::keyPressEvent(event);
}

} // namespace millrace::ui

#include "moc_reprocess_form.cpp"
