// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/script/analysis/script_check.h"

#include "engine/base/literals.h"
#include "engine/script/e4x/rewriter.h"
#include "engine/script/realm/script_failure.h"
#include "engine/script/script_heap.h"

#include <QRegularExpression>

#include <memory>

namespace millrace {

namespace {

constexpr size_t memoryLimit = 64u << 20;
constexpr size_t checkStackBytes = 512u << 10; // Thread pool threads may have small stacks.

struct FreeRuntime
{
    void operator()(JSRuntime *runtime) const { JS_FreeRuntime(runtime); }
};
struct FreeContext
{
    void operator()(JSContext *context) const { JS_FreeContext(context); }
};

QByteArray lineOf(const QByteArray &text, int line)
{
    qsizetype start = 0;
    for (int i = 1; i < line; ++i) {
        start = text.indexOf('\n', start) + 1;
        if (start == 0)
            return {};
    }
    const qsizetype end = text.indexOf('\n', start);
    return text.mid(start, end < 0 ? -1 : end - start);
}

// Returns the program line and column from QuickJS's "at script:3:11".
std::pair<int, int> positionIn(const QString &stack)
{
    static const QRegularExpression frame(
        u"\\b%1:(\\d+)(?::(\\d+))?"_s.arg(QLatin1String(programFileName)));
    const QRegularExpressionMatch match = frame.match(stack);
    return {match.capturedView(1).toInt(), match.capturedView(2).toInt()};
}

// Compiles the script as the body of a function.
std::optional<ScriptProblem> compileProblem(const QByteArray &script)
{
    ScriptHeap heap(memoryLimit);
    const std::unique_ptr<JSRuntime, FreeRuntime> runtime(heap.newRuntime());
    if (!runtime)
        return {};

    JS_SetMaxStackSize(runtime.get(), checkStackBytes);
    const std::unique_ptr<JSContext, FreeContext> context(JS_NewContext(runtime.get()));
    if (!context)
        return {};

    ScriptProgram program;
    program.addFunction({{SourceLocation(), script}});
    const QByteArray source = program.source();
    const js::Owned function(context.get(),
                             JS_Eval(context.get(), source.constData(), size_t(source.size()),
                                     programFileName,
                                     JS_EVAL_TYPE_GLOBAL | JS_EVAL_FLAG_COMPILE_ONLY));
    if (!function.isException())
        return {};

    const js::Owned exception(context.get(), JS_GetException(context.get()));
    ScriptProblem problem;
    js::toQString(context.get(), exception, problem.text);
    if (problem.text.startsWith(QLatin1String("SyntaxError: ")))
        problem.text.remove(0, 13);
    const js::Owned stack(context.get(), JS_GetPropertyStr(context.get(), exception, "stack"));
    QString stackText;
    js::toQString(context.get(), stack, stackText);
    const auto [line, column] = positionIn(stackText);
    const SourceLocation location = program.locationOf(line);
    problem.line = std::max(1, location.line);

    // An error past the end, such as a missing brace, is reported on the last line without a
    // column.
    const bool isInside = location.line > 0 && program.locationOf(line - 1).line != location.line;
    problem.column = isInside ? column : 0;
    return problem;
}

} // namespace

std::optional<ScriptProblem> checkScript(const QString &script)
{
    const QByteArray source = script.toUtf8();
    const e4x::RewrittenScript rewritten = e4x::rewriteScript(source, e4x::XmlValues::None);
    if (rewritten.problem && rewritten.usesE4x)
        return ScriptProblem{rewritten.problem->line, rewritten.problem->column,
                             rewritten.problem->message};
    std::optional<ScriptProblem> problem = compileProblem(rewritten.source);
    if (problem && rewritten.problem) // The rewriter's position and message are more precise.
        return ScriptProblem{rewritten.problem->line, rewritten.problem->column,
                             rewritten.problem->message};
    // Columns in a rewritten line do not match the original script.
    if (problem && lineOf(source, problem->line) != lineOf(rewritten.source, problem->line))
        problem->column = 0;
    return problem;
}

} // namespace millrace
