// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/authoring/mapping/table.h"
#include "ui/editor/preview/field_ranges.h"
#include "ui/editor/preview/script_marks.h"

#include <QPointer>
#include <QWidget>

class QMenu;
class QStackedWidget;
class QTabBar;

namespace millrace::ui {

class DebuggerView;
class ElidedLabel;
class LinkButton;
class MapsPage;
class PreviewBar;
class PreviewFooter;
class PreviewList;
class Previews;
class ScriptEditor;
class StageView;
struct PreviewCommands;

/// Shows the result of a PreviewSession as it concerns one script: the message before and after
/// it, what was sent, the changes of each step, the maps, the log and the debugger.
///
/// Only the visible tab is filled. Input, Sent and Debug appear when they are asked for. One line
/// below gives the verdict, which is the only place for the first error. UI thread only.
class PreviewPane : public QWidget
{
    Q_OBJECT

public:
    enum Tab { Output, Changes, Maps, Log, Input, Sent, Debug };

    /// `previews` must outlive the pane.
    PreviewPane(Previews &previews, const PreviewCommands &commands, QWidget *parent = nullptr);

    /// Shows `session`, or says that there is no channel if it is null.
    void setSession(PreviewSession *session, const ScriptPosition &script);
    void showTab(Tab tab);
    /// Sets the editor of the script, which may be null.
    void setEditor(ScriptEditor *editor);
    /// See StageView::markTarget().
    void markTarget(const authoring::mapping::Path &target,
                    const authoring::mapping::Format &format, MarkedValues values);
    PreviewFooter *footer() const { return m_footer; }

protected:
    void showEvent(QShowEvent *event) override;
    void paintEvent(QPaintEvent *event) override;
    void changeEvent(QEvent *event) override;

private:
    QWidget *makeHeader(const PreviewCommands &commands);
    void addSideEffectMenu(QMenu *menu);
    PreviewMask currentMask() const;
    MetaDataId connector() const;
    const Message *message() const;
    void applyOptions();
    void limitHeight();
    void followDebugger();
    void showState();
    std::pair<QString, Token> status() const;
    void showResult();
    void showStatus();
    void showWarningMenu(const QPoint &position);
    /// Returns an empty string if status() has the reason.
    static QString expectedStatusText(MessageStatus status);
    QString missingResultText() const;
    bool hasSyntaxError() const;
    void showStage(Tab tab, const Message &message);

    Previews &m_previews;
    QPointer<PreviewSession> m_session;
    QPointer<ScriptEditor> m_editor;
    ScriptPosition m_script;
    std::optional<int> m_tabBeforeDebugging;
    QWidget *m_header = nullptr;
    QTabBar *m_tabs;
    const QAction &m_maximize; ///< While it is checked, only the verdict is shown.
    LinkButton *m_run = nullptr;
    LinkButton *m_debug = nullptr;
    LinkButton *m_restore = nullptr;
    PreviewBar *m_bar;
    QStackedWidget *m_pages;
    StageView *m_stage;
    PreviewList *m_changes;
    MapsPage *m_maps;
    PreviewList *m_log;
    DebuggerView *m_debugger;
    ElidedLabel *m_status;
    PreviewFooter *m_footer;
    bool m_isStatusInPane = false; ///< An error takes the place of the missing result.
};

} // namespace millrace::ui
