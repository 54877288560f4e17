// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/result.h"
#include "engine/text/xml/libxml.h"

namespace millrace {

/// A validated XPath 1.0 expression that selects nodes, evaluated by libxml2.
///
/// No variables or namespace prefixes are bound, so `*[local-name()='x']` is the way to select an
/// element in a namespace. id() is rejected because it needs a DTD. Immutable and thread-safe.
class XPathQuery
{
public:
    /// Fails with Invalid, giving the position, for a syntax error, a variable, a prefix, an
    /// unknown function or a wrong number of arguments.
    static Result<XPathQuery> parse(const QString &query);

    /// Returns the matching nodes in document order, as an object whose `nodesetval` may be null if
    /// there are none. It must be destroyed before `document` changes. Fails with Invalid if the
    /// value is not a node-set or evaluation fails. The work is charged to the Budget.
    Result<libxml::Ptr<xmlXPathObject>> select(xmlDoc &document) const;

private:
    explicit XPathQuery(QByteArray expression) : m_expression(std::move(expression)) {}

    QByteArray m_expression; // Kept as text, because evaluation modifies a compiled expression.
};

} // namespace millrace
