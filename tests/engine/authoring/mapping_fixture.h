// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/authoring/mapping/steps.h"
#include "engine/channel/filter_transformer.h"
#include "engine/model/config/script_elements.h"
#include "engine/model/diagnostics/diagnostic_table.h"
#include "engine/script/portability/script_portability.h"
#include "engine/script/step_generator.h"
#include "tests/engine/script/script_fixture.h"
#include "tests/support/need.h"

#include <ctime>

namespace millrace::test {

/// Returns a `<transformer>` without steps. The types are OIE's names, such as "HL7V2".
inline PropertyTree newTransformer(const QByteArray &inbound, const QByteArray &outbound,
                                   const QString &outboundTemplate = {})
{
    PropertyTree transformer{"transformer", {}, {}, {}};
    transformer.set("elements", {});
    transformer.set("outboundTemplate", outboundTemplate.toUtf8());
    transformer.set("inboundDataType", inbound);
    transformer.set("outboundDataType", outbound);
    return transformer;
}

/// Runs messages through a transformer as a channel does.
class TransformerRunner
{
public:
    struct Outcome
    {
        QString encoded; ///< Null if the message has failed.
        QStringList complaints; ///< The error, or else the warnings.
        bool isRefused = false; ///< One of those keeps the message from being sent.
    };

    std::vector<Outcome> outcomes(const PropertyTree &transformer, const QStringList &inputs)
    {
        const PropertyTree *inbound = transformer.child("inboundProperties");
        const TransformerConfig config{
            readScriptElements(*transformer.child("elements")),
            {transformer.string("inboundDataType"), inbound ? *inbound : PropertyTree()},
            {transformer.string("outboundDataType"), {}},
            {},
            transformer.value("outboundTemplate")};
        const auto compiled = FilterTransformer::create(
            {u"Source"_s, CodeContext::SourceFilterTransformer}, {}, config, *m_scripts.pool,
            m_types);
        std::vector<Outcome> all;
        for (const QString &input : inputs) {
            all.push_back(compiled ? process(**compiled, input)
                                   : Outcome{{}, {compiled.error().message}});
            if (all.size() == 1)
                warmedUp = std::clock();
        }
        return all;
    }

    /// Returns the encoded content for each input, or else its error or warnings.
    QStringList run(const PropertyTree &transformer, const QStringList &inputs)
    {
        QStringList outputs;
        for (const auto &[encoded, complaints, isRefused] : outcomes(transformer, inputs))
            outputs << (complaints.isEmpty() ? encoded : complaints.join(u'\n'));
        return outputs;
    }

    /// Returns what the steps use that OIE lacks.
    static QStringList portabilityWarnings(const PropertyTree &transformer)
    {
        portability::Environment environment;
        QStringList warnings;
        for (const ScriptElement &step : readScriptElements(*transformer.child("elements"))) {
            for (const auto &finding :
                 portability::checkScript(need(stepScript(step, ScriptAccess())), environment)
                     .findings)
                warnings << u"%1, line %2: %3"_s.arg(step.name)
                                .arg(finding.line)
                                .arg(finding.diagnostic.text());
        }
        return warnings;
    }

    std::clock_t warmedUp = 0; ///< The processor time after the first input of outcomes().

private:
    Outcome process(const FilterTransformer &transformer, const QString &input)
    {
        ConnectorMessage message;
        message.raw = Content{input.toUtf8(), transformer.inbound().name()};
        m_scripts.channelMap.clear();
        ScriptContext context = m_scripts.context;
        context.warn = [&message](const Diagnostic &warning) { message.addWarning(warning); };
        Timings timings;
        if (transformer.run(message, context, {}, timings) != FilterTransformer::Verdict::Accepted)
            return {{}, {message.processingError}};
        const QByteArray &data = message.encoded->data;
        const bool isRefused = std::ranges::any_of(message.warnings, [](const Diagnostic &warning) {
            return warning.type().level == DiagnosticLevel::Fail;
        });
        return {data.isEmpty() ? u""_s : QString::fromUtf8(data), textsOf(message.warnings),
                isRefused};
    }

    ScriptFixture m_scripts;
    DataTypeRegistry m_types;
};

} // namespace millrace::test
