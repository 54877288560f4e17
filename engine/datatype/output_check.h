// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Finds what a channel has damaged in its output. The checks go by the content and not by the
/// DataType, because templates have none, and channels often pass HL7 through as Raw.

#include "engine/model/diagnostics/diagnostic.h"

#include <functional>

namespace millrace {

/// The texts from which an output was made. A defect that one of them has is not reported.
struct OutputSources
{
    QByteArrayList received = {}; ///< What has come from outside, such as Raw and responses.
    QByteArrayList checked = {}; ///< The results of earlier stages, which have their own warnings.
};

/// Checks the outputs of one transformer or setting. The warnings quote nothing of the message.
/// Reentrant.
struct OutputCheck
{
    /// Is called only if the output has a defect, so it may be slow.
    std::function<OutputSources()> sources;
    QByteArray templateText = {}; ///< What the user has written here is there on purpose.
    QByteArray readDelimiter = "\r"; ///< Of the HL7 segments in the sources.
    QByteArray writtenDelimiter = "\r";

    /// Looks for values that went wrong: words such as `undefined`, the XML of a field, HL7 escape
    /// sequences in the wrong place, and line breaks within a segment.
    Diagnostics checkValues(const QByteArray &output) const;
    /// Looks for malformed JSON or XML, up to 1 MiB. Use it only for the final content, because a
    /// template may complete what a transformer has written.
    Diagnostics checkSyntax(const QByteArray &content) const;
    /// Like checkSyntax(), for a connector that accepts only XML or XHTML, however it begins.
    static Diagnostics checkMarkup(const QByteArray &content);
};

} // namespace millrace
