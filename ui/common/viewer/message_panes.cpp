// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/viewer/message_panes.h"

#include "engine/base/literals.h"
#include "engine/model/matching/field_stage.h"
#include "ui/common/core/inline_or_async.h"
#include "ui/common/core/message_text.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/viewer/changes/changes_page.h"
#include "ui/common/viewer/content_tree.h"
#include "ui/common/viewer/documents/attachments_page.h"
#include "ui/common/viewer/documents/readable_view.h"
#include "ui/common/viewer/message_details.h"
#include "ui/common/viewer/message_path.h"
#include "ui/common/viewer/pane_find_bar.h"
#include "ui/common/viewer/pane_links.h"
#include "ui/common/viewer/patient_mask.h"
#include "ui/common/viewer/tree_page.h"
#include "ui/common/widgets/link_button.h"
#include "ui/common/widgets/mask_switch.h"
#include "ui/common/widgets/segmented_switch.h"
#include "ui/common/widgets/text.h"

#include <QApplication>
#include <QDataStream>
#include <QIODevice>
#include <QMenu>
#include <QShortcut>
#include <QTimer>
#include <QVBoxLayout>

#include <array>

namespace millrace::ui {

namespace {

constexpr int stateVersion = 6;

// Returns the type of StageContent::earlier for Encoded or Sent.
ContentType earlierType(ContentType type)
{
    return type == ContentType::Sent ? ContentType::Encoded : ContentType::Raw;
}

bool isMadeByTransformer(ContentType type)
{
    return type == ContentType::Transformed || type == ContentType::Encoded;
}

QString typeOfMessage(const Message &message)
{
    const ConnectorMessage *source = findConnector(message, sourceMetaDataId);
    if (!source)
        return {};
    for (const auto &name : {u"mirth_type"_s, u"message_type"_s}) {
        if (const Value type = source->connectorMap.value(name); !type.isNull())
            return type.toText();
    }
    return source->metaData.value(u"TYPE"_s).toText();
}

// Returns whether no message of this channel has Transformed content on its way to `destination`.
bool lacksTransformedStage(const ChannelConfig &channel, MetaDataId destination)
{
    const auto transforms = [](const ConnectorConfig *config) {
        return config && (config->transformer.hasEnabledStep() || config->filter.hasEnabledRule());
    };
    return !StorageSettings::forMode(channel.storageMode).stores(ContentType::Transformed, true)
        || (!transforms(&channel.source) && !transforms(channel.connector(destination)));
}

// Returns a link to the revision of the channel that has received the displayed message.
QWidget *createRevisionLink(MessagePanes *panes)
{
    auto *link = new LinkButton({});
    link->setObjectName(u"messageRevision"_s);
    link->setToolTip(MessagePanes::tr("Show this revision of the channel"));
    link->hide();
    const auto revision = [panes] {
        const Message *message = panes->message();
        return message && !message->connectorMessages.empty()
            ? message->connectorMessages.front().revision
            : 0;
    };

    QObject::connect(panes, &MessagePanes::messageChanged, link, [link, revision] {
        link->setText(MessagePanes::tr("Revision %1").arg(revision()));
        link->setVisible(revision() > 0);
    });

    QObject::connect(link, &QAbstractButton::clicked, panes, [panes, revision] {
        const ChannelId id = panes->channel().id;
        Q_EMIT panes->path()->navigationRequested({PageId::History, id,
                                                   HistoryPlace{{HistorySubject::Kind::Channel, id},
                                                                HistoryComparison::Previous,
                                                                revision()}});
    });
    return link;
}

} // namespace

MessagePanes::MessagePanes(QWidget *parent)
    : QWidget(parent), m_grid(new PaneGrid), m_details(new MessageDetails),
      m_tools(new PaneTools(this)), m_path(new MessagePath), m_findBar(new PaneFindBar(this)),
      m_patience(new QTimer(this)), m_views(new SegmentedSwitch(SegmentedSwitch::Mode::Exclusive))
{
    // The find bar comes and goes, so it gets no row of its own.
    auto *line = new QWidget;
    line->setFixedHeight(m_path->maximumHeight());
    line->setBackgroundRole(m_path->backgroundRole());
    line->setAutoFillBackground(true);
    auto *lineLayout = new QHBoxLayout(line);
    auto *layout = new QVBoxLayout(this);
    for (QLayout *each : std::initializer_list<QLayout *>{lineLayout, layout}) {
        each->setContentsMargins(0, 0, 0, 0);
        each->setSpacing(0);
    }
    lineLayout->addWidget(m_path, 1);
    lineLayout->addWidget(m_views, 0, Qt::AlignVCenter);
    lineLayout->addSpacing(scaled(8, this));
    lineLayout->addWidget(createRevisionLink(this));
    lineLayout->addWidget(m_findBar);
    layout->addWidget(line);
    layout->addWidget(m_grid, 1);
    for (const ContentType type : {ContentType::Raw, ContentType::Transformed, ContentType::Encoded,
                                   ContentType::Sent, ContentType::Response})
        addPane(type);
    m_grid->addCell(m_details);
    m_links = new PaneLinks(*this);
    addCommands();
    addViews();
    connectTools();

    m_patience->setSingleShot(true);
    m_patience->setInterval(100); // Clearing at once would flicker from row to row.
    connect(m_patience, &QTimer::timeout, this, [this] { clear(tr("Reading…")); });
    connect(qApp, &QApplication::focusChanged, this,
            [this](QWidget *, QWidget *now) { focusMoved(now); });
    for (int number = 1; number <= paneCount() + 1; ++number) {
        auto *shortcut = new QShortcut(QKeySequence(Qt::CTRL | Qt::Key(Qt::Key_0 + number)), this);
        shortcut->setContext(Qt::WindowShortcut);
        connect(shortcut, &QShortcut::activated, this,
                [this, number] { number > paneCount() ? focusDetails() : focusPane(number); });
    }
    setActive(1);
}

MessagePanes::~MessagePanes()
{
    // Destroying the panes moves the focus, after m_panes is already gone.
    disconnect(qApp, nullptr, this, nullptr);
    delete m_links;
}

void MessagePanes::addCommands()
{
    QAction *find = createCommand("messages.find", tr("Find in message"), u"search"_s,
                                  QKeySequence::Find, tr("Find text in the panes"), this);
    connect(find, &QAction::triggered, this, [this] {
        const QTextCursor cursor = pane(m_active)->text()->textCursor();
        const bool isShort = cursor.selectionEnd() - cursor.selectionStart() <= 200;
        m_findBar->open(isShort ? pane(m_active)->text()->selectedLine() : QString());
    });

    m_maximize = createCommand("messages.maximizePane", tr("Maximize pane"), {}, Qt::Key_F4,
                               tr("Show only the active pane"), this);
    m_maximize->setCheckable(true);
    connect(m_maximize, &QAction::toggled, this, &MessagePanes::updateMaximized);
    QAction *details = createCommand("messages.details", tr("Details"), {}, Qt::CTRL | Qt::Key_D,
                                     tr("Maximize the errors, maps and attachments"), this);
    connect(details, &QAction::triggered, this, [this] {
        const bool isShown = isPaneMaximized() && m_areDetailsActive;
        focusDetails();
        m_maximize->setChecked(!isShown);
    });
    m_tools->viewMenu()->addSeparator();
    m_tools->viewMenu()->addActions({find, m_maximize, details});
    addActions({find, details});
    addActions(m_findBar->hitActions());
    addAction(m_maximize);
    for (int toggle = 0; toggle < PaneTools::toggleCount; ++toggle)
        addAction(m_tools->action(PaneTools::Toggle(toggle)));
}

void MessagePanes::addViews()
{
    QAction *pair = createCommand("messages.rawAndSent", tr("Raw and Sent"), {},
                                  Qt::SHIFT | Qt::Key_F4, tr("Show Raw beside Sent, line by line"),
                                  this);
    pair->setCheckable(true);
    m_views->setObjectName(u"stageViews"_s);
    m_views->addSegment(tr("Five stages"));
    m_views->addSegment(pair->text(), {}, pair->toolTip());
    m_views->setFixedHeight(scaled(24, this));
    connect(pair, &QAction::triggered, this, [this](bool isOn) {
        setView(isOn ? PaneGrid::View::RawAndSent : PaneGrid::View::FiveStages);
    });
    connect(m_views, &SegmentedSwitch::currentChanged, this, [this, pair](int index) {
        applyView(PaneGrid::View(index));
        pair->setChecked(view() == PaneGrid::View::RawAndSent);
    });

    QAction *next = createCommand("messages.nextChange", tr("Next change"), {}, Qt::Key_F8,
                                  tr("Go to the next change"), this);
    QAction *previous = createCommand("messages.previousChange", tr("Previous change"), {},
                                      Qt::SHIFT | Qt::Key_F8, tr("Go to the previous change"),
                                      this);
    connect(next, &QAction::triggered, this, [this] { m_details->changes()->chooseNext(1); });
    connect(previous, &QAction::triggered, this, [this] { m_details->changes()->chooseNext(-1); });
    m_tools->viewMenu()->addActions({pair, next, previous});
    addActions({pair, next, previous});
}

void MessagePanes::setView(PaneGrid::View view)
{
    m_views->setCurrent(int(view));
}

void MessagePanes::applyView(PaneGrid::View view)
{
    m_maximize->setChecked(false);
    m_grid->setView(view);
    if (!isInView(m_active))
        setActive(1);
    m_links->reopen();
    m_links->compare();
    updateHits();
}

bool MessagePanes::isInView(int number) const
{
    return view() == PaneGrid::View::FiveStages || number == 1
        || number >= paneOf(ContentType::Sent);
}

bool MessagePanes::isPaneMaximized() const
{
    return m_maximize->isChecked();
}

void MessagePanes::updateMaximized()
{
    QWidget *active = m_areDetailsActive ? static_cast<QWidget *>(m_details) : pane(m_active);
    const QWidget *focus = QApplication::focusWidget();
    const bool losesFocus = isPaneMaximized() && focus && m_grid->isAncestorOf(focus)
        && !active->isAncestorOf(focus);
    if (losesFocus) // Hiding that pane would pass the focus on to any other, and activate it.
        setFocus();
    m_grid->setMaximized(isPaneMaximized() ? active : nullptr);
    m_details->setMaximized(isPaneMaximized());
    for (ContentPane *each : m_panes)
        each->setMaximized(isPaneMaximized() ? ContentPane::Maximized::Yes
                                             : ContentPane::Maximized::No);
    if (losesFocus)
        m_areDetailsActive ? m_details->focusContent() : pane(m_active)->focusContent();
}

void MessagePanes::focusDetails()
{
    m_areDetailsActive = true;
    updateMaximized();
    m_details->focusContent();
}

void MessagePanes::keyPressEvent(QKeyEvent *event)
{
    if (event->key() == Qt::Key_Escape && isPaneMaximized())
        m_maximize->setChecked(false);
    else if (event->key() == Qt::Key_Escape && m_links->hasChosenField())
        m_links->forgetChosenField();
    else
        QWidget::keyPressEvent(event);
}

static bool hasErrorToReveal(const ConnectorMessage &connector)
{
    return connector.status == MessageStatus::Error
        || (connector.errorCode() != 0 && connector.status != MessageStatus::Queued);
}

void MessagePanes::setSearchedDestinations(const std::vector<MetaDataId> &destinations)
{
    m_searchedDestinations = destinations;
    if (destinations.empty())
        return;
    m_isDestinationChosen = false;
    if (!m_message)
        followOutcome();
}

// If several destinations matter equally, the one that is shown stays.
void MessagePanes::followOutcome()
{
    using enum MessageOutcome;
    std::vector<MetaDataId> candidates = m_searchedDestinations;
    std::erase_if(candidates, [this](MetaDataId id) { return !hasConnector(id); });
    if (m_searchedDestinations.empty() && m_message) {
        candidates = {destination()};
        for (const ConnectorMessage &row : m_message->connectorMessages)
            candidates.push_back(row.metaDataId);
    }
    std::erase(candidates, sourceMetaDataId);
    if (candidates.empty())
        return;

    const auto importance = [this](MetaDataId id) {
        const ConnectorMessage *row = m_message ? findConnector(*m_message, id) : nullptr;
        const bool isShown = id == destination();
        if (!row)
            return std::tuple(Filtered, false, false, isShown);

        MessageOutcome outcome = connectorOutcome(*row, m_message->continuations);
        for (const Continuation &next : m_message->continuations) {
            if (next.connector == id)
                outcome = std::max(outcome, next.outcome);
        }
        // A copy is usually sent to only some of the destinations.
        const bool isAboutReceivers = !m_searchedDestinations.empty() || m_message->originalId;
        const bool isSearchedReceiver = isAboutReceivers && outcome != Filtered;
        return std::tuple(outcome >= Unconfirmed ? outcome : Filtered, hasErrorToReveal(*row),
                          isSearchedReceiver, isShown);
    };
    const MetaDataId best = std::ranges::max(candidates, {}, importance);
    if (best == destination())
        return;

    // A stage that was chosen for another destination would put its content beside this one's.
    std::erase_if(m_chosenStages,
                  [](const auto &chosen) { return chosen.second.connector != sourceMetaDataId; });
    follow(best);
}

void MessagePanes::revealOutcome()
{
    using Page = MessageDetails::Page;
    if (!m_message)
        return;
    if (!m_isDestinationChosen)
        followOutcome();

    // The failure of another connector matters only if it may have kept the message from this one.
    const bool isAboutShown = !m_searchedDestinations.empty()
        && findConnector(*m_message, destination());
    const std::vector<ConnectorMessage> &connectors = m_message->connectorMessages;
    const auto failed = std::ranges::find_if(connectors, [&](const ConnectorMessage &row) {
        return hasErrorToReveal(row) && (!isAboutShown || row.metaDataId == destination());
    });
    // The Response pane has the reason of a refusal, so Changes is of more use then.
    const bool needsErrors = failed != connectors.end()
        && !(failed->sendResult == SendResult::Refused && failed->response
             && failed->responseError.isEmpty());
    if (!needsErrors) {
        const std::optional<int> before = std::exchange(m_pageBeforeErrors, std::nullopt);
        if (before && m_details->page() == Page::Errors)
            m_details->setPage(Page(*before));
    } else if (!m_pageBeforeErrors) {
        // From one failed message to the next, the page stays as the user has left it.
        m_pageBeforeErrors = int(m_details->page());
        m_details->setPage(Page::Errors);
    }
}

void MessagePanes::connectTools()
{
    connect(m_tools, &PaneTools::toggled, this, &MessagePanes::applyTools);
    connect(m_links, &PaneLinks::leveled, this, &MessagePanes::updateTree);
    onMaskChanged(this, [this] { updateMask(); });
    connect(m_path, &MessagePath::connectorChosen, this, &MessagePanes::showConnector);
    connect(m_details, &MessageDetails::maximizeRequested, this, [this] {
        focusDetails();
        m_maximize->toggle();
    });

    connect(m_findBar, &PaneFindBar::hitRequested, this, &MessagePanes::goToHit);
    connect(m_findBar, &PaneFindBar::textChanged, this, &MessagePanes::updateSearch);
    connect(m_findBar, &PaneFindBar::closed, this, [this] {
        pane(m_active)->focusContent();
        m_filterSearch = {};
        updateSearch();
    });

    connect(m_details, &MessageDetails::pageChanged, this, &MessagePanes::updateTree);
    connect(m_details, &MessageDetails::scriptRequested, this, &MessagePanes::scriptRequested);
    connect(m_details->attachments(), &AttachmentsPage::contentRequested, this,
            &MessagePanes::attachmentRequested);
    connect(m_details->tree(), &TreePage::positionChosen, this,
            [this](int start) { pane(m_active)->text()->showRange(start, start); });
}

void MessagePanes::applyTools()
{
    for (ContentPane *pane : m_panes)
        applyOptions(pane);
    m_links->compare();
    updateTree();
}

void MessagePanes::applyOptions(ContentPane *pane) const
{
    using Toggle = PaneTools::Toggle;
    pane->setIndent(m_tools->isOn(Toggle::Indent) ? Indent::On : Indent::Off);
    pane->setLineEnds(m_tools->isOn(Toggle::LineEnds) ? ContentText::LineEnds::Shown
                                                      : ContentText::LineEnds::Hidden);
    pane->text()->setWrap(m_tools->isOn(Toggle::Wrap) ? ContentText::Wrap::On
                                                      : ContentText::Wrap::Off);
}

void MessagePanes::setChannel(const ChannelConfig &channel)
{
    if (!m_lookup || !m_message || m_message->channelId == channel.id)
        applyChannel(channel);
}

void MessagePanes::applyChannel(const ChannelConfig &channel)
{
    const bool isRevised = m_channel.revision != channel.revision;
    const bool isAnother = std::exchange(m_channel, channel).id != channel.id;
    if (isAnother || isRevised)
        updateChanges();
    for (ContentPane *pane : m_panes)
        pane->setChannel(channel);
    const auto isValid = [this](StageKey stage) { return hasConnector(stage.connector); };
    if (!isAnother && destination() != sourceMetaDataId && std::ranges::all_of(stages(), isValid))
        return;
    m_isDestinationChosen = false;
    m_chosenStages.clear();
    follow(channel.destinations.empty() ? sourceMetaDataId
                                        : channel.destinations.front().metaDataId);
}

// A message keeps the connectors that have been removed from its channel.
bool MessagePanes::hasConnector(MetaDataId connector) const
{
    return connector == sourceMetaDataId || m_channel.connector(connector)
        || (m_message && findConnector(*m_message, connector));
}

void MessagePanes::setChannelNames(const QHash<ChannelId, QString> &names)
{
    for (ContentPane *pane : m_panes)
        pane->setChannelNames(names);
}

void MessagePanes::setMessage(Message message)
{
    m_patience->stop();
    if (m_lookup && message.channelId != m_channel.id) {
        m_message.reset();
        const Result<ChannelConfig> found = m_lookup(message.channelId);
        ChannelConfig channel = found ? *found : ChannelConfig();
        channel.id = message.channelId;
        applyChannel(channel);
    }
    m_message = std::move(message);
    m_links->setKindOfMessage(m_message->channelId, typeOfMessage(*m_message));
    m_path->setMessage(&*m_message, m_channel.name);
    updateMask();
    Q_EMIT messageChanged();
}

void MessagePanes::expectMessage()
{
    if (m_message && !m_patience->isActive())
        m_patience->start();
}

void MessagePanes::clear(const QString &notice)
{
    m_patience->stop();
    m_message.reset();
    m_notice = notice;
    m_path->setMessage(nullptr, {});
    updateMask();
    Q_EMIT messageChanged();
}

// Builds the patient mask. No content is shown until it is ready.
void MessagePanes::updateMask()
{
    m_mask.reset();
    const auto ticket = m_maskRequest.start();
    m_awaitsMask = m_message && isMaskOn();
    if (!m_awaitsMask) {
        showMessage();
        return;
    }

    const qsizetype bytes = contentSize(*m_message);
    if (bytes > maxInlineBytes)
        showMessage();
    runInlineOrAsync(
        this, bytes,
        [message = *m_message] { return std::make_shared<const PatientMask>(message); },
        [this, ticket](const std::shared_ptr<const PatientMask> &mask) {
            if (ticket.isStale())
                return;
            m_mask = mask;
            m_awaitsMask = false;
            showMessage();
        });
}

void MessagePanes::showMessage()
{
    m_links->reopen();
    m_details->setMessage(m_message && !m_awaitsMask ? &*m_message : nullptr, m_mask);
    for (const StageKey stage : stagesFor(destination())) {
        pane(paneOf(stage.type))->setStage(stage);
        fillPane(pane(paneOf(stage.type)));
    }
    m_details->setConnector(pane(m_active)->stage().connector);
    updateChanges();
    m_links->compare();
    updateTree();
    shareRoomSoon();
}

// The owner may go on to choose the destination and the page of the details.
void MessagePanes::shareRoomSoon()
{
    QMetaObject::invokeMethod(this, &MessagePanes::shareRoom, Qt::QueuedConnection);
}

// Measuring each message would move the divider while the user steps through the list.
void MessagePanes::shareRoom()
{
    if (!m_message || m_awaitsMask || std::ranges::any_of(m_panes, &ContentPane::isReading))
        return;
    const std::tuple subject(m_channel.id, qint64(m_channel.revision), destination(),
                             typeOfMessage(*m_message));
    if (std::exchange(m_measured, subject) == subject)
        return;

    const auto highest = [this](std::initializer_list<int> numbers) {
        int height = 0;
        for (const int number : numbers)
            height = std::max(height, pane(number)->wantedHeight());
        return height;
    };
    const int errorsHeight = m_details->page() == MessageDetails::Page::Errors ? scaled(240, this)
                                                                               : 0;
    const bool isMiddleEmpty = !pane(2)->notice().isEmpty()
        && lacksTransformedStage(m_channel, destination());
    m_grid->setNeeds({highest({1, 2, 3}), std::max(highest({4, 5}), errorsHeight), isMiddleEmpty});
}

void MessagePanes::fillPane(ContentPane *pane)
{
    if (m_awaitsMask)
        return pane->setNotice(tr("Masking…"));
    if (!m_message)
        return pane->setNotice(pane == this->pane(1) ? m_notice : QString());
    StageContent stage = stageContent(*m_message, m_channel, pane->stage());
    // "Same as Encoded" reads as "same as pane 3", which may show that of another connector.
    const ContentType type = earlierType(pane->stage().type);
    if (const StageKey other = this->pane(paneOf(type))->stage();
        stage.earlier && other.type == type) {
        const std::optional<Content> shown = stageContent(*m_message, m_channel, other).content;
        stage.isEarlierContradicted = shown && shown->data != stage.earlier->data;
    }
    if (stage.content && isMadeByTransformer(pane->stage().type)) {
        const StageKey before = this->pane(paneOf(pane->stage().type) - 1)->stage();
        const std::optional<Content> shown = stageContent(*m_message, m_channel, before).content;
        if (shown && shown->data == stage.content->data)
            stage.sameAs = before.type;
    }

    // Several stages are missing for the same rule, which only one of them names.
    const bool isOfSource = pane->stage().connector == sourceMetaDataId;
    if (!stage.filteredBy.empty()
        && pane->stage().type != (isOfSource ? ContentType::Encoded : ContentType::Sent)) {
        stage.filteredBy.clear();
        stage.reason = tr("Filtered.");
    }
    pane->setContent(stage, m_mask);
}

void MessagePanes::addPane(ContentType type)
{
    auto *pane = new ContentPane;
    const int number = paneOf(type);
    applyOptions(pane);
    pane->setConversions(&m_conversions);
    pane->setPlace(number);
    pane->setStage({sourceMetaDataId, type});
    connect(pane, &ContentPane::stageChosen, this, [this, number](StageKey stage) {
        showStage(stage);
        focusPane(number);
    });

    connect(pane, &ContentPane::maximizeRequested, this, [this, number] {
        focusPane(number);
        m_maximize->toggle();
    });

    connect(pane, &ContentPane::ruleRequested, this, [this, pane](const SourceLocation &rule) {
        Q_EMIT scriptRequested(pane->stage().connector, rule);
    });

    connect(pane, &ContentPane::contentArrived, this, [this, pane] {
        m_links->compare();
        if (pane == this->pane(m_active))
            updateTree();
        shareRoomSoon();
    });

    connect(pane, &ContentPane::imageRequested, this, [this] {
        m_details->setPage(MessageDetails::Page::Attachments);
        m_details->attachments()->showImage();
    });

    connect(pane, &ContentPane::storageRequested, this, &MessagePanes::storageRequested);

    const auto prefix = [this, pane] {
        const StageKey stage = storedAs(pane->stage());
        return stagePrefix(m_channel, stage.connector, stage.type);
    };
    pane->setStagePrefix(prefix);
    connect(pane, &ContentPane::filterRequested, this, [this, prefix](const QString &terms) {
        Q_EMIT filterRequested(withStagePrefix(terms, prefix()));
    });
    connect(pane, &ContentPane::columnRequested, this,
            [this, prefix](const QString &path) { Q_EMIT columnRequested(prefix() + path); });

    connect(pane, &ContentPane::caretMoved, this, [this, pane] { caretMoved(pane); });
    pane->setSearch(m_search);
    connect(pane, &ContentPane::hitsChanged, this, &MessagePanes::updateHits);
    m_panes.push_back(pane);
    m_grid->addCell(pane);
}

std::vector<StageKey> MessagePanes::stagesFor(MetaDataId destination) const
{
    std::vector<StageKey> stages = stagesFollowing(message(), m_channel, destination);
    for (const auto &[number, stage] : m_chosenStages)
        stages[size_t(number - 1)] = stage;
    return stages;
}

void MessagePanes::follow(MetaDataId destination)
{
    const bool isAnother = destination != this->destination();
    const std::vector<StageKey> before = stages();
    for (const StageKey stage : stagesFor(destination)) {
        ContentPane *place = pane(paneOf(stage.type));
        if (place->stage() == stage) {
            // Its title may say that it is the same as an earlier pane.
            const bool isCompared = isMadeByTransformer(stage.type)
                || stage.type == ContentType::Sent;
            if (isCompared && stages() != before)
                fillPane(place);
            continue;
        }
        m_links->reopen();
        place->setStage(stage);
        fillPane(place);
    }

    m_path->setShownConnector(destination);
    if (isAnother)
        updateChanges();
    setActive(m_active);
    m_links->compare();
    updateHits();
    shareRoomSoon();
}

void MessagePanes::updateChanges()
{
    m_details->changes()->setMessage(m_awaitsMask ? nullptr : message(), m_channel, destination(),
                                     m_mask);
}

std::vector<StageKey> MessagePanes::stages() const
{
    std::vector<StageKey> stages;
    for (const ContentPane *pane : m_panes)
        stages.push_back(pane->stage());
    return stages;
}

void MessagePanes::showStage(StageKey stage)
{
    if (stage.type == ContentType::Sent)
        return setDestination(stage.connector);
    m_chosenStages[paneOf(stage.type)] = stage;
    follow(destination());
}

void MessagePanes::setDestination(MetaDataId destination)
{
    if (destination == sourceMetaDataId || !hasConnector(destination))
        return;
    m_isDestinationChosen = true;
    // A stage such as Processed response stays chosen, but becomes that of the new destination.
    std::erase_if(m_chosenStages, [](const auto &chosen) {
        const ContentType type = chosen.second.type;
        return type == ContentType::Transformed || type == ContentType::Encoded
            || type == ContentType::Response;
    });
    for (auto &[number, stage] : m_chosenStages) {
        if (stage.connector != sourceMetaDataId)
            stage.connector = destination;
    }
    follow(destination);
}

void MessagePanes::showConnector(MetaDataId connector)
{
    m_chosenStages.clear();
    if (connector == sourceMetaDataId) {
        for (const ContentType type :
             {ContentType::Transformed, ContentType::Encoded, ContentType::Response})
            m_chosenStages[paneOf(type)] = {connector, type};
        follow(destination());
        m_path->setShownConnector(connector);
    } else {
        setDestination(connector);
    }
    m_details->setConnector(connector);
}

void MessagePanes::focusPane(int number)
{
    if (number < 1 || number > paneCount())
        return;
    if (!isInView(number))
        setView(PaneGrid::View::FiveStages);
    m_areDetailsActive = false;
    setActive(number);
    pane(number)->focusContent();
    updateHits();
}

void MessagePanes::setActive(int number)
{
    m_active = number;
    for (size_t i = 0; i < m_panes.size(); ++i)
        m_panes[i]->setActive(int(i) + 1 == number ? ContentPane::Active::Yes
                                                   : ContentPane::Active::No);
    m_details->setConnector(pane(number)->stage().connector);
    updateMaximized();
    updateTree();
    Q_EMIT statusTextChanged();
}

// Builds the active pane's tree, but only while it is visible.
void MessagePanes::updateTree()
{
    const auto ticket = m_treeRequest.start();
    if (m_details->page() != MessageDetails::Page::Tree)
        return;

    const ContentPane *active = pane(m_active);
    const ContentText *text = active->text();
    const QString notice = !m_message ? m_notice
        : active->isReading()         ? tr("Reading…")
        : !active->notice().isEmpty() ? active->notice()
                                      : tr("The content of pane %1 has no fields.").arg(m_active);
    runInlineOrAsync(
        this, text->content().text.size(),
        [content = text->content(), format = text->format(), fields = text->sharedFields()] {
            return shareWithAsyncDelete(contentNodes(content, format, *fields));
        },
        [this, notice, ticket](const std::shared_ptr<const ContentNodes> &nodes) {
            if (ticket.isStale())
                return;
            m_details->tree()->setNodes(nodes, notice);
            m_details->tree()->showPosition(pane(m_active)->text()->textCursor().position());
        });
}

void MessagePanes::focusMoved(QWidget *now)
{
    if (now && m_grid->isAncestorOf(now))
        m_areDetailsActive = m_details->isAncestorOf(now);
    for (size_t i = 0; now && i < m_panes.size(); ++i) {
        if (m_panes[i]->isAncestorOf(now) && m_active != int(i) + 1)
            setActive(int(i) + 1);
    }
}

void MessagePanes::caretMoved(ContentPane *moved)
{
    if (pane(m_active) != moved)
        setActive(int(std::find(m_panes.begin(), m_panes.end(), moved) - m_panes.begin()) + 1);
    m_links->selectAtCaret(size_t(m_active - 1));
    updateHits();
    m_details->tree()->showPosition(moved->text()->textCursor().position());
}

QString MessagePanes::fieldText() const
{
    return m_links->fieldText();
}

QString MessagePanes::statusText() const
{
    return m_links->statusText();
}

void MessagePanes::setSearch(const ContentSearch &search)
{
    m_filterSearch = search;
    m_links->forgetChosenField();
    updateSearch();
}

void MessagePanes::updateSearch()
{
    const QString text = m_findBar->text();
    if (text.isEmpty())
        m_search = std::make_shared<const ContentSearch>(m_filterSearch);
    else
        m_search = std::make_shared<const ContentSearch>(
            ContentSearch({ContentCondition{text}}, {}));
    for (ContentPane *pane : m_panes)
        pane->setSearch(m_search);
}

void MessagePanes::updateHits()
{
    int found = 0;
    int current = 0;
    bool isMore = false;
    bool isSearched = false;
    for (ContentPane *each : m_panes) {
        if (!isInView(paneOf(each->stage().type)))
            continue;
        const std::vector<TextRange> &hits = each->text()->hits();
        const QTextCursor selected = each->text()->textCursor();
        const auto chosen = std::find(
            hits.begin(), hits.end(),
            TextRange{selected.selectionStart(), selected.selectionEnd()});
        if (each == pane(m_active) && chosen != hits.end())
            current = found + int(chosen - hits.begin()) + 1;
        found += int(hits.size()) + each->hitsInTable();
        isMore = isMore || hits.size() == ContentSearch::maxHits || each->hitsInRemainder() > 0;
        isSearched = isSearched || m_search->appliesTo(each->stage());
    }
    m_findBar->showHits(m_message && isSearched ? found : -1, current, isMore);
}

// Searches from the caret, then through the other panes, wrapping around.
void MessagePanes::goToHit(int step)
{
    for (const ContentPane *each : m_panes) {
        if (each->hitsInTable() > 0)
            each->findChild<ReadableView *>()->goToHit(step);
    }

    const QTextCursor caret = pane(m_active)->text()->textCursor();
    const std::vector<TextRange> &own = pane(m_active)->text()->hits();
    const auto before = std::partition_point(
        own.begin(), own.end(), [&caret, step](const TextRange &hit) {
            return step > 0 ? hit.start < caret.selectionEnd() : hit.end <= caret.selectionStart();
        });
    const auto goTo = [this](int number, std::vector<TextRange>::const_iterator hit) {
        ContentPane *shown = pane(number);
        const bool isWithin = QApplication::focusWidget()
            && m_grid->isAncestorOf(QApplication::focusWidget());
        shown->showHit(size_t(hit - shown->text()->hits().begin()));
        m_areDetailsActive = false;
        setActive(number);
        if (isWithin)
            shown->focusContent();
        updateHits(); // The caret may not have moved.
    };
    if (step > 0 ? before != own.end() : before != own.begin()) {
        goTo(m_active, step > 0 ? before : before - 1);
        return;
    }

    for (int away = 1; away <= paneCount(); ++away) {
        const int number = (m_active - 1 + step * away + paneCount()) % paneCount() + 1;
        const std::vector<TextRange> &hits = pane(number)->text()->hits();
        if (!hits.empty() && isInView(number)) {
            goTo(number, step > 0 ? hits.begin() : hits.end() - 1);
            return;
        }
    }
}

QByteArray MessagePanes::saveState() const
{
    QByteArray state;
    QDataStream out(&state, QIODevice::WriteOnly);
    out << stateVersion << int(destination());
    for (int toggle = 0; toggle < PaneTools::toggleCount; ++toggle)
        out << m_tools->isOn(PaneTools::Toggle(toggle));
    out << m_pageBeforeErrors.value_or(int(m_details->page()));
    out << (view() == PaneGrid::View::RawAndSent) << m_grid->draggedShare();
    return state;
}

void MessagePanes::restoreState(const QByteArray &state)
{
    QDataStream in(state);
    int version = 0;
    int followed = 0;
    in >> version >> followed;
    std::array<bool, PaneTools::toggleCount> toggles{};
    for (bool &isOn : toggles)
        in >> isOn;
    int page = 0;
    bool isPair = false;
    double share = 0;
    in >> page >> isPair >> share;
    if (version != stateVersion || in.status() != QDataStream::Ok)
        return;
    if (followed != sourceMetaDataId && hasConnector(followed))
        follow(followed);
    for (size_t i = 0; i < toggles.size(); ++i)
        m_tools->setOn(PaneTools::Toggle(i), toggles[i]);
    m_details->setPage(MessageDetails::Page(std::clamp(page, 0, int(MessageDetails::Page::Info))));
    m_grid->setDraggedShare(share);
    setView(isPair ? PaneGrid::View::RawAndSent : PaneGrid::View::FiveStages);
}

} // namespace millrace::ui

#include "moc_message_panes.cpp"
