// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/editor/preview/script_workbench.h"

#include "engine/base/when_ready.h"
#include "ui/common/code_editor/code_area.h"
#include "ui/common/code_editor/reference_list.h"
#include "ui/common/code_editor/script_editor.h"
#include "ui/common/document/channel_document.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/theme/icons.h"
#include "ui/common/widgets/caret.h"
#include "ui/common/widgets/mask_switch.h"
#include "ui/common/widgets/tab_order.h"
#include "ui/editor/preview/preview_footer.h"
#include "ui/editor/preview/preview_session.h"
#include "ui/editor/preview/previews.h"
#include "ui/editor/preview/sample_chooser.h"
#include "ui/editor/problems/problem_list.h"

#include <QInputDialog>
#include <QResizeEvent>
#include <QSettings>
#include <QSplitter>
#include <QToolTip>
#include <QVBoxLayout>

namespace millrace::ui {

namespace {

const QString workbenchRowsKey = u"preview/split"_s;
constexpr int maxPanePercentage = 55;
constexpr int spareScriptLines = 6; // Room to type, so that the divider seldom moves.

// Returns the place of a code template or global script, if `text` is its saved version.
std::optional<ProblemLocation> placeOfSavedCode(const ConfigurationService &saved,
                                                const SourceLocation &script, const QString &text)
{
    if (script.kind == SourceLocation::Kind::CodeTemplate) {
        for (const CodeTemplate &each : codeTemplatesOf(saved.codeTemplateLibraries())) {
            if (each.name == script.name && each.code == text.toUtf8())
                return ProblemLocation{{}, ProblemPart::CodeTemplate, each.id};
        }
        return std::nullopt;
    }

    const ChannelScripts global = saved.globalScripts();
    for (const auto &[context, item, code] :
         {std::tuple(CodeContext::GlobalDeploy, u"Deploy"_s, global.deploy),
          std::tuple(CodeContext::GlobalUndeploy, u"Undeploy"_s, global.undeploy),
          std::tuple(CodeContext::GlobalPreprocessor, u"Preprocessor"_s, global.preprocessing),
          std::tuple(CodeContext::GlobalPostprocessor, u"Postprocessor"_s,
                     global.postprocessing)}) {
        if (context == script.context && code == text)
            return ProblemLocation{{}, ProblemPart::GlobalScripts, item};
    }
    return std::nullopt;
}

// Only saved code is validated, and the lines of its problems do not fit an edited version.
std::vector<CodeProblem> sharedCodeWarnings(const Previews &previews, const SourceLocation &script,
                                            const QString &text)
{
    const auto place = placeOfSavedCode(previews.services().configuration, script, text);
    std::vector<CodeProblem> warnings;
    for (const ProblemGroup &group : previews.problems().groupsOf(ProblemList::workspaceId)) {
        const ChannelProblem &problem = group.problem;
        const ProblemLocation &at = problem.location;
        const bool isHere = place && at.part == place->part && at.item == place->item;
        if (isHere && at.line > 0 && !problem.isError() && !problem.isAboutPortability())
            warnings.push_back(
                {at.line, 0, problem.text(), CodeProblem::Severity::Warning, problem.excerpt});
    }
    return warnings;
}

} // namespace

ScriptWorkbench::ScriptWorkbench(Previews &previews, const ChannelId &channel, QWidget *content)
    : m_previews(previews), m_channel(channel), m_commands(this),
      m_rows(new QSplitter(Qt::Vertical, this)), m_columns(new QSplitter(this)),
      m_pane(new PreviewPane(previews, m_commands, this))
{
    auto *outer = static_cast<QSplitter *>(content->parentWidget());
    const int place = outer->indexOf(content);
    outer->replaceWidget(place, this);
    outer->setStretchFactor(place, 1);
    m_rows->setChildrenCollapsible(false);
    m_rows->addWidget(m_columns);
    m_rows->addWidget(m_pane);
    setPanePercentage(usualPanePercentage);
    m_rows->restoreState(QSettings().value(workbenchRowsKey).toByteArray());
    m_columns->setChildrenCollapsible(false);
    m_columns->addWidget(content);
    m_columns->setStretchFactor(0, 1);
    content->show();
    m_pane->hide();
    markAsPane(*content);
    markAsPane(*m_pane);
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->addWidget(m_rows);

    connect(m_rows, &QSplitter::splitterMoved, this,
            [this] { QSettings().setValue(workbenchRowsKey, m_rows->saveState()); });
    connect(&previews, &Previews::optionsChanged, this, &ScriptWorkbench::showMarks);
    connect(&previews, &Previews::sharedCodeChanged, this, &ScriptWorkbench::updateReference);
    // Queued, because after an undo the editor may get its text later than the breakpoints move.
    connect(&previews.breakpoints(), &Breakpoints::changed, this, &ScriptWorkbench::showBreakpoints,
            Qt::QueuedConnection);
    connect(&previews.problems(), &ProblemList::changed, this, [this](const QString &id) {
        if (id == ProblemList::workspaceId
            || (id == m_channel && m_previews.problems().isCurrent(id)))
            showProblems();
    });
    if (channel.isEmpty()) {
        setChannelFilter([](const ChannelId &) { return true; });
        connect(&previews, &Previews::currentChannelChanged, this, &ScriptWorkbench::chooseSession);
        connect(&previews.services().channels, &ChannelService::channelListChanged, this,
                &ScriptWorkbench::chooseSession);
    }
    connectCommands();
    updateCommands();
    show(); // The splitter hides a replacement if it is not yet visible itself.
}

ScriptWorkbench::~ScriptWorkbench()
{
    setViewing(nullptr);
    if (m_editor) // It is destroyed later, and may emit signals until then.
        m_editor->disconnect(this);
}

void ScriptWorkbench::setPanePercentage(int percentage)
{
    if (std::exchange(m_panePercentage, percentage) == percentage
        || QSettings().contains(workbenchRowsKey))
        return;
    m_rows->setSizes({(100 - percentage) * 100, percentage * 100}); // Proportions.
    shareHeightLater();
}

void ScriptWorkbench::setContentHeight(int height)
{
    if (std::exchange(m_contentHeight, height) != height)
        shareHeightLater();
}

// The script's room only grows, so that the panes stay in place while the user goes through steps.
void ScriptWorkbench::followScriptLength()
{
    const int lines = m_editor ? m_editor->findChild<CodeArea *>()->lines() : 0;
    if (lines > 0 && lines < m_reservedLines)
        return;
    if (lines > 0)
        m_reservedLines = lines + spareScriptLines;
    shareHeightLater();
}

// Waits until the editor has its text and its size.
void ScriptWorkbench::shareHeightLater()
{
    QMetaObject::invokeMethod(this, &ScriptWorkbench::shareHeight, Qt::QueuedConnection);
}

void ScriptWorkbench::shareHeight()
{
    if (!m_pane->isVisible() || isScriptMaximized() || QSettings().contains(workbenchRowsKey))
        return;

    const int total = m_columns->height() + m_pane->height();
    int wanted = m_contentHeight;
    if (m_editor && m_editor->isVisible()) {
        auto *area = m_editor->findChild<CodeArea *>();
        wanted = m_columns->height() - area->viewport()->height()
            + m_reservedLines * area->textHeight(0);
    } else if (wanted == 0) {
        // A form takes back what a short script has left to the preview.
        const int most = total * std::max(m_panePercentage, usualPanePercentage) / 100;
        if (m_pane->height() > most)
            m_rows->setSizes({total - most, most});
        return;
    }

    const int pane = std::clamp(total - wanted, total * m_panePercentage / 100,
                                total * maxPanePercentage / 100);
    m_rows->setSizes({total - pane, pane});
}

void ScriptWorkbench::connectCommands()
{
    const auto on = [this](QAction *action, auto run) {
        connect(action, &QAction::triggered, this, run);
    };

    on(m_commands.run, [this] { m_session->run(); });
    on(m_commands.saveAsTest, [this] { Q_EMIT m_previews.testRequested(m_session->channelId()); });
    on(m_commands.record, [this] { m_session->record(this); });
    on(m_commands.recordedCalls,
       [this] { Q_EMIT m_previews.recordedCallsRequested(m_session->channelId()); });
    on(m_commands.debug, [this] { debug(DebugStep::Continue); });
    on(m_commands.stepOver, [this] { debug(DebugStep::Over); });
    on(m_commands.stepInto, [this] { debug(DebugStep::Into); });
    on(m_commands.stepOut, [this] { debug(DebugStep::Out); });
    on(m_commands.stop, [this] { m_session->debugger().stop(); });
    on(m_commands.breakpoint, [this] { toggleBreakpoint(m_editor->line()); });
    on(m_commands.condition, [this] { askForCondition(); });
    on(m_commands.clearBreakpoints, [this] { m_previews.breakpoints().clear(); });
    on(m_commands.olderMessage, [this] { loadAdjacentMessage(m_previews, *m_session, -1); });
    on(m_commands.newerMessage, [this] { loadAdjacentMessage(m_previews, *m_session, +1); });
    for (QAction *action :
         {m_commands.input, m_commands.sent, m_commands.pane, m_commands.reference})
        on(action, &ScriptWorkbench::restorePage);
    on(m_commands.reference, [this] { showReference(); });
    for (const auto &[action, tab] : {std::pair(m_commands.input, PreviewPane::Input),
                                      std::pair(m_commands.sent, PreviewPane::Sent)}) {
        on(action, [this, tab = tab] {
            m_previews.setOn(Previews::Option::Pane, true);
            m_pane->showTab(tab);
        });
    }

    connect(m_commands.maximize, &QAction::toggled, this, &ScriptWorkbench::followMaximize);
    using enum Previews::Option;
    for (const auto &[action, option] :
         {std::pair(m_commands.autoRun, AutoRun), std::pair(m_commands.values, Values),
          std::pair(m_commands.pane, Pane), std::pair(m_commands.exceptions, Exceptions)})
        on(action, [this, option = option](bool isOn) { m_previews.setOn(option, isOn); });
}

void ScriptWorkbench::updateCommands()
{
    const bool isShown = isVisible() && m_script;
    const bool canRun = isShown && m_session;
    const Debugger::State state = canRun ? m_session->debugger().state()
                                         : Debugger::State::Inactive;
    for (QAction *action : {m_commands.run, m_commands.record, m_commands.recordedCalls,
                            m_commands.olderMessage, m_commands.newerMessage, m_commands.input})
        action->setEnabled(canRun);
    for (QAction *action : {m_commands.debug, m_commands.stepOver, m_commands.stepInto})
        action->setEnabled(canRun);
    m_commands.sent->setEnabled(
        canRun
        && (m_script->position.connector != sourceMetaDataId
            || (m_script->position.location.kind == SourceLocation::Kind::CodeTemplate
                && m_session->connector() != sourceMetaDataId)));
    m_commands.saveAsTest->setEnabled(canRun && m_session->canBecomeTest());
    m_commands.stepOut->setEnabled(state != Debugger::State::Inactive);
    const bool isDebugging = state != Debugger::State::Inactive;
    if (std::exchange(m_showsContinue, isDebugging) != isDebugging)
        m_commands.debug->setIcon(icon(isDebugging ? u"start"_s : u"debug"_s));
    m_commands.stop->setEnabled(state != Debugger::State::Inactive);
    m_commands.breakpoint->setEnabled(isShown && m_editor);
    m_commands.condition->setEnabled(isShown && m_editor);
    m_commands.exceptions->setEnabled(isShown);
    m_commands.exceptions->setChecked(m_previews.isOn(Previews::Option::Exceptions));
    m_commands.clearBreakpoints->setEnabled(isShown && !m_previews.breakpoints().isEmpty());
    for (QAction *action : {m_commands.autoRun, m_commands.values, m_commands.pane,
                            m_commands.reference, m_commands.maximize})
        action->setEnabled(isShown);
    m_commands.autoRun->setChecked(m_previews.isOn(Previews::Option::AutoRun));
    m_commands.values->setChecked(m_previews.isOn(Previews::Option::Values));
    m_commands.pane->setChecked(m_previews.isOn(Previews::Option::Pane));
}

// Script and session

void ScriptWorkbench::setScript(const EditedScript &script, ScriptEditor *editor)
{
    const bool isSame = m_script && isSameScript(m_script->position, script.position)
        && m_script->linesBefore == script.linesBefore && editor == m_editor;
    const bool isSameList = m_script && m_script->position.connector == script.position.connector
        && m_script->position.location.context == script.position.location.context
        && script.position.location.kind != SourceLocation::Kind::CodeTemplate;
    m_script = script;
    if (isSame)
        return;
    if (!isSameList)
        m_reservedLines = 0;
    QMetaObject::invokeMethod(this, &ScriptWorkbench::followScriptLength, Qt::QueuedConnection);
    restorePage();
    setEditor(editor);
    // The content may hold tall forms that are not shown, which must not push the preview out.
    m_columns->setMinimumHeight(scaled(140, this));
    m_pane->show();
    chooseSession();
    showBreakpoints();
    updateReference();
}

void ScriptWorkbench::reloadMarks()
{
    followScriptLength();
    showBreakpoints();
    showMarks();
}

void ScriptWorkbench::clearScript()
{
    restorePage();
    m_script.reset();
    setEditor(nullptr);
    m_columns->setMinimumHeight(0);
    m_pane->hide();
    chooseSession();
}

void ScriptWorkbench::setChannelFilter(std::function<bool(const ChannelId &)> accepts)
{
    m_accepts = std::move(accepts);
    m_pane->footer()->offerChannels(m_accepts);
}

void ScriptWorkbench::setEditor(ScriptEditor *editor)
{
    if (m_editor) {
        m_editor->disconnect(this);
        m_editor->overlay()->disconnect(this);
        m_editor->overlay()->setNotes({});
        m_editor->overlay()->setBreakpoints({});
        m_editor->overlay()->setPausedLine(0);
        m_editor->setProblems({});
        m_editor->setPreviewed({});
    }
    m_editor = editor;
    m_pane->setEditor(editor);
    if (!editor)
        return;
    connect(editor, &ScriptEditor::textEdited, this, [this] {
        followScriptLength();
        if (m_session)
            m_session->noteTyping();
    });
    connect(editor, &ScriptEditor::variablePointedAt, this, &ScriptWorkbench::showVariable);
    connect(editor->overlay(), &LineOverlay::marginClicked, this,
            &ScriptWorkbench::toggleBreakpoint);
}

// Prefers the channel that was previewed last.
ChannelId ScriptWorkbench::sharedChannel() const
{
    ChannelId first;
    for (const ChannelSnapshot &channel : m_previews.services().channels.snapshots()) {
        if (!m_accepts(channel.id))
            continue;
        if (channel.id == m_previews.currentChannel())
            return channel.id;
        if (first.isEmpty())
            first = channel.id;
    }
    return first;
}

void ScriptWorkbench::chooseSession()
{
    const ChannelId id = !m_script ? ChannelId()
        : m_channel.isEmpty()      ? sharedChannel()
                                   : m_channel;
    PreviewSession *session = id.isEmpty() ? nullptr : &m_previews.session(id);
    if (session != m_session) {
        if (m_session) {
            m_session->disconnect(this);
            m_session->debugger().disconnect(this);
        }
        m_session = session;
        if (m_editor)
            m_editor->overlay()->setNotes({});
        if (session) {
            connect(session, &PreviewSession::stateChanged, this, &ScriptWorkbench::showState);
            connect(session, &PreviewSession::resultChanged, this, &ScriptWorkbench::reloadMarks);
            connect(&session->debugger(), &Debugger::frameSelected, this,
                    &ScriptWorkbench::showState);
        }
    }

    if (session && isVisible() && !m_channel.isEmpty()) {
        session->setConnector(m_script->position.connector);
        m_previews.setCurrentChannel(m_channel);
    }

    setViewing(isVisible() ? session : nullptr);
    m_pane->setSession(session, m_script ? m_script->position : ScriptPosition());
    showMarks();
}

void ScriptWorkbench::setViewing(PreviewSession *session)
{
    if (session == m_viewed)
        return;
    if (m_viewed)
        m_viewed->removeView();
    m_viewed = session;
    if (session)
        session->addView();
}

void ScriptWorkbench::showEvent(QShowEvent *event)
{
    QWidget::showEvent(event);
    chooseSession();
    shareHeightLater();
}

void ScriptWorkbench::resizeEvent(QResizeEvent *event)
{
    QWidget::resizeEvent(event);
    if (event->size().height() != event->oldSize().height())
        shareHeightLater();
}

void ScriptWorkbench::hideEvent(QHideEvent *event)
{
    QWidget::hideEvent(event);
    setViewing(nullptr);
    updateCommands();
}

// Debugging

void ScriptWorkbench::debug(DebugStep step)
{
    restorePage();
    m_previews.setOn(Previews::Option::Pane, true);
    m_session->debug(step, m_script->positionOf(1));
}

void ScriptWorkbench::toggleBreakpoint(int line)
{
    if (const std::shared_ptr<ChannelDocument> document = m_previews.document(m_channel))
        document->flush();
    m_previews.breakpoints().toggle(m_script->positionOf(line), m_previews.editedSetup(m_channel));
}

void ScriptWorkbench::askForCondition()
{
    if (const std::shared_ptr<ChannelDocument> document = m_previews.document(m_channel))
        document->flush();
    auto *dialog = new QInputDialog(this);
    dialog->setObjectName(u"breakpointCondition"_s);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setWindowTitle(tr("Conditional breakpoint"));
    const int line = m_editor->line();
    dialog->setLabelText(tr("Pause at line %1 if this JavaScript expression is true:").arg(line));
    for (const Breakpoint &breakpoint : m_previews.breakpoints().of(m_channel)) {
        if (m_script->lineOf(breakpoint.position) == line)
            dialog->setTextValue(breakpoint.condition);
    }
    connect(dialog, &QInputDialog::textValueSelected, this,
            [this, position = m_script->positionOf(line)](const QString &text) {
                m_previews.breakpoints().set(position, text.trimmed(),
                                             m_previews.editedSetup(m_channel));
            });
    dialog->open();
}

void ScriptWorkbench::showBreakpoints()
{
    updateCommands();
    if (!m_editor)
        return;
    std::set<int> lines;
    std::set<int> conditional;
    for (const Breakpoint &breakpoint : m_previews.breakpoints().of(m_channel)) {
        const int line = m_script->lineOf(breakpoint.position);
        if (line > 0)
            lines.insert(line);
        if (line > 0 && !breakpoint.condition.isEmpty())
            conditional.insert(line);
    }
    m_editor->overlay()->setBreakpoints(std::move(lines), std::move(conditional));
}

void ScriptWorkbench::showVariable(const QString &name, const QPoint &globalPosition)
{
    const DebugFrame *frame = m_session ? m_session->debugger().frame() : nullptr;
    if (!frame || m_script->lineOf(frame->position) < 1)
        return;
    whenReady(this, m_session->debugger().evaluate(name),
              [this, name, globalPosition](const Result<DebugValue> &value) {
                  if (!value)
                      return;
                  const QString text = PreviewMask(isMaskOn(), nullptr).value(value->text);
                  QToolTip::showText(globalPosition,
                                     u"<p>%1 = %2</p>"_s.arg(name, text.toHtmlEscaped()), m_editor);
              });
}

// Results

void ScriptWorkbench::showState()
{
    updateCommands();
    if (!m_editor)
        return;
    const DebugFrame *frame = m_session ? m_session->debugger().frame() : nullptr;
    m_editor->overlay()->setPausedLine(frame ? std::max(0, m_script->lineOf(frame->position)) : 0);
    const bool isCurrent = m_session && (m_session->isFresh() || !m_session->lastRun());
    m_editor->overlay()->setFreshness(isCurrent ? Freshness::Current : Freshness::Outdated);
}

// The lines of an outdated result may have moved, so its notes are kept but never placed anew.
void ScriptWorkbench::showMarks()
{
    showState();
    showProblems();
    if (!m_editor)
        return;

    // An unfinished line keeps the preview from running, and completion needs the values just then.
    const PreviewRun *last = m_session ? m_session->lastRun().get() : nullptr;
    if (last && (!last->result.lines.empty() || isMaskOn()))
        m_editor->setPreviewed(previewedVariables(last->result, *m_script, {isMaskOn(), last}));

    const bool showsValues = m_session && m_previews.isOn(Previews::Option::Values);
    m_editor->overlay()->setColumn(showsValues ? LineOverlay::Column::Reserved
                                               : LineOverlay::Column::None);
    const PreviewRun *run = showsValues ? m_session->lastRun().get() : nullptr;
    const PreviewMask mask(isMaskOn(), run);
    if (run && !m_session->isFresh() && !mask.isOn())
        return;

    LineNotes notes;
    if (run && m_session->isFresh())
        notes = valueNotes(run->result, *m_script, mask);
    if (showsValues) {
        for (const auto &[problem, isInPreview] : runProblems(*m_session, *m_script, mask)) {
            const auto isAtLine = [this, line = problem.line](const PreviewScriptError &error) {
                return m_script->lineOf(error.position) == line;
            };
            const bool hasReallyFailed = std::ranges::any_of(m_session->storedErrors(), isAtLine);
            const QString failure = hasReallyFailed ? tr("Failed") : tr("Would fail");
            notes[problem.line] = problem.severity == CodeProblem::Severity::Error
                ? LineNote{LineNote::Kind::Error, failure, problem.text}
                : LineNote{LineNote::Kind::Warning, tr("Blocked"), problem.text};
        }
    }
    m_editor->overlay()->setNotes(std::move(notes));
}

void ScriptWorkbench::showProblems()
{
    if (!m_editor)
        return;

    std::vector<CodeProblem> problems;
    if (m_session) {
        const PreviewMask mask(isMaskOn(), m_session->lastRun().get());
        for (auto &[problem, isInPreview] : runProblems(*m_session, *m_script, mask)) {
            if (isInPreview)
                problem.text.clear();
            problems.push_back(problem);
        }
    }

    const std::shared_ptr<ChannelDocument> document = m_previews.document(m_channel);
    if (document && m_previews.problems().isCurrent(m_channel)) {
        std::ranges::copy(nameWarnings(m_previews.problems().problemsOf(m_channel),
                                       document->channel(), *m_script),
                          std::back_inserter(problems));
    }

    std::ranges::copy(sharedCodeWarnings(m_previews, m_script->position.location, m_editor->text()),
                      std::back_inserter(problems));

    // The script of an Iterator continues below that of a step in it.
    const int lines = int(m_editor->text().count(u'\n')) + 1;
    std::erase_if(problems, [lines](const CodeProblem &problem) { return problem.line > lines; });
    m_editor->setProblems(std::move(problems));
}

// The whole page

void ScriptWorkbench::hideWhileMaximized(QWidget *widget) const
{
    connect(m_commands.maximize, &QAction::toggled, widget, &QWidget::setHidden);
}

void ScriptWorkbench::followMaximize()
{
    if (isScriptMaximized() && m_editor)
        m_editor->setFocus();
    if (m_reference)
        m_reference->setVisible(m_commands.reference->isChecked() && !isScriptMaximized());
    Q_EMIT maximizedChanged();
}

// Reference

void ScriptWorkbench::showReference()
{
    if (!m_reference) {
        m_reference = new ReferenceList(ReferenceList::Width::Narrow, this);
        m_reference->setMinimumWidth(scaled(180, this));
        if (m_referenceHolder) {
            m_referenceHolder->layout()->addWidget(m_reference);
        } else {
            m_columns->addWidget(m_reference);
            const int width = scaled(300, this);
            m_columns->setSizes({m_columns->width() - width, width});
        }
        connect(m_reference, &ReferenceList::chosen, this, &ScriptWorkbench::insertFromReference);
    }
    updateReference();
    m_reference->setVisible(m_commands.reference->isChecked());
    if (m_commands.reference->isChecked())
        m_reference->setFocus();
    else if (m_editor)
        m_editor->setFocus();
}

void ScriptWorkbench::insertFromReference(const ReferenceEntry &entry)
{
    const bool isSnippet = entry.kind == ReferenceEntry::Kind::Snippet;
    const bool needsScript = isSnippet && !m_editor;
    if (needsScript)
        Q_EMIT scriptNeeded();
    if (!(needsScript && m_editor) && !mayInsertAtCaret(m_editor, m_reference))
        return;

    if (isSnippet)
        m_editor->insertLines(entry.code);
    else
        m_editor->insertAtCaret(entry.code);
    m_editor->setFocus();
}

void ScriptWorkbench::updateReference()
{
    if (!m_commands.reference->isChecked() || !m_reference || !m_script)
        return;
    std::vector<CodeTemplateLibrary> libraries = m_previews.libraries();
    std::erase_if(libraries, [this](const CodeTemplateLibrary &library) {
        return !m_channel.isEmpty() && !library.isEnabledFor(m_channel);
    });
    m_reference->setScope(m_script->position.location.context, std::move(libraries));
}

} // namespace millrace::ui

#include "moc_script_workbench.cpp"
