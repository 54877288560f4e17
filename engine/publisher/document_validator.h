// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/result.h"
#include "engine/model/messaging/publisher.h"

#include <functional>

namespace millrace::publisher {

/// Checks a document. Fails with Invalid, naming the type and the place; the error can quote the
/// document. Thread-safe.
using DocumentValidator = std::function<Result<void>(const QByteArray &content)>;

/// Compiles the schema of `type`. Fails with Invalid. Thread-safe.
Result<DocumentValidator> validatorFor(const DocumentType &type);

} // namespace millrace::publisher
