// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Makes Qt's string literals, such as `u"text"_s`, available in namespace millrace.

#include <QString>

namespace millrace {
using namespace Qt::StringLiterals;
} // namespace millrace
