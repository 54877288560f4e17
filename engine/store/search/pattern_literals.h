// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QStringList>

namespace millrace {

/// Returns runs of ASCII letters and digits of which each match of `pattern` contains at least one,
/// in any case. For example, `^(Smith|Jones)s?$` gives "Smith" and "Jones". The list is empty if
/// there are none, or if the pattern has rarer syntax, such as a lookahead or `\x41`.
///
/// `pattern` must be valid for compileSearchPattern(). Thread-safe.
QStringList requiredLiteralsOf(const QString &pattern);

} // namespace millrace
