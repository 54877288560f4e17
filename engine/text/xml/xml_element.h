// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/budget.h"
#include "engine/base/result.h"

#include <QByteArray>
#include <QMap>

#include <utility>
#include <vector>

namespace millrace {

/// A namespace URI and a local name (Namespaces in XML 1.0, section 2.1).
struct ExpandedName
{
    QByteArray uri;
    QByteArray local;

    /// Returns "{uri}local", or only the local name if there is no namespace.
    QByteArray toText() const { return uri.isEmpty() ? local : '{' + uri + '}' + local; }
    bool operator==(const ExpandedName &) const = default;
};

/// An element with resolved namespaces, for protocols such as SOAP. Unlike a libxml2 tree, it can
/// hold control characters and texts of any length. A plain value.
struct XmlElement
{
    ExpandedName name;
    QByteArray prefix = {};
    /// By qualified name, including namespace declarations.
    std::vector<std::pair<QByteArray, QByteArray>> attributes = {};
    QMap<QByteArray, QByteArray> namespaces = {}; ///< All URIs that are in scope, by prefix.
    QByteArray text = {}; ///< The text before the first child.
    std::vector<XmlElement> children = {};
    QByteArray tail = {}; ///< The text between this element and the next tag.

    /// Parses UTF-8 by the rules of XmlReader. Fails with Invalid, or with Exhausted if the tree is
    /// too deep or too large. Its elements and attributes must fit into `limits`, however long
    /// `xml` is, or without those, be in proportion to `xml`. Texts do not count.
    static Result<XmlElement> parse(const QByteArray &xml,
                                    const std::optional<BudgetLimits> &limits = {});

    /// Returns the first child with this local name, or null.
    const XmlElement *child(QByteArrayView local) const;
    /// Returns the value of an attribute, or an empty array if it is missing.
    QByteArray attribute(QByteArrayView local, QByteArrayView uri = {}) const;
    /// Resolves a name such as "xs:string". An undeclared prefix gives no namespace.
    ExpandedName resolve(const QByteArray &qualifiedName) const;
    /// Serializes the element with all declarations that are in scope.
    QByteArray toXml() const;
};

} // namespace millrace
