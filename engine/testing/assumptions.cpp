// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/testing/assumptions.h"

#include "engine/base/literals.h"
#include "engine/model/errors/warning_state.h"

#include <QSet>

namespace millrace {

QStringList assumptionsIn(const PreviewResult &trace, const ChannelConfig &channel)
{
    QStringList sentences;
    for (const PreviewScriptError &error : trace.errors) {
        const CodeContext context = error.position.location.context;
        if (context == CodeContext::GlobalDeploy || context == CodeContext::Deploy)
            sentences += u"%1 has failed: %2"_s.arg(error.position.toString(channel), error.text);
    }

    for (const MissingKey &key : trace.missingKeys) {
        QString remedy = u"If another channel sets it, add it to the test's maps."_s;
        if (key.function == u"$cfg")
            remedy = u"If it should have one, add it to the configuration map."_s;
        else if (key.function == getenvFunction)
            remedy = u"If it should have one, set it on the Endpoints page."_s;
        sentences += u"%1 had no value. %2"_s.arg(key.toString(), remedy);
    }

    for (const ListedCall &call : trace.calls) {
        if (call.handling != ListedCall::Handling::Skipped)
            continue;
        sentences += call.name.startsWith(u"update ")
            ? u"Skipped, and taken to have changed 1 row: "_s + call.name
            : u"Skipped, and taken to have succeeded: "_s + call.name;
    }

    for (const BlockedCall &call : trace.blocked) {
        if (call.reason == BlockedCall::Reason::Assumed)
            sentences += u"Answered with an invented generated key or response: "_s + call.target;
        else if (!call.needsPermission())
            sentences += call.sentence();
    }

    for (const PreviewOutput &output : trace.outputs) {
        for (const ScriptPosition &script : output.scriptsNotRun)
            sentences += scriptNotRunText(script, channel);
        for (const Message &message : output.messages) {
            for (const ConnectorMessage &row : message.connectorMessages) {
                for (const Diagnostic &warning : row.warnings)
                    sentences += u"A message has a warning: "_s
                        + textWithCode(warning.withoutConfidential());
            }
        }
    }

    for (const PreviewLogEntry &entry : trace.log) {
        // A script's own entries have a position.
        if (entry.level >= LogLevel::Warning && entry.position == ScriptPosition())
            sentences += entry.text;
    }

    sentences.removeDuplicates();
    return sentences;
}

QStringList expectedErrors(const TestResults &results)
{
    QStringList sentences;
    QSet<QString> seen; // The messages of a batch often fail alike.
    for (auto part = results.begin(); part != results.end(); ++part) {
        const QString kind = ruleForBatch(part.key());
        if (kind != u"*refused" && kind.section(u'/', 1) != u"error")
            continue;
        const QString text = QString::fromUtf8(*part);
        if (const QString fact = kind + text; !seen.contains(fact)) {
            seen.insert(fact);
            sentences += u"%1 is expected: %2"_s.arg(part.key(), text);
        }
    }
    return sentences;
}

} // namespace millrace
