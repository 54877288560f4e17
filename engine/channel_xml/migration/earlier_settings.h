// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>

#include <map>

namespace millrace {

/// Converts the settingValues() that any version of Millrace has stored or exported to those of
/// this one. Current values stay as they are. Reentrant.
std::map<QString, QString> upgradedSettings(std::map<QString, QString> values);

} // namespace millrace
