// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Makes libxslt convert, round and sort values as the JDK's processor does. libxml2 writes large
/// and small numbers with an exponent, which XPath 1.0 (section 4.2) forbids, rounds halves up, and
/// sorts by code point. It has no hooks for that, so the stylesheet is changed to call functions.
///
/// The functions are reentrant and cannot fail.

#include "engine/text/xml/libxml.h"

namespace millrace {

/// Changes the expressions of a stylesheet that has not been compiled yet. An instruction or
/// output method that libxslt would skip is changed into one that fails.
void adaptStylesheet(xmlDoc &stylesheet);

/// Returns whether an element has an xsl:fallback, in a stylesheet of a later version than 1.0.
bool hasXsltFallback(xmlNode &element);

/// Returns whether XSLT 1.0 has an element with this local name.
bool isXsltElementName(QByteArrayView name);

/// Registers the functions that an adapted stylesheet needs with the context of a transformation.
void registerValueFunctions(xmlXPathContext &context);

} // namespace millrace
