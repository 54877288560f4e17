// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Decides whether the words of a `patient:` term mean a patient, and writes such terms. The rules
/// are in docs/reference/searching.md. The functions are thread-safe and cannot fail.

#include "engine/model/queries/message_query.h"
#include "engine/model/queries/person.h"

#include <QStringList>

#include <functional>

namespace millrace {

/// Returns UTF-8 `text` with its letters outside ASCII in lower case and without accents, and with
/// a space for any other character outside ASCII. ASCII is unchanged. Each character is converted
/// by itself, so a part of a text gives a part of the result.
QByteArray withoutAccents(const QByteArray &text);
/// Returns the words of a name or an identifier, in lower case and without accents.
QByteArrayList wordsOfPatient(const QString &text);

/// An identifier of a patient.
struct PatientIdentifier
{
    QString value;
    bool isConfidential = false; ///< A social security, driver's license or passport number.
};

/// What a message says about one patient. Unknown parts are empty.
struct Patient
{
    QString name; ///< The first one, as in "Doe, Jane".
    QString givenNames = {}; ///< Those of `name`, with the middle names.
    QStringList nameParts = {}; ///< All that the patient is called, including former names.
    std::vector<PatientIdentifier> identifiers = {};
    QString birthDate = {}; ///< Its digits, as in "19440211".
    bool isFormer = false; ///< Whether this is the record that a merge replaces.
    /// If the message merges this record with others, the identifiers that only those have.
    QStringList mergedIdentifiers = {};
    QString resourceId = {}; ///< That of a FHIR resource, by which other messages refer to it.

    /// Returns the first identifier that is not confidential, or an empty text.
    QString shownIdentifier() const;
};

/// The words of one `patient:` term. Immutable.
class PatientSearch
{
public:
    /// A word in lower case and without accents.
    struct Word
    {
        QByteArray text;
        /// The birth dates that it can mean, as digits. One of six digits lacks its century, and
        /// one of four is a year.
        QByteArrayList dates = {};
        /// Its possible ends in a message that divides it, such as "neil" for "oneil". The shortest
        /// one is last.
        QByteArrayList endings = {};
    };

    explicit PatientSearch(const QString &text);

    const std::vector<Word> &words() const { return m_words; }
    /// Returns whether it has nothing to look for. Then it matches nobody.
    bool isEmpty() const { return m_words.empty(); }
    bool matches(const Patient &patient) const;
    /// Returns whether each word of `identifier` is among words().
    bool hasWordsOf(const QString &identifier) const;

private:
    std::vector<Word> m_words;
    /// The words of what was typed like an identifier. `A-200` must not match A-100 and B-200.
    std::vector<QByteArrayList> m_identifiers;
};

/// Returns the text of each `patient:` term that `query` requires.
QStringList searchedPatients(const MessageQuery &query);
/// Returns whether `query` requires a patient.
bool searchesPatient(const MessageQuery &query);
/// Returns a text such as "4711: Doe, Jane · 1944-02-11 (3); Roe, Jane (1)". `shown`, if set, gives
/// the text to show for each piece of patient data.
QString personLabel(const Person &person,
                    const std::function<QString(const QString &)> &shown = {});
/// Returns the other identifiers of merges that have no entry of their own in `people`.
QStringList unlistedMerges(const PeopleFound &people);
/// Returns a term such as `patient:"Doe Jane 4711"` for the words of `text`.
QString patientTerm(const QString &text);
/// Returns a term for the identifier of `person` alone, or for the name if there is none.
QString personTerm(const Person &person);
/// Returns the filter `line` with `term` in place of all required patients.
QString withOnlyPatient(const QString &line, const QString &term);
/// Returns the filter `line` with a search for text in place of each required patient.
QString withPatientAsText(const QString &line);

} // namespace millrace
