// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Converts between XML and JSON with OIE's conventions: attributes are members named "@name",
/// text next to attributes is "$", and a namespace prefix is "@xmlnsprefix". All text is UTF-8.
/// Thread-safe.

#include "engine/base/result.h"

#include <QByteArray>

namespace millrace {

/// The parameters of OIE's XmlUtil.toJson().
struct XmlToJsonOptions
{
    bool autoArray = true; ///< Siblings with the same name become an array.
    bool autoPrimitive = true; ///< Text that is a JSON number, boolean or null is not quoted.
    bool prettyPrint = false;
    bool normalizeNamespaces = true; ///< Prefixes move from names to "@xmlnsprefix".
    bool alwaysArray = false; ///< With autoArray, single children become arrays too.
    bool alwaysExpandObjects = false; ///< Text-only elements become objects too.
};

/// The parameters of OIE's JsonUtil.toXml().
struct JsonToXmlOptions
{
    bool multiplePI = false; ///< Marks arrays with `<?xml-multiple name?>`.
    bool prettyPrint = false;
};

/// Converts a document, dropping comments and processing instructions. Fails with
/// ErrorCode::Invalid, giving the position, for malformed XML or excessive size. Mixed content
/// becomes the array "$" of its text and elements, in order.
Result<QByteArray> xmlToJson(QByteArrayView xml, const XmlToJsonOptions &options);

/// Converts an object with exactly one member. Fails with ErrorCode::Invalid for malformed JSON,
/// excessive size, and anything that XML cannot express, such as illegal names or nested arrays.
Result<QByteArray> jsonToXml(QByteArrayView json, const JsonToXmlOptions &options);

} // namespace millrace
