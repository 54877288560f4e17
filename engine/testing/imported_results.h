// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Separates the meaning of an imported message from the way in which OIE has stored it. See
/// docs/reference/review.md. The functions are thread-safe and cannot fail.

#include "engine/model/testing/channel_test.h"
#include "engine/testing/changing_values.h"

namespace millrace {

/// Whether the errors of two engines could be compared.
enum class ErrorComparison { Complete, Inconclusive };

/// Rewrites the errors and the Sent content of a connector message and of its replay, so that they
/// are equal if they mean the same. Errors that cannot be compared become equal too.
ErrorComparison alignWithImported(ConnectorMessage &imported, ConnectorMessage &rerun);

/// Returns why a difference from an imported message is not a change, or an empty string. The rules
/// recognize their difference exactly, so they cannot hide the effect of an edit.
QString explainDifference(const TestDifference &difference);

/// Like differsByRun(), for a first value from a server whose time zone is unknown.
bool differsByRunInAnyZone(const QString &first, const TimeSpan &firstSpan, const QString &second,
                           const TimeSpan &secondSpan);

} // namespace millrace
