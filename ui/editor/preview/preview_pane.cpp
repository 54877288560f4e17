// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/editor/preview/preview_pane.h"

#include "engine/model/errors/error_text.h"
#include "ui/common/code_editor/script_editor.h"
#include "ui/common/core/diagnostic_menu.h"
#include "ui/common/core/message_text.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/theme/icons.h"
#include "ui/common/theme/status_chip.h"
#include "ui/common/viewer/maps_page.h"
#include "ui/common/viewer/patient_mask.h"
#include "ui/common/widgets/elided_label.h"
#include "ui/common/widgets/link_button.h"
#include "ui/common/widgets/mask_switch.h"
#include "ui/common/widgets/pane_header.h"
#include "ui/common/widgets/popups.h"
#include "ui/common/widgets/text.h"
#include "ui/common/widgets/text_tab_bar.h"
#include "ui/editor/preview/debugger_view.h"
#include "ui/editor/preview/preview_bar.h"
#include "ui/editor/preview/preview_commands.h"
#include "ui/editor/preview/preview_footer.h"
#include "ui/editor/preview/preview_lists.h"
#include "ui/editor/preview/preview_session.h"
#include "ui/editor/preview/previews.h"
#include "ui/editor/preview/request_head.h"
#include "ui/editor/preview/stage_view.h"

#include <QBoxLayout>
#include <QEvent>
#include <QMenu>
#include <QPainter>
#include <QRegularExpression>
#include <QStackedWidget>
#include <QTimer>
#include <QToolButton>

#include <map>

namespace millrace::ui {

namespace {

constexpr double minPaneHeight = 120;
constexpr double usualBarHeight = 56;
constexpr double minDebuggerHeight = 260;

// Returns the stages that a script of `context` reads and produces.
std::pair<ContentType, ContentType> stagesAround(CodeContext context)
{
    switch (context) {
    case CodeContext::GlobalPreprocessor:
    case CodeContext::Preprocessor: return {ContentType::Raw, ContentType::ProcessedRaw};
    case CodeContext::GlobalPostprocessor:
    case CodeContext::Postprocessor: return {ContentType::Raw, ContentType::Response};
    case CodeContext::DestinationDispatcher: return {ContentType::Encoded, ContentType::Response};
    case CodeContext::ResponseTransformer:
        return {ContentType::Response, ContentType::ProcessedResponse};
    case CodeContext::SourceFilterTransformer:
        return {ContentType::ProcessedRaw, ContentType::Encoded};
    default: return {ContentType::Raw, ContentType::Encoded};
    }
}

// Returns the error that ended the message at `id` or before it, if any.
QString errorUpTo(const Message &message, MetaDataId id)
{
    const ConnectorMessage *own = findConnector(message, id);
    const ConnectorMessage *connector = own ? own : findConnector(message, sourceMetaDataId);
    if (!connector)
        return {};
    return connector->responseError.isEmpty() ? connector->processingError
                                              : connector->responseError;
}

LinkButton *linkFor(QAction *action, const QString &text, QWidget *parent)
{
    auto *link = new LinkButton(text, parent);
    link->setObjectName(action->objectName() + u".link"_s);
    link->setToolTip(action->toolTip());
    link->setFocusPolicy(Qt::TabFocus);
    QObject::connect(link, &LinkButton::clicked, action, &QAction::trigger);
    QObject::connect(action, &QAction::changed, link, [=] {
        link->setEnabled(action->isEnabled());
        link->setToolTip(action->toolTip());
    });
    return link;
}

} // namespace

PreviewPane::PreviewPane(Previews &previews, const PreviewCommands &commands, QWidget *parent)
    : QWidget(parent), m_previews(previews), m_tabs(new TextTabBar(this)),
      m_maximize(*commands.maximize), m_bar(new PreviewBar(this)),
      m_pages(new QStackedWidget(this)), m_stage(new StageView(this)),
      m_changes(new PreviewList(previews, this)), m_maps(new MapsPage(this)),
      m_log(new PreviewList(previews, this)),
      m_debugger(new DebuggerView(
          previews,
          {commands.debug, commands.stepOver, commands.stepInto, commands.stepOut, commands.stop},
          this)),
      m_status(new ElidedLabel(this)), m_footer(new PreviewFooter(previews, m_status, this))
{
    setObjectName(u"previewPane"_s);
    m_changes->setObjectName(u"previewChanges"_s);
    m_changes->setAccessibleName(tr("Changes"));
    m_log->setObjectName(u"previewLog"_s);
    m_log->setAccessibleName(tr("Script log"));
    m_status->setObjectName(u"previewStatus"_s);
    QSizePolicy statusPolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    statusPolicy.setRetainSizeWhenHidden(true);
    m_status->setSizePolicy(statusPolicy);
    m_status->setContextMenuPolicy(Qt::CustomContextMenu);
    connect(m_status, &QWidget::customContextMenuRequested, this, &PreviewPane::showWarningMenu);
    for (QWidget *page :
         std::initializer_list<QWidget *>{m_stage, m_changes, m_maps, m_log, m_debugger})
        m_pages->addWidget(page);
    // These would clash with the page's shortcuts. The trees handle the Copy key themselves.
    for (const QTreeWidget *tree : findChildren<QTreeWidget *>()) {
        for (QAction *action : tree->actions())
            action->setShortcut({});
    }
    // A result must never resize the pane, and with it the editor.
    m_pages->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
    m_footer->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    auto *layout = new QVBoxLayout(this);
    layout->setSizeConstraint(QLayout::SetNoConstraint);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(0);
    layout->addWidget(makeHeader(commands));
    layout->addWidget(m_pages, 1);
    layout->addWidget(m_bar); // Above the output, it would move the lines.
    layout->addWidget(m_footer);
    m_restore = linkFor(commands.maximize, tr("Restore the layout"), this);
    m_footer->layout()->addWidget(m_restore);

    connect(m_tabs, &QTabBar::currentChanged, this, &PreviewPane::showResult);
    connect(m_tabs, &QTabBar::tabBarClicked, this,
            [this] { m_previews.setOn(Previews::Option::Pane, true); });
    connect(m_footer, &PreviewFooter::messageIndexChanged, this, [this] {
        showState();
        showResult();
    });
    connect(&previews, &Previews::optionsChanged, this, &PreviewPane::applyOptions);
    connect(&m_maximize, &QAction::toggled, this, &PreviewPane::applyOptions);
    applyOptions();
}

QWidget *PreviewPane::makeHeader(const PreviewCommands &commands)
{
    auto *header = new PaneHeader({}, this);
    m_header = header;
    m_tabs->setObjectName(u"previewTabs"_s);
    m_tabs->setAccessibleName(tr("Preview"));
    for (const QString &name : {tr("Output"), tr("Changes"), tr("Variables"), tr("Script log"),
                                tr("Input"), contentLabel(ContentType::Sent), tr("Debugger")})
        m_tabs->addTab(name);
    for (const Tab tab : {Input, Sent, Debug})
        m_tabs->setTabVisible(tab, false);
    header->addTabs(m_tabs);
    m_run = linkFor(commands.run, tr("Run"), header);
    m_debug = linkFor(commands.debug, tr("Debug"), header);
    auto *menu = new QMenu(this);
    menu->addActions({commands.run, commands.saveAsTest, commands.autoRun, commands.record,
                      commands.recordedCalls});
    addSideEffectMenu(menu);
    menu->addSeparator();
    menu->addActions({commands.input, commands.sent, commands.values, commands.reference,
                      commands.pane, commands.maximize});
    menu->addSeparator();
    menu->addActions(
        {commands.breakpoint, commands.condition, commands.exceptions, commands.clearBreakpoints});
    auto *options = new QToolButton(header);
    options->setObjectName(u"previewOptions"_s);
    options->setToolTip(tr("Preview options"));
    options->setAccessibleName(options->toolTip());
    options->setFocusPolicy(Qt::TabFocus);
    options->setIcon(icon(u"more"_s));
    options->setPopupMode(QToolButton::InstantPopup);
    options->setMenu(menu);
    for (QWidget *button : std::initializer_list<QWidget *>{m_run, m_debug, options})
        header->addButton(button);
    return header;
}

void PreviewPane::addSideEffectMenu(QMenu *menu)
{
    QMenu *effects = menu->addMenu(tr("Allow side effects"));
    for (const SideEffect effect : PreviewBar::allEffects) {
        QAction *action = effects->addAction(PreviewBar::nameOf(effect), this, [this, effect] {
            m_session->setAllowed(m_session->allowed() ^ effect);
        });
        action->setCheckable(true);
        connect(effects, &QMenu::aboutToShow, action, [this, action, effect] {
            action->setEnabled(m_session);
            action->setChecked(m_session && m_session->allowed().testFlag(effect));
        });
    }
}

void PreviewPane::setSession(PreviewSession *session, const ScriptPosition &script)
{
    const bool isSameStage = script.connector == m_script.connector
        && script.location.context == m_script.location.context;
    m_script = script;
    if (session == m_session && session && isSameStage)
        return;
    if (session != m_session) {
        if (m_session)
            m_session->disconnect(this);
        m_session = session;
        m_debugger->setSession(session);
        if (session) {
            connect(session, &PreviewSession::stateChanged, this, &PreviewPane::showState);
            connect(session, &PreviewSession::resultChanged, this, &PreviewPane::showResult);
        }
    }
    showState();
    showResult();
}

void PreviewPane::setEditor(ScriptEditor *editor)
{
    if (m_editor)
        m_editor->disconnect(this);
    m_editor = editor;
    // Queued, because the editor also loses the focus while its page is destroyed.
    for (const auto signal : {&ScriptEditor::lineFinished, &ScriptEditor::problemsChanged}) {
        if (editor)
            connect(editor, signal, this, &PreviewPane::showState, Qt::QueuedConnection);
    }
}

void PreviewPane::showTab(Tab tab)
{
    m_tabs->setTabVisible(tab, true);
    m_tabs->setCurrentIndex(tab);
}

void PreviewPane::markTarget(const authoring::mapping::Path &target,
                             const authoring::mapping::Format &format, MarkedValues values)
{
    m_stage->markTarget(target, format, values);
}

void PreviewPane::applyOptions()
{
    const bool isMaximized = m_maximize.isChecked();
    const bool isOpen = !isMaximized && m_previews.isOn(Previews::Option::Pane);
    m_header->setVisible(!isMaximized);
    m_restore->setVisible(isMaximized);
    m_pages->setVisible(isOpen);
    limitHeight();
    showState();
    showResult();
}

void PreviewPane::limitHeight()
{
    if (m_pages->isHidden()) {
        setFixedHeight((m_header->isHidden() ? 0 : m_header->minimumHeight()) + scaled(29, this));
        return;
    }
    setMaximumHeight(QWIDGETSIZE_MAX);
    // In the smallest pane, the bar would leave no room for the result that it is about.
    const bool hasBarAndResult = !m_bar->isHidden() && m_session && m_session->lastRun();
    const double least = minPaneHeight + (hasBarAndResult ? usualBarHeight : 0);
    setMinimumHeight(scaled(m_tabBeforeDebugging ? minDebuggerHeight : least, this));
}

void PreviewPane::showEvent(QShowEvent *event)
{
    QWidget::showEvent(event);
    showState();
    showResult();
}

void PreviewPane::changeEvent(QEvent *event)
{
    QWidget::changeEvent(event);
    if (event->type() == QEvent::PaletteChange) {
        showState();
        showResult();
    }
}

void PreviewPane::paintEvent(QPaintEvent *)
{
    QPainter painter(this);
    const Tokens &tokens = Tokens::of(palette());
    painter.fillRect(rect(), tokens[Token::Base]);
    painter.fillRect(QRect(0, m_footer->y(), width(), 1), tokens[Token::Line]);
}

PreviewMask PreviewPane::currentMask() const
{
    return {isMaskOn(), m_session ? m_session->lastRun().get() : nullptr};
}

// A code template can be called from any connector, so it shows the one that was edited last.
MetaDataId PreviewPane::connector() const
{
    return m_session && m_script.location.kind == SourceLocation::Kind::CodeTemplate
        ? m_session->connector()
        : m_script.connector;
}

const Message *PreviewPane::message() const
{
    const PreviewRun *run = m_session ? m_session->lastRun().get() : nullptr;
    if (!run || run->messages().empty())
        return nullptr;
    return &run->messages()[std::min(m_footer->messageIndex(), run->messages().size() - 1)];
}

// The Debugger tab opens at the first pause, and gives way to the result at the end.
void PreviewPane::followDebugger()
{
    const Debugger::State state = m_session ? m_session->debugger().state()
                                            : Debugger::State::Inactive;
    if (state == Debugger::State::Paused && !m_tabBeforeDebugging) {
        m_tabBeforeDebugging = m_tabs->currentIndex();
        showTab(Debug);
        limitHeight();
        // The editor shrinks with the next layout, which must not hide the paused line.
        QTimer::singleShot(0, this, [this] {
            if (m_editor && m_editor->hasFocus())
                m_editor->goTo(m_editor->line(), m_editor->column());
        });
    } else if (state == Debugger::State::Inactive && m_tabBeforeDebugging) {
        const int before = *std::exchange(m_tabBeforeDebugging, std::nullopt);
        if (m_tabs->currentIndex() == Debug)
            m_tabs->setCurrentIndex(before);
        m_tabs->setTabVisible(Debug, false);
        limitHeight();
    }
}

void PreviewPane::showState()
{
    followDebugger();
    if (!isVisible())
        return;
    const bool isResponse = m_script.location.context == CodeContext::ResponseTransformer;
    m_footer->refresh(m_session, isResponse ? std::optional(m_script.connector) : std::nullopt);
    m_bar->refresh(m_pages->isHidden() ? nullptr : m_session.get(), currentMask());
    limitHeight();
    m_run->setVisible(m_session && !m_session->runsAutomatically());
    m_debug->setVisible(!m_tabBeforeDebugging); // The Debugger tab has its own buttons.
    showStatus();
}

void PreviewPane::showStatus()
{
    constexpr qsizetype maxNoticeLength = 2000;
    const auto [text, color] = status();
    const bool isInPane = m_isStatusInPane && !m_pages->isHidden();
    m_status->setVisible(!isInPane);
    if (isInPane)
        m_stage->setNotice(text.left(maxNoticeLength), color);

    // A reason gets the lines that it needs, unless it is long enough to displace the output.
    constexpr qsizetype maxWrappedLength = 400;
    m_status->setWordWrap((color == Token::Error || color == Token::Warning) && !m_pages->isHidden()
                          && !isInPane && text.size() <= maxWrappedLength);
    m_status->setText(text.simplified());
    QPalette colors;
    colors.setColor(QPalette::WindowText, Tokens::of(palette())[color]);
    m_status->setPalette(colors);
}

// Offers the help and the levels of the warning that the status shows, if it shows one.
void PreviewPane::showWarningMenu(const QPoint &position)
{
    const Message *shown = message();
    if (!shown || status().second != Token::Warning)
        return;
    const auto warned = std::ranges::find_if(
        shown->connectorMessages,
        [](const ConnectorMessage &one) { return !one.warnings.isEmpty(); });
    if (warned == shown->connectorMessages.end())
        return;

    QMenu *menu = newContextMenu(this);
    addDiagnosticActions(
        menu, warned->warnings.front(), m_session->channelId(), m_previews.services().configuration,
        m_previews.documents(),
        [this](const NavigationTarget &target) { Q_EMIT m_previews.navigationRequested(target); });
    menu->popup(m_status->mapToGlobal(position));
}

QString PreviewPane::expectedStatusText(MessageStatus status)
{
    switch (status) {
    case MessageStatus::Received:
    case MessageStatus::Pending: return tr("would not finish");
    case MessageStatus::Transformed: return tr("would be transformed");
    case MessageStatus::Filtered: return tr("would be filtered");
    case MessageStatus::Sent: return tr("would be sent");
    case MessageStatus::Queued: return tr("would be queued");
    case MessageStatus::Error: return tr("would fail");
    }
    return {};
}

std::pair<QString, Token> PreviewPane::status() const
{
    using State = PreviewSession::State;
    if (!m_session)
        return {};

    const PreviewMask mask = currentMask();
    const PreviewRun *run = m_session->lastRun().get();
    if (const DebugFrame *frame = m_session->debugger().frame())
        return {tr("Paused in %1")
                    .arg(positionText(m_previews.editedChannel(m_session->channelId()),
                                      frame->position)),
                Token::Warning};
    if (m_session->state() == State::Outdated && !m_session->runsAutomatically())
        return {tr("Run the preview to see the current result."), Token::Warning};
    if (m_session->state() != State::Current)
        return {tr("Running…"), Token::Text2};

    const Token errorColor = m_editor && m_editor->isLineUnfinished() ? Token::Text2 : Token::Error;
    switch (m_session->obstacle()) {
    case PreviewSession::Obstacle::None: break;
    case PreviewSession::Obstacle::Failure: return {m_session->failure(), Token::Error};
    default:
        if (hasSyntaxError())
            return {tr("Not run, because of the syntax error."), errorColor};
        if (!m_session->problems().empty())
            return {tr("Not run: %1").arg(m_session->problems().front().sentence()), errorColor};
        return {tr("Not run."), Token::Warning};
    }

    if (run->gap && run->gap->reason == BlockedCall::Reason::UncopiedObject)
        return {tr("Partly checked. %1").arg(blockedText(*run->gap, mask)), Token::Warning};
    if (run->gap && run->gap->reason == BlockedCall::Reason::Unrecorded)
        return {
            tr("Not checked. This call needs a recording: %1").arg(mask.value(run->gap->target)),
            Token::Text2};
    if (run->gap)
        return {tr("Not checked. %1").arg(blockedText(*run->gap, mask)), Token::Warning};
    const ScriptPosition edited{m_script.connector, {m_script.location.context}};
    if (std::ranges::count(run->scriptsNotRun(), edited) > 0 && run->result.errors.empty())
        return {tr("The preview has not run this script."), Token::Warning};

    if (!run->result.errors.empty()) {
        const PreviewScriptError &error = run->result.errors.front();
        return {positionText(run->channel, error.position) + u": "_s + mask.sentence(error.text),
                errorColor};
    }

    const Message *shown = message();
    if (!shown) {
        const auto &outputs = run->result.outputs;
        const QString error = outputs.empty() ? QString() : outputs.front().error;
        return {error.isEmpty() ? tr("The sample produced no message.") : mask.sentence(error),
                Token::Error};
    }

    const auto checked = run->fhirProblems.find(connector());
    if (checked != run->fhirProblems.end() && !checked->second.empty()) {
        const fhir::Problem &problem = checked->second.front();
        const QString text = fhirProblemText(problem, mask);
        const int more = int(checked->second.size()) - 1;
        return {more == 0 ? text : tr("%1 (%n more in the log)", nullptr, more).arg(text),
                Token::Error};
    }

    QStringList statuses;
    if (checked != run->fhirProblems.end())
        statuses << tr("Valid FHIR R4 (profiles and terminology are not checked)");
    const auto input = previewInput(run->channel, m_session->sample(), m_session->connector());
    constexpr size_t maxListedConnectors = 5;
    const bool areMany = shown->connectorMessages.size() > maxListedConnectors;
    std::map<MessageStatus, std::vector<MetaDataId>> others;
    bool hasError = false;
    for (const ConnectorMessage &one : shown->connectorMessages) {
        hasError |= one.status == MessageStatus::Error;
        if (areMany && !one.isSource() && one.metaDataId != connector()) {
            others[one.status].push_back(one.metaDataId);
            continue;
        }
        const QString name = one.isSource() ? connectorLabel(sourceMetaDataId, {})
                                            : u"D%1"_s.arg(one.metaDataId);
        statuses << name + u": "_s
                + (one.isSource() && input && input->skipsSource ? tr("skipped")
                                                                 : expectedStatusText(one.status));
    }
    for (const auto &[status, ids] : others) {
        const QString names = ids.size() == 1
            ? u"D%1"_s.arg(ids.front())
            : tr("D%1 and %2 more").arg(ids.front()).arg(ids.size() - 1);
        statuses << names + u": "_s + expectedStatusText(status);
    }

    const std::optional<Response> &reply = run->result.outputs.front().response;
    if (reply && run->messages().size() == 1
        && shown->connectorMessages.front().status == MessageStatus::Filtered) {
        static const QRegularExpression acknowledgment(uR"([\r\n]MSA.([AC][AER])\b)"_s);
        if (const auto code = acknowledgment.match(QString::fromUtf8(reply->message));
            code.hasMatch())
            statuses << tr("The sender would get %1").arg(code.captured(1));
    }

    // For example, a file name that still contains a variable is sent, but is no success.
    QStringList warnings;
    for (const ConnectorMessage &one : shown->connectorMessages) {
        for (const Diagnostic &warning : one.warnings)
            warnings << mask.name(mask.isOn() ? maskedWarning(warning) : warning.text());
    }
    if (!warnings.isEmpty())
        warnings = statuses + warnings;
    if (hasError && !warnings.isEmpty()) { // They name the damage that has kept it from being sent.
        warnings.removeDuplicates();
        return {warnings.join(u" · "_s), Token::Error};
    }
    if (const auto found = run->outputProblems.find(connector());
        found != run->outputProblems.end())
        warnings << found->second;
    warnings.removeDuplicates();
    if (!hasError && !warnings.isEmpty())
        return {warnings.join(u" · "_s), Token::Warning};
    return {statuses.join(u" · "_s), hasError ? Token::Error : Token::Good};
}

QString PreviewPane::missingResultText() const
{
    if (!m_session)
        return tr("No channel uses this code, so there is nothing to run.");
    if (m_session->state() == PreviewSession::State::Debugging)
        return tr("The result appears when the debugger has finished.");
    if (m_session->obstacle() == PreviewSession::Obstacle::NoSample)
        return tr("There is no sample. Choose one, or give the source an inbound template.");
    if (m_session->obstacle() == PreviewSession::Obstacle::Failure || m_session->lastRun()
        || !m_session->problems().empty())
        return {};
    return tr("The preview has not run yet.");
}

// The editor explains a syntax error itself. Without a run or a stored message, it has no other
// errors.
bool PreviewPane::hasSyntaxError() const
{
    return m_editor && !m_session->problems().empty() && m_session->storedErrors().empty()
        && std::ranges::any_of(m_editor->problems(), [](const CodeProblem &problem) {
               return problem.severity == CodeProblem::Severity::Error;
           });
}

void PreviewPane::showResult()
{
    if (!isVisible())
        return;

    if (connector() == sourceMetaDataId && m_tabs->isTabVisible(Sent)) {
        if (m_tabs->currentIndex() == Sent)
            showTab(Output);
        m_tabs->setTabVisible(Sent, false);
    }

    const int entries = m_session ? PreviewList::logSize(*m_session) : 0;
    m_tabs->setTabText(Log,
                       entries > 0 ? tr("Script log %1").arg(grouped(entries)) : tr("Script log"));
    if (m_pages->isHidden())
        return;

    const auto tab = Tab(m_tabs->currentIndex());
    const Message *shown = message();
    QWidget *page = m_stage;
    m_isStatusInPane = false;
    if (tab == Debug && m_session) {
        page = m_debugger;
    } else if (tab == Log && m_session) {
        m_log->showLog(*m_session, currentMask());
        page = m_log;
    } else if (tab == Changes && m_session && m_session->lastRun()) {
        const bool isStep = m_script.location.kind == SourceLocation::Kind::Step
            || m_script.location.kind == SourceLocation::Kind::Rule;
        m_changes->showChanges(*m_session, isStep ? std::optional(connector()) : std::nullopt,
                               currentMask());
        page = m_changes;
    } else if (!shown) {
        m_stage->setNotice(missingResultText());
        m_isStatusInPane = missingResultText().isEmpty();
    } else if (tab == Maps) {
        const PreviewResult &result = m_session->lastRun()->result;
        const ConnectorMessage *own = findConnector(*shown, connector());
        m_maps->setGlobalMaps(result.globalChannelMap, result.globalMap);
        m_maps->setConnector(own ? own : findConnector(*shown, sourceMetaDataId),
                             currentMask().known());
        page = m_maps;
    } else {
        showStage(tab, *shown);
    }

    m_pages->setCurrentWidget(page);
    showStatus();
}

void PreviewPane::showStage(Tab tab, const Message &message)
{
    auto [before, after] = stagesAround(m_script.location.context);
    const auto stage = [&](ContentType type) {
        return m_session->lastRun()->stage(message, {connector(), type});
    };

    // Without a preprocessor or a response transformer, these stages do not exist.
    if (before == ContentType::ProcessedRaw && !stage(before).content)
        before = ContentType::Raw;
    const QString error = errorUpTo(message, connector());
    const bool isOptional = after == ContentType::ProcessedRaw
        || after == ContentType::ProcessedResponse;
    if (isOptional && !stage(after).content && error.isEmpty())
        after = before;
    const ContentType type = tab == Input ? before : tab == Sent ? ContentType::Sent : after;
    const StageContent content = stage(type);
    if (!content.content && !error.isEmpty() && m_session->lastRun()->gap) {
        m_isStatusInPane = true;
        return;
    }
    if (!content.content && !error.isEmpty()) {
        const std::vector<PreviewScriptError> &errors = m_session->lastRun()->result.errors;
        m_isStatusInPane = !errors.empty() && error.contains(errors.front().text);
        m_stage->setNotice(currentMask().sentence(errorReason(error)).left(1000), Token::Error);
        return;
    }

    const bool isCompared = tab == Sent || (tab == Output && after != ContentType::Response);
    const ConnectorMessage *sender = findConnector(message, connector());
    if (tab == Sent && content.content && authoring::isWithheld(*sender)) {
        const QString reason = currentMask().sentence(authoring::withheldReason(*sender));
        return m_stage->setNotice(tr("Nothing would be sent: %1").arg(reason.left(1000)),
                                  Token::Error);
    }

    QStringList head;
    if (tab == Sent && content.content) {
        const authoring::SentRequest request = authoring::sentRequest(*sender);
        const QString target = request.isAddressAChannel
            ? m_previews.editedChannel(request.address).name
            : QString();
        head = requestHead(request, target, currentMask());
    }

    m_stage->setStage(content, type,
                      isCompared ? stage(tab == Sent ? ContentType::Raw : before).content
                                 : std::nullopt,
                      currentMask().known(), head);
}

} // namespace millrace::ui

#include "moc_preview_pane.cpp"
