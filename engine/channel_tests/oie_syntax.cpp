// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel_tests/oie_syntax.h"

#include "engine/authoring/scripts.h"
#include "engine/channel_tests/script_lists.h"
#include "engine/script/portability/script_portability.h"

namespace millrace {

QStringList findSyntaxThatOieRejects(const ChannelCode &code, const ChannelCode &present)
{
    const ChannelParts presentParts = channelPartsOf(present);
    QSet<QByteArray> known;
    for (const auto &entry : presentParts.scripts) {
        for (const ListedScript &script : entry.second.scripts)
            known.insert(script.text);
    }
    const ChannelParts parts = channelPartsOf(code);
    QStringList found;
    for (const auto &entry : parts.scripts) {
        const ScriptList &list = entry.second;
        portability::Environment environment;
        for (const ListedScript &script : list.scripts) {
            const bool isNew = !known.contains(script.text);
            if (!isNew && list.kind == ScriptList::Kind::CodeTemplates)
                continue;
            const auto add = [&found, &script](int line, const QString &text) {
                const QString where = script.hasOwnLines ? u", line %1"_s.arg(line) : QString();
                found += u"%1%2: %3"_s.arg(script.place, where, text);
            };
            if (const auto problem = isNew ? authoring::checkScript(QString::fromUtf8(script.text))
                                           : std::nullopt)
                add(problem->line, problem->text);
            if (list.kind != ScriptList::Kind::Steps)
                environment = {};
            const portability::ScriptFindings checked = portability::checkScript(script.text,
                                                                                 environment);
            for (const portability::Finding &finding : checked.findings) {
                if (finding.isRejected)
                    add(finding.line, finding.text);
            }
        }
    }
    return found;
}

} // namespace millrace
