// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/literals.h"
#include "engine/base/result.h"

#include <QProcess>
#include <QString>
#include <QTemporaryDir>

#include <memory>

namespace millrace {

/// A private PostgreSQL server in a temporary folder, reachable only through a Unix socket and
/// removed on destruction. It uses the newest installed version, and runs as the user postgres if
/// started by root. Not thread-safe.
class PostgresServer
{
public:
    /// Starts a server. Fails with NotFound if PostgreSQL or its driver is not installed, or with
    /// Io.
    static Result<std::unique_ptr<PostgresServer>> start();
    ~PostgresServer();

    /// Creates an empty database and returns its URL. Fails with Io.
    Result<QString> makeDatabase();
    /// Stops the server abruptly, like a crash. launch() restarts it on the same data.
    void stop();
    Result<void> launch();
    Result<void> restart()
    {
        stop();
        return launch();
    }
    /// Terminates all client connections. Fails with Io.
    Result<void> disconnectAll();
    /// Runs one SQL command on the database at `address`. Fails with Io.
    Result<QString> run(const QString &address, const QString &sql);

private:
    PostgresServer() = default;
    QString folder() const { return m_folder.path(); }
    QString addressOf(const QString &name) const;
    QStringList asOwner(const QStringList &command) const;

    QTemporaryDir m_folder{u"/tmp/millrace-pg-XXXXXX"_s}; // a socket's path must be short
    QString m_programs; // the folder of initdb, postgres, psql
    QProcess m_server;
    int m_databases = 0;
};

} // namespace millrace
