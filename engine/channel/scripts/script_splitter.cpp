// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel/scripts/script_splitter.h"

#include "engine/base/literals.h"
#include "engine/channel/scripts/script_contexts.h"

#include <QRegularExpression>

namespace millrace {

namespace {

QString readUnsplitRest(TextReader &reader)
{
    QString rest;
    for (int unit = reader.read(); unit >= 0 && rest.size() < maxKeptInputBytes;
         unit = reader.read())
        rest += QChar(unit);
    return rest;
}

// The trailers of HL7 and X12, end tags and closing brackets hold no message.
bool hasUnreadData(QString rest)
{
    static const QRegularExpression trailer(
        uR"(\b[BF]TS\b[^\r\n]*|\b(?:GE|IEA)\W\d+\W\d+|</[^<>]*>)"_s);
    static const QRegularExpression data(uR"([\p{L}\p{N}])"_s);
    return rest.remove(trailer).contains(data);
}

} // namespace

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
    if (*outcome.value && !(*outcome.value)->isEmpty())
        return std::move(*outcome.value);

    // For example, `return reader.readLine()` ends the batch at a blank line.
    const QString rest = readUnsplitRest(m_reader);
    if (hasUnreadData(rest))
        m_dropped = DroppedInput{diagnostic("unread-batch"_code), rest.toUtf8()};
    return std::optional<QByteArray>();
}

} // namespace millrace
