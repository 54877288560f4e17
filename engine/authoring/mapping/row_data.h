// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// The JSON in which a step stores its row. A member with its default value is left out, so a new
/// one needs no new version. Internal to this folder. Reentrant.

#include "engine/authoring/mapping/table.h"

#include <QJsonObject>

namespace millrace::authoring::mapping {

/// Returns the data of any row but a Script.
QJsonObject rowData(const Row::Content &content);

/// The reverse. Returns a Script for data that has an unknown member or value, which a later
/// version may have written.
Row::Content rowOfData(QJsonObject data);

} // namespace millrace::authoring::mapping
