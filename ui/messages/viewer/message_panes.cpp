// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/messages/viewer/message_panes.h"

#include "engine/base/literals.h"
#include "ui/core/inline_or_async.h"
#include "ui/core/message_text.h"
#include "ui/messages/viewer/attachments_page.h"
#include "ui/messages/viewer/content_tree.h"
#include "ui/messages/viewer/message_details.h"
#include "ui/messages/viewer/message_path.h"
#include "ui/messages/viewer/pane_find_bar.h"
#include "ui/messages/viewer/pane_grid.h"
#include "ui/messages/viewer/patient_mask.h"
#include "ui/messages/viewer/tree_page.h"
#include "ui/theme/fonts.h"
#include "ui/widgets/mask_switch.h"
#include "ui/widgets/text.h"

#include <QApplication>
#include <QDataStream>
#include <QIODevice>
#include <QMenu>
#include <QShortcut>
#include <QTextBlock>
#include <QTimer>
#include <QToolButton>
#include <QVBoxLayout>

#include <array>
#include <set>

namespace millrace::ui {

namespace {

constexpr int stateVersion = 4;
constexpr size_t maxComparedFields = 50000; // Comparing more is noticeably slow.

qsizetype contentSize(const Message &message)
{
    qsizetype bytes = 0;
    for (const ConnectorMessage &connector : message.connectorMessages) {
        for (const std::optional<Content> *content :
             {&connector.raw, &connector.processedRaw, &connector.transformed, &connector.encoded,
              &connector.sent})
            bytes += *content ? (*content)->data.size() : 0;
    }
    return bytes;
}

} // namespace

MessagePanes::MessagePanes(QWidget *parent)
    : QWidget(parent), m_grid(new PaneGrid), m_details(new MessageDetails),
      m_tools(new PaneTools(this)), m_path(new MessagePath), m_findBar(new PaneFindBar(this)),
      m_patience(new QTimer(this))
{
    // The find bar comes and goes, so it gets no row of its own.
    auto *line = new QWidget;
    line->setFixedHeight(m_path->maximumHeight());
    auto *lineLayout = new QHBoxLayout(line);
    auto *layout = new QVBoxLayout(this);
    for (QLayout *each : std::initializer_list<QLayout *>{lineLayout, layout}) {
        each->setContentsMargins(0, 0, 0, 0);
        each->setSpacing(0);
    }
    lineLayout->addWidget(m_path, 1);
    lineLayout->addWidget(m_findBar);
    layout->addWidget(m_tools);
    layout->addWidget(line);
    layout->addWidget(m_grid, 1);
    for (const ContentType type : {ContentType::Raw, ContentType::Transformed, ContentType::Encoded,
                                   ContentType::Sent, ContentType::Response})
        addPane(type);
    m_grid->addCell(m_details);
    addCommands();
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
}

void MessagePanes::addCommands()
{
    QAction *find = createCommand("messages.find", tr("Find in message"), u"search"_s,
                                  QKeySequence::Find, tr("Find text in the panes"), this);
    connect(find, &QAction::triggered, this, [this] {
        const QTextCursor cursor = pane(m_active)->text()->textCursor();
        const bool isShort = cursor.selectionEnd() - cursor.selectionStart() <= 200;
        m_findBar->open(isShort ? cursor.selectedText().section(QChar::ParagraphSeparator, 0, 0)
                                : QString());
    });
    m_tools->addTool(createIconButton(find));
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
    m_tools->viewMenu()->addActions({m_maximize, details});
    addActions({find, details});
    addActions(m_findBar->hitActions());
    addAction(m_maximize);
    for (int toggle = 0; toggle < PaneTools::toggleCount; ++toggle)
        addAction(m_tools->action(PaneTools::Toggle(toggle)));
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
    else
        QWidget::keyPressEvent(event);
}

void MessagePanes::revealErrors()
{
    using Page = MessageDetails::Page;
    const auto hasFailed = [](const ConnectorMessage &connector) {
        return connector.status == MessageStatus::Error
            || (connector.errorCode() != 0 && connector.status != MessageStatus::Queued);
    };
    if (!m_message)
        return;
    const std::vector<ConnectorMessage> &connectors = m_message->connectorMessages;
    const auto failed = std::ranges::find_if(connectors, hasFailed);
    if (failed == connectors.end()) {
        const std::optional<int> before = std::exchange(m_pageBeforeErrors, std::nullopt);
        if (before && m_details->page() == Page::Errors)
            m_details->setPage(Page(*before));
        return;
    }
    // From one failed message to the next, the page stays as the user has left it.
    if (!m_pageBeforeErrors) {
        m_pageBeforeErrors = int(m_details->page());
        m_details->setPage(Page::Errors);
    }
    const ConnectorMessage *shown = findConnector(*m_message, destination());
    if (!m_isDestinationChosen && !failed->isSource() && !(shown && hasFailed(*shown)))
        setStages(stagesWith(failed->metaDataId));
}

void MessagePanes::connectTools()
{
    connect(m_tools, &PaneTools::toggled, this, &MessagePanes::toolToggled);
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
        setSearch({});
    });
    connect(m_details, &MessageDetails::pageChanged, this, &MessagePanes::updateTree);
    connect(m_details, &MessageDetails::scriptRequested, this, &MessagePanes::scriptRequested);
    connect(m_details->attachments(), &AttachmentsPage::contentRequested, this,
            &MessagePanes::attachmentRequested);
    connect(m_details->tree(), &TreePage::positionChosen, this,
            [this](int start) { pane(m_active)->text()->showRange(start, start); });
}

void MessagePanes::toolToggled(PaneTools::Toggle toggle)
{
    switch (toggle) {
    case PaneTools::Toggle::Selection: updateLinks(); return;
    case PaneTools::Toggle::Differences: updateDifferences(); return;
    case PaneTools::Toggle::LineEnds:
    case PaneTools::Toggle::Wrap:
    case PaneTools::Toggle::Indent:
        for (ContentPane *pane : m_panes)
            applyOptions(pane);
        updateLinks();
        updateDifferences();
        updateTree();
    }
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
    const bool isAnother = std::exchange(m_channel, channel).id != channel.id;
    for (ContentPane *pane : m_panes)
        pane->setChannel(channel);
    const auto isValid = [this](StageKey stage) { return hasConnector(stage.connector); };
    if (!isAnother && destination() != sourceMetaDataId && std::ranges::all_of(stages(), isValid))
        return;
    m_isDestinationChosen = false;
    const MetaDataId first = channel.destinations.empty() ? sourceMetaDataId
                                                          : channel.destinations.front().metaDataId;
    setStages({{sourceMetaDataId, ContentType::Raw},
               {sourceMetaDataId, ContentType::Transformed},
               {sourceMetaDataId, ContentType::Encoded},
               {first, ContentType::Sent},
               {first, ContentType::Response}});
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
    const int generation = ++m_maskGeneration;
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
        [this, generation](const std::shared_ptr<const PatientMask> &mask) {
            if (generation != m_maskGeneration)
                return;
            m_mask = mask;
            m_awaitsMask = false;
            showMessage();
            Q_EMIT maskBuilt();
        });
}

void MessagePanes::showMessage()
{
    m_details->setMessage(m_message && !m_awaitsMask ? &*m_message : nullptr, m_mask);
    for (ContentPane *pane : m_panes)
        fillPane(pane);
    // The field stays selected so that the user can compare it across messages.
    updateLinks();
    updateDifferences();
    updateTree();
}

void MessagePanes::fillPane(ContentPane *pane)
{
    if (m_awaitsMask)
        pane->setNotice(tr("Masking…"));
    else if (m_message)
        pane->setContent(stageContent(*m_message, m_channel, pane->stage()), m_mask);
    else
        pane->setNotice(m_notice);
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
        updateLinks();
        updateDifferences();
        if (pane == this->pane(m_active))
            updateTree();
    });
    connect(pane, &ContentPane::imageRequested, this, [this] {
        m_details->setPage(MessageDetails::Page::Attachments);
        m_details->attachments()->showImage();
    });
    connect(pane, &ContentPane::storageRequested, this, &MessagePanes::storageRequested);
    connect(pane, &ContentPane::filterRequested, this, &MessagePanes::filterRequested);
    connect(pane, &ContentPane::caretMoved, this, [this, pane] { caretMoved(pane); });
    pane->setSearch(m_search);
    connect(pane, &ContentPane::hitsChanged, this, &MessagePanes::updateHits);
    m_panes.push_back(pane);
    m_grid->addCell(pane);
}

void MessagePanes::setStages(const std::vector<StageKey> &stages)
{
    for (const StageKey stage : stages) {
        ContentPane *place = pane(paneOf(stage.type));
        if (place->stage() == stage)
            continue;
        place->setStage(stage);
        fillPane(place);
    }
    std::set<MetaDataId> connectors;
    for (const ContentPane *pane : m_panes)
        connectors.insert(pane->stage().connector);
    m_path->setShownConnectors(connectors);
    setActive(m_active);
    updateLinks();
    updateDifferences();
    updateHits();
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
        setDestination(stage.connector);
    else
        setStages({stage});
}

// Returns the stages with `destination` in place of the current one.
std::vector<StageKey> MessagePanes::stagesWith(MetaDataId destination) const
{
    std::vector<StageKey> all = stages();
    for (StageKey &stage : all) {
        if (stage.connector != sourceMetaDataId || stage.type == ContentType::Sent)
            stage.connector = destination;
    }
    return all;
}

void MessagePanes::setDestination(MetaDataId destination)
{
    if (destination == sourceMetaDataId || !hasConnector(destination))
        return;
    m_isDestinationChosen = true;
    setStages(stagesWith(destination));
}

// A destination without steps has nothing of its own to show as Transformed and Encoded.
void MessagePanes::showConnector(MetaDataId connector)
{
    const ConnectorConfig *config = m_channel.connector(connector);
    const MetaDataId transformer = config && config->transformer.hasEnabledStep()
        ? connector
        : sourceMetaDataId;
    std::vector<StageKey> stages{{sourceMetaDataId, ContentType::Raw},
                                 {transformer, ContentType::Transformed},
                                 {transformer, ContentType::Encoded}};
    if (connector != sourceMetaDataId) {
        m_isDestinationChosen = true;
        stages.push_back({connector, ContentType::Sent});
        stages.push_back({connector, ContentType::Response});
    }
    setStages(stages);
    m_details->setConnector(connector);
}

void MessagePanes::focusPane(int number)
{
    if (number < 1 || number > paneCount())
        return;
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
}

// Builds the active pane's tree, but only while it is visible.
void MessagePanes::updateTree()
{
    const int generation = ++m_treeGeneration;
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
        [this, notice, generation](const std::shared_ptr<const ContentNodes> &nodes) {
            if (generation != m_treeGeneration)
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
        if (m_panes[i]->isAncestorOf(now) && m_active != int(i) + 1) {
            setActive(int(i) + 1);
            updateLinks();
        }
    }
}

void MessagePanes::caretMoved(ContentPane *moved)
{
    if (pane(m_active) != moved)
        setActive(int(std::find(m_panes.begin(), m_panes.end(), moved) - m_panes.begin()) + 1);
    const FieldRange *place = moved->text()->fieldAtCaret();
    m_field = place ? std::optional(place->path) : std::nullopt;
    updateLinks();
    updateHits();
    m_details->tree()->showPosition(moved->text()->textCursor().position());
}

void MessagePanes::updateLinks()
{
    const bool linked = m_tools->isOn(PaneTools::Toggle::Selection);
    for (size_t i = 0; i < m_panes.size(); ++i) {
        const bool own = int(i) + 1 == m_active;
        m_panes[i]->markField(linked ? m_field : std::nullopt,
                              own ? ContentText::FieldMark::Own : ContentText::FieldMark::Linked);
    }
    const ContentText *text = pane(m_active)->text();
    const FieldRange *place = m_field ? text->fields().find(*m_field) : nullptr;
    QString name;
    QString label;
    if (place) {
        const QString value = text->content().text.mid(place->start,
                                                       std::min(place->end - place->start, 200));
        name = place->name();
        label = text->elementAt(*place).description();
        label += (label.isEmpty() ? QString() : u" · "_s)
            + (place->end - place->start == 1 ? tr("“%1”, 1 character").arg(value)
                                              : tr("“%1”, %2 characters")
                                                    .arg(value.left(60).remove(QLatin1Char('\n')))
                                                    .arg(place->end - place->start));
    } else if (m_field) {
        name = FieldRange{*m_field, 0, 0, 0, 0, true, m_field->subcomponent > 1}.name();
        label = tr("not in this pane");
    }
    const QTextCursor cursor = text->textCursor();
    m_fieldName = name;
    QStringList parts{name, label};
    if (pane(m_active)->notice().isEmpty() && m_message && (place || cursor.position() > 0))
        parts += tr("Line %1, column %2")
                     .arg(cursor.blockNumber() + 1)
                     .arg(cursor.positionInBlock() + 1);
    parts.removeAll(QString());
    m_statusText = parts.join(u" · "_s);
    Q_EMIT statusTextChanged();
}

// Compares each pane with pane 1, except for responses, which are different messages.
void MessagePanes::updateDifferences()
{
    const auto isTheMessage = [](const ContentPane *pane) {
        const ContentType type = pane->stage().type;
        return type != ContentType::Response && type != ContentType::ResponseTransformed
            && type != ContentType::ProcessedResponse;
    };
    std::vector<ComparedText> texts(m_panes.size());
    qsizetype size = 0;
    for (size_t i = 0; i < m_panes.size() && m_tools->isOn(PaneTools::Toggle::Differences); ++i) {
        const ContentText *text = m_panes[i]->text();
        if (!isTheMessage(m_panes[i]) || text->fields().ranges().size() > maxComparedFields)
            continue;
        texts[i] = {text->content(), text->format(), text->sharedFields()};
        size += text->content().text.size();
    }
    runInlineOrAsync(
        this, size, [texts] { return differencesFromFirst(texts); },
        [this, texts, generation = ++m_differencesGeneration](
            const std::vector<std::vector<TextRange>> &differences) {
            if (generation != m_differencesGeneration)
                return;
            for (size_t i = 0; i < std::min(m_panes.size(), texts.size()); ++i) {
                // A text that arrived meanwhile gets its own comparison.
                if (ContentText *text = m_panes[i]->text();
                    !texts[i].fields || texts[i].fields == text->sharedFields()) {
                    text->setDifferences(differences[i]);
                    text->showFirstDifference();
                }
            }
        });
}

void MessagePanes::setSearch(const ContentSearch &search)
{
    m_filterSearch = search;
    updateSearch();
}

void MessagePanes::updateSearch()
{
    const QString text = m_findBar->text();
    m_search = std::make_shared<const ContentSearch>(
        text.isEmpty() ? m_filterSearch : ContentSearch({ContentCondition{text}}, {}));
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
        const std::vector<TextRange> &hits = each->text()->hits();
        const QTextCursor selected = each->text()->textCursor();
        const auto chosen = std::find(
            hits.begin(), hits.end(),
            TextRange{selected.selectionStart(), selected.selectionEnd()});
        if (each == pane(m_active) && chosen != hits.end())
            current = found + int(chosen - hits.begin()) + 1;
        found += int(hits.size());
        isMore = isMore || hits.size() == ContentSearch::maxHits || each->hitsInRemainder() > 0;
        isSearched = isSearched || m_search->appliesTo(each->stage());
    }
    m_findBar->showHits(m_message && isSearched ? found : -1, current, isMore);
}

// Searches from the caret, then through the other panes, wrapping around.
void MessagePanes::goToHit(int step)
{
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
        if (!hits.empty()) {
            goTo(number, step > 0 ? hits.begin() : hits.end() - 1);
            return;
        }
    }
}

QByteArray MessagePanes::saveState() const
{
    QByteArray state;
    QDataStream out(&state, QIODevice::WriteOnly);
    out << stateVersion;
    for (const ContentPane *pane : m_panes)
        out << int(pane->stage().connector) << int(pane->stage().type);
    for (int toggle = 0; toggle < PaneTools::toggleCount; ++toggle)
        out << m_tools->isOn(PaneTools::Toggle(toggle));
    out << m_pageBeforeErrors.value_or(int(m_details->page()));
    return state;
}

void MessagePanes::restoreState(const QByteArray &state)
{
    QDataStream in(state);
    int version = 0;
    in >> version;
    std::vector<StageKey> stages;
    for (int number = 1; number <= paneCount(); ++number) {
        int connector = 0, type = 0;
        in >> connector >> type;
        if (hasConnector(connector) && std::ranges::count(stagesOf(connector), ContentType(type)))
            stages.push_back({connector, ContentType(type)});
    }
    std::array<bool, PaneTools::toggleCount> toggles{};
    for (bool &isOn : toggles)
        in >> isOn;
    int page = 0;
    in >> page;
    if (version != stateVersion || in.status() != QDataStream::Ok)
        return;
    setStages(stages);
    for (size_t i = 0; i < toggles.size(); ++i)
        m_tools->setOn(PaneTools::Toggle(i), toggles[i]);
    m_details->setPage(MessageDetails::Page(std::clamp(page, 0, int(MessageDetails::Page::Info))));
}

} // namespace millrace::ui

#include "moc_message_panes.cpp"
