// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// XML Encryption 1.1 of payloads with AES-GCM and RSA-OAEP (WS-Security SwA profile, section 5.5).

#include "engine/as4/ebms/multipart.h"
#include "engine/as4/ebms/tokens.h"

namespace millrace::as4::ebms {

/// Writes the elements of the security header, and replaces `attachments` with parts that are
/// encrypted while they are read. Fails with Invalid for an unusable certificate.
Result<void> writeEncryption(Markup &xml, std::vector<Part> &attachments,
                             const Protection &protection, Timestamp now);

/// Replaces the encrypted `attachments` and the encrypted content of the body with their plain
/// form. Refuses with FailedDecryption, with PolicyNoncompliance for another algorithm or if a
/// payload should have been encrypted, or with a local error.
Refusal decrypt(Envelope &envelope, std::vector<Part> &attachments, const Protection &protection,
                const Resources &resources);

} // namespace millrace::as4::ebms
