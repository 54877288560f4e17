// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/oie_server/push_plan.h"

namespace millrace::oie {

/// Saves, deploys and rolls back one channel of a server.
///
/// The PushRecord is stored before each change, and each step first reads what the server has. So
/// after a cut connection or a crash, any step can be repeated or undone. What someone else has
/// saved in the meantime is never overwritten.
///
/// Methods block, and return a sentence about the state that they have read back. Their errors say
/// what is left. See ServerService for the details. Use it on one thread.
class Push
{
public:
    /// The arguments must outlive this object.
    Push(Client &client, ServerRecords &records, ChannelId id)
        : m_client(client), m_records(records), m_id(std::move(id))
    {}

    Result<QString> begin(const PushPlan &plan);
    Result<QStringList> reviewDeployment();
    Result<QString> deploy(const QStringList &acceptedWarnings);
    Result<QStringList> reviewFinish();
    Result<QString> finish(const QStringList &acceptedWarnings);
    Result<QStringList> reviewRollback();
    Result<QString> rollBack(const QStringList &acceptedWarnings);

private:
    using Version = QByteArray PushedItem::*;
    using Libraries = std::vector<CodeTemplateLibrary>;

    Result<void> load();
    Result<void> store(PushStage stage);
    Result<void> noteBase(const QString &key, const Versions &versions);
    Result<void> noteSavedVersionRuns(Timestamp deployed);
    Error unfinished(const QString &reason) const;
    Error undoAfter(const Error &failure);

    Result<std::optional<PropertyTree>> readChannel();
    bool isStoredAs(const PropertyTree &version, const PropertyTree &current) const;
    bool isOurs(const std::optional<PropertyTree> &current) const;
    Result<void> writeChannel(const PropertyTree &target);
    Result<CodeTemplate> readTemplate(const PushedItem &item);
    Result<void> writeTemplate(const PushedItem &item, Version version);
    Result<void> changeLibraries(const std::function<Result<void>(Libraries &)> &change);
    Result<QStringList> readLaterUsers(const PushedItem &item);
    Result<void> restoreSharedCode();
    Result<ChannelStatus> settledStatus();
    enum class Direction { Forward, Back };
    Result<QStringList> reviewRedeployment(Direction direction);
    Result<void> prepareRedeployment(Direction direction, const QStringList &acceptedWarnings);
    Result<QStringList> readConsequences(Replacement replacement,
                                         const std::vector<PushedItem> &templates,
                                         const ChannelStatus &status);
    Result<QStringList> readWarnings(const ChannelStatus &status);
    Result<void> deployVersion(const PropertyTree &target);

    Result<QString> save();
    Result<QString> deploySaved();
    Result<QString> restore();
    Result<QString> leaveToColleague(const ChannelStatus &status);
    Result<QString> removeCreatedChannel();

    Client &m_client;
    ServerRecords &m_records;
    const ChannelId m_id;
    PushRecord m_record;
    QString m_note; ///< Follows the result.
};

} // namespace millrace::oie
