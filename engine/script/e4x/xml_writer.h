// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Implements toXMLString() and toString() for E4X nodes. The functions append UTF-8 to `out` and
/// cannot fail. Call them on the thread that owns the node's pool.

#include "engine/script/e4x/xml_node.h"
#include "engine/script/e4x/xml_settings.h"

#include <optional>
#include <string>

namespace millrace::e4x {

/// Appends the markup of `node` without indentation or an XML declaration. Attributes are sorted,
/// and inherited namespaces are declared where they are used. An attribute node gives its escaped
/// value.
void appendMarkup(const XmlNode &node, std::string &out);
/// Like the above, but indents if `settings` select the standard rules and pretty printing.
void appendMarkup(const XmlNode &node, std::string &out, const XmlSettings &settings);
/// Like the first overload, but includes the original values, so the text is not for scripts.
void appendCompleteMarkup(const XmlNode &node, std::string &out);

/// Returns a document with the text of appendCompleteMarkup(), without creating deferred children.
/// Returns nothing if the tree has anything but elements and text, or has mixed content.
std::optional<LazyXml> toLazyXml(const XmlNode &node);

/// Appends the text of a node with simple content, or else its markup (ECMA-357 10.1.1).
void appendPlainText(const XmlNode &node, std::string &out);
void appendPlainText(const XmlNode &node, std::string &out, const XmlSettings &settings);

/// Returns false for comments, processing instructions and elements with child elements (ECMA-357
/// 13.4.4.16).
bool hasSimpleContent(const XmlNode &node);

/// Appends `text`, escaped as element content.
void escapeText(std::string_view text, std::string &out);
/// Appends `text`, escaped as an attribute value in double quotes.
void escapeAttribute(std::string_view text, std::string &out);

} // namespace millrace::e4x
