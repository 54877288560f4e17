// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/literals.h"
#include "engine/script/script_pool.h"

#include <QtTest>

namespace millrace {

/// A script pool with a message and maps to run scripts on. Not thread-safe.
struct ScriptFixture
{
    explicit ScriptFixture(const ScriptLimits &limits = {},
                           std::vector<CodeTemplate> templates = {},
                           std::optional<ClassPath> jvm = {})
        : pool(ScriptPool::create(u"Test channel"_s, limits, std::move(templates), std::move(jvm)))
    {
        message.messageId = 7;
        message.metaDataId = 1;
        message.channelId = u"4a74058f-3e2d-5b31-9ff5-15ddc38540e1"_s;
        message.channelName = u"Test channel"_s;
        message.connectorName = u"Lab"_s;
        message.raw = Content{"the raw", u"RAW"_s};
        message.encoded = Content{"the encoded", u"RAW"_s};
        context.channelId = message.channelId;
        context.channelName = message.channelName;
        context.maps = {
            &sourceMap,
            &connectorMap,
            &channelMap,
            &responseMap,
            false,
            &globalChannelMap,
            &globalMap,
            std::shared_ptr<const ValueMap>(std::shared_ptr<void>(), &configurationMap)};
        context.connectorMessage = &message;
        context.destinations = {{1, u"Lab"_s}, {2, u"Archive"_s}};
    }
    ScriptFixture(const ScriptFixture &) = delete;
    ScriptFixture &operator=(const ScriptFixture &) = delete;

    static ScriptElement element(const char *className, const QString &name,
                                 const QByteArray &script)
    {
        ScriptElement result;
        result.className = className;
        result.name = name;
        result.properties.set("script", script);
        return result;
    }
    static ScriptElement step(const QByteArray &script, const QString &name = {})
    {
        return element("com.mirth.connect.plugins.javascriptstep.JavaScriptStep", name, script);
    }
    static ScriptElement rule(const QByteArray &script,
                              RuleOperator ruleOperator = RuleOperator::None)
    {
        ScriptElement result = element("com.mirth.connect.plugins.javascriptrule.JavaScriptRule",
                                       {}, script);
        result.ruleOperator = ruleOperator;
        return result;
    }

    /// Compiles and runs `source` on `text`. Compilation errors are returned as SyntaxError.
    ScriptOutcome<FilterTransformerOutput> transform(const FilterTransformerSource &source,
                                                     const QByteArray &text,
                                                     MessageForm form = MessageForm::Raw,
                                                     std::optional<QByteArray> outbound = {},
                                                     MessageForm outboundForm = MessageForm::Raw)
    {
        const auto id = pool->compileFilterTransformer(source);
        if (!id)
            return {std::nullopt,
                    ScriptFailure{ScriptFailure::Kind::SyntaxError, id.error().message, {}, {}}};
        FilterTransformerInput input;
        input.message = text;
        input.form = form;
        input.outboundTemplate = outbound;
        input.outboundForm = outboundForm;
        return pool->runFilterTransformer(*id, context, input);
    }

    /// Returns the transformer's output, or its error in angle brackets.
    QString transformed(const std::vector<QByteArray> &steps, const QByteArray &text,
                        MessageForm form = MessageForm::Raw)
    {
        return outputOrError(runSteps(steps, text, form));
    }
    /// Runs `script` as a JavaScript Writer. Returns its response, or its error in angle brackets.
    QString returned(const QByteArray &script) { return outputOrError(runWriter(script)); }

    /// Like transformed() and returned(), for scripts that have to fail. These return the message
    /// of the failure, or "no failure". They never return output, which may look like an error.
    QString transformerError(const std::vector<QByteArray> &steps, const QByteArray &text,
                             MessageForm form = MessageForm::Raw)
    {
        return errorOf(runSteps(steps, text, form));
    }
    QString writerError(const QByteArray &script) { return errorOf(runWriter(script)); }

    std::unique_ptr<ScriptPool> pool;
    ValueMap sourceMap, connectorMap, channelMap, responseMap, configurationMap;
    SharedMap globalChannelMap, globalMap;
    ConnectorMessage message;
    ScriptContext context;

private:
    Result<QByteArray> runSteps(const std::vector<QByteArray> &steps, const QByteArray &text,
                                MessageForm form)
    {
        FilterTransformerSource source{u"Source"_s, {}, {}, CodeContext::SourceFilterTransformer};
        for (const QByteArray &script : steps)
            source.steps.push_back(step(script));
        const auto outcome = transform(source, text, form);
        if (!outcome.value)
            return Error{ErrorCode::Script, outcome.failure->message};
        return outcome.value->message;
    }

    Result<QByteArray> runWriter(const QByteArray &script)
    {
        const auto id = pool->compileScript(u"Destination 1 'Lab'"_s, QString::fromUtf8(script));
        if (!id)
            return id.error();
        const auto outcome = pool->runWriter(*id, context);
        if (!outcome.value)
            return Error{ErrorCode::Script, outcome.failure->message};
        return outcome.value->response.message;
    }

    static QString outputOrError(const Result<QByteArray> &result)
    {
        return result ? QString::fromUtf8(*result) : u"<%1>"_s.arg(result.error().message);
    }
    static QString errorOf(const Result<QByteArray> &result)
    {
        return result ? u"no failure"_s : result.error().message;
    }
};

} // namespace millrace
