// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>

namespace millrace::commands {

/// Returns `error`, followed by what to do about it on the command line if it is a common one. The
/// errors of the engine cannot say that themselves, because the window shows them too.
QString withAdvice(const QString &error);

} // namespace millrace::commands
