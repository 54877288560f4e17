// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/message_jobs.h"
#include "ui/messages/browser/job_scope.h"

#include <QWidget>

class QCheckBox;
class QComboBox;
class QLabel;

namespace millrace::ui {

class LinkButton;

/// The part of the Reprocess panel that groups a repair's messages by whether the receiver has
/// them, lets the user choose among the groups, and warns of outdated messages. It has no height
/// while there is nothing to choose. No operation can fail. UI thread only.
class RepairChoices : public QWidget
{
    Q_OBJECT

public:
    explicit RepairChoices(const JobScope &scope, QWidget *parent = nullptr);

    /// Shows the figures of `plans`, and keeps the choices.
    void setPlans(const std::vector<ReprocessPlan> &plans);
    /// Puts the choices into the request for one channel.
    void applyTo(ReprocessRequest &request) const;

Q_SIGNALS:
    /// The user has changed a choice, so the plans are out of date.
    void changed();
    /// The user wants the list to show the messages that match `filter`.
    void filterRequested(const QString &filter);

private:
    using MessagesByChannel = std::map<ChannelId, PlannedMessages>;

    struct Group
    {
        QCheckBox *box = nullptr;
        QLabel *count = nullptr;
        std::vector<QWidget *> widgets;
        MessagesByChannel messages;
    };

    QWidget *createOutdatedRow();
    LinkButton *createShowLink(const MessagesByChannel &messages);
    QString filterFor(const ChannelId &channel, const PlannedMessages &messages) const;
    void offerKeyColumns(const std::vector<ReprocessPlan> &plans);

    const JobScope m_scope;
    std::map<SendResult, Group> m_groups;
    MessagesByChannel m_outdated;
    std::optional<QString> m_keyColumn; ///< Unset until the user chooses one.
    bool m_leavesOutOutdated = false;
    QWidget *m_outdatedRow = nullptr;
    QLabel *m_outdatedText = nullptr;
    LinkButton *m_leaveOut = nullptr;
    QWidget *m_keyRow = nullptr;
    QComboBox *m_keyColumns = nullptr;
};

} // namespace millrace::ui
