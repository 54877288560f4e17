// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/api/message_service.h"
#include "engine/base/latest_request.h"
#include "ui/common/document/channel_document.h"
#include "ui/common/document/step_edits.h"
#include "ui/editor/steps/field_drag.h"
#include "ui/editor/steps/format_tree.h"
#include "ui/editor/steps/template_commands.h"

#include <QThreadPool>
#include <QTimer>
#include <QWidget>

class QLabel;
class QMenu;
class QPlainTextEdit;
class QSortFilterProxyModel;
class QSplitter;
class QToolButton;
class QTreeView;

namespace millrace::ui {

class DropDownButton;
class FilterEdit;
class LinkButton;
class MessageBar;
class ContentHighlighter;
class Previews;

/// Shows the inbound or the outbound message of a filter or transformer as a tree, from which
/// fields can be dragged, and offers the TemplateCommands of that side. A filter uses its
/// transformer's inbound template. The inbound tree is that of the channel's sample, and the
/// outbound one that of the template. Both also have the fields that only their format knows.
///
/// Content is parsed in the background, and a parse error replaces the tree. Errors in loading a
/// file or stored message appear in a message bar. The constructor's references must outlive the
/// pane. UI thread only.
class SamplePane : public QWidget
{
    Q_OBJECT

public:
    SamplePane(TemplateSide side, Previews &previews, ChannelDocument &document,
               QWidget *parent = nullptr);

    /// Selects the filter or transformer that is shown.
    void setList(const StepList &list);
    /// Sets this side's content in the preview, or an empty array if there is none. The outbound
    /// tree takes only the values from it.
    void setPreviewed(const QByteArray &content);
    /// Sets the sample as the source receives it, before a batch splits it. It may be empty.
    void setUnsplitSample(const QByteArray &content) { m_commands->setUnsplitSample(content); }
    /// Returns whether the user can choose one message for each row.
    bool maySplitRows() const { return m_commands->maySplitRows(); }
    /// Returns the edit that does so, with the titles in the sample.
    std::function<Result<void>(PropertyTree &)> rowSplitter() const
    {
        return m_commands->rowSplitter();
    }
    /// Returns whether this is the outbound side, and it has no template to show or edit.
    bool isEmpty() const { return m_isEmpty; }
    /// A pane that is not open shows only its header and, if it is empty, a link to add a template.
    void setOpen(bool isOpen);
    bool isOpen() const;
    /// Adds commands to the context menu of the tree.
    void setFieldCommands(const QList<QAction *> &commands);
    /// Returns the selected field, if there is one.
    std::optional<FieldDrag> currentField() const;
    /// Returns the field at or on the way to the path of a table's row, or else an empty one.
    FieldDrag fieldAt(const mapping::Path &path) const;
    /// Returns the SampleTreeModel::textAt() of one of the tree's fields.
    std::optional<FieldDrag> textIn(const FieldDrag &field) const;
    /// Likewise, for SampleTreeModel::wholeTextAt().
    std::optional<FieldDrag> wholeTextIn(const FieldDrag &field) const;
    /// Likewise, for SampleTreeModel::repeatedLevels().
    std::vector<size_t> repeatedLevels(const mapping::Path &field) const;
    /// Returns the paths that rows of the table can use for the fields in the tree.
    std::vector<mapping::Path> fields() const { return m_model->fields(); }
    /// See SampleTreeModel::setDragText().
    void setDragText(const std::function<QString(const FieldDrag &)> &text)
    {
        m_model->setDragText(text);
    }
    /// Sets the paths that the generated rows name on this side. Their fields get a dot.
    void setRowFields(const std::vector<mapping::Path> &paths);
    /// Selects the fields at these paths, and scrolls to the last.
    void selectFields(const std::vector<mapping::Path> &paths);
    /// Opens an editor for the value of one of the tree's fields.
    void editValue(const FieldDrag &field);
    /// Sets the map entries that the inbound tree lists.
    void setVariables(const QMap<QString, QString> &variables);
    /// Writes pending typing to the document now instead of after the usual delay.
    void flush();
    QTreeView *tree() const { return m_tree; }
    /// Describes the selected field for the status bar.
    QString fieldText() const;

    /// While the debugger runs, a missing message does not mean that none arrives.
    void setDebugging(bool isDebugging);

Q_SIGNALS:
    /// The user wants `field` inserted at the caret of the step being edited.
    void insertRequested(const millrace::ui::FieldDrag &field);
    /// The user wants a new step for `field`.
    void stepRequested(const millrace::ui::FieldDrag &field);
    /// The user has typed the source of a target; see readSources().
    void valueTyped(const millrace::ui::FieldDrag &target, const QString &text);
    /// The user has dropped an inbound field on a target.
    void dropped(const millrace::ui::FieldDrag &source, const millrace::ui::FieldDrag &target);
    /// The user wants to see the properties of the data types.
    void dataTypesRequested();
    /// fieldText() changed.
    void fieldChanged();
    /// The user has typed or loaded the inbound template.
    void inboundEdited();
    void emptyChanged();
    /// The user wants the opposite of isOpen().
    void collapseClicked();

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;
    void hideEvent(QHideEvent *event) override;

private:
    QWidget *makeHeader();
    QWidget *makeTree();
    QString typeLabel() const;
    TreeOptions treeOptions() const;
    bool turnPage(const QModelIndex &row, int direction);
    void expandNewRows(const SampleTree &tree);
    void showTree();
    void expandMatches(const QModelIndex &parent);
    QString nameOf(const char *part) const;
    void refresh();
    void updateEmpty();
    void textEdited();
    void parse();
    void showValues();
    void show(const Result<QByteArray> &serialized, SampleTree tree);
    void restoreRows(const QModelIndex &parent, const std::optional<QString> &current);
    void showState(const QString &sentence);
    void showTreeMenu(const QPoint &position);

    const TemplateSide m_side;
    Previews &m_previews;
    ChannelDocument &m_document;
    StepList m_list;
    QList<QAction *> m_fieldCommands;
    QSet<QString> m_expanded; ///< The paths of the rows that are expanded, also in the next tree.
    QSet<QString> m_opened; ///< Those that expandNewRows() has expanded.
    bool m_isEmpty = false;
    bool m_isDebugging = false;
    std::vector<mapping::Path> m_rowFields;
    QMap<QString, QString> m_variables;
    int m_csvRow = 0;
    std::optional<SampleTree> m_parsed; ///< Without the variables. Unset if no tree is shown.
    TreeOptions m_shownOptions;
    DropDownButton *m_type = nullptr;
    QToolButton *m_collapse = nullptr;
    LinkButton *m_addTemplate = nullptr;
    FilterEdit *m_filter = nullptr;
    QTreeView *m_tree = nullptr;
    SampleTreeModel *m_model;
    QSortFilterProxyModel *m_proxy;
    QWidget *m_state = nullptr; ///< Shown instead of the tree.
    QLabel *m_stateText = nullptr;
    QLabel *m_textTitle = nullptr;
    QPlainTextEdit *m_text;
    ContentHighlighter *m_highlighter = nullptr;
    QSplitter *m_splitter;
    MessageBar *m_notice;
    MessageBar *m_treeWarning;
    TemplateCommands *m_commands;
    QTimer m_textTimer{this};
    QTimer m_parseTimer{this};
    bool m_isReading = false;
    bool m_isTextWaiting = false;
    QByteArray m_shownContent;
    QString m_shownType; ///< The data type and settings that produced the tree.
    LatestRequest m_latest; ///< Identifies stale results of parse().
    QThreadPool m_pool; ///< Destroyed first, which waits for the running parse.
};

} // namespace millrace::ui
