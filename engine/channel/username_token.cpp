// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel/username_token.h"

#include "engine/base/literals.h"
#include "engine/model/credentials.h"

#include <QRegularExpression>

namespace millrace {

namespace {

constexpr char maskedTokenAttribute[] = "maskedUsernameToken";

// Finds the first element of that local name. Group 1 is its content. Offsets are in bytes.
// A template need not be well-formed, so this does not parse XML.
QRegularExpression tokenElementPattern(const QString &name)
{
    return QRegularExpression(
        uR"((?s)<(?:[\w.-]+:)?%1(?:\s[^<>]*)?(?<!/)>(*COMMIT)(.*?)</(?:[\w.-]+:)?%1\s*>)"_s.arg(
            name));
}

QRegularExpressionMatch findUsernameToken(const QByteArray &text)
{
    static const QRegularExpression token = tokenElementPattern(u"UsernameToken"_s);
    return text.contains("UsernameToken") ? token.match(QString::fromLatin1(text))
                                          : QRegularExpressionMatch();
}

} // namespace

void maskUsernameToken(PropertyTree &rendered, const QByteArray &configured)
{
    static const QRegularExpression element = tokenElementPattern(u"Password"_s);
    if (!configured.contains("UsernameToken") || hasMaskedUsernameToken(rendered))
        return;
    const QRegularExpressionMatch token = findUsernameToken(rendered.text);
    const QRegularExpressionMatch password = element.match(token.captured());
    if (!password.hasMatch() || password.capturedView().contains(u"#PasswordDigest"))
        return;
    rendered.text.replace(token.capturedStart() + password.capturedStart(1),
                          password.capturedLength(1), QByteArray(credentialMask));
    rendered.attributes.emplace_back(maskedTokenAttribute, "true");
}

bool hasMaskedUsernameToken(const PropertyTree &stored)
{
    return !stored.attribute(maskedTokenAttribute).isEmpty();
}

Result<void> restoreUsernameToken(PropertyTree &stored, const QByteArray &current)
{
    const QRegularExpressionMatch masked = findUsernameToken(stored.text);
    const QRegularExpressionMatch token = findUsernameToken(current);
    if (!masked.hasMatch() || !token.hasMatch()) {
        return Error{ErrorCode::Busy,
                     u"The message was queued with a WS-Security password that the destination no "
                     "longer has. Restore its UsernameToken or reprocess the message."_s};
    }
    stored.text.replace(masked.capturedStart(), masked.capturedLength(),
                        token.captured().toLatin1());
    std::erase_if(stored.attributes,
                  [](const auto &attribute) { return attribute.first == maskedTokenAttribute; });
    return {};
}

} // namespace millrace
