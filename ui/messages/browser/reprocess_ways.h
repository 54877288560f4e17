// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/message_jobs.h"
#include "ui/messages/browser/job_scope.h"

#include <QWidget>

class QButtonGroup;
class QCheckBox;
class QLabel;
class QVBoxLayout;

namespace millrace::ui {

/// The part of the Reprocess form in which the user chooses how failures are sent again. It shows
/// what speaks against each way, and hides itself while no failure is included. No operation can
/// fail. UI thread only.
class ReprocessWays : public QWidget
{
    Q_OBJECT

public:
    /// Whether edits that the plans do not know of will be deployed before the job.
    enum class UnsavedEdits { None, DeployedFirst };

    explicit ReprocessWays(const JobScope &scope, QWidget *parent = nullptr);

    /// Shows the facts of `plans`. Forgets the user's choice if it has become impossible.
    void setPlans(std::vector<ReprocessPlan> plans, UnsavedEdits edits);
    /// Returns the way that the user has clicked.
    std::optional<ReprocessWay> chosen() const { return m_chosen; }
    /// Returns the chosen or else the preselected way. Unset if the user has to choose.
    std::optional<ReprocessWay> way() const { return m_chosen ? m_chosen : m_preselected; }
    /// Makes the next plans decide again whether the user has to choose.
    void forgetChoice() { m_chosen.reset(); }
    /// Returns the value of ReprocessRequest::followers for `channel`.
    std::vector<MetaDataId> followersIn(const ChannelId &channel) const;
    /// Returns the channels in which the user has unchecked a follower.
    std::set<ChannelId> restrictedChannels() const;

Q_SIGNALS:
    /// The user has changed a choice, so the plans are out of date.
    void changed();

private:
    QVBoxLayout *addWay(ReprocessWay way, QLabel *facts);
    void showFollowers(const std::vector<ReprocessPlan> &plans);

    const JobScope m_scope;
    std::optional<ReprocessWay> m_chosen;
    std::optional<ReprocessWay> m_preselected;
    QButtonGroup *m_buttons;
    QLabel *m_prompt;
    QLabel *m_storedFacts;
    QLabel *m_againFacts;
    QVBoxLayout *m_followerLayout = nullptr;
    std::map<std::pair<ChannelId, MetaDataId>, QCheckBox *> m_followers;
};

} // namespace millrace::ui
