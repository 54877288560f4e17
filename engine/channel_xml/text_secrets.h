// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Finds the secrets that no placeholder can stand for, because they are part of a script or of the
/// body of a request. It goes by names and forms. The functions are thread-safe and cannot fail.

#include "engine/model/config/property_tree.h"

#include <QStringList>

namespace millrace {

/// A line that probably contains a password, token or key.
struct TextSecret
{
    QStringList owners; ///< The names of the elements around it, such as a channel and a step.
    QString part; ///< The name of the script or setting.
    int line = 0; ///< From 1.
    QByteArray text; ///< The line, trimmed.
};

/// Searches a document of any kind, from a filter to a whole workspace.
std::vector<TextSecret> findTextSecrets(const PropertyTree &document);
/// Returns `text` without its variables, which only stand for a credential, as in "Bearer
/// ${token}".
QString textBesideVariables(QString text);

} // namespace millrace
