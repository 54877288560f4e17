// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Runs the child processes that lay out documents and decode pictures. That work cannot be
/// interrupted and its input is untrusted, so each renderer limits its own time and memory. The
/// functions are thread-safe.

#include "engine/base/result.h"

#include <QByteArrayList>

#include <stop_token>

namespace millrace {

/// Returns the path of millrace-render (app/render/main.cpp), or NotFound naming its package.
Result<QByteArray> findRenderProgram();

/// Runs `command` with `request` as its standard input, and returns its standard output. Neither
/// touches the disk. Blocks until the process ends; `stop` kills it, and gives Stopped.
///
/// Fails with Exhausted if the process crashes or reaches a limit. The exit codes EX_DATAERR and
/// EX_UNAVAILABLE give Invalid and NotFound, with the output as message. Anything else gives Io.
Result<QByteArray> runRenderer(const QByteArrayList &command, const QByteArray &request,
                               const std::stop_token &stop);

} // namespace millrace
