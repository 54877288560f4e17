// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// What an import records in a message about how it differs from its original. The functions are
/// reentrant and cannot fail.

#include "engine/model/message/message.h"

namespace millrace {

/// The source map has this key if the message was de-identified, which removes its results.
inline const QString deidentifiedKey = u"deidentified"_s;

/// Begins the error of a connector message that was not finished. The status follows.
inline constexpr QLatin1String unfinishedLabel("Unfinished when it was exported: ");

/// Explains in its error why the store turns an unfinished connector message into ERROR.
inline void labelIfUnfinished(ConnectorMessage &row)
{
    if (isCompleted(row.status) || row.status == MessageStatus::Error)
        return;
    const QString rest = row.processingError.isEmpty() ? QString()
                                                       : QString(u'\n' + row.processingError);
    row.processingError = unfinishedLabel + statusName(row.status) + rest;
}

/// Gives a stored connector message the status and the error that it had before
/// labelIfUnfinished().
inline void restoreUnfinished(ConnectorMessage &row)
{
    if (row.status != MessageStatus::Error || !row.processingError.startsWith(unfinishedLabel))
        return;
    const QString name = row.processingError.section(u'\n', 0, 0).mid(unfinishedLabel.size());
    row.status = statusFromName(name).value_or(row.status);
    row.processingError = row.processingError.section(u'\n', 1);
}

} // namespace millrace
