// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/channel/spi/connector_type.h"

namespace millrace {

/// The connector types that channels can use, and the limits they run under. Immutable, so it can
/// be used from any thread.
class ConnectorRegistry
{
public:
    explicit ConnectorRegistry(std::vector<ConnectorType> types, ConnectorLimits limits = {})
        : m_types(std::move(types)), m_limits(limits)
    {}

    /// Returns the type with this name and mode, or null if there is none.
    const ConnectorType *find(const QString &transportName, ConnectorMode mode) const;
    const std::vector<ConnectorType> &all() const { return m_types; }
    /// Returns the descriptions of all types, for the UI.
    std::vector<ConnectorTypeInfo> typeInfos() const { return {m_types.begin(), m_types.end()}; }
    const ConnectorLimits &limits() const { return m_limits; }

    /// Returns the address that `connector` will use, such as "127.0.0.1:6661" or "/data/out".
    /// Returns an empty string if the type is unknown or the address depends on the message.
    QString fixedEndpoint(const ConnectorConfig &connector) const;

private:
    std::vector<ConnectorType> m_types;
    ConnectorLimits m_limits;
};

} // namespace millrace
