// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Finds doubtful content and applies the WarningPolicy; see docs/reference/message_processing.md.
/// The functions are thread-safe.

#include "engine/model/message.h"

#include <chrono>
#include <mutex>
#include <set>

namespace millrace {

/// Returns whether decoded `text` has U+FFFD, or malformed UTF-8, which becomes that once a script
/// reads it.
bool hasUndecodableBytes(const QByteArray &text);
/// Returns the warnings about what a source received.
QStringList inputWarnings(const RawMessage &raw);
/// Returns `text` as a warning that arose while a script ran. Unlike a warning about a template,
/// it stays when a queue regenerates the template without running the transformer again.
QString scriptWarning(const QString &text);
/// Returns the warning that a script has rounded a JSON number.
QString roundedNumberWarning();
/// Returns whether `warning` is a result of scriptWarning().
bool isScriptWarning(const QString &warning);
/// Fails with Invalid if `policy` does not let a message with these warnings be sent.
Result<void> checkWarnings(const QStringList &warnings, WarningPolicy policy);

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
