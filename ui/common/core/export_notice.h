// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArrayList>
#include <QStringList>

namespace millrace {
class ConfigurationService;
}

namespace millrace::ui {

class MessageBar;

/// Reports a successful export in `bar`, once the exported `files` have been checked. If something
/// in them does not work in OIE, the notice is a warning that lists it after `text`. UI thread
/// only.
void showExported(MessageBar *bar, ConfigurationService &configuration, const QByteArrayList &files,
                  const QString &lead, const QString &text);
/// Like the above, with `warnings` that are already known.
void showExported(MessageBar *bar, const QStringList &warnings, const QString &lead,
                  const QString &text);

} // namespace millrace::ui
