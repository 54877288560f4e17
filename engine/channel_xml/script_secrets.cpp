// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel_xml/script_secrets.h"

#include "engine/base/literals.h"
#include "engine/model/secrets/credentials.h"

#include <QRegularExpression>

#include <algorithm>

namespace millrace {

namespace {

// Scripts use some names of credentials mostly for other things.
bool namesSecret(const QString &name)
{
    static const QStringList ambiguous{u"key"_s, u"sig"_s, u"signature"_s, u"assertion"_s};
    return isCredentialName(name.toLatin1()) && !ambiguous.contains(name, Qt::CaseInsensitive);
}

// Returns false for what only stands for a secret or precedes one.
bool mayBeSecret(const QString &value)
{
    static const QRegularExpression harmless(
        uR"(\A\s*(?:Bearer|Basic)?\s*(?:\$!?\{[^}]*\}|%s|\?|\**)\s*\z)"_s);
    return !value.contains(harmless);
}

// The script engine's lexer is not used, because it skips comments and needs valid code.
class ScriptSecretFinder
{
public:
    explicit ScriptSecretFinder(const QByteArray &script)
    {
        // A string ends with its line, so a stray quote affects no other. A word may have one.
        static const QRegularExpression token(
            uR"((['"`])((?:\\.|(?!\1)[^\\])*+)\1|[\w$]++(?:'\w++)?|[=!<>]=++|\S)"_s);
        static const QRegularExpression userInfo(
            uR"((?:://[^\s/:@'"`]*+:|jdbc:oracle:\w++:[^\s/@'"`]++/)([^\s/@'"`]++)@)"_s);
        int number = 0;
        for (const QString &line : QString::fromLatin1(script).split(u'\n')) {
            ++number;
            for (auto found = userInfo.globalMatch(line); found.hasNext();) {
                if (mayBeSecret(found.next().captured(1)))
                    m_lines << number;
            }
            for (auto found = token.globalMatch(line); found.hasNext();) {
                const QRegularExpressionMatch match = found.next();
                const bool isString = match.hasCaptured(1);
                m_tokens.push_back({match.captured(isString ? 2 : 0), isString, number});
            }
        }
    }

    QList<int> find()
    {
        std::vector<Bracket> open;
        for (qsizetype at = 0; at < m_tokens.size(); ++at) {
            const Token &token = m_tokens[at];
            if (token.isString) {
                const bool isNamed = isAssignedToSecret(at)
                    || (!open.empty() && isSecretArgument(open.back(), at));
                if ((isNamed && mayBeSecret(token.text)) || hasSecretParameter(token.text))
                    m_lines << token.line;
            } else if (is(at, u"(") || is(at, u"[") || is(at, u"{")) {
                open.push_back({at});
            } else if (!open.empty() && (is(at, u")") || is(at, u"]") || is(at, u"}"))) {
                open.pop_back();
            } else if (!open.empty() && is(at, u",")) {
                ++open.back().commas;
            }
        }
        std::ranges::sort(m_lines);
        m_lines.erase(std::unique(m_lines.begin(), m_lines.end()), m_lines.end());
        return m_lines;
    }

private:
    struct Token
    {
        QString text; ///< Without the quotes of a string.
        bool isString = false;
        int line = 0;
    };
    struct Bracket
    {
        qsizetype at = 0;
        int commas = 0;
    };

    bool is(qsizetype at, QStringView text) const
    {
        const Token token = m_tokens.value(at);
        return !token.isString && token.text == text;
    }

    // As in `password = '…'`, `login['password'] = '…'` and `{password: '…'}`.
    bool isAssignedToSecret(qsizetype at) const
    {
        const qsizetype name = at - (is(at - 2, u"]") ? 3 : 2);
        return (is(at - 1, u"=") || (is(at - 1, u":") && !is(name - 1, u"?")))
            && namesSecret(m_tokens.value(name).text);
    }

    // As in a call that connects to a database, `setPassword('…')` and `put('password', '…')`.
    bool isSecretArgument(const Bracket &call, qsizetype at) const
    {
        if (!is(call.at, u"(") || !(is(at - 1, u",") || at - 1 == call.at))
            return false;
        const QString function = m_tokens.value(call.at - 1).text;
        if (function == u"createDatabaseConnection" || function == u"createConnection")
            return call.commas == 3;
        if (function == u"getConnection")
            return call.commas == 2;
        if (call.commas == 0)
            return function.startsWith(u"set") && namesSecret(function);
        const Token &first = m_tokens[call.at + 1];
        return at == call.at + 3 && first.isString && namesSecret(first.text);
    }

    // As in a URL, a connection string or the body of a form.
    static bool hasSecretParameter(const QString &text)
    {
        static const QRegularExpression parameter(
            uR"((?:\A|[?&;])\s*+([\w.-]++)=([^&;\s'"\\]++))"_s);
        for (auto found = parameter.globalMatch(text); found.hasNext();) {
            const QRegularExpressionMatch match = found.next();
            if (namesSecret(match.captured(1)) && mayBeSecret(match.captured(2)))
                return true;
        }
        return false;
    }

    QList<Token> m_tokens;
    QList<int> m_lines;
};

} // namespace

QList<int> linesWithSecrets(const QByteArray &script)
{
    return ScriptSecretFinder(script).find();
}

} // namespace millrace
