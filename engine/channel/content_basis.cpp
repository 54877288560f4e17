// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel/content_basis.h"

#include "engine/channel/compiled_channel.h"
#include "engine/script/script_lookups.h"

#include <QMessageAuthenticationCode>

namespace millrace {

ContentBasis::ContentBasis(const ChannelConfig &config, const ChannelServices &services)
    : m_key(services.basisKey), m_configuration(&services.configurationMap),
      m_lookups(services.scriptServices.lookups)
{
    const ChannelScripts &global = services.globalScripts;
    QByteArrayList parts{QByteArray::number(config.revision), global.deploy.toUtf8(),
                         global.preprocessing.toUtf8(), global.postprocessing.toUtf8()};
    for (const CodeTemplate &codeTemplate : services.codeTemplates) {
        parts += codeTemplate.code;
        parts += QByteArray::number(int(codeTemplate.type));
        for (const CodeContext context : codeTemplate.contexts)
            parts.last() += ' ' + QByteArray::number(int(context));
    }
    m_code = QCryptographicHash::hash(parts.join('\0'), QCryptographicHash::Sha256);
}

QString ContentBasis::current() const
{
    constexpr qsizetype keptBytes = 8;
    if (!m_configuration)
        return {};
    const QByteArray parts = m_code + m_configuration->digest()
        + (m_lookups ? m_lookups->digest() : QByteArray());
    return QString::fromLatin1(
        QMessageAuthenticationCode::hash(parts, m_key, QCryptographicHash::Sha256)
            .first(keptBytes)
            .toHex());
}

} // namespace millrace
