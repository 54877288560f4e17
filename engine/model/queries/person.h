// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// The people that a search for a patient has found, as plain values. They quote message content.

#include <QString>

#include <vector>

namespace millrace {

/// A patient as messages name them. Two that differ in any part are two people, because only the
/// hospital can know that they are the same. Unknown parts are empty.
struct Person
{
    QString name; ///< Such as "Doe, Jane".
    QString birthDate; ///< Such as "1944-02-11".
    QString identifier; ///< Never a social security number or the like.
    QString authority; ///< Who has assigned the identifier.
    QString key; ///< Differs for each person, also if only a confidential identifier does.
    qint64 messages = 0; ///< How many of the messages in question name this person.
};

/// The people in a set of messages who match its `patient:` terms.
struct PeopleFound
{
    static constexpr size_t maxListed = 200;

    std::vector<Person> listed; ///< Those with most messages, in that order.
    qint64 count = 0; ///< Includes those that are not listed.
    qint64 messagesWithOthers = 0; ///< How many messages also name a patient who does not match.
};

} // namespace millrace
