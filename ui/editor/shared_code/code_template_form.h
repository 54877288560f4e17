// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/latest_request.h"
#include "ui/editor/shared_code/code_libraries.h"

#include <QWidget>

class QCheckBox;
class QComboBox;
class QLabel;
class QLineEdit;

namespace millrace::ui {

class ErrorLine;
class MoreLine;
class ScriptEditor;

/// Edits the name, type, contexts and code of a code template. Each change is an undo step in
/// CodeLibraries.
///
/// An empty or duplicate name is reported next to the name field, and syntax errors in the editor.
/// UI thread only.
class CodeTemplateForm : public QWidget
{
    Q_OBJECT

public:
    /// `libraries` must outlive the form.
    explicit CodeTemplateForm(CodeLibraries &libraries, QWidget *parent = nullptr);

    /// Shows the given template. An unknown ID leaves the fields unchanged.
    void setTemplate(const QString &id);
    /// Focuses the name field and selects its text.
    void selectName();
    ScriptEditor *editor() const { return m_editor; }
    /// Returns the widgets around the editor.
    const QWidgetList &surroundings() const { return m_surroundings; }

private:
    QWidget *buildHeader();
    QWidget *buildContexts();
    void showTemplate();
    void showNameProblem();
    void showContexts(const CodeTemplate &codeTemplate);
    void updateCompletions();
    void contextsClicked();
    void edit(const QString &text, const std::function<void(CodeTemplate &)> &change,
              const QString &mergeKey = {});

    struct ContextGroup
    {
        QCheckBox *all = nullptr;
        std::vector<std::pair<CodeContext, QCheckBox *>> boxes;
    };

    CodeLibraries &m_libraries;
    QString m_id;
    QLineEdit *m_name = nullptr;
    ErrorLine *m_nameProblem = nullptr;
    QComboBox *m_type = nullptr;
    MoreLine *m_contextLine = nullptr;
    QLabel *m_typeText = nullptr;
    ScriptEditor *m_editor = nullptr;
    QWidgetList m_surroundings;
    std::vector<ContextGroup> m_contexts;
    std::vector<CodeTemplate> m_offered; ///< The source of function completions.
    LatestRequest m_offerRequest;
    bool m_isShowing = false;
};

} // namespace millrace::ui
