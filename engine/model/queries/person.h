// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// The people that a search for a patient has found, as plain values. They quote message content.

#include <QStringList>

#include <vector>

namespace millrace {

/// A name and a birth date, as some messages have them. Unknown parts are empty.
struct PersonDetails
{
    QString name; ///< Such as "Doe, Jane".
    QString birthDate; ///< Such as "1944-02-11".
    qint64 messages = 0;
};

/// What was found under one identifier, whatever its authority. That may be several people.
struct Person
{
    static constexpr size_t maxDetails = 20;

    /// Never a social security number or the like. If it is empty, this stands for the patients of
    /// one name who have no other identifier.
    QString identifier;
    std::vector<PersonDetails> details = {}; ///< Those with most messages, in that order.
    qint64 messages = 0;
    QStringList mergedIdentifiers = {}; ///< The other identifier of each merge that was found.
};

/// The people in a set of messages who match its `patient:` terms.
struct PeopleFound
{
    static constexpr size_t maxListed = 200;

    /// Why the messages may concern several people.
    enum class Conflict { None, NoSharedIdentifier, GivenNames, BirthDates };

    std::vector<Person> listed; ///< Those with most messages, in that order.
    qint64 count = 0; ///< Includes those that are not listed.
    qint64 messagesWithOthers = 0; ///< How many messages also name a patient who does not match.
    Conflict conflict = Conflict::None;
};

} // namespace millrace
