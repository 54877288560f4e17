// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/api/channel_service.h"
#include "engine/api/configuration_service.h"
#include "engine/base/literals.h"
#include "ui/common/core/page.h"
#include "ui/editor/shared_code/code_libraries.h"

class QSplitter;
class QStackedWidget;
class QToolButton;
class QTreeView;

namespace millrace {
class FolderService;
}

namespace millrace::ui {

class ChannelList;
class CodeLibraryForm;
class CodeTemplateForm;
class CodeTemplateTree;
class EmptyState;
class MessageBar;
class Previews;
class ScriptWorkbench;

/// The Code Templates page: a tree of libraries and templates, and a form for the selected item.
/// Errors in saving, importing and exporting appear in the page's message bar.
///
/// Its navigation target is "codeTemplates", with the path: library or template ID, line, column.
/// An unknown ID is ignored. UI thread only.
class CodeTemplatesPage : public Page
{
    Q_OBJECT

public:
    /// The objects passed by reference must outlive the page.
    CodeTemplatesPage(ChannelService &channelService, ConfigurationService &configurationService,
                      const ChannelList &channels, QWidget *parent = nullptr);
    ~CodeTemplatesPage() override;

    /// Makes an export of a library read the linked folder first. `folder` must outlive the page.
    void setFolder(FolderService &folder) { m_folder = &folder; }
    /// Adds a preview, and makes all previews use the unsaved edits while the page is open.
    /// `previews` must outlive the page.
    void enablePreview(Previews &previews);

    NavigationTarget location() const override;
    void goTo(const NavigationTarget &location) override;
    QString title() const override { return tr("Code templates"); }
    QString iconName() const override { return u"braces"_s; }
    QString statusText() const override;
    bool isModified() const override { return m_libraries.isModified(); }
    bool hasEditsUsedBy(const QString &channelId) const override;
    QJsonObject recoveryState() const override;
    void recover(const QJsonObject &state) override;
    void save() override { m_libraries.save(); }
    void discard() override { m_libraries.reload(); }
    QUndoStack *undoStack() const override { return m_libraries.undoStack(); }

    /// Returns the libraries as they are being edited.
    CodeLibraries &libraries() { return m_libraries; }
    /// Imports libraries or templates from an OIE export file.
    void importFile(const QString &path);
    /// Exports the selected library, or the library of the selected template.
    void exportTo(const QString &path);

protected:
    void resizeEvent(QResizeEvent *event) override;

private:
    void writeExport(const QString &path, const Result<QByteArray> &xml);
    void makeCommands();
    QWidget *buildSide();
    EmptyState *buildEmpty();
    QAction *addCommand(const QString &name, const QString &text, const QString &iconName,
                        void (CodeTemplatesPage::*run)());
    QString currentId() const;
    QString currentLibraryId() const;
    void choose(const QString &id);
    void showCurrent();
    void updateWorkbench();
    void showLibraries();
    void fitTree();
    void addConflictNotice();

    void newLibrary();
    void newTemplate();
    void duplicateCurrent();
    void removeCurrent();
    void chooseImport();
    void importLibraries(const QString &fileName, const QByteArray &xml);
    void askAboutDuplicates(const QString &fileName, std::vector<CodeTemplate> templates);
    void importTemplates(const std::vector<CodeTemplate> &templates, CodeLibraries::Known known);
    void chooseExport();
    /// Calls `run` now if there are no unsaved edits, and otherwise offers to save first.
    void whenSaved(const QString &question, const QString &link, std::function<void()> run);
    void failed(const QString &lead, const QString &reason);

    ChannelService &m_channelService;
    ConfigurationService &m_configurationService;
    FolderService *m_folder = nullptr;
    mutable CodeLibraries m_libraries;
    MessageBar *m_bar;
    CodeTemplateTree *m_model;
    QSplitter *m_splitter = nullptr;
    QTreeView *m_tree = nullptr;
    QStackedWidget *m_pages = nullptr;
    EmptyState *m_empty = nullptr;
    CodeLibraryForm *m_libraryForm = nullptr;
    CodeTemplateForm *m_templateForm = nullptr;
    ScriptWorkbench *m_workbench = nullptr;
    std::function<void()> m_afterSave;
};

} // namespace millrace::ui
