// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/net/openssl_objects.h"
#include "engine/net/tls.h"

namespace millrace {

/// Compares the subjects of certificates with a distinguished name. A plain value that is private
/// to engine/net.
class SubjectFilter
{
public:
    /// Accepts every subject.
    SubjectFilter() = default;
    /// Parses a `name` such as "CN=lab, O=Clinic\, Inc." (RFC 4514). Fails with Invalid.
    static Result<SubjectFilter> create(SubjectMatch match, const QString &name);

    bool accepts(const X509_NAME *subject) const;

private:
    using Attribute = std::pair<int, QString>; ///< OpenSSL's NID, and the value.

    SubjectMatch m_match = SubjectMatch::Any;
    std::vector<Attribute> m_attributes;
};

} // namespace millrace
