// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/result.h"

#include <QStringList>

#include <functional>
#include <memory>

namespace millrace::rpc {

/// A stream socket that leads to an engine, directly or through a program such as ssh. Not
/// thread-safe.
class Transport
{
public:
    /// Connects to a Unix domain socket. Fails with Io.
    static Result<std::unique_ptr<Transport>> toSocket(const QString &path);
    /// Starts a program that is found in PATH, and connects to its standard input and output.
    /// Fails with Io.
    static Result<std::unique_ptr<Transport>> toProgram(const QStringList &command);
    ~Transport();
    Q_DISABLE_COPY_MOVE(Transport)

    int descriptor() const { return m_socket; }
    /// Ends the program, if any, and returns the end of what it wrote to standard error.
    QString finish();

private:
    Transport() = default;

    int m_socket = -1;
    int m_errors = -1;
    int m_process = 0;
};

/// Opens a new transport to the same engine on each call. Called on a background thread.
using Dialer = std::function<Result<std::unique_ptr<Transport>>()>;

} // namespace millrace::rpc
