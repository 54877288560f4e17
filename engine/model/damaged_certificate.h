// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/certificate.h"

namespace millrace {

/// Returns whether the stored entry cannot be read. Only its alias is set then, and it can only be
/// replaced or removed.
inline bool isDamaged(const CertificateInfo &certificate)
{
    return certificate.pem.isEmpty();
}

} // namespace millrace
