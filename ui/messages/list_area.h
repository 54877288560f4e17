// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QWidget>

class QLabel;
class QMenu;
class QStackedWidget;

namespace millrace::ui {

class ErrorGroupsView;
class FacetPanel;
class LinkButton;
class MessageListModel;
class MessageTableView;
class StatusLegend;

/// The upper part of the Message Browser: the table of messages, the errors by cause, or the reason
/// why there are none, above the legend and beside the facets. UI thread only.
class ListArea : public QWidget
{
    Q_OBJECT

public:
    /// The links below a notice. Each value includes those before it.
    enum class Links { None, ClearFilter, WiderSearch };

    /// `model` must outlive the area.
    explicit ListArea(MessageListModel &model, QWidget *parent = nullptr);

    MessageTableView *table() const { return m_table; }
    ErrorGroupsView *errorGroups() const { return m_errorGroups; }
    StatusLegend *legend() const { return m_legend; }
    void showTable();
    void showErrorGroups();
    void showNotice(const QString &text, Links links);
    /// Puts `facets` at the left, and `removals` below a notice that has links. Takes ownership.
    void addSearchAids(FacetPanel *facets, QWidget *removals);
    /// Fills `menu` with the entries that show and hide the columns and the legend.
    void fillColumnMenu(QMenu *menu);

    /// Returns whether the table is shown and waits for its first rows.
    bool awaitsRows() const;
    /// Returns the height for the rows that there are, within `limit` pixels if that leaves room
    /// for `leastRows`.
    int heightWithin(int limit, int leastRows) const;

Q_SIGNALS:
    /// heightWithin() may have changed.
    void heightChanged();
    void clearFilterRequested();
    void widerSearchRequested();

protected:
    void resizeEvent(QResizeEvent *event) override;

private:
    QWidget *buildNotice();

    MessageTableView *m_table;
    ErrorGroupsView *m_errorGroups;
    StatusLegend *m_legend;
    QStackedWidget *m_stack;
    QWidget *m_notice = nullptr;
    QLabel *m_text = nullptr;
    LinkButton *m_clearFilter = nullptr;
    LinkButton *m_widerSearch = nullptr;
    FacetPanel *m_facets = nullptr;
    QWidget *m_removals = nullptr;
};

} // namespace millrace::ui
