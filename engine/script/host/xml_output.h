// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/text/xml/libxml.h"

#include <QByteArray>

#include <functional>

namespace millrace {

/// The options of writeXmlTree().
struct XmlLayout
{
    bool indent = false;
    bool declaration = true;
    QByteArray standalone; ///< "yes" or "no"; omitted if empty.
    /// The output is always UTF-8, but has references for the characters that this lacks.
    QByteArray encoding = "UTF-8";
    QByteArray version = "1.0";
    QByteArray publicId; ///< Of the document type. It has no effect without the next one.
    QByteArray systemId;
    bool obeysXmlSpace = false; ///< Whether xml:space="preserve" turns `indent` off.
    /// Returns whether the text of an element is written as CDATA. May be null.
    std::function<bool(const xmlNode &)> hasCData;
};

/// Returns a line that declares the document type. `layout` must have at least one of the IDs.
QByteArray doctypeLine(const QByteArray &root, const XmlLayout &layout);

/// Serializes `document` as Java's XML serializer does, with four spaces per level when indenting.
/// Cannot fail. Reentrant.
QByteArray writeXmlTree(const xmlDoc *document, const XmlLayout &layout);

} // namespace millrace
