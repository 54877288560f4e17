// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel/settings/username_token.h"

#include "engine/base/literals.h"
#include "engine/model/secrets/credentials.h"
#include "engine/script/script_context.h"
#include "engine/script/shared_map.h"

#include <QRegularExpression>
#include <QSet>

#include <algorithm>

namespace millrace {

namespace {

// Its value is the number of tokens up to the last masked one.
constexpr char maskedTokenAttribute[] = "maskedUsernameToken";
// Its value is the number of tokens to mask.
constexpr char suppliedTokensAttribute[] = "suppliedUsernameTokens";
// Its value lists the positions of tokens that came with the message. The numbers above skip them.
constexpr char foreignTokensAttribute[] = "foreignUsernameTokens";

// Finds an element of that local name. Group 1 is its content. Offsets are in bytes.
// A template need not be well-formed, so this does not parse XML.
QRegularExpression tokenElementPattern(const QString &name)
{
    return QRegularExpression(
        uR"((?s)<(?:[\w.-]+:)?%1(?:\s[^<>]*)?(?<!/)>(*COMMIT)(.*?)</(?:[\w.-]+:)?%1\s*>)"_s.arg(
            name));
}

QList<QRegularExpressionMatch> findUsernameTokens(const QByteArray &text, qsizetype maxCount)
{
    static const QRegularExpression token = tokenElementPattern(u"UsernameToken"_s);
    const QString subject = QString::fromLatin1(text);
    QList<QRegularExpressionMatch> tokens;
    for (auto matches = token.globalMatch(subject); matches.hasNext() && tokens.size() < maxCount;)
        tokens += matches.next();
    return tokens;
}

QList<QRegularExpressionMatch> findOwnTokens(const PropertyTree &setting, qsizetype maxCount)
{
    const QByteArrayList listed = setting.attribute(foreignTokensAttribute).split(' ');
    const QSet<QByteArray> foreign(listed.begin(), listed.end());
    const auto all = findUsernameTokens(setting.text, maxCount + foreign.size());
    QList<QRegularExpressionMatch> own;
    for (qsizetype i = 0; i < all.size() && own.size() < maxCount; ++i) {
        if (!foreign.contains(QByteArray::number(i)))
            own += all[i];
    }
    return own;
}

} // namespace

void markSuppliedUsernameTokens(PropertyTree &rendered, const QByteArray &configured,
                                const ScriptMaps &maps, const std::vector<RenderedText::Span> &data)
{
    if (!rendered.text.contains("UsernameToken"))
        return;
    const auto tokens = findUsernameTokens(rendered.text, rendered.text.size());
    qsizetype count = findUsernameTokens(configured, configured.size()).size();
    if (tokens.size() <= count)
        return;
    QList<Value> values = maps.configuration ? maps.configuration->values() : QList<Value>();
    for (const SharedMap *map : {maps.global, maps.globalChannel}) {
        if (map)
            values += map->snapshot().values();
    }
    const auto isSupplied = [&values](const QRegularExpressionMatch &match) {
        const QString token = QString::fromUtf8(match.captured().toLatin1());
        if (token.contains(u"#PasswordDigest")) // Its nonce belongs to one message.
            return false;
        return std::ranges::any_of(values, [&token](const Value &value) {
            const QString *text = value.get<QString>();
            return text && text->contains(token);
        });
    };
    const qsizetype supplied = std::ranges::count_if(tokens, isSupplied);
    count = std::min(count + supplied, tokens.size());
    if (supplied > 0)
        rendered.attributes.emplace_back(suppliedTokensAttribute, QByteArray::number(count));

    const auto isForeign = [&](const QRegularExpressionMatch &token) {
        const bool isInserted = std::ranges::any_of(data, [&token](const RenderedText::Span &span) {
            return span.begin <= token.capturedStart() && token.capturedStart() < span.end;
        });
        return isInserted && !isSupplied(token)
            && !configured.contains(token.captured().toLatin1());
    };
    QByteArrayList foreign;
    qsizetype own = 0;
    for (qsizetype i = 0; i < tokens.size() && own < count; ++i) {
        if (isForeign(tokens[i]))
            foreign += QByteArray::number(i);
        else
            ++own;
    }
    // A token that the template builds with #set looks foreign. The first ones are then masked.
    if (own == count && !foreign.isEmpty())
        rendered.attributes.emplace_back(foreignTokensAttribute, foreign.join(' '));
}

void maskUsernameToken(PropertyTree &rendered, const QByteArray &configured)
{
    static const QRegularExpression element = tokenElementPattern(u"Password"_s);
    const qsizetype marked = rendered.attribute(suppliedTokensAttribute).toInt();
    std::erase_if(rendered.attributes,
                  [](const auto &attribute) { return attribute.first == suppliedTokensAttribute; });
    if ((marked == 0 && !configured.contains("UsernameToken")) || hasMaskedUsernameToken(rendered))
        return;
    // Any further tokens came with the message.
    const qsizetype count = marked > 0 ? marked
                                       : findUsernameTokens(configured, configured.size()).size();
    const auto tokens = findOwnTokens(rendered, count);
    for (qsizetype i = tokens.size() - 1; i >= 0; --i) { // Backward, to keep the offsets valid.
        const QRegularExpressionMatch password = element.match(tokens[i].captured());
        if (!password.hasMatch())
            continue;
        rendered.text.replace(tokens[i].capturedStart() + password.capturedStart(1),
                              password.capturedLength(1), QByteArray(credentialMask));
        if (!hasMaskedUsernameToken(rendered))
            rendered.attributes.emplace_back(maskedTokenAttribute, QByteArray::number(i + 1));
    }
}

bool hasMaskedUsernameToken(const PropertyTree &stored)
{
    return !stored.attribute(maskedTokenAttribute).isEmpty();
}

bool isInUsernameToken(const QByteArray &text, const QByteArray &part)
{
    if (!text.contains("UsernameToken"))
        return false;
    const auto tokens = findUsernameTokens(text, 1);
    return !tokens.isEmpty() && tokens.first().capturedView().contains(QLatin1String(part));
}

Result<void> restoreUsernameToken(PropertyTree &stored, const PropertyTree &current,
                                  const QByteArray &configured)
{
    const qsizetype count = stored.attribute(maskedTokenAttribute).toInt();
    const auto masked = findOwnTokens(stored, count);
    // If a map has lost its token, the first token may come from the message, and must not be used
    // instead.
    const qsizetype own = std::max<qsizetype>(current.attribute(suppliedTokensAttribute).toInt(),
                                              findUsernameTokens(configured, count).size());
    const auto tokens = findOwnTokens(current, std::min(count, own));
    if (masked.isEmpty() || masked.size() != tokens.size()) {
        return Error{ErrorCode::Busy,
                     u"The message was queued with a WS-Security password that the destination no "
                     "longer has. Restore its UsernameToken or reprocess the message."_s};
    }

    for (qsizetype i = masked.size() - 1; i >= 0; --i) {
        if (masked[i].captured().toLatin1().contains(credentialMask))
            stored.text.replace(masked[i].capturedStart(), masked[i].capturedLength(),
                                tokens[i].captured().toLatin1());
    }

    // The message may be stored again.
    stored.attributes.emplace_back(suppliedTokensAttribute, QByteArray::number(count));
    std::erase_if(stored.attributes,
                  [](const auto &attribute) { return attribute.first == maskedTokenAttribute; });
    return {};
}

} // namespace millrace
