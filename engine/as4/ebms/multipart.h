// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// SOAP with attachments: multipart/related entities (RFC 2387) whose parts are slices of a blob.

#include "engine/as4/ebms/package.h"

namespace millrace::as4::ebms {

struct Part
{
    QString id; ///< Without angle brackets.
    QString type; ///< With its parameters.
    Blob content; ///< Without transfer encoding.
};

struct Related
{
    QByteArray envelope;
    QByteArray charset = {}; ///< Of a received envelope. Empty if it has no such parameter.
    std::vector<Part> attachments = {};
};

/// Also reads a bare envelope. Fails with MimeInconsistency, with InvalidHeader if the envelope is
/// too large, or with a local error.
Result<Related, Fault> readRelated(const Package &package, const Resources &resources);
/// Like readRelated(), for the first part of a multipart entity of which there is only the `start`.
Result<Related, Fault> readFirstPart(const QByteArray &contentType, const QByteArray &start,
                                     const Resources &resources);
/// Writes a bare envelope if there are no attachments. Fails with Invalid if an ID or a type does
/// not fit into a header, or if two parts have the same ID.
Result<Package> writeRelated(const Related &related);

/// Returns the contents by their ID.
std::vector<std::pair<QString, Blob>> contentsOf(const std::vector<Part> &parts);
QString withoutAngleBrackets(const QString &id);

} // namespace millrace::as4::ebms
