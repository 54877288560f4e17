// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

namespace millrace::ui {

/// Selects one of a connector's lists of rules or steps.
enum class StepPart { Filter, Transformer, ResponseTransformer };

} // namespace millrace::ui
