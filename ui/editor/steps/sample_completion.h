// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/common/document/table_edits.h"
#include "ui/common/message_filter/filter_completion.h"

namespace millrace::ui {

class SamplePane;

/// Returns a source that finds the fields of `tree` by their path, name or value, and the values of
/// a field. While Mask is on, it uses no value. `tree` has the given `format`, and must outlive the
/// result. Cannot fail. UI thread only.
CompletionSource sampleCompletions(const SamplePane &tree, const mapping::Format &format);

} // namespace millrace::ui
