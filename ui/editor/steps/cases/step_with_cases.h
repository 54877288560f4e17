// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/common/document/step_edits.h"

#include <QSplitter>

class QAction;

namespace millrace::ui {

class CaseSet;
class CasesPane;
class LinkButton;
class PaneHeader;
class PreviewSession;
class StepPane;

/// Shows a StepPane with its cases to the right, and is hidden with that pane.
///
/// Where they would take the width that the form or the script needs, the cases are shown only on
/// request, and a link says how many would fail. No operation can fail. UI thread only.
class StepWithCases : public QSplitter
{
    Q_OBJECT

public:
    /// Takes ownership of `step`, and adds the link to `header`. `session` must outlive this.
    StepWithCases(StepPane &step, PreviewSession &session, PaneHeader &header, QWidget *parent);
    ~StepWithCases() override;

    /// Sets the selected step, whose path may be empty.
    void setStep(const StepList &list, const StepPath &path);
    /// Hides the cases while a script has the whole page.
    void setMaximized(bool isMaximized);
    /// Returns the checkable command that shows the cases. Its objectName() is its ID.
    QAction *command() const { return m_command; }

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;
    void showEvent(QShowEvent *event) override;
    void hideEvent(QHideEvent *event) override;

private:
    void arrange();

    StepPane &m_step;
    CaseSet *m_cases;
    CasesPane *m_pane;
    QAction *m_command;
    LinkButton *m_link;
    std::optional<bool> m_isWanted; ///< Set once the user has chosen.
    bool m_hasStep = false;
    bool m_isMaximized = false;
    bool m_isResized = false; ///< Whether the user has moved the divider.
};

} // namespace millrace::ui
