// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>

#include <set>
#include <vector>

namespace millrace {

/// The numbers of the orders, charges, appointments and documents that a message is about. They
/// tell whether a newer message about the same patient can have made an older one outdated.
struct OrderNumbers
{
    /// Who has assigned them. A placer's number and a filler's can differ for the same order.
    enum class Issuer {
        None, ///< The message has no number of its own, so it may be about anything.
        Placer,
        Filler,
        Any, ///< It has both, or another kind of number.
    };

    Issuer issuer = Issuer::None;
    /// Includes those of parents and of replaced documents. They have neither namespaces nor
    /// leading zeros, and are in lowercase.
    std::set<QString> numbers = {};
    std::set<QString> ownNumbers = {}; ///< Those of `numbers` that are not of something related.
    QString messageCode = {}; ///< MSH-9.1, or empty for other formats.

    /// Returns whether a message with numbers from `other` is about something else if it shares
    /// none of `numbers`.
    bool canBeToldFrom(Issuer other) const;

    /// A message code and an order number. Without a number, it stands for any order.
    using Topic = std::pair<QString, QString>;
    /// Returns the topics of which a newer message must have one to overtake this one: its own
    /// orders, or any if it has none. Only HL7 v2 has topics.
    std::vector<Topic> topicsThatOvertake() const;
    /// Returns the topics that this message has as the newer one.
    std::vector<Topic> topics() const;
};

/// Reads the numbers from HL7 v2 content, in ER7 or XML, from CDA, or from FHIR in JSON or XML.
/// Any other content has none. Thread-safe.
OrderNumbers orderNumbersIn(const QByteArray &content);

} // namespace millrace
