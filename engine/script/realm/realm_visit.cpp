// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/script/realm/realm_visit.h"

#include "engine/script/realm/script_realm.h"

namespace millrace {

RealmVisit::RealmVisit(ScriptRealm &realm, RealmLock::Purpose purpose)
    : m_realm(realm), m_control(*RunControl::current()),
      m_origin(m_control.realm() ? m_control.realm()->host().scope() : Host::Scope()),
      m_isAdmitted(realm.realmLock().enter(m_control, purpose))
{
    if (!m_isAdmitted)
        return;
    m_control.setRealm(&realm);
    realm.exchange().freeReleased();
    m_previous = realm.host().scope().control;
    m_isFirst = !realm.host().switchScope(&m_control);
    if (m_isFirst)
        e4x::pushE4xSettings(realm.context());
    if (m_isFirst && m_origin.run) {
        realm.host().beginVisit(m_run, m_origin);
    } else if (m_isFirst) {
        // The realm may be from before a permission was denied.
        m_environment = realm.host().environment();
        m_environment.access.update();
        realm.host().beginVisit(m_environment);
    }
}

RealmVisit::~RealmVisit()
{
    if (!m_isAdmitted)
        return;
    if (m_isFirst) {
        if (!m_realm.host().endVisit())
            m_realm.invalidate();
        e4x::popE4xSettings(m_realm.context());
    }
    e4x::resetE4xFailure(m_realm.context()); // It must not end the scripts that come later.
    m_realm.host().switchScope(m_previous);
    m_realm.leave();
}

} // namespace millrace
