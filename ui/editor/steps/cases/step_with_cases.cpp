// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/editor/steps/cases/step_with_cases.h"

#include "ui/common/theme/fonts.h"
#include "ui/common/widgets/link_button.h"
#include "ui/common/widgets/pane_header.h"
#include "ui/editor/steps/cases/case_set.h"
#include "ui/editor/steps/cases/cases_pane.h"
#include "ui/editor/steps/step_pane.h"

#include <QAction>
#include <QEvent>

namespace millrace::ui {

namespace {

// Pixels at the base font.
constexpr int widthOfStepForm = 440;
constexpr int widthOfStepScript = 740; // For 80 columns.
constexpr int narrowestCases = 290;
constexpr int widestCases = 560;

} // namespace

StepWithCases::StepWithCases(StepPane &step, PreviewSession &session, PaneHeader &header,
                             QWidget *parent)
    : QSplitter(parent), m_step(step), m_cases(new CaseSet(session, this)),
      m_pane(new CasesPane(*m_cases, this)), m_command(new QAction(tr("Show the cases"), this)),
      m_link(new LinkButton({}, &header))
{
    setObjectName(u"stepWithCases"_s);
    setChildrenCollapsible(false);
    insertWidget(0, &step);
    setStretchFactor(0, 1);
    m_command->setObjectName(u"steps.showCases"_s);
    m_command->setCheckable(true);
    m_link->setObjectName(u"stepsShowCases"_s);
    m_link->setToolTip(tr("What this step does with other values"));
    m_link->setFocusPolicy(Qt::TabFocus);
    header.addFirstButton(m_link);
    step.installEventFilter(this);

    connect(m_cases, &CaseSet::changed, this, &StepWithCases::arrange);
    connect(&step, &StepPane::editorChanged, this, &StepWithCases::arrange);
    connect(m_link, &LinkButton::clicked, m_command, &QAction::trigger);
    connect(m_command, &QAction::triggered, this, [this](bool isOn) {
        m_isWanted = isOn;
        arrange();
    });
    connect(this, &QSplitter::splitterMoved, this, [this] { m_isResized = true; });
    arrange();
}

StepWithCases::~StepWithCases()
{
    m_step.removeEventFilter(this);
    m_step.disconnect(this);
    m_cases->disconnect(this);
    delete m_pane;
}

void StepWithCases::setStep(const StepList &list, const StepPath &path)
{
    m_hasStep = !path.empty() && list.part != StepPart::ResponseTransformer;
    m_cases->setStep(list, path);
    arrange();
}

void StepWithCases::setMaximized(bool isMaximized)
{
    m_isMaximized = isMaximized;
    arrange();
}

// The pane does not wait for results, so that the form keeps its width from step to step.
void StepWithCases::arrange()
{
    const int needed = scaled(m_step.editor() ? widthOfStepScript : widthOfStepForm, this);
    const bool hasRoom = width() >= needed + scaled(narrowestCases, this);
    const bool isShown = m_hasStep && !m_isMaximized && m_isWanted.value_or(hasRoom);
    m_pane->setVisible(isShown);
    m_command->setEnabled(m_hasStep);
    m_command->setChecked(isShown);
    if (isShown && !m_isResized) {
        const int own = std::clamp(std::min(width() - needed, width() * 44 / 100),
                                   scaled(narrowestCases, this), scaled(widestCases, this));
        setSizes({width() - own, own});
    }

    const std::vector<CaseRow> &rows = m_cases->rows();
    const int failing = int(std::ranges::count_if(rows, &CaseRow::fails));
    m_link->setText(isShown       ? tr("Hide cases")
                        : failing ? tr("%n case(s) would fail", nullptr, failing)
                                  : tr("Cases"));
    m_link->updateGeometry();
    m_link->setVisible(!m_step.isHidden() && (isShown ? !hasRoom : !rows.empty()));
}

bool StepWithCases::eventFilter(QObject *watched, QEvent *event)
{
    if (event->type() == QEvent::ShowToParent || event->type() == QEvent::HideToParent) {
        setVisible(event->type() == QEvent::ShowToParent);
        arrange();
    }
    return QSplitter::eventFilter(watched, event);
}

void StepWithCases::resizeEvent(QResizeEvent *event)
{
    QSplitter::resizeEvent(event);
    arrange();
}

void StepWithCases::showEvent(QShowEvent *event)
{
    QSplitter::showEvent(event);
    m_cases->setViewed(true);
}

void StepWithCases::hideEvent(QHideEvent *event)
{
    QSplitter::hideEvent(event);
    m_cases->setViewed(false);
}

} // namespace millrace::ui

#include "moc_step_with_cases.cpp"
