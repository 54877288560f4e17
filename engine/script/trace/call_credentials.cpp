// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/script/trace/call_credentials.h"

#include "engine/base/literals.h"
#include "engine/model/secrets/credentials.h"
#include "engine/model/secrets/jdbc_secrets.h"

#include <QRegularExpression>

#include <algorithm>
#include <cctype>

namespace millrace {

namespace {

// A column or JSON member with one of these names usually has data.
bool isAmbiguousName(const QString &name)
{
    static const QStringList names{u"key"_s,  u"sig"_s,       u"auth"_s,
                                   u"pass"_s, u"assertion"_s, u"signature"_s};
    return names.contains(name, Qt::CaseInsensitive);
}

bool continuesWord(const QByteArray &text, qsizetype at)
{
    return at >= 0 && at < text.size() && std::isalnum(uchar(text[at]));
}

} // namespace

void CallCredentials::addUsed(const QByteArray &secret)
{
    if (!secret.isEmpty() && m_used.insert(secret).second)
        addKnown(secret);
}

// A short value would also be found in codes and measurements.
void CallCredentials::addKnown(const QByteArray &secret)
{
    constexpr qsizetype shortestSecret = 6;
    if (secret.size() < shortestSecret || secret == credentialMask || m_known.contains(secret)
        || m_isMessageData(secret))
        return;
    m_known << secret << secret.toPercentEncoding();
    const QByteArray asParameter = parametersText({Value(QString::fromUtf8(secret))}); // ["…"]
    m_known << asParameter.sliced(2, asParameter.size() - 4);
    std::ranges::sort(m_known, std::greater(), &QByteArray::size);
}

void CallCredentials::addSecrets(const QStringList &secrets)
{
    for (const QString &secret : secrets)
        addKnown(secret.toUtf8());
}

void CallCredentials::addConfiguration(const ValueMap &entries)
{
    for (auto entry = entries.begin(); entry != entries.end(); ++entry) {
        const QString value = entry->toText();
        const QByteArray key = entry.key().toUtf8();
        if (isCredentialName(key) || isCredentialName(QByteArray(key).replace(".", ""))) // api.key
            addKnown(value.toUtf8());
        if (!isJdbcUrl(value.toUtf8()))
            continue;
        for (const QString &secret : jdbcSecrets(value, {}))
            addKnown(secret.toUtf8());
    }
}

void CallCredentials::addSent(const QString &line)
{
    std::set<QByteArray> used = m_used;
    withoutNamed(maskHeader(line).toUtf8(), Place::Url);
    m_used = std::move(used);
}

QString CallCredentials::maskHeader(const QString &line)
{
    const QString name = line.section(u':', 0, 0);
    if (!isCredentialName(name.toUtf8()))
        return line;

    const QByteArray value = line.section(u':', 1).trimmed().toUtf8();
    const QString mask = QLatin1String(credentialMask);
    if (name.trimmed().compare(u"Set-Cookie", Qt::CaseInsensitive) == 0) {
        // The name and the attributes stay, so that a client still sends the cookie back.
        static const QRegularExpression cookieValue(u"=\\K[^;]*"_s);
        const QRegularExpressionMatch match = cookieValue.match(line);
        addUsed(match.captured().toUtf8());
        if (match.hasMatch())
            return QString(line).replace(match.capturedStart(), match.capturedLength(), mask);
    }

    // The value may start with a scheme, as in "Bearer abc".
    const QByteArray token = value.mid(value.indexOf(' ') + 1).trimmed();
    addUsed(value);
    addUsed(token);
    if (value.toLower().startsWith("basic ")) {
        const QByteArray login = QByteArray::fromBase64(token);
        addUsed(login.mid(login.indexOf(':') + 1));
    }
    return name + u": "_s + mask;
}

QByteArray CallCredentials::withoutNamed(const QByteArray &content, Place place)
{
    // In each alternative, the first group is the name and the second the value.
    static const QRegularExpression named(
        uR"re((?|"([\w.-]{1,60})"\s*:\s*"((?:[^"\\]++|\\.)++))re" // JSON
        uR"re(|\\"([\w.-]{1,60})\\"\s*:\s*\\"([^"\\]++))re" // JSON within a JSON string
        uR"re(|name="([\w.-]{1,60})"\r\n(?:[^\r\n]++\r\n)*+\r\n([^\r\n]++))re" // Multipart
        uR"re(|<(?:\w+:)?([\w.-]{1,60})(?:\s[^<>]*)?>\s*<!\[CDATA\[([^\]]++))re"
        uR"re(|<(?:\w+:)?([\w.-]{1,60})(?:\s[^<>]*)?>([^<\s][^<]*+)(?=<))re" // XML
        uR"re(|(?<![\w.-])([\w.-]{1,60}+)\s*=\s*'([^'\r\n]++))re" // SQL
        uR"re(|(?<![\w.-])([\w.-]{1,60}+)\s*=\s*"([^"\r\n]++))re" // An XML attribute
        uR"re(|(?<![\w.-])([\w.-]{1,60}+)[ \t]*=[ \t]*([^&\s;"'<?][^&\s;"'<]*+))re" // A form
        uR"re(|://[^/@\s:]*():([^/@\s]+)(?=@))re" // The password in a URL
        uR"re(|()-----BEGIN [A-Z ]*PRIVATE KEY-----\s*+([^-]++)))re"_s);
    const QString text = QString::fromLatin1(content); // Keeps the offsets, and binary data.
    QByteArray result;
    qsizetype copied = 0;
    for (qsizetype from = 0;;) {
        const QRegularExpressionMatch match = named.match(
            text, from, QRegularExpression::NormalMatch,
            QRegularExpression::DontCheckSubjectStringMatchOption);
        if (!match.hasMatch())
            return result + content.sliced(copied);
        const QString name = match.captured(1);
        from = match.capturedStart(2); // The value may have further names, as a URL in JSON does.
        if (!name.isEmpty() && !isCredentialName(name.toLatin1()))
            continue;
        const QByteArray value = match.captured(2).toLatin1();
        // A mask matches anything, so one patient's token would get the answer for another's.
        const bool isData = !name.isEmpty() && !name.endsWith(u"password", Qt::CaseInsensitive)
            && m_isMessageData(value);
        if (isData || (isAmbiguousName(name) && place != Place::Url))
            continue;
        addUsed(value);
        addUsed(QByteArray::fromPercentEncoding(value));
        result += content.sliced(copied, from - copied) + credentialMask;
        from = copied = match.capturedEnd(2);
    }
}

void CallCredentials::maskNamed(OutsideCall &call)
{
    const Place place = call.kind == OutsideCall::Kind::Http ? Place::Url : Place::Content;
    call.target = QString::fromUtf8(withoutNamed(call.target.toUtf8(), place));
    // The parameters of a statement have no names, and must remain valid JSON.
    if (call.content && call.kind != OutsideCall::Kind::Query
        && call.kind != OutsideCall::Kind::Update)
        call.content = withoutNamed(*call.content, Place::Content);
}

void CallCredentials::maskNamed(CallAnswer &answer)
{
    answer.body = withoutNamed(answer.body, Place::Content);
    answer.error = QString::fromUtf8(withoutNamed(answer.error.toUtf8(), Place::Url));
    for (QString &line : answer.lines) {
        if (line.contains(u':'))
            line = QString::fromUtf8(withoutNamed(maskHeader(line).toUtf8(), Place::Url));
    }
    for (qsizetype column = 0; column < answer.columns.size(); ++column) {
        const QString &name = answer.columns[column];
        if (!isCredentialName(name.toUtf8()) || isAmbiguousName(name))
            continue;
        for (ValueList &row : answer.rows) {
            if (Value &cell = row[size_t(column)]; cell.get<QString>())
                addUsed(std::exchange(cell, QString::fromLatin1(credentialMask)).toText().toUtf8());
        }
    }
}

QByteArray CallCredentials::withoutKnown(QByteArray text) const
{
    constexpr qsizetype longestWord = 12; // A password such as "postgres" is also a part of words.
    for (const QByteArray &secret : m_known) {
        for (qsizetype at = 0; (at = text.indexOf(secret, at)) >= 0; ++at) {
            if (secret.size() > longestWord
                || (!continuesWord(text, at - 1) && !continuesWord(text, at + secret.size())))
                text.replace(at, secret.size(), credentialMask);
        }
    }
    return text;
}

} // namespace millrace
