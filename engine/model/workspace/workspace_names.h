// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QMap>
#include <QStringList>

namespace millrace {

/// The kinds of items in a workspace that a connector's setting can name.
enum class WorkspaceItem { None, As4Profile, DocumentType, Certificate, PrivateKey };

/// The names that such settings can have. A plain value.
struct WorkspaceNames
{
    QStringList as4Profiles = {}; ///< Only the outbound ones.
    QStringList documentTypes = {};
    QStringList certificates = {};
    QStringList privateKeys = {}; ///< The certificates that have one.
    /// The ID or name of the channel that receives for an AS4 profile, by the profile's name.
    QMap<QString, QString> as4Receivers = {};

    /// Returns the AS4 profiles for which the channel with this ID and name receives.
    QStringList as4ProfilesOf(const QString &channelId, const QString &channelName) const
    {
        return as4Receivers.keys(channelId) + as4Receivers.keys(channelName);
    }

    /// Returns the names of one kind of item.
    QStringList of(WorkspaceItem item) const
    {
        switch (item) {
        case WorkspaceItem::As4Profile: return as4Profiles;
        case WorkspaceItem::DocumentType: return documentTypes;
        case WorkspaceItem::Certificate: return certificates;
        case WorkspaceItem::PrivateKey: return privateKeys;
        case WorkspaceItem::None: break;
        }
        return {};
    }
};

} // namespace millrace
