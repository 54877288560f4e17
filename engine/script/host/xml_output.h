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
    /// The output is always UTF-8, but has references for the characters that this lacks.
    QByteArray encoding = "UTF-8";
};

/// Serializes `document` as Java's XML serializer does: no line break after the declaration, and
/// four spaces per level when indenting. Cannot fail. Reentrant.
QByteArray writeXmlTree(const xmlDoc *document, const XmlLayout &layout);

} // namespace millrace
