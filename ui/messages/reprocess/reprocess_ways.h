// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/queries/message_jobs.h"
#include "ui/messages/job_scope.h"
#include "ui/messages/reprocess/reprocess_plan_text.h"

#include <QWidget>

class QButtonGroup;
class QCheckBox;
class QLabel;
class QVBoxLayout;

namespace millrace::ui {

class LinkButton;

/// The part of the Reprocess form in which the user chooses how failures are sent again. It says
/// when to use each way and what speaks against it, and hides itself while no failure is included.
/// No operation can fail. UI thread only.
class ReprocessWays : public QWidget
{
    Q_OBJECT

public:
    explicit ReprocessWays(const JobScope &scope, QWidget *parent = nullptr);

    /// Shows the facts of `plans`. Forgets the user's choice if it has become impossible.
    void setPlans(std::vector<ReprocessPlan> plans);
    /// Shows `text` in place of the preview, until the plans have one.
    void setPreviewNotice(const QString &text);
    /// Returns the way that the user has clicked.
    std::optional<ReprocessWay> chosen() const { return m_chosen; }
    /// Returns the chosen or else the preselected way. Unset if the user has to choose.
    std::optional<ReprocessWay> way() const { return m_chosen ? m_chosen : m_preselected; }
    /// Makes the next plans decide again whether the user has to choose.
    void forgetChoice();
    /// Returns the value of ReprocessRequest::confirmedServers.
    QStringList confirmedServers() const;
    /// Returns whether the chosen way needs a confirmation that the user has not given.
    bool lacksConfirmation() const;
    /// Until the user decides, only the followers among `destinations` run. Unset means all.
    void setDefaultFollowers(const ChannelId &channel,
                             const std::optional<std::vector<MetaDataId>> &destinations);
    /// Returns the value of ReprocessRequest::followers for `channel`.
    std::vector<MetaDataId> followersIn(const ChannelId &channel) const;
    /// Returns the channels in which the user has unchecked a follower.
    std::set<ChannelId> restrictedChannels() const;

Q_SIGNALS:
    /// The user has chosen a way or confirmed a server. The preview stays valid.
    void wayChanged();
    /// The user has changed which destinations run.
    void followersChanged();
    void comparisonRequested();

private:
    /// The widgets of one way.
    struct Choice
    {
        QLabel *advice = nullptr;
        QLabel *notable = nullptr; ///< See WayFacts.
        QLabel *details = nullptr;
        QVBoxLayout *layout = nullptr; ///< Indented below its button.
    };

    Choice addWay(ReprocessWay way, const QString &name, const QString &use);
    void addPreview();
    void addDetails();
    void showFacts(ReprocessWay way, const WayFacts &facts);
    void showServers(const std::vector<ReprocessPlan> &plans);
    void showPreview(const std::vector<ReprocessPlan> &plans);
    void showFollowers(const std::vector<ReprocessPlan> &plans);
    bool runsFollower(const ChannelId &channel, MetaDataId id) const;

    const JobScope m_scope;
    std::optional<ReprocessWay> m_chosen;
    std::optional<ReprocessWay> m_preselected;
    QButtonGroup *m_buttons;
    QLabel *m_prompt;
    Choice m_stored;
    Choice m_again;
    QStringList m_servers; ///< Those that m_confirms is about.
    QCheckBox *m_confirms;
    QLabel *m_serverWarning;
    QLabel *m_preview;
    LinkButton *m_compare;
    QVBoxLayout *m_followerLayout = nullptr;
    std::map<std::pair<ChannelId, MetaDataId>, QCheckBox *> m_followers;
    std::map<std::pair<ChannelId, MetaDataId>, bool> m_followerChoices; ///< The user's.
    std::map<ChannelId, std::optional<std::vector<MetaDataId>>> m_defaultFollowers;
};

} // namespace millrace::ui
