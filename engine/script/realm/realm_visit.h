// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/script/realm/host.h"
#include "engine/script/realm/realm_lock.h"
#include "engine/script/realm/run_control.h"

namespace millrace {

/// Moves the calling thread's run into another realm. There it has its own maps, permissions and
/// open files, and sees no global variable or XML setting of any other run. A RunControl must
/// exist.
class RealmVisit
{
public:
    /// `realm` must outlive the visit.
    RealmVisit(ScriptRealm &realm, RealmLock::Purpose purpose);
    ~RealmVisit();
    Q_DISABLE_COPY_MOVE(RealmVisit)

    /// Returns false if the run was stopped while it waited.
    explicit operator bool() const { return m_isAdmitted; }

private:
    ScriptRealm &m_realm;
    RunControl &m_control;
    const Host::Scope m_origin; ///< Read before m_unlocker gives up the realm.
    const RealmUnlocker m_unlocker;
    const bool m_isAdmitted;
    const RunControl *m_previous = nullptr;
    bool m_isFirst = false; ///< Whether the run was not already inside.
    HostRun m_run;
    HostEnvironment m_environment; ///< For a visitor that is no script, such as a template.
};

} // namespace millrace
