// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Decides whether the words of a `patient:` term mean a patient, and writes such terms. The rules
/// are in docs/reference/searching.md. The functions are thread-safe and cannot fail.

#include "engine/model/queries/message_query.h"
#include "engine/model/queries/person.h"

#include <QStringList>

namespace millrace {

/// Returns UTF-8 `text` with its letters outside ASCII in lower case and without accents, and with
/// a space for any other character outside ASCII. ASCII is unchanged. Each character is converted
/// by itself, so a part of a text gives a part of the result.
QByteArray withoutAccents(const QByteArray &text);

/// An identifier of a patient.
struct PatientIdentifier
{
    QString value;
    QString authority = {};
    bool isConfidential = false; ///< A social security, driver's license or passport number.
};

/// What a message says about one patient. Unknown parts are empty.
struct Patient
{
    QString name; ///< The first one, as in "Doe, Jane".
    /// All that the patient is called: middle and former names too, and the ID of a FHIR resource.
    QStringList nameParts = {};
    std::vector<PatientIdentifier> identifiers = {};
    QString birthDate = {}; ///< Its digits, as in "19440211".
    bool isFormer = false; ///< Whether this is the record that a merge replaces.

    Person person() const;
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
    };

    explicit PatientSearch(const QString &text);

    const std::vector<Word> &words() const { return m_words; }
    /// Returns whether it has nothing to look for. Then it matches nobody.
    bool isEmpty() const { return m_words.empty() && m_key.isEmpty(); }
    bool matches(const Patient &patient) const;

private:
    std::vector<Word> m_words;
    /// The words of what was typed like an identifier. `A-200` must not match A-100 and B-200.
    std::vector<QByteArrayList> m_identifiers;
    QString m_key; ///< See Person::key.
};

/// Returns the text of each `patient:` term that `query` requires.
QStringList searchedPatients(const MessageQuery &query);
/// Returns whether `query` requires a patient.
bool searchesPatient(const MessageQuery &query);
/// Returns a text such as "Doe, Jane · 1944-02-11 · 4711". It includes the authority if another of
/// `all` would otherwise look the same.
QString personLabel(const Person &person, const std::vector<Person> &all);
/// Returns a term such as `patient:"Doe Jane 4711"` for the words of `text`.
QString patientTerm(const QString &text);
/// Returns a term that finds only `person`.
QString personTerm(const Person &person);
/// Returns the filter `line` with a search for text in place of each required patient.
QString withPatientAsText(const QString &line);

} // namespace millrace
