// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>

namespace millrace::ui {

/// Returns a short description of an X12 segment or element, such as "NM1" or "NM1.03". It is empty
/// unless the segment is usual in claims, payments or eligibility. Not translated. Thread-safe.
QString x12Name(const QString &element);

} // namespace millrace::ui
