// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Converts NCPDP Telecommunication messages (5.1 and D.0) to and from the XML that scripts see.
/// All text is UTF-8. The functions are thread-safe.

#include "engine/base/result.h"
#include "engine/model/message/outline.h"

#include <QByteArray>

namespace millrace {

/// The delimiters of an NCPDP message.
struct NcpdpDelimiters
{
    QByteArray segment = "\x1e";
    QByteArray group = "\x1d";
    QByteArray field = "\x1c";
};

/// The element name and width in characters of a field in the fixed-width transaction header.
struct NcpdpHeaderField
{
    const char *name;
    qsizetype width;
};

/// A header longer than this belongs to a request.
constexpr qsizetype ncpdpLongestResponseHeader = 40;

/// Converts NCPDP to XML. Fails with Invalid if the header is too short, there is no segment, or a
/// field has no ID.
Result<QByteArray> ncpdpToXml(const QByteArray &message, const NcpdpDelimiters &delimiters);

/// Converts XML to NCPDP. Fails with Invalid, giving line and column, for malformed XML.
Result<QByteArray> xmlToNcpdp(const QByteArray &xml, const NcpdpDelimiters &delimiters);

/// The fields of a request header, in order.
constexpr NcpdpHeaderField ncpdpRequestHeader[] = {
    {"BinNumber", 6},
    {"VersionReleaseNumber", 2},
    {"TransactionCode", 2},
    {"ProcessorControlNumber", 10},
    {"TransactionCount", 1},
    {"ServiceProviderIdQualifier", 2},
    {"ServiceProviderId", 15},
    {"DateOfService", 8},
    {"SoftwareVendorCertificationId", 10},
};
/// The fields of a response header, in order.
constexpr NcpdpHeaderField ncpdpResponseHeader[] = {
    {"VersionReleaseNumber", 2},
    {"TransactionCode", 2},
    {"TransactionCount", 1},
    {"HeaderResponseStatus", 1},
    {"ServiceProviderIdQualifier", 2},
    {"ServiceProviderId", 15},
    {"DateOfService", 8},
};

/// Returns the header and the segments with their fields, named as in ncpdpToXml() but not grouped
/// by transaction or counter. Accepts any text; incomplete fields are omitted. Stops at `maxNodes`
/// nodes and sets Outline::isTruncated.
Outline ncpdpOutline(QByteArrayView message, const NcpdpDelimiters &delimiters, size_t maxNodes);

} // namespace millrace
