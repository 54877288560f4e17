// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArray>

#include <functional>

class QSqlDatabase;

namespace millrace {

/// Restricts the files that untrusted SQL can reach on a SQLite connection. Thread-safe if the
/// filter is.
class SqliteSandbox
{
public:
    using FileFilter = std::function<bool(const QByteArray &path)>;

    /// A null filter restricts nothing.
    explicit SqliteSandbox(FileFilter filter) : m_filter(std::move(filter)) {}
    Q_DISABLE_COPY_MOVE(SqliteSandbox)

    /// Returns whether the database `name` may be opened. URIs are refused, as they can disguise a
    /// path.
    bool allows(const QByteArray &name) const;
    /// Makes statements on the open `database` fail if they name another file, as ATTACH and VACUUM
    /// INTO can. This object must outlive the connection. Does nothing for other drivers.
    void confine(const QSqlDatabase &database);

private:
    const FileFilter m_filter;
};

} // namespace millrace
