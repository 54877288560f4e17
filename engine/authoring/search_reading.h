// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Says how a search for messages is read, and what else it may have been meant to say. The window
/// and the commands show the same. The functions are thread-safe.

#include "engine/model/config/channel_config.h"

#include <QDateTime>
#include <QStringList>

#include <vector>

namespace millrace::authoring {

/// Another reading of a search. It is never applied without the user.
struct SearchOffer
{
    QString terms; ///< What it has in place of the terms that were typed.
    QString line; ///< The whole search.
};

/// How a search is read.
struct SearchReading
{
    /// The label of each condition in words, and of each term that is easily misread.
    QStringList labels;
    /// The words that only look like the field of a condition, as in `Sex is "F"`.
    QStringList notFields;
    /// Whether several plain words are searched for, which may have been meant as a question.
    bool hasSeveralWords = false;
    /// The repeating segments, such as "OBX", of which each term can match a different one.
    QStringList separateSegments;
    std::vector<SearchOffer> offers;
};

/// Returns the reading of `line`, which must be a valid filter for `channel`.
SearchReading readingOfSearch(const QString &line, const ChannelConfig &channel);
/// Returns what to try if `line` has found nothing.
std::vector<SearchOffer> offersForEmptySearch(const QString &line, const ChannelConfig &channel,
                                              const QDateTime &now = QDateTime::currentDateTime());

} // namespace millrace::authoring
