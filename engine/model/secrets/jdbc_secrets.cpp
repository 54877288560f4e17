// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/model/secrets/jdbc_secrets.h"

#include "engine/base/literals.h"
#include "engine/model/secrets/credentials.h"

#include <QRegularExpression>
#include <QUrl>

#include <algorithm>

namespace millrace {

QStringList jdbcSecrets(const QString &url,
                        const std::vector<std::pair<QString, QString>> &properties)
{
    static const QRegularExpression userName(u"^[^:/]*[:/]"_s);
    QStringList pieces =
        QString::fromUtf8(maskedUrl(url.toUtf8())).split(QLatin1String(credentialMask));
    for (QString &piece : pieces)
        piece = QRegularExpression::escape(piece);
    const QRegularExpression form(QRegularExpression::anchoredPattern(pieces.join(u"(.*?)"_s)),
                                  QRegularExpression::DotMatchesEverythingOption);
    QStringList secrets;
    for (const QString &secret : form.match(url).capturedTexts().mid(1))
        secrets << secret << QString(secret).remove(userName)
                << QUrl::fromPercentEncoding(secret.toUtf8());
    for (const auto &[name, value] : properties) {
        if (isCredentialName(name.toUtf8()))
            secrets << value;
    }
    std::ranges::sort(secrets, std::greater(), &QString::size);
    return secrets;
}

} // namespace millrace
