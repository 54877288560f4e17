// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/editor/steps/step_pane.h"

#include "engine/authoring/scripts.h"
#include "engine/base/literals.h"
#include "engine/base/when_ready.h"
#include "engine/model/config/script_elements.h"
#include "ui/common/code_editor/script_editor.h"
#include "ui/common/document/step_text.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/theme/icons.h"
#include "ui/common/widgets/link_button.h"
#include "ui/common/widgets/pane_header.h"
#include "ui/editor/steps/mapping_table/row_form.h"
#include "ui/editor/steps/step_form.h"

#include <QLabel>
#include <QMenu>
#include <QStackedWidget>
#include <QVBoxLayout>
#include <QtConcurrentRun>

namespace millrace::ui {

namespace {

constexpr int generateDelay = 200; // Milliseconds after the last change.

ScriptElement scriptElement(const PropertyTree &step)
{
    return readScriptElements({{}, {}, {}, {step}}).front();
}

} // namespace

StepPane::StepPane(ChannelDocument &document, QWidget *parent)
    : QWidget(parent), m_document(document),
      m_changeKind(new QAction(tr("Change the type…"), this)),
      m_showGenerated(new QAction(tr("Show the generated script"), this)),
      m_stack(new QStackedWidget(this)), m_form(new StepForm(document, this)),
      m_rowForm(new RowForm(this)), m_generated(new QWidget(this)),
      m_generatedNote(new QLabel(m_generated)), m_generatedScript(new ScriptEditor(m_generated))
{
    m_changeKind->setObjectName(u"steps.changeKind"_s);
    m_showGenerated->setObjectName(u"steps.showGenerated"_s);
    m_showGenerated->setCheckable(true);
    auto *header = new PaneHeader(tr("Generated script"), m_generated);
    auto *close = new LinkButton(tr("Close"), header);
    close->setObjectName(u"stepGeneratedClose"_s);
    header->addText()->setText(tr("Read-only"));
    header->addButton(close);
    m_generatedScript->setObjectName(u"stepGenerated"_s);
    m_generatedScript->setLabel(tr("Generated script"));
    m_generatedScript->setReadOnly(true);
    m_generatedNote->setObjectName(u"stepGeneratedNote"_s);
    m_generatedNote->setWordWrap(true);
    m_generatedNote->setForegroundRole(QPalette::PlaceholderText);
    m_generatedNote->setContentsMargins(scaled(12, this), scaled(6, this), scaled(12, this),
                                        scaled(6, this));
    auto *generatedLayout = new QVBoxLayout(m_generated);
    generatedLayout->setContentsMargins(0, 0, 0, 0);
    generatedLayout->setSpacing(0);
    generatedLayout->addWidget(header);
    generatedLayout->addWidget(m_generatedNote);
    generatedLayout->addWidget(m_generatedScript, 1);
    m_stack->addWidget(m_form);
    m_stack->addWidget(m_rowForm);
    m_stack->addWidget(m_generated);
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->addWidget(m_stack, 1);
    m_generateTimer.setSingleShot(true);
    m_generateTimer.setInterval(generateDelay);
    connect(&m_generateTimer, &QTimer::timeout, this, &StepPane::generate);
    connect(&m_document, &ChannelDocument::changed, this, &StepPane::refresh);
    connect(close, &LinkButton::clicked, this, &StepPane::focusForm);
    connect(m_changeKind, &QAction::triggered, this, &StepPane::chooseKind);
    const auto switchView = [this] {
        refresh();
        showView();
        Q_EMIT editorChanged();
    };
    connect(m_showGenerated, &QAction::toggled, this, switchView);
    connect(m_rowForm, &RowForm::activeChanged, this, switchView);
}

const PropertyTree *StepPane::step() const
{
    return stepElement(m_document.tree(), m_list, m_path);
}

void StepPane::show(const StepList &list, const StepPath &path, Form form)
{
    m_wantedForm = form;
    if (m_list != list || m_path.empty())
        m_generatedScript->setText({});
    m_list = list;
    m_path = path;
    m_form->show(list, path);
    refresh();
    showView();
}

void StepPane::refresh()
{
    setVisible(m_rowForm->isActive()
               || (step() && (m_wantedForm == Form::Shown || m_showGenerated->isChecked())));
    for (QAction *command : commands())
        command->setEnabled(step());
    if (m_stack->currentWidget() == m_generated)
        m_generateTimer.start();
}

void StepPane::chooseKind()
{
    auto *menu = new QMenu(this);
    menu->setObjectName(u"stepKinds"_s);
    menu->setAttribute(Qt::WA_DeleteOnClose);
    for (const StepKind kind : stepKinds(m_list.part, m_list.connector)) {
        menu->addAction(icon(stepKindIcon(kind)), stepKindName(kind), this,
                        [this, kind] { changeKind(kind); })
            ->setEnabled(kind != stepKind(step()->name));
    }
    menu->popup(mapToGlobal(QPoint(scaled(32, this), 0)));
}

void StepPane::changeKind(StepKind kind)
{
    if (!step() || stepKind(step()->name) == kind)
        return;
    flush();
    // Converting to JavaScript keeps the behavior by using the generated script.
    Result<QByteArray> script = QByteArray();
    if (kind == StepKind::JavaScript && stepKind(step()->name) != StepKind::ExternalScript)
        script = authoring::generatedScript(scriptElement(*step()), m_document.scriptFiles());
    m_document.endMerging();
    [[maybe_unused]] const auto done = m_document.edit(
        tr("Change to %1").arg(stepKindName(kind)), [&](PropertyTree &tree) {
            setStepKind(tree, m_list, m_path, kind, script ? std::optional(*script) : std::nullopt);
        });
}

void StepPane::showView()
{
    m_form->flush();
    if (m_showGenerated->isChecked() && step()) {
        m_stack->setCurrentWidget(m_generated);
        generate();
    } else if (m_rowForm->isActive()) {
        m_stack->setCurrentWidget(m_rowForm);
    } else {
        m_stack->setCurrentWidget(m_form);
    }
}

// An Iterator and its children are generated as one script.
void StepPane::generate()
{
    const PropertyTree *whole = m_path.empty()
        ? nullptr
        : stepElement(m_document.tree(), m_list, {m_path.front()});
    if (!whole)
        return;

    const bool isPart = m_path.size() > 1;
    const auto ticket = m_latest.start();
    whenReady(
        this,
        QtConcurrent::run(&m_pool,
                          [element = scriptElement(*whole), files = m_document.scriptFiles()] {
                              return authoring::generatedScript(element, files);
                          }),
        [this, ticket, isPart](const Result<QByteArray> &script) {
            if (ticket.isStale())
                return;
            if (!script)
                m_generatedNote->setText(
                    tr("The script cannot be generated: %1.").arg(script.error().message));
            else
                m_generatedNote->setText(
                    isPart ? tr("Showing the script of the enclosing Iterator.") : QString());
            m_generatedNote->setVisible(!m_generatedNote->text().isEmpty());
            m_generatedScript->setText(script ? QString::fromUtf8(*script) : QString());
            if (const int line = std::exchange(m_wantedLine, 0))
                m_generatedScript->goTo(line);
            Q_EMIT editorChanged();
        });
}

ScriptEditor *StepPane::editor() const
{
    if (!step() || isHidden() || m_stack->currentWidget() == m_rowForm)
        return nullptr;
    if (m_stack->currentWidget() == m_generated)
        return m_generatedScript;
    return stepKind(step()->name) == StepKind::JavaScript ? m_form->scriptEditor() : nullptr;
}

void StepPane::showGeneratedLine(int line)
{
    m_wantedLine = line;
    m_showGenerated->setChecked(true);
    generate();
}

void StepPane::flush()
{
    m_rowForm->commit();
    m_form->flush();
}

void StepPane::focusForm()
{
    m_showGenerated->setChecked(false);
    if (m_rowForm->isActive())
        m_rowForm->focusFirst();
    else if (!isHidden())
        m_form->focusFirst();
}

} // namespace millrace::ui

#include "moc_step_pane.cpp"
