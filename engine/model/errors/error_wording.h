// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// The words in errors that no peer, script or message has chosen. The functions are thread-safe.

#include <QList>
#include <QString>

namespace millrace {

/// Returns whether `phrase` is a reason phrase that an HTTP specification defines.
bool isStandardHttpPhrase(const QString &phrase);

/// Returns the start and size of the parts of an error or status message that can reveal nothing:
/// its category, status codes with their standard texts, and the fixed phrases of connectors,
/// scripts and the system. They may overlap. There are none unless the text has the layout of an
/// error, or begins with such a phrase.
QList<std::pair<qsizetype, qsizetype>> fixedWordingIn(const QString &error);

} // namespace millrace
