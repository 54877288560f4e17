// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/when_ready.h"
#include "ui/common/core/state_model.h"
#include "ui/common/theme/tokens.h"

#include <QTimer>
#include <QWidget>

#include <utility>
#include <vector>

class QHBoxLayout;
class QLabel;
class QSortFilterProxyModel;
class QTableView;

namespace millrace::ui {

class EmptyState;
class FilterEdit;

/// The base class of tool panes that show current engine state in a filterable table. It calls
/// read() once a second while visible.
///
/// It displays no errors: the previous rows remain until a subclass calls setRows(). UI thread
/// only.
class StatePanel : public QWidget
{
    Q_OBJECT

public:
    /// What the EmptyState says while there are no rows.
    struct EmptyText
    {
        QString iconName;
        QString title;
        QString text;
    };
    /// The pane's labels and columns. See StateModel for `numbers` and `link`.
    struct Form
    {
        QString name; ///< The prefix of object names and settings keys.
        QString title; ///< The accessible name.
        EmptyText empty;
        QStringList columns;
        QList<double> widths; ///< For all columns but the last.
        QList<int> numbers = {};
        int link = -1;
    };
    StatePanel(const Form &form, QWidget *parent = nullptr);
    ~StatePanel() override;

    QTableView *view() const { return m_view; }
    StateModel *model() const { return m_model; }

Q_SIGNALS:
    void navigationRequested(const millrace::ui::NavigationTarget &location);

protected:
    /// Fetches the state and calls setRows(), immediately or asynchronously.
    virtual void read() = 0;
    /// Calls `request`, unless the previous one is still running, and passes the value of the
    /// Result that its future delivers to `show`. After an error, the panel keeps its old rows.
    template<typename Request, typename Show>
    void readOnce(Request request, Show show)
    {
        if (std::exchange(m_isReading, true))
            return;
        const auto onResult = [this, show](const auto &result) {
            m_isReading = false;
            if (result)
                show(*result);
        };
        whenReady(this, request(), onResult, [this] { m_isReading = false; });
    }
    void setRows(std::vector<StateRow> rows);
    /// Returns the selected row, or null.
    const StateRow *current() const;
    /// Returns the row with the filter, to which a subclass may add buttons.
    QHBoxLayout *head() const { return m_head; }
    /// Returns the table's container, to which a subclass may add a detail view.
    QWidget *body() const { return m_body; }
    void showEvent(QShowEvent *event) override;
    void hideEvent(QHideEvent *event) override;

private:
    void open(const QModelIndex &index);
    void showEmptyState();

    QString m_settingsKey;
    int m_link;
    StateModel *m_model;
    QSortFilterProxyModel *m_proxy;
    FilterEdit *m_filter;
    QWidget *m_body;
    QTableView *m_view;
    QLabel *m_noMatch;
    EmptyState *m_empty;
    QTimer m_timer;
    QHBoxLayout *m_head = nullptr;
    bool m_isReading = false;
};

} // namespace millrace::ui
