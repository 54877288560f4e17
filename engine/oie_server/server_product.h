// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Allows for the differences between OIE and BridgeLink. The functions do no I/O, cannot fail and
/// are thread-safe.

#include "engine/model/config/channel_code.h"
#include "engine/model/testing/channel_test.h"

namespace millrace::oie {

/// What kind of server it is.
struct ServerProduct
{
    bool isBridgeLink = false; ///< With its own names for the header variables; see bridgelink.h.
    bool hasLookupTables = false; ///< BridgeLink's plugin is installed.
};

/// Makes the differences in `report` those of this server. It adds each read of a header variable
/// that `after` introduces, if the server gives it another value than Millrace does. `before` is
/// the server's version, or null.
void adjustDifferences(HistoryCheckReport &report, const ServerProduct &server,
                       const ChannelCode *before, const ChannelCode &after);

/// Returns the portability warnings, each a sentence with its code, that apply to this server.
QStringList applicableWarnings(QStringList warnings, const ServerProduct &server);

/// Returns the `<channel>` that a server has stored, without what it has changed to bring `sent` up
/// to its own version: the settings that it has added, and the names of the header variables.
PropertyTree withoutMigration(PropertyTree stored, const PropertyTree &sent);

} // namespace millrace::oie
