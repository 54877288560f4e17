// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/script/js/bytecode_compiler.h"

#include "engine/script/js/js.h"

namespace millrace {

BytecodeCompiler::BytecodeCompiler(size_t memoryBytes)
    : m_heap(memoryBytes), m_runtime(m_heap.newRuntime()),
      m_context(m_runtime ? JS_NewContextRaw(m_runtime) : nullptr)
{
    if (m_context) {
        JS_AddIntrinsicEval(m_context);
        JS_AddIntrinsicRegExpCompiler(m_context);
    }
}

BytecodeCompiler::~BytecodeCompiler()
{
    if (m_context)
        JS_FreeContext(m_context);
    if (m_runtime)
        JS_FreeRuntime(m_runtime);
}

QByteArray BytecodeCompiler::compile(QByteArrayView source, const char *fileName)
{
    return m_context ? compileIn(m_context, source, fileName) : QByteArray();
}

QByteArray BytecodeCompiler::compileIn(JSContext *context, QByteArrayView source,
                                       const char *fileName)
{
    const js::Owned function(context,
                             JS_Eval(context, source.data(), size_t(source.size()), fileName,
                                     JS_EVAL_TYPE_GLOBAL | JS_EVAL_FLAG_COMPILE_ONLY));
    size_t size = 0;
    uint8_t *bytes = function.isException()
        ? nullptr
        : JS_WriteObject(context, &size, function, JS_WRITE_OBJ_BYTECODE);
    if (!bytes)
        return {};
    const QByteArray bytecode(reinterpret_cast<const char *>(bytes), qsizetype(size));
    js_free(context, bytes);
    return bytecode;
}

} // namespace millrace
