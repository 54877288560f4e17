// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

namespace millrace {

class MetricsText;

/// Adds the memory, processor time, descriptors and threads of this process, with the names that
/// Prometheus' client libraries use. Values that /proc does not supply are left out.
void addProcessMetrics(MetricsText &text);

} // namespace millrace
