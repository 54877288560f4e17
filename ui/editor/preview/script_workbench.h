// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/editor/preview/preview_commands.h"
#include "ui/editor/preview/preview_pane.h"
#include "ui/editor/preview/script_marks.h"

#include <QPointer>
#include <QWidget>

class QSplitter;

namespace millrace::ui {

class ReferenceList;
class ScriptEditor;
struct ReferenceEntry;

/// Surrounds the editing area of a page with a PreviewPane and the script reference, and shows the
/// values, errors and breakpoints of the current script in its editor.
///
/// The page must add commands() to its own. They are disabled while the workbench is hidden. Errors
/// appear in the pane. UI thread only.
class ScriptWorkbench : public QWidget
{
    Q_OBJECT

public:
    /// Takes the place of `content` in its parent, which must be a QSplitter, and takes ownership
    /// of it. `channel` is empty for code that channels share. `previews` must outlive the
    /// workbench.
    ScriptWorkbench(Previews &previews, const ChannelId &channel, QWidget *content);
    ~ScriptWorkbench() override;

    /// Sets the script that is being edited. `editor` is null if the user sees a form instead.
    void setScript(const EditedScript &script, ScriptEditor *editor);
    /// Places breakpoints and results anew, after the editor has been given another text.
    void reloadMarks();
    /// Hides the preview until the next setScript().
    void clearScript();
    /// Restricts the channels on which shared code can run.
    void setChannelFilter(std::function<bool(const ChannelId &)> accepts);

    QList<QAction *> commands() const { return m_commands.all(); }
    PreviewPane *pane() const { return m_pane; }

    /// Returns the checkable commands that show the reference and maximize the script.
    QAction *referenceCommand() const { return m_commands.reference; }
    QAction *maximizeCommand() const { return m_commands.maximize; }
    /// Makes the reference appear in the layout of `holder`, instead of beside the content.
    void setReferenceHolder(QWidget *holder) { m_referenceHolder = holder; }
    static constexpr int usualPanePercentage = 30;
    /// Sets the preview's least share of the height. It also gets what a short script leaves.
    /// Neither applies once the user has chosen a share.
    void setPanePercentage(int percentage);
    /// Sets the pixels that content without a script needs, so that the preview gets the rest. With
    /// 0, the preview keeps its share.
    void setContentHeight(int height);

    /// Returns whether the script has the whole page. That ends when another script is set.
    bool isScriptMaximized() const { return m_commands.maximize->isChecked(); }
    /// Gives the page back to the other panes.
    void restorePage() { m_commands.maximize->setChecked(false); }
    /// Hides `widget`, which is otherwise always shown, while the script has the whole page.
    void hideWhileMaximized(QWidget *widget) const;

Q_SIGNALS:
    /// isScriptMaximized() has changed.
    void maximizedChanged();
    /// The user has chosen a snippet, but there is no editor. It goes into one that is set before
    /// this signal returns.
    void scriptNeeded();

protected:
    void showEvent(QShowEvent *event) override;
    void hideEvent(QHideEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;

private:
    void connectCommands();
    void updateCommands();
    void followScriptLength();
    void shareHeight();
    void shareHeightLater();
    void chooseSession();
    ChannelId sharedChannel() const;
    void setViewing(PreviewSession *session);
    void setEditor(ScriptEditor *editor);
    void debug(DebugStep step);
    void toggleBreakpoint(int line);
    void askForCondition();
    void showState();
    void showMarks();
    void showProblems();
    void showBreakpoints();
    void followMaximize();
    void showVariable(const QString &name, const QPoint &globalPosition);
    void showReference();
    void insertFromReference(const ReferenceEntry &entry);
    void updateReference();

    Previews &m_previews;
    const ChannelId m_channel;
    std::function<bool(const ChannelId &)> m_accepts;
    const PreviewCommands m_commands;
    std::optional<EditedScript> m_script;
    QPointer<ScriptEditor> m_editor;
    PreviewSession *m_session = nullptr;
    PreviewSession *m_viewed = nullptr; ///< The session that counts this workbench as a view.
    bool m_showsContinue = false; ///< Whether the command that starts debugging has that icon.
    QSplitter *m_rows;
    int m_panePercentage = 0;
    int m_contentHeight = 0;
    int m_reservedLines = 0; ///< For the longest script that has been shown of the current list.
    QSplitter *m_columns;
    PreviewPane *m_pane;
    QWidget *m_referenceHolder = nullptr;
    ReferenceList *m_reference = nullptr; ///< Created when it is first shown.
};

} // namespace millrace::ui
