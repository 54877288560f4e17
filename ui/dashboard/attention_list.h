// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/attention.h"
#include "ui/core/navigation_target.h"

#include <QWidget>

#include <functional>

class QLabel;
class QTreeWidget;

namespace millrace::ui {

class ChannelCommands;
class ChannelList;

/// The list Needs attention: what is wrong, why, since when, for how many messages, and the action
/// that helps. It hides itself while it is empty, and follows Mask. UI thread only.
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

    Remedy remedyFor(const AttentionItem &item);
    QString whyText(const AttentionItem &item) const;
    void activate(int row, int column);
    void refresh();
    void fit();

    const ChannelList &m_channels;
    ChannelCommands &m_commands;
    std::vector<AttentionItem> m_items;
    QLabel *m_count = nullptr;
    QTreeWidget *m_table;
    bool m_isUpdating = false;
};

} // namespace millrace::ui
