// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/api/engine_services.h"

#include <stop_token>

namespace millrace::site {

/// Whether a report has the constants that rules compare with, and that rows assign.
enum class RuleValues { Omitted, Included };

/// What a report is about, and what it may reveal.
struct ReportRequest
{
    QString subject; ///< The name of the workspace, folder or file.
    RuleValues values = RuleValues::Omitted;
    qsizetype unreadableItems = 0; ///< Those of a folder that could not be loaded.
};

struct SiteReport
{
    QByteArray html; ///< In English. It has no script and refers to no other file.
    QString mapProblem; ///< Why it has no map. Empty if it has one.
};

/// Is near the start of every report.
inline constexpr char reportMarker[] = "<meta name=generator content=\"millrace report\">";

/// Describes all saved channels. See docs/reference/dashboard.md for what is left out. Blocks while
/// they are validated and the map is laid out. Fails with Stopped, or with Io if the engine cannot
/// be asked. Thread-safe.
Result<SiteReport> makeReport(const EngineServices &services, const ReportRequest &request,
                              const std::stop_token &stop = {});

} // namespace millrace::site
