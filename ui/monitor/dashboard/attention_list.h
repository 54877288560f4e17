// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/common/core/navigation_target.h"
#include "ui/monitor/dashboard/attention_causes.h"

#include <QSet>
#include <QWidget>

#include <functional>

class QLabel;
class QTreeWidget;

namespace millrace::ui {

class ChannelCommands;
class ChannelList;

/// The list Needs attention: what is wrong, why, since when, for how many messages, and the action
/// that helps. A cause has one row, followed by what it holds up. It hides itself while it is
/// empty, and follows Mask. UI thread only.
class AttentionList : public QWidget
{
    Q_OBJECT

public:
    enum Column { What, Why, When, HowMany, FirstMessage, Action, ColumnCount };

    /// `channels` and `commands` must outlive this object.
    AttentionList(const ChannelList &channels, ChannelCommands &commands, QWidget *parent);

    void setItems(const std::vector<AttentionItem> &items);
    /// Removes the highlight, because something else has been selected.
    void clearSelection();

Q_SIGNALS:
    void navigationRequested(const millrace::ui::NavigationTarget &target);
    /// Emitted when the user selects a row.
    void itemSelected(const millrace::AttentionItem &item);

protected:
    void resizeEvent(QResizeEvent *event) override;
    void showEvent(QShowEvent *event) override;

private:
    struct Remedy
    {
        QString text;
        std::function<void()> run;
    };

    struct Row : AttentionCause
    {
        bool isHeldUp = false; ///< It belongs to the nearest cause above it.
    };

    void listCauses();
    bool isUnfolded(const AttentionCause &cause) const;
    void toggle(const QString &key);
    QString linkText(const Row &row) const;
    Remedy remedyFor(const Row &row);
    Remedy remedyFor(const AttentionItem &item);
    QString whyText(const AttentionItem &item) const;
    void activate(int row, int column);
    void refresh();
    void fit();

    const ChannelList &m_channels;
    ChannelCommands &m_commands;
    std::vector<AttentionCause> m_causes;
    std::vector<Row> m_rows;
    QSet<QString> m_toggled; ///< The causes that the user has folded or unfolded.
    QLabel *m_count = nullptr;
    QTreeWidget *m_table;
    bool m_isUpdating = false;
};

} // namespace millrace::ui
