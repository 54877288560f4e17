// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/script/script_services.h"

namespace millrace {

/// Connects scripts to the user's SQLite and PostgreSQL databases through Qt SQL, for
/// DatabaseConnectionFactory. Independent of the workspace's own database.
///
/// Thread-safe, but each connection must stay on the thread that opened it.
class SqlScriptDatabases final : public ScriptDatabases
{
public:
    /// Fails with Invalid for an unsupported URL, NotFound if Qt's driver is not installed, and Io
    /// if the database cannot be opened.
    Result<std::unique_ptr<ScriptDatabase>> connect(const Address &address,
                                                    std::function<bool()> isCanceled) override;
};

} // namespace millrace
