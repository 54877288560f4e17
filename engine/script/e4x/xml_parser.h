// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/script/e4x/xml_node.h"
#include "engine/script/e4x/xml_settings.h"

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace millrace::e4x {

/// The result of parseXml().
struct XmlParseResult
{
    std::vector<XmlRef> nodes; ///< The top-level nodes, in order. Incomplete after an error.
    /// For example, "line 3, column 7: <b> is closed by </a>".
    std::optional<std::string> error;
};

/// The kind of text to parse.
enum class XmlSource {
    Document, ///< Leading white space is skipped. The caller checks for a single root.
    Fragment, ///< Any sequence of nodes.
};

/// Parses UTF-8 `text` into nodes of `pool`, on the thread that owns the pool. `defaultUri` is the
/// namespace of unprefixed elements unless the text declares one.
///
/// Reports an error for malformed markup, mismatched tags, undeclared prefixes, unknown entities, a
/// DOCTYPE, or too many levels or attributes. Control characters are accepted. Stops without an
/// error if the pool hits a limit, so check XmlPool::state().
///
/// With the default settings, white space between elements and processing instructions are dropped,
/// while comments and the white space in a leaf element are kept.
XmlParseResult parseXml(XmlPool &pool, std::string_view text, XmlSource source,
                        const XmlSettings &settings, const XmlSymbolRef &defaultUri);

} // namespace millrace::e4x
