// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/common/code_editor/reference_index.h"

#include <QWidget>

class QLabel;
class QPlainTextEdit;
class QTreeWidget;
class QTreeWidgetItem;

namespace millrace::ui {

class FilterEdit;
class LinkButton;

/// Shows a ReferenceIndex by group, or the results of a search in it, above the description and
/// the code of the current entry. Entries can be dragged into an editor.
///
/// The list is filled when it is shown. No operation can fail. UI thread only.
class ReferenceList : public QWidget
{
    Q_OBJECT

public:
    /// A narrow list stands beside an editor and inserts its entries. A wide one copies them, and
    /// has a column for their descriptions.
    enum class Width { Narrow, Wide };

    explicit ReferenceList(Width width, QWidget *parent = nullptr);

    /// See the constructor of ReferenceIndex.
    void setScope(CodeContext context, std::vector<CodeTemplateLibrary> libraries);

Q_SIGNALS:
    /// The user wants this entry. The code of a snippet ends with a line break.
    void chosen(const millrace::ui::ReferenceEntry &entry);

protected:
    void showEvent(QShowEvent *event) override;

private:
    QWidget *makeDetails(Width width);
    const ReferenceEntry *currentEntry() const;
    void chooseCurrent();
    void fill();
    void showEntries();
    void addRow(QTreeWidgetItem *parent, size_t entry);
    void showDetails();

    CodeContext m_context = CodeContext::None;
    std::vector<CodeTemplateLibrary> m_libraries;
    bool m_isFilled = false;
    ReferenceIndex m_index;
    FilterEdit *m_filter;
    QTreeWidget *m_tree;
    QLabel *m_title = nullptr;
    LinkButton *m_choose = nullptr;
    QLabel *m_detail = nullptr;
    QPlainTextEdit *m_code = nullptr;
};

} // namespace millrace::ui
