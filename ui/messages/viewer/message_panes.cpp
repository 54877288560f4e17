// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/messages/viewer/message_panes.h"

#include "engine/base/literals.h"
#include "ui/core/inline_or_async.h"
#include "ui/core/message_text.h"
#include "ui/messages/viewer/attachments_page.h"
#include "ui/messages/viewer/content_tree.h"
#include "ui/messages/viewer/destination_button.h"
#include "ui/messages/viewer/message_details.h"
#include "ui/messages/viewer/pane_find_bar.h"
#include "ui/messages/viewer/patient_mask.h"
#include "ui/messages/viewer/tree_page.h"
#include "ui/theme/fonts.h"
#include "ui/widgets/text.h"

#include <QApplication>
#include <QDataStream>
#include <QIODevice>
#include <QMenu>
#include <QShortcut>
#include <QSplitter>
#include <QTextBlock>
#include <QToolButton>
#include <QVBoxLayout>

#include <array>
#include <set>

namespace millrace::ui {

namespace {

constexpr int stateVersion = 3;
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
    : QWidget(parent), m_body(new QSplitter(Qt::Horizontal, this)), m_grid(new PaneGrid),
      m_details(new MessageDetails), m_tools(new PaneTools(this)), m_findBar(new PaneFindBar(this))
{
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(0);
    layout->addWidget(m_tools);
    m_body->addWidget(m_grid);
    m_body->addWidget(m_details);
    m_body->setStretchFactor(0, 1);
    m_body->setStretchFactor(1, 0);
    m_body->setSizes({scaled(1040, this), scaled(360, this)});
    m_body->setChildrenCollapsible(false);
    layout->addWidget(m_body, 1);
    layout->addWidget(m_findBar);
    m_details->hide();
    addCommands();
    buildViewMenu();
    connectTools();

    connect(qApp, &QApplication::focusChanged, this,
            [this](QWidget *, QWidget *now) { focusMoved(now); });
    for (int number = 1; number <= maxPanes; ++number) {
        auto *shortcut = new QShortcut(QKeySequence(Qt::CTRL | Qt::Key(Qt::Key_0 + number)), this);
        shortcut->setContext(Qt::WindowShortcut);
        connect(shortcut, &QShortcut::activated, this, [this, number] { focusPane(number); });
    }
    setStages(stagesOfLayout(PaneLayout::Everything, 1));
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
    addAction(find);
    addActions(m_findBar->hitActions());
    addAction(m_maximize);
    for (int toggle = 0; toggle < PaneTools::toggleCount; ++toggle)
        addAction(m_tools->action(PaneTools::Toggle(toggle)));
}

void MessagePanes::buildViewMenu()
{
    QMenu *menu = m_tools->viewMenu();
    QAction *options = menu->insertSeparator(menu->actions().first());
    for (const PaneLayout kind : {PaneLayout::SourceStages, PaneLayout::DestinationStages,
                                  PaneLayout::BeforeAndAfter, PaneLayout::Everything}) {
        auto *action = new QAction(paneLayoutName(kind), menu);
        action->setCheckable(true);
        connect(action, &QAction::triggered, this, [this, kind] { setPaneLayout(kind); });
        connect(this, &MessagePanes::stagesChanged, action,
                [this, action, kind] { action->setChecked(kind == m_layoutKind); });
        menu->insertAction(options, action);
    }
    auto *stages = new QMenu(tr("Stages"), menu);
    stages->setObjectName(u"stageMenu"_s);
    stages->setToolTipsVisible(true);
    connect(stages, &QMenu::aboutToShow, this, [this, stages] { fillStageMenu(stages); });
    menu->insertMenu(options, stages);
    menu->addSeparator();
    menu->addAction(m_maximize);
}

void MessagePanes::fillStageMenu(QMenu *menu)
{
    menu->clear();
    const std::vector<StageKey> shown = stages();
    for (const MetaDataId connector : std::set{sourceMetaDataId, destination()}) {
        const ConnectorConfig *config = m_channel ? m_channel->connector(connector) : nullptr;
        menu->addSection(connectorLabel(connector, config ? config->name : QString()));
        for (const ContentType type : stagesOf(connector)) {
            const StageKey stage{connector, type};
            const bool isShown = std::ranges::find(shown, stage) != shown.end();
            QAction *action = menu->addAction(contentLabel(type), this, [this, stage, isShown] {
                isShown ? closeStage(stage) : showStage(stage, Where::NewPane);
            });
            action->setCheckable(true);
            action->setChecked(isShown);
            action->setEnabled(isShown ? paneCount() > 1 : paneCount() < maxPanes);
        }
    }
}

void MessagePanes::closeStage(StageKey stage)
{
    std::vector<StageKey> left = stages();
    std::erase(left, stage);
    m_layoutKind = PaneLayout::Custom;
    setStages(left);
}

bool MessagePanes::isPaneMaximized() const
{
    return m_maximize->isChecked();
}

void MessagePanes::updateMaximized()
{
    ContentPane *active = pane(m_active);
    const QWidget *focus = QApplication::focusWidget();
    const bool losesFocus = isPaneMaximized() && focus && m_grid->isAncestorOf(focus)
        && !active->isAncestorOf(focus);
    if (losesFocus) // Hiding that pane would pass the focus on to any other, and activate it.
        setFocus();
    m_grid->setMaximized(isPaneMaximized() ? active : nullptr);
    for (ContentPane *each : m_panes)
        each->setMaximized(isPaneMaximized() ? ContentPane::Maximized::Yes
                                             : ContentPane::Maximized::No);
    if (losesFocus)
        active->focusContent();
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
    const bool hasErrors = m_message
        && std::ranges::any_of(m_message->connectorMessages, [](const ConnectorMessage &connector) {
                               return connector.status == MessageStatus::Error
                                   || (connector.errorCode() != 0
                                       && connector.status != MessageStatus::Queued);
                           });
    const bool isOpenByUser = m_tools->isOn(PaneTools::Toggle::Details) && !m_revealsErrors;
    if (hasErrors && (!isOpenByUser || m_details->page() == MessageDetails::Page::Tree))
        m_details->setPage(MessageDetails::Page::Errors);
    if (isOpenByUser)
        return;
    m_tools->setOn(PaneTools::Toggle::Details, hasErrors);
    m_revealsErrors = hasErrors;
}

void MessagePanes::connectTools()
{
    connect(m_tools, &PaneTools::toggled, this, &MessagePanes::toolToggled);
    connect(m_tools->destination(), &DestinationButton::destinationChosen, this,
            &MessagePanes::setDestination);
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

void MessagePanes::toolToggled(PaneTools::Toggle toggle, bool isOn)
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
        return;
    case PaneTools::Toggle::Mask:
        updateMask();
        Q_EMIT maskChanged(isOn);
        return;
    case PaneTools::Toggle::Details:
        m_revealsErrors = false;
        m_details->setVisible(isOn);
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
    m_channel = channel;
    m_tools->destination()->setChannel(channel);
    for (ContentPane *pane : m_panes)
        pane->setChannel(channel);
    if (m_layoutKind != PaneLayout::Custom)
        setStages(stagesOfLayout(m_layoutKind, destination()));
}

void MessagePanes::setChannelNames(const QHash<ChannelId, QString> &names)
{
    m_channelNames = names;
    for (ContentPane *pane : m_panes)
        pane->setChannelNames(names);
}

void MessagePanes::setMessage(Message message)
{
    m_message = std::move(message);
    m_tools->destination()->setMessage(&*m_message);
    updateMask();
}

void MessagePanes::clear(const QString &notice)
{
    m_message.reset();
    m_notice = notice;
    m_tools->destination()->setMessage(nullptr);
    updateMask();
}

// Builds the patient mask. No content is shown until it is ready.
void MessagePanes::updateMask()
{
    m_mask.reset();
    const int generation = ++m_maskGeneration;
    m_awaitsMask = m_message && m_tools->isOn(PaneTools::Toggle::Mask);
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
    else if (m_message && m_channel)
        pane->setContent(stageContent(*m_message, *m_channel, pane->stage()), m_mask);
    else
        pane->setNotice(m_notice);
}

void MessagePanes::setPaneLayout(PaneLayout layout)
{
    m_layoutKind = layout;
    setStages(stagesOfLayout(layout, destination()));
}

ContentPane *MessagePanes::addPane()
{
    auto *pane = new ContentPane(this);
    applyOptions(pane);
    pane->setConversions(&m_conversions);
    pane->setChannelNames(m_channelNames);
    if (m_channel)
        pane->setChannel(*m_channel);
    connect(pane, &ContentPane::stageChosen, this, [this, pane](StageKey stage) {
        setActive(int(std::find(m_panes.begin(), m_panes.end(), pane) - m_panes.begin()) + 1);
        showStage(stage, Where::FocusedPane);
    });
    connect(
        pane, &ContentPane::closeRequested, this, [this, pane] { closeStage(pane->stage()); },
        Qt::QueuedConnection);
    connect(pane, &ContentPane::maximizeRequested, this, [this, pane] {
        focusPane(int(std::ranges::find(m_panes, pane) - m_panes.begin()) + 1);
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
    connect(pane, &ContentPane::storageRequested, this, &MessagePanes::storageRequested);
    connect(pane, &ContentPane::filterRequested, this, &MessagePanes::filterRequested);
    connect(pane, &ContentPane::caretMoved, this, [this, pane] { caretMoved(pane); });
    pane->setSearch(m_search);
    connect(pane, &ContentPane::hitsChanged, this, &MessagePanes::updateHits);
    m_panes.push_back(pane);
    return pane;
}

void MessagePanes::setStages(const std::vector<StageKey> &stages)
{
    const int wanted = std::clamp(int(stages.size()), 1, maxPanes);
    const int before = int(m_panes.size());
    m_active = std::clamp(m_active, 1, wanted);
    const int active = m_active; // Rearranging the panes can move the focus.
    m_grid->setMaximized(nullptr); // That pane may be removed.
    m_panes.resize(size_t(std::min(before, wanted)));
    while (int(m_panes.size()) < wanted)
        addPane();
    for (size_t i = 0; i < m_panes.size() && i < stages.size(); ++i) {
        const bool isNew = int(i) >= before || m_panes[i]->stage() != stages[i];
        m_panes[i]->setNumber(int(i) + 1);
        m_panes[i]->setClosable(wanted > 1 ? ContentPane::Closable::Yes
                                           : ContentPane::Closable::No);
        m_panes[i]->setStage(stages[i]);
        if (isNew || !m_message)
            fillPane(m_panes[i]);
    }
    m_grid->setPanes(m_panes);
    setActive(active);
    updateLinks();
    updateDifferences();
    updateHits();
    Q_EMIT stagesChanged();
}

std::vector<StageKey> MessagePanes::stages() const
{
    std::vector<StageKey> stages;
    for (const ContentPane *pane : m_panes)
        stages.push_back(pane->stage());
    return stages;
}

void MessagePanes::showStage(StageKey stage, Where where)
{
    std::vector<StageKey> all = stages();
    const auto shown = std::find(all.begin(), all.end(), stage);
    if (shown != all.end()) {
        focusPane(int(shown - all.begin()) + 1);
        return;
    }
    if (where == Where::NewPane && int(all.size()) < maxPanes) {
        all.push_back(stage);
        m_active = int(all.size());
    } else {
        all[size_t(m_active - 1)] = stage;
    }
    m_layoutKind = PaneLayout::Custom;
    setStages(all);
}

void MessagePanes::setDestination(MetaDataId destination)
{
    if (destination == sourceMetaDataId || destination == this->destination())
        return;
    const MetaDataId old = this->destination();
    m_tools->destination()->setDestination(destination);
    std::vector<StageKey> all = stages();
    for (StageKey &stage : all) {
        if (stage.connector == old)
            stage.connector = this->destination();
    }
    setStages(all);
}

MetaDataId MessagePanes::destination() const
{
    return m_tools->destination()->destination();
}

void MessagePanes::focusPane(int number)
{
    if (number < 1 || number > paneCount())
        return;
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
    if (!m_tools->isOn(PaneTools::Toggle::Details)
        || m_details->page() != MessageDetails::Page::Tree)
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
        texts[i] = {text->content(), text->kind(), text->sharedFields()};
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
                    !texts[i].fields || texts[i].fields == text->sharedFields())
                    text->setDifferences(differences[i]);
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
    out << stateVersion << int(m_layoutKind) << int(destination()) << int(m_panes.size());
    for (const ContentPane *pane : m_panes)
        out << int(pane->stage().connector) << int(pane->stage().type);
    out << m_body->saveState();
    for (int i = 0; i < PaneTools::toggleCount; ++i) {
        const auto toggle = PaneTools::Toggle(i);
        out << (m_tools->isOn(toggle)
                && !(toggle == PaneTools::Toggle::Details && m_revealsErrors));
    }
    out << int(m_revealsErrors ? MessageDetails::Page::Tree : m_details->page());
    return state;
}

void MessagePanes::restoreState(const QByteArray &state)
{
    QDataStream in(state);
    int version = 0, layout = 0, destination = 0, count = 0;
    in >> version >> layout >> destination >> count;
    if (version != stateVersion || layout < 0 || layout > int(PaneLayout::Custom) || count < 1
        || count > maxPanes)
        return;
    std::vector<StageKey> stages;
    for (int i = 0; i < count; ++i) {
        int connector = 0, type = 0;
        in >> connector >> type;
        const std::vector<ContentType> possible = stagesOf(connector);
        if (std::find(possible.begin(), possible.end(), ContentType(type)) == possible.end()
            || (m_channel && !m_channel->connector(connector)))
            return; // the channel has changed since
        stages.push_back({connector, ContentType(type)});
    }
    QByteArray body;
    std::array<bool, PaneTools::toggleCount> toggles{};
    int page = 0;
    in >> body;
    for (bool &isOn : toggles)
        in >> isOn;
    in >> page;
    if (in.status() != QDataStream::Ok)
        return;
    m_tools->destination()->setDestination(destination);
    m_layoutKind = PaneLayout(layout);
    setStages(stages);
    m_body->restoreState(body);
    for (size_t i = 0; i < toggles.size(); ++i)
        m_tools->setOn(PaneTools::Toggle(i), toggles[i]);
    m_details->setPage(MessageDetails::Page(std::clamp(page, 0, int(MessageDetails::Page::Info))));
}

} // namespace millrace::ui

#include "moc_message_panes.cpp"
