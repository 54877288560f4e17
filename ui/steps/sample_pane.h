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

class FilterEdit;
class LinkButton;
class MessageBar;
class SampleHighlighter;
class SegmentedSwitch;

/// Edits a transformer's inbound and outbound message templates and shows them as a tree, from
/// which fields can be dragged into scripts and the step list. A filter uses its transformer's
/// inbound template.
///
/// Templates are parsed in the background, and a parse error replaces the tree. Errors in loading a
/// file or stored message appear in a message bar. The constructor's references must outlive the
/// pane. UI thread only.
class SamplePane : public QWidget
{
    Q_OBJECT

public:
    SamplePane(MessageService &messageService, ChannelDocument &document,
               QWidget *parent = nullptr);

    /// Selects the filter or transformer whose templates are shown.
    void setList(const StepList &list);
    void setSide(TemplateSide side);
    TemplateSide side() const { return m_side; }
    /// Writes pending typing to the document now instead of after the usual delay.
    void flush();
    QTreeView *tree() const { return m_tree; }
    /// Describes the selected field for the status bar.
    QString fieldText() const;

    /// Returns the content of `message` that suits the given template, or an empty array if it has
    /// none.
    static QByteArray contentFor(const Message &message, const StepList &list, TemplateSide side);

Q_SIGNALS:
    /// The user wants `field` inserted into the step being edited.
    void insertRequested(const millrace::ui::FieldDrag &field);
    /// The user wants a new step for `field`.
    void stepRequested(const millrace::ui::FieldDrag &field);
    /// fieldText() changed.
    void fieldChanged();
    /// The user has typed or loaded the inbound template.
    void inboundEdited();

protected:
    void paintEvent(QPaintEvent *event) override;
    bool eventFilter(QObject *watched, QEvent *event) override;
    void hideEvent(QHideEvent *event) override;

private:
    QWidget *makeHeader();
    QWidget *makeTree();
    const TransformerConfig *transformer() const;
    QByteArray content() const;
    void refresh();
    void textEdited();
    void take(const QByteArray &content, const QString &undoText, const QString &mergeKey = {});
    void parse();
    void show(const Result<QByteArray> &serialized, SampleTree tree);
    void showState(const QString &sentence);
    void takeStored(MessageId messageId);
    void showTreeMenu(const QPoint &position);
    FieldDrag currentField() const;

    MessageService &m_messageService;
    ChannelDocument &m_document;
    StepList m_list;
    TemplateSide m_side = TemplateSide::Inbound;
    SegmentedSwitch *m_sides = nullptr;
    QToolButton *m_take = nullptr;
    QMenu *m_storedMenu = nullptr;
    FilterEdit *m_filter = nullptr;
    QTreeView *m_tree = nullptr;
    SampleTreeModel *m_model;
    QSortFilterProxyModel *m_proxy;
    QWidget *m_state = nullptr; ///< Shown instead of the tree.
    QLabel *m_stateText = nullptr;
    LinkButton *m_stateLink = nullptr;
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
