// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/model/matching/people_counter.h"

#include "engine/base/literals.h"

#include <algorithm>

namespace millrace {

namespace {

using PeopleConflict = PeopleFound::Conflict;

// Spellings that a search cannot tell apart have the same key.
QByteArray spellingKey(const QString &text)
{
    return wordsOfPatient(text).join(' ');
}

// A FHIR resource has the ID 7, and references to it read "Patient/7".
QStringList listableIdentifiers(const Patient &patient)
{
    QStringList values;
    for (const PatientIdentifier &identifier : patient.identifiers) {
        if (!identifier.isConfidential)
            values += identifier.value.mid(identifier.value.startsWith(u"Patient/") ? 8 : 0);
    }
    values += patient.resourceId;
    values.removeIf([](const QString &value) { return spellingKey(value).isEmpty(); });
    return values;
}

// Senders fill in one placeholder for all unknown social security numbers, so such a number counts
// only if there is no other.
std::set<QByteArray> identifierKeys(const Patient &patient)
{
    QStringList values = listableIdentifiers(patient) + patient.mergedIdentifiers;
    if (values.isEmpty())
        std::ranges::transform(patient.identifiers, std::back_inserter(values),
                               &PatientIdentifier::value);

    std::set<QByteArray> keys;
    for (const QString &value : values)
        keys.insert(spellingKey(value));
    keys.erase(QByteArray());
    return keys;
}

// "Ann" agrees with "A" and "Ann Marie", but not with "Anna". "Baby A" differs from "Baby B".
bool givenNamesAgree(const QByteArrayList &one, const QByteArrayList &other)
{
    const auto isInitialOf = [](const QByteArray &initial, const QByteArray &name) {
        return initial.size() == 1 && name.startsWith(initial);
    };
    const auto agree = [&](const QByteArray &a, const QByteArray &b) {
        return a == b || isInitialOf(a, b) || isInitialOf(b, a);
    };
    const auto [first, second] = std::ranges::mismatch(one, other, agree);
    return first == one.end() || second == other.end() || one.join() == other.join();
}

// `whole` has no separate given name. It may be a family name alone, or a text such as "Ann Lee".
bool wholeNameAgrees(const Patient &whole, const Patient &other)
{
    const QByteArrayList words = wordsOfPatient(whole.name);
    const QByteArrayList otherWords = wordsOfPatient(other.name);
    const QByteArrayList given = wordsOfPatient(other.givenNames);
    const auto isInOther = [&](const QByteArray &word) { return otherWords.contains(word); };
    if (words.size() < 2 || std::ranges::all_of(words, isInOther))
        return true;

    // A newborn's name often contains the mother's, as in "Babygirl Mary Lee".
    static const QByteArrayList titles{"mr", "mrs", "ms", "miss", "dr"};
    const auto first = std::ranges::find_if(words, [&](const QByteArray &word) {
        return given.contains(word) || (!isInOther(word) && !titles.contains(word));
    });
    return !given.isEmpty() && first != words.end() && *first == given.first();
}

PeopleConflict conflictBetween(const Patient &one, const Patient &other)
{
    if (!one.birthDate.startsWith(other.birthDate) && !other.birthDate.startsWith(one.birthDate))
        return PeopleConflict::BirthDates;

    const QByteArrayList given = wordsOfPatient(one.givenNames);
    const QByteArrayList otherGiven = wordsOfPatient(other.givenNames);
    const bool agree = (!given.isEmpty() && !otherGiven.isEmpty()
                        && givenNamesAgree(given, otherGiven))
        || (given.isEmpty() && wholeNameAgrees(one, other))
        || (otherGiven.isEmpty() && wholeNameAgrees(other, one));
    return agree ? PeopleConflict::None : PeopleConflict::GivenNames;
}

// Returns whether a merge says that both records are of one person, and they do not contradict it.
bool isMergedWith(const Patient &one, const Patient &other)
{
    const auto isLinked = [&one](const PatientIdentifier &identifier) {
        return one.mergedIdentifiers.contains(identifier.value);
    };
    return std::ranges::any_of(other.identifiers, isLinked)
        && conflictBetween(one, other) == PeopleConflict::None;
}

QString dashedBirthDate(const QString &digits)
{
    QStringList parts{digits.left(4), digits.mid(4, 2), digits.mid(6)};
    parts.removeAll(QString());
    return parts.join(u'-');
}

} // namespace

void PeopleCounter::lookFor(const QStringList &terms)
{
    m_searches = std::vector<PatientSearch>(terms.begin(), terms.end());
}

void PeopleCounter::add(const std::vector<Patient> &patients)
{
    ++m_messages;
    std::vector<Patient> matches;
    std::vector<Patient> others;
    for (const Patient &patient : patients) {
        const auto isMeant = [&](const PatientSearch &each) { return each.matches(patient); };
        (std::ranges::any_of(m_searches, isMeant) ? matches : others).push_back(patient);
    }

    for (const Patient &match : matches)
        addMatch(match);
    const auto isSomeoneElse = [&matches](const Patient &other) {
        return std::ranges::none_of(matches, std::bind_front(isMergedWith, std::cref(other)));
    };
    m_messagesWithOthers += std::ranges::any_of(others, isSomeoneElse) ? 1 : 0;
}

void PeopleCounter::addMerges(const std::vector<Patient> &patients)
{
    for (const Patient &patient : patients) {
        for (const QString &identifier : listableIdentifiers(patient)) {
            if (const auto entry = m_entries.find(spellingKey(identifier));
                entry != m_entries.end()) {
                entry->second.person.mergedIdentifiers += patient.mergedIdentifiers;
                entry->second.person.mergedIdentifiers.removeDuplicates();
            }
        }
    }
}

// A patient counts under each identifier, as in a search for it. But only the one that was searched
// for, or else the first, gets an entry in the list.
void PeopleCounter::addMatch(const Patient &patient)
{
    const QStringList identifiers = listableIdentifiers(patient);
    for (const QString &identifier : identifiers)
        countUnder(identifier, patient);

    const auto searched = std::ranges::find_if(identifiers, [this](const QString &identifier) {
        return std::ranges::any_of(
            m_searches, [&](const PatientSearch &search) { return search.hasWordsOf(identifier); });
    });
    Entry &entry = countUnder(searched == identifiers.end() ? identifiers.value(0) : *searched,
                              patient);
    entry.isListed = true;
    entry.person.mergedIdentifiers += patient.mergedIdentifiers;
    entry.person.mergedIdentifiers.removeDuplicates();
    compareWithEarlier(patient);
}

PeopleCounter::Entry &PeopleCounter::countUnder(const QString &identifier, const Patient &patient)
{
    const DetailsKey details(spellingKey(patient.name), patient.birthDate);
    const QByteArray key = identifier.isEmpty() ? QByteArray(':' + details.first)
                                                : spellingKey(identifier);
    Entry &entry = m_entries.try_emplace(key, Entry{{identifier}}).first->second;
    if (std::exchange(entry.lastMessage, m_messages) != m_messages) {
        ++entry.person.messages;
        entry.detailsOfLastMessage.clear();
    }
    if (entry.detailsOfLastMessage.insert(details).second) {
        const PersonDetails first{patient.name, dashedBirthDate(patient.birthDate)};
        ++entry.details.try_emplace(details, first).first->second.messages;
    }
    return entry;
}

void PeopleCounter::compareWithEarlier(const Patient &patient)
{
    const std::set<QByteArray> keys = identifierKeys(patient);
    if (!m_shared) {
        m_shared = keys;
    } else {
        std::erase_if(*m_shared, [&keys](const QByteArray &key) { return !keys.contains(key); });
        if (m_shared->empty())
            m_conflict = PeopleConflict::NoSharedIdentifier;
    }

    // Two spellings can each agree with a third and yet conflict, so all pairs are compared.
    const auto isSpelledAlike = [&patient](const Patient &earlier) {
        return earlier.name == patient.name && earlier.givenNames == patient.givenNames
            && earlier.birthDate == patient.birthDate;
    };
    if (m_conflict != PeopleConflict::None || std::ranges::any_of(m_spellings, isSpelledAlike))
        return;
    for (const Patient &earlier : m_spellings)
        m_conflict = std::max(m_conflict, conflictBetween(earlier, patient));
    m_spellings.push_back(patient);
}

PeopleFound PeopleCounter::result() const
{
    PeopleFound found{{}, 0, m_messagesWithOthers, m_conflict};
    for (const auto &[key, entry] : m_entries) {
        if (!entry.isListed)
            continue;
        std::vector<PersonDetails> &details = found.listed.emplace_back(entry.person).details;
        for (const auto &[detailsKey, each] : entry.details)
            details.push_back(each);
        std::ranges::stable_sort(details, std::greater(), &PersonDetails::messages);
        details.resize(std::min(details.size(), Person::maxDetails));
    }

    found.count = std::ssize(found.listed);
    std::ranges::stable_sort(found.listed, std::greater(), &Person::messages);
    found.listed.resize(std::min(found.listed.size(), PeopleFound::maxListed));
    return found;
}

} // namespace millrace
