// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/workspace/shared_code.h"

#include "engine/base/literals.h"

#include <algorithm>

#include <QCryptographicHash>
#include <QRegularExpression>

namespace millrace {

namespace {

// The global deploy and undeploy scripts always use the current templates, so changes to those need
// no redeployment.
std::set<CodeContext> channelContexts(std::set<CodeContext> contexts)
{
    contexts.erase(CodeContext::GlobalDeploy);
    contexts.erase(CodeContext::GlobalUndeploy);
    return contexts;
}

QByteArray allTextsOf(const PropertyTree &element)
{
    // The code of an External Script is not here to be searched.
    QByteArray text = element.name == "scriptPath" ? "eval\n" : element.text + '\n';
    for (const PropertyTree &child : element.children)
        text += allTextsOf(child);
    return text;
}

// Returns the names of the functions that `code` declares, or nothing if it may do more than that.
std::optional<QByteArrayList> onlyFunctionsOf(const QByteArray &code)
{
    static const QRegularExpression textOrComment(
        uR"('(?:[^'\\\n]|\\.)*+'|"(?:[^"\\\n]|\\.)*+"|//[^\n]*|(?s:/\*.*?\*/))"_s);
    static const QRegularExpression function(
        uR"(\G[\s;]*+function\s+([\w$]+)\s*\([^(){}]*\)\s*(\{(?:[^{}]++|(?2))*+\})[\s;]*+)"_s);
    const QString bare = QString::fromUtf8(code).remove(textOrComment).trimmed();
    QByteArrayList names;
    qsizetype end = 0;
    for (const QRegularExpressionMatch &match : function.globalMatch(bare)) {
        names << match.captured(1).toUtf8();
        end = match.capturedEnd();
    }
    return end == bare.size() ? std::optional(names) : std::nullopt;
}

} // namespace

SharedCode::SharedCode(const std::vector<CodeTemplate> &templates,
                       const ChannelScripts &globalScripts, const PropertyTree *channel)
{
    if (channel)
        m_channelText = allTextsOf(*channel);
    for (const CodeTemplate &codeTemplate : templates) {
        if (std::set<CodeContext> contexts = channelContexts(codeTemplate.contexts);
            !contexts.empty())
            m_parts[codeTemplate.id] = {codeTemplate.name, codeTemplate.code, std::move(contexts)};
    }
    const std::pair<QString, QString> scripts[] = {
        {u"Global preprocessor"_s, globalScripts.preprocessing},
        {u"Global postprocessor"_s, globalScripts.postprocessing}};
    for (const auto &[name, text] : scripts) {
        if (!text.trimmed().isEmpty())
            m_parts[name] = {name, text.toUtf8(), {}};
    }
}

// Any mention of a name counts as a call, and a computed call may be one of any function.
std::set<QString> SharedCode::idsOfUsedParts(const QByteArray &channelText) const
{
    static const QRegularExpression computedCall(
        uR"(\b(eval|Function|globalThis)\b|\b(this|global|scope)\s*\[)"_s);
    std::map<QString, QByteArrayList> unused;
    std::set<QString> used;
    QByteArrayList callers{channelText};
    for (const auto &[id, part] : m_parts) {
        const bool isTemplate = !part.contexts.empty();
        if (const auto names = isTemplate ? onlyFunctionsOf(part.code) : std::nullopt) {
            unused[id] = *names;
        } else {
            used.insert(id);
            callers << part.code;
        }
    }

    while (!callers.isEmpty()) {
        const QByteArray caller = callers.takeLast();
        const bool callsAny = QString::fromUtf8(caller).contains(computedCall);
        const auto isNamed = [&caller](const QByteArray &name) { return caller.contains(name); };
        std::erase_if(unused, [&](const auto &entry) {
            if (!callsAny && std::ranges::none_of(entry.second, isNamed))
                return false;
            used.insert(entry.first);
            callers << m_parts.at(entry.first).code;
            return true;
        });
    }
    return used;
}

QStringList SharedCode::changesTo(const SharedCode &newer) const
{
    std::map<QString, QString> changed;
    for (const auto &[id, part] : m_parts) {
        const auto found = newer.m_parts.find(id);
        if (found == newer.m_parts.end() || found->second.code != part.code
            || found->second.contexts != part.contexts)
            changed[id] = part.name;
    }
    for (const auto &[id, part] : newer.m_parts) {
        if (!m_parts.contains(id))
            changed[id] = part.name;
    }

    if (m_channelText && !changed.empty()) {
        std::set<QString> used = idsOfUsedParts(*m_channelText);
        used.merge(newer.idsOfUsedParts(*m_channelText));
        std::erase_if(changed, [&used](const auto &entry) { return !used.contains(entry.first); });
    }
    QStringList names;
    for (const auto &[id, name] : changed)
        names << name;
    names.sort();
    return names;
}

QString codeDigest(const CodeTemplate &codeTemplate)
{
    return QString::fromLatin1(
        QCryptographicHash::hash(codeTemplate.code, QCryptographicHash::Sha256).toHex());
}

} // namespace millrace
