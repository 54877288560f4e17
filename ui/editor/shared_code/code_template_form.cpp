// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/editor/shared_code/code_template_form.h"

#include "engine/base/literals.h"
#include "ui/common/code_editor/channel_names.h"
#include "ui/common/code_editor/script_editor.h"
#include "ui/common/core/inline_or_async.h"
#include "ui/common/forms/form_section.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/widgets/elided_label.h"
#include "ui/common/widgets/error_line.h"

#include <QBoxLayout>
#include <QCheckBox>
#include <QComboBox>
#include <QFrame>
#include <QLabel>
#include <QLineEdit>
#include <QScopedValueRollback>
#include <QScrollArea>

#include <algorithm>

namespace millrace::ui {

namespace {

QString typeText(CodeTemplateType type)
{
    switch (type) {
    case CodeTemplateType::Function: return CodeTemplateForm::tr("Functions that scripts call.");
    case CodeTemplateType::CompiledCode:
        return CodeTemplateForm::tr("Runs before each script in its contexts.");
    case CodeTemplateType::DragAndDropCode:
        return CodeTemplateForm::tr("Text to drag into scripts.");
    }
    return {};
}

struct ContextRow
{
    CodeContext context;
    QString text;
};

std::vector<std::pair<QString, std::vector<ContextRow>>> contextRows()
{
    return {
        {CodeTemplateForm::tr("Global scripts"),
         {{CodeContext::GlobalDeploy, CodeTemplateForm::tr("Deploy")},
          {CodeContext::GlobalUndeploy, CodeTemplateForm::tr("Undeploy")},
          {CodeContext::GlobalPreprocessor, CodeTemplateForm::tr("Preprocessor")},
          {CodeContext::GlobalPostprocessor, CodeTemplateForm::tr("Postprocessor")}}},
        {CodeTemplateForm::tr("Channel scripts"),
         {{CodeContext::Deploy, CodeTemplateForm::tr("Deploy")},
          {CodeContext::Undeploy, CodeTemplateForm::tr("Undeploy")},
          {CodeContext::Preprocessor, CodeTemplateForm::tr("Preprocessor")},
          {CodeContext::Postprocessor, CodeTemplateForm::tr("Postprocessor")},
          {CodeContext::Attachment, CodeTemplateForm::tr("Attachment handler")},
          {CodeContext::Batch, CodeTemplateForm::tr("Batch splitter")}}},
        {CodeTemplateForm::tr("Source"),
         {{CodeContext::SourceReceiver, CodeTemplateForm::tr("Receiver scripts")},
          {CodeContext::SourceFilterTransformer, CodeTemplateForm::tr("Filter and transformer")}}},
        {CodeTemplateForm::tr("Destinations"),
         {{CodeContext::DestinationFilterTransformer,
           CodeTemplateForm::tr("Filter and transformer")},
          {CodeContext::DestinationDispatcher, CodeTemplateForm::tr("Dispatcher scripts")},
          {CodeContext::ResponseTransformer, CodeTemplateForm::tr("Response transformer")}}},
    };
}

} // namespace

CodeTemplateForm::CodeTemplateForm(CodeLibraries &libraries, QWidget *parent)
    : QWidget(parent), m_libraries(libraries), m_editor(new ScriptEditor(this))
{
    auto *layout = new QHBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(0);
    auto *main = new QVBoxLayout;
    main->setSpacing(0);
    QWidget *header = buildHeader();
    main->addWidget(header);
    main->addWidget(m_editor, 1);
    layout->addLayout(main, 1);

    // Maximizing the script hides and shows the holder, which leaves the folding as it is.
    auto *holder = new QWidget(this);
    QWidget *contexts = buildContexts();
    (new QHBoxLayout(holder))->addWidget(contexts);
    holder->layout()->setContentsMargins(0, 0, 0, 0);
    layout->addWidget(holder);
    contexts->hide();
    connect(m_contextLine, &MoreLine::toggled, contexts, &QWidget::setVisible);
    m_surroundings = {header, holder};

    m_editor->setObjectName(u"templateCode"_s);
    m_editor->setLabel(tr("Template code"));
    m_editor->setNeighbors([] { return authoring::ScriptNeighbors{.isLibrary = true}; });
    m_editor->setUndo(ScriptEditor::Undo::External);
    connect(m_editor, &ScriptEditor::typingPaused, &m_libraries, &CodeLibraries::endMerging);
    connect(m_editor, &ScriptEditor::textEdited, this, [this] {
        edit(
            tr("Edit code"),
            [code = m_editor->text().toUtf8()](CodeTemplate &codeTemplate) {
                codeTemplate.code = code;
            },
            u"code"_s);
    });
    connect(&m_libraries, &CodeLibraries::changed, this, &CodeTemplateForm::showTemplate);
}

QWidget *CodeTemplateForm::buildHeader()
{
    auto *header = new QWidget(this);
    auto *rows = new QVBoxLayout(header);
    rows->setContentsMargins(scaled(12, this), scaled(8, this), scaled(12, this), scaled(8, this));
    rows->setSpacing(scaled(4, this));
    auto *line = new QHBoxLayout;
    line->setSpacing(scaled(8, this));
    m_name = new QLineEdit(header);
    m_name->setObjectName(u"templateName"_s);
    m_name->setAccessibleName(tr("Name"));
    m_name->setPlaceholderText(tr("Name"));
    m_name->setMinimumWidth(scaled(90, this)); // Below this width the page scrolls.
    m_type = new QComboBox(header);
    m_type->setObjectName(u"templateType"_s);
    m_type->setAccessibleName(tr("Type"));
    m_type->setMinimumWidth(scaled(90, this));
    m_type->addItem(tr("Function"), int(CodeTemplateType::Function));
    m_type->addItem(tr("Compiled code block"), int(CodeTemplateType::CompiledCode));
    m_type->addItem(tr("Drag-and-drop code"), int(CodeTemplateType::DragAndDropCode));
    m_typeText = new ElidedLabel(header);
    m_typeText->setForegroundRole(QPalette::PlaceholderText);
    line->addWidget(m_name, 2);
    line->addWidget(m_type);
    line->addWidget(m_typeText, 3);
    m_nameProblem = new ErrorLine(header);
    m_nameProblem->setObjectName(u"templateNameProblem"_s);
    m_nameProblem->hide();
    rows->addLayout(line);
    rows->addWidget(m_nameProblem);
    m_contextLine = new MoreLine(tr("Context"), header);
    m_contextLine->setObjectName(u"templateContexts"_s);
    rows->addWidget(m_contextLine);
    connect(m_name, &QLineEdit::textEdited, this, [this](const QString &name) {
        edit(
            tr("Rename a code template"),
            [name](CodeTemplate &codeTemplate) { codeTemplate.name = name; }, u"name"_s);
    });

    connect(m_name, &QLineEdit::editingFinished, &m_libraries, &CodeLibraries::endMerging);
    connect(m_type, &QComboBox::activated, this, [this] {
        edit(tr("Change the type"),
             [type = CodeTemplateType(m_type->currentData().toInt())](CodeTemplate &codeTemplate) {
                 codeTemplate.type = type;
             });
    });
    return header;
}

QWidget *CodeTemplateForm::buildContexts()
{
    auto *column = new QWidget;
    auto *layout = new QVBoxLayout(column);
    layout->setContentsMargins(scaled(12, this), scaled(12, this), scaled(12, this),
                               scaled(12, this));
    layout->setSpacing(scaled(4, this));
    auto *title = new QLabel(tr("Context"), column);
    title->setFont(semibold(font()));
    layout->addWidget(title);
    int number = 0;
    for (const auto &[groupText, rows] : contextRows()) {
        layout->addSpacing(scaled(8, this));
        ContextGroup group;
        const auto add = [&](const QString &text, const QString &name) {
            auto *box = new QCheckBox(text, column);
            box->setObjectName(name);
            connect(box, &QCheckBox::clicked, this, &CodeTemplateForm::contextsClicked);
            return box;
        };
        group.all = add(groupText, u"contexts%1"_s.arg(++number));
        group.all->setFont(semibold(font()));
        layout->addWidget(group.all);
        for (const ContextRow &row : rows) {
            auto *box = add(row.text, QString::fromLatin1(codeContextName(row.context)));
            box->setAccessibleName(groupText + u": "_s + row.text);
            auto *indented = new QHBoxLayout;
            indented->addSpacing(scaled(20, this));
            indented->addWidget(box);
            layout->addLayout(indented);
            group.boxes.emplace_back(row.context, box);
        }
        m_contexts.push_back(std::move(group));
    }

    layout->addStretch(1);
    auto *area = new QScrollArea(this);
    area->setObjectName(u"contextArea"_s);
    area->setFrameShape(QFrame::NoFrame);
    area->setWidgetResizable(true);
    area->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    area->setFocusPolicy(Qt::NoFocus);
    area->setWidget(column);
    area->setFixedWidth(column->sizeHint().width() + scaled(16, this));
    return area;
}

void CodeTemplateForm::setTemplate(const QString &id)
{
    if (m_id != id)
        m_libraries.endMerging();
    m_id = id;
    showTemplate();
}

void CodeTemplateForm::selectName()
{
    m_name->setFocus(Qt::OtherFocusReason);
    m_name->selectAll();
}

void CodeTemplateForm::edit(const QString &text, const std::function<void(CodeTemplate &)> &change,
                            const QString &mergeKey)
{
    if (m_isShowing)
        return;
    m_libraries.edit(
        text,
        [&](CodeLibraries::Libraries &libraries) {
            if (CodeTemplate *codeTemplate = findTemplate(libraries, m_id))
                change(*codeTemplate);
        },
        mergeKey.isEmpty() ? QString() : mergeKey + m_id);
}

void CodeTemplateForm::showTemplate()
{
    const CodeTemplate *codeTemplate = m_libraries.codeTemplate(m_id);
    if (!codeTemplate)
        return;
    const QScopedValueRollback showing(m_isShowing, true);
    if (m_name->text() != codeTemplate->name)
        m_name->setText(codeTemplate->name);
    m_type->setCurrentIndex(m_type->findData(int(codeTemplate->type)));
    m_typeText->setText(typeText(codeTemplate->type));
    m_editor->setSyntaxCheck(codeTemplate->type == CodeTemplateType::DragAndDropCode
                                 ? ScriptEditor::SyntaxCheck::Off
                                 : ScriptEditor::SyntaxCheck::On);
    m_editor->setText(QString::fromUtf8(codeTemplate->code));
    showContexts(*codeTemplate);
    showNameProblem();
    updateCompletions();
}

void CodeTemplateForm::updateCompletions()
{
    std::vector<CodeTemplate> templates;
    qsizetype bytes = 0;
    for (const CodeTemplateLibrary &library : m_libraries.all()) {
        for (const CodeTemplate &codeTemplate : library.templates) {
            templates.push_back(
                {.name = codeTemplate.name, .code = codeTemplate.code, .contexts = {}});
            bytes += codeTemplate.code.size();
        }
    }
    if (templates == m_offered)
        return;
    m_offered = templates;
    runInlineOrAsync(
        this, bytes,
        [templates = std::move(templates)] { return functionsOf(templates, CodeContext::None); },
        m_offerRequest.start().guard([this](const std::vector<ScriptFunction> &functions) {
            m_editor->setFunctions(functions);
        }));
}

void CodeTemplateForm::showNameProblem()
{
    const CodeTemplateLibrary *library = m_libraries.libraryOf(m_id);
    const QString name = m_name->text().trimmed();
    QString problem;
    if (name.isEmpty())
        problem = tr("A code template needs a name.");
    else if (std::count_if(library->templates.begin(), library->templates.end(),
                           [&](const CodeTemplate &one) {
                               return one.name.compare(name, Qt::CaseInsensitive) == 0;
                           })
             > 1)
        problem = tr("A code template named \"%1\" already exists in this library.").arg(name);
    m_nameProblem->setText(problem);
    m_nameProblem->setVisible(!problem.isEmpty());
    m_name->setProperty("invalid", !problem.isEmpty());
    m_name->setAccessibleDescription(problem);
    m_name->update();
}

void CodeTemplateForm::showContexts(const CodeTemplate &codeTemplate)
{
    QStringList summary;
    for (const ContextGroup &group : m_contexts) {
        QStringList chosen;
        for (const auto &[context, box] : group.boxes) {
            const bool isOn = codeTemplate.contexts.contains(context);
            box->setChecked(isOn);
            if (isOn)
                chosen << box->text();
        }
        const auto on = size_t(chosen.size());
        const bool isMixed = on > 0 && on < group.boxes.size();
        group.all->setTristate(isMixed);
        if (isMixed) {
            group.all->setCheckState(Qt::PartiallyChecked);
            summary << u"%1: %2"_s.arg(group.all->text(), chosen.join(u", "_s));
        } else if (on > 0) {
            group.all->setCheckState(Qt::Checked);
            summary << group.all->text();
        } else {
            group.all->setCheckState(Qt::Unchecked);
        }
    }
    m_contextLine->setSummary({summary.isEmpty() ? tr("None") : summary.join(u" · "_s), true});
}

void CodeTemplateForm::contextsClicked()
{
    std::set<CodeContext> contexts;
    for (const ContextGroup &group : m_contexts) {
        const bool wasAllClicked = sender() == group.all;
        const bool wantsAll = wasAllClicked
            && !std::all_of(group.boxes.begin(), group.boxes.end(),
                            [](const auto &entry) { return entry.second->isChecked(); });
        for (const auto &[context, box] : group.boxes) {
            if (wasAllClicked ? wantsAll : box->isChecked())
                contexts.insert(context);
        }
    }
    edit(tr("Change the context"),
         [contexts](CodeTemplate &codeTemplate) { codeTemplate.contexts = contexts; });
    showTemplate(); // Resynchronizes the group check boxes even if nothing changed.
}

} // namespace millrace::ui

#include "moc_code_template_form.cpp"
