// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Stores the user's named message filters per channel in QSettings. They can name patients, so
/// they are encrypted with `key`, and each key has its own. Filters are not validated, and errors
/// in writing the settings are not reported. UI thread only.

#include "engine/base/ids.h"
#include "engine/base/secret_key.h"

#include <QString>

#include <vector>

namespace millrace::ui {

/// A named filter. `line` has the syntax described in message_filter.h.
struct SavedSearch
{
    QString name;
    QString line;

    bool operator==(const SavedSearch &) const = default;
};

/// Returns the channel's saved searches, sorted by name. Converts those of earlier versions.
std::vector<SavedSearch> savedSearches(const SecretKey &key, const ChannelId &channel);
/// Saves `search`, replacing any with the same name.
void saveSearch(const SecretKey &key, const ChannelId &channel, const SavedSearch &search);
/// Removes the search called `name`, if there is one.
void removeSavedSearch(const SecretKey &key, const ChannelId &channel, const QString &name);

} // namespace millrace::ui
