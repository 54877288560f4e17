// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/datatype/json/json_keys.h"

#include "engine/base/budget.h"
#include "engine/text/json_tokenizer.h"
#include "engine/text/json_tree.h"

#include <algorithm>

namespace millrace {

namespace {

// The result can point into the text, because most keys have no escapes.
QByteArray unescapedJsonKey(QByteArrayView quoted, QByteArrayView content)
{
    if (content.contains('\\'))
        return unquoteJson(quoted).value_or(QString()).toUtf8();
    return QByteArray::fromRawData(content.data(), content.size());
}

bool beginWithSameValue(QByteArrayView one, QByteArrayView other)
{
    using Token = JsonTokenizer::Token;
    JsonTokenizer left(one);
    JsonTokenizer right(other);
    qsizetype depth = 0;
    do {
        Budget::spend(1);
        const Token token = left.next();
        if (token != right.next() || token == Token::EndOfInput || left.text() != right.text())
            return false;
        depth += int(token == Token::Open) - int(token == Token::Close);
    } while (depth > 0);
    return true;
}

} // namespace

bool hasRepeatedJsonKey(QByteArrayView json)
{
    using Token = JsonTokenizer::Token;
    struct Member
    {
        QByteArray key;
        qsizetype colon = 0;
    };
    std::vector<Member> members; // Those of all open objects, the outermost first.
    std::vector<qsizetype> starts; // For each open object or array, where its members begin.
    const auto conflict = [json](const Member &one, const Member &other) {
        return one.key == other.key
            && !beginWithSameValue(json.sliced(one.colon + 1), json.sliced(other.colon + 1));
    };

    JsonTokenizer tokens(json);
    for (Token token; (token = tokens.next()) != Token::EndOfInput;) {
        Budget::spend(1);
        if (token == Token::Open) {
            starts.push_back(std::ssize(members));
        } else if (token == Token::String && tokens.peek() == Token::Colon) {
            QByteArray key = unescapedJsonKey(tokens.text(), tokens.content());
            tokens.next();
            members.push_back({std::move(key), tokens.begin()});
        } else if (token == Token::Close && !starts.empty()) {
            const auto first = members.begin() + starts.back();
            std::ranges::sort(first, members.end(), {}, &Member::key);
            if (std::adjacent_find(first, members.end(), conflict) != members.end())
                return true;
            members.erase(first, members.end());
            starts.pop_back();
        }
    }
    return false;
}

} // namespace millrace
