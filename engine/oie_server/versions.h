// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Compares the workspace's channels and shared code with a server's. The functions do no I/O,
/// cannot fail and are thread-safe.

#include "engine/model/config/code_template.h"
#include "engine/model/workspace/oie_server.h"

namespace millrace::oie {

/// Returns a `<channel>` without what a pull or push does not carry: its revision, date, author,
/// tags, dependencies and libraries, and whether it is enabled.
PropertyTree essenceOf(PropertyTree channel);

/// These return a digest that is equal for versions that behave alike.
QString fingerprint(const PropertyTree &channel);
QString fingerprint(const CodeTemplate &code);
QString fingerprint(const ChannelScripts &globalScripts);

/// Returns whether `channel` is the empty stub that a server returns for one that it cannot load.
bool isStub(const PropertyTree &channel);

/// The fingerprints of an item on both sides. One is empty if that side lacks the item.
struct Versions
{
    QString here = {};
    QString there = {};
};

/// Compares the present versions with those after the last pull or push. These may differ too,
/// because each side converts what it gets to its own format.
SyncState syncState(const Versions &now, const Versions &base);
/// Returns the state of a channel whose state is `channel`, given that of a part that it uses.
SyncState withPart(SyncState channel, SyncState part);

/// The fingerprints of the channels and shared code of one side.
struct Inventory
{
    /// The key of the global scripts. Channels and code templates have their IDs.
    static inline const QString globalScriptsKey = u"global scripts"_s;

    void addChannel(const PropertyTree &channel);
    void addSharedCode(const std::vector<CodeTemplateLibrary> &all, const ChannelScripts &scripts);
    /// Returns the IDs of the code templates that run in a channel.
    QStringList templatesOf(const ChannelId &id) const;
    /// Returns a digest of the shared code that runs in a channel, including the global scripts.
    QString sharedCodeOf(const ChannelId &id) const;

    QMap<QString, QString> fingerprints;
    std::vector<CodeTemplateLibrary> libraries;
};

/// The three versions of everything.
struct Comparison
{
    Versions versionsOf(const QString &key) const
    {
        return {here.fingerprints.value(key), there.fingerprints.value(key)};
    }
    SyncState stateOf(const QString &key) const
    {
        return syncState(versionsOf(key), base.value(key));
    }
    /// These return whether a side lacks an item that it had after the last pull or push.
    bool isDeletedHere(const QString &key) const
    {
        return !here.fingerprints.contains(key) && !base.value(key).here.isEmpty();
    }
    bool isDeletedThere(const QString &key) const
    {
        return !there.fingerprints.contains(key) && !base.value(key).there.isEmpty();
    }
    /// Returns the key that `base` has if both sides have had a library enabled for a channel.
    static QString useKey(const QString &library, const ChannelId &channel)
    {
        return u"%1 in %2"_s.arg(library, channel);
    }
    /// Returns whether `library`, of either side, has been disabled for a channel since.
    bool wasDisabled(const CodeTemplateLibrary &library, const ChannelId &channel) const
    {
        return !library.isEnabledFor(channel) && base.contains(useKey(library.id, channel));
    }
    /// Like stateOf(), including the code templates that the channel uses on either side.
    SyncState channelState(const ChannelId &id) const;

    Inventory here;
    Inventory there;
    QMap<QString, Versions> base;
};

} // namespace millrace::oie
