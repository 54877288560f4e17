// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// The SOAP envelope of an ebMS message, with the details that Message leaves out.

#include "engine/as4/ebms/dom.h"
#include "engine/as4/ebms/package.h"

namespace millrace::as4::ebms {

inline constexpr qint64 maxEnvelopeBytes = 1 << 20;
inline constexpr qsizetype maxIdLength = 255;
inline constexpr size_t maxPayloads = 250;
inline constexpr auto gzipType = "application/gzip"_L1;
inline constexpr auto octetsType = "application/octet-stream"_L1;

/// A parsed envelope. Elements that it lacks are null.
struct Envelope
{
    /// What eb:PartInfo says about a payload.
    struct PartInfo
    {
        QString href;
        PayloadCompression compression = PayloadCompression::None;
    };

    /// Fails with InvalidHeader, BadFragmentStructure or FeatureNotSupported.
    static Result<Envelope, Fault> read(const QByteArray &xml, const QByteArray &charset = {});

    libxml::Ptr<xmlDoc> document;
    IdIndex ids;
    Element messaging;
    Element fragment;
    Element security;
    Element authorization; ///< The wsse:Security for the role "ebms" (ebMS 3.0 Core, section 7.10).
    Element body;
    Message message;
    std::vector<PartInfo> partInfos; ///< One for each payload.
};

/// Like writeEnvelope(), but declares `compression` and begins the header with `securityHeaders`.
/// The elements to be signed have the same IDs in every envelope.
Result<QByteArray> composeEnvelope(const Message &message, PayloadCompression compression,
                                   const QByteArray &securityHeaders);

/// Converts a ds:Reference, in a signature or in a receipt.
void writeReference(Markup &xml, const Reference &reference);
Reference readReference(Element element);

} // namespace millrace::as4::ebms
