// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/matching/patient_search.h"

#include <map>
#include <optional>
#include <set>

namespace millrace {

/// Groups the patients who match a `patient:` term by their identifiers, and decides whether they
/// may be several people. The rules are in docs/reference/searching.md. Not thread-safe.
class PeopleCounter
{
public:
    /// Sets the texts of the `patient:` terms for the following messages.
    void lookFor(const QStringList &terms);
    /// Counts a message that names `patients`.
    void add(const std::vector<Patient> &patients);
    /// Notes the merges of a message that the other terms of the search have left out. It is not
    /// counted, and adds no entry.
    void addMerges(const std::vector<Patient> &patients);
    PeopleFound result() const;

private:
    /// The words of a name, and the digits of a birth date.
    using DetailsKey = std::pair<QByteArray, QString>;
    struct Entry
    {
        Person person;
        std::map<DetailsKey, PersonDetails> details = {};
        bool isListed = false;
        qint64 lastMessage = 0;
        std::set<DetailsKey> detailsOfLastMessage = {};
    };

    void addMatch(const Patient &patient);
    Entry &countUnder(const QString &identifier, const Patient &patient);
    void compareWithEarlier(const Patient &patient);

    std::vector<PatientSearch> m_searches;
    std::map<QByteArray, Entry> m_entries;
    qint64 m_messages = 0;
    qint64 m_messagesWithOthers = 0;
    /// The identifiers that all matches have. It is unset before the first one.
    std::optional<std::set<QByteArray>> m_shared;
    std::vector<Patient> m_spellings; ///< One match for each name and birth date.
    PeopleFound::Conflict m_conflict = PeopleFound::Conflict::None;
};

} // namespace millrace
