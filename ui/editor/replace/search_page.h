// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/api/configuration_service.h"
#include "engine/base/latest_request.h"
#include "engine/base/literals.h"
#include "ui/common/core/page.h"
#include "ui/editor/replace/workspace_edits.h"
#include "ui/editor/replace/workspace_search.h"

class QLabel;
class QLineEdit;
class QPushButton;

namespace millrace::ui {

class EmptyState;
class MessageBar;
class ScriptEditor;
class SearchResults;
class SegmentedSwitch;

/// Returns the script editor that has the focus, or null. UI thread only.
ScriptEditor *focusedScriptEditor();

/// The Search page: finds and replaces text in the scripts and settings of the whole workspace. It
/// is modified while a channel has unsaved replacements. Errors appear in its message bar.
///
/// Its navigation target is "search". The search text is not part of location(), so that it stays
/// out of the saved session. UI thread only.
class SearchPage : public Page
{
    Q_OBJECT

public:
    /// The objects passed by reference must outlive the page.
    SearchPage(ChannelService &channelService, ConfigurationService &configurationService,
               ChannelDocuments &documents, const std::shared_ptr<SharedCodeEditors> &editors,
               QWidget *parent = nullptr);

    /// Lists the usages of `name`. The user's own options return with the next search.
    void findUsages(const UsedName &name);
    /// Opens the field for a replacement, and gives it the focus.
    void startReplacing();

    NavigationTarget location() const override { return {PageId::Search}; }
    void goTo(const NavigationTarget &location) override;
    QString title() const override { return tr("Search"); }
    QString iconName() const override { return u"search"_s; }
    bool isModified() const override { return m_edits.isModified(); }
    void save() override { m_edits.save(); }
    void discard() override { m_edits.discard(); }
    QUndoStack *undoStack() const override { return m_edits.undoStack(); }
    WorkspaceEdits &edits() { return m_edits; }

protected:
    void showEvent(QShowEvent *event) override;

private:
    QLayout *makeFields();
    SearchOptions options() const;
    void restoreOptions();
    void scheduleSearch();
    void search();
    void showHits(std::vector<SearchHit> hits, const QString &error = {});
    void updatePreview();
    void open(const QModelIndex &index);
    void showOutcome(int changedFields, const QStringList &skipped);

    WorkspaceText m_text;
    mutable WorkspaceEdits m_edits;
    QTimer m_searchTimer{this};
    LatestRequest m_latest; ///< Identifies the latest search.
    MessageBar *m_bar;
    QLineEdit *m_term = nullptr;
    SegmentedSwitch *m_options = nullptr;
    QList<bool> m_ownOptions; ///< Those of the user, while findUsages() has set others.
    QPushButton *m_showReplace = nullptr;
    QLineEdit *m_replacement = nullptr;
    QPushButton *m_replace = nullptr;
    QLabel *m_count = nullptr;
    SearchResults *m_results = nullptr;
    EmptyState *m_empty = nullptr;
};

} // namespace millrace::ui
