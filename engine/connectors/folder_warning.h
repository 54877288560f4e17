// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/folder_access.h"
#include "engine/base/literals.h"
#include "engine/base/log.h"
#include "engine/channel/spi/connector_context.h"

namespace millrace {

/// Logs a warning if the local folder in the property `key`, which the user knows as `label`,
/// cannot be changed. Of a template such as /srv/out/${ward}, the fixed part /srv/out is tested.
inline void warnOfUnwritableFolder(const ConnectorContext &context, QByteArrayView key,
                                   const QString &label)
{
    const QString text = context.config().properties.trimmed(key);
    const QString fixed = text.section(u'$', 0, 0).section(u'#', 0, 0);
    const qsizetype separator = qMax(fixed.lastIndexOf(u'/'), fixed.lastIndexOf(u'\\'));
    const QString folder = fixed == text ? text : fixed.left(separator + 1);
    const Result<QString> local = context.limits().pathMap().toLocal(folder);
    if (folder.isEmpty() || !local)
        return;
    if (const int error = folderWriteError(*local); error != 0) {
        Log::warning("connector.file", u"A folder cannot be written to"_s,
                     {{"channel", context.channelName()},
                      {"connector", context.config().name},
                      {"setting", label},
                      {"folder", *local},
                      {"cause", errnoText(error)}});
    }
}

} // namespace millrace
