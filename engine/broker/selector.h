// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/result.h"
#include "engine/model/messaging/amqp_message.h"

#include <memory>

namespace millrace::broker {

/// A message selector (JMS 2.0, section 3.8). Immutable, cheap to copy and thread-safe.
class Selector
{
public:
    /// Selects every message.
    Selector() = default;
    /// Blank text selects every message. Fails with Invalid, naming the position.
    static Result<Selector> parse(const QString &text);

    const QString &text() const { return m_text; }
    bool selectsAll() const { return !m_root; }
    /// Returns whether the condition is true, rather than false or unknown. Ignores the body.
    bool matches(const AmqpMessage &message) const;

    struct Node;

private:
    QString m_text;
    std::shared_ptr<const Node> m_root;
};

} // namespace millrace::broker
