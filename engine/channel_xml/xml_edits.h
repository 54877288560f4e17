// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Changes an XML file that another program wrote, so that a line-by-line comparison shows only the
/// edit. The functions are reentrant.

#include "engine/base/result.h"
#include "engine/model/config/property_tree.h"

namespace millrace {

/// Returns `original` with the changes that lead from `base` to `edited`.
///
/// `base` is what Millrace made of `original`. For example, it lacks the `<revision>`, and has an
/// empty `<description>` that `original` lacks. Such differences are not edits, so the result has
/// the revision and no description. `base` must keep the order of repeated elements.
PropertyTree withEdits(const PropertyTree &original, const PropertyTree &base,
                       const PropertyTree &edited);

/// Returns a UTF-8 file that reads as `document`. What is the same in `xml` keeps its bytes,
/// including comments, indentation, line endings and escaping. If `xml` is empty, malformed or in
/// another encoding, the whole file is written anew.
QByteArray patchedXml(const QByteArray &xml, const PropertyTree &document);

/// The attribute in which readXmlWithLines() gives the line of an element's start tag, from 1.
inline constexpr char lineAttribute[] = "millraceLine";
/// Like readXml(), and adds lineAttribute to each element if the file is in UTF-8.
Result<PropertyTree> readXmlWithLines(const QByteArray &xml);

} // namespace millrace
