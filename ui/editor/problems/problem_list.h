// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/api/channel_service.h"
#include "engine/api/configuration_service.h"
#include "engine/model/errors/problem_groups.h"
#include "ui/common/core/navigation_target.h"

#include <QObject>
#include <QTimer>

#include <deque>
#include <map>
#include <set>

namespace millrace::ui {

class ChannelDocument;
class ChannelDocuments;

/// Keeps the validation errors and warnings of all channels up to date, for the Problems panel and
/// the editors.
///
/// The editors get all problems of their channel. The panel and the counts have each cause once, as
/// groupProblems() lists it. What belongs to no channel is under workspaceId.
///
/// Open channels are validated as edited, 300 ms after a change, and the others as saved.
/// Validation runs in the background, one channel at a time, and stale results are discarded.
/// Queries never fail: an unknown channel has no problems and an empty name. UI thread only.
class ProblemList : public QObject
{
    Q_OBJECT

public:
    struct Count
    {
        int errors = 0;
        int warnings = 0;

        int total() const { return errors + warnings; }
        bool operator==(const Count &) const = default;
    };

    /// Stands for the workspace in groupsOf(), countOf(), channels() and changed().
    static inline const ChannelId workspaceId = QStringLiteral("(workspace)");

    /// With OpenChannels, a channel is not validated until the user opens it.
    enum class Scope { AllChannels, OpenChannels };

    /// The objects passed by reference must outlive the list.
    ProblemList(ChannelService &channelService, ConfigurationService &configurationService,
                ChannelDocuments &documents, QObject *parent = nullptr,
                Scope scope = Scope::AllChannels);

    /// Returns the latest result, in the order in which deployment would report the problems.
    const std::vector<ChannelProblem> &problemsOf(const ChannelId &id) const;
    /// Like problemsOf(), with the warnings that are listed under the workspace.
    std::vector<ChannelProblem> allProblemsOf(const ChannelId &id) const;
    /// Returns the causes that are listed under the channel.
    std::vector<ProblemGroup> groupsOf(const ChannelId &id) const;
    ConfigurationService &configuration() const { return m_configurationService; }
    ChannelDocuments &documents() const { return m_documents; }
    /// Returns false between a change to the channel and the end of its validation.
    bool isCurrent(const ChannelId &id) const;
    bool isChecking() const { return m_isChecking; }
    Count countOf(const ChannelId &id) const;
    /// Returns a sentence that explains why the channel cannot be deployed, or an empty string.
    QString blockingReason(const ChannelId &id) const;
    /// Returns the totals of all channels.
    Count count() const { return m_count; }
    /// Returns the channels that have problems, sorted by name, after the workspace if it has any.
    std::vector<ChannelId> channels() const;
    QString channelName(const ChannelId &id) const;

    /// Validates all channels again, after a change that the engine does not announce.
    void checkAll();
    /// Tests the connections of the channel's destinations in the background. Failures are listed
    /// as problems until the channel changes. This causes network traffic, so call it only at the
    /// user's request.
    void checkDestinations(const ChannelId &id);
    bool isCheckingDestinations() const { return m_destinationChecks > 0; }

    /// Returns text such as "2 errors, 1 warning".
    static QString countText(const Count &count);
    /// Returns the editor location at which the problem can be fixed.
    static NavigationTarget targetFor(const ChannelId &id, const ChannelProblem &problem);

Q_SIGNALS:
    /// Emitted when problemsOf(), groupsOf() or isCurrent() changes for the channel.
    void changed(const QString &channelId);
    void countChanged();
    /// Emitted when isCheckingDestinations() changes.
    void destinationsChecked();

private:
    struct Entry
    {
        QString name;
        std::vector<ChannelProblem> problems;
        std::vector<ChannelProblem> unreachable;
        std::vector<ChannelProblem> all; ///< What problemsOf() returns.
        int revision = 0; ///< The saved revision.
        bool isSaveUnchecked = false; ///< Whether that revision has yet to be validated.
        bool hadConflict =
            false; ///< Whether a result since then had a conflict with another channel.
        PropertyTree document; ///< The saved one.
        std::set<QByteArray> variablesRead; ///< By that document.
        int round = 0; ///< Incremented on each change, to detect stale results.
        bool isCurrent = false;
        bool hasMessages = false;
        ChannelState state = ChannelState::Undeployed; ///< Affects port conflicts.
    };

    enum class Turn { Next, Last };
    void watch(ChannelDocument *document);
    void channelListChanged();
    void checkReaders(const PropertyTree &before, const PropertyTree &after);
    void channelsChanged(const std::vector<ChannelSnapshot> &changed);
    void forget(const ChannelId &id);
    void check(const ChannelId &id, Turn turn);
    void checkNext();
    void take(const ChannelId &id, int round, const std::vector<ChannelProblem> &problems);
    static void listProblems(Entry &entry);
    void regroup();
    bool isOpen(const ChannelId &id) const;
    /// Returns the edited channel if it is open, and otherwise the saved one.
    std::optional<ChannelConfig> config(const ChannelId &id) const;

    ChannelService &m_channelService;
    ConfigurationService &m_configurationService;
    ChannelDocuments &m_documents;
    const Scope m_scope;
    std::map<ChannelId, Entry> m_entries;
    std::vector<ChannelProblem> m_checkedWorkspace; ///< The result of checkWorkspace().
    std::map<ChannelId, std::vector<ProblemGroup>> m_groups; ///< Has no empty lists.
    std::deque<ChannelId> m_waiting; ///< Has no duplicates.
    std::set<ChannelId> m_edited; ///< Waiting for m_editTimer.
    QTimer m_editTimer{this};
    bool m_isChecking = false;
    size_t m_ungroupedResults = 0; ///< Those that m_groups does not have yet.
    int m_destinationChecks = 0;
    Count m_count;
};

} // namespace millrace::ui
