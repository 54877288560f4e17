// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/latest_request.h"
#include "ui/common/document/channel_document.h"
#include "ui/common/document/step_edits.h"

#include <QThreadPool>
#include <QTimer>
#include <QWidget>

class QLabel;
class QStackedWidget;

namespace millrace::ui {

class RowForm;
class ScriptEditor;
class StepForm;

/// Shows the selected rule or step as its StepForm, as the RowForm while that is active, or as
/// its generated script.
///
/// The script is generated in the background; if that fails, the view shows the reason. The
/// document must outlive the pane. UI thread only.
class StepPane : public QWidget
{
    Q_OBJECT

public:
    explicit StepPane(ChannelDocument &document, QWidget *parent = nullptr);

    enum class Form { Shown, Hidden };
    /// Shows the step at `path`. Unless the RowForm is active, the pane is hidden if there is
    /// none, or if it would show only a StepForm that is not wanted.
    void show(const StepList &list, const StepPath &path, Form form);
    /// Writes pending edits to the document.
    void flush();
    void focusForm();
    StepForm *form() const { return m_form; }
    RowForm *rowForm() const { return m_rowForm; }
    /// Returns the script editor that is shown, or null if there is a form instead.
    ScriptEditor *editor() const;
    /// Shows the generated script at `line`.
    void showGeneratedLine(int line);
    /// Returns the commands for the step. Their objectName() is their ID.
    QList<QAction *> commands() const { return {m_changeKind, m_showGenerated}; }

Q_SIGNALS:
    /// Emitted when the view is switched, and when the script has been generated.
    void editorChanged();

private:
    const PropertyTree *step() const;
    void refresh();
    void chooseKind();
    void changeKind(StepKind kind);
    void showView();
    void generate();

    ChannelDocument &m_document;
    StepList m_list;
    StepPath m_path;
    Form m_wantedForm = Form::Shown;
    QAction *m_changeKind;
    QAction *m_showGenerated;
    QStackedWidget *m_stack;
    StepForm *m_form;
    RowForm *m_rowForm;
    QWidget *m_generated;
    QLabel *m_generatedNote;
    ScriptEditor *m_generatedScript;
    QTimer m_generateTimer{this};
    LatestRequest m_latest;
    int m_wantedLine = 0; ///< To be shown once the script has been generated.
    QThreadPool m_pool;
};

} // namespace millrace::ui
