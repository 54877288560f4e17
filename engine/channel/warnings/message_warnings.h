// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Finds doubtful content; see docs/reference/warnings.md.
/// The functions are thread-safe.

#include "engine/channel/warnings/warning_policy.h"
#include "engine/model/message/message.h"

#include <chrono>
#include <mutex>
#include <set>

namespace millrace {

enum class WarningLifetime;

/// Returns the warnings about what a source received. See ChannelServices for `mappedTitles`.
Diagnostics inputWarnings(const RawMessage &raw, const QStringList &mappedTitles);
/// Returns the warnings of `source` that still hold if its Raw content is processed again, but
/// that cannot be found in that content.
Diagnostics warningsOfInput(const ConnectorMessage &source);
/// Returns a warning that arose while a filter, transformer or other script ran.
Diagnostic scriptWarning(Diagnostic warning);
Diagnostic scriptWarning(DiagnosticCode code, QStringList arguments = {});
/// Returns whether `warning` says that a `router` call has failed before there was a message.
bool isRoutingWarning(const Diagnostic &warning);
/// Returns whether `warning` is about a credential or a file, which may be different at the next
/// attempt, and not about the content.
bool isAboutAttempt(const Diagnostic &warning);
/// Returns the warnings of `row` and of its source that are about the content that it has built.
Diagnostics contentWarnings(const ConnectorMessage &row);
/// Removes the warnings that do not outlast `repeated`, which a queue is about to do again.
void removeOutdated(Diagnostics &warnings, WarningLifetime repeated);

/// Keeps a warning that many messages of a channel share from flooding the log. Thread-safe.
class LoggedWarnings
{
public:
    /// Returns true at most once a minute for the same arguments.
    bool admit(MetaDataId connector, const QString &warning);

private:
    std::mutex m_mutex; ///< Guards the members below.
    std::chrono::steady_clock::time_point m_expiry;
    std::set<std::pair<MetaDataId, QString>> m_logged;
};

} // namespace millrace
