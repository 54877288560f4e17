// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/support/postgres_server.h"

#include "engine/base/literals.h"

#include <QDir>
#include <QElapsedTimer>
#include <QSqlDatabase>
#include <QStandardPaths>

#include <csignal>
#include <thread>
#include <unistd.h>

namespace millrace {

namespace {

constexpr int patience = 60'000; // milliseconds; a machine may be busy

Result<QString> output(const QStringList &command)
{
    QProcess process;
    process.setProcessChannelMode(QProcess::SeparateChannels);
    process.start(command.first(), command.mid(1));
    if (!process.waitForFinished(patience) || process.exitStatus() != QProcess::NormalExit
        || process.exitCode() != 0)
        return Error{
            ErrorCode::Io,
            u"%1: %2"_s.arg(command.join(u' '), QString::fromUtf8(process.readAllStandardError()))};
    return QString::fromUtf8(process.readAllStandardOutput()).trimmed();
}

// Debian's folder for each version; elsewhere they are in the path.
QString findPrograms()
{
    const QDir versions(u"/usr/lib/postgresql"_s);
    QString best;
    int newest = 0;
    for (const QString &version : versions.entryList(QDir::Dirs | QDir::NoDotAndDotDot)) {
        const QString programs = versions.filePath(version + u"/bin"_s);
        if (version.toInt() > newest && QFileInfo(programs + u"/initdb"_s).isExecutable()) {
            newest = version.toInt();
            best = programs;
        }
    }
    return best.isEmpty() ? QFileInfo(QStandardPaths::findExecutable(u"initdb"_s)).path() : best;
}

} // namespace

Result<std::unique_ptr<PostgresServer>> PostgresServer::start()
{
    if (qEnvironmentVariableIsSet("MILLRACE_TEST_WITHOUT_POSTGRES"))
        return Error{ErrorCode::NotFound, u"the short test run leaves out PostgreSQL"_s};

    auto server = std::unique_ptr<PostgresServer>(new PostgresServer);
    server->m_programs = findPrograms();
    if (!QFileInfo(server->m_programs + u"/initdb"_s).isExecutable())
        return Error{ErrorCode::NotFound,
                     u"no PostgreSQL server is installed (packaging/test.sh --all installs one)"_s};
    if (!QSqlDatabase::isDriverAvailable(u"QPSQL"_s))
        return Error{ErrorCode::NotFound,
                     u"Qt's driver for PostgreSQL is not installed (libqt6sql6-psql)"_s};
    if (::geteuid() == 0) {
        if (const auto given = output({u"chown"_s, u"postgres"_s, server->folder()}); !given)
            return given.error();
    }
    const auto made = output(
        server->asOwner({server->m_programs + u"/initdb"_s, u"-D"_s, server->folder() + u"/data"_s,
                         u"-U"_s, u"millrace"_s, u"-A"_s, u"trust"_s, u"-E"_s, u"UTF8"_s,
                         u"--no-locale"_s, u"--no-sync"_s}));
    if (!made)
        return made.error();
    if (const Result<void> launched = server->launch(); !launched)
        return launched.error();
    return server;
}

PostgresServer::~PostgresServer()
{
    stop();
}

void PostgresServer::stop()
{
    if (m_server.state() == QProcess::NotRunning)
        return;
    ::kill(pid_t(m_server.processId()), SIGQUIT);
    m_server.waitForFinished(patience);
}

Result<void> PostgresServer::launch()
{
    const QStringList command = asOwner(
        {m_programs + u"/postgres"_s, u"-D"_s, folder() + u"/data"_s, u"-k"_s, folder(), u"-c"_s,
         u"listen_addresses="_s, u"-c"_s, u"deadlock_timeout=100ms"_s, u"-c"_s,
         u"max_connections=60"_s, u"-c"_s, u"shared_buffers=32MB"_s, u"-c"_s, u"fsync=off"_s});
    m_server.setStandardOutputFile(QProcess::nullDevice());
    m_server.setStandardErrorFile(folder() + u"/log"_s);
    m_server.start(command.first(), command.mid(1));
    QElapsedTimer waited;
    waited.start();
    for (;;) {
        const Result<QString> answer = run(addressOf(u"postgres"_s), u"SELECT 1"_s);
        if (answer)
            return {};
        if (m_server.state() == QProcess::NotRunning || waited.elapsed() > patience)
            return answer.error();
        std::this_thread::sleep_for(std::chrono::milliseconds(20));
    }
}

QString PostgresServer::addressOf(const QString &name) const
{
    return u"postgresql://millrace@/%1?host=%2"_s.arg(name, folder());
}

// The server dies with the test, also when that crashes.
QStringList PostgresServer::asOwner(const QStringList &command) const
{
    QStringList full{u"setpriv"_s, u"--pdeathsig"_s, u"QUIT"_s};
    if (::geteuid() == 0)
        full += {u"--reuid=postgres"_s, u"--regid=postgres"_s, u"--init-groups"_s};
    return full + command;
}

Result<QString> PostgresServer::makeDatabase()
{
    const QString name = u"test%1"_s.arg(++m_databases);
    const Result<QString> made = run(addressOf(u"postgres"_s), u"CREATE DATABASE %1"_s.arg(name));
    return made ? Result<QString>(addressOf(name)) : made;
}

Result<void> PostgresServer::disconnectAll()
{
    const Result<QString> done = run(
        addressOf(u"postgres"_s),
        u"SELECT count(pg_terminate_backend(pid, 10000)) FROM pg_stat_activity WHERE "
        "pid <> pg_backend_pid() AND backend_type = 'client backend'"_s);
    return done ? Result<void>() : Result<void>(done.error());
}

Result<QString> PostgresServer::run(const QString &address, const QString &sql)
{
    return output(
        {m_programs + u"/psql"_s, u"-X"_s, u"-A"_s, u"-t"_s, u"-q"_s, u"-c"_s, sql, address});
}

} // namespace millrace
