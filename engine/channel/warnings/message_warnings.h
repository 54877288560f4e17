// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Finds doubtful content and applies the WarningPolicy; see docs/reference/warnings.md.
/// The functions are thread-safe.

#include "engine/model/diagnostics/diagnostic_levels.h"
#include "engine/model/message/message.h"

#include <chrono>
#include <mutex>
#include <set>

namespace millrace {

enum class WarningLifetime;

/// Returns whether decoded `text` has U+FFFD, or malformed UTF-8, which becomes that once a script
/// reads it.
bool hasUndecodableBytes(const QByteArray &text);
/// Returns the warnings about what a source received. See ChannelServices for `mappedTitles`.
Diagnostics inputWarnings(const RawMessage &raw, const QStringList &mappedTitles);
/// Returns a warning that arose while a filter, transformer or other script ran.
Diagnostic scriptWarning(Diagnostic warning);
Diagnostic scriptWarning(DiagnosticCode code, QStringList arguments = {});
/// Returns whether `warning` says that a `router` call has failed.
bool isRoutingWarning(const Diagnostic &warning);
/// Removes the warnings that do not outlast `repeated`, which a queue is about to do again.
void removeOutdated(Diagnostics &warnings, WarningLifetime repeated);

/// Applies the levels that the user has chosen to the warnings of a channel. Thread-safe.
class WarningPolicy
{
public:
    WarningPolicy() = default;
    /// `levels` is called for each message that has a warning, so a change applies at once.
    explicit WarningPolicy(std::function<DiagnosticLevels()> levels) : m_levels(std::move(levels))
    {}

    DiagnosticLevels levels() const { return m_levels ? m_levels() : DiagnosticLevels(); }
    bool isOff(const Diagnostic &warning) const;
    /// Removes the warnings that are turned off, except for the `stored` ones.
    void removeSilenced(Diagnostics &warnings, const Diagnostics &stored = {}) const;
    /// Fails with Invalid if a message with these warnings must not be sent.
    Result<void> check(const Diagnostics &warnings) const;

private:
    std::function<DiagnosticLevels()> m_levels;
};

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
