// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Recognizes values that change whenever a channel runs. Running it twice does not reveal a date,
/// or a time in seconds. The functions are thread-safe and cannot fail.

#include "engine/base/ids.h"

#include <QString>

namespace millrace {

/// The time during which a message was processed.
struct TimeSpan
{
    Timestamp from = 0;
    Timestamp to = 0;
};

/// Returns whether `value` has the date or time, local or UTC, of the start or end of `span`.
bool showsTime(const QString &value, const TimeSpan &span);

/// Returns the digits of `text`.
QString digitsOf(const QString &text);

/// Returns whether two values have the same form, and differ only because each shows the time at
/// which it was made or contains a new UUID.
bool differsByRun(const QString &first, const TimeSpan &firstSpan, const QString &second,
                  const TimeSpan &secondSpan);

/// Returns whether `text` has a UUID that `other` lacks, and that also occurs in
/// `input`. The run has then copied that value and not made it, as with a patient's UUID.
bool differsInValueOfInput(const QString &text, const QString &other, const QByteArray &input);

/// What two runs of the same version have made of one value of the same message.
struct RandomValue
{
    QString first = {};
    QString second = {};

    /// Replaces the words of `value` in which the runs differ. If they gave "A-17" and "A-905",
    /// "B-3" becomes "B-*". A value with another number of words stays as it is.
    /// `ofOtherVersion` belongs to the value that the result will be compared with.
    QString mask(const QString &value, const RandomValue &ofOtherVersion) const;
};

} // namespace millrace
