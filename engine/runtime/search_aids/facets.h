// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/result.h"
#include "engine/model/queries/search_aids.h"
#include "engine/runtime/search_aids/aid_context.h"

namespace millrace::search_aids {

/// See MessageService::searchFacets(). Blocks for about Limits::facetTime. Fails like
/// MessageReader::find(), or with Stopped.
Result<SearchFacets> countFacets(const Context &context, const FacetRequest &request);

} // namespace millrace::search_aids
