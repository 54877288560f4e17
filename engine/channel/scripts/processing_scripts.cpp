// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel/scripts/processing_scripts.h"

#include "engine/base/literals.h"

namespace millrace {

namespace {

void report(const ScriptContext &context, const ScriptFailure &failure, ErrorEventType type,
            const QString &word)
{
    if (failure.kind != ScriptFailure::Kind::Stopped)
        context.reportError(type, failure.text(word));
}

} // namespace

ScriptOutcome<std::optional<QByteArray>> runPreprocessors(const CompiledChannel &compiled,
                                                          ScriptContext &context,
                                                          const QByteArray &message)
{
    std::optional<QByteArray> result;
    for (const ScriptId script : {compiled.globalPreprocessor, compiled.preprocessor}) {
        if (!script.valid())
            continue;
        auto outcome = compiled.scripts->runPreprocessor(script, context, result.value_or(message));
        if (outcome.failure) {
            report(context, *outcome.failure, ErrorEventType::PreprocessorScript,
                   u"Preprocessor"_s);
            return outcome;
        }
        if (*outcome.value)
            result = std::move(*outcome.value);
    }
    return {std::move(result), std::nullopt};
}

ScriptOutcome<std::optional<Response>> runPostprocessors(const CompiledChannel &compiled,
                                                         ScriptContext &context)
{
    std::optional<Response> result;
    for (const ScriptId script : {compiled.postprocessor, compiled.globalPostprocessor}) {
        if (!script.valid())
            continue;
        const bool isGlobal = script.number == compiled.globalPostprocessor.number;
        context.postprocessorResponse = isGlobal ? &result : nullptr;
        auto outcome = compiled.scripts->runPostprocessor(script, context);
        context.postprocessorResponse = nullptr;
        if (outcome.failure) {
            report(context, *outcome.failure, ErrorEventType::PostprocessorScript,
                   u"Postprocessor"_s);
            return outcome;
        }
        if (*outcome.value)
            result = std::move(*outcome.value);
    }
    return {std::move(result), std::nullopt};
}

} // namespace millrace
