// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Decides which errors have the same cause. See docs/reference/repairing.md. The functions are
/// thread-safe.

#include "engine/model/errors/error_text.h"

namespace millrace {

/// Returns a digest that is the same for errors that have the same stage, script line, status and
/// codes, and whose texts differ only in what identifies one message, such as IDs and times.
QString errorSignature(const ParsedError &error, const SourceLocation &location = {});

/// Whether an error still describes its connector message, or a later attempt has ended it.
enum class ErrorState { Current, Ended };

/// Returns the eight hexadecimal digits by which a search selects the errors with `signature` at
/// one connector. Ended errors have their own, so that closing or repairing a group of failures
/// never includes them.
QString errorCause(const QString &signature, MetaDataId connector,
                   ErrorState state = ErrorState::Current);

/// Returns the errorSummary() `shown`, with an ellipsis in place of the words of its text that one
/// of `others` lacks.
QString commonSummary(const QString &shown, const QStringList &others);

} // namespace millrace
