// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/values/value.h"

namespace millrace {

/// A JavaScript Date. It remains a Date in memory and is stored as an ISO 8601 string. Immutable.
class ScriptDate final : public ScriptObject
{
public:
    ScriptDate(double time, QString iso) : m_time(time), m_iso(std::move(iso)) {}
    QString text() const override { return m_iso; }
    /// Returns the milliseconds since 1970.
    double time() const { return m_time; }

private:
    double m_time;
    QString m_iso;
};

} // namespace millrace
