// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// The stored form of an as4::Transfer, with which its record begins. The functions are reentrant.

#include "engine/model/as4.h"

class QDataStream;

namespace millrace::as4 {

/// Sets the version of `stream`, and writes `transfer`.
void writeSummary(QDataStream &stream, const Transfer &transfer);
/// Sets the version of `stream`, and reads `transfer`. Returns false if the data is damaged.
bool readSummary(QDataStream &stream, Transfer &transfer);

} // namespace millrace::as4
