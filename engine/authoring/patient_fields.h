// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Tells what the values of an HL7 v2 message can reveal. Mask and De-identify share this rule.

#include "engine/authoring/hl7_names.h"
#include "engine/model/outline.h"

#include <QDate>
#include <QHash>
#include <QStringList>

namespace millrace::authoring {

/// What a value holds.
enum class FieldContent {
    Code, ///< Also a number or a time.
    Label, ///< The name of a code, a system or a place.
    Reference, ///< The number of a message, an order, a specimen or the like.
    FreeText, ///< Also anything of an unknown type.
    Personal, ///< A part of a name, an address, a phone number or an identifier.
    PersonalDate,
    PersonalCode, ///< A code in a personal field, such as the assigning authority.
};

/// Classifies values by their data types. A field is personal if it has such a type in any version
/// of HL7, because senders keep using withdrawn fields and adopt new ones early.
///
/// Cannot fail. Not thread-safe.
class FieldClassifier
{
public:
    /// `names` is the version of the message.
    explicit FieldClassifier(Hl7Names names = Hl7Names()) : m_names(names) {}

    /// Classifies a value that has no parts. Pass those of a message in order, because OBX-2 gives
    /// the type of OBX-5, and the text of a missing code is free text.
    FieldContent classify(const FieldPath &path, QStringView value);

private:
    Hl7Names m_names;
    QHash<std::pair<FieldPath, QString>, FieldContent> m_known; ///< By path and value type.
    FieldPath m_previous; ///< Of the last value that was not empty.
    QString m_valueType;
};

/// Returns whether a field identifies a person. Thread-safe.
bool isPersonalField(const QString &segment, int field);

/// Returns `date` in the formats that scripts commonly use, always in the same order.
QStringList dateSpellings(QDate date);

} // namespace millrace::authoring
