// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/queries/message_jobs.h"
#include "ui/messages/job_scope.h"

#include <QWidget>

class QCheckBox;
class QLabel;
class QVBoxLayout;

namespace millrace::ui {

class DropDownButton;
class LinkButton;

using MessagesByChannel = std::map<ChannelId, PlannedMessages>;

/// Returns the filter that lists the IDs of `messages` in the browser that `scope` is from.
QString filterFor(const ChannelId &channel, const PlannedMessages &messages, const JobScope &scope);
/// Calls `apply` with the filter for `messages`. IDs are unique only within a channel, so if there
/// are several, the user first chooses one in a menu below `link`.
void chooseFilter(QWidget *link, const MessagesByChannel &messages, const JobScope &scope,
                  const std::function<void(const QString &)> &apply);

/// The part of the Reprocess form that groups the messages by whether the receiver has them, and
/// lets the user choose among the groups. No operation can fail. UI thread only.
class ReprocessGroups : public QWidget
{
    Q_OBJECT

public:
    explicit ReprocessGroups(const JobScope &scope, QWidget *parent = nullptr);

    /// Shows the figures of `plans`, and keeps the choices.
    void setPlans(const std::vector<ReprocessPlan> &plans);
    /// Shows `text` in place of the preview of the copies, until their plans have one.
    void setPreviewNotice(const QString &text);
    /// Returns the warnings about the chosen messages, for the form to place below its choices.
    QWidget *remarks() const { return m_remarks; }
    /// Checks the groups that a new scope starts with, without emitting changed().
    void resetChoices(ReprocessRequest::Waiting waiting, ReprocessRequest::TakenOut takenOut);
    /// Returns whether the messages that have not failed are to be copied.
    bool includesCopies() const;
    /// Puts the choices into the request for one channel.
    void applyTo(ReprocessRequest &request) const;

Q_SIGNALS:
    /// The user has changed a choice, so the plans are out of date.
    void changed();
    /// The user wants the list to show the messages that match `filter`.
    void filterRequested(const QString &filter);
    /// The user wants the failures closed that are possibly replaced.
    void resolveRequested(const std::vector<millrace::ResolveRequest> &requests);
    /// The user wants to see the ReprocessPreview::examples of the copies, whose `plans` these are.
    void comparisonRequested(const std::vector<millrace::ReprocessPlan> &plans);

private:
    /// A line that counts some messages of the plans. It is hidden if there are none.
    struct Remark
    {
        QWidget *row = nullptr;
        QLabel *text = nullptr;
        QCheckBox *toggle = nullptr; ///< Null unless the user can choose whether to send them.
        MessagesByChannel messages;

        void show(const std::vector<ReprocessPlan> &plans, PlannedMessages ReprocessPlan::*member,
                  const QString &pattern);
    };

    struct Group
    {
        QCheckBox *box = nullptr;
        QLabel *count = nullptr;
        LinkButton *link = nullptr;
        QLabel *note = nullptr;
        QWidget *widget = nullptr;
        QVBoxLayout *details = nullptr; ///< Indented below the box.
        MessagesByChannel messages;

        void setNote(const QStringList &lines);
        void setMessages(MessagesByChannel all); ///< Hides the group if there are none.
    };

    void addGroup(Group &group, const QString &name, const QString &label, const QString &help);
    void addReplacedGroup();
    void addPreviewOfCopies();
    void createRemarks();
    void showCopies(const std::vector<ReprocessPlan> &plans);
    void showRemarks(const std::vector<ReprocessPlan> &plans);
    void offerKeyColumns(const std::vector<ReprocessPlan> &plans);
    void showReplacements();
    void showPossiblyReplaced(const std::vector<ReprocessPlan> &plans);
    /// If `isLeftOut` is not null, the remark gets a check box that toggles it.
    QWidget *createRemark(Remark &remark, const QString &name, bool *isLeftOut);
    LinkButton *createShowLink(const MessagesByChannel &messages);

    const JobScope m_scope;
    std::map<SendResult, Group> m_groups;
    Group m_waiting;
    Group m_takenOut;
    Group m_replaced;
    Group m_copies;
    std::vector<ReprocessPlan> m_plansOfCopies;
    QLabel *m_preview = nullptr;
    LinkButton *m_compare = nullptr;
    QWidget *m_remarks = nullptr;
    QStringList m_replacements; ///< See replacementFacts().
    LinkButton *m_allReplacements = nullptr;
    bool m_showsAllReplacements = false;
    LinkButton *m_resolveReplaced = nullptr;
    std::vector<ResolveRequest> m_resolutions; ///< What that link asks for.
    Remark m_outdated;
    Remark m_corrected;
    Remark m_resent;
    bool m_leavesOutOutdated = false;
    bool m_leavesOutResent = true;
    QLabel *m_newerUnchecked = nullptr;
    QWidget *m_uncheckedRow = nullptr;
    DropDownButton *m_keyColumnButton = nullptr;
    std::optional<QString> m_keyColumn; ///< Unset until the user chooses one.
};

} // namespace millrace::ui
