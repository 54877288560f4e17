// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/script/script_services.h"

namespace millrace {

/// Connects scripts and connectors to an ExternalDatabase, which runs on a thread of its own so
/// that every call can be interrupted. Thread-safe.
class SqlScriptDatabases final : public ScriptDatabases
{
public:
    /// Fails with Invalid for an unsupported URL, NotFound if the driver is not installed, and Io
    /// if the database cannot be opened.
    Result<std::unique_ptr<ScriptDatabase>> connect(const Address &address,
                                                    std::function<bool()> isCanceled) override;
    bool hasOdbcDriver(const QString &url) const override;
};

} // namespace millrace
