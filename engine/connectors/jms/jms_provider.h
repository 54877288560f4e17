// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/config/property_tree.h"
#include "engine/net/amqp/client.h"

namespace millrace {

/// The AMQP broker that the provider settings of a JMS connector stand for. OIE loads a Java class
/// instead, so only the settings of Qpid JMS have a meaning here. A plain value.
class JmsProvider
{
public:
    /// Fails with Invalid, starting with the key of the setting that has no equivalent.
    static Result<JmsProvider> from(const PropertyTree &properties);
    /// Returns whether the provider settings are empty, which selects the embedded broker.
    static bool isEmbedded(const PropertyTree &properties);

    /// Everything but `tls` and `connectLocally`. The URL contains no credentials.
    const amqp::ClientOptions &options() const { return m_options; }
    /// Returns the destination for a value of `destinationName`. Fails like from().
    Result<broker::DestinationName> destination(const QString &name) const;
    /// Returns the key of a setting that lists addresses without "failover:", or an empty string.
    const QString &plainListKey() const { return m_plainListKey; }

    /// An option that only tunes Qpid JMS, and has no effect here.
    struct IgnoredOption
    {
        QString key; ///< Of the setting that has it.
        QString name;
    };
    const std::vector<IgnoredOption> &ignoredOptions() const { return m_ignoredOptions; }

private:
    Result<void> readJndi(const PropertyTree &properties);
    Result<void> readConnectionProperties(const PropertyTree &properties);
    Result<void> readUrl(const QString &key, const QString &url);
    bool setOption(const QString &key, const QString &name, const QString &value);

    amqp::ClientOptions m_options;
    QString m_urlKey;
    QString m_plainListKey;
    std::vector<IgnoredOption> m_ignoredOptions;
    bool m_usesJndi = false;
    bool m_isTopic = false;
};

/// Returns the destination that Qpid JMS finds under a JNDI name such as "dynamicQueues/orders".
std::optional<broker::DestinationName> dynamicJndiDestination(const QString &name);

} // namespace millrace
