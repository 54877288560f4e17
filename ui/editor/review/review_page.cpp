// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/editor/review/review_page.h"

#include "engine/base/when_ready.h"
#include "ui/common/core/channel_list.h"
#include "ui/common/document/channel_document.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/widgets/empty_state.h"
#include "ui/common/widgets/link_button.h"
#include "ui/common/widgets/mask_switch.h"
#include "ui/common/widgets/pane_header.h"
#include "ui/common/widgets/text.h"
#include "ui/editor/preview/preview_session.h"
#include "ui/editor/preview/previews.h"
#include "ui/editor/review/effects/effect_text.h"
#include "ui/editor/review/effects/result_comparison.h"
#include "ui/editor/review/effects/review_view.h"

#include <QAction>
#include <QBoxLayout>
#include <QHideEvent>
#include <QLabel>
#include <QLineEdit>
#include <QMenu>
#include <QPushButton>
#include <QToolButton>
#include <QTreeWidget>

namespace millrace::ui {

namespace {

constexpr int allStoredMessages = std::numeric_limits<int>::max();

QString newestMessagesText(int count)
{
    if (count == allStoredMessages)
        return ReviewPage::tr("All stored messages");
    return ReviewPage::tr("The %1 newest messages").arg(grouped(count));
}

QString questionTextOf(const std::vector<EditReview> &reviews)
{
    constexpr qsizetype maxSentences = 3;
    QStringList sentences;
    for (const EditReview &review : reviews) {
        for (const QString &objection : objectionsTo(review)) {
            const QString sentence = objection.section(u'\n', 0, 0).left(200);
            sentences << (reviews.size() > 1 ? review.edited.channel.name + u": "_s + sentence
                                             : sentence);
        }
    }

    if (sentences.size() > maxSentences)
        sentences = sentences.first(maxSentences) << ReviewPage::tr("The list has more.");
    return ReviewPage::tr("Not deployed yet: %1").arg(sentences.join(u' '));
}

} // namespace

ReviewPage::ReviewPage(Previews &previews, const ChannelList &channels, const ChannelId &channel,
                       QWidget *parent)
    : Page(parent), m_previews(previews), m_channels(channels), m_channel(channel),
      m_check(previews.services().tests), m_view(new ReviewView), m_bar(new MessageBar)
{
    setObjectName(u"reviewPage"_s);
    setBackgroundRole(QPalette::Base);
    setAutoFillBackground(true);
    m_bar->setObjectName(u"reviewBar"_s);
    m_bar->setDismissable(false);
    m_bar->setRole(MessageBar::Role::Content);
    m_view->comparison()->setPreviewService(previews.services().preview);
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins({});
    layout->setSpacing(0);
    layout->addWidget(buildHeader());
    layout->addWidget(m_bar);
    layout->addWidget(m_view, 1);
    m_empty = new EmptyState(u"difference"_s, tr("Nothing to review"),
                             tr("When you edit a deployed channel, or code that it uses, this page "
                                "shows which of its messages would change."),
                             this);
    m_empty->setReplaced({m_view});
    layout->addWidget(m_empty, 1);
    layout->addWidget(buildFooter());
    if (!channel.isEmpty())
        m_view->addBelowList(buildScope());
    setFocusProxy(m_view);

    // Results arrive one by one, and a SampleSet must not be changed while it announces one.
    m_refreshTimer.setSingleShot(true);
    connect(&m_refreshTimer, &QTimer::timeout, this, &ReviewPage::refresh);
    const auto refreshSoon = [this] { m_refreshTimer.start(0); };
    connect(&m_check, &StoredMessageCheck::changed, this, [this] {
        if (m_check.state() == StoredMessageCheck::State::Done)
            samplesOf(m_channel).setFullCheck(m_request->setup, m_check.report());
        m_refreshTimer.start(0);
    });
    connect(&previews, &Previews::sharedCodeChanged, this, refreshSoon);
    connect(&channels, &ChannelList::listChanged, this, [this] {
        if (!m_channel.isEmpty() && !m_channels.find(m_channel))
            return Q_EMIT subjectRemoved();
        m_refreshTimer.start(0);
        Q_EMIT titleChanged();
    });
    // The counters of a busy channel change too often to rebuild the list each time.
    connect(&channels, &ChannelList::channelsChanged, this, [this] {
        std::vector<std::pair<Timestamp, bool>> deployments;
        for (const ChannelSnapshot &each : m_channels.all())
            deployments.emplace_back(each.deployedDate, each.isChangedSinceDeployed());
        if (std::exchange(m_deployments, deployments) != deployments)
            m_refreshTimer.start(0);
    });
    onMaskChanged(this, refreshSoon);

    connect(m_view, &ReviewView::selectionChanged, this, &ReviewPage::updateCommands);
    connect(m_view, &ReviewView::activated, this,
            [this] { (m_openMessage->isEnabled() ? m_openMessage : m_openEditor)->trigger(); });
    connect(m_view->comparison(), &ResultComparison::navigationRequested, this,
            &Page::navigationRequested);
    updateCommands();
}

ReviewPage::~ReviewPage()
{
    m_view->disconnect(this);
    setReadChannel({});
    if (m_question)
        Q_EMIT questionEnded();
}

QWidget *ReviewPage::buildHeader()
{
    auto *header = new PaneHeader(tr("Review"));
    m_subject = header->addText();
    m_subject->setObjectName(u"reviewSubject"_s);
    addCommands();
    m_discard = new QAction(tr("Discard edits…"), this);
    m_discard->setObjectName(u"review.discard"_s);
    connect(m_discard, &QAction::triggered, this, &Page::discardRequested);
    for (QAction *action : {m_accept, m_openEditor, m_openMessage, m_discard}) {
        auto *link = new LinkButton(action->text());
        link->setObjectName(action->objectName() + u".button"_s);
        header->addButton(link);
        connect(link, &LinkButton::clicked, action, &QAction::trigger);
        connect(action, &QAction::changed, link, [link, action] {
            link->setText(action->text());
            link->setVisible(action->isEnabled());
        });
    }
    return header;
}

void ReviewPage::addCommands()
{
    const auto add = [this](const QString &id, const QString &text, std::function<void()> run) {
        QAction *action = addAction(text, this, std::move(run));
        action->setObjectName(id);
        m_view->list()->addAction(action);
        return action;
    };

    m_openMessage = add(u"review.openMessage"_s, tr("Open message"), [this] {
        const ReviewView::Selection chosen = m_view->selection();
        Q_EMIT navigationRequested({PageId::Messages, chosen.review->edited.channel.id,
                                    MessagesPlace{.message = chosen.id}});
    });
    m_openEditor = add(u"review.openEditor"_s, tr("Open in the editor"),
                       [this] { openInEditor(); });
    m_accept = add(u"review.accept"_s, tr("Accept the new result"), [this] { acceptResults(); });
    m_ignore = add(u"review.ignore"_s, tr("Ignore this field"), [this] { ignoreSelection(); });
}

QWidget *ReviewPage::buildScope()
{
    m_scope = new QToolButton;
    m_scope->setObjectName(u"reviewScope"_s);
    m_scope->setPopupMode(QToolButton::InstantPopup);
    m_scope->setFocusPolicy(Qt::TabFocus);
    m_scope->setMenu(new QMenu(m_scope));
    for (const int count : {StoredMessageCheck::maxMessages, 1000, 10'000})
        m_scope->menu()->addAction(newestMessagesText(count), this, [=, this] { check(count); });
    m_checkAll = new LinkButton(tr("Check all"));
    m_checkAll->setObjectName(u"reviewCheckAll"_s);
    m_checkAll->setToolTip(tr("Check all stored messages, however long that takes"));
    m_ignored = new QLineEdit;
    m_ignored->setObjectName(u"reviewIgnored"_s);
    m_ignored->setAccessibleName(tr("Ignored fields"));
    m_ignored->setPlaceholderText(tr("Ignore, such as MSH-7, OBX[*]-14"));
    m_ignored->setClearButtonEnabled(true);

    const auto checkAgain = [this] {
        check(m_request ? m_request->count : StoredMessageCheck::maxMessages);
    };
    connect(m_checkAll, &LinkButton::clicked, this, [this] { check(allStoredMessages); });
    connect(m_ignored, &QLineEdit::returnPressed, this, checkAgain);

    auto *row = new QHBoxLayout;
    row->addWidget(m_scope);
    row->addWidget(m_checkAll);
    row->addStretch();
    auto *scope = new QWidget;
    auto *column = new QVBoxLayout(scope);
    const int margin = scaled(8, this);
    column->setContentsMargins(margin, margin, margin, margin);
    column->addLayout(row);
    column->addWidget(m_ignored);
    return scope;
}

QWidget *ReviewPage::buildFooter()
{
    m_objections = new QLabel;
    m_objections->setObjectName(u"reviewQuestion"_s);
    m_objections->setTextFormat(Qt::PlainText);
    m_objections->setWordWrap(true);
    m_back = new QPushButton(tr("Back to editing"));
    m_back->setObjectName(u"reviewBack"_s);
    m_back->setProperty("primary", true);
    m_back->setAutoDefault(true); // So that it takes Enter, which must not deploy.
    auto *deploy = new QPushButton(tr("Deploy anyway"));
    deploy->setObjectName(u"reviewDeployAnyway"_s);

    connect(m_back, &QPushButton::clicked, this, [this] {
        const NavigationTarget origin = m_question->origin;
        withdrawQuestion();
        const bool leadsAway = !origin.isNull() && origin.page != PageId::Review;
        const NavigationTarget editor{PageId::Channel, m_channel};
        if (leadsAway || !m_channel.isEmpty())
            Q_EMIT navigationRequested(leadsAway ? origin : editor);
    });
    connect(deploy, &QPushButton::clicked, this, [this] {
        const Question question = *m_question;
        withdrawQuestion();
        question.deploy();
        if (!question.origin.isNull())
            Q_EMIT navigationRequested(question.origin);
    });

    auto *line = new QFrame;
    line->setFrameShape(QFrame::HLine);
    line->setFrameShadow(QFrame::Plain);
    line->setForegroundRole(QPalette::Mid);
    line->setFixedHeight(1);
    auto *row = new QHBoxLayout;
    row->setContentsMargins(scaled(12, this), scaled(10, this), scaled(12, this), scaled(10, this));
    row->setSpacing(scaled(8, this));
    row->addWidget(m_objections, 1);
    row->addWidget(m_back);
    row->addWidget(deploy);
    m_footer = new QWidget;
    auto *column = new QVBoxLayout(m_footer);
    column->setContentsMargins({});
    column->setSpacing(0);
    column->addWidget(line);
    column->addLayout(row);
    m_footer->hide();
    return m_footer;
}

QString ReviewPage::title() const
{
    return m_channel.isEmpty() ? tr("Review") : tr("%1 · Review").arg(m_channels.name(m_channel));
}

void ReviewPage::goTo(const NavigationTarget &location)
{
    if (const auto *place = location.at<HistoryCheckPlace>(); place && !m_channel.isEmpty())
        check(place->count);
    m_view->setFocus(Qt::OtherFocusReason);
}

void ReviewPage::showEvent(QShowEvent *event)
{
    Page::showEvent(event);
    refresh();
}

void ReviewPage::hideEvent(QHideEvent *event)
{
    Page::hideEvent(event);
    if (event->spontaneous()) // The window is only minimized.
        return;
    withdrawQuestion();
    setReadChannel({});
}

void ReviewPage::ask(Question question)
{
    withdrawQuestion();
    m_check.reset();
    m_request.reset();
    m_question = std::move(question);
    m_objections->setText(questionTextOf(m_question->reviews));
    m_footer->show();
    m_empty->setEmpty(false);
    m_bar->dismiss();
    m_subject->setText(tr("the saved version against the deployed one"));
    m_view->setReviews(m_question->reviews);
    if (m_scope)
        showCheckState();
    m_back->setFocus(Qt::OtherFocusReason);
}

void ReviewPage::withdrawQuestion()
{
    if (!std::exchange(m_question, std::nullopt))
        return;
    m_footer->hide();
    m_refreshTimer.start(0);
    Q_EMIT questionEnded();
}

// Showing

SampleSet &ReviewPage::samplesOf(const ChannelId &id) const
{
    return m_previews.session(id).samples();
}

void ReviewPage::setReadChannel(const ChannelId &id)
{
    const ChannelId former = std::exchange(m_readChannel, id);
    if (former == id)
        return;
    if (!former.isEmpty()) {
        samplesOf(former).disconnect(&m_refreshTimer);
        samplesOf(former).removeReader();
    }
    if (!id.isEmpty()) {
        connect(&samplesOf(id), &SampleSet::changed, &m_refreshTimer,
                [this] { m_refreshTimer.start(0); });
        samplesOf(id).addReader();
    }
}

void ReviewPage::refresh()
{
    if (!isVisible() || m_question)
        return;
    if (m_channel.isEmpty())
        showAllChannels();
    else
        showOneChannel();
}

void ReviewPage::showOneChannel()
{
    // After a deployment, a check would have another version to compare with.
    const ChannelSnapshot *channel = m_channels.find(m_channel);
    if (m_request && channel && channel->deployedDate != m_checkedDeployment) {
        m_check.reset();
        m_request.reset();
    }

    setReadChannel(m_channel);
    showCheckState();
    const SampleSet &set = samplesOf(m_channel);
    const bool isChecked = m_request && m_check.state() != StoredMessageCheck::State::Waiting;
    const EditReview *deployed = set.isEdited() || isChecked ? nullptr : set.reviewOfDeployment();
    if (deployed) {
        m_subject->setText(tr("what the deployed edit would do to these messages"));
        return m_view->setReviews({*deployed});
    }
    if (!set.isEdited() && !isChecked) {
        const bool isDeployed = channel && channel->deployedRevision > 0;
        m_subject->setText(isDeployed ? tr("the channel has no edits since its deployment")
                                      : tr("the channel is not deployed"));
        return m_view->setReviews({});
    }

    EditReview review = isChecked ? set.review(m_check) : set.review();
    if (isChecked)
        review.edited = m_request->setup;
    const bool isDone = isChecked ? m_check.state() == StoredMessageCheck::State::Done
                                  : set.isComplete();
    const ReviewOf subject = set.isEdited() ? ReviewOf::Edit : ReviewOf::UneditedChannel;
    const QString state = isDone ? reviewCountText(review, subject) : tr("Checking…");
    const QString basis = set.isEdited()
        ? tr("your edit against deployed revision %1").arg(channel ? channel->deployedRevision : 0)
        : tr("the channel against its stored messages");
    const bool isBlocked = !isChecked && m_previews.session(m_channel).needsConsent();
    m_subject->setText(basis + u" · "_s + (isBlocked ? set.notice() : state));
    m_view->setReviews({std::move(review)});
}

// The channels take turns, so that a library with many users does not overload the engine.
void ReviewPage::showAllChannels()
{
    std::vector<EditReview> reviews;
    ChannelId next;
    int count = 0;
    for (const ChannelSnapshot &channel : m_channels.all()) {
        if (channel.deployedRevision == 0 || !samplesOf(channel.id).isEdited())
            continue;
        ++count;
        if (samplesOf(channel.id).isComplete()) {
            reviews.push_back(samplesOf(channel.id).review());
        } else if (m_previews.session(channel.id).needsConsent()) {
            reviews.push_back({.edited = m_previews.editedSetup(channel.id),
                               .notes = {samplesOf(channel.id).notice()}});
        } else if (next.isEmpty() || channel.id == m_readChannel) {
            next = channel.id;
        }
    }
    setReadChannel(next);

    m_empty->setEmpty(count == 0);
    if (count == 0)
        m_subject->setText(tr("no deployed channel has edits, or uses edited code"));
    else if (next.isEmpty())
        m_subject->setText(tr("your edits against %n deployed channel(s)", nullptr, count));
    else
        m_subject->setText(tr("Checking channel %1 of %2…").arg(reviews.size() + 1).arg(count));

    // The channel with the worst effect comes first.
    std::ranges::stable_sort(reviews, {}, [](const EditReview &review) {
        return std::pair(!review.stopsDeployment(), review.effect.worstKind());
    });
    m_view->setReviews(std::move(reviews));
}

void ReviewPage::showCheckState()
{
    using State = StoredMessageCheck::State;
    const int count = m_request ? m_request->count : StoredMessageCheck::maxMessages;
    m_scope->setText(newestMessagesText(count) + u" ▾"_s);
    m_scope->setAccessibleName(newestMessagesText(count));
    m_checkAll->setVisible(count != allStoredMessages);
    m_ignored->setVisible(m_request.has_value());
    if (!m_request)
        return m_bar->dismiss();

    const auto checkAgain = [this, count](RunPermission permission) { check(count, permission); };
    PreviewSetup present = m_previews.editedSetup(m_channel);
    if (!hasSameCode(present, m_request->setup)) {
        m_check.reset();
        return m_bar->show(MessageBar::Kind::Warning,
                           tr("The channel has changed since all messages were last checked."), {},
                           {{tr("Check again"), std::bind_front(checkAgain, RunPermission())}});
    }
    if (m_check.state() == State::Running) {
        const QString progress = tr("Checking: %1%").arg(m_check.progress(100));
        if (m_bar->hasMessage() && m_bar->kind() == MessageBar::Kind::Info)
            return m_bar->setLead(progress);
        const auto cancel = [this] {
            m_check.reset();
            m_request.reset();
            m_refreshTimer.start(0);
        };
        return m_bar->show(MessageBar::Kind::Info, progress, {}, {{tr("Cancel"), cancel}});
    }

    const HistoryCheckReport &report = m_check.report();
    if (!report.recording.isEmpty())
        m_recording = report.recording;
    TestObstacle offered = report.obstacle;
    for (SideEffects *effects : {&offered.blocked, &offered.unrecorded})
        effects->setFlag(SideEffect::Channels, false); // A check never routes a message.
    std::vector<MessageBar::Link> links = permissionLinks(
        this, offered, {m_request->setup.allowed, m_request->setup.recorded}, checkAgain);
    if (links.empty())
        return m_bar->dismiss();
    m_bar->show(MessageBar::Kind::Warning, tr("Some calls of scripts were blocked."),
                tr("If you allow or record them, they go to the real systems for every message."),
                std::move(links));
}

void ReviewPage::updateCommands()
{
    const ReviewView::Selection chosen = m_view->selection();
    const bool isTest = chosen.group
        && chosen.group->effect.kind == MessageEffect::Kind::TestDiffers;
    m_openMessage->setEnabled(chosen.id > 0);
    m_openEditor->setEnabled(
        chosen.message ? !isTest : chosen.review && !chosen.review->problemPlace.isNull());
    m_accept->setText(isTest && chosen.group->count > 1
                          ? tr("Accept the %1 new results").arg(chosen.group->count)
                          : tr("Accept the new result"));
    m_accept->setEnabled(isTest);
    m_ignore->setEnabled(!ruleForSelection().isEmpty());
}

// Commands

void ReviewPage::check(int count, RunPermission permission)
{
    withdrawQuestion();
    if (const std::shared_ptr<ChannelDocument> document = m_previews.document(m_channel))
        document->flush();
    m_request = {m_previews.editedSetup(m_channel), count,
                 m_ignored->text().split(u',', Qt::SkipEmptyParts)};
    m_request->setup.allowed = permission.allowed;
    m_request->setup.recorded = permission.recorded;
    if (!m_recording.isEmpty())
        m_request->setup.calls = m_recording;
    const ChannelSnapshot *channel = m_channels.find(m_channel);
    m_checkedDeployment = channel ? channel->deployedDate : 0;
    m_check.start(*m_request);
    m_refreshTimer.start(0);
}

// Returns the rule that ignores the selected group, or an empty string if there is none.
QString ReviewPage::ruleForSelection() const
{
    const EffectGroup *group = m_view->selection().group;
    if (!group || m_channel.isEmpty()
        || (group->effect.kind < MessageEffect::Kind::ContentChanges
            && !harmsValue(group->effect.kind)))
        return {};

    const MessageEffect &effect = group->effect;
    const StoredMessageCheck &shown = m_request ? m_check : samplesOf(m_channel).storedMessages();
    for (const HistoryDifference &difference : shown.report().differences) {
        if (!difference.isIgnored && difference.parts.contains(effect.part)
            && (effect.field.isEmpty()
                || effectField(difference.examples.front().difference) == effect.field))
            return difference.field;
    }
    return {};
}

void ReviewPage::ignoreSelection()
{
    const QString rules = m_ignored->text().trimmed();
    m_ignored->setText((rules.isEmpty() ? rules : rules + u", "_s) + ruleForSelection());
    check(m_request ? m_request->count : StoredMessageCheck::maxMessages);
}

void ReviewPage::acceptResults()
{
    const ReviewView::Selection chosen = m_view->selection();
    const ChannelId id = chosen.review->edited.channel.id;
    const std::vector<SampleEntry> &entries = samplesOf(id).entries();
    for (const ReviewedMessage &reviewed : chosen.review->effect.messages) {
        const auto isOfTest = [&reviewed](const SampleEntry &entry) {
            return entry.sample.test && entry.sample.test->folder == reviewed.test;
        };
        const auto entry = std::ranges::find_if(entries, isOfTest);
        if (!reviewed.has(chosen.group->effect) || entry == entries.end())
            continue;

        // The save fails if the test is no longer the one whose result is shown.
        ChannelTest original = *entry->sample.test;
        original.input = reviewed.before.value(ReviewedMessage::inputPart);
        ChannelTest accepted = original;
        accepted.expected = reviewed.after;
        whenReady(this, m_previews.services().tests.saveTest(id, accepted, original),
                  [this](const Result<QString> &saved) {
                      if (!saved) {
                          auto *notice = new MessageBar(this);
                          notice->show(MessageBar::Kind::Error, tr("The test was not saved."),
                                       saved.error().message);
                      }
                  });
    }
    withdrawQuestion();
}

// Makes the selected message the sample, and opens the connector that the effect is about.
void ReviewPage::openInEditor()
{
    const ReviewView::Selection chosen = m_view->selection();
    if (!chosen.message)
        return Q_EMIT navigationRequested(NavigationTarget(chosen.review->problemPlace));

    const ChannelConfig channel = chosen.review->edited.channel;
    const MetaDataId connector = connectorOfPart(chosen.group->effect.part);
    const bool isAboutFilter = chosen.group->effect.kind == MessageEffect::Kind::NoLongerSent
        || chosen.group->effect.kind == MessageEffect::Kind::NoLongerFiltered;
    const NavigationTarget steps{
        PageId::Steps, channel.id,
        StepPlace{channel.connector(connector) ? connector : sourceMetaDataId,
                  isAboutFilter ? StepPart::Filter : StepPart::Transformer}};

    PreviewSession &session = m_previews.session(channel.id);
    const std::vector<SampleEntry> entries = session.samples().entries();
    const auto entry = std::ranges::find(
        entries, chosen.message->name, [&](const SampleEntry &each) { return each.name(channel); });
    m_previews.setCurrentChannel(channel.id);
    if (chosen.id > 0) {
        session.loadSample(chosen.id);
    } else if (entry != entries.end() && entry->result && entry->result->fails()) {
        return session.samples().show(*entry); // It knows the line.
    } else if (entry != entries.end()) {
        session.setSample(entry->sample);
    }
    Q_EMIT navigationRequested(steps);
}

} // namespace millrace::ui

#include "moc_review_page.cpp"
