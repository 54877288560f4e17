// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/workspace/shared_code.h"

#include "engine/base/literals.h"

#include <algorithm>

#include <QCryptographicHash>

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

} // namespace

SharedCode::SharedCode(const std::vector<CodeTemplate> &templates,
                       const ChannelScripts &globalScripts)
{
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

QStringList SharedCode::changesTo(const SharedCode &newer) const
{
    QStringList changed;
    for (const auto &[id, part] : m_parts) {
        const auto found = newer.m_parts.find(id);
        if (found == newer.m_parts.end() || found->second.code != part.code
            || found->second.contexts != part.contexts)
            changed << part.name;
    }
    for (const auto &[id, part] : newer.m_parts) {
        if (!m_parts.contains(id))
            changed << part.name;
    }
    changed.sort();
    return changed;
}

QString codeDigest(const CodeTemplate &codeTemplate)
{
    return QString::fromLatin1(
        QCryptographicHash::hash(codeTemplate.code, QCryptographicHash::Sha256).toHex());
}

} // namespace millrace
