// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// XML signatures over an envelope and its attachments (WS-Security 1.1 and its SwA profile).

#include "engine/as4/ebms/multipart.h"
#include "engine/as4/ebms/tokens.h"

namespace millrace::as4::ebms {

/// How an attachment is canonicalized (SwA profile, section 5.4.2).
enum class ContentForm { Octets, Text, Xml };
ContentForm contentFormOf(const QString &mimeType);

/// Writes the signer's token and a ds:Signature over the ebMS headers, the body and `attachments`,
/// and returns its references. XML that is large, cannot be canonicalized or has unencrypted
/// comments has its type changed to application/octet-stream, so that its bytes are signed. Fails
/// with Invalid for an unusable certificate, or like stream().
Result<std::vector<Reference>> writeSignature(Markup &xml, const Envelope &envelope,
                                              std::vector<Part> &attachments,
                                              const Protection &protection,
                                              const Resources &resources);

/// Verifies that one of the partner's certificates has signed ds:SignedInfo. That is cheap, so it
/// comes before any work on the content. Refuses with FailedAuthentication or PolicyNoncompliance.
Refusal authenticate(Element signature, const IdIndex &ids, const Protection &protection,
                     Timestamp now);

/// Verifies the digests of an authenticated signature, and that it covers all `attachments` and the
/// very elements that `envelope` was read from. Fails like authenticate(), or with a local error.
Result<std::vector<Reference>, Fault> verifyReferences(Element signature, const Envelope &envelope,
                                                       const std::vector<Part> &attachments,
                                                       const Security &security,
                                                       const std::stop_token &stop);

} // namespace millrace::as4::ebms
