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

} // namespace

bool hasRepeatedJsonKey(QByteArrayView json)
{
    using Token = JsonTokenizer::Token;
    std::vector<QByteArray> keys; // Those of all open objects, the outermost first.
    std::vector<qsizetype> starts; // For each open object or array, where its keys begin.

    JsonTokenizer tokens(json);
    for (Token token; (token = tokens.next()) != Token::EndOfInput;) {
        Budget::spend(1);
        if (token == Token::Open) {
            starts.push_back(std::ssize(keys));
        } else if (token == Token::String && tokens.peek() == Token::Colon) {
            keys.push_back(unescapedJsonKey(tokens.text(), tokens.content()));
        } else if (token == Token::Close && !starts.empty()) {
            const auto first = keys.begin() + starts.back();
            std::sort(first, keys.end());
            if (std::adjacent_find(first, keys.end()) != keys.end())
                return true;
            keys.erase(first, keys.end());
            starts.pop_back();
        }
    }
    return false;
}

} // namespace millrace
