// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/ids.h"

#include <QByteArray>
#include <QString>

namespace millrace {

/// A way in which a message differs from others of its type. A plain value.
struct SampleTrait
{
    /// The values are stored and must not change.
    enum class Kind { None, Repeats, Missing, Empty, Present, Escape, OtherValue };
    Kind kind = Kind::None;
    QString part = {}; ///< Such as "PV1", "PID-3" or "name/given".

    bool operator==(const SampleTrait &) const = default;
};

/// A sample that the workspace keeps for a channel, beside its tests. It is no part of the
/// channel, so it enters no revision, export, push or linked folder. A plain value.
struct KeptSample
{
    /// The values are stored and must not change.
    enum class Kind { Text, BuiltIn, Stored };
    Kind kind = Kind::Text;
    QString id = {}; ///< Unique within the channel.
    QString name = {}; ///< For Stored, the type of the message, which may be empty.
    QByteArray content = {}; ///< Empty for Stored, which only refers to its message.

    // The rest is for Stored.
    MessageId messageId = 0;
    Timestamp receivedDate = 0; ///< Tells the message from a later one that gets its ID.
    SampleTrait trait = {}; ///< Why it was chosen. None for the usual message of its type.
    int others = 0; ///< How many other messages it stood for when it was chosen.
};

} // namespace millrace
