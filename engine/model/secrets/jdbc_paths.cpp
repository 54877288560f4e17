// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/model/secrets/jdbc_paths.h"

#include "engine/base/literals.h"

#include <QRegularExpression>

namespace millrace {

bool isJdbcFileProperty(const QString &name)
{
    static const QStringList names = {u"sslrootcert"_s,   u"sslcert"_s,    u"sslkey"_s,
                                      u"serverSslCert"_s, u"trustStore"_s, u"keyStore"_s};
    return names.contains(name, Qt::CaseInsensitive);
}

Result<QString> withLocalJdbcPaths(const QString &url, const PathMap &paths)
{
    static const QRegularExpression values(
        uR"((?:^jdbc:(?:sqlite:|h2:|hsqldb:|derby:(?!//)|ucanaccess://)(?:file:(?://(?=/))?)?)"
        R"(|[?&;](\w+)=)([^?&;]*))"_s);
    QString result;
    qsizetype copied = 0;
    for (auto matches = values.globalMatch(url); matches.hasNext();) {
        const QRegularExpressionMatch match = matches.next();
        if (match.capturedLength(1) > 0 && !isJdbcFileProperty(match.captured(1)))
            continue;
        const QString path = match.captured(2);
        const bool isData = match.capturedLength(1) == 0 && !path.isEmpty()
            && !path.startsWith(u':');
        const Result<QString> local = (isData ? paths : paths.unconfined()).toLocal(path);
        if (!local)
            return local;
        result += url.mid(copied, match.capturedStart(2) - copied) + *local;
        copied = match.capturedEnd(2);
    }
    return QString(result + url.mid(copied));
}

} // namespace millrace
