// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/editor/steps/sample_tree.h"

namespace millrace::ui {

/// Which elements of a resource a tree shows.
enum class FhirElements {
    Present,
    All ///< Also those that it could have, a few levels deep. Each array gets a free item.
};

/// If `tree` is a FHIR R4 resource in JSON, gives its nodes their types and adds the `wanted` ones.
/// The items on the way to `targets` are not free. Thread-safe; cannot fail.
void addFhirElements(SampleTree &tree, FhirElements wanted,
                     const std::vector<mapping::Path> &targets = {});

} // namespace millrace::ui
