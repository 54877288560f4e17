// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/authoring/mapping/stored_data.h"

#include "engine/base/literals.h"
#include "engine/script/analysis/script_tokens.h"

#include <QCryptographicHash>
#include <QJsonDocument>

namespace millrace::authoring::mapping {

namespace {

constexpr int storedDataVersion = 1;
constexpr qsizetype checksumDigits = 12;
constexpr QStringView dataCommentStart = u"/* Millrace data ";
constexpr QStringView dataCommentEnd = u" */";

QByteArray tokenTextOf(const QString &code)
{
    const QByteArray source = code.toUtf8();
    const ScriptTokens tokens(source);
    QByteArray text;
    for (size_t at = 1; at < tokens.size(); ++at)
        text += tokens[at].text;
    return text;
}

QString checksumOf(const QJsonObject &data, const QString &code)
{
    const QByteArray content = QJsonDocument(data).toJson(QJsonDocument::Compact)
        + tokenTextOf(code);
    return QString::fromLatin1(
        QCryptographicHash::hash(content, QCryptographicHash::Sha256).toHex().left(checksumDigits));
}

// Returns the checksum, a space and the JSON.
QString contentOfDataComment(const QString &code)
{
    const qsizetype start = code.lastIndexOf(dataCommentStart);
    if (start < 0)
        return {};
    return code.mid(start + dataCommentStart.size()).section(dataCommentEnd.toString(), 0, 0);
}

} // namespace

QString dataComment(QJsonObject data, const QString &code)
{
    data["version"_L1] = storedDataVersion;
    // No text may end the comment or its line, look like its start, or be invalid in XML.
    QString json;
    for (const QChar c : QString::fromUtf8(QJsonDocument(data).toJson(QJsonDocument::Compact))) {
        const bool isSafe = c != u'*' && (c.isPrint() || c.isSurrogate());
        json += isSafe ? QString(c) : u"\\u%1"_s.arg(uint(c.unicode()), 4, 16, QChar(u'0'));
    }
    return u"%1%2 %3%4"_s.arg(dataCommentStart, checksumOf(data, code), json, dataCommentEnd);
}

std::optional<QJsonObject> uncheckedDataIn(const QString &code)
{
    const QByteArray json = contentOfDataComment(code).mid(checksumDigits).toUtf8();
    const QJsonObject data = QJsonDocument::fromJson(json).object();
    return data["version"_L1] == storedDataVersion ? std::optional(data) : std::nullopt;
}

std::optional<QJsonObject> storedDataIn(const QString &code)
{
    const std::optional<QJsonObject> data = uncheckedDataIn(code);
    const bool isIntact = data && contentOfDataComment(code).startsWith(checksumOf(*data, code));
    return isIntact ? data : std::nullopt;
}

bool isSameCode(const QString &one, const QString &other)
{
    return one == other || tokenTextOf(one) == tokenTextOf(other);
}

QJsonArray pathData(const Path &path)
{
    QJsonArray keys;
    for (const PathPart &part : path) {
        keys << part.name;
        if (part.index == PathPart::current)
            keys << true;
        else if (part.index >= 0)
            keys << part.index;
    }
    return keys;
}

Path pathOfData(const QJsonValue &data)
{
    Path path;
    for (const QJsonValueConstRef key : data.toArray()) {
        if (key.isString() || path.empty())
            path.push_back({key.toString()});
        else
            path.back().index = key.isBool() ? PathPart::current : std::max(key.toInt(), 0);
    }
    return path;
}

} // namespace millrace::authoring::mapping
