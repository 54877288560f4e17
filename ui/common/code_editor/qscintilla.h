// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Include this instead of QScintilla's headers, which use the `signals` and `slots` keywords and
/// do not compile under QT_NO_KEYWORDS.

#include <QObject>

#define signals Q_SIGNALS
#define slots Q_SLOTS
#include <Qsci/qscicommandset.h>
#include <Qsci/qsciscintilla.h>
#undef slots
#undef signals
