// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/xml/libxml.h"

#include <QByteArray>

namespace millrace {

/// The options of writeXmlTree().
struct XmlLayout
{
    bool indent = false;
    bool declaration = true;
    QByteArray standalone; ///< "yes" or "no"; omitted if empty.
    QByteArray encoding = "UTF-8"; ///< Only declared; the output is always UTF-8.
};

/// Serializes `document` as Java's XML serializer does: no line break after the declaration, and
/// four spaces per level when indenting. Cannot fail. Reentrant.
QByteArray writeXmlTree(const xmlDoc *document, const XmlLayout &layout);

} // namespace millrace
