// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/document/channel_document.h"
#include "ui/document/step_edits.h"

#include <QThreadPool>
#include <QTimer>
#include <QWidget>

class QComboBox;
class QLabel;
class QLineEdit;
class QStackedWidget;

namespace millrace::ui {

class ScriptEditor;
class SegmentedSwitch;
class StepForm;

/// Shows the selected rule or step: its number, name and type above either its StepForm or its
/// generated script.
///
/// The script is generated in the background; if that fails, the view shows the reason. The
/// document must outlive the pane. UI thread only.
class StepPane : public QWidget
{
    Q_OBJECT

public:
    explicit StepPane(ChannelDocument &document, QWidget *parent = nullptr);

    /// Shows the step at `path`, or a placeholder if `path` is empty.
    void show(const StepList &list, const StepPath &path);
    /// Writes pending edits to the document.
    void flush();
    void focusForm();
    StepForm *form() const { return m_form; }
    /// Returns the script editor that is shown, or null if there is a form instead.
    ScriptEditor *editor() const;
    /// Shows the generated script at `line`.
    void showGeneratedLine(int line);

Q_SIGNALS:
    /// Emitted when the user switches the view, and when the script has been generated.
    void editorChanged();

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;
    void paintEvent(QPaintEvent *event) override;

private:
    enum View { Form, Generated };
    QWidget *makeHeader();
    const PropertyTree *step() const;
    void refresh();
    void fillKinds();
    void changeName();
    void changeKind();
    void showView();
    void generate();

    ChannelDocument &m_document;
    StepList m_list;
    StepPath m_path;
    QWidget *m_header = nullptr;
    QLabel *m_number = nullptr;
    QLineEdit *m_name = nullptr;
    QComboBox *m_kind = nullptr;
    SegmentedSwitch *m_view = nullptr;
    QStackedWidget *m_stack;
    StepForm *m_form;
    QWidget *m_generated;
    QLabel *m_generatedNote;
    ScriptEditor *m_generatedScript;
    QLabel *m_nothing;
    QTimer m_generateTimer{this};
    int m_generation = 0;
    int m_wantedLine = 0; ///< To be shown once the script has been generated.
    QThreadPool m_pool;
};

} // namespace millrace::ui
