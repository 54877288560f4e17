// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/queries/message_reports.h"

#include <QHash>
#include <QTreeWidget>

namespace millrace::ui {

/// Lists the errors and warnings of a search by cause. It loads nothing itself, and follows Mask.
/// UI thread only.
class ErrorGroupsView : public QTreeWidget
{
    Q_OBJECT

public:
    enum Column { Unresolved, Count, Channel, Connector, Where, First, Last, Error };

    explicit ErrorGroupsView(QWidget *parent = nullptr);

    /// Replaces the rows, and selects the same group as before, or else the first. The Channel
    /// column is hidden if `channelNames` is empty.
    void setGroups(std::vector<ErrorGroup> groups, const QHash<ChannelId, QString> &channelNames);
    /// Returns the selected group, or null.
    const ErrorGroup *currentGroup() const;

Q_SIGNALS:
    void currentGroupChanged();
    /// The user wants to list the messages of currentGroup(), or only its unresolved ones.
    void messagesRequested();
    void failuresRequested();
    /// The user wants to open the script line of currentGroup().
    void lineRequested();

private:
    void showErrorTexts();
    void openCell(int column);

    std::vector<ErrorGroup> m_groups;
};

} // namespace millrace::ui
