// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/editor/steps/steps_page.h"

#include "engine/authoring/mapping/steps.h"
#include "engine/base/literals.h"
#include "engine/base/when_ready.h"
#include "ui/common/code_editor/script_editor.h"
#include "ui/common/core/channel_list.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/theme/icons.h"
#include "ui/common/widgets/caret.h"
#include "ui/common/widgets/link_button.h"
#include "ui/common/widgets/message_bar.h"
#include "ui/common/widgets/pane_header.h"
#include "ui/common/widgets/tab_order.h"
#include "ui/common/widgets/text.h"
#include "ui/editor/preview/previews.h"
#include "ui/editor/preview/script_workbench.h"
#include "ui/editor/problems/problem_list.h"
#include "ui/editor/steps/cases/step_with_cases.h"
#include "ui/editor/steps/mapping_table/table_editor.h"
#include "ui/editor/steps/message_trees.h"
#include "ui/editor/steps/sample_pane.h"
#include "ui/editor/steps/side_tabs.h"
#include "ui/editor/steps/step_form.h"
#include "ui/editor/steps/step_pane.h"
#include "ui/editor/steps/step_preview.h"

#include <QApplication>
#include <QDialog>
#include <QSettings>
#include <QSplitter>
#include <QToolButton>
#include <QTreeView>
#include <QVBoxLayout>
#include <QtConcurrentRun>

namespace millrace::ui {

namespace {

constexpr int checkDelay = 300; // Milliseconds after the last change.
constexpr int tallFormHeight = 330; // What a form gets before the preview grows.
constexpr int panePercentageBelowForm = 24; // Leaves the list six rows in a window of 720 pixels.
constexpr int panePercentageBelowScript = 19; // Leaves it 30 lines in a window of 1080 pixels.
const QString showTreesKey = u"steps/showTrees"_s;

// Returns all enabled steps, including those inside Iterators.
std::vector<std::pair<StepPath, PropertyTree>> stepsOf(const PropertyTree &document,
                                                       const StepList &list, StepPath around = {})
{
    std::vector<std::pair<StepPath, PropertyTree>> steps;
    around.push_back(0);
    for (const PropertyTree *step; (step = stepElement(document, list, around)); ++around.back()) {
        if (!step->flag("enabled", true) || mapping::isHelperStep(*step))
            continue;
        steps.emplace_back(around, *step);
        if (!stepChildren(*step))
            continue;
        for (auto &inner : stepsOf(document, list, around))
            steps.push_back(std::move(inner));
    }
    return steps;
}

} // namespace

NavigationTarget StepsPage::targetFor(const ChannelId &channel, const StepList &list,
                                      const QString &sequenceNumber, int line)
{
    return {PageId::Steps, channel, StepPlace{list.connector, list.part, sequenceNumber, line}};
}

StepsPage::StepsPage(std::shared_ptr<ChannelDocument> document,
                     ConfigurationService &configurationService, const ChannelList &channels,
                     ProblemList &problems, Previews &previews, QWidget *parent)
    : Page(parent), m_document(std::move(document)), m_problems(problems),
      m_showTrees(new QAction(icon(u"tree"_s), tr("Show the message trees"), this)),
      m_notice(new MessageBar(this)), m_columns(new QSplitter(this)),
      m_side(new QSplitter(Qt::Vertical, this)), m_treesButton(new QToolButton(this)),
      m_steps(new StepListPane(*m_document, this)), m_step(new StepPane(*m_document, this)),
      m_trees(new MessageTrees(previews, *m_document, this))
{
    setObjectName(u"stepsPage"_s);
    m_notice->setObjectName(u"stepsPageNotice"_s);
    m_columns->setObjectName(u"stepsColumns"_s);
    m_columns->setChildrenCollapsible(false);
    m_side->setChildrenCollapsible(false);
    m_side->addWidget(m_steps);
    m_withCases = new StepWithCases(*m_step, previews.session(m_document->id()), *m_steps->header(),
                                    this);
    m_side->addWidget(m_withCases);
    m_side->setStretchFactor(1, 1);
    m_side->setMinimumWidth(scaled(400, this));
    m_columns->addWidget(m_side);
    m_showTrees->setObjectName(u"steps.showTrees"_s);
    m_showTrees->setShortcut(QKeySequence(u"Ctrl+Shift+B"_s));
    m_showTrees->setToolTip(
        withKey(m_showTrees->text(), m_showTrees->shortcut().toString(QKeySequence::NativeText)));
    m_showTrees->setCheckable(true);
    m_showTrees->setChecked(QSettings().value(showTreesKey, true).toBool());
    m_treesButton->setObjectName(u"stepsShowTrees"_s);
    m_treesButton->setDefaultAction(m_showTrees);
    m_treesButton->setAccessibleName(m_showTrees->text());
    m_treesButton->setFocusPolicy(Qt::TabFocus);
    m_steps->header()->addButton(m_treesButton);
    m_preview = new StepPreview(previews, *m_document, *m_steps, *m_step, *m_trees, this);
    m_sideTabs = new SideTabs(m_trees, m_preview->workbench()->referenceCommand(), this);
    m_columns->addWidget(m_sideTabs);
    m_preview->workbench()->setReferenceHolder(m_sideTabs);
    addMaximizeLink();
    m_step->form()->setInboundTree(m_trees->inbound());
    m_table = new TableEditor(*m_document, *m_steps, *m_trees, *m_preview->workbench()->pane(),
                              this);
    m_table->attach(*m_step);
    m_steps->setStepCommands(QList{m_table->conditionCommand()} + m_step->commands());
    for (QWidget *pane : QWidgetList{m_steps, m_withCases, m_sideTabs})
        markAsPane(*pane);
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(0);
    layout->addWidget(m_columns, 1);
    addActions(m_steps->commands());
    addActions(m_step->commands());
    addActions(m_table->commands());
    addAction(m_showTrees);
    addAction(m_withCases->command());
    addActions(m_preview->workbench()->commands());
    m_checkTimer.setSingleShot(true);
    m_checkTimer.setInterval(checkDelay);
    connectPanes();
    connect(&channels, &ChannelList::listChanged, this, [this, channels = &channels] {
        if (!channels->find(m_document->id()))
            Q_EMIT subjectRemoved();
    });

    connect(&problems, &ProblemList::changed, this, [this](const QString &channel) {
        if (channel == m_document->id())
            showProblems();
    });

    showProblems();
    const auto offerCodeTemplates = [this, &configurationService] {
        m_step->form()->setCodeTemplates(
            codeTemplatesOf(m_document->id(), configurationService.codeTemplateLibraries()));
    };

    connect(&configurationService, &ConfigurationService::workspaceChanged, this,
            offerCodeTemplates);
    offerCodeTemplates();
    setList(m_list);
}

// The panes refer to the document, which may be destroyed with this page, so pending edits are
// written first.
StepsPage::~StepsPage()
{
    if (QWidget *focused = focusWidget())
        focused->clearFocus();
    flush();
    m_document->disconnect(this);
    m_steps->disconnect(this);
    m_trees->disconnect(this);
    qDeleteAll(findChildren<QDialog *>(Qt::FindDirectChildrenOnly));
    delete m_table;
    delete m_preview;
    delete m_columns;
}

void StepsPage::addMaximizeLink()
{
    QAction *maximize = m_preview->workbench()->maximizeCommand();
    auto *link = new LinkButton(tr("Maximize"), m_steps->header());
    link->setObjectName(u"stepsMaximize"_s);
    link->setToolTip(maximize->toolTip());
    link->setFocusPolicy(Qt::TabFocus);
    m_steps->header()->addFirstButton(link);
    connect(link, &LinkButton::clicked, maximize, &QAction::trigger);
    m_maximizeLink = link;
}

void StepsPage::connectPanes()
{
    connect(m_document.get(), &ChannelDocument::changed, this, &StepsPage::documentChanged);
    connect(m_document.get(), &ChannelDocument::flushRequested, this, &StepsPage::flush);
    connect(m_document.get(), &ChannelDocument::modifiedChanged, this, [this](bool isModified) {
        if (!isModified)
            m_notice->dismiss(); // The notice about unsaved edits no longer applies.
        Q_EMIT titleChanged();
    });

    connect(m_document.get(), &ChannelDocument::saved, m_notice, &MessageBar::dismiss);
    connect(m_document.get(), &ChannelDocument::saveFailed, this, [this](const Error &error) {
        if (!m_document->hasConflict()) // The header shows that.
            m_notice->show(MessageBar::Kind::Error, tr("Not saved."), error.message);
    });

    connect(m_steps, &StepListPane::currentChanged, this, [this] {
        showStep();
        m_preview->update();
        fitList();
        if (!m_isMoving) {
            m_table->selectFieldsOfRow();
            Q_EMIT moved();
        }
    });

    connect(m_steps, &StepListPane::tableChanged, this, &StepsPage::orientTrees);
    connect(m_steps, &StepListPane::contentHeightChanged, this, &StepsPage::fitList);
    connect(m_step, &StepPane::editorChanged, this, &StepsPage::fitList);
    connect(m_steps, &StepListPane::fieldRequested, m_step->form(), &StepForm::goToField);
    connect(m_step->form(), &StepForm::searchRequested, this, [this](const QString &line) {
        Q_EMIT navigationRequested({PageId::Messages, m_document->id(), MessagesPlace{line}});
    });
    connect(
        m_step->form(), &StepForm::fieldDropped, m_steps,
        [this](const FieldDrag &field) { m_steps->addForField(field); }, Qt::QueuedConnection);
    connect(m_steps, &StepListPane::editRequested, m_step, &StepPane::focusForm);
    for (SamplePane *pane : {m_trees->inbound(), m_trees->outbound()}) {
        pane->setDragText([this](const FieldDrag &field) {
            return m_steps->expressionAt(field, m_steps->current());
        });
        connect(pane, &SamplePane::insertRequested, this,
                [this, pane](const FieldDrag &field) { insertField(field, pane->tree()); });
        connect(pane, &SamplePane::stepRequested, this,
                [this](const FieldDrag &field) { m_steps->addForField(field); });
        connect(pane, &SamplePane::fieldChanged, this, [this, pane] {
            if (pane->tree()->hasFocus() || !pane->fieldText().isEmpty())
                setStatusText(pane->fieldText());
        });
        connect(pane, &SamplePane::dataTypesRequested, this, [this, pane] {
            Q_EMIT dataTypesRequested(m_list,
                                      pane == m_trees->inbound() ? TemplateSide::Inbound
                                                                 : TemplateSide::Outbound);
        });
    }

    connect(m_showTrees, &QAction::toggled, this, [this](bool isShown) {
        m_preview->workbench()->restorePage();
        if (QAction *reference = m_preview->workbench()->referenceCommand(); reference->isChecked())
            reference->trigger();
        arrangePanes();
        QSettings().setValue(showTreesKey, isShown);
    });

    connect(m_step->form()->scriptEditor(), &ScriptEditor::lineFinished, &m_checkTimer,
            qOverload<>(&QTimer::start));
    connect(&m_checkTimer, &QTimer::timeout, this, &StepsPage::check);
    connect(m_trees, &MessageTrees::openTreesChanged, this, &StepsPage::arrangePanes);
    connect(m_trees, &MessageTrees::hideRequested, m_showTrees, &QAction::toggle);
    ScriptWorkbench *workbench = m_preview->workbench();
    connect(workbench, &ScriptWorkbench::maximizedChanged, this, [this] {
        m_withCases->setMaximized(m_preview->workbench()->isScriptMaximized());
        arrangePanes();
        fitList();
    });

    connect(workbench->referenceCommand(), &QAction::toggled, this, &StepsPage::arrangePanes);
    connect(workbench, &ScriptWorkbench::scriptNeeded, this,
            [this] { m_steps->add(StepKind::JavaScript); });
    for (QAction *command : m_steps->commands()) // Their effect must be seen.
        connect(command, &QAction::triggered, workbench, &ScriptWorkbench::restorePage);
    connect(m_columns, &QSplitter::splitterMoved, this,
            [this] { QSettings().setValue(treesWidthKey(), m_sideTabs->width()); });
    connect(m_side, &QSplitter::splitterMoved, this, [this] {
        // Dragging a short list to its full height does not limit the longer ones.
        if (m_steps->height() < m_steps->contentHeight() || m_steps->height() > listHeightLimit())
            QSettings().setValue(listHeightKey(), m_steps->height());
    });
}

void StepsPage::showStep()
{
    m_step->show(m_list, m_steps->current(),
                 m_steps->hasForm() ? StepPane::Form::Shown : StepPane::Form::Hidden);
    m_withCases->setStep(m_list, m_steps->current());
}

QString StepsPage::treesWidthKey() const
{
    return u"steps/treesWidth%1"_s.arg(m_trees->openTrees());
}

int StepsPage::pairedTreeWidth() const
{
    return std::clamp(width() * 17 / 100, scaled(215, this), scaled(360, this));
}

bool StepsPage::hasScriptStep() const
{
    const QAbstractItemModel *model = m_steps->view()->model();
    const QModelIndexList scripts = model->match(model->index(0, 0), ScriptRole, true, 1,
                                                 Qt::MatchExactly | Qt::MatchRecursive);
    return !scripts.isEmpty();
}

// A script needs 80 columns, and a form with its cases as much. This depends on the list and not on
// the selected step, so that the panes stay in place while the user looks at the steps.
void StepsPage::orientTrees()
{
    const bool hasScript = hasScriptStep();
    m_preview->workbench()->setPanePercentage(hasScript ? panePercentageBelowScript
                                                        : panePercentageBelowForm);
    const bool isNarrow = width() - 2 * pairedTreeWidth() < scaled(780, this);
    m_trees->setOrientation(isNarrow ? Qt::Vertical : Qt::Horizontal);
}

void StepsPage::arrangePanes()
{
    orientTrees();
    // In half of a small window, the step needs all of the width.
    m_showTrees->setEnabled(width() >= m_side->minimumWidth() + m_trees->minimumSizeHint().width());
    m_treesButton->setVisible(m_showTrees->isEnabled() && !m_showTrees->isChecked());
    const bool hasTrees = m_showTrees->isEnabled() && m_showTrees->isChecked();
    const ScriptWorkbench *workbench = m_preview->workbench();
    m_sideTabs->setVisible((hasTrees || workbench->referenceCommand()->isChecked())
                           && !workbench->isScriptMaximized());
    const int tree = m_trees->openTrees() == 1
        ? std::clamp(width() * 24 / 100, scaled(250, this), scaled(360, this))
        : pairedTreeWidth();
    // The first column has the stretch factor, so it takes what is left.
    m_columns->setSizes(
        {1, QSettings().value(treesWidthKey(), tree * m_trees->openTrees()).toInt()});
}

QString StepsPage::listHeightKey() const
{
    return m_step->editor() ? u"steps/listHeightAboveScript"_s : u"steps/listHeight"_s;
}

// Above a script, the list has five rows, or four in a window of 720 pixels, where the script would
// otherwise have less than 16 lines.
int StepsPage::listHeightLimit() const
{
    const int rows = height() < scaled(620, this) ? 4 : 5;
    const int besideForm = height() * (100 - panePercentageBelowForm) / 100 - formHeight();
    const int usual = m_step->editor() ? std::max(m_steps->heightForRows(rows), height() * 16 / 100)
                                       : std::max(m_steps->heightForRows(rows), besideForm);
    return QSettings().value(listHeightKey(), usual).toInt();
}

int StepsPage::formHeight() const
{
    return std::clamp(height() * 32 / 100, scaled(235, this), scaled(320, this));
}

// The list has the height of its rows, up to a limit. Without a form, it also fills the step's
// place.
void StepsPage::fitList()
{
    const bool hasStep = !m_step->isHidden();
    m_steps->setHidden(hasStep && m_preview->workbench()->isScriptMaximized());
    m_steps->setMaximumHeight(hasStep ? m_steps->contentHeight() : QWIDGETSIZE_MAX);
    m_maximizeLink->setVisible(m_step->editor());
    const int before = m_steps->height();
    const int limit = listHeightLimit();
    m_steps->setCrowded(m_step->editor() && m_steps->contentHeight() > limit);
    m_preview->workbench()->setContentHeight(
        hasScriptStep() ? 0
                        : std::min(m_steps->contentHeight(), limit) + scaled(tallFormHeight, this));
    m_side->setSizes({std::min(m_steps->contentHeight(), limit), 1});
    if (m_steps->height() < before)
        m_steps->view()->scrollTo(m_steps->view()->currentIndex());
}

// Problems found in an older revision are not shown, because they may be fixed.
void StepsPage::showProblems()
{
    if (!m_problems.isCurrent(m_document->id()))
        return;
    const std::vector<ChannelProblem> problems = m_problems.problemsOf(m_document->id());
    m_step->form()->setProblems(problems);
    m_steps->offerVariables(problems);

    std::map<StepPath, QStringList> warnings;
    for (const ChannelProblem &problem : problems) {
        const NavigationTarget target = ProblemList::targetFor(m_document->id(), problem);
        const StepPlace *place = target.at<StepPlace>();
        if (place && !place->step.isEmpty() && !problem.isError()
            && StepList{place->connector, place->part} == m_list)
            warnings[stepPathOf(m_document->tree(), m_list, place->step)]
                << problem.capitalizedText();
    }
    m_steps->setWarnings(std::move(warnings));
}

void StepsPage::setStatusText(const QString &text)
{
    if (text == m_statusText)
        return;
    m_statusText = text;
    Q_EMIT statusTextChanged();
}

void StepsPage::setList(const StepList &list)
{
    flush();
    m_selections[{m_list.connector, m_list.part}] = m_steps->current();
    m_list = list;
    const ConnectorConfig *connector = m_document->channel().connector(list.connector);
    if (!connector)
        m_list.connector = sourceMetaDataId;
    if (m_list.connector == sourceMetaDataId && m_list.part == StepPart::ResponseTransformer)
        m_list.part = StepPart::Transformer; // A source has no response transformer.
    m_isMoving = true;
    m_steps->setList(m_list);
    if (const StepPath &last = m_selections[{m_list.connector, m_list.part}]; !last.empty())
        m_steps->setCurrent(last);
    showStep();
    m_trees->setList(m_list);
    m_preview->offerFields();
    arrangePanes();
    fitList();
    m_isMoving = false;
    showProblems();
    check();
    Q_EMIT titleChanged();
    Q_EMIT moved();
}

void StepsPage::documentChanged()
{
    if (!m_document->channel().connector(m_list.connector)) {
        setList({sourceMetaDataId, m_list.part});
        return;
    }
    fitList();
    m_preview->update();
    m_checkTimer.start();
    Q_EMIT titleChanged();
}

NavigationTarget StepsPage::location() const
{
    return targetFor(m_document->id(), m_list, stepPathText(m_steps->current()));
}

void StepsPage::goTo(const NavigationTarget &location)
{
    const StepPlace here{m_list.connector, m_list.part};
    const StepPlace *place = location.at<StepPlace>() ? location.at<StepPlace>() : &here;
    if (const StepList list{place->connector, place->part}; list != m_list) {
        if (!m_steps->commitTyping()) {
            Q_EMIT moved(); // Returns the outline to this list.
            return;
        }
        setList(list);
    }

    if (place->step.isEmpty()) {
        if (!m_step->isAncestorOf(QApplication::focusWidget()) && m_steps->isVisible())
            m_steps->view()->setFocus();
        return;
    }

    const StepPath path = stepPathOf(m_document->tree(), m_list, place->step);
    const bool isInStep = path == m_steps->current()
        && m_step->isAncestorOf(QApplication::focusWidget());
    m_isMoving = true;
    m_steps->setCurrent(path);
    m_isMoving = false;
    if (!isInStep) {
        m_preview->workbench()->restorePage();
        m_steps->view()->setFocus();
    }

    if (!place->field.isEmpty() && m_steps->hasForm())
        m_step->form()->goToField(place->field);
    if (place->line > 0)
        m_preview->goToLine(path, place->line);
}

QString StepsPage::title() const
{
    const QString part = m_list.part == StepPart::Filter ? tr("Filter")
        : m_list.part == StepPart::Transformer           ? tr("Transformer")
                                                         : tr("Response");
    return u"%1 · %2"_s.arg(m_document->channel().name, part);
}

QString StepsPage::iconName() const
{
    return m_list.part == StepPart::Filter ? u"filter"_s : u"transform"_s;
}

void StepsPage::flush()
{
    m_step->flush();
    m_trees->inbound()->flush();
    m_trees->outbound()->flush();
}

void StepsPage::save()
{
    m_document->save();
}

void StepsPage::insertField(const FieldDrag &field, QWidget *tree)
{
    if (mayInsertAtCaret(m_step->form()->enteredEditor(), tree))
        m_step->form()->insertExpression(m_steps->expressionAt(field, m_steps->current()));
}

void StepsPage::check()
{
    const auto ticket = m_checkRequest.start();
    using Problems = std::map<StepPath, StepProblem>;
    auto work = [steps = stepsOf(m_document->tree(), m_list), part = m_list.part] {
        Problems problems;
        for (const auto &[path, step] : steps) {
            if (auto problem = stepProblem(step, part))
                problems.emplace(path, std::move(*problem));
        }
        return problems;
    };
    whenReady(this, QtConcurrent::run(&m_pool, std::move(work)), [this, ticket](Problems problems) {
        // An Iterator has the syntax errors of its steps too.
        if (m_step->form()->scriptEditor()->isLineUnfinished()) {
            for (StepPath path = m_steps->current(); !path.empty(); path.pop_back())
                problems.erase(path);
        }
        if (!ticket.isStale())
            m_steps->setProblems(problems);
    });
}

QSize StepsPage::minimumSizeHint() const
{
    return {m_side->minimumWidth(), Page::minimumSizeHint().height()};
}

void StepsPage::resizeEvent(QResizeEvent *event)
{
    Page::resizeEvent(event);
    arrangePanes();
    fitList();
}

void StepsPage::hideEvent(QHideEvent *event)
{
    flush();
    Page::hideEvent(event);
}

} // namespace millrace::ui

#include "moc_steps_page.cpp"
