// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Tells open warnings from resolved ones, and groups them. A `Connector` is a ConnectorMessage or
/// a ConnectorSummary. The functions are reentrant and cannot fail.

#include "engine/model/queries/message_query.h"

namespace millrace {

/// Returns how `warning` was resolved, or null if it is open.
const ResolvedWarning *findResolved(const ResolvedWarnings &resolved, const Diagnostic &warning);

/// Returns the warnings of `connector` that are not resolved.
template<typename Connector>
Diagnostics openWarnings(const Connector &connector)
{
    Diagnostics open = connector.warnings;
    open.removeIf([&connector](const Diagnostic &each) {
        return findResolved(connector.resolvedWarnings, each) != nullptr;
    });
    return open;
}

/// Returns the content of a row of the type ResolvedWarnings.
QByteArray resolvedWarningsToStored(const ResolvedWarnings &resolved);
/// Adds a row of the type Warnings or ResolvedWarnings to `all` and `resolved`. The order of the
/// rows does not matter: a warning that is in both has been raised again, and is open.
void addStoredWarnings(ContentType type, const QByteArray &stored, Diagnostics &all,
                       ResolvedWarnings &resolved);

/// Returns "w" and eight hexadecimal digits, which are the same for the warnings of one connector
/// that differ at most in their confidential arguments.
QString warningCause(const Diagnostic &warning, MetaDataId connector);
/// Returns whether `causes` has the code of `warning` or its warningCause().
bool hasWarningCause(const QStringList &causes, const Diagnostic &warning, MetaDataId connector);
/// Returns the warnings of `connector` that have a connector and a state that `query` asks for.
Diagnostics warningsOf(const ConnectorSummary &connector, const MessageQuery &query);

/// Returns the text of `warning`, followed by its code in brackets.
QString textWithCode(const Diagnostic &warning);

} // namespace millrace
