// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Converts X12 and other EDI text to and from the XML that scripts see. All text is UTF-8. The
/// functions are thread-safe.

#include "engine/base/result.h"
#include "engine/model/message/outline.h"

#include <QByteArray>

#include <optional>

namespace millrace {

/// The delimiters of an EDI message.
struct EdiDelimiters
{
    /// When reading, each of its characters ends a segment. When writing, all of them are written.
    QByteArray segment = "~";
    QByteArray element = "*";
    QByteArray subelement = ":";

    /// Returns the delimiters defined by the ISA header of `message`, or these if it has no such
    /// header.
    EdiDelimiters inferredFrom(QByteArrayView message) const;
};

/// Returns an X12 interchange without its line breaks if it was wrapped at a fixed width, as
/// mainframes do, and otherwise nothing. Its ISA header must show that they are no delimiters.
std::optional<QByteArray> unwrappedX12(QByteArrayView message);

/// Converts EDI to XML. Fails with Invalid if the message has fewer than three characters, or a
/// line break within the ID of a segment.
Result<QByteArray> ediToXml(const QByteArray &message, const EdiDelimiters &delimiters);

/// Converts XML to EDI, using the delimiters in the root element's attributes. Fails with Invalid,
/// giving line and column, for malformed XML or an element number above 9999.
Result<QByteArray> xmlToEdi(const QByteArray &xml);

/// Returns the segments with their non-empty elements and subelements, named as in ediToXml().
/// Accepts any text. Stops at `maxNodes` nodes and sets Outline::isTruncated.
Outline ediOutline(QByteArrayView message, const EdiDelimiters &delimiters, size_t maxNodes);

} // namespace millrace
