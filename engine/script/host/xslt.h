// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// XSLT 1.0 with EXSLT, using libxslt, with output formatted as in Java. Thread-safe.
///
/// External entities, network access and writing files are disabled, and a transformation is
/// aborted after 200 million operations.

#include "engine/base/result.h"

#include <QByteArray>

#include <optional>
#include <utility>
#include <vector>

namespace millrace {

/// Whether xsl:include, xsl:import and document() may read files.
enum class XsltFiles { Readable, Refused };

/// The input of transformXml(). All text is UTF-8.
struct XsltRequest
{
    QByteArray source;
    std::optional<QByteArray> stylesheet; ///< If unset, the identity transformation.
    std::vector<std::pair<QByteArray, QByteArray>> parameters; ///< Names and string values.
    /// Named as in javax.xml.transform.OutputKeys, such as "indent". They override xsl:output.
    std::vector<std::pair<QByteArray, QByteArray>> outputProperties;
    XsltFiles files = XsltFiles::Readable;
};

/// Returns the transformed document as UTF-8. Fails with ErrorCode::Invalid, giving the problem in
/// the source or stylesheet and its line.
Result<QByteArray> transformXml(const XsltRequest &request);

/// Compiles `stylesheet` without running it. Fails with ErrorCode::Invalid.
Result<void> checkStylesheet(const QByteArray &stylesheet, XsltFiles files);

} // namespace millrace
