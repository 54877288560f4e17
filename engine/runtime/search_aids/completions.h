// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/result.h"
#include "engine/model/queries/search_aids.h"
#include "engine/runtime/search_aids/aid_context.h"

namespace millrace::search_aids {

/// See MessageService::completeSearch(). Blocks for about Limits::completionTime. Fails like
/// MessageReader::find(), or with Stopped.
Result<SearchCompletions> complete(const Context &context, const CompletionRequest &request);

} // namespace millrace::search_aids
