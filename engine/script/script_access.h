// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

namespace millrace {

/// A kind of resource outside the engine.
enum class AccessKind { Files, Network, Processes };

/// The kinds of external resource that a workspace's scripts may use. Everything is allowed by
/// default, as in OIE.
///
/// A plain value that cannot fail. The functions in host/access.h enforce it by throwing in the
/// script.
class ScriptAccess
{
public:
    bool allows(AccessKind kind) const { return (m_denied & bit(kind)) == 0; }
    void deny(AccessKind kind) { m_denied |= bit(kind); }

private:
    static unsigned bit(AccessKind kind) { return 1u << unsigned(kind); }

    unsigned m_denied = 0;
};

} // namespace millrace
