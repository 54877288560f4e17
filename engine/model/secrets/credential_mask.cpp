// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/model/secrets/credential_mask.h"

#include "engine/base/literals.h"
#include "engine/model/secrets/credentials.h"
#include "engine/model/values/live_object.h"
#include "engine/model/values/multi_map.h"

#include <QRegularExpression>
#include <QStringList>

#include <functional>

namespace millrace {

namespace {

constexpr QLatin1String credentialNames(
    "(?:authorization|cookie2?|passcode|api[-_]?key|(?:auth|access|security|[cx]srf)[-_]token)");
const QLatin1String maskedCredential(credentialMask);
constexpr qsizetype shortestCopiedCredential = 8; // Shorter ones would match unrelated text.

using TextRewriter = std::function<QString(const QString &key, QString text)>;

// Rewrites each text in `value`. The items of a list share its key.
Value withTextsRewritten(const QString &key, const Value &value, const TextRewriter &rewrite)
{
    if (const LiveObject *object = LiveObject::in(value))
        return withTextsRewritten(key, object->data(), rewrite);
    if (const MultiMap *map = MultiMap::in(value))
        return MultiMap::fromEntries(map->kind(), withTextsRewritten(key, map->entries(), rewrite));
    if (const ValueList *list = value.list()) {
        ValueList items;
        for (const Value &item : *list)
            items.push_back(withTextsRewritten(key, item, rewrite));
        return Value(std::move(items));
    }
    if (const auto *object = value.get<std::shared_ptr<const ValueObject>>()) {
        ValueObject members;
        for (const auto &[name, member] : **object)
            members.emplace_back(name, withTextsRewritten(name, member, rewrite));
        return Value(std::move(members));
    }
    if (!value.get<QString>() && !value.get<std::shared_ptr<const ScriptObject>>())
        return value;

    const QString text = value.toText();
    const QString rewritten = rewrite(key, text);
    return rewritten == text ? value : Value(rewritten);
}

} // namespace

bool maskCredentials(ConnectorMessage &message)
{
    static const QRegularExpression inKey(u"(?<![a-z])%1$"_s.arg(credentialNames),
                                          QRegularExpression::CaseInsensitiveOption);
    // Headers may also be one text: header lines, JSON or a printed Java map.
    static const QRegularExpression inText(
        uR"((?<![a-z])%1"?\s*[:=]\s*\K[^\r\n]+)"_s.arg(credentialNames),
        QRegularExpression::CaseInsensitiveOption);
    QStringList secrets;
    const TextRewriter maskHeader = [&secrets](const QString &key, QString text) -> QString {
        if (!text.isEmpty() && key.contains(inKey)) {
            secrets << text << text.section(u' ', 1); // Also without a scheme such as "Bearer".
            return maskedCredential;
        }
        for (auto matches = inText.globalMatch(text); matches.hasNext();)
            secrets << matches.next().captured();
        return text.replace(inText, QString(maskedCredential));
    };
    const TextRewriter maskCopies = [&secrets](const QString &, QString text) {
        for (const QString &secret : std::as_const(secrets)) {
            if (secret.size() >= shortestCopiedCredential)
                text.replace(secret, maskedCredential);
        }
        return text;
    };

    ValueMap *const maps[] = {&message.sourceMap, &message.channelMap, &message.connectorMap,
                              &message.responseMap, &message.metaData};
    for (ValueMap *map : maps) {
        for (auto entry = map->begin(); entry != map->end(); ++entry) {
            // Elsewhere, "authorization" is more likely an insurer's approval.
            if (map == &message.sourceMap || entry.key().contains(u"header"_s, Qt::CaseInsensitive))
                *entry = withTextsRewritten(entry.key(), *entry, maskHeader);
        }
    }
    if (secrets.isEmpty())
        return false;
    for (ValueMap *map : maps) {
        for (Value &value : *map)
            value = withTextsRewritten({}, value, maskCopies);
    }
    return true;
}

} // namespace millrace
