// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/editor/problems/problem_model.h"

#include <QWidget>

class QLabel;
class QPushButton;
class QTreeView;

namespace millrace::ui {

class ChannelCommands;
class EmptyState;
class FilterEdit;
class ProblemProxy;
class SegmentedSwitch;

/// The Problems panel: errors and warnings grouped by channel, with a remedy for each, and with
/// severity and text filters.
///
/// A button tests the connections of the current channel's destinations, and failures appear in the
/// list. The panel has no errors of its own. UI thread only.
class ProblemsPanel : public QWidget
{
    Q_OBJECT

public:
    /// `problems` and `commands` must outlive the panel.
    ProblemsPanel(ProblemList &problems, const ChannelCommands &commands,
                  QWidget *parent = nullptr);
    ~ProblemsPanel() override;

    QTreeView *view() const { return m_view; }
    /// Shows these problems, and keeps them with a check mark when they are solved, until the panel
    /// is closed.
    void showChecklist(const ProblemModel::Checklist &checklist);

Q_SIGNALS:
    /// Emitted when the user clicks a row or presses Enter, with the location to open.
    void navigationRequested(const millrace::ui::NavigationTarget &location);
    /// Emitted when the user clicks the remedy of a problem, or presses Space.
    void remedyRequested(const QString &channelId, const millrace::ChannelProblem &problem);

protected:
    void hideEvent(QHideEvent *event) override;
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    void makeHeader();
    void makeView();
    void activate(const QModelIndex &index);
    void requestRemedy(const QModelIndex &index);
    void showMenu(const QPoint &position);
    void clearFilters();
    void copySelected() const;
    void refresh();
    /// Returns the channel of the current row, or else the one selected in the UI, or an empty ID.
    ChannelId currentChannel() const;
    void checkDestinations();

    ProblemList &m_problems;
    const ChannelCommands &m_commands;
    ProblemModel *m_model;
    ProblemProxy *m_proxy;
    FilterEdit *m_filter;
    SegmentedSwitch *m_severities;
    QPushButton *m_check;
    QTreeView *m_view;
    QWidget *m_noMatch; ///< Says that the filters hide all problems.
    QLabel *m_noMatchText;
    EmptyState *m_empty;
};

} // namespace millrace::ui
