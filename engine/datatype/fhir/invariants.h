// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// The rules of FHIR R4 that relate the elements of one data type, or those of a Bundle. Internal
/// to this module. Reentrant.

#include "engine/datatype/fhir/validator.h"
#include "engine/text/json_tree.h"

namespace millrace::fhir {

/// Returns the rules that `object`, which has the type `typeName`, breaks by itself. Their paths
/// continue that of the object, as in ".system", or are empty.
std::vector<Problem> brokenInvariants(const JsonNode &object, const QString &typeName);

} // namespace millrace::fhir
