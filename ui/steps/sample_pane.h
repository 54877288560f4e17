// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/api/message_service.h"
#include "ui/document/channel_document.h"
#include "ui/document/step_edits.h"
#include "ui/steps/field_drag.h"
#include "ui/steps/sample_tree.h"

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
class SampleHighlighter;
class Previews;
class SampleMenu;

/// Shows the inbound or the outbound message of a filter or transformer as a tree, from which
/// fields can be dragged, and edits its data type and message template. A filter uses its
/// transformer's inbound template. The inbound tree is that of the channel's sample, and the
/// outbound one that of the template.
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
    /// Returns whether this is the outbound side, and it has no template to show or edit.
    bool isEmpty() const { return m_isEmpty; }
    /// A pane that is not open shows only its header and, if it is empty, a link to add a template.
    void setOpen(bool isOpen);
    bool isOpen() const;
    /// Adds commands to the context menu of the tree.
    void setFieldCommands(const QList<QAction *> &commands);
    /// Returns the selected field, if there is one.
    std::optional<FieldDrag> currentField() const;
    /// Like currentField(), but prefers SampleTreeModel::targetAt().
    std::optional<FieldDrag> currentTarget() const;
    /// Writes pending typing to the document now instead of after the usual delay.
    void flush();
    QTreeView *tree() const { return m_tree; }
    /// Describes the selected field for the status bar.
    QString fieldText() const;

    /// Returns the content of `message` that suits the given template, or an empty array if it has
    /// none.
    static QByteArray contentFor(const Message &message, const StepList &list, TemplateSide side);

Q_SIGNALS:
    /// The user wants `field` inserted at the caret of the step being edited.
    void insertRequested(const millrace::ui::FieldDrag &field);
    /// The user wants a new step for `field`.
    void stepRequested(const millrace::ui::FieldDrag &field);
    /// The user has dropped an inbound field on an outbound one.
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
    void fillTemplateMenu();
    void fillTypeMenu(QMenu *menu);
    void chooseFhirResource();
    QString nameOf(const char *part) const;
    const TransformerConfig *transformer() const;
    const DataTypeConfig &dataType() const;
    QByteArray content() const;
    QByteArray treeContent() const;
    void refresh();
    void updateEmpty();
    void textEdited();
    void edit(const QString &undoText, const ChannelDocument::Change &change,
              const QString &mergeKey = {});
    void take(const QByteArray &content, const QString &undoText, const QString &mergeKey = {});
    void takeMessage(const QByteArray &content, const QString &undoText);
    void parse();
    void offerOtherDataType();
    void showValues();
    void show(const Result<QByteArray> &serialized, SampleTree tree);
    void restoreRows(const QModelIndex &parent, const QString &current);
    void showState(const QString &sentence);
    void takeStored(MessageId messageId);
    void showTreeMenu(const QPoint &position);

    const TemplateSide m_side;
    Previews &m_previews;
    ChannelDocument &m_document;
    StepList m_list;
    QByteArray m_previewed;
    QList<QAction *> m_fieldCommands;
    QSet<QString> m_expanded; ///< The paths of the rows that are expanded, also in the next tree.
    bool m_isEmpty = false;
    DropDownButton *m_type = nullptr;
    QToolButton *m_collapse = nullptr;
    LinkButton *m_addTemplate = nullptr;
    SampleMenu *m_menu = nullptr; ///< The choice of a template. Null on the inbound side.
    QAction *m_showText = nullptr;
    FilterEdit *m_filter = nullptr;
    QTreeView *m_tree = nullptr;
    SampleTreeModel *m_model;
    QSortFilterProxyModel *m_proxy;
    QWidget *m_state = nullptr; ///< Shown instead of the tree.
    QLabel *m_stateText = nullptr;
    QLabel *m_textTitle = nullptr;
    QPlainTextEdit *m_text;
    SampleHighlighter *m_highlighter = nullptr;
    QSplitter *m_splitter;
    MessageBar *m_notice;
    MessageBar *m_treeWarning;
    QTimer m_textTimer{this};
    QTimer m_parseTimer{this};
    bool m_isReading = false;
    bool m_isTextWaiting = false;
    QByteArray m_shownContent;
    QString m_shownType; ///< The data type and settings that produced the tree.
    int m_round = 0; ///< Identifies stale results of parse().
    QThreadPool m_pool; ///< Destroyed first, which waits for the running parse.
};

} // namespace millrace::ui
