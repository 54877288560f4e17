// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/connectors/as4/as4_access.h"
#include "engine/connectors/http_source.h"

namespace millrace {

/// The AS4 Listener source: the HTTP endpoint of the profiles that name its channel, and the
/// recipient of their messages. See docs/reference/connectors/as4.md.
class As4Listener final : public HttpSource
{
public:
    /// Returns the descriptor to register this connector with.
    static ConnectorType descriptor(const As4Access &access);

    As4Listener(ConnectorContext &context, As4Access access);
    ~As4Listener() override;

    Result<void> start() override;
    /// Abandons large requests, which the partner repeats, and waits for deliveries.
    void stop() override;

private:
    void handle(HttpExchange &exchange) override;
    Result<MessageId> deliver(const as4::Delivery &delivery) const;

    const As4Access m_access;
    const QByteArray m_path;
    std::stop_source m_stop; ///< Replaced only while the server is stopped.
    bool m_isAttached = false;
};

} // namespace millrace
