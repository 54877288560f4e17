// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/code_template.h"

#include <QWidget>

class QLabel;
class QTreeWidget;

namespace millrace::ui {

class FilterEdit;

/// A searchable list of what scripts can use: the user's code templates, the variables and
/// functions of the API, and the members of its types. Entries can be dragged into an editor.
///
/// The list is filled when it is shown. No operation can fail. UI thread only.
class ReferenceList : public QWidget
{
    Q_OBJECT

public:
    /// Whether descriptions have a column, or are only shown for the current entry.
    enum class Width { Narrow, Wide };

    explicit ReferenceList(Width width, QWidget *parent = nullptr);

    /// Lists the templates of `libraries` and the API that are available in `context`.
    /// CodeContext::None lists everything.
    void setScope(CodeContext context, std::vector<CodeTemplateLibrary> libraries);

Q_SIGNALS:
    /// The user double-clicked an entry or pressed Enter on it.
    void chosen(const QString &code);

protected:
    void showEvent(QShowEvent *event) override;

private:
    void fill();
    void filter();

    CodeContext m_context = CodeContext::None;
    std::vector<CodeTemplateLibrary> m_libraries;
    bool m_isFilled = false;
    FilterEdit *m_filter;
    QTreeWidget *m_tree;
    QLabel *m_detail;
};

} // namespace millrace::ui
