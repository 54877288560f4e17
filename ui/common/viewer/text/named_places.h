// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Finds the place in a message that a response or a filter rule names. Thread-safe; cannot fail.

#include "ui/common/viewer/text/named_fields.h"

namespace millrace::ui {

/// What a response objects to.
struct RefusedPlace
{
    int part = -1; ///< Of the message. For a missing field, it is what should contain that.
    int start = 0; ///< The range of the response that names it.
    int end = 0;
    QString reason = {}; ///< In the peer's words, and not masked. May be empty.
};

/// Returns the first place of `message` that `response` names: in an ERR segment, an
/// OperationOutcome, an X12 997 or 999, as a path in other JSON or XML, or in words.
std::optional<RefusedPlace> refusedPlace(const NamedFields &response, const NamedFields &message);

/// Returns the first part of `message` that `script` reads from `msg`, or -1.
int testedPlace(const QString &script, const NamedFields &message);

} // namespace millrace::ui
