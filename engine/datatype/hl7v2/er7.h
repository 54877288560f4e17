// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Converts ER7, the pipe-delimited encoding of HL7 v2, to and from the XML that scripts see, like
/// OIE's non-strict parser. All text is UTF-8. The functions are thread-safe.

#include "engine/base/result.h"

#include <QByteArray>

#include <optional>

namespace millrace {

class LazyXml;

/// The delimiters of one message. Each is one character, or empty if the message does not define
/// it. The views may point into the message.
struct Er7Delimiters
{
    QByteArrayView field = "|";
    QByteArrayView component = "^";
    QByteArrayView repetition = "~";
    QByteArrayView escape;
    QByteArrayView subcomponent;

    /// Reads the delimiters of a message that starts with MSH, FHS or BHS in any case. Returns the
    /// defaults for other text.
    static Er7Delimiters of(QByteArrayView message);
    /// Like of(), but ignores the segment name and always takes the fifth character as the
    /// component separator. OIE acknowledges malformed messages this way.
    static Er7Delimiters assumingHeader(QByteArrayView message);
};

/// Returns whether `id` is MSH, FHS or BHS, whose first two fields define the delimiters.
bool isHeaderSegment(QByteArrayView id);

/// The serialization properties of the HL7 v2 data type.
struct Er7ReadOptions
{
    bool handleRepetitions = true;
    bool handleSubcomponents = true;
    bool convertLineBreaks = true;
    QByteArray segmentDelimiter = "\r"; ///< Each of its characters ends a segment.
};

/// Converts ER7 to XML. Fails with Invalid if the message has fewer than six characters or a
/// segment consists only of separators.
Result<QByteArray> er7ToXml(const QByteArray &message, const Er7ReadOptions &options);

/// What a line feed in a value means to the sender and the receiver of a message.
enum class LineFeeds { EndSegments, AreText };

/// Converts XML to ER7. A field separator or line break in a value is escaped if another value of
/// its segment follows. Fails with Invalid, giving line and column, for malformed XML or a field
/// name without a valid number.
Result<QByteArray> xmlToEr7(const QByteArray &xml, const QByteArray &segmentDelimiter,
                            LineFeeds lineFeeds = LineFeeds::EndSegments);
/// Predicts what OIE writes instead of xmlToEr7(), with its defects. Returns nothing unless `xml`
/// is a whole message that xmlToEr7() accepts.
std::optional<QByteArray> er7AsInOie(const QByteArray &xml, const QByteArray &segmentDelimiter);
/// Returns what xmlToEr7() would make of `xml.toText()`, or nothing if the document is unusual.
std::optional<QByteArray> lazyXmlToEr7(const LazyXml &xml, const QByteArray &segmentDelimiter,
                                       LineFeeds lineFeeds = LineFeeds::EndSegments);

} // namespace millrace
