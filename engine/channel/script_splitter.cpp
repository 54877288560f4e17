// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel/script_splitter.h"

#include "engine/base/literals.h"
#include "engine/channel/script_contexts.h"

namespace millrace {

Result<std::optional<QByteArray>> ScriptSplitter::next()
{
    ScriptContext context = scriptContext(m_compiled, m_trail, &m_unstored);
    context.maps.source = &m_sourceMap;
    if (m_compiled.batching->format.scriptVariables)
        context.variables = m_compiled.batching->format.scriptVariables(m_runs++);
    auto outcome = m_compiled.scripts->runBatchScript(m_compiled.batching->script, context,
                                                      m_reader);
    if (m_reader.failure()) // Even if the script caught the exception.
        return *m_reader.failure();
    if (outcome.failure) {
        using enum ScriptFailure::Kind;
        const ScriptFailure::Kind kind = outcome.failure->kind;
        const bool hasRunOut = kind == TimedOut || kind == OutOfMemory || kind == Abandoned;
        return Error{hasRunOut ? ErrorCode::Exhausted : ErrorCode::Script,
                     outcome.failure->text(u"Batch script"_s)};
    }
    if (!*outcome.value || (*outcome.value)->isEmpty())
        return std::optional<QByteArray>();
    return std::move(*outcome.value);
}

} // namespace millrace
