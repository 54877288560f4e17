// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/editor/shared_code/code_templates_page.h"

#include "engine/authoring/documents.h"
#include "engine/authoring/export_file.h"
#include "engine/base/literals.h"
#include "engine/base/when_ready.h"
#include "engine/model/scripts/script_text.h"
#include "engine/model/workspace/original.h"
#include "ui/common/code_editor/script_editor.h"
#include "ui/common/core/channel_list.h"
#include "ui/common/core/export_notice.h"
#include "ui/common/core/history_target.h"
#include "ui/common/core/save_bar.h"
#include "ui/common/core/secrets_question.h"
#include "ui/common/core/write_file.h"
#include "ui/common/diff/file_differences.h"
#include "ui/common/diff/import_review_dialog.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/theme/icons.h"
#include "ui/common/widgets/cell_delegates.h"
#include "ui/common/widgets/conflict_notice.h"
#include "ui/common/widgets/empty_state.h"
#include "ui/common/widgets/message_bar.h"
#include "ui/common/widgets/pane_header.h"
#include "ui/common/widgets/popups.h"
#include "ui/common/widgets/row_menu.h"
#include "ui/common/widgets/selection_highlight.h"
#include "ui/editor/preview/previews.h"
#include "ui/editor/preview/script_workbench.h"
#include "ui/editor/shared_code/code_library_form.h"
#include "ui/editor/shared_code/code_template_form.h"
#include "ui/editor/shared_code/code_template_tree.h"

#include <QAction>
#include <QBoxLayout>
#include <QFile>
#include <QFileDialog>
#include <QFileInfo>
#include <QLabel>
#include <QSettings>
#include <QSplitter>
#include <QStackedWidget>
#include <QTreeView>

#include <algorithm>

namespace millrace::ui {

namespace {

const QString splitterKey = u"codeTemplates/splitter"_s;

class RowDelegate : public TextDelegate
{
public:
    using TextDelegate::TextDelegate;
    QSize sizeHint(const QStyleOptionViewItem &option, const QModelIndex &index) const override
    {
        return {TextDelegate::sizeHint(option, index).width(), scaled(26, option.font)};
    }
};

QString command(const char *name)
{
    return u"codeTemplates."_s + QLatin1String(name);
}

} // namespace

CodeTemplatesPage::CodeTemplatesPage(ChannelService &channelService,
                                     ConfigurationService &configurationService,
                                     const ChannelList &channels, QWidget *parent)
    : Page(parent), m_channelService(channelService), m_configurationService(configurationService),
      m_libraries(configurationService), m_bar(new MessageBar(this)),
      m_model(new CodeTemplateTree(this))
{
    setObjectName(u"codeTemplatesPage"_s);
    makeCommands();
    m_pages = new QStackedWidget(this);
    m_libraryForm = new CodeLibraryForm(m_libraries, channels, m_pages);
    m_templateForm = new CodeTemplateForm(m_libraries, m_pages);
    for (QWidget *page :
         std::initializer_list<QWidget *>{new QWidget, m_libraryForm, m_templateForm})
        m_pages->addWidget(page);
    m_splitter = new QSplitter(this);
    m_splitter->addWidget(buildSide());
    m_splitter->addWidget(m_pages);
    m_splitter->setStretchFactor(1, 1);
    m_splitter->setChildrenCollapsible(false);
    m_splitter->setSizes({scaled(240, this), scaled(900, this)});
    m_splitter->restoreState(QSettings().value(splitterKey).toByteArray());
    connect(m_splitter, &QSplitter::splitterMoved, this,
            [this] { QSettings().setValue(splitterKey, m_splitter->saveState()); });
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(0);
    auto *saveBar = new SaveBar(tr("Changes apply when a channel is next deployed."), this);
    saveBar->addReviewLink();
    layout->addWidget(saveBar);
    layout->addWidget(m_splitter, 1);
    m_empty = buildEmpty();
    layout->addWidget(m_empty, 1);
    setFocusProxy(m_tree);

    connect(&m_libraries, &CodeLibraries::changed, this, &CodeTemplatesPage::showLibraries);
    connect(&m_libraries, &CodeLibraries::modifiedChanged, this, &Page::titleChanged);
    connect(&m_libraries, &CodeLibraries::saved, this, [this] {
        m_bar->dismiss();
        if (const auto next = std::exchange(m_afterSave, {}))
            next();
    });
    connect(&m_libraries, &CodeLibraries::replayed, this, [this](const QString &id) {
        if (!id.isEmpty() && id != currentId())
            choose(id);
    });
    connect(&m_libraries, &CodeLibraries::saveFailed, this, [this](const Error &error) {
        m_afterSave = {};
        if (m_libraries.conflicts().isEmpty())
            failed(tr("The code templates were not saved."), error.message);
    });
    addConflictNotice();
    connect(&m_configurationService, &ConfigurationService::workspaceChanged, this,
            [this] { m_libraries.followStored(); });
    connect(m_templateForm->editor(), &ScriptEditor::cursorMoved, this, &Page::statusTextChanged);
    showLibraries();
    choose(m_libraries.all().empty() ? QString() : m_libraries.all().front().id);
}

CodeTemplatesPage::~CodeTemplatesPage()
{
    m_configurationService.disconnect(this);
    m_libraries.disconnect(this);
    delete m_pages; // These refer to m_libraries.
    delete m_workbench;
}

void CodeTemplatesPage::enablePreview(Previews &previews)
{
    m_workbench = new ScriptWorkbench(previews, {}, m_pages);
    m_workbench->setChannelFilter([this](const ChannelId &channel) {
        const CodeTemplateLibrary *library = m_libraries.libraryOf(currentId());
        return library && library->isEnabledFor(channel);
    });

    for (QWidget *widget : m_templateForm->surroundings() + QWidgetList{m_tree->parentWidget()})
        m_workbench->hideWhileMaximized(widget);
    addActions(m_workbench->commands());

    // The libraries count as modified only after the signal for their first change.
    const auto share = [this, &previews] {
        const bool isSaved = isSameVersion(m_libraries.all(),
                                           m_configurationService.codeTemplateLibraries());
        previews.setUnsavedLibraries(isSaved ? std::nullopt : std::optional(m_libraries.all()));
        updateWorkbench();
    };

    connect(&m_libraries, &CodeLibraries::changed, this, share);
    connect(&m_libraries, &CodeLibraries::saved, this, share);
    connect(
        this, &QObject::destroyed, &previews,
        [&previews] { previews.setUnsavedLibraries(std::nullopt); }, Qt::QueuedConnection);
    updateWorkbench();
}

// Snippets for dragging never run, so they have no preview.
void CodeTemplatesPage::updateWorkbench()
{
    if (!m_workbench)
        return;
    const std::vector<CodeTemplate> templates = codeTemplatesOf(m_libraries.all());
    const auto current = std::ranges::find(templates, currentId(), &CodeTemplate::id);
    if (current == templates.end()) {
        m_workbench->clearScript();
        return;
    }
    const SourceLocation location{.kind = SourceLocation::Kind::CodeTemplate,
                                  .name = current->name};
    m_workbench->setScript({{sourceMetaDataId, location}}, m_templateForm->editor());
}

QAction *CodeTemplatesPage::addCommand(const QString &name, const QString &text,
                                       const QString &iconName, void (CodeTemplatesPage::*run)())
{
    auto *action = new QAction(icon(iconName), text, this);
    action->setObjectName(name);
    connect(action, &QAction::triggered, this, run);
    addAction(action);
    return action;
}

void CodeTemplatesPage::makeCommands()
{
    addCommand(command("newTemplate"), tr("New code template"), u"plus"_s,
               &CodeTemplatesPage::newTemplate);
    addCommand(command("newLibrary"), tr("New library"), u"folder"_s,
               &CodeTemplatesPage::newLibrary);
    addCommand(command("duplicate"), tr("Duplicate"), u"copy"_s,
               &CodeTemplatesPage::duplicateCurrent);
    QAction *remove = addCommand(command("remove"), tr("Delete"), u"trash"_s,
                                 &CodeTemplatesPage::removeCurrent);
    remove->setShortcut(QKeySequence::Delete);
    remove->setShortcutContext(Qt::WidgetShortcut);
    addCommand(command("import"), tr("Import…"), u"import"_s, &CodeTemplatesPage::chooseImport);
    addCommand(command("export"), tr("Export library…"), u"export"_s,
               &CodeTemplatesPage::chooseExport);
}

QWidget *CodeTemplatesPage::buildSide()
{
    auto *side = new QWidget(this);
    auto *layout = new QVBoxLayout(side);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(0);
    auto *header = new PaneHeader(tr("Libraries"), side);
    for (QAction *action : actions())
        header->addIconButton(action);
    m_tree = new QTreeView(side);
    m_tree->setObjectName(u"codeTemplateTree"_s);
    m_tree->setAccessibleName(tr("Libraries and code templates"));
    m_tree->setModel(m_model);
    m_tree->setItemDelegate(new RowDelegate(m_tree));
    m_tree->setHeaderHidden(true);
    keepSelectionHighlighted(m_tree); // it drives the form beside it
    m_tree->setFrameShape(QFrame::NoFrame);
    m_tree->setUniformRowHeights(true);
    m_tree->setEditTriggers(QAbstractItemView::NoEditTriggers);
    showActionsInContextMenu(m_tree);
    followMenuClicks(m_tree);
    m_tree->addActions(actions());
    connect(m_tree->selectionModel(), &QItemSelectionModel::currentChanged, this,
            &CodeTemplatesPage::showCurrent);
    layout->addWidget(header);
    layout->addWidget(m_tree, 1);
    return side;
}

EmptyState *CodeTemplatesPage::buildEmpty()
{
    auto *empty = new EmptyState(u"code"_s, tr("No code templates yet"),
                                 tr("Code templates are functions that several channels share. "
                                    "They are kept in libraries."),
                                 this);
    empty->setButton(tr("New library"), [this] { newLibrary(); });
    empty->addLink(tr("Import…"), [this] { chooseImport(); });
    empty->setReplaced({m_splitter});
    return empty;
}

QString CodeTemplatesPage::currentId() const
{
    return m_tree->currentIndex().data(CodeTemplateTree::IdRole).toString();
}

QString CodeTemplatesPage::currentLibraryId() const
{
    const QModelIndex index = m_tree->currentIndex();
    return (index.parent().isValid() ? index.parent() : index)
        .data(CodeTemplateTree::IdRole)
        .toString();
}

void CodeTemplatesPage::choose(const QString &id)
{
    m_tree->setCurrentIndex(m_model->indexOf(id));
    showCurrent();
}

void CodeTemplatesPage::showCurrent()
{
    const QString id = currentId();
    const bool isTemplate = m_libraries.codeTemplate(id);
    if (isTemplate)
        m_templateForm->setTemplate(id);
    else if (!id.isEmpty())
        m_libraryForm->setLibrary(id);
    m_empty->setEmpty(m_libraries.all().empty());
    QWidget *form = isTemplate ? static_cast<QWidget *>(m_templateForm) : m_libraryForm;
    m_pages->setCurrentWidget(id.isEmpty() ? m_pages->widget(0) : form);
    for (QAction *action : actions()) {
        const QString name = action->objectName();
        if (name == command("duplicate"))
            action->setEnabled(isTemplate);
        else if (name.startsWith(command("")) && name != command("newLibrary")
                 && name != command("import"))
            action->setEnabled(!id.isEmpty());
    }

    updateWorkbench();
    Q_EMIT moved();
    Q_EMIT statusTextChanged();
}

// Keeps the selection, or moves it to a nearby row.
void CodeTemplatesPage::showLibraries()
{
    const QString id = currentId();
    const QString libraryId = currentLibraryId();
    m_model->setLibraries(m_libraries.all());
    if (m_tree->currentIndex().isValid() && currentId() == id)
        return;
    m_tree->expandAll();
    fitTree();
    for (const QString &candidate :
         {id, libraryId, m_libraries.all().empty() ? QString() : m_libraries.all().front().id}) {
        if (m_model->indexOf(candidate).isValid()) {
            choose(candidate);
            return;
        }
    }
    showCurrent();
}

// The names get the width that the code does not need, unless the user has chosen one.
void CodeTemplatesPage::fitTree()
{
    if (QSettings().contains(splitterKey))
        return;
    const int least = scaled(240, this);
    const int wanted = static_cast<QAbstractItemView *>(m_tree)->sizeHintForColumn(0)
        + scaled(24, this);
    const int side = std::clamp(wanted, least, std::max(least, width() - scaled(900, this)));
    m_splitter->setSizes({side, std::max(least, width() - side)});
}

void CodeTemplatesPage::resizeEvent(QResizeEvent *event)
{
    Page::resizeEvent(event);
    fitTree();
}

void CodeTemplatesPage::addConflictNotice()
{
    const auto overwrite = [this] {
        m_libraries.followStored(OnConflict::Overwrite);
        save();
    };
    const auto compare = [this] {
        Q_EMIT navigationRequested(
            targetForHistory({HistorySubject::Kind::Library, m_libraries.outdatedLibraryId()},
                             HistoryComparison::Editor));
    };
    auto *notice = new ConflictNotice(tr("The code templates were changed elsewhere."),
                                      {[this] { discard(); }, overwrite, compare}, this);

    connect(&m_libraries, &CodeLibraries::conflictsChanged, this,
            [this, notice] { notice->setConflicts(m_libraries.conflicts()); });
    connect(&m_libraries, &CodeLibraries::saveFailed, this, [this, notice] {
        if (!notice->hasMessage())
            return;
        notice->showRefusal();
        Q_EMIT saveRefused();
    });
}

NavigationTarget CodeTemplatesPage::location() const
{
    return {PageId::CodeTemplates, {}, ScriptPlace{currentId()}};
}

bool CodeTemplatesPage::hasEditsUsedBy(const QString &channelId) const
{
    // The global deploy script runs with the templates of all libraries.
    const bool usesAll = !isEmptyScript(m_configurationService.globalScripts().deploy);
    const auto used = [&](const CodeLibraries::Libraries &libraries) {
        std::vector<CodeTemplate> templates = codeTemplatesOf(channelId, libraries);
        for (const CodeTemplate &each :
             usesAll ? codeTemplatesOf(libraries) : std::vector<CodeTemplate>()) {
            if (each.contexts.contains(CodeContext::GlobalDeploy))
                templates.push_back(each);
        }
        return templates;
    };
    return !std::ranges::equal(
        used(m_libraries.all()), used(m_configurationService.codeTemplateLibraries()),
        [](const CodeTemplate &edited, const CodeTemplate &saved) {
            return edited.code == saved.code && edited.contexts == saved.contexts;
        });
}

QJsonObject CodeTemplatesPage::recoveryState() const
{
    return {{u"libraries"_s, QString::fromUtf8(authoring::writeLibraries(m_libraries.all()))},
            {u"base"_s, QString::fromUtf8(authoring::writeLibraries(m_libraries.base()))}};
}

void CodeTemplatesPage::recover(const QJsonObject &state)
{
    const auto read = [&state](QStringView key) {
        return authoring::readLibraries(state.value(key).toString().toUtf8());
    };
    m_libraries.recover(read(u"base"), read(u"libraries"));
}

void CodeTemplatesPage::goTo(const NavigationTarget &location)
{
    const auto *place = location.at<ScriptPlace>();
    if (!place || !m_model->indexOf(place->script).isValid())
        return;
    choose(place->script);
    if (place->line > 0)
        m_templateForm->editor()->goTo(place->line, place->column);
}

QString CodeTemplatesPage::statusText() const
{
    if (m_pages->currentWidget() != m_templateForm)
        return {};
    return tr("Line %1, column %2")
        .arg(m_templateForm->editor()->line())
        .arg(m_templateForm->editor()->column());
}

void CodeTemplatesPage::newLibrary()
{
    choose(m_libraries.addLibrary());
    m_libraryForm->selectName();
}

void CodeTemplatesPage::newTemplate()
{
    choose(m_libraries.addTemplate(currentLibraryId()));
    m_templateForm->selectName();
}

void CodeTemplatesPage::duplicateCurrent()
{
    choose(m_libraries.duplicateTemplate(currentId()));
    m_templateForm->selectName();
}

void CodeTemplatesPage::removeCurrent()
{
    m_libraries.remove(currentId()); // No confirmation, because this can be undone.
}

void CodeTemplatesPage::whenSaved(const QString &question, const QString &link,
                                  std::function<void()> run)
{
    if (!isModified()) {
        run();
        return;
    }
    m_bar->ask(question, {}, {{link, [this, run = std::move(run)] {
                                   m_afterSave = run;
                                   save();
                               }}});
}

void CodeTemplatesPage::failed(const QString &lead, const QString &reason)
{
    m_bar->show(MessageBar::Kind::Error, lead, reason);
}

void CodeTemplatesPage::chooseImport()
{
    const QString path = QFileDialog::getOpenFileName(
        this, tr("Import code templates"), {},
        tr("Code templates and libraries (*.xml);;All files (*)"));
    if (!path.isEmpty())
        importFile(path);
}

void CodeTemplatesPage::importFile(const QString &path)
{
    const Result<QByteArray> xml = authoring::readExportFile(path);
    if (!xml)
        return failed(tr("The file was not imported."), xml.error().message);
    const Result<std::vector<CodeTemplate>> templates = authoring::readCodeTemplates(*xml);
    if (!templates)
        failed(tr("The file was not imported."), templates.error().message);
    else if (templates->empty())
        importLibraries(QFileInfo(path).fileName(), *xml);
    else
        askAboutDuplicates(QFileInfo(path).fileName(), *templates);
}

// The engine saves imported libraries directly, so there must be no unsaved edits.
void CodeTemplatesPage::importLibraries(const QString &fileName, const QByteArray &xml)
{
    const auto imported = [this](const Result<ImportOutcome> &outcome) {
        if (!outcome)
            failed(tr("The file was not imported."), outcome.error().message);
        else if (outcome->libraries.isEmpty())
            m_bar->show(MessageBar::Kind::Error,
                        tr("There is no code template library in the file."));
        else if (!outcome->warnings.isEmpty())
            m_bar->show(MessageBar::Kind::Warning, tr("Imported."), outcome->warnings.join(u'\n'));
        m_libraries.followStored();
    };
    whenSaved(tr("There are unsaved edits."), tr("Save and import"),
              [this, fileName, xml, imported] {
                  importWithReview(m_channelService, fileName, xml, this, imported);
              });
}

void CodeTemplatesPage::askAboutDuplicates(const QString &fileName,
                                           std::vector<CodeTemplate> templates)
{
    QStringList known;
    std::vector<HeldChange> changes;
    for (const CodeTemplate &theirs : templates) {
        const CodeTemplate *ours = m_libraries.codeTemplate(theirs.id);
        if (!ours)
            continue;
        known << u"%1 / %2"_s.arg(m_libraries.libraryOf(theirs.id)->name, ours->name);
        changes.push_back({ImportPart::CodeTemplates, known.last(), QString::fromUtf8(ours->code),
                           QString::fromUtf8(theirs.code)});
    }

    const auto replace = [this, templates] {
        importTemplates(templates, CodeLibraries::Known::Replace);
    };

    const auto compare = [this, fileName, changes, replace] {
        auto *dialog = new ImportReviewDialog(fileName, changes, this);
        dialog->setAttribute(Qt::WA_DeleteOnClose);
        connect(dialog, &QDialog::accepted, this, replace);
        dialog->open();
    };
    if (known.isEmpty())
        return replace();

    m_bar->ask(known.size() == 1 ? tr("The code template already exists.")
                                 : tr("Some code templates already exist."),
               known.join(u", "_s),
               {{tr("Replace"), replace},
                {tr("Import a copy"),
                 [this, templates] { importTemplates(templates, CodeLibraries::Known::Copy); }},
                {tr("Show differences"), compare}});
}

// Imported templates are ordinary edits that can be undone.
void CodeTemplatesPage::importTemplates(const std::vector<CodeTemplate> &templates,
                                        CodeLibraries::Known known)
{
    m_bar->dismiss();
    const QString library = currentLibraryId().isEmpty() ? m_libraries.addLibrary()
                                                         : currentLibraryId();
    const QString first = m_libraries.importTemplates(library, templates, known);
    m_tree->expandAll();
    choose(first);
    m_bar->show(MessageBar::Kind::Good, tr("Imported."), tr("Save to keep the imported code."));
}

void CodeTemplatesPage::chooseExport()
{
    const CodeTemplateLibrary *library = m_libraries.library(currentLibraryId());
    if (!library)
        return;
    QString name = library->name;
    name.replace(QLatin1Char('/'), QLatin1Char('_'));
    const QString path = QFileDialog::getSaveFileName(this, tr("Export library"), name + u".xml"_s,
                                                      tr("Code template libraries (*.xml)"));
    if (!path.isEmpty())
        exportTo(path);
}

void CodeTemplatesPage::exportTo(const QString &path)
{
    const auto write = [this, path, id = currentLibraryId()] {
        whenReady(this, m_configurationService.exportCodeTemplateLibrary(id),
                  [this, path](const Result<QByteArray> &xml) {
                      chooseSecrets(this, xml,
                                    std::bind_front(&CodeTemplatesPage::writeExport, this, path));
                  });
    };
    whenSaved(tr("There are unsaved edits."), tr("Save and export"), [this, write] {
        if (m_folder)
            whenSameAsFiles(*m_folder, {}, this, write);
        else
            write();
    });
}

void CodeTemplatesPage::writeExport(const QString &path, const Result<QByteArray> &xml)
{
    if (!xml)
        return failed(tr("The library was not exported."), xml.error().message);
    if (const QString problem = writeFile(path, *xml); !problem.isEmpty())
        return failed(tr("The library was not exported."), problem);
    showExported(m_bar, m_configurationService, {*xml}, tr("Exported."), path);
}

} // namespace millrace::ui

#include "moc_code_templates_page.cpp"
