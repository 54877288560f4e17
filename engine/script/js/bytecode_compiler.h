// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/script/script_heap.h"

#include <QByteArray>

namespace millrace {

/// Compiles JavaScript to bytecode that any runtime can load. Its own runtime is bare, and so much
/// cheaper than one that can run scripts. Not thread-safe.
class BytecodeCompiler
{
public:
    explicit BytecodeCompiler(size_t memoryBytes = 1u << 30);
    ~BytecodeCompiler();
    Q_DISABLE_COPY_MOVE(BytecodeCompiler)

    /// `source` must be followed by a NUL. Returns an empty array if it does not compile.
    QByteArray compile(QByteArrayView source, const char *fileName);
    /// Like compile(), but uses `context` and leaves the exception pending there.
    static QByteArray compileIn(JSContext *context, QByteArrayView source, const char *fileName);

private:
    ScriptHeap m_heap;
    JSRuntime *const m_runtime;
    JSContext *const m_context;
};

} // namespace millrace
