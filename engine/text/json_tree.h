// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/result.h"

#include <QByteArray>

#include <vector>

namespace millrace {

/// A JSON value that, unlike QJsonValue, preserves the order of members, duplicate names and the
/// spelling of numbers. A plain value without internal synchronization.
struct JsonNode
{
    enum class Kind { Scalar, Object, Array };

    /// Limits that keep hostile input from exhausting the stack or memory.
    static constexpr int maxDepth = 500;
    static constexpr qsizetype maxNodes = 5'000'000;
    static constexpr qsizetype maxOutputBytes = 512 << 20;

    Kind kind = Kind::Scalar;
    QByteArray name = {}; ///< For a member of an object, its name as JSON, including the quotes.
    QByteArray scalar = {}; ///< A string, number, `true`, `false` or `null`, as JSON.
    std::vector<JsonNode> children = {};
};

/// The white space that writeJson() adds.
enum class JsonLayout {
    Compact, ///< None.
    Spaces, ///< One value per line, indented by two spaces, as JsonUtil.prettyPrint() does.
    Tabs, ///< Members indented by tabs and arrays on one line, as XmlUtil.toJson() does.
};

/// Parses UTF-8 JSON (RFC 8259) and removes unnecessary escapes from its strings. Fails with
/// ErrorCode::Invalid, giving the byte offset, if it is malformed or exceeds JsonNode's limits.
Result<JsonNode> parseJson(QByteArrayView json);

/// Serializes `node`. Fails with ErrorCode::Invalid beyond JsonNode::maxOutputBytes.
Result<QByteArray> writeJson(const JsonNode &node, JsonLayout layout);

/// Returns the text of the JSON string `quoted`, or nullopt if it is not a valid string.
std::optional<QString> unquoteJson(QByteArrayView quoted);

/// Returns whether `text` is exactly a JSON number, `true`, `false` or `null`.
bool isJsonLiteral(QByteArrayView text);

} // namespace millrace
